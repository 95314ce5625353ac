"""What users, Google and chance do to a cluster. Each event takes the `History`, and does nothing where it doesn't apply."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from tests.node.agent.workers.cluster import DELETE_SECONDS
from tests.pools import generate


def _pool(history):
    """Most edits and faults concern a small pool."""
    pools = [each for each in history.world.pools.values() if any(zone.ceiling for zone in each.zones)]
    return history.random.choices(pools, [0.2 if each.name == "big" else 1 for each in pools])[0]


def _kind(history):
    return history.random.choice(["good", "good", "neverjoins", "breakspods", "tainted", *generate.TEMPLATES])


def _begin(history, what, *faults, lasts=(40, 250, 700, 1500)):
    seconds = history.random.choice(lasts)
    for kind, subject in faults:
        history.world.fault(kind, subject, seconds)
    history.world.tell(f"{what} for {seconds} s")


def _emptied(pool, zones):
    return replace(pool, zones=tuple(replace(z, size=0, most=None) if z in zones else z for z in pool.zones))


def new_template(history):
    pool = _pool(history)
    history.edit(replace(pool, template=generate.template(history.world, pool.name, _kind(history))))


def unsuitable_template(history):
    pool, kind = _pool(history), history.random.choice(["tainted", "tainted", "unlabelled", "small"])
    history.edit(replace(pool, template=generate.template(history.world, pool.name, kind)))


def new_release(history):
    world, kind = history.world, _kind(history)
    pools = [each for each in world.pools.values() if each.name != "big"]
    history.edit(*(replace(each, template=generate.template(world, each.name, kind)) for each in pools))


def interrupted_update(history):
    pool = _pool(history)
    _begin(history, "the next update is interrupted", *(("interrupted", zone.group) for zone in pool.zones))
    history.edit(replace(pool, template=generate.template(history.world, pool.name, _kind(history))))


def revert(history):
    history.return_to(history.random.choice(history.configs[-3:]))


def resize(history):
    pool, by = _pool(history), history.random.choice([-1, 1])
    zones = (
        replace(z, size=max(1, z.size + by), most=z.most and max(1, z.most + by)) if z.ceiling else z
        for z in pool.zones
    )
    history.edit(replace(pool, zones=tuple(zones)))


def remove_zone(history):
    pool = _pool(history)
    if len(zones := [zone for zone in pool.zones if zone.ceiling]) > 1:
        template = generate.template(history.world, pool.name, _kind(history))
        template = history.random.choice([template, pool.template])
        history.edit(replace(_emptied(pool, [history.random.choice(zones)]), template=template))


def rename_pool(history):
    pool, name = _pool(history), f"next{len(history.world.pools)}"
    history.edit(
        _emptied(pool, pool.zones), generate.pool(history.world, history.random, name, _kind(history))
    )


def node_hangs(history):
    if nodes := sorted(history.world.nodes):
        node = history.random.choice([pod.node for pod in history.world.pods() if pod.node] or nodes)
        _begin(history, f"{node} hangs", ("cut", node), lasts=(100, 280, 900, 900, 2000))


def pool_is_cut_off(history):
    pool = _pool(history)
    _begin(history, f"pool {pool.name} is cut off", *(("cut", zone.group) for zone in pool.zones))


def zone_fails(history):
    world, letter = history.world, history.random.choice(_pool(history).zones).group[-1]
    kinds = history.random.choice(
        ["cut", "cut", "cut unseen", "cut unseen", "unseen", "cut stockout"]
    ).split()
    faults = ((kind, group) for kind in kinds for group in world.places if group[-1] == letter)
    _begin(history, f"zone {letter} fails ({', '.join(kinds)})", *faults)


def stockout(history):
    pool = _pool(history)
    faults = (("stockout", zone.group) for zone in pool.zones)
    _begin(history, f"pool {pool.name} gets no new VMs", *faults, lasts=(250, 2000, 2000))


def spot_is_reclaimed(history):
    if pool := history.world.pools.get(generate.SPOT):
        group = history.random.choice(pool.zones).group
        _begin(history, f"Google reclaims {group}", ("stockout", group))
        history.world.reclaim(group)


def api_outage(history):
    _begin(history, "the API is down", ("api", ""), lasts=(20, 200, 400))


def restore(history):
    taken, snapshot = history.random.choice(history.snapshots)
    _begin(history, f"the snapshot of {taken:.0f} s is restored", ("api", ""), lasts=(150,))
    history.world.restore(snapshot)
    history.referee.restored()
    history.keeper.restart()


def new_leader(history):
    history.world.tell("etcd has a new leader")
    history.keeper.restart()


def pod_flaps(history):
    world = history.world
    if pods := [pod for pod in world.pods() if pod.node and world.is_ready(pod)]:
        pod, seconds = history.random.choice(pods), history.random.choice([10, 30, 200])
        pod.starts = world.now + seconds
        world.tell(f"{pod.name} is unready for {seconds} s")


def pod_is_recreated(history):
    world = history.world
    if pods := [pod for pod in world.pods() if pod.node and world.apps[pod.app].kind]:
        pod, seconds = history.random.choice(pods), history.random.choice([10, 30, 200])
        world.terminate(pod)
        world.apps[pod.app].paused = world.now + seconds
        world.tell(f"{pod.name} is deleted, and its controller pauses for {seconds} s")


def workload_is_scaled(history):
    name, app = history.random.choice(sorted(history.world.apps.items()))
    if app.kind:
        history.world.scale(name, max(0, app.replicas + history.random.choice([-1, 1])))
        history.world.tell(f"{name} is scaled to {app.replicas}")
        history.referee.scaled(name)
        history.shrunk.add(name)


def autoscaler_removes_a_node(history):
    world = history.world
    for name in sorted(world.nodes):
        _, zone = world.place(name)
        spare = zone.most is not None and world.usable(zone.group) > zone.size
        if spare and world.is_usable(name) and not world.on[name] and not world.has_data(name):
            world.vms[name].gone = world.now + DELETE_SECONDS
            world.tell(f"cluster-autoscaler removes {name}")
            return


EDITS = (new_template, new_template, new_release, interrupted_update, resize, remove_zone, rename_pool)
FAULTS = (node_hangs, pool_is_cut_off, zone_fails, stockout, spot_is_reclaimed)
MASTERS = (api_outage, restore, new_leader)
WORKLOADS = (pod_flaps, pod_is_recreated, workload_is_scaled, autoscaler_removes_a_node)
ALL = (*EDITS, revert, revert, *FAULTS, *MASTERS, *WORKLOADS)


class Theme(NamedTuple):
    """The events with which a history may begin, those that may follow, and the seconds between them. `large` is the share
    of clusters with a large pool. Events of one theme meet each other more often than chance would have it.
    """

    first: tuple
    later: tuple
    pauses: tuple = (1, 10, 65, 80, 130, 200, 460)
    large: float = 0.04


_EDITED = (*EDITS, revert, revert, unsuitable_template, unsuitable_template, restore)
_RESTARTED = (*WORKLOADS, pod_is_recreated, pod_is_recreated, node_hangs, *MASTERS, revert)
THEMES = {
    "anything": Theme(EDITS, ALL),
    "edits": Theme(EDITS, _EDITED),
    "edits in a fault": Theme((*FAULTS, zone_fails, zone_fails), (*EDITS, revert)),
    "a stopped rollout": Theme((unsuitable_template,), _RESTARTED),
    "repairs": Theme(
        (*FAULTS, node_hangs, zone_fails), (node_hangs, *FAULTS, *MASTERS), (130, 320, 460), 0.4
    ),
    "a fault that spreads": Theme((stockout,), (node_hangs,) * 4, (460,), 0.1),
}
