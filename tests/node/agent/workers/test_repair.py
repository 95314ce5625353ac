"""The pool keeper replaces nodes that stay NotReady, within its limits, and reports those that it leaves."""

from __future__ import annotations

import pytest

from ha_masters.node.contract.fields import Reported
from ha_masters.node.contract.pool_status import MOST_LISTED, ZoneView
from ha_masters.node.planner.pools.repair import DAY_SECONDS
from tests.node.agent.workers.rollout import TIMEOUT, Rollout

AFTER = 200


def frozen(size, many=1, **pool):
    rollout = Rollout(size, **{"repair_after_seconds": AFTER, **pool})
    rollout.cluster.deploy("shop", size, rollout.old, budget=0)
    for name in rollout.old[:many]:
        rollout.cluster.vms[name].frozen = True
    return rollout


@pytest.mark.parametrize("pool", [{}, {"max_surge": 0, "max_unavailable": 1}], ids=["surge", "no surge"])
def test_a_frozen_node_is_deleted_after_the_drain_timeout(pool):
    rollout = frozen(2, forgetful=True, **pool)
    rollout.run(AFTER - 10)
    [unready] = rollout.zone.unready
    assert (unready.name, unready.joined, rollout.zone.no_repair) == (rollout.old[0], True, "")
    assert AFTER - 20 <= unready.seconds < AFTER
    assert (len(rollout.cluster.vms), rollout.cluster.cordoned()) == (2, [])
    rollout.run(TIMEOUT)
    assert rollout.zone.doing.startswith(f"repairing {rollout.old[0]}")
    assert rollout.cluster.deleted == []
    rollout.finish()
    assert rollout.cluster.deleted == [rollout.old[0]]


def test_a_node_that_recovers_is_not_deleted():
    rollout = frozen(2, max_surge=0, max_unavailable=1)
    rollout.run(AFTER + 30)
    assert rollout.cluster.cordoned() == [rollout.old[0]]
    rollout.cluster.vms[rollout.old[0]].frozen = False
    rollout.finish()
    assert (rollout.cluster.deleted, rollout.cluster.cordoned()) == ([], [])


def test_a_frozen_old_node_does_not_hold_up_a_rollout_for_ever():
    rollout = frozen(1)
    rollout.change("new", {})
    rollout.finish()
    assert rollout.cluster.deleted == rollout.old


def test_repairs_take_turns():
    rollout = frozen(10, 2)
    rollout.finish()
    assert (rollout.cluster.deleted, rollout.cluster.most_cordoned) == (rollout.old[:2], 1)


def test_the_daily_limit_outlasts_the_leader():
    rollout = Rollout(1, old={"joins": False}, repair_after_seconds=AFTER, forgetful=True)
    rollout.run(6 * AFTER)
    assert len(rollout.cluster.deleted) == 3
    assert rollout.zone.no_repair == "the limit of 3 repairs in 24 hours is reached"
    assert not rollout.zone.unready[0].joined
    rollout.cluster.advance(DAY_SECONDS)
    rollout.run(AFTER + 20)
    assert len(rollout.cluster.deleted) == 4


@pytest.mark.parametrize(
    ("many", "pool", "reason"),
    [(2, {}, "too many nodes"), (1, {"repair_after_seconds": 0}, "is off"), (1, {"most": 5}, "autoscaled")],
)
def test_no_repair(many, pool, reason):
    rollout = frozen(3, many, **pool)
    rollout.run(4 * AFTER)
    assert (sorted(rollout.cluster.vms), rollout.cluster.cordoned()) == (rollout.old, [])
    assert reason in rollout.zone.no_repair


def test_the_last_node_to_return_from_an_outage_gets_time():
    rollout = frozen(3, 3)
    rollout.run(2 * AFTER)
    for name in rollout.old[1:]:
        rollout.cluster.vms[name].frozen = False
    rollout.run(AFTER - 10)
    assert rollout.cluster.cordoned() == []
    rollout.finish()
    assert rollout.cluster.deleted == rollout.old[:1]


