"""`pools[].kubelet`: the fields of KubeletConfiguration that an operator may set, by Kubernetes' own names.

All of them exist without a feature gate in every supported minor. A kubelet only warns of an unknown field, and exits on an
invalid value, so both are rejected here. The rules are those of kubernetes, pkg/kubelet/apis/config/validation.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Mapping
from decimal import Decimal
from difflib import get_close_matches
from typing import Any, Final

from ha_masters.config import values
from ha_masters.config.errors import Refused
from ha_masters.config.section import Section, listed

Reader = Callable[[object], Any]

DEFAULT_PODS: Final = 110
MOST_PODS: Final = 250
"""Each node has a /24 for its pods."""

_QUANTITY = re.compile(r"(\d{1,18}(?:\.\d{0,9})?|\.\d{1,9})([KMGT]i|[mkMGT]|[eE]\d{1,2})?", re.ASCII)
_FACTORS: Final = {
    "m": Decimal("0.001"),
    **{unit: Decimal(1000**power) for power, unit in enumerate(("", "k", "M", "G", "T"))},
    **{unit: Decimal(1024**power) for power, unit in enumerate(("Ki", "Mi", "Gi", "Ti"), 1)},
}
"""https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/"""

_PERCENT = re.compile(r"\d{1,2}(\.\d+)?%")
_NAMESPACED = re.compile(
    r"(kernel\.(shm|msg)[a-z_]*\*?|kernel\.sem|(fs\.mqueue|net)\.[a-z0-9_.-]*[a-z0-9_*])"
)
"""The kubelet exits if it can't tell a sysctl's namespace: kubernetes, pkg/kubelet/sysctl/allowlist.go."""

_SIGNALS = (
    "memory.available",
    "nodefs.available",
    "nodefs.inodesFree",
    "imagefs.available",
    "imagefs.inodesFree",
    "pid.available",
)

_ELSEWHERE: Final = {
    "featureGates": "Set the top-level featureGates",
    "seccompDefault": "Set security.seccompDefault",
    "registerWithTaints": "Set the pool's taints",
    "kubeReserved": "Use systemReserved, which includes the kubelet and the container runtime",
    "serializeImagePulls": "Set maxParallelImagePulls",
}


def mebibytes(quantity: str) -> int:
    """Returns a quantity that was accepted here in MiB; 0 for a percentage."""
    return math.ceil(_amount(quantity) / _FACTORS["Mi"])


def millicores(quantity: str) -> int:
    return math.ceil(_amount(quantity) * 1000)


def _amount(quantity: str) -> Decimal:
    """Returns 0 for what is no quantity."""
    found = _QUANTITY.fullmatch(quantity)
    if not found:
        return Decimal(0)
    unit = found[2] or ""
    return Decimal(found[1]) * _FACTORS[unit] if unit in _FACTORS else Decimal(quantity)


def _quantity(what: str, least: str, example: str) -> Reader:
    def read(value: object) -> str:
        if not _QUANTITY.fullmatch(str(value)):
            raise Refused(f"is not {what}", f"Write a value such as {example}")
        if _amount(str(value)) < _amount(least):
            raise Refused(
                f"is less than {least}, the smallest supported value", f"Write a value such as {example}"
            )
        return str(value)

    return read


def _like(what: str, example: str, *patterns: re.Pattern[str]) -> Reader:
    def read(value: object) -> str:
        if not any(pattern.fullmatch(str(value)) for pattern in patterns):
            raise Refused(f"is not {what}", f"Write a value such as {example}")
        return str(value)

    return read


def _duration(minimum: str, maximum: str) -> Reader:
    def read(value: object) -> str:
        seconds = values.duration(minimum, maximum)(value)
        return f"{seconds}s" if "d" in str(value) else str(value)  # Go's durations have no days.

    return read


def _or_percent(read: Reader) -> Reader:
    return lambda value: str(value) if _PERCENT.fullmatch(str(value)) else read(value)


_threshold = _or_percent(_quantity("a size or a percentage", "1Mi", "500Mi or 10%"))
_count = _or_percent(_quantity("a number or a percentage", "1", "1000 or 5%"))
_size = _quantity("a size with a unit such as Mi or Gi", "1Mi", "500Mi")
_sysctl = _like("a sysctl that pods have for themselves", "net.core.somaxconn or kernel.msg*", _NAMESPACED)


def _unsafe_sysctls(value: object) -> list[str]:
    return sorted({_sysctl(each) for each in listed(value, "[net.core.somaxconn]")})


_THRESHOLDS: Final = {each: _count if re.search("inodes|pid", each) else _threshold for each in _SIGNALS}

FIELDS: Final[Mapping[str, Reader | Mapping[str, Reader]]] = {
    "maxPods": values.whole(16, MOST_PODS, "pods"),
    "podPidsLimit": values.whole(100, 4_194_304, "processes"),
    "systemReserved": {
        "cpu": _quantity("an amount of CPU", "1m", "200m or 0.5"),
        "memory": _size,
        "ephemeral-storage": _size,
    },
    "evictionHard": _THRESHOLDS,
    "evictionSoft": _THRESHOLDS,
    "evictionSoftGracePeriod": dict.fromkeys(_SIGNALS, _duration("1s", "1h")),
    "evictionMaxPodGracePeriod": values.whole(0, 3_600, "seconds"),
    "cpuManagerPolicy": values.one_of("none", "static"),
    "cpuCFSQuota": values.boolean,
    "topologyManagerPolicy": values.one_of("none", "best-effort", "restricted", "single-numa-node"),
    "topologyManagerScope": values.one_of("container", "pod"),
    "singleProcessOOMKill": values.boolean,
    "containerLogMaxSize": _size,
    "containerLogMaxFiles": values.whole(2, 100, "files"),
    "imageGCHighThresholdPercent": values.whole(1, 100),
    "imageGCLowThresholdPercent": values.whole(0, 99),
    "imageMaximumGCAge": _duration("3m", "365d"),
    "maxParallelImagePulls": values.whole(1, 100, "pulls"),
    "registryPullQPS": values.whole(0, 1_000),
    "registryBurst": values.whole(1, 1_000),
    "allowedUnsafeSysctls": _unsafe_sysctls,
}
"""A reader for each field; for a map, one for each of its keys."""


def read_kubelet(section: Section) -> Mapping[str, Any]:
    """Returns the valid fields, and records the others as problems."""
    found = _read(section, FIELDS)
    if len(found) < len(section.values):
        return found
    low, high = found.get("imageGCLowThresholdPercent", 80), found.get("imageGCHighThresholdPercent", 85)
    if low >= high:
        key = (
            "imageGCLowThresholdPercent"
            if "imageGCLowThresholdPercent" in found
            else "imageGCHighThresholdPercent"
        )
        wrong = f"leaves the low threshold of image garbage collection, {low}, not below the high one, {high}"
        section.refuse(key, Refused(wrong, "Set both; the kubelet's defaults are 80 and 85"))
    for signal in sorted(found.get("evictionSoft", {}).keys() - found.get("evictionSoftGracePeriod", {})):
        remedy = f"Add {signal} to evictionSoftGracePeriod"
        section.refuse("evictionSoft", Refused(f"has no grace period for {signal}", remedy))
    return found


def _read(section: Section, readers: Mapping[str, Reader | Mapping[str, Reader]]) -> dict[str, Any]:
    found = {}
    for key, raw in sorted(section.values.items()):
        reader, problems = readers.get(key), len(section.problems)
        if reader is None:
            section.refuse(key, Refused("is not a supported kubelet setting", _remedy(key, tuple(readers))))
            continue
        value: Any
        if isinstance(reader, Mapping):
            value = _read(Section(section.problems, section.key(key), raw, None, above=section), reader)
        else:
            value = section.read(key, reader, None)
        if len(section.problems) == problems:
            found[key] = value
    return found


def _remedy(key: str, known: tuple[str, ...]) -> str:
    if key in _ELSEWHERE:
        return _ELSEWHERE[key]
    if close := get_close_matches(key, known, n=1, cutoff=0.8):
        return f"Did you mean {close[0]}?"
    return f"The settings here are {', '.join(known)}. For others, see docs/guides/node-settings.md"
