"""A cluster in virtual time: managed groups, kubelets, a scheduler and controllers. `cluster_api.py` serves it."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field

BOOT_SECONDS, DELETE_SECONDS, START_SECONDS, END_SECONDS = 60, 30, 10, 5
TEMPLATES = "projects/p/regions/europe-west1/instanceTemplates"
HOSTNAME, POOL, ZONE = "kubernetes.io/hostname", "ha-masters.dev/pool", "topology.kubernetes.io/zone"


@dataclass(frozen=True)
class Template:
    """`breaks`: pods never become ready on its nodes. `joins`: its machines become nodes."""

    labels: dict = field(default_factory=dict)
    taint: str = ""
    cpu: int = 64
    breaks: bool = False
    joins: bool = True


@dataclass
class Vm:
    group: str
    template: str
    up: float
    frozen: bool = False
    gone: float | None = None
    problem: str = ""
    reclaimed: bool = False


@dataclass
class App:
    """A workload. `budget` is its maxUnavailable, `zone` that of a shared volume, and `fails`: its new pods never get ready.

    - `kind`: its controller's. `Queue` is an operator's, with a scale subresource if `scalable`. Bare pods have none.
    - `volume`: `local` or `zonal`, if each pod has a claim. `homes` has the node or zone of each bound one, by ordinal.
    - `paused`: its controller creates no pod until then.
    """

    replicas: int
    cpu: float = 0.1
    selector: dict = field(default_factory=dict)
    tolerates: bool = False
    budget: int | None = None
    zone: str = ""
    job: bool = False
    fails: bool = False
    apart: bool = False
    fewest_ready: int = 10**9
    kind: str = "ReplicaSet"
    scalable: bool = False
    priority: int = 0
    volume: str = ""
    homes: dict = field(default_factory=dict)
    paused: float = 0.0


@dataclass(slots=True)
class Pod:
    name: str
    app: str
    node: str = ""
    starts: float = float("inf")
    ends: float | None = None
    ordinal: int = 0


def labels_of(node, kind):
    _, pool, letter, _ = node.split("-")
    return {HOSTNAME: node, POOL: pool, ZONE: f"europe-west1-{letter}", **kind.labels}


class Cluster:
    def __init__(self):
        self.now = 1_000_000.0
        self.templates, self.groups, self.vms, self.nodes, self.apps = {}, {}, {}, {}, {}
        self.on, self.of = defaultdict(dict), defaultdict(dict)
        self.ledger, self.stockout = None, False
        self.evicted, self.deleted, self.most_cordoned = [], [], 0
        self._unsettled, self._made = set(), 0

    def template(self, name, **kind):
        self.templates[f"{TEMPLATES}/{name}"] = Template(**kind)
        return f"{TEMPLATES}/{name}"

    def create(self, group, name, *, running=False):
        problem = "ZONE_RESOURCE_POOL_EXHAUSTED" if self.stockout else ""
        self.vms[name] = Vm(
            group, self.groups[group], self.now + (0 if running else BOOT_SECONDS), problem=problem
        )

    def deploy(self, name, replicas, nodes, **app):
        """Its pods are ready at once, on these nodes in turn."""
        self.apps[name] = App(replicas, **app)
        for number in range(replicas):
            self._bind(self._new(name, number), nodes[number % len(nodes)], 0)

    def kind(self, node):
        return self.templates[self.vms[node].template]

    def labels(self, node):
        return labels_of(node, self.kind(node))

    def joins(self, name):
        return self.kind(name).joins and not self.vms[name].problem

    def is_ready(self, pod):
        return pod.starts <= self.now and not self.vms[pod.node].frozen

    def ready(self, app):
        return sum(pod.ends is None and self.is_ready(pod) for pod in self.of[app].values())

    def cordoned(self):
        return sorted(name for name, node in self.nodes.items() if node["spec"].get("unschedulable"))

    def evict(self, pod):
        self.evicted.append(pod.name)
        self.terminate(pod)

    def terminate(self, pod):
        pod.ends = pod.ends or self.now + END_SECONDS
        self._unsettled.add(pod.app)

    def unregister(self, name):
        """Removes a Node and its pods."""
        for pod in self.on.pop(name, {}).values():
            del self.of[pod.app][pod.name]
            self._unsettled.add(pod.app)
        self.nodes.pop(name, None)

    def scale(self, name, replicas):
        self.apps[name].replicas = replicas
        self._unsettled.add(name)

    def advance(self, seconds):
        self.now += seconds
        for name, vm in list(self.vms.items()):
            if vm.gone is not None and vm.gone <= self.now:
                self.unregister(name)
                del self.vms[name]
            elif name not in self.nodes and vm.up <= self.now and self.joins(name):
                self.nodes[name] = {"metadata": {"annotations": {}, "labels": {}}, "spec": {}}
        for name in sorted(self._unsettled):
            self._reconcile(name)
        self.most_cordoned = max(
            self.most_cordoned, sum(self.vms[each].gone is None for each in self.cordoned())
        )

    def _reconcile(self, name):
        app, pods = self.apps[name], self.of[name]
        app.fewest_ready = min(app.fewest_ready, self.ready(name))
        for pod in list(pods.values()):
            if pod.ordinal >= app.replicas:
                self.terminate(pod)
            if pod.ends is not None and not pod.node:
                del pods[pod.name]
            elif pod.ends is not None and pod.ends <= self.now and not self.vms[pod.node].frozen:
                del pods[pod.name], self.on[pod.node][pod.name]
        if app.paused > self.now:
            return
        # Only a ReplicaSet replaces a pod that is still terminating.
        taken = {pod.ordinal for pod in pods.values() if pod.ends is None or app.kind != "ReplicaSet"}
        for ordinal in range(app.replicas if app.kind and not app.job else 0):
            if ordinal not in taken:
                self._new(name, ordinal)
        for pod in pods.values():
            if not pod.node:
                self._schedule(pod, app)
        if all(pod.node and pod.ends is None for pod in pods.values()):
            self._unsettled.discard(name)

    def _new(self, app, ordinal):
        self._made += 1
        pod = Pod(f"{app}-7d9f-{self._made}", app, ordinal=ordinal)
        self.of[app][pod.name] = pod
        return pod

    def _schedule(self, pod, app):
        """Prefers nodes without this app, and then the emptiest."""
        taken = {each.node for each in self.of[pod.app].values()}
        for node in sorted(self.nodes, key=lambda each: (each in taken, len(self.on[each]))):
            if self._takes(node, pod) and not (app.apart and node in taken):
                never = app.fails or self.kind(node).breaks
                self._bind(pod, node, float("inf") if never else self.now + START_SECONDS)
                return

    def _bind(self, pod, node, starts):
        pod.node, pod.starts = node, starts
        self.on[node][pod.name] = pod
        if volume := self.apps[pod.app].volume:
            self.apps[pod.app].homes[pod.ordinal] = self.labels(node)[HOSTNAME if volume == "local" else ZONE]

    def _takes(self, node, pod):
        kind = self.kind(node)
        return (
            not (self.nodes[node]["spec"].get("unschedulable") or self.vms[node].frozen)
            and self.suits(pod, kind, self.labels(node))
            and sum(self.apps[each.app].cpu for each in (pod, *self.on[node].values())) <= kind.cpu
        )

    def suits(self, pod, kind, labels):
        """Returns whether an empty node of this template, with these labels, would take the pod."""
        app = self.apps[pod.app]
        return (
            (app.tolerates or not kind.taint)
            and app.selector.items() <= labels.items()
            and app.homes.get(pod.ordinal, app.zone) in ("", labels[ZONE], labels[HOSTNAME])
            and app.cpu <= kind.cpu
        )
