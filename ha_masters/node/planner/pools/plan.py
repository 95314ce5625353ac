"""Decides the next steps of all pools, from the requested and the present state.

Zones grow side by side, but only one zone of the cluster is drained at a time, within its limits. A machine is only deleted
when its drain is complete or when it has no node. The one exception is a repair, whose drain ends at the timeout.

If the autoscaler chooses the number of machines, the planner grows the zone to the minimum and shrinks it to the maximum,
and a drain leaves the minimum usable. Above the minimum, an old node is drained before another machine is created: the
autoscaler creates one if pods need it.
"""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import replace

from ha_masters.node.contract.pools import Pools, same_template
from ha_masters.node.planner.pools import recovery, views
from ha_masters.node.planner.pools.drain import Drained, Waits, drain
from ha_masters.node.planner.pools.ledger import Ledger, Wait
from ha_masters.node.planner.pools.place import Place, places_of, unknown_places
from ha_masters.node.planner.pools.reads import to_read
from ha_masters.node.planner.pools.repair import forced, next_repairs
from ha_masters.node.planner.pools.seen import Machine, Seen
from ha_masters.node.planner.pools.starts import Starts
from ha_masters.node.planner.pools.steps import Cordon, Delete, Evict, Grow, Plan, Step, Uncordon
from ha_masters.node.planner.pools.stops import next_stops
from ha_masters.node.planner.pools.views import Intent

REPEATED = 3
"""Drain timeouts after which evictions count as refused. Until then there may just be many pods with small budgets."""

STRANDED_SECONDS = 120
"""How long pods may have no place before the rollout counts as stopped, unless the drain timeout is shorter. A new node may
still get a label or lose a taint, and the same update may be changing the workload.
"""

_LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789"


def plan_pools(asked: Pools, seen: Seen, now: float) -> Plan:
    """`now` is in seconds since 1970, by the clock of `Node.draining_since`."""
    places = places_of(asked, seen)
    ledger = next_repairs(places, seen, now)
    if seen.ledger.repairing not in (
        "",
        ledger.repairing,
    ):  # A repair ends at once, and begins once it is stored.
        seen = replace(seen, ledger=replace(seen.ledger, repairing=""))
        places = places_of(asked, seen)
    this = _Round(asked, places, seen, ledger, now)
    intents = [(place, this.next(place)) for place in places]
    steps = [step for _, intent in intents for step in intent.steps]
    if any(isinstance(step, Uncordon) for step in steps):  # One drain ends before another begins.
        steps = [step for step in steps if not isinstance(step, Cordon)]
    # Each step comes first now and then, so that one that always fails doesn't keep the others waiting.
    first = int(now * 1000) % len(steps) if steps else 0
    steps = steps[first:] + steps[:first]
    known = {place.zone.group for place in places}
    zones = [views.view(place, intent, places, ledger, now) for place, intent in intents]
    zones += [
        views.lost(pool, zone, seen) for pool in asked.pools for zone in pool.zones if zone.group not in known
    ]
    return Plan(
        steps[0] if steps else None,
        tuple(sorted(zones, key=lambda view: (view.pool, view.zone))),
        tuple(steps[1:]),
        replace(this.ledger, waits=_after(asked, this.ledger.waits, steps, now)),
    )


def nodes_that_leave(asked: Pools, seen: Seen) -> frozenset[str]:
    """Returns the names of nodes whose pods the planner needs to know. `seen` may lack pods."""
    return to_read(asked, seen).pods


def _after(asked: Pools, waits: Mapping[str, Wait], steps: list[Step], now: float) -> dict[str, Wait]:
    """An eviction restarts the deadline of its node's wait, and a new drain ends the wait of an abandoned one."""
    evicted = {
        step.node
        for step in steps
        if isinstance(step, Evict) and any(pod.serves and pod.healthy for pod in step.pods)
    }
    begun = {step.node for step in steps if isinstance(step, Cordon)}
    return {
        node: replace(wait, since=int(now)) if node in evicted else wait
        for node, wait in waits.items()
        if node not in begun or any(same_template(wait.template, pool.template) for pool in asked.pools)
    }


