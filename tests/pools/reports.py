"""Checks what users are told against the world.

W2: the preview promises what the masters do. W4: "all is well" covers every node.
"""

from __future__ import annotations

import re
from types import SimpleNamespace

from ha_masters.checks.health.workers import pool_findings
from ha_masters.checks.workloads.future import Future
from ha_masters.checks.workloads.impact import impact
from ha_masters.node.agent.workload_summary import summarize
from ha_masters.node.contract.placement import Host, Taint
from ha_masters.node.contract.status_probes import NOT_READY_SECONDS
from ha_masters.node.contract.workloads import Workloads, place
from tests.node.agent.workers.cluster import labels_of
from tests.pools.referee import LONGEST_PAUSE, protected, require

_APP = re.compile(r"default/(app\d)")


def findings(view):
    leader = SimpleNamespace(pools=view, cluster="dev")
    return list(pool_findings(SimpleNamespace(leader=leader, masters=())))


def is_settled(view):
    return not view.problem and all(zone.settled for zone in view.zones)


def check_status(world, referee, view):
    """Is called after a round without requests, so the view describes the present."""
    for zone in view.zones:
        if zone.stopped and "would have no node" in zone.stuck:
            named = [pod for app in _APP.findall(zone.stuck) for pod in world.of[app].values() if pod.node]
            referee.stopped |= {
                (pod.app, pod.node)
                for pod in named
                if pod.ends is None and f"-{zone.pool}-" in pod.node and not world.has_place(pod)
            }
    if not is_settled(view) or findings(view):
        return
    for group, (_, zone) in world.places.items():
        live = world.live(group)
        require(zone.size <= world.usable(group), "W4 all is well", f"{group} lacks nodes")
        require(len(live) <= zone.ceiling, "W4 all is well", f"{group} has surplus VMs")
        require(not any(map(world.is_old, live)), "W4 all is well", f"{group} has old VMs")
    for name in world.nodes:
        if world.vms[name].gone is None:
            require(name not in world.cordoned(), "W4 all is well", f"{name} is cordoned")
            since = max(world.frozen_since.get(name, world.now), referee.observing_since)
            down = world.now - since > NOT_READY_SECONDS + LONGEST_PAUSE
            require(not down, "W4 all is well", f"{name} is NotReady")


def check_preview(world, referee, api, before):
    """Runs the real summary and warnings for the edit that has just been requested. `before` are the former pools."""
    future = _future(world, before)
    if not future.drained:
        return
    warnings = impact(_summary(world, api), future, 0)
    no_node = [each for each in warnings if "would have no node" in each]
    named = {app for each in no_node for app in _APP.findall(each)}
    stops = {app for each in no_node if "stops before" in each for app in _APP.findall(each)}
    evicts = {app for each in no_node if "anyway" in each for app in _APP.findall(each)}
    for pod in world.pods():
        if not pod.node or pod.ends or world.apps[pod.app].job:
            continue
        pool, zone = world.place(pod.node)
        where = place(pool.name, zone.zone)
        if (
            (world.is_old(pod.node) or not zone.ceiling)
            and where in future.drained
            and not world.has_place(pod)
        ):
            require(pod.app in named, "W2 names the effect", f"{pod.name} has no node: {warnings}")
            app = world.apps[pod.app]
            kept = (
                where in future.replaced
                and pool.protect_workloads
                and (protected(app) or app.volume == "local")
            )
            require(pod.app in (stops if kept else evicts), "W2 outcome", f"{pod.name}: {no_node}")
    referee.promised = {
        app for app in stops - evicts if not any(map(world.has_place, world.of[app].values()))
    }
    if warnings:
        world.tell(f"preview: {' '.join(warnings)}")


def _summary(world, api):
    def items(path):
        match path.partition("?")[0].rpartition("/")[2]:
            case "pods":
                return api.request("GET", "/api/v1/namespaces/default/pods", None, "")["items"]
            case "nodes" | "persistentvolumes" | "poddisruptionbudgets":
                return api.request("GET", path, None, "")["items"]
        return ()

    return Workloads.parse(summarize(items, lambda path: api.request("GET", path, None, "")).to_json())


def _future(world, before):
    """Predicts nodes from the world's templates. The product predicts them from the config, which a world lacks."""
    hosts, replaced, removed = [], {}, set()
    for group, (pool, zone) in world.places.items():
        kind, where = world.templates[pool.template], place(pool.name, zone.zone)
        former = before.get(pool.name, pool)
        taints = (Taint(kind.taint, "", "NoSchedule"),) * bool(kind.taint)
        stay = [each for each in world.live(group) if world.vms[each].template == pool.template]
        for name in [*stay, *[f"{group}-next"] * zone.ceiling][: zone.ceiling]:
            hosts.append(Host(name, labels_of(name, kind), taints, kind.cpu * 1000))
        if zone.ceiling and former.template != pool.template:
            replaced[where] = pool
        if any(each.group == group and each.ceiling > zone.ceiling for each in former.zones):
            removed.add(where)
    return Future(tuple(hosts), replaced, frozenset(removed))
