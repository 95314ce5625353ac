"""Converts Nodes, pods and disruption budgets from the API's objects for the planner of pools. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import datetime
from typing import Any, Final

from ha_masters.node.contract import cloud_controller
from ha_masters.node.contract.placement import Host
from ha_masters.node.planner.pools.ledger import Workload
from ha_masters.node.planner.pools.seen import Budget, Node, Pod

DRAINING: Final = "ha-masters.dev/draining-since"
"""An annotation of Nodes that this program has cordoned: the time, in seconds since 1970."""

CORDONED_BEFORE: Final = "ha-masters.dev/cordoned-before"
"""The same for Nodes that somebody else had cordoned before."""

EXCLUDED: Final = "ha-masters.dev/excluded-since"
"""The same for Nodes that it has taken out of load balancers."""

MIRROR: Final = "kubernetes.io/config.mirror"
"""An annotation of the API's copy of a static pod: https://kubernetes.io/docs/reference/labels-annotations-taints/."""

READY: Final = "Ready"
CORDONED: Final = "SchedulingDisabled"
"""In the column Status of a table: `printNode` of kubernetes/kubernetes, pkg/printers/internalversion/printers.go."""

NAME: Final = re.compile(r"[a-z0-9][-a-z0-9.]{0,252}")
"""The API doesn't validate a pod's references to its owner or its claims. Only names like this are looked up."""

COUNTING: Final = {"ReplicaSet": "apps/v1", "StatefulSet": "apps/v1", "ReplicationController": "v1"}
"""Kinds of controllers whose status counts their ready pods. Operators may have kinds of the same name."""

_API_VERSION: Final = re.compile(rf"({NAME.pattern}/)?[a-z0-9]{{1,63}}")
_OVER = ("Succeeded", "Failed")
_OF_DISKS: Final = frozenset({"persistentVolumeClaim", "ephemeral"})
"""Types of volumes that may need a disk."""

Object = Mapping[str, Any]


def node_of_row(row: Mapping[str, str]) -> Node:
    """Converts a row of a table. It doesn't contain since when a node is drained. Raises KeyError for another table."""
    said = row["Status"].split(",")
    return Node(row["Name"], READY in said, CORDONED in said)


def node_of(document: Object) -> Node:
    metadata, spec = document["metadata"], document.get("spec") or {}
    notes = metadata.get("annotations") or {}
    always = 0.0 if cloud_controller.EXCLUDED in (metadata.get("labels") or {}) else None
    return Node(
        str(metadata["name"]),
        _is_ready(document.get("status") or {}),
        bool(spec.get("unschedulable")),
        _time(notes, DRAINING),
        mounts=bool((document.get("status") or {}).get("volumesInUse")),
        excluded_since=_time(notes, EXCLUDED) or always,
        cordoned_before=CORDONED_BEFORE in notes,
        host=Host.of_node(document),
    )


def _time(notes: Mapping[str, Any], key: str) -> float | None:
    said = str(notes.get(key, ""))
    return float(said) if said.isascii() and said.isdigit() else None


def pod_of(document: Object) -> Pod:
    """Converts a pod. A drain keeps pods of DaemonSets, because they would be created again at once, and copies of static
    pods, which the API can't stop.
    """
    metadata, spec = document["metadata"], document.get("spec") or {}
    status = document.get("status") or {}
    owner = next((each for each in metadata.get("ownerReferences") or () if each.get("controller")), None)
    kind = owner.get("kind") if owner else None
    kept = kind == "DaemonSet" or MIRROR in (metadata.get("annotations") or {})
    return Pod(
        str(metadata.get("namespace", "")),
        str(metadata["name"]),
        str(spec.get("nodeName", "")),
        {str(key): str(value) for key, value in (metadata.get("labels") or {}).items()},
        kept=kept,
        managed=owner is not None,
        ending=bool(metadata.get("deletionTimestamp")),
        over=status.get("phase") in _OVER,
        uid=str(metadata.get("uid", "")),
        pending=status.get("phase") == "Pending",
        ready=_is_ready(status),
        stores=any(_OF_DISKS & each.keys() for each in spec.get("volumes") or ()),
        created=_created(metadata),
        workload=_workload(metadata, owner) if owner and not kept and _lasts(spec) else None,
    )


def _lasts(spec: Object) -> bool:
    """Pods of Jobs and the like run to completion. A negative priority marks a placeholder, which is meant to give way."""
    return spec.get("restartPolicy", "Always") == "Always" and int(spec.get("priority") or 0) >= 0


def _workload(metadata: Object, owner: Object) -> Workload | None:
    """A Deployment names its ReplicaSets after itself and the hash in the pods' label."""
    name, digest = str(owner.get("name", "")), (metadata.get("labels") or {}).get("pod-template-hash")
    known_as = name.removesuffix(f"-{digest}") if digest else name
    kind, version = str(owner.get("kind", ""))[:63], str(owner.get("apiVersion", ""))
    own = version != COUNTING.get(kind) and _API_VERSION.fullmatch(version)
    found = Workload(str(metadata.get("namespace", "")), kind, name, known_as, version if own else "")
    return found if NAME.fullmatch(name) else None


def budget_of(document: Object) -> Budget:
    """Converts a budget. The caller leaves out those without a selector, because they apply to no pod."""
    metadata, status = document["metadata"], document.get("status") or {}
    spec = document.get("spec") or {}
    desired = int(status.get("desiredHealthy") or 0)
    return Budget(
        str(metadata.get("namespace", "")),
        str(metadata["name"]),
        spec.get("selector") or {},
        int(status.get("disruptionsAllowed") or 0),
        lets_ill_go=spec.get("unhealthyPodEvictionPolicy") == "AlwaysAllow"
        or int(status.get("currentHealthy") or 0) >= desired > 0,
    )


def _is_ready(status: Object) -> bool:
    conditions = status.get("conditions") or ()
    return any(each.get("type") == "Ready" and each.get("status") == "True" for each in conditions)


def _created(metadata: Object) -> float:
    said = str(metadata.get("creationTimestamp") or "")
    return datetime.fromisoformat(said).timestamp() if said else 0.0
