"""Finds and deletes what a self-test leaves outside Pulumi's state: its Service's load balancer, its volume's disk, and
scheduled snapshots.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from typing import Any, Final

from ha_masters.config.resource_names import Names
from ha_masters.google import balancer, volumes
from ha_masters.google.references import last_name, resource_path
from ha_masters.google.transport import Google

Doc = Mapping[str, Any]

REGIONAL: Final = ("forwardingRules", "targetPools", "addresses", "disks")
GLOBAL: Final = ("httpHealthChecks", "firewalls", "snapshots")

_BALANCER: Final = re.compile(r"a[0-9a-f]{31}")
"""The name of a Service's load balancer, which all its parts contain: `DefaultLoadBalancerName` in k8s.io/cloud-provider."""


def service_of(cluster: str) -> tuple[str, str]:
    """Returns the namespace and name of the self-test's Service."""
    return "kube-system", cluster


def own(names: Names, listed: Mapping[str, Sequence[Doc]]) -> list[tuple[str, Doc]]:
    """Returns kind and document of each of the self-test's. `listed` are the project's resources, by kind. Pure."""
    service = "/".join(service_of(names.cluster))
    rules = {each.rule for each in balancer.aimed_at(listed["firewalls"], names.worker_tag)}
    described = (
        each for docs in listed.values() for each in docs if balancer.Balancer.of(each).service == service
    )
    balancers = {
        found for name in (*rules, *(each["name"] for each in described)) for found in _BALANCER.findall(name)
    }

    def is_own(kind: str, doc: Doc) -> bool:
        if kind == "disks":
            return (doc.get("labels") or {}).get(volumes.LABEL) == names.cluster
        if kind == "snapshots":
            return bool(doc.get("autoCreated")) and last_name(doc.get("sourceDisk")).startswith(
                f"{names.cluster}-"
            )
        return doc["name"] in (rules if kind == "firewalls" else balancers)

    return [(kind, doc) for kind, docs in listed.items() for doc in docs if is_own(kind, doc)]


def find(google: Google, names: Names) -> list[tuple[str, Doc]]:
    """Raises OSError."""
    project = f"projects/{names.project}"
    listed = {
        kind: list(google.items_anywhere(google.url("compute", f"{project}/aggregated/{kind}"), kind))
        for kind in REGIONAL
    } | {kind: list(google.items(google.url("compute", f"{project}/global/{kind}"))) for kind in GLOBAL}
    return own(names, listed)


def request_deletion(google: Google, found: Iterable[tuple[str, Doc]]) -> None:
    """Doesn't wait, and ignores refusals such as "in use": call it again with what is still found. Firewall rules go last,
    because only they link a health check to the cluster.
    """
    found = list(found)
    others = any(kind not in ("firewalls", "disks", "snapshots") for kind, _ in found)
    for kind, doc in found:
        with suppress(OSError):
            if kind == "disks" and doc.get("users"):
                _detach(google, doc)
            elif kind != "firewalls" or not others:
                google.send("DELETE", _url(google, doc["selfLink"]))


def _detach(google: Google, disk: Doc) -> None:
    for user in disk["users"]:
        for attached in (google.found(_url(google, user)) or {}).get("disks", ()):
            if last_name(attached.get("source")) == disk["name"]:
                device = {"deviceName": attached["deviceName"]}
                google.send("POST", f"{_url(google, user)}/detachDisk", params=device)


def _url(google: Google, link: str) -> str:
    return google.url("compute", resource_path(link))
