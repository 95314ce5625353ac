"""The pool keeper's reads and its ledger against a real API server, controller manager and scheduler."""

from __future__ import annotations

import time
from types import SimpleNamespace

import pytest

from ha_masters.node.agent.workers import workloads_seen
from ha_masters.node.agent.workers.kubernetes_seen import DRAINING, pod_of
from ha_masters.node.agent.workers.pool_reader import NODES, PoolReader
from ha_masters.node.agent.workers.underway import Underway
from ha_masters.node.host.web import WebError
from ha_masters.node.planner.pools.ledger import Ledger, Workload
from tests.node.agent.workers.test_joining import master  # noqa: F401
from tests.node.agent.world import REAL_PROGRAMS
from tests.node.manifests.pools import POOLS

pytestmark = [*REAL_PROGRAMS, pytest.mark.slow]

PODS = "/api/v1/namespaces/default/pods"


def test_nodes_ledger_and_the_schedulers_reason_are_read(master, monkeypatch):  # noqa: F811
    client = master.client
    monkeypatch.setattr("ha_masters.node.agent.kubernetes.apiserver_client.PAGE", 1)
    client.create(NODES, {"metadata": {"name": "a"}})
    client.create(
        NODES, {"metadata": {"name": "b", "annotations": {DRAINING: "7"}}, "spec": {"unschedulable": True}}
    )
    first, second = (PoolReader(SimpleNamespace(look=lambda *_: None), Underway(), bool) for _ in range(2))

    def look(reader):
        with client.one_connection():
            return reader.look(POOLS, client, 0, time.time())

    nodes = look(first).nodes
    assert [(nodes[name].cordoned, nodes[name].draining_since) for name in "ab"] == [(False, None), (True, 7)]
    first.store(Ledger(outage=1), client)
    assert look(first).ledger == look(second).ledger == Ledger(outage=1)
    second.store(Ledger(outage=2), client)
    with pytest.raises(WebError, match="409"):
        first.store(Ledger(outage=3), client)

    labels = {"app": "shop"}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "shop", "image": "shop"}]}}
    spec = {"replicas": 2, "selector": {"matchLabels": labels}, "template": pod}
    client.create(
        "/apis/apps/v1/namespaces/default/deployments", {"metadata": {"name": "shop"}, "spec": spec}
    )
    master.world.wait("there are pods", lambda: len(list(client.items(PODS, page=1))) == 2)
    workload = pod_of(next(client.items(PODS))).workload
    assert str(workload) == "default/shop"

    def replicas():
        return workloads_seen.read({workload: True}, client)[workload]

    master.world.wait("the scheduler gives a reason", lambda: "nodes are available" in replicas().reason)
    assert (replicas().wanted, replicas().ready) == (2, 0)

    counted = workloads_seen.count([workload], client)[workload]
    assert (counted.wanted, counted.ready, counted.exact) == (2, 0, True)

    def wanted(kind, name, version):
        other = Workload("default", kind, name, name, version)
        found = workloads_seen.read({other: False}, client)[other]
        return found.wanted if found.exact else None

    # Any kind can own pods: one with a scale subresource, one without, a deleted one, and one that isn't served.
    assert wanted("Deployment", "shop", "apps/v1") == 2
    assert wanted("Service", "kubernetes", "v1") is None
    assert wanted("Service", "deleted", "v1") == wanted("Queue", "q", "example.com/v1") == 0
