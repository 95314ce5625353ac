"""Finds admission webhooks that can lock the cluster out: they fail closed, on requests that their own pods need to start.

It only reads. Requests are matched as the API server matches them (k8s.io/apiserver,
pkg/admission/plugin/webhook/predicates), except that `matchConditions` aren't evaluated.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache
from typing import Final
from urllib.parse import quote

from ha_masters.node.contract.webhooks import NODES, OWN_PODS, SYSTEM, ClosedWebhook
from ha_masters.node.host.rest import Object
from ha_masters.node.planner.pools.seen import selects

STALE_LEASE: Final = timedelta(minutes=2)
"""A kubelet renews its Lease every 10 s."""

_KINDS: Final = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
_LEASES: Final = "coordination.k8s.io"

Get = Callable[[str], Object | None]
"""Returns an object or a list of the API; None if there is none."""


@dataclass(frozen=True)
class _Request:
    group: str
    resource: str
    namespace: str = ""
    operations: tuple[str, ...] = ("CREATE", "UPDATE")
    labels: Mapping[str, str] = field(default_factory=dict)


def closed_webhooks(get: Get) -> tuple[ClosedWebhook, ...]:
    """Returns the fail-closed webhooks that pods serve, without `down`. Raises WebError or OSError."""
    return tuple(_closed(cache(get)))


def has_ready_pod(get: Get, service: str, now: datetime) -> bool:
    """Checks the Service `namespace/name`. An endpoint also needs a running kubelet, because the webhook may reject the very
    writes that would remove the endpoints of lost nodes.
    """
    namespace, name = service.split("/", 1)
    if _service(get, namespace, name) is None:
        return False
    path = f"/apis/discovery.k8s.io/v1/namespaces/{namespace}/endpointslices"
    return any(
        (endpoint.get("conditions") or {}).get("ready") is not False
        and ("nodeName" not in endpoint or _is_running(get, endpoint["nodeName"], now))
        for each in _items(get, f"{path}?labelSelector=kubernetes.io/service-name%3D{name}")
        for endpoint in each.get("endpoints") or ()
    )


def _service(get: Get, namespace: str, name: str) -> Object | None:
    """The API server accepts any text for these names in a webhook."""
    return get(f"/api/v1/namespaces/{quote(namespace, safe='')}/services/{quote(name, safe='')}")


def _is_running(get: Get, node: str, now: datetime) -> bool:
    lease = get(f"/apis/{_LEASES}/v1/namespaces/kube-node-lease/leases/{node}") or {}
    if renewed := (lease.get("spec") or {}).get("renewTime"):
        return now - datetime.fromisoformat(renewed) < STALE_LEASE
    return get(f"/api/v1/nodes/{node}") is not None


def _closed(get: Get) -> Iterator[ClosedWebhook]:
    for kind in _KINDS:
        for configuration in _items(get, f"/apis/admissionregistration.k8s.io/v1/{kind.lower()}s"):
            for webhook in configuration.get("webhooks") or ():
                if found := _described(get, kind, configuration["metadata"]["name"], webhook):
                    yield found


def _described(get: Get, kind: str, configuration: str, webhook: Object) -> ClosedWebhook | None:
    called = webhook["clientConfig"].get("service")
    if webhook.get("failurePolicy") == "Ignore" or not called:
        return None
    namespace, name = called["namespace"], called["name"]
    service = _service(get, namespace, name)
    selector = ((service or {}).get("spec") or {}).get("selector") or {}
    if service and not selector:  # Its endpoints aren't pods.
        return None
    covers = tuple(
        subject
        for subject, requests in _needed(namespace, selector).items()
        if any(_is_called(get, webhook, request) for request in requests)
    )
    conditional = bool(webhook.get("matchConditions"))
    return ClosedWebhook(kind, configuration, webhook["name"], f"{namespace}/{name}", covers, conditional)


def _needed(namespace: str, labels: Mapping[str, str]) -> dict[str, tuple[_Request, ...]]:
    """Returns the requests without which pods with `labels` don't come to serve in `namespace` on a new node."""
    return {
        NODES: (
            _Request("", "nodes"),
            _Request("", "nodes/status", operations=("UPDATE",)),
            _Request(_LEASES, "leases", "kube-node-lease"),
        ),
        # Leader elections, the node pools' ledger, kube-proxy and CoreDNS.
        SYSTEM: (
            _Request(_LEASES, "leases", "kube-system"),
            _Request("", "configmaps", "kube-system"),
            _Request("", "pods", "kube-system", ("CREATE",)),
        ),
        OWN_PODS: (
            _Request("", "pods", namespace, ("CREATE",), labels),
            _Request("discovery.k8s.io", "endpointslices", namespace),
        ),
    }


def _is_called(get: Get, webhook: Object, request: _Request) -> bool:
    if not any(_matches(rule, request) for rule in webhook.get("rules") or ()):
        return False
    if not selects(webhook.get("objectSelector") or {}, request.labels):
        return False
    if not request.namespace:  # A namespaceSelector exempts no cluster-scoped object.
        return True
    namespace = get(f"/api/v1/namespaces/{quote(request.namespace, safe='')}")
    labels = (namespace["metadata"].get("labels") or {}) if namespace else None
    return labels is not None and selects(webhook.get("namespaceSelector") or {}, labels)


def _matches(rule: Object, request: _Request) -> bool:
    def has(key: str, *values: str) -> bool:
        return not {"*", *values}.isdisjoint(rule.get(key) or ())

    resource, _, subresource = request.resource.partition("/")
    listed = (each.partition("/") for each in rule.get("resources") or ())
    return (
        rule.get("scope", "*") in ("*", "Namespaced" if request.namespace else "Cluster")
        and has("operations", *request.operations)
        and has("apiGroups", request.group)
        and has("apiVersions", "v1")
        and any(first in ("*", resource) and second in ("*", subresource) for first, _, second in listed)
    )


def _items(get: Get, path: str) -> list[Object]:
    return (get(path) or {}).get("items") or []
