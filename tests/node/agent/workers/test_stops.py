"""A rollout stops for pods without a place and for local volumes, stays stopped, and takes one zone at a time."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest

from ha_masters.node.agent.workers.local_volumes import LocalClaim, local_claims
from ha_masters.node.planner.pools.ledger import Ledger, Wait, Workload
from ha_masters.node.planner.pools.reads import CANDIDATES
from tests.node.agent.api_objects import volume
from tests.node.agent.workers.cluster import POOL
from tests.node.agent.workers.rollout import TIMEOUT, Rollout

TAINTED = {"taint": "dedicated"}
LONG = 2 * TIMEOUT


def stopped(new, **app):
    rollout = Rollout(1, forgetful=True)
    rollout.cluster.deploy("db", 1, rollout.old, **{"kind": "StatefulSet", **app})
    rollout.change("new", new)
    rollout.run(LONG)
    assert rollout.zone.stopped
    return rollout, rollout.cluster


@pytest.mark.parametrize(
    ("new", "app"),
    [({}, {"volume": "local"}), (TAINTED, {}), (TAINTED, {"kind": "Queue"})],
    ids=["local volume", "taint", "operator"],
)
@pytest.mark.parametrize("absent", [False, True], ids=["unready", "absent"])
def test_a_rollout_stays_stopped_while_the_pod_restarts(new, app, absent):
    rollout, cluster = stopped(new, **app)
    [pod] = cluster.of["db"].values()
    pod.starts = cluster.apps["db"].paused = cluster.now + 30
    if absent:
        cluster.terminate(pod)
    for _ in range(10):
        rollout.run(5)
        assert (rollout.zone.stopped, cluster.cordoned()) == (True, [])
    assert (cluster.evicted, cluster.deleted, cluster.ready("db")) == ([], [], 1)


@pytest.mark.parametrize("kind", ["StatefulSet", "Queue"])
@pytest.mark.parametrize("remedy", ["toleration", "deletion"])
def test_a_stopped_rollout_resumes_when_its_cause_is_gone(kind, remedy):
    rollout, cluster = stopped(TAINTED, kind=kind)
    if remedy == "toleration":
        cluster.apps["db"].tolerates = True
    else:
        cluster.scale("db", 0)
        cluster.advance(0)
        cluster.advance(10)
        del cluster.apps["db"]
    rollout.finish()
    assert cluster.deleted == rollout.old


def test_a_local_volume_without_a_pod_is_kept_until_its_claim_is_deleted():
    rollout, cluster = stopped({}, volume="local")
    cluster.scale("db", 0)
    rollout.run(LONG)
    node = rollout.old[0]
    assert rollout.zone.stuck == f"PersistentVolumeClaim default/db.0 would lose its local volume on {node}"
    cluster.apps["db"].homes.clear()
    rollout.finish()
    assert cluster.deleted == [node]


@pytest.mark.parametrize("protect", [True, False])
def test_a_node_with_a_local_volume_is_repaired_only_without_protection(protect):
    rollout = Rollout(2, repair_after_seconds=60, protect_workloads=protect)
    rollout.cluster.deploy("db", 1, rollout.old, kind="StatefulSet", volume="local")
    rollout.cluster.vms[rollout.old[0]].frozen = True
    rollout.run(LONG)
    assert rollout.cluster.deleted == ([] if protect else rollout.old[:1])
    assert ("default/db.0 would lose its local volume" in rollout.zone.no_repair) is protect


def test_repair_does_not_count_a_time_without_rounds():
    rollout = Rollout(2, repair_after_seconds=100)
    rollout.cluster.vms[rollout.old[0]].frozen = True
    rollout.run(10)
    rollout.cluster.advance(600)
    rollout.run(90)
    assert len(rollout.cluster.vms) == 2
    rollout.finish()
    assert rollout.cluster.deleted == rollout.old[:1]


def test_a_node_that_recovers_in_its_repair_stays_if_its_successor_has_not_joined():
    rollout = Rollout(1, repair_after_seconds=60)
    rollout.cluster.deploy("shop", 1, rollout.old)
    rollout.cluster.vms[rollout.old[0]].frozen = rollout.cluster.stockout = True
    rollout.run(90)
    assert rollout.cluster.cordoned() == rollout.old
    rollout.cluster.vms[rollout.old[0]].frozen = False
    rollout.finish()
    assert (sorted(rollout.cluster.vms), rollout.cluster.cordoned()) == (rollout.old, [])


def test_a_drain_ends_when_its_pod_loses_its_other_place():
    rollout = Rollout(1)
    rollout.add("other", 1, rollout.cluster.template("other"))
    rollout.cluster.deploy("db", 1, rollout.old, budget=0)
    rollout.change("new", TAINTED)
    rollout.run(100)
    assert rollout.cluster.cordoned() == rollout.old
    rollout.add("other", 0, rollout.cluster.template("other"))
    rollout.cluster.apps["db"].budget = None
    rollout.run(LONG)
    assert (rollout.zone.stopped, rollout.cluster.evicted, rollout.cluster.cordoned()) == (True, [], [])


@pytest.mark.parametrize("surge", [0, 1])
@pytest.mark.parametrize("joins", [True, False])
def test_a_zone_gets_its_node_back_before_the_next_loses_one(surge, joins):
    rollout = Rollout(1, zones="bcd", max_surge=surge, max_unavailable=1)
    rollout.cluster.deploy("shop", 3, rollout.old, selector={POOL: "web"})
    rollout.change("new", {"joins": joins})
    rollout.run(500, until_settled=True)
    assert rollout.cluster.deleted == (rollout.old if joins else rollout.old[:1])
    assert rollout.cluster.apps["shop"].fewest_ready > 0
    if not (joins or surge):
        assert "until web in europe-west1-b has its nodes" in rollout.keeper.view.zones[1].doing


def test_a_removed_pool_waits_for_a_successor_that_may_be_unavailable():
    rollout = Rollout(1)
    rollout.add("next", 0, rollout.cluster.template("next", joins=False), max_unavailable=1)
    [zone] = rollout.pools["next"].zones
    rollout.pools["next"] = replace(rollout.pools["next"], zones=(replace(zone, size=1),))
    rollout.change(size=0)
    rollout.run(LONG)
    assert (rollout.cluster.deleted, rollout.cluster.cordoned()) == ([], [])


@pytest.mark.parametrize("scalable", [True, False])
def test_the_pods_of_an_operator_are_awaited(scalable):
    rollout = Rollout(1, zones="bcd")
    rollout.cluster.deploy("queue", 3, rollout.old, kind="Queue", scalable=scalable)
    rollout.change("new", {"breaks": True})
    rollout.run(LONG)
    assert "default/queue has 2 of 3 pods ready" in rollout.zone.stuck
    assert "is in CrashLoopBackOff" in rollout.zone.stuck
    rollout.change("old")
    rollout.finish()
    assert (rollout.cluster.apps["queue"].fewest_ready, rollout.cluster.ready("queue")) == (2, 3)


def test_a_pod_that_its_operator_does_not_recreate_is_awaited():
    rollout = Rollout(2)
    rollout.cluster.deploy("queue", 2, rollout.old, kind="Queue", paused=float("inf"))
    rollout.change("new", {})
    rollout.run(LONG)
    assert (rollout.zone.stopped, rollout.cluster.ready("queue")) == (True, 1)


@pytest.mark.parametrize(
    ("given", "local"),
    [
        pytest.param(volume("data", "a", "kubernetes.io/hostname"), True, id="hostname"),
        pytest.param(volume("data", "a", "topology.example.com/node"), True, id="a driver's label"),
        pytest.param(volume("data", "europe-west1-b"), False, id="zonal"),
        pytest.param(volume("data", "a") | {"status": {"phase": "Released"}}, False, id="released"),
        pytest.param(volume("../x", "a"), False, id="no name"),
        pytest.param({}, False, id="empty"),
    ],
)
def test_which_volumes_are_local(given, local):
    assert list(local_claims([given], {"a"})) == [LocalClaim("default", "data", "a")] * local


@pytest.mark.parametrize(
    ("claim", "lasts"),
    [
        pytest.param(
            {"metadata": {"ownerReferences": [{"kind": "StatefulSet"}]}}, True, id="a StatefulSet's"
        ),
        pytest.param({"metadata": {"ownerReferences": [{"kind": "Pod"}]}}, False, id="ephemeral"),
        pytest.param({"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}}, False, id="terminating"),
        pytest.param(None, False, id="deleted"),
    ],
)
def test_which_claims_outlive_their_pods(claim, lasts):
    assert LocalClaim("default", "data", "a").lasts(lambda _: claim) is lasts


def test_the_ledger_can_be_exchanged_with_the_previous_release():
    own, custom = Workload("a", "StatefulSet", "db", "db"), Workload("a", "Queue", "q", "q", "example.com/v1")
    ledger = Ledger(
        {"n": Wait("g", "t", 1, {own: 2}, "s")}, held={"n": {custom: 3}}, vacated=("g",), observed=4
    )
    assert Ledger.parse(ledger.to_json()) == ledger
    [wait] = json.loads(ledger.to_json())["waits"]
    assert wait["workloads"][0].pop("apiVersion") == ""
    assert wait["workloads"] == [{"id": ["a", "StatefulSet", "db", "db"], "ready": 2}]
    assert Ledger.parse(json.dumps({"waits": [wait]})) == Ledger(ledger.waits)


def test_a_large_zone_shrinks_although_every_node_has_a_local_volume():
    rollout = Rollout(CANDIDATES + 1)
    rollout.cluster.deploy("db", CANDIDATES + 1, rollout.old, kind="StatefulSet", volume="local")
    rollout.change(size=CANDIDATES)
    rollout.run(LONG, until_settled=True)
    assert len(rollout.cluster.deleted) == 1


def test_a_cancelled_repair_does_not_cost_another_node_its_local_volume():
    rollout = Rollout(2, repair_after_seconds=60, drain_timeout_seconds=600)
    cluster, (data, other) = rollout.cluster, rollout.old
    cluster.deploy("db", 1, [data], kind="StatefulSet", volume="local")
    cluster.deploy("shop", 1, [other], budget=0)
    cluster.vms[other].frozen = True
    rollout.run(150)
    cluster.vms[other].frozen = False
    rollout.run(10)
    assert cluster.cordoned() == [other]
    cluster.vms[data].frozen = True
    rollout.run(30)
    cluster.vms[data].frozen, cluster.apps["shop"].budget = False, None
    rollout.finish()
    assert (cluster.deleted, cluster.ready("db")) == ([other], 1)


@pytest.mark.parametrize("kind", ["StatefulSet", "Queue"])
def test_a_stopped_rollout_resumes_when_a_crashing_pod_has_moved(kind):
    rollout, cluster = stopped(TAINTED, kind=kind)
    [pod] = cluster.of["db"].values()
    cluster.terminate(pod)
    cluster.apps["db"].tolerates = cluster.apps["db"].fails = True
    cluster.nodes[pod.node]["spec"]["unschedulable"] = True
    rollout.run(LONG, until_settled=True)
    assert cluster.deleted == rollout.old, rollout.zone
