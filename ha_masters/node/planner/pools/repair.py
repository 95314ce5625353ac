"""Chooses the machine to replace because its node stays NotReady or never joins.

Many unready nodes at once, in the cluster, a pool or a zone, point to a common cause. New machines wouldn't help, and
deleting the old ones would end pods that still run. So nothing is repaired there, nor for `repairAfter` afterwards, while
nodes come back. A fault may also spread slowly, so a pool loses no second node before the first one's successor is Ready.

Only time that was observed counts: after an outage of the API or a restore, every node gets `repairAfter` anew.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from ha_masters.node.planner.pools.ledger import Ledger
from ha_masters.node.planner.pools.place import Place
from ha_masters.node.planner.pools.seen import Machine, Seen

DAY_SECONDS: Final = 24 * 3600
LEAST_A_DAY, SHARE_A_DAY = 3, 0.1
"""The daily limit is this share of all workers, but at least this number."""

MANY_SHARE: Final = 0.2
"""More than this share of the workers of the cluster, a pool or a zone, and more than one, are many."""

BOOT_SECONDS: Final = 180
"""A machine doesn't count towards many before it has been unready this long, or for half of `repairAfter`."""

RENEW_SECONDS: Final = 30

GAP_SECONDS: Final = 120
"""If the ledger's unready machines haven't been confirmed for longer, they may have been Ready in between."""

_CLUSTER: Final = "cluster"


def next_repairs(places: Sequence[Place], seen: Seen, now: float) -> Ledger:
    """Returns the ledger with this round's unready machines, and with the one that is repaired."""
    before, time = seen.ledger, int(now)
    unready = [(at, each) for at in places for each in at.live if not each.problem and not at.ready(each)]
    known = before.unready if abs(now - before.observed) <= GAP_SECONDS else {}
    # In a zone that can't be read, the Nodes still tell which machines are unready.
    hidden = [name for name in (*known, *seen.nodes) if _group(name) in seen.unseen] if seen.unseen else []
    since = {name: known.get(name, time) for name in hidden if not _ready(name, seen)}
    lasting = Counter({_CLUSTER: len(since)})
    for place, machine in unready:
        since[machine.name] = known.get(machine.name, time)
        if now - since[machine.name] >= _boot_seconds(place):
            lasting.update(_scopes(place))
    many = {scope for scope, count in lasting.items() if count > max(1, MANY_SHARE * _workers(places, scope))}
    outages = {scope: when for scope, when in _outages(before).items() if now - when < 2 * DAY_SECONDS}
    outages |= {scope: time for scope in many if now - outages.get(scope, 0) >= RENEW_SECONDS}
    ledger = replace(
        before,
        unready=since,
        repairs=tuple(when for when in before.repairs if now - when < DAY_SECONDS),
        outage=outages.get(_CLUSTER, 0),
        outages={scope: when for scope, when in outages.items() if scope != _CLUSTER},
        replaced={name: group for name, group in before.replaced.items() if _awaited(name, places, seen)},
        repairing="",
        observed=time if since and abs(now - before.observed) >= RENEW_SECONDS else before.observed,
    )
    due = {
        machine.name: place
        for place, machine in unready
        if _repairs(place)
        and machine.runs
        and not place.keeps_data(machine)
        and now - since[machine.name] >= place.pool.repair_after_seconds
        and many.isdisjoint(_scopes(place))
    }
    deleting = any(
        each.name == before.repairing and each.leaves for at in places for each in at.group.machines
    )
    if before.repairing in due or deleting or _group(before.repairing) in seen.unseen:
        return replace(ledger, repairing=before.repairing)
    allowed = [name for name, place in due.items() if not no_repair(place, places, ledger, now, name)]
    if not allowed:
        return ledger
    name = min(allowed, key=lambda name: (since[name], name))
    if not _predecessor(due[name], ledger):
        group = tuple(
            each.name for each in due[name].group.machines if each.name == name or each.name in seen.nodes
        )
        ledger = replace(ledger, replaced={**ledger.replaced, name: group})
    return replace(ledger, repairing=name, repairs=(*ledger.repairs, time))


def no_repair(place: Place, places: Sequence[Place], ledger: Ledger, now: float, machine: str = "") -> str:
    """Returns why no repair of the machine begins in this zone, as a clause; empty if one would."""
    if place.zone.most is not None:
        return "the pool is autoscaled, and cluster-autoscaler removes unready nodes"
    if not place.pool.repair_after_seconds:
        return "repairAfter is off"
    if place.between:
        return "the last update was interrupted"
    if any(each.name == machine and place.keeps_data(each) for each in place.live):
        return f"PersistentVolumeClaim {place.seen.claims[machine]} would lose its local volume"
    outages = _outages(ledger)
    for scope in _scopes(place):
        if outages.get(scope) and now - outages[scope] < place.pool.repair_after_seconds + RENEW_SECONDS:
            where = "" if scope == _CLUSTER else f" in the {scope}"
            return f"too many nodes are unready at once{where}, or were until recently"
    first = _predecessor(place, ledger)
    # A successor that was never Ready has run no workload, and replacing it may be all that the pool needs.
    if first and not (_group(machine) == _group(first) and machine not in ledger.replaced[first]):
        return f"the replacement of {first} is not Ready yet"
    limit = max(LEAST_A_DAY, int(SHARE_A_DAY * _workers(places)))
    return f"the limit of {limit} repairs in 24 hours is reached" if len(ledger.repairs) >= limit else ""


def forced(place: Place, machine: Machine, now: float) -> bool:
    """Returns whether the machine is deleted although its drain hasn't finished. A kubelet that doesn't answer never
    confirms that its pods have ended, and they aren't ready, so a budget may keep them for ever.
    """
    since = place.seen.nodes[machine.name].draining_since
    return place.broken(machine) and since is not None and now - since >= place.pool.drain_timeout_seconds


def _ready(name: str, seen: Seen) -> bool:
    return name in seen.nodes and seen.nodes[name].ready


def _repairs(place: Place) -> bool:
    return place.zone.most is None and place.pool.repair_after_seconds > 0


def _boot_seconds(place: Place) -> float:
    return min(BOOT_SECONDS, place.pool.repair_after_seconds / 2 or BOOT_SECONDS)


def _awaited(name: str, places: Sequence[Place], seen: Seen) -> bool:
    """Returns whether the repaired machine still needs a successor that is Ready."""
    place = next((each for each in places if each.zone.group == _group(name)), None)
    if place is None:
        return _group(name) in seen.unseen
    successors = [each for each in place.live if each.name not in seen.ledger.replaced[name]]
    if any(map(place.ready, successors)):
        return False
    if any(each.name == name for each in place.live):  # The repair is under way, or was cancelled.
        return name == seen.ledger.repairing
    return len(place.live) - len(successors) < place.zone.size


def _predecessor(place: Place, ledger: Ledger) -> str:
    """Returns the repaired machine of the same pool whose successor is awaited; empty if there is none."""
    groups = {zone.group for zone in place.pool.zones}
    return next((name for name in ledger.replaced if _group(name) in groups), "")


def _scopes(place: Place) -> tuple[str, ...]:
    """Returns what the zone's nodes may have a fault in common with."""
    return _CLUSTER, f"pool {place.pool.name}", f"zone {place.zone.zone}"


def _outages(ledger: Ledger) -> dict[str, int]:
    return {_CLUSTER: ledger.outage, **ledger.outages}


def _group(machine: str) -> str:
    return machine.rpartition("-")[0]


def _workers(places: Sequence[Place], scope: str = _CLUSTER) -> int:
    return sum(len(place.live) for place in places if scope in _scopes(place))
