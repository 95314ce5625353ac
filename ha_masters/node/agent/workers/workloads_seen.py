"""Reads the controllers of evicted pods, and why their new pods aren't ready."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from itertools import islice
from typing import Final
from urllib.parse import urlencode

from ha_masters.node.agent.kubernetes.apiserver_client import ApiserverClient
from ha_masters.node.agent.workers.kubernetes_seen import pod_of
from ha_masters.node.host.rest import Object
from ha_masters.node.host.web import WebError
from ha_masters.node.planner.pools.ledger import Workload
from ha_masters.node.planner.pools.seen import Replicas

PATHS: Final = {
    "ReplicaSet": "/apis/apps/v1/namespaces/{}/replicasets/{}",
    "StatefulSet": "/apis/apps/v1/namespaces/{}/statefulsets/{}",
    "ReplicationController": "/api/v1/namespaces/{}/replicationcontrollers/{}",
}
"""Controllers that count their ready pods. Those of others are counted here."""

MOST_PODS: Final = 100
"""Pods that are searched for a reason, in each phase."""


def read(workloads: Mapping[Workload, bool], client: ApiserverClient) -> dict[Workload, Replicas]:
    """`workloads` says of each whether it is overdue. The first of those that lacks pods gets a reason."""
    found = count([each for each in workloads if not _path(each)], client)
    explained = False
    for workload in sorted(workloads.keys() - found.keys()):
        document = client.get(_path(workload)) or {}
        spec, status = document.get("spec") or {}, document.get("status") or {}
        wanted, ready = _replicas(document), int(status.get("readyReplicas") or 0)
        reason = ""
        if workloads[workload] and ready < wanted and not explained:
            reason, explained = _refused(status) or _of_pods(workload, spec, client), True
        found[workload] = Replicas(
            wanted, ready, _coupled((spec.get("template") or {}).get("spec") or {}), reason
        )
    return found


def count(workloads: Collection[Workload], client: ApiserverClient) -> dict[Workload, Replicas]:
    """Counts the pods themselves, which needs no controller's status. Pods can't be selected by their controller, so this
    lists each namespace.
    """
    found = dict.fromkeys(workloads, Replicas(exact=False))
    for namespace in sorted({each.namespace for each in workloads}):
        for document in client.items(f"/api/v1/namespaces/{namespace}/pods", page=MOST_PODS):
            pod = pod_of(document)
            if pod.serves and not pod.ending and (before := found.get(pod.serves)):
                reason = (
                    "" if pod.ready else f"pod {pod.name} {_unready(document.get('status') or {}, pod.node)}"
                )
                found[pod.serves] = Replicas(
                    before.wanted + 1,
                    before.ready + pod.ready,
                    before.coupled or _coupled(document["spec"]),
                    before.reason or reason,
                    exact=False,
                    scheduled=before.scheduled + bool(pod.node),
                )
    for workload, counted in found.items():
        if (wanted := _wanted(workload, counted.wanted, client)) is not None:
            found[workload] = replace(counted, wanted=wanted, exact=True)
    return found


def _path(workload: Workload) -> str:
    path = "" if workload.api_version else PATHS.get(workload.kind, "")
    return path.format(workload.namespace, workload.name)


def _wanted(workload: Workload, pods: int, client: ApiserverClient) -> int | None:
    """Returns the controller's number of replicas: 0 if it is deleted, and None if it has no scale subresource."""
    if path := _path(workload):
        return _replicas(client.get(path))
    named = {"name": workload.name, "namespace": workload.namespace}
    try:
        path = client.path(
            {"apiVersion": workload.api_version or "v1", "kind": workload.kind, "metadata": named}
        )
        scale = client.get(f"{path}/scale")
        return _replicas(scale) if scale or not client.get(path) else None
    except KeyError:  # The API doesn't serve the kind, or no longer does.
        return None if pods else 0
    except WebError:  # Its conversion webhook may be among the evicted pods.
        return None


def _replicas(document: Object | None) -> int:
    return int(((document or {}).get("spec") or {}).get("replicas") or 0)


def _coupled(pod: Object) -> bool:
    affinity = (pod.get("affinity") or {}).get("podAffinity") or {}
    spreads = (each.get("whenUnsatisfiable") for each in pod.get("topologySpreadConstraints") or ())
    return "DoNotSchedule" in spreads or bool(affinity.get("requiredDuringSchedulingIgnoredDuringExecution"))


def _refused(status: Object) -> str:
    """Returns why the controller can't create pods, such as a quota or a webhook."""
    return str(_condition(status, "ReplicaFailure", "True").get("message", ""))


def _of_pods(workload: Workload, spec: Object, client: ApiserverClient) -> str:
    selector = spec.get("selector") or {}
    labels = selector if workload.kind == "ReplicationController" else selector.get("matchLabels") or {}
    for phase in ("Pending", "Running"):
        query = {"labelSelector": ",".join(f"{key}={value}" for key, value in labels.items())}
        query["fieldSelector"] = f"status.phase={phase}"
        path = f"/api/v1/namespaces/{workload.namespace}/pods?{urlencode(query)}"
        for document in islice(client.items(path, page=MOST_PODS), MOST_PODS):
            pod = pod_of(document)
            if pod.workload == workload and not pod.ready and not pod.ending:
                return f"pod {pod.name} {_unready(document.get('status') or {}, pod.node)}"
    return ""


def _unready(status: Object, node: str) -> str:
    if unscheduled := _condition(status, "PodScheduled", "False"):
        return f"can't be scheduled: {unscheduled.get('message') or unscheduled.get('reason')}"
    for container in (*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())):
        if waiting := (container.get("state") or {}).get("waiting"):
            return f"is in {waiting.get('reason')} on {node}"
    return f"isn't ready on {node}" if node else "isn't scheduled yet"


def _condition(status: Object, kind: str, value: str) -> Object:
    conditions = status.get("conditions") or ()
    return next((each for each in conditions if (each.get("type"), each.get("status")) == (kind, value)), {})
