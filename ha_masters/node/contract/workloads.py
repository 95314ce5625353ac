"""`workloads.json`, kind `Workloads`: what runs on the workers, for previews that have no access to the API.

The machine with etcd's leader writes it while there are pools. It holds names, scheduling constraints and requests, and no
other part of any object. Its size is bounded: `omitted` counts the entries that didn't fit.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final, Self

from ha_masters.node.contract.fields import FormatError, decode, encode
from ha_masters.node.contract.needs import Constraint, Needs, Requirement, Toleration
from ha_masters.node.contract.placement import Host, Taint

LARGEST_BYTES: Final = 256 * 1024
RENEWED_SECONDS: Final = 600.0
"""The object is written again after this time even if nothing has changed, so its age shows a leader that has stopped."""


def place(pool: str, zone: str) -> str:
    """Names the nodes of a pool in one zone. Nodes of no pool, such as masters, have an empty `pool`."""
    return f"{pool}/{zone}"


@dataclass(frozen=True, slots=True)
class NodeGroup:
    """The nodes of a place. `host` has what is true of them all: a label on which they differ is unknown."""

    count: int
    host: Host


@dataclass(frozen=True, slots=True)
class Workload:
    """The running pods of one owner that have equal needs. `name` is `namespace/name`; `pods` counts them by place.
    `protected`: a rollout stops if they have no other node. A local volume that no pod uses has an entry too.
    """

    name: str
    needs: Needs
    pods: Mapping[str, int]
    protected: bool = True


@dataclass(frozen=True, slots=True)
class Budget:
    """A PodDisruptionBudget that allows no disruption, and the places of its pods."""

    name: str
    places: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Webhook:
    """An admission webhook with `failurePolicy: Fail`: the workloads behind its Service, and on how many nodes they run."""

    name: str
    workloads: tuple[str, ...]
    places: tuple[str, ...]
    nodes: int


@dataclass(frozen=True, slots=True)
class Policy:
    """A NetworkPolicy: how many pods on workers it selects, their first owners, and the fail-closed webhooks among them."""

    name: str
    directions: tuple[str, ...]
    pods: int = 0
    workloads: tuple[str, ...] = ()
    webhooks: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Workloads:
    """`nodes` is by place. `taken` is in seconds since 1970."""

    nodes: Mapping[str, NodeGroup]
    workloads: tuple[Workload, ...] = ()
    budgets: tuple[Budget, ...] = ()
    webhooks: tuple[Webhook, ...] = ()
    omitted: int = 0
    taken: int = 0
    policies: tuple[Policy, ...] = ()

    def bounded(self) -> Self:
        """Leaves out the last entries until the object fits. What follows from the others is still certain."""
        lists = (self.workloads, self.budgets, self.webhooks, self.policies)
        found, keep = self, max(map(len, lists))
        while keep and len(found.to_json()) > LARGEST_BYTES:
            keep = keep * 3 // 4
            found = replace(
                self,
                workloads=self.workloads[:keep],
                budgets=self.budgets[:keep],
                webhooks=self.webhooks[:keep],
                policies=self.policies[:keep],
                omitted=sum(max(0, len(each) - keep) for each in lists),
            )
        return found

    def to_json(self) -> str:
        """Many workloads have equal needs, so these are listed once, and named by their position."""
        needs = {each: at for at, each in enumerate(dict.fromkeys(one.needs for one in self.workloads))}
        fields = {
            "taken": self.taken,
            "omitted": self.omitted,
            "nodes": {name: _of_group(group) for name, group in self.nodes.items()},
            "needs": [[n.constraints, n.tolerations, n.cpu_millis, n.memory_bytes] for n in needs],
            "workloads": [[w.name, needs[w.needs], w.pods, w.protected] for w in self.workloads],
            "budgets": [[each.name, each.places] for each in self.budgets],
            "webhooks": [[each.name, each.workloads, each.places, each.nodes] for each in self.webhooks],
            "policies": [[p.name, p.directions, p.pods, p.workloads, p.webhooks] for p in self.policies],
        }
        return encode("Workloads", fields)

    @classmethod
    def parse(cls, text: str | bytes) -> Self:
        """Ignores what a later release adds. Raises FormatError."""
        said = decode(text, "Workloads").rest()
        try:
            needs = [_needs(*each[:4]) for each in said["needs"]]
            return cls(
                {name: _group(name, each) for name, each in said["nodes"].items()},
                tuple(Workload(e[0], needs[e[1]], dict(e[2]), all(e[3:4])) for e in said["workloads"]),
                tuple(Budget(name, tuple(places)) for name, places, *_ in said["budgets"]),
                tuple(Webhook(e[0], tuple(e[1]), tuple(e[2]), int(e[3])) for e in said["webhooks"]),
                int(said["omitted"]),
                int(said["taken"]),
                tuple(
                    Policy(e[0], tuple(e[1]), int(e[2]), tuple(e[3]), tuple(e[4]))
                    for e in said.get("policies", ())
                ),
            )
        except (LookupError, TypeError, ValueError, AttributeError) as error:
            raise FormatError(f"Workloads has an unexpected shape ({error!r})") from None


def _of_group(group: NodeGroup) -> dict[str, Any]:
    host = group.host
    return {
        "count": group.count,
        "labels": dict(host.labels),
        "varying": sorted(host.unknown),
        "taints": host.taints,
        "cpuMillis": host.cpu_millis,
        "memoryBytes": host.memory_bytes,
    }


def _group(name: str, said: Mapping[str, Any]) -> NodeGroup:
    taints = tuple(Taint(*each) for each in said["taints"])
    sizes = said["cpuMillis"], said["memoryBytes"]
    return NodeGroup(said["count"], Host(name, said["labels"], taints, *sizes, frozenset(said["varying"])))


def _needs(constraints: list[Any], tolerations: list[Any], cpu_millis: int, memory_bytes: int) -> Needs:
    def term(given: list[Any]) -> tuple[Requirement, ...]:
        return tuple(Requirement(key, operator, tuple(values)) for key, operator, values in given)

    return Needs(
        tuple(Constraint(source, tuple(map(term, terms))) for source, terms in constraints),
        tuple(Toleration(*each) for each in tolerations),
        cpu_millis,
        memory_bytes,
    )
