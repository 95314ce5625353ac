"""What is known of pools: their groups in Compute Engine, and their nodes in Kubernetes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, Final

from ha_masters.node.contract.placement import Host, Needs
from ha_masters.node.planner.pools.ledger import Ledger, Workload

GONE_SOON: Final = frozenset({"DELETING", "ABANDONING"})
"""Actions of a group on machines that it no longer counts:
https://cloud.google.com/compute/docs/instance-groups/getting-info-about-migs.
"""


EXHAUSTED: Final = "RESOURCE_POOL_EXHAUSTED"
"""Part of the error codes of a zone that is out of capacity:
https://cloud.google.com/compute/docs/troubleshooting/troubleshooting-resource-availability.
"""


@dataclass(frozen=True)
class Machine:
    """A VM of a managed instance group. `action` is the group's current action on it, `NONE` if there is none. `status` is
    Compute Engine's, empty if the VM doesn't exist yet. `problem` is why the group's last attempt failed.
    """

    name: str
    template: str
    action: str = "NONE"
    status: str = "RUNNING"
    problem: str = ""

    @property
    def leaves(self) -> bool:
        return self.action in GONE_SOON

    @property
    def runs(self) -> bool:
        """Whether processes may run on it. That includes a VM that is starting or stopping."""
        return self.status not in ("", "TERMINATED", "SUSPENDED")


@dataclass(frozen=True)
class Group:
    """The managed instance group of one zone: its template and its machines."""

    template: str
    machines: tuple[Machine, ...] = ()


@dataclass(frozen=True)
class Node:
    """A Node of Kubernetes.

    - `draining_since`: when this program cordoned it, in seconds since 1970. It is stored in the Node. If it is missing,
      somebody else has cordoned the node.
    - `mounts`: its kubelet has mounted volumes that can be attached to other machines.
    - `cordoned_before`: somebody else had cordoned it when this program did.
    - `excluded_since`: when this program took it out of the load balancers, in seconds since 1970, or None. It is 0 if load
      balancers don't use its pool.
    - `host`: its labels, taints and size, if the whole object was read.
    """

    name: str
    ready: bool = True
    cordoned: bool = False
    draining_since: float | None = None
    mounts: bool = False
    excluded_since: float | None = None
    cordoned_before: bool = False
    host: Host | None = None


@dataclass(frozen=True)
class Pod:
    """A pod on a node.

    - `kept`: a drain leaves it there, because it is a static pod's mirror or belongs to a DaemonSet.
    - `managed`: a controller replaces it when it is gone.
    - `ending`: its deletion has begun.
    - `over`: all its containers have ended.
    - `uid` distinguishes it from a later pod of the same name.
    - `pending`: it hasn't started yet.
    - `ready`: budgets count it as healthy.
    - `stores`: it has volumes mounted.
    - `created`: in seconds since 1970; 0 if that isn't known.
    - `workload`: its controller. Jobs, DaemonSets and placeholder pods have none.
    - `needs`: what it requires of a node.
    """

    namespace: str
    name: str
    node: str
    labels: Mapping[str, str] = field(default_factory=dict)
    kept: bool = False
    managed: bool = True
    ending: bool = False
    over: bool = False
    uid: str = ""
    pending: bool = False
    ready: bool = True
    stores: bool = False
    created: float = 0.0
    workload: Workload | None = None
    needs: Needs = field(default_factory=Needs)

    @property
    def serves(self) -> Workload | None:
        """Its workload, if a rollout protects the pod. This is the one definition, for the masters and the preview. It
        doesn't depend on readiness: a pod that restarts still needs a place.
        """
        return None if self.over else self.workload

    @property
    def healthy(self) -> bool:
        return self.ready and not self.ending

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


@dataclass(frozen=True)
class Budget:
    """A PodDisruptionBudget. `allowed` is its `status.disruptionsAllowed`, the number of evictions that it allows now.
    `lets_ill_go`: it allows the eviction of unhealthy pods now, by its policy or because enough others are healthy.
    """

    namespace: str
    name: str
    selector: Mapping[str, Any] = field(default_factory=dict)
    allowed: int = 0
    lets_ill_go: bool = False

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"

    def minds(self, pod: Pod) -> bool:
        """Returns whether the eviction of this pod uses up one of `allowed`. The rules are the API server's
        (kubernetes/pkg/registry/core/pod/storage/eviction.go, `canIgnorePDB` and what follows it).
        """
        return self.covers(pod) and not pod.pending and (pod.ready or not self.lets_ill_go)

    def covers(self, pod: Pod) -> bool:
        """Returns whether the selector matches the pod. An empty selector matches all pods of the namespace:
        https://kubernetes.io/docs/reference/kubernetes-api/policy-resources/pod-disruption-budget-v1/.
        """
        return pod.namespace == self.namespace and selects(self.selector, pod.labels)


@dataclass(frozen=True)
class Replicas:
    """The pods of a workload.

    - `coupled`: they require a topology spread or an affinity to pods. A cordoned node and its pods count for that, so new
      pods may stay Pending until it is deleted.
    - `reason`: why one of them isn't ready. It is only read when the wait for them is overdue.
    - `exact`: the controller says how many pods it wants. Otherwise `wanted` is the number that exist.
    - `scheduled`: how many have a node. It is 0 unless the pods themselves were counted.
    """

    wanted: int = 0
    ready: int = 0
    coupled: bool = False
    reason: str = ""
    exact: bool = True
    scheduled: int = 0

    def needed(self, before: int) -> int:
        """Returns how many of `before` pods have to be ready. A workload that was scaled down or deleted needs fewer."""
        return min(before, self.wanted) if self.exact else before

    def recovered(self, before: int) -> bool:
        return self.ready >= self.needed(before)


@dataclass(frozen=True)
class Seen:
    """What the planner knows. `groups` and `nodes` are by name, and a group that doesn't exist is missing. `balanced`: load
    balancers of Services send traffic to nodes. `unseen` maps groups that couldn't be asked for to the reason.

    Pods, workloads and templates are only known as far as `reads.py` asks for them. `listed` names the nodes whose pods were
    read; None means all. `templates` has the labels, taints and size that an instance template gives its nodes. `claims`
    names a PersistentVolumeClaim for each node that has local volumes.
    """

    groups: Mapping[str, Group] = field(default_factory=dict)
    nodes: Mapping[str, Node] = field(default_factory=dict)
    pods: tuple[Pod, ...] = ()
    budgets: tuple[Budget, ...] = ()
    balanced: bool = False
    unseen: Mapping[str, str] = field(default_factory=dict)
    ledger: Ledger = field(default_factory=Ledger)
    listed: frozenset[str] | None = None
    workloads: Mapping[Workload, Replicas] = field(default_factory=dict)
    templates: Mapping[str, Host] = field(default_factory=dict)
    claims: Mapping[str, str] = field(default_factory=dict)

    def knows_pods(self, node: str) -> bool:
        return self.listed is None or node in self.listed

    def on(self, node: str) -> list[Pod]:
        return self._by_node.get(node, [])

    def covering(self, pod: Pod) -> list[Budget]:
        """Returns the budgets whose selectors match the pod."""
        keys = [None, *pod.labels.items()]
        near = (budget for key in keys for budget in self._by_label.get((pod.namespace, key), ()))
        return sorted((budget for budget in near if budget.covers(pod)), key=str)

    @cached_property
    def _by_node(self) -> dict[str, list[Pod]]:
        found: dict[str, list[Pod]] = {}
        for pod in self.pods:
            found.setdefault(pod.node, []).append(pod)
        return found

    @cached_property
    def _by_label(self) -> dict[tuple[str, tuple[str, str] | None], list[Budget]]:
        """Budgets by their namespace and one label that they require."""
        found: dict[tuple[str, tuple[str, str] | None], list[Budget]] = {}
        for budget in self.budgets:
            label = next(iter((budget.selector.get("matchLabels") or {}).items()), None)
            found.setdefault((budget.namespace, label), []).append(budget)
        return found


def selects(selector: Mapping[str, Any], labels: Mapping[str, str]) -> bool:
    """Returns whether a label selector matches. An unknown operator matches, so that its budget is respected."""
    if any(labels.get(key) != value for key, value in (selector.get("matchLabels") or {}).items()):
        return False
    return all(_meets(each, labels) for each in selector.get("matchExpressions") or ())


def _meets(expression: Mapping[str, Any], labels: Mapping[str, str]) -> bool:
    key, values = expression.get("key", ""), expression.get("values") or ()
    match expression.get("operator"):
        case "In":
            return labels.get(key) in values
        case "NotIn":
            return labels.get(key) not in values
        case "Exists":
            return key in labels
        case "DoesNotExist":
            return key not in labels
    return True
