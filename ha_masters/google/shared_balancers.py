"""Load balancers of Services in a Shared VPC, found by their forwarding rules.

There the cloud controller manager may lack the right to create firewall rules, and then only reports an event. A forwarding
rule names its Service and not its cluster, so its backends show whose it is.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ha_masters.google.balancer import Balancer
from ha_masters.google.compute import Compute
from ha_masters.google.references import last_name, resource_path


def balancers(compute: Compute, project: str, network_project: str, tag: str) -> list[Balancer]:
    """Returns the load balancers in `project` for the workers with the network tag `tag`. Raises OSError."""
    found = compute.balancers(network_project, tag)
    if network_project == project:
        return found
    instances = compute.everywhere(project, "instances")
    workers = {each["name"] for each in instances if tag in (each.get("tags") or {}).get("items", ())}
    for rule in compute.everywhere(project, "forwardingRules"):
        if (balancer := Balancer.of(rule)).service and not workers.isdisjoint(_backends(compute, rule)):
            found.append(balancer)
    return sorted(found)


def _backends(compute: Compute, rule: Mapping[str, Any]) -> Iterator[str]:
    """Yields the names of the instances behind a forwarding rule."""
    path = resource_path(rule.get("backendService") or rule.get("target"))
    if "/targetPools/" in path:
        yield from map(last_name, (compute.document(path) or {}).get("instances") or ())
    elif "/backendServices/" in path:
        for group in compute.backend_groups(path) or ():
            if "/instanceGroups/" in group:
                yield from compute.group_members(group)
