"""What a machine type's name says about its size. The preview and the masters use it for nodes that don't exist yet."""

from __future__ import annotations

import re
from typing import Final

CUSTOM: Final = re.compile(r"(?:.+-)?custom-(micro|small|medium|\d+)-(\d+)(?:-ext)?")

_PREDEFINED: Final = re.compile(r"[cent]\d[ad]?-(standard|highmem|highcpu)-(\d+)(?:-.+)?")
_GB_PER_CPU: Final = {"highcpu": 2, "standard": 4, "highmem": 8}
_SHARED_CORE: Final = {"e2-micro": (2, 1024), "e2-small": (2, 2048), "e2-medium": (2, 4096)}
"""The most that any of these families has: https://docs.cloud.google.com/compute/docs/general-purpose-machines."""


def at_most(machine_type: str) -> tuple[int | None, int | None]:
    """Returns upper bounds of CPUs and MB of memory, where the type's name gives them."""
    if made := custom(machine_type):
        return max(2, made[0]), made[1]
    if found := _PREDEFINED.fullmatch(machine_type):
        return int(found[2]), int(found[2]) * _GB_PER_CPU[found[1]] * 1024
    return _SHARED_CORE.get(machine_type, (None, None))


def custom(machine_type: str) -> tuple[int, int] | None:
    """CPUs and MB of memory of a custom type, a shared core counted as one; None for a type that isn't custom."""
    found = CUSTOM.fullmatch(machine_type)
    return (int(found[1]) if found[1].isdigit() else 1, int(found[2])) if found else None
