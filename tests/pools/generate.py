"""Generates clusters, templates and workloads. Timeouts are short, so that a history needs few rounds."""

from __future__ import annotations

from math import ceil

from ha_masters.node.contract.pools import Pool, PoolZone
from tests.node.agent.workers.cluster import POOL

GOOD = {"labels": {"tier": "a"}, "cpu": 8}
TEMPLATES = {
    "good": GOOD,
    "neverjoins": GOOD | {"joins": False},
    "breakspods": GOOD | {"breaks": True},
    "tainted": GOOD | {"taint": "dedicated"},
    "unlabelled": GOOD | {"labels": {}},
    "small": GOOD | {"cpu": 2},
}
SPOT = "spot"
"""The name of the pool whose VMs Google may reclaim."""


def template(world, pool, kind):
    return world.template(f"{pool}-{kind}{len(world.templates)}", **TEMPLATES[kind])


def limits(random):
    """Any allowed pair can come up, and small ones are the likeliest."""
    if random.random() < 0.85:
        return random.choice([(1, 0), (1, 0), (0, 1), (0, 1), (1, 1), (2, 0), (0, 2), (3, 0), (2, 1)])
    surge = random.randint(0, 50)
    return surge, random.randint(0 if surge else 1, 50)


def pool(world, random, name, kind="good", *, large=False):
    letters = sorted(random.sample("bcd", random.choice([1, 1, 2, 2, 3])))
    size = random.randint(6, 12) if large else random.choice([1, 1, 2, 3][: 5 - len(letters)])
    most = None
    if not large and random.random() < 0.2:
        size, most = size - random.randint(0, 1), size + random.randint(0, 2)
    zones = tuple(PoolZone(f"europe-west1-{each}", f"dev-{name}-{each}", size, most) for each in letters)
    return Pool(
        name,
        zones,
        template(world, name, kind),
        *((size, random.randint(0, 2)) if large else limits(random)),
        drain_timeout_seconds=random.choice([30, 120]),
        protect_workloads=random.random() < 0.9,
        repair_after_seconds=random.choice([300, 300, 300, 0]),
    )


def cluster(world, random, *, large):
    """`large`: one pool is several times as large as the others."""
    names = ["web", *random.sample(["db", SPOT], random.choice([0, 0, 1, 1, 1, 2]))]
    pools = {name: pool(world, random, name) for name in names}
    if large:
        pools["big"] = pool(world, random, "big", large=True)
    world.request(pools)
    for group, (each, zone) in world.places.items():
        for number in range(random.randint(max(1, zone.size), zone.ceiling)):
            world.create(group, f"{group}-{number:04}", running=True)
        if zone is each.zones[0]:
            world.tell(f"pool {describe(each)}")
    world.advance(0)
    for number in range(random.randint(1, 3)):
        _workload(world, random, f"app{number}")
    world.advance(0)


def describe(pool):
    zones = ", ".join(f"{z.group[-1]}: {z.size}{f' to {z.most}' if z.most else ''}" for z in pool.zones)
    return (
        f"{pool.template.rpartition('/')[2]} ({zones}), maxSurge {pool.max_surge}, maxUnavailable {pool.max_unavailable}, "
        f"drainTimeout {pool.drain_timeout_seconds}, repairAfter {pool.repair_after_seconds}"
        + ("" if pool.protect_workloads else ", unprotected")
    )


def _workload(world, random, name):
    kind = random.choice(
        ["ReplicaSet", "ReplicaSet", "ReplicaSet", "StatefulSet", "StatefulSet", "Queue", "Queue", ""]
    )
    home = random.choice(sorted(world.pools))
    choices = {
        "selector": random.choice([{}, {}, {POOL: home}, {POOL: home}, {"tier": "a"}]),
        "tolerates": random.random() < 0.15,
        "budget": random.choice([None] * 8 + [1, 1, 1, 0]),
        "volume": random.choice(["", "", "zonal", "local"]) if kind != "ReplicaSet" else "",
        "scalable": kind == "Queue" and random.random() < 0.5,
        "job": kind == "ReplicaSet" and random.random() < 0.08,
        "priority": -10 * (random.random() < 0.05),
    }
    replicas, cpu = random.choice([1, 2, 3, 3]) if kind else 1, random.choice([0.5, 0.5, 1, 3])
    nodes = [each for each in world.nodes if POOL not in choices["selector"] or f"-{home}-" in each]
    random.shuffle(nodes)
    free = {
        node: GOOD["cpu"] - sum(world.apps[pod.app].cpu for pod in world.on[node].values()) for node in nodes
    }
    if any(free[node] < ceil(replicas / len(nodes)) * cpu for node in nodes):
        cpu = 0
    world.deploy(name, replicas, nodes, kind=kind, cpu=cpu, **choices)
    given = {key: value for key, value in choices.items() if value or (key == "budget" and value == 0)}
    world.tell(
        f"{name}: {replicas} of {kind or 'bare pod'}, {cpu} CPU, {given}, on {', '.join(nodes[:replicas])}"
    )
