"""Stops a rollout before it takes a pod's only place or a local volume, and keeps it stopped until the cause is gone.

A pod may be absent for a while, as when a StatefulSet recreates it. So its workload is entered in the ledger, and is only
taken out when its pods are seen with a place, or all have another node, or are no longer wanted.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from ha_masters.node.planner.pools.ledger import Workload
from ha_masters.node.planner.pools.place import Place
from ha_masters.node.planner.pools.seen import Seen
from ha_masters.node.planner.pools.steps import some
from ha_masters.node.planner.pools.stranded import Stranded, find_stranded


@dataclass(frozen=True)
class Stops:
    """`reasons`: why no drain begins, by pool. `held` is for the ledger. `nodes` stay in service, even if their drain has
    begun.
    """

    reasons: Mapping[str, str]
    held: Mapping[str, Mapping[Workload, int]]
    nodes: Collection[str]


def next_stops(places: Sequence[Place], seen: Seen) -> Stops:
    found = find_stranded(places, seen)
    reasons = {pool: each.reason for pool, each in found.items()}
    held = {node: each for node, each in seen.ledger.held.items() if node.rpartition("-")[0] in seen.unseen}
    nodes = set()
    for place in places:
        for node in (machine.name for machine in place.old if place.protected(machine)):
            if workloads := _held(node, found.get(place.pool.name), seen):
                held[node] = workloads
                reasons.setdefault(
                    place.pool.name,
                    f"{some(sorted(workloads))} would have no node to run on, and is missing from {node}",
                )
            if claim := seen.claims.get(node):
                reasons.setdefault(
                    place.pool.name, f"PersistentVolumeClaim {claim} would lose its local volume on {node}"
                )
            if workloads or claim:
                nodes.add(node)
    return Stops(reasons, held, nodes)


def _held(node: str, found: Stranded | None, seen: Seen) -> dict[Workload, int]:
    """Returns the node's workloads without a place, with the most pods that each has wanted since. 0 is for not known."""
    before = seen.ledger.held.get(node, {})
    stranded = {pod.serves for pod in seen.on(node) if pod.serves and found and pod.needs in found.needs}
    placed = {pod.serves for pod in seen.on(node) if not pod.ending} - stranded
    held = {}
    for workload in sorted((stranded | before.keys()) - placed):
        replicas = seen.workloads.get(workload)
        wanted = max(before.get(workload, 0), replicas.wanted if replicas else 0)
        moved = replicas and max(replicas.ready, replicas.scheduled) >= replicas.needed(wanted)
        if workload in stranded or not moved:
            held[workload] = wanted
    return held


def to_count(held: Mapping[str, Mapping[Workload, int]], seen: Seen) -> set[Workload]:
    """Returns the held workloads whose pods have to be counted: new entries, and those that have left their node."""
    return {
        workload
        for node, workloads in held.items()
        for workload, wanted in workloads.items()
        if not wanted or all(pod.serves != workload for pod in seen.on(node))
    }
