"""Finds problems of node pools and base add-ons in the masters' statuses. A rollout that is advancing isn't one. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ha_masters.checks.health.facts import Present
from ha_masters.checks.health.webhooks import down_webhooks
from ha_masters.gates.verdicts.pools import stopped_rollout
from ha_masters.gates.verdicts.webhooks import blocks_nodes
from ha_masters.node.contract.pools import group_name
from ha_masters.node.contract.status import ZoneView
from ha_masters.node.contract.status_probes import overdue
from ha_masters.wording import count, duration

NODES_NAMED = 3
"""For each zone. The others are counted."""


def pool_findings(present: Present) -> Iterator[str]:
    leader = present.leader
    if leader is None:
        return
    pools = leader.pools
    if pools is None:
        if present.has_pools:
            yield f"The state of the node pools is unknown: the etcd leader {leader.replica} does not report it yet."
        return
    if pools.problem:
        yield f"Cannot manage node pools: {pools.problem}."
    locked_out = blocks_nodes(down_webhooks(present))
    for zone in pools.zones:
        if zone.stopped:
            yield f"The {stopped_rollout(zone)}."
        elif reason := zone.stuck or zone.no_capacity:
            yield f"Node pool {zone.pool} in {zone.zone} has {zone.ready} of {zone.wanted} ready: {reason}."
        if not locked_out:
            yield from _unready(leader.cluster, zone)
        elif nodes := overdue(zone):  # A new VM couldn't join either.
            yield f"Node pool {zone.pool} in {zone.zone} has {count(len(nodes), 'VM')} without a Ready node."
    yield from (f"Workers: {waiting}." for waiting in pools.waiting)


def _unready(cluster: str, zone: ZoneView) -> Iterator[str]:
    nodes = overdue(zone)
    repair = (
        f"It will not be replaced automatically: {zone.no_repair.rstrip('.')}. To replace it,"
        if zone.no_repair
        else "The masters will replace it after the pool's repairAfter. To replace it now,"
    )
    for node in nodes[:NODES_NAMED]:
        state = "has been NotReady for" if node.joined else "has not joined the cluster after"
        yield (
            f"Node {node.name} of node pool {zone.pool} {state} {duration(node.seconds)}. {repair} run "
            f"`gcloud compute instance-groups managed recreate-instances {group_name(cluster, zone.pool, zone.zone)} "
            f"--instances {node.name} --zone {zone.zone}`."
        )
    if more := len(nodes[NODES_NAMED:]):
        yield f"Node pool {zone.pool} has at least {more} more in {zone.zone} that are not Ready: run `kubectl get nodes`."


def addon_problems(present: Present) -> dict[str, str]:
    """Returns each base add-on's problem by name, empty for an available one.

    All masters check all add-ons. One that has just started reports no problem yet, so any master's problem counts.
    """
    problems: dict[str, str] = {}
    for master in present.masters:
        probes = master.status.probes if master.serves and master.status else None
        for probe in probes.addons if probes else ():
            problems[probe.name] = problems.get(probe.name) or probe.problem
    return problems


def addon_findings(present: Present) -> Iterator[str]:
    for name, problem in addon_problems(present).items():
        if problem:
            yield (
                f"The add-on {name} is unhealthy: {problem}. Run `kubectl --namespace kube-system get pods --output wide`."
            )
