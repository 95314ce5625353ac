"""The permissions of the IAM roles that `ha-masters roles` prints for updates."""

from __future__ import annotations

from functools import cache
from pathlib import Path

import yaml

import ha_masters


@cache
def update_permissions() -> tuple[str, ...]:
    files = sorted(
        Path(ha_masters.__file__).parent.glob("cli/roles/update*.yaml"), key=lambda each: each.stem
    )
    roles = (yaml.safe_load(file.read_bytes()) for file in files)
    return tuple(permission for role in roles for permission in role["includedPermissions"])
