"""Recognizes values that ask Compute Engine for nothing. Providers send more such fields with every release."""

from __future__ import annotations

import re
from functools import cache
from typing import Any

from ha_masters.lab.simulator import discovery

_ZERO: tuple[Any, ...] = (None, "", 0, "0")
"""64-bit integers are strings in JSON."""

_OFF = ("NONE", "DISABLED", "DEFAULT")
_IS_DEFAULT = re.compile(r"\(default\)|^default\b|\bis the default\b|^the default\b", re.IGNORECASE)


def is_unset(value: Any) -> bool:
    """Returns whether a string is the zero value of its type, which a creation treats like an absent field."""
    return isinstance(value, str) and (
        not value or re.fullmatch(r"([A-Z\d_]+_)?UNSPECIFIED", value) is not None
    )


def is_default(name: str, value: Any) -> bool:
    """Returns whether the field has its zero or default value, or only contains such fields."""
    if isinstance(value, dict):
        return all(is_default(*each) for each in value.items())
    if isinstance(value, list):
        return all(is_default(name, each) for each in value)
    if value in _ZERO or value in _OFF or is_unset(value):
        return True
    return isinstance(value, str) and value.isupper() and (name, value) in _documented()


@cache
def _documented() -> frozenset[tuple[str, str]]:
    """Discovery documents name an enum's default only in the prose of the field or of the value."""
    return frozenset(
        (name, value)
        for schema in discovery.document("compute.beta").schemas.values()
        for name, field in schema.get("properties", {}).items()
        for value in documented_defaults(field)
    )


def documented_defaults(field: dict[str, Any]) -> list[str]:
    """Returns those values of an enum that its description calls the default."""
    text = " ".join(field.get("description", "").split())
    return [
        value
        for value, own in zip(field.get("enum", ()), field.get("enumDescriptions", ()), strict=False)
        if _IS_DEFAULT.search(own)
        or re.search(
            rf'(?i:default(s to| is| value is))\s*"?{value}\b|\b{value} (\(default\)|as default)', text
        )
    ]
