"""Finds workloads that certainly have no node to run on once a pool's old nodes are gone.

Only lasting nodes count as a place: those that stay, and those that a pool will create or may be scaled up to. What isn't
known of such a node is assumed to suit the pod.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from ha_masters.node.contract import node_labels
from ha_masters.node.contract.placement import Host, Needs, no_place, shortage
from ha_masters.node.planner.pools.place import Place
from ha_masters.node.planner.pools.seen import Pod, Seen
from ha_masters.node.planner.pools.steps import some

HOSTNAME: Final = "kubernetes.io/hostname"
ZONES: Final = (node_labels.ZONE, "topology.gke.io/zone")
"""The second label is that of Google's disk driver."""

NEW: Final = "(new)"
"""The name of a node yet to come. No pod can be pinned to it."""


@dataclass(frozen=True)
class Stranded:
    """`needs` are those of the pods that no node would take. There are none if only the sum of requests is too high."""

    reason: str
    needs: frozenset[Needs] = frozenset()


def stranded(places: Sequence[Place], seen: Seen) -> dict[str, str]:
    """Returns only the reasons of `find_stranded`."""
    return {pool: each.reason for pool, each in find_stranded(places, seen).items()}


def find_stranded(places: Sequence[Place], seen: Seen) -> dict[str, Stranded]:
    """Returns, by the name of the pool, which workloads on its old nodes have no place, as far as their pods were read."""
    moving: dict[str, list[Pod]] = {}
    for place in places:
        for machine in place.old:
            pods = [pod for pod in seen.on(machine.name) if pod.serves]
            if pods and place.protected(machine):
                moving.setdefault(place.pool.name, []).extend(pods)
    if not moving:
        return {}
    going = {machine.name for place in places for machine in place.leaving}
    going.update(machine.name for place in places for machine in place.group.machines if machine.leaves)
    going.update(name for place in places for name in place.nodes_of_none)
    staying = [pod for pod in seen.pods if pod.serves and pod.node not in going]
    needs = {pod.needs for pods in (staying, *moving.values()) for pod in pods}
    hosts = [node.host for node in seen.nodes.values() if node.host and node.name not in going]
    keys = {each.key for one in needs for part in one.constraints for term in part.terms for each in term}
    for place in places:
        known = sum(_host(seen, each.name) is not None for each in place.current if each.name not in going)
        if place.zone.ceiling > known:
            hosts += [_coming(place, places, keys)] * (place.zone.ceiling - known)
    return {pool: found for pool, pods in moving.items() if (found := _of_pool(pods, staying, hosts))}


def _host(seen: Seen, name: str) -> Host | None:
    node = seen.nodes.get(name)
    return node.host if node else None


def _coming(place: Place, places: Sequence[Place], keys: set[str]) -> Host:
    """Returns a node of the requested template in this zone: like a Ready one of the pool, or else as its template says.
    `keys` are the labels that pods ask for. Something in the cluster may add those that no template has.
    """
    seen = place.seen
    own = {HOSTNAME: NEW, node_labels.POOL: place.pool.name, **dict.fromkeys(ZONES, place.zone.zone)}
    alike = [
        host
        for other in places
        if other.pool is place.pool and not other.between
        for machine in other.current
        if (host := _host(seen, machine.name)) and other.ready(machine)
    ]
    if alike:
        like = min(alike, key=lambda host: len(host.taints))
        there = like.labels.get(node_labels.ZONE)
        moved = {key: place.zone.zone if value == there else value for key, value in like.labels.items()}
        return replace(like, name=NEW, labels={**moved, **own})
    template = seen.templates.get(place.pool.template)
    configured = {key for each in seen.templates.values() for key in each.labels} if template else set()
    unknown = frozenset(key for key in keys - configured - own.keys() if not key.endswith("/"))
    template = template or Host(NEW)
    return replace(template, name=NEW, labels={**template.labels, **own}, unknown=unknown)


def _of_pool(moving: list[Pod], staying: list[Pod], hosts: list[Host]) -> Stranded | None:
    distinct = list({id(host): host for host in hosts}.values())
    reasons: dict[Needs, str] = {each: no_place(each, distinct) for each in {pod.needs for pod in moving}}
    if without := sorted((str(pod.workload), reasons[pod.needs]) for pod in moving if reasons[pod.needs]):
        (name, reason), others = without[0], sorted({name for name, _ in without} - {without[0][0]})
        return Stranded(
            f"{name} would have no node to run on: {reason}" + (f" (also {some(others)})" if others else ""),
            frozenset(needs for needs in reasons if reasons[needs]),
        )
    short = shortage([pod.needs for pod in (*moving, *staying) if not pod.ending], hosts)
    names = sorted({str(pod.workload) for pod in moving if short and pod.needs in short.needs})
    return (
        Stranded(f"{some(names)} would not fit on the new nodes: {short.reason}") if short and names else None
    )
