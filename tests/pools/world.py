"""A `Cluster` with requested pools, faults that last for a while, cluster-autoscaler and etcd snapshots."""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from itertools import combinations

from ha_masters.node.contract.pools import Pools
from tests.node.agent.workers.cluster import BOOT_SECONDS, Cluster, labels_of

TOLERATED_SECONDS = 300
"""Kubernetes evicts the pods of a node that has been NotReady for so long."""

STOCKOUT = "ZONE_RESOURCE_POOL_EXHAUSTED"
NEVER = float("inf")


class World(Cluster):
    """`faults` has the end of each fault, by kind and subject:

    - `cut`: a VM, or all VMs of a group, can't reach the API.
    - `unseen`, `stockout`: Compute Engine doesn't answer for a group, or has no capacity for it.
    - `interrupted`: a group hasn't got its pool's template yet.
    - `api`: the API is down.
    """

    def __init__(self):
        super().__init__()
        self.began, self.story = self.now, []
        self.pools, self.places, self.asked = {}, {}, None
        self.faults = defaultdict(dict)
        self.frozen_since, self.joined = {}, {}

    def tell(self, line):
        self.story.append(f"{self.now - self.began:5.0f} s  {line}")

    def request(self, pools):
        self.pools = pools
        self.places = {zone.group: (pool, zone) for pool in pools.values() for zone in pool.zones}
        self.asked = Pools("dev", "p", "dev-workers@p.iam.gserviceaccount.com", tuple(pools.values()))
        self._follow()

    def fault(self, kind, subject, seconds):
        self.faults[kind][subject] = self.now + seconds

    def place(self, name):
        return self.places[self.vms[name].group]

    def live(self, group):
        return [name for name, vm in self.vms.items() if vm.group == group and vm.gone is None]

    def is_up(self, name):
        return name in self.nodes and not self.vms[name].frozen and self.vms[name].gone is None

    def is_usable(self, name):
        return self.is_up(name) and not self.nodes[name]["spec"].get("unschedulable")

    def usable(self, group):
        return sum(map(self.is_usable, self.live(group)))

    def is_old(self, name):
        vm, (pool, zone) = self.vms[name], self.place(name)
        return zone.ceiling > 0 and vm.template not in (pool.template, self.groups[vm.group])

    def pods(self):
        return [pod for pods in self.of.values() for pod in pods.values()]

    def has_data(self, name):
        return any(name in app.homes.values() for app in self.apps.values())

    def has_place(self, pod):
        """Returns whether a new node of some requested pool would take the pod."""
        return any(
            self._would_take(group, template, pod)
            for group, (pool, zone) in self.places.items()
            for template in {pool.template, self.groups[group]}
            if zone.ceiling
        )

    def is_overcommitted(self):
        """Returns whether some pods request more CPU than all requested nodes have that would take them."""
        wanted = {group: pool.template for group, (pool, zone) in self.places.items() if zone.ceiling}
        cpus = {
            group: self.places[group][1].ceiling * self.templates[each].cpu for group, each in wanted.items()
        }
        requests = Counter()
        for pod in (each for each in self.pods() if each.node):
            groups = [group for group, template in wanted.items() if self._would_take(group, template, pod)]
            requests[frozenset(groups or [self.vms[pod.node].group])] += self.apps[pod.app].cpu
        unions = (
            frozenset().union(*some) for n in range(len(requests)) for some in combinations(requests, n + 1)
        )
        return any(
            sum(cpu for groups, cpu in requests.items() if groups <= union)
            > sum(cpus.get(each, 0) for each in union)
            for union in unions
        )

    def _would_take(self, group, template, pod):
        kind = self.templates[template]
        return self.suits(pod, kind, labels_of(f"{group}-next", kind))

    def create(self, group, name, *, running=False):
        self.stockout = group in self.faults["stockout"]
        super().create(group, name, running=running)

    def joins(self, name):
        return super().joins(name) and not self.vms[name].frozen

    def lose_data(self, name):
        """The owner of a lost local volume deletes its claim, and the pod gets a new one."""
        for app in self.apps.values():
            app.homes = {ordinal: home for ordinal, home in app.homes.items() if home != name}

    def reclaim(self, group):
        for name in self.live(group):
            self.unregister(name)
            self.lose_data(name)
            self.vms[name].problem, self.vms[name].reclaimed = STOCKOUT, True

    def snapshot(self):
        return json.dumps([self.nodes, self.ledger])

    def restore(self, snapshot):
        """Restores Nodes and the ledger. A Node that is newer than the snapshot registers again, without its pods."""
        nodes, self.ledger = json.loads(snapshot)
        for name in list(self.nodes):
            if name in nodes:
                self.nodes[name] = nodes[name]
            else:
                self.unregister(name)
                self.vms[name].up = self.faults["api"].get("", self.now) + BOOT_SECONDS

    def next_change(self):
        """Returns when something next happens by itself."""
        times = [until for subjects in self.faults.values() for until in subjects.values()]
        times += [vm.gone or vm.up for vm in self.vms.values()]
        times += [pod.ends or pod.starts for pod in self.pods()]
        times += [app.paused for app in self.apps.values()]
        return min((each for each in times if each > self.now), default=NEVER)

    def advance(self, seconds):
        self.now += seconds
        for kind, subjects in self.faults.items():
            if subjects:
                self.faults[kind] = {each: until for each, until in subjects.items() if until > self.now}
        self._follow()
        for name, vm in self.vms.items():
            self._suffer(name, vm)
        super().advance(0)
        for name in self.nodes:
            self.joined.setdefault(name, self.now)
        if self._unsettled and not self.faults["api"]:
            self._scale_up()

    def _follow(self):
        for group, (pool, _) in self.places.items():
            if group not in self.faults["interrupted"] or group not in self.groups:
                self.groups[group] = pool.template

    def _suffer(self, name, vm):
        vm.frozen = name in self.faults["cut"] or vm.group in self.faults["cut"]
        if not vm.frozen:
            self.frozen_since.pop(name, None)
        elif self.now - self.frozen_since.setdefault(name, self.now) >= TOLERATED_SECONDS:
            for pod in self.on[name].values():
                self.terminate(pod)
        if vm.problem and vm.group not in self.faults["stockout"]:
            vm.problem, vm.reclaimed, vm.up = "", False, self.now + BOOT_SECONDS
        if vm.gone is not None and vm.gone <= self.now:
            self.lose_data(name)

    def _scale_up(self):
        """cluster-autoscaler adds a VM for a Pending pod, once the group's earlier ones have joined."""
        pending = [pod for pod in self.pods() if not pod.node]
        for group, (_, zone) in self.places.items() if pending else ():
            live = self.live(group)
            room = (
                zone.most is not None and len(live) < zone.most and all(each in self.nodes for each in live)
            )
            if room and any(self._would_take(group, self.groups[group], pod) for pod in pending):
                self._made += 1
                self.create(group, f"{group}-a{self._made % 1000:03}")
                self.tell(f"cluster-autoscaler adds a VM to {group}")
                return
