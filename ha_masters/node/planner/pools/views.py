"""Describes a zone for the status: what it does next, or why it does nothing."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from ha_masters.node.contract.pool_status import MOST_LISTED, UnreadyNode, ZoneView
from ha_masters.node.contract.pools import Pool, PoolZone
from ha_masters.node.planner.pools.ledger import Ledger
from ha_masters.node.planner.pools.place import Place
from ha_masters.node.planner.pools.repair import no_repair
from ha_masters.node.planner.pools.seen import EXHAUSTED, Machine, Seen
from ha_masters.node.planner.pools.steps import Step, some

LONGEST: Final = 1000
"""Characters of a message. It may quote a pod's selector or the scheduler, which have no limit."""


@dataclass(frozen=True)
class Intent:
    """What a zone would do next: steps, or a reason to wait. `doing`: it ends by itself. `stuck`: somebody has to act, and
    the steps are tried all the same. `stopped`: that is because of workloads.
    """

    steps: tuple[Step, ...] = ()
    doing: str = ""
    stuck: str = ""
    stopped: bool = False


def stopped(reason: str) -> Intent:
    return Intent(stuck=reason[:LONGEST], stopped=True)


def idle(place: Place) -> Intent:
    """Returns why a zone that isn't in the requested state does nothing now."""
    if place.scaled:
        return Intent()
    problems = {machine.problem for machine in place.live if machine.problem}
    if problems:
        return Intent(stuck=min(problems, key=lambda each: (EXHAUSTED in each, each)))
    for machine in place.current:
        if not place.usable(machine) and not place.draining(machine):
            return _unusable(place, machine)
    gone = [machine.name for machine in place.group.machines if machine.leaves]
    if gone:
        return Intent(doing=f"waiting until {some(gone)} {'is' if len(gone) == 1 else 'are'} gone")
    if place.nodes_of_none:
        return Intent(
            doing=f"waiting until the Node of {place.nodes_of_none[0]}, whose VM is gone, is deleted"
        )
    return Intent()


def _unusable(place: Place, machine: Machine) -> Intent:
    node = place.seen.nodes.get(machine.name)
    if node is None:
        return Intent(doing=f"waiting until {machine.name} joins")
    if node.ready:
        return Intent(
            stuck=f"{machine.name} was cordoned outside this rollout: `kubectl uncordon {machine.name}`"
        )
    return Intent(doing=f"waiting until {machine.name} is Ready")


def view(place: Place, intent: Intent, places: Sequence[Place], ledger: Ledger, now: float) -> ZoneView:
    unready = sorted(
        (ledger.unready[each.name], each.name) for each in place.live if each.name in ledger.unready
    )
    repaired = bool(unready) and unready[0][1] == ledger.repairing
    doing = str(intent.steps[0]) if intent.steps else intent.doing[:LONGEST]
    if broken := next(filter(place.broken, place.live), None):
        doing = f"repairing {broken.name}: {doing}"
    return ZoneView(
        place.pool.name,
        place.zone.zone,
        place.zone.size,
        len(place.group.machines),
        sum(map(place.usable, place.current)),
        len(place.old),
        "" if intent.stuck else doing,
        intent.stuck,
        place.zone.most,
        tuple(
            UnreadyNode(name, max(0, int(now) - since), name in place.seen.nodes)
            for since, name in unready[:MOST_LISTED]
        ),
        no_repair(place, places, ledger, now, unready[0][1]) if unready and not repaired else "",
        place.no_capacity,
        intent.stopped,
    )


def lost(pool: Pool, zone: PoolZone, seen: Seen) -> ZoneView:
    """Returns the status of a zone whose group can't be read or doesn't exist. The latter is a problem only if machines are
    wanted there.
    """
    stuck = f"there is no group {zone.group}: run `pulumi up` again" if zone.ceiling else ""
    if zone.group in seen.unseen:
        stuck = f"cannot query instance group {zone.group}: {seen.unseen[zone.group]}"
    return ZoneView(pool.name, zone.zone, zone.size, 0, 0, 0, "", stuck, zone.most)
