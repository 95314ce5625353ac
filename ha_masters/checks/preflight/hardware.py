"""GPUs and local SSDs: the zones that offer them, and the quotas that they count against."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Final

from ha_masters.checks.preflight.facts import Quota, Unasked
from ha_masters.checks.preflight.line import Line
from ha_masters.checks.preflight.quota_scope import scope
from ha_masters.config import PoolSpec, StackConfig, families
from ha_masters.config.attached import SHUT_DOWN, SSD_GB
from ha_masters.state.facts import KnownPool, Standing
from ha_masters.wording import listed

_INCLUDED: Final = {"g2-": "L4", "a2-ultragpu-": "A100_80GB", "a2-": "A100"}
"""The GPUs of machine types, as quotas name them. Those of newer families have no regional metric in this API."""

_SSD: Final = "LOCAL_SSD_TOTAL_GB"
"""Deprecated, and usually reported as unlimited. Google enforces a quota for each machine family, which Compute Engine's API
doesn't report: https://docs.cloud.google.com/compute/resource-usage.
"""


def remaining(quotas: Iterable[Quota]) -> dict[str, float]:
    """Returns what is left, by metric. Spot VMs use the standard quota until a preemptible one is granted:
    https://cloud.google.com/compute/resource-usage#preemptible-quotas.

    Of two quotas with one name, the first counts: the region's precede the project's, which are for global addresses.
    """
    return {
        each.metric: max(0.0, each.limit - each.usage)
        for each in reversed(list(quotas))
        if each.limit > 0 or (each.limit == 0 and not each.metric.startswith("PREEMPTIBLE_"))
    }


def per_node(pool: PoolSpec | KnownPool, metrics: Collection[str], nodes: int = 1) -> Counter[str]:
    """Returns what so many nodes of the pool need. `metrics` are those that the project has."""
    included = next((gpu for prefix, gpu in _INCLUDED.items() if pool.machine_type.startswith(prefix)), "")
    model = pool.gpus.type.rpartition("-")[2].upper() or included
    gpus = (pool.gpus.attached or families.gpus(pool.machine_type)) * nodes
    amounts = Counter({"GPUS_ALL_REGIONS": gpus})
    for standard, preemptible, amount in (
        (f"NVIDIA_{model}_GPUS", f"PREEMPTIBLE_NVIDIA_{model}_GPUS", gpus if model else 0),
        (_SSD, "PREEMPTIBLE_LOCAL_SSD_GB", pool.local_ssds * SSD_GB * nodes),
    ):
        amounts[preemptible if pool.spot and preemptible in metrics else standard] = amount
    return +amounts


def certain_shortages(standing: Standing, config: StackConfig, left: Mapping[str, float]) -> Iterator[str]:
    """Yields the quotas that are too small even after all old nodes are gone. After an interrupted update, it isn't known
    what the old nodes use.
    """
    if any(pool.size is None or not pool.exchanged for pool in standing.pools):
        return
    wanted = sum((per_node(pool, left, pool.size * len(pool.zones)) for pool in config.pools), Counter[str]())
    held = sum(
        (per_node(pool, left, pool.ceiling * len(pool.groups)) for pool in standing.pools), Counter[str]()
    )
    for metric, amount in sorted((wanted - held).items()):
        if amount > left.get(metric, amount):
            yield (
                f"ha-masters:pools: the pools need {amount} more of the quota {metric}, and {left[metric]:g} are left "
                f"{scope(metric, config.region)}. Request an increase first."
            )


def unchecked_ssd_quota(config: StackConfig) -> str:
    """Returns what the operator has to check in the console; empty without local SSDs."""
    sizes: Counter[str] = Counter()
    for pool in config.pools:
        nodes = (pool.ceiling + pool.max_surge) * len(pool.zones)
        sizes[families.family(pool.machine_type).upper()] += pool.local_ssds * SSD_GB * nodes
    if not +sizes:
        return ""
    needs = listed([f"{size} GB for {family}" for family, size in sorted((+sizes).items())])
    return (
        f"The quota {_SSD}_PER_VM_FAMILY isn't checked. Including surge nodes, the node pools need up to {needs} in "
        f"{config.region}. Compare that with https://console.cloud.google.com/iam-admin/quotas?project={config.project}."
    )


def gpu_types(config: StackConfig) -> set[tuple[str, str]]:
    """Returns pairs of a zone and a type of attached GPU."""
    return {(zone, pool.gpus.type) for pool in config.pools if pool.gpus.type for zone in pool.zones}


def offered(gpus: Mapping[tuple[str, str], bool | Unasked]) -> Iterator[Line]:
    for (zone, name), found in sorted(gpus.items()):
        if isinstance(found, Unasked):
            yield Line("unknown", "gpus", f"Could not read the GPU type {name} in {zone}: {found.why}.")
        elif found:
            yield Line("ok", "gpus", f"{zone} offers {name}.")
        elif name in SHUT_DOWN:  # Only an existing pool can have it, and other updates still work.
            yield Line("note", "gpus", f"{zone} no longer offers {name}, so no such node can be created.")
        else:
            zones = f"`gcloud compute accelerator-types list --filter=name={name}`"
            yield Line(
                "stop", "gpus", f"gpus.type: {name} doesn't exist in {zone}. Choose a zone from {zones}."
            )
