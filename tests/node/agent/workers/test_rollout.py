"""Whole rollouts of the pool keeper on a fake API: workloads are protected, and several nodes are drained at once."""

from __future__ import annotations

import pytest

from tests.node.agent.workers.rollout import TIMEOUT, Rollout, nine_nodes

TAINTED, BREAKS = {"taint": "dedicated"}, {"breaks": True}
NO_SURGE = {"max_surge": 0, "max_unavailable": 1}
LONG = 4 * TIMEOUT


def shop(size=2, replicas=2, app=None, **pool):
    rollout = Rollout(size, **pool)
    rollout.cluster.deploy("shop", replicas, rollout.old, **(app or {}))
    return rollout


@pytest.mark.parametrize(
    ("pool", "app", "new", "reason"),
    [
        pytest.param({}, {}, TAINTED, "it doesn't tolerate the taint dedicated:NoSchedule", id="taint"),
        pytest.param(
            NO_SURGE, {}, TAINTED, "doesn't tolerate the taint", id="taint, known from the template"
        ),
        pytest.param({"most": 2, **NO_SURGE}, {}, TAINTED, "doesn't tolerate the taint", id="autoscaled"),
        pytest.param({"zones": "bc"}, {}, TAINTED, "doesn't tolerate the taint", id="two zones"),
        pytest.param(
            {"old": {"labels": {"a": "b"}}}, {"selector": {"a": "b"}}, {}, "selector (a=b)", id="label"
        ),
        pytest.param(
            {"old": {"labels": {"a": "b"}}, **NO_SURGE},
            {"selector": {"a": "b"}},
            {},
            "(a=b)",
            id="label, no surge",
        ),
        pytest.param({}, {"cpu": 3}, {"cpu": 2}, "it requests 3 CPU", id="pod too large"),
        pytest.param(NO_SURGE, {"cpu": 3}, {"cpu": 2}, "it requests 3 CPU", id="pod too large, no surge"),
        pytest.param({"replicas": 6}, {"cpu": 1}, {"cpu": 2}, "request 6 CPU in total", id="total requests"),
    ],
)
def test_nothing_is_evicted_that_has_no_other_node(pool, app, new, reason):
    rollout = shop(app=app, **pool)
    rollout.change("new", new)
    rollout.run(LONG)
    assert rollout.zone.stopped
    assert "default/shop would" in rollout.zone.stuck
    assert reason in rollout.zone.stuck
    assert (rollout.cluster.evicted, rollout.cluster.cordoned(), rollout.cluster.deleted) == ([], [], [])

    rollout.change("old")
    rollout.finish()
    assert sorted(rollout.cluster.nodes) == rollout.old


def test_a_volume_ties_a_pod_to_its_zone():
    rollout = shop(1, 1, {"zone": "europe-west1-b"})
    rollout.add("other", 1, rollout.cluster.template("other"), zones="c")
    rollout.change("new", TAINTED)
    rollout.run(LONG)
    assert rollout.zone.stopped
    assert rollout.cluster.evicted == []


@pytest.mark.parametrize("pool", [{}, NO_SURGE, {"most": 3}], ids=["surge", "no surge", "autoscaled"])
@pytest.mark.parametrize("app", [{"tolerates": True}, {"job": True}], ids=["toleration", "job"])
def test_a_taint_that_strands_nothing_is_rolled_out(pool, app):
    rollout = shop(app=app, **pool)
    rollout.change("new", TAINTED)
    rollout.finish()
    assert sorted(rollout.cluster.deleted) == rollout.old


def test_another_pool_is_a_place_even_beyond_the_samples():
    rollout = shop(app={"selector": {"a": "b"}}, old={"labels": {"a": "b"}})
    rollout.add("other", 5, rollout.cluster.template("other"))
    rollout.cluster.labels = lambda node, of=rollout.cluster.labels: (
        of(node) | {"a": "b"} if node == "dev-other-b-0004" else of(node)
    )
    rollout.change("new", {})
    rollout.finish()
    assert {pod.node for pod in rollout.cluster.of["shop"].values()} == {"dev-other-b-0004"}


@pytest.mark.parametrize(("kind", "evicts"), [({}, True), (TAINTED, False)], ids=["suitable", "tainted"])
def test_a_pool_that_is_scaled_to_zero_is_a_place_if_its_template_suits(kind, evicts):
    rollout = shop()
    rollout.add("batch", 0, rollout.cluster.template("batch", **kind), most=3)
    rollout.change("new", TAINTED)
    rollout.run(100)
    assert bool(rollout.cluster.evicted) is evicts


def test_an_unreadable_template_blocks_nothing():
    rollout = shop(1, **NO_SURGE)
    rollout.api.refuses = "instanceTemplates"
    rollout.change("new", {})
    rollout.finish()
    assert rollout.cluster.ready("shop") == 2


@pytest.mark.parametrize("forgetful", [False, True], ids=["one agent", "a new leader in each round"])
@pytest.mark.parametrize(
    "pool", [{}, NO_SURGE | {"app": {"apart": True}}, {"max_surge": 3}], ids=["surge", "no surge", "surge 3"]
)
def test_the_rollout_stops_when_pods_do_not_become_ready_and_a_revert_works(pool, forgetful):
    rollout = shop(3, 3, forgetful=forgetful, **pool)
    rollout.change("new", BREAKS)
    rollout.run(LONG)
    assert rollout.zone.stopped
    assert f"default/shop has 2 of 3 pods ready after the drain of {rollout.old[0]}" in rollout.zone.stuck
    assert "is in CrashLoopBackOff" in rollout.zone.stuck
    assert len(rollout.cluster.evicted) == 1
    assert rollout.cluster.deleted == ([rollout.old[0]] if pool.get("max_surge") == 0 else [])

    rollout.change("old")
    rollout.finish()
    rollout.run(20)
    assert not any(rollout.cluster.kind(node).breaks for node in rollout.cluster.nodes)
    assert (rollout.cluster.cordoned(), rollout.cluster.ready("shop")) == ([], 3)
    assert rollout.cluster.apps["shop"].fewest_ready == 2


