"""Whether pools are in the requested state, and whether a zone's group may be deleted. No node with pods is deleted without
a drain. An update fails only for the zones of node pools that it changes; problems in the others are warnings.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ha_masters.gates.cluster_status import OPEN, Awaited, ClusterStatus, Verdict
from ha_masters.google.machine import Place
from ha_masters.node.contract.pool_status import PoolsView, ZoneView
from ha_masters.node.contract.pools import Pools, PoolZone
from ha_masters.node.contract.status_probes import overdue

BRIEFLY_SECONDS = 20.0
"""For a stopped rollout, or a stuck zone that the update doesn't need. The leader's status may be 10 s old."""


def pools_settled(seen: ClusterStatus, asked: Pools, passed: Pools | None = None) -> Verdict:
    """Opens when the leader has read the present request and reports every changed zone as settled.

    `passed` is the request with which the gate last opened; without one, every zone counts as changed. An interrupted update
    doesn't advance it, so the next update still waits for that change.
    """
    before = _zones(passed) if passed else {}
    zones = _zones(asked)
    changed = {key for key, zone in zones.items() if before.get(key) != zone}
    view = _view(seen)
    if isinstance(view, str):
        closed = Verdict(False, view)
        return closed if changed or passed is None else _optional(closed, view)
    needed: list[tuple[str, ZoneView | None]] = []
    others: list[tuple[str, ZoneView | None]] = []
    for key, (_, place) in zones.items():
        zone = view.zone(*key)
        if zone is None or (zone.wanted, zone.most) != (place.size, place.most):
            (needed if key in changed else others).append((f"{key[0]} in {key[1]} is not reported yet", None))
        elif not zone.settled:
            (needed if key in changed or _reverting(zone) else others).append((_progress(zone), zone))
    if needed:
        return replace(_waiting(needed), awaited=_awaited(asked, [zone for _, zone in needed if zone]))
    if not others:
        return OPEN
    problems = "; ".join(reason for reason, _ in others)
    # A zone without a known fault may be recovering from this update, such as from a reverted resize.
    recovering = [
        (reason, zone) for reason, zone in others if not (zone and (zone.no_capacity or overdue(zone)))
    ]
    if not recovering:
        return Verdict(True, warning=_warning(problems))
    return _optional(_waiting(recovering), problems)


def stopped_rollout(zone: ZoneView) -> str:
    """Describes a rollout that stopped to protect workloads, without an article or a full stop."""
    return (
        f"rollout of node pool {zone.pool} in {zone.zone} has stopped: {zone.stuck.rstrip('.')}. The remaining old nodes "
        "are kept. Fix the workload, revert the pool's change, or set protectWorkloads: false on the pool to replace the "
        "nodes anyway"
    )


def _zones(pools: Pools) -> dict[tuple[str, str], tuple[str, PoolZone]]:
    """Returns what decides each zone's machines, by pool and zone. A pool's other settings replace no machine."""
    return {(pool.name, place.zone): (pool.template, place) for pool in pools.pools for place in pool.zones}


def _view(seen: ClusterStatus) -> PoolsView | str:
    """Returns the leader's report on the present request, or why there is none."""
    leader = seen.leader
    if leader is None:
        return "no etcd leader is reporting, and only the leader manages nodes"
    view = leader.pools
    if view is None:
        return f"etcd's leader {leader.replica} has not reported on node pools yet"
    if view.problem:
        return f"{leader.replica} cannot manage node pools: {view.problem}"
    if not view.generation or view.generation != seen.pools_generation:
        return f"etcd's leader {leader.replica} has not read the new node pools yet"
    return view


def _reverting(zone: ZoneView) -> bool:
    """Returns whether machines of an interrupted change remain. Replacements for unready nodes aren't such machines."""
    ceiling = zone.wanted if zone.most is None else zone.most
    return bool(zone.old) or (zone.machines - len(zone.unready) > ceiling and not zone.no_capacity)


def _progress(zone: ZoneView) -> str:
    if zone.stopped:
        return f"the {stopped_rollout(zone)}"
    why = zone.stuck or zone.no_capacity or zone.doing or "queued"
    return f"{zone.pool} in {zone.zone} has {zone.ready} of {zone.wanted} ready{_others(zone.machines, zone.ready)}: {why}"


def _waiting(unsettled: Sequence[tuple[str, ZoneView | None]]) -> Verdict:
    zones = [zone for _, zone in unsettled if zone]
    stopped = [_progress(zone) for zone in zones if zone.stopped]
    return Verdict(
        False,
        "; ".join(stopped or [reason for reason, _ in unsettled]),
        stuck=any(zone.stuck for zone in zones),
        left=sum(zone.old + abs(zone.wanted - zone.ready) for zone in zones)
        if len(zones) == len(unsettled)
        else None,
        patience=BRIEFLY_SECONDS if stopped else None,
    )


def _awaited(asked: Pools, zones: Sequence[ZoneView]) -> tuple[Awaited, ...]:
    """Returns the newest overdue machine of each zone that needs more nodes. It is the most likely to have the requested
    template. A repair is only worth waiting for if the node had joined: otherwise its successor boots in the same way.
    """
    templates = {pool.name: pool.template for pool in asked.pools}
    return tuple(
        Awaited(
            Place(asked.project, zone.zone, node.name),
            overdue=True,
            template=templates[zone.pool],
            repaired=node.joined and (zone.most is not None or not zone.no_repair),
        )
        for zone in zones
        if zone.ready < zone.wanted or (zone.old and zone.most)
        for node in overdue(zone)[-1:]
    )


def _optional(closed: Verdict, problems: str) -> Verdict:
    return replace(closed, optional=True, patience=BRIEFLY_SECONDS, warning=_warning(problems))


def _warning(problems: str) -> str:
    return f"Node pools that this update does not change need attention: {problems}."


def _others(machines: int, ready: int) -> str:
    return f" and {machines - ready} more" if machines > ready else ""


def pool_guard(seen: ClusterStatus, group: str, machines: Sequence[str] | None) -> Verdict:
    """Decides whether the group may be deleted. Google deletes all its machines with it. `machines` is None if the group
    doesn't exist.
    """
    if machines is None or seen.ended or not machines:
        return OPEN
    first = ", ".join(machines[:3]) + (f" and {len(machines) - 3} more" if len(machines) > 3 else "")
    return Verdict(
        False,
        f"{group} still has {first}. Run `pulumi up` without --target, so that the masters drain and delete these nodes",
    )