def test_a_stockout_is_reported_and_not_repaired():
    rollout = Rollout(1, repair_after_seconds=AFTER)
    rollout.cluster.stockout = True
    rollout.change(size=2)
    rollout.run(2 * AFTER)
    assert rollout.zone.no_capacity.startswith("ZONE_RESOURCE_POOL_EXHAUSTED")
    assert (rollout.zone.unready, rollout.cluster.deleted) == ((), [])


def test_the_status_is_bounded_and_can_be_read_back():
    rollout = frozen(100, 100)
    rollout.run(AFTER)
    assert len(rollout.zone.unready) == len(rollout.keeper.view.blocked) * MOST_LISTED
    assert ZoneView.read(Reported(rollout.zone.to_fields())) == rollout.zone


def beside_many(*pools, zones="bcd"):
    """Returns 21 healthy workers beside pools of one node in each zone, and the nodes of those."""
    rollout = Rollout(7, zones="bcd", repair_after_seconds=AFTER, forgetful=True)
    for name in pools:
        rollout.add(name, 1, rollout.cluster.template(name), zones, repair_after_seconds=AFTER)
    return rollout, sorted(rollout.cluster.nodes.keys() - set(rollout.old))


@pytest.mark.parametrize(
    ("pools", "zones", "scope"), [(["db"], "bcd", "pool db"), (["db", "queue"], "f", "zone europe-west1-f")]
)
def test_a_fault_of_one_pool_or_zone_is_not_repaired(pools, zones, scope):
    rollout, nodes = beside_many(*pools, zones=zones)
    for name in nodes:
        rollout.cluster.vms[name].frozen = True
    rollout.run(3 * AFTER)
    assert (rollout.cluster.deleted, rollout.cluster.cordoned()) == ([], [])
    assert f"in the {scope}," in rollout.keeper.view.zone("db", f"europe-west1-{zones[0]}").no_repair


def test_an_outage_of_one_pool_does_not_pause_repairs_of_another():
    rollout, nodes = beside_many("db")
    for name in (*nodes[1:], rollout.old[0]):
        rollout.cluster.vms[name].frozen = True
    rollout.run(3 * AFTER)
    assert rollout.cluster.deleted == rollout.old[:1]


def test_no_second_node_of_a_pool_is_deleted_before_the_first_successor_is_ready():
    rollout = frozen(20, 2, forgetful=True)
    rollout.cluster.template("old", joins=False)
    rollout.run(2 * AFTER + TIMEOUT)
    assert set(rollout.cluster.deleted) & set(rollout.old) == {rollout.old[0]}
    assert rollout.zone.no_repair == f"the replacement of {rollout.old[0]} is not Ready yet"
    rollout.cluster.template("old")
    rollout.finish()
    assert set(rollout.cluster.deleted) & set(rollout.old) == set(rollout.old[:2])


def test_a_repair_that_needs_no_successor_does_not_block_the_next():
    rollout = frozen(20, 2)
    rollout.cluster.template("old", joins=False)
    rollout.run(AFTER + TIMEOUT + 30)
    assert rollout.cluster.deleted == rollout.old[:1]
    rollout.change(size=19)
    rollout.run(2 * TIMEOUT)
    assert set(rollout.cluster.deleted) & set(rollout.old) == set(rollout.old[:2])


def test_a_node_that_fails_while_its_group_cannot_be_read_is_reported_afterwards():
    rollout = Rollout(2, most=3)
    rollout.api.refuses = "instanceGroupManagers"
    rollout.cluster.vms[rollout.old[0]].frozen = True
    rollout.run(200)
    rollout.api.refuses = ""
    rollout.run(1)
    assert [(each.name, each.seconds >= 200) for each in rollout.zone.unready] == [(rollout.old[0], True)]
