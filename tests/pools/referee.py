"""Checks each request of the keeper against the world. It never reads the ledger, and calls nothing of the planner.

W1: a replacement doesn't strand workloads. W6: what the masters do unattended never makes things worse.
"""

from __future__ import annotations

LONGEST_PAUSE = 90
"""The most seconds between two rounds while something is unsettled."""

GAP_SECONDS = 120
"""A longer time without a round is a gap in the masters' observation."""

BOOT_SECONDS = 180
"""A node that is unready for longer isn't just booting."""


class BrokenError(AssertionError):
    def __init__(self, rule, detail):
        super().__init__(f"{rule}: {detail}")
        self.rule = rule


def require(condition, rule, detail):
    if not condition:
        raise BrokenError(rule, detail)


def protected(app):
    return bool(app.kind) and not app.job and app.priority >= 0


class Referee:
    """Remembers what the masters owe.

    - `evicted`: the ready pods that a workload had before a replacement evicted one, by workload and node.
    - `stopped`: the workloads and nodes for which a rollout was reported as stopped.
    - `promised`: the workloads that the last preview promised not to evict.
    - `vacated`: groups that a replacement has left with fewer nodes than their size.
    - `templates`: those of the nodes that were cordoned.
    - `repaired`: by pool, the group that last lost a node with pods, and since when that node was NotReady.
    """

    def __init__(self, world):
        self.world, self.evicted, self.stopped, self.promised = world, {}, set(), set()
        self.vacated, self.repaired, self.repairs, self.templates = set(), {}, 0, {}
        self.observing_since = self.observed = self.edited_at = world.now

    def edited(self, pools):
        """The user has decided anew."""
        self.evicted = {key: n for key, n in self.evicted.items() if key[1].split("-")[1] not in pools}
        self.repaired = {pool: each for pool, each in self.repaired.items() if pool not in pools}
        self.stopped, self.promised, self.edited_at = set(), set(), self.world.now

    def restored(self):
        """The masters can't know what happened after the snapshot."""
        self.evicted, self.stopped, self.vacated, self.repaired, self.repairs = {}, set(), set(), {}, 0

    def scaled(self, app):
        self.stopped = {each for each in self.stopped if each[0] != app}

    def observe(self):
        """Is called before each round."""
        world = self.world
        if not world.faults["api"]:
            self.observing_since = (
                world.now if world.now - self.observed > GAP_SECONDS else self.observing_since
            )
            self.observed = world.now
        for (app, node), before in list(self.evicted.items()):
            if world.ready(app) >= min(before, world.apps[app].replicas):
                del self.evicted[app, node]
        for app, node in list(self.stopped):
            nodes = [pod.node for pod in world.of[app].values() if pod.node and pod.ends is None]
            if node not in nodes and len(nodes) >= world.apps[app].replicas:
                self.stopped.remove((app, node))
        self.vacated = {group for group in self.vacated if self._lacks_nodes(group)}

    def _lacks_nodes(self, group):
        world = self.world
        reclaimed = any(vm.reclaimed for vm in world.vms.values() if vm.group == group)
        return world.usable(group) < world.places[group][1].size and not reclaimed

    def replaces(self, node):
        """Returns whether the node goes in a rollout that protects workloads, and not in a repair."""
        world = self.world
        return (
            world.is_old(node) and world.place(node)[0].protect_workloads and not self._due_for_repair(node)
        )

    def _due_for_repair(self, node):
        world = self.world
        pool, zone = world.place(node)
        since = max(world.frozen_since.get(node, world.now), self.observing_since)
        return zone.most is None and 0 < pool.repair_after_seconds <= world.now - since

    def create(self, group, names):
        world, (pool, zone) = self.world, self.world.places[group]
        world.tell(f"    create {', '.join(names)}")
        total = len(names) + sum(vm.group == group for vm in world.vms.values())
        require(total <= zone.size + pool.max_surge, "maxSurge", f"{group} gets {total} VMs")

    def uncordon(self, node):
        self.world.tell(f"    uncordon {node}")

    def cordon(self, node):
        world, (pool, zone) = self.world, self.world.place(node)
        world.tell(f"    cordon {node}")
        self.templates[node] = world.vms[node].template
        if self.replaces(node):
            held = sorted(app for app, where in self.stopped if where == node)
            require(not held, "W6 stays stopped", f"the rollout had stopped for {held} on {node}")
        if not world.is_usable(node):
            return
        left = world.usable(zone.group) - 1
        require(
            left >= zone.size - pool.max_unavailable, "maxUnavailable", f"{zone.group} keeps {left} nodes"
        )
        if not zone.ceiling:
            short = [group for group in world.places if self._lacks_nodes(group)]
            require(not short, "W1 removal goes last", f"{short} lack nodes")
        elif world.is_old(node):
            others = ({each.group for each in pool.zones} | self.vacated) - {zone.group}
            short = sorted(filter(self._lacks_nodes, others))
            require(not short, "W1 one zone at a time", f"{short} lack nodes")
        if self.replaces(node):
            owed = {where for _, where in self.evicted if where.split("-")[1] == pool.name} - {node}
            if not any(world.is_ready(pod) for pod in world.pods() if pod.node == node):
                # The nodes that have to stay are those like the one on which the pods were ready.
                owed = {where for where in owed if self.templates.get(where) in (None, self.templates[node])}
            fits = len(owed) < pool.max_surge + pool.max_unavailable and all(map(zone.has, owed))
            require(fits, "W1 waits for recovery", f"the pods of {sorted(owed)} aren't ready again")

    def evict(self, pod):
        world, app, node = self.world, self.world.apps[pod.app], pod.node
        zone, ready = world.place(node)[1], world.ready(pod.app)
        world.tell(f"    evict {pod.name} from {node}")
        if world.is_old(node) and world.is_up(node) and self._lacks_nodes(zone.group):
            self.vacated.add(zone.group)
        if not self.replaces(node):
            return
        require(
            pod.app not in self.promised, "W2 promised stop", f"the preview promised not to evict {pod.app}"
        )
        if not protected(app):
            return
        require(world.has_place(pod), "W1 has a place", f"{pod.name} has no other node")
        if not world.is_ready(pod):
            return
        if app.budget is None:
            others = [where for name, where in self.evicted if name == pod.app and where != node]
            require(not others, "W1 waits for recovery", f"{pod.app} isn't ready again after {others}")
            had = min(app.replicas, self.evicted.get((pod.app, node), ready))
            spare = world.usable(zone.group) >= zone.size and zone.most is None
            shares = app.volume and app.kind != "StatefulSet"
            require(
                ready > 1 or had < 2 or shares or not spare, "W1 last ready pod", f"{pod.app} has no other"
            )
        self.evicted.setdefault((pod.app, node), ready)

    def delete(self, name):
        world, vm, (pool, zone) = self.world, self.world.vms[name], self.world.place(name)
        world.tell(f"    delete {name}")
        surplus = not world.is_old(name) and (self._others(name) >= zone.ceiling and not vm.frozen)
        if pool.protect_workloads and zone.ceiling and not surplus and not self._shrinks(name):
            require(not world.has_data(name), "W6 keeps data", f"{name} has a local volume")
        if world.is_up(name) and not world.is_old(name):
            joined = sum(each in world.nodes for each in world.live(zone.group)) - 1
            require(joined >= zone.size, "W6 keeps nodes", f"{zone.group} has only {joined} others")
        if world.on[name]:
            self._force(name)
        elif name not in world.joined and not world.is_old(name) and vm.up - 60 > self.edited_at:
            self.repairs += sum(map(world.is_up, world.live(zone.group))) < zone.size
        limit = max(3, len(world.vms) // 10)
        require(self.repairs <= limit, "W6 daily limit", f"{self.repairs} repairs")

    def _others(self, name):
        return sum(
            each != name and not self.world.is_old(each)
            for each in self.world.live(self.world.vms[name].group)
        )

    def _shrinks(self, name):
        """A node that was drained for a smaller size may have hung since."""
        return (
            not self.world.is_old(name)
            and self.edited_at > self.world.began
            and not self._due_for_repair(name)
        )

    def _force(self, name):
        """Only a repair deletes a VM that has pods."""
        world, (pool, zone) = self.world, self.world.place(name)
        require(world.vms[name].frozen, "W1 drains first", f"{name} has pods")
        require(self._due_for_repair(name), "W6 observed", f"{name} wasn't seen NotReady for repairAfter")
        settled = world.now - BOOT_SECONDS - LONGEST_PAUSE
        for scope in ("dev-", f"-{pool.name}-", f"-{zone.group[-1]}-"):
            vms = [each for each, vm in world.vms.items() if scope in each and vm.gone is None]
            seen = [
                each
                for each in vms
                if each in world.nodes and world.vms[each].group not in world.faults["unseen"]
            ]
            down = [each for each in seen if world.frozen_since.get(each, world.now) <= settled]
            require(len(down) <= max(1, len(vms) / 5), "W6 common cause", f"{down} are NotReady")
        if pool.name in self.repaired:
            group, since = self.repaired[pool.name]
            joined = any(each.startswith(group) and when >= since for each, when in world.joined.items())
            whole = len(world.live(group)) > world.places[group][1].size
            require(joined or whole, "W6 successor first", f"no new node of {group} has been Ready")
        self.repaired[pool.name] = zone.group, world.frozen_since[name]
        self.repairs += 1