def test_a_third_template_replaces_the_bad_nodes_first():
    rollout = shop()
    rollout.change("new", BREAKS)
    rollout.run(LONG)
    rollout.change("fixed", {})
    rollout.finish()
    assert rollout.cluster.deleted[0] not in rollout.old
    assert (rollout.cluster.apps["shop"].fewest_ready, rollout.cluster.ready("shop")) == (1, 2)


def test_the_schedulers_reason_is_reported():
    rollout = shop(app={"apart": True})
    rollout.add("batch", 0, rollout.cluster.template("batch"), most=1)  # A place that never comes.
    rollout.change("new", TAINTED)
    rollout.run(LONG)
    assert "can't be scheduled: 0/2 nodes are available" in rollout.zone.stuck
    assert rollout.cluster.ready("shop") == 1


def test_the_last_ready_pod_stays_until_another_is_ready():
    rollout = shop(1, 3)
    rollout.change("new", BREAKS)
    rollout.run(LONG)
    assert (rollout.zone.stopped, rollout.cluster.ready("shop")) == (True, 1)


@pytest.mark.parametrize("pool", [{}, NO_SURGE], ids=["surge", "no surge"])
def test_the_only_node_is_replaced(pool):
    rollout = shop(1, 3, drain_timeout_seconds=30, **pool)
    rollout.change("new", {})
    for _ in range(60):
        rollout.run(5)
        assert not rollout.zone.stuck, "the time for deleting and booting doesn't count"
    assert (rollout.settled, rollout.cluster.ready("shop")) == (True, 3)
    assert rollout.cluster.apps["shop"].fewest_ready == (0 if pool else 1)


def test_a_stopped_rollout_continues_when_the_workload_recovers():
    rollout = shop(app={"fails": True})
    rollout.change("new", {})
    rollout.run(LONG)
    assert rollout.zone.stopped
    rollout.cluster.apps["shop"].fails = False
    for pod in rollout.cluster.of["shop"].values():
        pod.starts = 0
    rollout.finish()
    assert sorted(rollout.cluster.deleted) == rollout.old


def test_pods_that_were_unhealthy_before_are_not_awaited():
    rollout = shop()
    rollout.cluster.deploy("broken", 2, rollout.old, fails=True)
    for pod in rollout.cluster.of["broken"].values():
        pod.starts = float("inf")
    rollout.change("new", {})
    rollout.finish()
    assert rollout.cluster.ready("shop") == 2


@pytest.mark.parametrize("new", [TAINTED, BREAKS], ids=["before the drain", "after the drain"])
@pytest.mark.parametrize("wish", [{"protect_workloads": False}, {"size": 0}], ids=["override", "removal"])
def test_an_explicit_wish_overrides_the_protection(new, wish):
    rollout = shop()
    rollout.change("new", new)
    rollout.run(LONG)
    rollout.change(**wish)
    rollout.finish()
    assert rollout.cluster.ready("shop") == 0


def test_shrinking_is_not_protected():
    rollout = shop(app={"apart": True})
    rollout.change(size=1)
    rollout.finish()
    assert rollout.cluster.ready("shop") == 1


def test_a_stopped_pool_does_not_hold_up_another():
    rollout = shop(app={"selector": {"ha-masters.dev/pool": "web"}})
    rollout.add("db", 1, rollout.cluster.template("db"))
    rollout.change("new", BREAKS)
    rollout.run(LONG)
    rollout.add("db", 0, rollout.cluster.template("db"))
    rollout.run(100)
    assert (rollout.zone.stopped, rollout.cluster.deleted) == (True, ["dev-db-b-0000"])


def test_without_a_stored_ledger_machines_are_created_but_no_pod_is_evicted():
    rollout = shop()
    rollout.api.refuses = "POST /api/v1/namespaces/kube-system/configmaps"
    rollout.change("new", {})
    rollout.run(LONG)
    assert (len(rollout.cluster.nodes), rollout.cluster.evicted) == (3, [])
    assert "configmaps answered 403" in rollout.keeper.view.problem


def test_two_budgets_never_hold_the_last_two_nodes():
    rollout = Rollout(2, max_surge=0, max_unavailable=2, protect_workloads=False)
    for name, node in zip(("dns", "metrics"), rollout.old, strict=True):
        rollout.cluster.deploy(name, 2, [node], budget=1)
    rollout.change("new", {})
    rollout.finish()
    assert rollout.cluster.most_cordoned == 1


def test_a_surge_of_three_takes_at_most_half_the_virtual_time():
    (one, slow), (three, fast) = nine_nodes(1), nine_nodes(3)
    assert fast <= slow / 2
    assert one.cluster.most_cordoned == 1
    assert 1 < three.cluster.most_cordoned <= 3
    assert {name: app.replicas - app.fewest_ready for name, app in three.cluster.apps.items()} == {
        name: app.replicas - app.fewest_ready for name, app in one.cluster.apps.items()
    }


def test_requests_of_a_round_do_not_grow_with_the_pool():
    def lists(size):
        rollout = shop(size, size)
        rollout.change("new", {})
        rollout.run(55)
        most = 0
        for _ in range(10):
            before = rollout.api.lists
            rollout.run(1)
            most = max(most, rollout.api.lists - before)
        assert rollout.cluster.evicted
        return most

    assert lists(60) == lists(240) <= 6