class _Round:
    """What the zones share in one round: awaited workloads, the drains under way, and what budgets allow."""

    def __init__(self, asked: Pools, places: list[Place], seen: Seen, ledger: Ledger, now: float) -> None:
        self._now = now
        self._spent: Counter[str] = Counter()
        stops = next_stops([*places, *unknown_places(asked, seen)], seen)
        self._stranded, self._kept = stops.reasons, stops.nodes
        waits = recovery.next_waits(places, seen, now)
        self._awaited = {each.zone.group: recovery.awaited(each, waits, now) for each in places}
        overdue = {node for zone in self._awaited.values() for node, each in zone.items() if each.overdue}
        self._starts = Starts(asked, places, seen, waits, overdue)
        templates = [pool.template for pool in asked.pools if pool.name in self._stranded]
        self.ledger = replace(
            ledger,
            waits=waits,
            stranded={each: ledger.stranded.get(each, int(now)) for each in templates},
            held=stops.held,
            vacated=self._starts.vacated,
        )

    def next(self, place: Place) -> Intent:
        if staying := self._staying(place):
            return Intent(staying)
        if place.between:
            return Intent(
                stuck=f"{place.zone.group} uses an unexpected instance template: run `pulumi up` again"
            )
        if grown := _grow(place, self._now):
            return Intent((grown,))
        for machine in place.leaving:
            # It hasn't joined, or its Node is deleted.
            if machine.name not in place.seen.nodes and machine.name not in self._kept:
                return Intent((Delete(place.zone.zone, place.zone.group, machine.name),))
        start = self._starts.of(place, stranded=place.pool.name in self._stranded)
        drains = [self._leave(place, machine) for machine in (*place.drains, *start.machines)]
        # The first reason is reported.
        parts = [*self._stops(place), *drains]
        if not any(each.steps or each.doing or each.stuck for each in drains):
            parts.append(views.idle(place))
        parts += [Intent(doing=each.reason) for each in self._awaited[place.zone.group].values()]
        if place.leaving:
            parts.append(Intent(doing=start.waits_for or "waiting for more usable nodes"))
        return Intent(
            tuple(step for each in parts for step in each.steps),
            next((each.doing for each in parts if each.doing), ""),
            next((each.stuck for each in parts if each.stuck), ""),
            any(each.stopped for each in parts),
        )

    def _staying(self, place: Place) -> tuple[Step, ...]:
        """Ends the drains of nodes that stay after all, or for which the rollout stops. If the change was replaced by
        another one while workloads were awaited, the node goes back into service until they have recovered.
        """
        waits = self.ledger.waits
        going = {
            each.name
            for each in place.drains
            if each.name not in waits or not place.abandoned(waits[each.name])
        }.difference(self._kept)
        nodes = [
            place.seen.nodes[each.name]
            for each in place.live
            if place.draining(each) and each.name not in going
        ]
        return tuple(Uncordon(node.name, bool(node.excluded_since), node.cordoned_before) for node in nodes)

    def _stops(self, place: Place) -> list[Intent]:
        found = [
            views.stopped(each.reason) for each in self._awaited[place.zone.group].values() if each.overdue
        ]
        if (reason := self._stranded.get(place.pool.name)) and place.protects and place.old:
            patience = min(STRANDED_SECONDS, place.pool.drain_timeout_seconds)
            late = self._now - self.ledger.stranded[place.pool.template] >= patience
            found.append(views.stopped(reason) if late else Intent(doing=f"rollout paused: {reason}"))
        return found

    def _leave(self, place: Place, machine: Machine) -> Intent:
        seen, now, timeout = place.seen, self._now, place.pool.drain_timeout_seconds
        delete = Intent((Delete(place.zone.zone, place.zone.group, machine.name),))
        if forced(place, machine, now) and seen.nodes[machine.name].cordoned:
            return delete
        match drain(machine, seen, now, timeout, self._spent, recovery.deferred(place, machine)):
            case Drained():
                return Intent() if recovery.holds(place, self.ledger.waits.get(machine.name)) else delete
            case Waits(reason, too_long):
                return (
                    Intent(stuck=reason) if too_long else Intent(doing=f"draining {machine.name}: {reason}")
                )
            case step:
                return Intent((step,), stuck=_repeated(step, seen, now, timeout))


def _grow(place: Place, now: float) -> Grow | None:
    missing = place.zone.size - len(place.current)
    room = place.zone.size + place.pool.max_surge - len(place.group.machines)
    many = min(missing, room)
    if many < 1:
        return None
    taken = {machine.name for machine in place.group.machines} | place.seen.nodes.keys()
    return Grow(place.zone.zone, place.zone.group, tuple(_names(place.zone.group, many, taken, now)))


def _names(group: str, many: int, taken: Iterable[str], now: float) -> list[str]:
    """Returns new names in the format that Google's groups use. They depend on `now`, so a later call returns others."""
    used, found, number = set(taken), list[str](), 0
    while len(found) < many:
        digest = hashlib.sha256(f"{group} {now} {number}".encode()).digest()
        name = f"{group}-{''.join(_LETTERS[byte % len(_LETTERS)] for byte in digest[:4])}"
        if name not in used:
            used.add(name)
            found.append(name)
        number += 1
    return found


def _repeated(step: Step, seen: Seen, now: float, timeout_seconds: int) -> str:
    """Returns a problem if pods are still being evicted long after the drain's timeout; else an empty text."""
    since = seen.nodes[step.node].draining_since if isinstance(step, Evict) else None
    if since is None or now - since < REPEATED * timeout_seconds:
        return ""
    return f"{step}, after {(now - since) / 60:.0f} min: the request may be rejected (`kubectl get events`)"
