"""Whether a quota applies to a region or to the whole project: https://docs.cloud.google.com/compute/resource-usage."""

from __future__ import annotations

_GLOBAL = frozenset(
    {
        "CPUS_ALL_REGIONS",
        "FIREWALLS",
        "FORWARDING_RULES",
        "GPUS_ALL_REGIONS",
        "HEALTH_CHECKS",
        "NETWORKS",
        "ROUTERS",
        "SUBNETWORKS",
        "TARGET_INSTANCES",
    }
)


def scope(metric: str, region: str) -> str:
    """Returns the words that follow "4 are left"."""
    return "in the whole project (a global quota)" if metric in _GLOBAL else f"in {region}"
