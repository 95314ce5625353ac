"""`upgradeRehearsal`: whether an upgrade is first tried on a snapshot."""

from __future__ import annotations

from ha_masters.config import values

OFF, AUTO, REQUIRED = "off", "auto", "required"


def mode(value: object) -> str:
    return OFF if values.is_off(value) else values.one_of(OFF, AUTO, REQUIRED)(value)
