"""Says what a round has to read besides groups, the table of nodes, budgets and the ledger. The amount depends on how many
nodes are drained at once, and not on the size of the cluster.
"""

from __future__ import annotations

from dataclasses import dataclass
from itertools import islice
from typing import Final

from ha_masters.node.contract.pools import Pools
from ha_masters.node.planner.pools.ledger import Workload
from ha_masters.node.planner.pools.place import Place, places_of
from ha_masters.node.planner.pools.recovery import timeout_seconds
from ha_masters.node.planner.pools.seen import Seen

CANDIDATES, SMALL = 16, 50
"""In a cluster of up to `SMALL` nodes, the pods of so many are read, to choose the next drains and to add up requests. In a
larger one that sum would say little, so only the nodes that may be drained next are read.
"""

SAMPLES: Final = 2
"""Nodes of the requested template that are read whole, in each pool. They stand for the others."""

MOST_WORKLOADS: Final = 40


@dataclass(frozen=True)
class Reads:
    """`pods`: nodes whose pods are needed. `hosts`: nodes that are needed whole. `templates`: references to templates.
    `claims`: machines whose local volumes are needed.
    """

    pods: frozenset[str]
    hosts: frozenset[str] = frozenset()
    templates: frozenset[str] = frozenset()
    claims: frozenset[str] = frozenset()


def to_read(asked: Pools, seen: Seen) -> Reads:
    """`seen` has no pods yet."""
    places = places_of(asked, seen)
    pods = {machine.name for place in places for machine in place.live if place.draining(machine)}
    pods.update(seen.ledger.held.keys() & seen.nodes.keys())
    starting = [place for place in places if _may_start(place)]
    for place in starting:
        joined = (each.name for each in place.ranked if each.name in seen.nodes and not place.draining(each))
        many = (
            CANDIDATES if len(seen.nodes) <= SMALL else min(CANDIDATES, place.at_once - len(place.drains) + 1)
        )
        pods.update(islice(joined, max(2, many // len(starting))))
    claims = frozenset(
        machine.name
        for place in places
        for machine in (place.live if place.protects else ())
        if machine.name in pods or not place.ready(machine)
    )
    if not any(place.protects and each.name in pods for place in places for each in place.old):
        return Reads(frozenset(pods), claims=claims)
    hosts: set[str] = set()
    for pool in asked.pools:
        ready = (each.name for at in places if at.pool is pool for each in at.current if at.usable(each))
        hosts.update(islice(ready, SAMPLES))
    templates = {pool.template for pool in asked.pools if any(zone.ceiling for zone in pool.zones)}
    templates.update(machine.template for place in places for machine in place.old)
    return Reads(frozenset(pods), frozenset(hosts), frozenset(templates), claims)


def _may_start(place: Place) -> bool:
    others = sum(not place.broken(machine) for machine in place.drains)
    return others < place.at_once and any(
        place.may_go(machine) and not place.draining(machine) for machine in place.leaving
    )


def workloads_to_read(asked: Pools, seen: Seen, now: float) -> dict[Workload, bool]:
    """Returns the workloads that are about to be evicted or are awaited, and for each whether its wait is overdue. If there
    are too many, they take turns from round to round.
    """
    timeouts = {zone.group: timeout_seconds(pool) for pool in asked.pools for zone in pool.zones}
    protecting = [zone for pool in asked.pools if pool.protect_workloads for zone in pool.zones]
    found: dict[Workload, bool] = {}
    for pod in seen.pods:
        node = seen.nodes.get(pod.node)
        drained = node is not None and node.draining_since is not None
        if drained and pod.serves and pod.healthy and any(zone.has(pod.node) for zone in protecting):
            found[pod.serves] = False
    for name, wait in seen.ledger.waits.items():
        ending = {pod.workload for pod in seen.on(name) if pod.ending}  # These can't have recovered yet.
        late = now - wait.since >= timeouts.get(wait.group, 0)
        found |= {each: late or found.get(each, False) for each in wait.ready if late or each not in ending}
    ordered = sorted(found)
    first = int(now * 1000) % len(ordered) if ordered else 0
    return {each: found[each] for each in (ordered[first:] + ordered[:first])[:MOST_WORKLOADS]}
