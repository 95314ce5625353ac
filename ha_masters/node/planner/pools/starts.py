"""Decides which drains begin in this round.

One zone of the cluster is drained at a time, up to `maxSurge` plus `maxUnavailable` nodes at once. A node keeps its slot
until its workloads have recovered. A further drain only begins if it won't queue behind the others: their budgets must have
room for its pods too, and they must not share a workload that has no budget.

A zone's turn lasts until it has its size again, so a template whose machines never join costs the nodes of one zone only.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from ha_masters.node.contract.pools import Pools, same_template
from ha_masters.node.planner.pools.drain import remaining
from ha_masters.node.planner.pools.ledger import Wait, Workload
from ha_masters.node.planner.pools.place import Place, unknown_places
from ha_masters.node.planner.pools.seen import Machine, Seen


@dataclass(frozen=True)
class Start:
    """The machines of a zone whose drains begin, or what they wait for."""

    machines: tuple[Machine, ...] = ()
    waits_for: str = ""


class Starts:
    """Remembers the drains that are under way, including those that `of` has returned. `overdue` are the nodes whose
    workloads haven't recovered in time. They hold up their own pool only.
    """

    def __init__(
        self,
        asked: Pools,
        places: Sequence[Place],
        seen: Seen,
        waits: Mapping[str, Wait],
        overdue: Collection[str],
    ) -> None:
        self._seen, self._waits, self._overdue = seen, waits, overdue
        self._short = _short([*places, *unknown_places(asked, seen)])
        self.vacated = tuple(each.zone.group for each in self._short if _vacated(each))
        self._groups = _drained_unseen(asked, seen)
        self._claimed: Counter[str] = Counter()
        self._disturbed: set[Workload] = set()
        for place in places:
            for machine in place.drains:
                if not place.broken(machine) and machine.name not in overdue:
                    self._note(place, machine)

    def of(self, place: Place, *, stranded: bool) -> Start:
        """`stranded`: some pod on the pool's old nodes has no other place."""
        due = [each for each in place.leaving if each.name in self._seen.nodes and not place.draining(each)]
        found = [machine for machine in due if place.broken(machine)]
        due = [machine for machine in due if not place.broken(machine)]
        if not due:
            return Start(tuple(found))
        if other := next((node for node, group in self._groups.items() if group != place.zone.group), ""):
            return Start(tuple(found), f"waiting until {other} is drained")
        taken, reason, first = 0, "", self._goes_first(place)
        for machine in due:
            if first and (not place.zone.ceiling or (place.usable(machine) and place.outdated(machine))):
                reason = reason or f"waiting until {first.pool.name} in {first.zone.zone} has its nodes"
                continue
            if not self._seen.knows_pods(machine.name) or not place.may_go(machine, taken):
                continue
            if stranded and place.protected(machine):
                continue
            if self._groups and place.zone.ceiling and place.usable(machine) and place.usables - taken < 2:
                continue  # With no node left for evicted pods, two budgets could each hold one drain for ever.
            if obstacle := self._obstacle(place, machine):
                reason = reason or obstacle
                continue
            self._note(place, machine)
            found.append(machine)
            taken += place.usable(machine)
        return Start(tuple(found), reason)

    def _goes_first(self, place: Place) -> Place | None:
        """Returns another zone that has to get its nodes before this one gives any up: one of the same pool, or one that a
        rollout has vacated. A zone that is removed waits for all, because its pods have to move there.
        """
        for other in self._short:
            related = other.pool is place.pool or other.zone.group in self.vacated
            if other is not place and (related or not place.zone.ceiling):
                return other
        return None

    def _obstacle(self, place: Place, machine: Machine) -> str:
        slots = set(self._groups)
        groups = {zone.group for zone in place.pool.zones}
        awaited: set[Workload] = set()
        for node, wait in self._waits.items() if place.protected(machine) else ():
            if wait.group in groups:
                abandoned = place.abandoned(wait)
                if abandoned and (place.suspect(machine) or self._fails_on(machine, node)):
                    continue  # Its replacement is the way to recover.
                if self._fails_on(machine, node) and self._is_leftover(machine, wait):
                    continue
                if abandoned or node in self._overdue or wait.group != place.zone.group:
                    return f"waiting for the workloads of {node} to be ready again"
                slots.add(node)
            awaited.update(wait.ready)
        if len(slots) >= place.at_once:
            return f"waiting until {min(slots)} is drained"
        claims, workloads = self._uses(machine)
        if shared := workloads & (awaited | self._disturbed):
            return f"waiting for {min(shared)} to be ready again"
        allowed = {
            str(each): each.allowed
            for pod in self._seen.on(machine.name)
            for each in self._seen.covering(pod)
        }
        for budget, many in claims.items():
            if self._claimed[budget] and self._claimed[budget] + many > allowed[budget]:
                return f"waiting for PodDisruptionBudget {budget}"
        return ""

    def _fails_on(self, machine: Machine, node: str) -> bool:
        """Returns whether a pod that is overdue after the drain of `node` is on this machine, whatever its template."""
        unready = {pod.serves for pod in self._seen.on(machine.name) if not pod.ready}
        return node in self._overdue and not unready.isdisjoint(self._waits[node].ready)

    def _is_leftover(self, machine: Machine, wait: Wait) -> bool:
        """Returns whether the machine runs no ready pod, and has another template than the node on which the awaited pods
        were ready. An abandoned rollout has left it, so a revert has to replace it before those pods can recover.
        """
        third = bool(wait.former) and not same_template(machine.template, wait.former)
        return third and not any(pod.ready for pod in remaining(machine, self._seen))

    def _uses(self, machine: Machine) -> tuple[Counter[str], set[Workload]]:
        """Returns the evictions that the machine's drain still needs, by budget, and its workloads that have no budget."""
        claims: Counter[str] = Counter()
        workloads = set()
        for pod in remaining(machine, self._seen):
            budgets = self._seen.covering(pod)
            claims.update(str(each) for each in budgets if each.minds(pod) and not pod.ending)
            if pod.serves and not budgets and (pod.ready or pod.ending):
                workloads.add(pod.serves)
        return claims, workloads

    def _note(self, place: Place, machine: Machine) -> None:
        claims, workloads = self._uses(machine)
        self._groups[machine.name] = place.zone.group
        self._claimed += claims
        self._disturbed |= workloads


def _short(places: Sequence[Place]) -> list[Place]:
    """Returns the zones that lack nodes. One whose machines Google has reclaimed only counts if no other has a usable
    node.
    """
    others = any(each.usables for each in places if each.zone.ceiling)
    return [each for each in places if each.short and not (each.reclaimed and others)]


def _vacated(place: Place) -> bool:
    return place.zone.group in place.seen.ledger.vacated or any(map(place.outdated, place.drains))


def _drained_unseen(asked: Pools, seen: Seen) -> dict[str, str]:
    """Returns the nodes that are being drained in zones that couldn't be asked for, with their groups."""
    return {
        node.name: zone.group
        for pool in asked.pools
        for zone in pool.zones
        if zone.group in seen.unseen
        for node in seen.nodes.values()
        if node.draining_since is not None and zone.has(node.name)
    }
