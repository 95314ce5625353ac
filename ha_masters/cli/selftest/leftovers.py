"""Lists what a cluster has left in its project, by Google's own lists instead of the Pulumi state. It only reads."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import partial
from typing import Final

from ha_masters.cli.selftest import sweep
from ha_masters.config.resource_names import Names
from ha_masters.google.bucket import Bucket
from ha_masters.google.references import last_name
from ha_masters.google.transport import Google

IN_ZONES_AND_REGIONS: Final = (
    "addresses",
    "backendServices",
    "disks",
    "forwardingRules",
    "healthChecks",
    "instanceGroupManagers",
    "instanceGroups",
    "instanceTemplates",
    "instances",
    "resourcePolicies",
    "routers",
    "subnetworks",
    "targetInstances",
)
GLOBAL: Final = ("firewalls", "networks", "snapshots")


@dataclass(frozen=True, slots=True)
class Leftovers:
    """`found` has kind and name of each. `unchecked` are the kinds that couldn't be listed, with the reason."""

    found: tuple[str, ...] = ()
    unchecked: tuple[str, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.found or self.unchecked)


def leftovers(google: Google, names: Names) -> Leftovers:
    """A self-test's name is random, so whatever contains it is the cluster's. Role IDs have it with underscores."""
    found: list[str] = []
    unchecked: list[str] = []
    for kind, listing in _lists(google, names).items():
        try:
            found += [f"{kind} {name}" for name in listing() if names.cluster in name.replace("_", "-")]
        except OSError as error:
            unchecked.append(f"{kind}: {error}")
    try:
        unnamed = [(kind, doc) for kind, doc in sweep.find(google, names) if names.cluster not in doc["name"]]
        found += [f"{kind} {doc['name']}" for kind, doc in unnamed]
    except OSError as error:
        unchecked.append(f"load balancers, volumes and snapshots: {error}")
    return Leftovers(tuple(found), tuple(unchecked))


def _lists(google: Google, names: Names) -> dict[str, Callable[[], Iterable[str]]]:
    project = f"projects/{names.project}"

    def anywhere(kind: str) -> Iterable[str]:
        items = google.items_anywhere(google.url("compute", f"{project}/aggregated/{kind}"), kind)
        return (
            f"{last_name(each.get('zone') or each.get('region')) or 'global'}/{each['name']}"
            for each in items
        )

    def listed(service: str, path: str, key: str) -> Iterable[str]:
        """Deleted roles, which Google keeps for a week, aren't listed."""
        return (
            last_name(each["name"])
            for each in google.items(google.url(service, f"{project}/{path}"), key=key)
        )

    def bindings() -> Iterable[str]:
        url = google.url("resource_manager", f"{project}:getIamPolicy")
        policy = google.post(url, {"options": {"requestedPolicyVersion": 3}})
        return (
            f"{each['role']} of {member}" for each in policy.get("bindings", ()) for member in each["members"]
        )

    return {
        **{kind: partial(anywhere, kind) for kind in IN_ZONES_AND_REGIONS},
        **{kind: partial(listed, "compute", f"global/{kind}", "items") for kind in GLOBAL},
        "buckets": lambda: [names.bucket] if Bucket(google, names.bucket).is_there() else [],
        "secrets": partial(listed, "secret_manager", "secrets", "secrets"),
        "serviceAccounts": partial(listed, "iam", "serviceAccounts", "accounts"),
        "roles": partial(listed, "iam", "roles", "roles"),
        "IAM bindings": bindings,
    }
