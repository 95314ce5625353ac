"""Waits until workloads that were evicted for a replacement have as many ready pods as before.

A workload is entered in the ledger before its first pod is evicted. It is taken out when its pods have left the node and it
has recovered. If that takes longer than the pool's drain timeout, the rollout stops until it does.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from ha_masters.node.contract.pools import Pool
from ha_masters.node.planner.pools.drain import remaining
from ha_masters.node.planner.pools.ledger import Wait, Workload
from ha_masters.node.planner.pools.place import Place
from ha_masters.node.planner.pools.seen import Machine, Pod, Replicas, Seen
from ha_masters.node.planner.pools.steps import some

LEAST_SECONDS: Final = 120
"""Workloads get at least this long, because a new node has to pull their images first."""

SETTLE_SECONDS: Final = 3
"""For so long after an eviction, a controller's status may still count the evicted pod."""

RENEW_SECONDS: Final = 10
"""How often a deadline is moved while machines are still coming. Each time is a write."""


@dataclass(frozen=True)
class Awaited:
    """What a wait is waiting for, as a clause. `overdue`: the rollout has stopped because of it."""

    reason: str
    overdue: bool = False


def timeout_seconds(pool: Pool) -> int:
    return max(LEAST_SECONDS, pool.drain_timeout_seconds)


def next_waits(places: Sequence[Place], seen: Seen, now: float) -> dict[str, Wait]:
    """Returns the waits after this round's observations, by node."""
    waits = {node: wait for node, wait in seen.ledger.waits.items() if wait.group in seen.unseen}
    for place in (each for each in places if each.protects):
        pool = [each for each in places if each.pool is place.pool]
        draining = {machine.name: machine for machine in place.drains if place.protected(machine)}
        mine = {node: wait for node, wait in seen.ledger.waits.items() if wait.group == place.zone.group}
        for node in sorted(draining.keys() | mine.keys()):
            wait = mine.get(node) or Wait(
                place.zone.group, place.pool.template, int(now), {}, draining[node].template
            )
            if place.abandoned(wait) and not any(each.old for each in pool):
                continue  # The revert is complete.
            if node not in draining or seen.knows_pods(node):
                pods = remaining(draining[node], seen) if node in draining else []
                others = [each for name, each in {**seen.ledger.waits, **waits}.items() if name != node]
                wait = _observed(wait, pods, _taken(others, places), seen, now)
            suspects = place.abandoned(wait) and any(at.suspect(each) for at in pool for each in at.old)
            if now - wait.since >= RENEW_SECONDS and (suspects or place.changing):
                wait = replace(wait, since=int(now))
            if wait.ready:
                waits[node] = wait
    return waits


def _taken(waits: Sequence[Wait], places: Sequence[Place]) -> set[Workload]:
    """Returns the workloads of these waits. One without a budget is awaited for one node at a time."""
    current = (wait for wait in waits if not all(place.abandoned(wait) for place in places))
    return {workload for wait in current for workload in wait.ready}


def _observed(wait: Wait, pods: list[Pod], taken: set[Workload], seen: Seen, now: float) -> Wait:
    here = {pod.workload for pod in pods}
    settled = now - wait.since >= SETTLE_SECONDS
    ready = {
        workload: before
        for workload, before in wait.ready.items()
        if workload in here or not (settled and _recovered(seen.workloads.get(workload), before))
    }
    for pod in pods:
        if (workload := pod.serves) is None or not pod.healthy or workload not in seen.workloads:
            continue
        if workload in ready or workload not in taken or seen.covering(pod):
            ready[workload] = max(ready.get(workload, 0), seen.workloads[workload].ready)
    return replace(wait, ready=ready)


def _recovered(replicas: Replicas | None, before: int) -> bool:
    return replicas is not None and replicas.recovered(before)


def deferred(place: Place, machine: Machine) -> set[str]:
    """Returns the pods that aren't evicted yet: those whose workload isn't in the stored ledger, and the last ready pod of a
    workload with several, until another one is ready. A budget decides instead, if there is one.
    """
    if not place.protected(machine):
        return set()
    seen = place.seen
    wait = seen.ledger.waits.get(machine.name)
    pods = remaining(machine, seen)
    ending = {pod.workload for pod in pods if pod.ending}
    taken: dict[Workload, int] = {}
    found = set()
    for pod in sorted(pods, key=str):
        if (workload := pod.serves) is None or not pod.healthy:
            continue
        replicas = seen.workloads.get(workload)
        if wait is None or workload not in wait.ready or replicas is None:
            found.add(str(pod))
        elif replicas.needed(wait.ready[workload]) > 1 and place.replaced and _moves_alone(pod, replicas):
            taken[workload] = taken.get(workload, 0) + 1
            if not seen.covering(pod) and (workload in ending or taken[workload] >= replicas.ready):
                found.add(str(pod))
    return found


def _moves_alone(pod: Pod, replicas: Replicas) -> bool:
    """Returns whether the other pods can start on another node while this one stays. They can't if they share its disk."""
    shares = pod.stores and pod.workload is not None and pod.workload.kind != "StatefulSet"
    return not (shares or replicas.coupled)


def holds(place: Place, wait: Wait | None) -> bool:
    """Returns whether a drained machine is kept, so that a revert can use it at once. It isn't if the awaited pods may need
    its successor, or may be Pending because of it.
    """
    if wait is None or not place.replaced:
        return False
    return not all(place.seen.workloads.get(each, Replicas()).coupled for each in wait.ready)


def awaited(place: Place, waits: Mapping[str, Wait], now: float) -> dict[str, Awaited]:
    """Returns what the zone's waits are waiting for, by node."""
    return {
        node: _awaited(node, wait, place, now)
        for node, wait in waits.items()
        if wait.group == place.zone.group
    }


def _awaited(node: str, wait: Wait, place: Place, now: float) -> Awaited:
    known = place.seen.workloads
    missing = [
        each for each in sorted(wait.ready) if each in known and not _recovered(known[each], wait.ready[each])
    ]
    if not missing or now - wait.since < timeout_seconds(place.pool):
        return Awaited(
            f"waiting for {some(missing or sorted(wait.ready))} to be ready again after the drain of {node}"
        )
    first = next((each for each in missing if known[each].reason), missing[0])
    replicas, others = known[first], [each for each in missing if each != first]
    return Awaited(
        f"{first} has {replicas.ready} of {replicas.needed(wait.ready[first])} pods ready after the drain of {node}"
        + (f": {replicas.reason}" if replicas.reason else "")
        + (f" (also {some(others)})" if others else ""),
        overdue=True,
    )
