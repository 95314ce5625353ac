"""Whether the quotas have room for what an update adds to an existing cluster, including its surge machines."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace

from ha_masters.checks.preflight.checklist import Check, Subject, enforce
from ha_masters.checks.preflight.facts import MachineType, Made, Quota, Unasked
from ha_masters.checks.preflight.hardware import certain_shortages, remaining
from ha_masters.checks.preflight.line import Line
from ha_masters.checks.preflight.look import look, look_for
from ha_masters.checks.preflight.program import made
from ha_masters.checks.preflight.quota_scope import scope
from ha_masters.checks.preflight.quotas import needs
from ha_masters.config import PoolSpec, StackConfig
from ha_masters.google.running import google
from ha_masters.state.facts import KnownPool, Standing
from ha_masters.wording import listed

Types = Mapping[tuple[str, str], MachineType | Unasked | None]


@dataclass(frozen=True, slots=True)
class QuotaProblems:
    """`certain` ones stop the update. `likely` ones depend on the autoscaler, or on the order in which machines go."""

    certain: tuple[str, ...] = ()
    likely: tuple[str, ...] = ()


def check_update_quotas(standing: Standing, config: StackConfig, replaced: Collection[str]) -> None:
    """Raises RunError if a rollout can't create its first node, and warns of other shortages. `replaced` are the pools
    whose nodes are replaced. Google is only called if the update adds something.
    """
    enforce([UPDATE_QUOTAS], Subject(standing, config, google, replaced_pools=replaced))


def _find(subject: Subject) -> Iterator[Line]:
    standing, config, replaced = subject.standing, subject.config, subject.replaced_pools
    if not standing.formed or not (replaced or +_added(standing, config, {}, ())):
        return
    seen = subject.survey or look(config, subject.connect())
    if isinstance(seen.quotas, Unasked):
        text = f"Could not read the quotas, so they aren't checked for this update: {seen.quotas.why}."
        yield Line("unknown", "quotas", text)
        return
    old = {
        (zone, pool.machine_type) for pool in standing.pools if pool.name in replaced for zone in pool.groups
    }
    types = {**look_for(config, subject.connect(), old - seen.types.keys(), ())[0], **seen.types}
    found = quota_problems(standing, config, replaced, types, seen.quotas)
    yield from (Line("stop", "quotas", each) for each in found.certain)
    yield from (Line("note", "quotas", each) for each in found.likely)


UPDATE_QUOTAS = Check("quotas", _find, "The quotas are too small for this update:")


def quota_problems(
    standing: Standing,
    config: StackConfig,
    replaced: Collection[str],
    types: Types,
    quotas: Collection[Quota],
) -> QuotaProblems:
    """Pure."""
    left = remaining(quotas)
    known = {pool.name: pool for pool in standing.pools}
    peak, certain = _added(standing, config, types, left), list(certain_shortages(standing, config, left))
    for pool in (each for each in config.pools if each.name in replaced):
        before = known[pool.name]
        peak += _rollout(config, before, pool, types, left)
        if before.exchanged and pool.size and not pool.max_unavailable and not _frees(standing, config):
            one = _machines(config, replace(pool, size=1, zones=pool.zones[:1]), types, left)
            if short := [f"{one[name]:g} of {name} ({left[name]:g} left)" for name in _short(one, left)]:
                certain.append(
                    f"ha-masters:pools.{pool.name}: its rollout creates a node before it deletes one, which needs "
                    f"{listed(short)}. Raise the quota, or set maxSurge to 0 and maxUnavailable to 1."
                )
    likely = (
        f"This update may need {peak[name]:g} more of the quota {name}, and {left[name]:g} are left "
        f"{scope(name, config.region)}. Raise the quota, or the update may stop halfway."
        for name in _short(peak, left)
    )
    return QuotaProblems(tuple(certain), tuple(likely))


def _added(standing: Standing, config: StackConfig, types: Types, metrics: Collection[str]) -> Counter[str]:
    amounts = needs(config, made(standing), types, metrics)
    if config.natted:
        amounts["STATIC_ADDRESSES"] += max(0, config.network.nat_addresses - standing.nat_addresses)
    return amounts


def _rollout(
    config: StackConfig, before: KnownPool, pool: PoolSpec, types: Types, metrics: Collection[str]
) -> Counter[str]:
    """Returns what the surge machines need, and what the new nodes need beyond the old ones."""
    zones, size = (
        tuple(zone for zone in pool.zones if zone in before.groups),
        min(pool.size, before.size or 0),
    )
    new = replace(pool, zones=zones, size=size)
    old = replace(
        new,
        machine_type=before.machine_type,
        boot_disk_type=before.boot_disk_type,
        boot_disk_size_gb=before.boot_disk_gb,
        spot=bool(before.spot),
        gpus=before.gpus,
        local_ssds=before.local_ssds,
    )
    surge = _machines(config, replace(new, size=min(size, pool.max_surge)), types, metrics)
    return surge + (_machines(config, new, types, metrics) - _machines(config, old, types, metrics))


def _machines(config: StackConfig, pool: PoolSpec, types: Types, metrics: Collection[str]) -> Counter[str]:
    return needs(replace(config, replicas=(), pools=(pool,)), Made(bucket=True, inside=True), types, metrics)


def _frees(standing: Standing, config: StackConfig) -> bool:
    """Returns whether nodes may be deleted without a successor, which frees quota."""
    sizes = {(pool.name, zone): pool.size for pool in config.pools for zone in pool.zones}
    return any(
        pool.ceiling > sizes.get((pool.name, zone), 0) for pool in standing.pools for zone in pool.groups
    )


def _short(needed: Mapping[str, float], left: Mapping[str, float]) -> list[str]:
    return sorted(name for name, amount in needed.items() if amount > left.get(name, amount))
