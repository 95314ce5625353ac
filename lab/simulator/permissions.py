"""Who may call what: bearer token → principal → roles → permissions.

`Bearer lab-<principal>` names the principal (`lab-viewer@example.com`,
`lab-serviceAccount:masters@p.iam.gserviceaccount.com`). Any other token, or none, is the `default` principal.
The file: `{"default": "owner@lab", "principals": {"viewer@example.com": ["roles/viewer"]},
"roles": {"roles/mine": ["compute.*.get"]}}`. A principal that isn't listed owns the project, except a service
account, which has nothing but what a resource's own policy gives it. `"host"` has the roles in the Shared VPC host
project, like `"principals"`; a principal that is listed in neither owns both.
"""

from __future__ import annotations

import json
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from ha_masters.lab.simulator.roles import BY_THE_BUCKET, LACKING, ROLES

OWNER = "owner@lab"
WORKLOADS = ("serviceAccount:", "principal://")
"""Principals that have only what policies grant them: service accounts, and those of workload identity pools."""
_VERBS = {
    "insert": "create",
    "aggregatedList": "list",
    "patch": "update",
    "getFromFamily": "get",
    "wait": "get",
    "getHealth": "get",
    "listInstances": "list",
    "listAttestationRules": "getAttestationRules",
    "compose": "create",
    "rewrite": "create",
    "copy": "create",
}
_EXACT = {
    "compute.instanceGroups.addInstances": "compute.instanceGroups.update",
    "compute.instanceGroups.removeInstances": "compute.instanceGroups.update",
    "compute.instanceGroups.setNamedPorts": "compute.instanceGroups.update",
    **dict.fromkeys(
        (
            f"compute.instanceGroupManagers.{verb}"
            for verb in (
                "resize",
                "createInstances",
                "deleteInstances",
                "abandonInstances",
                "applyUpdatesToInstances",
                "setInstanceTemplate",
            )
        ),
        "compute.instanceGroupManagers.update",
    ),
    "compute.instanceGroupManagers.listManagedInstances": "compute.instanceGroupManagers.get",
    "compute.targetPools.setBackup": "compute.targetPools.update",
    "compute.projects.getXpnHost": "compute.projects.get",
    "compute.projects.setCommonInstanceMetadata": "compute.projects.setCommonInstanceMetadata",
    "secretmanager.projects.secrets.addVersion": "secretmanager.versions.add",
    "cloudkms.projects.locations.keyRings.cryptoKeys.encrypt": "cloudkms.cryptoKeyVersions.useToEncrypt",
    "cloudkms.projects.locations.keyRings.cryptoKeys.decrypt": "cloudkms.cryptoKeyVersions.useToDecrypt",
    "cloudkms.projects.locations.keyRings.cryptoKeys.updatePrimaryVersion": "cloudkms.cryptoKeys.update",
    "dns.changes.create": "dns.changes.create",
    "logging.entries.write": "logging.logEntries.create",
    "logging.entries.list": "logging.logEntries.list",
    "serviceusage.services.batchGet": "serviceusage.services.get",
    "orgpolicy.projects.policies.getEffectivePolicy": "orgpolicy.policy.get",
    "iamcredentials.projects.serviceAccounts.generateAccessToken": "iam.serviceAccounts.getAccessToken",
}
_WORKLOAD_POOLS = "iam.projects.locations.workloadIdentityPools"
_SERVICES = {"cloudresourcemanager": "resourcemanager"}
_RENAMED = {
    "regionDisks": "disks",
    "regionHealthChecks": "regionHealthChecks",
    "regionInstanceTemplates": "instanceTemplates",
    "zoneOperations": "zoneOperations",
    "imageFamilyViews": "images",
}


def permission_of(method_id: str) -> str:
    """`compute.instances.insert` → `compute.instances.create`; nested names lose `projects` and `locations`."""
    if method_id in _EXACT:
        return _EXACT[method_id]
    parts = method_id.split(".")
    service, middle, verb = _SERVICES.get(parts[0], parts[0]), parts[1:-1], parts[-1]
    collection = _RENAMED.get(middle[-1], middle[-1]) if middle else ""
    if method_id.startswith(_WORKLOAD_POOLS):
        collection = "workloadIdentityPoolProviders" if "providers" in middle else "workloadIdentityPools"
        return f"iam.googleapis.com/{collection}.{_VERBS.get(verb, verb)}"
    return ".".join(p for p in (service, collection, _VERBS.get(verb, verb)) if p)


class Permissions:
    def __init__(self, config: dict[str, Any] | None = None) -> None:
        config = config or {}
        unknown = set(config) - {"default", "principals", "roles", "host"}
        if unknown:
            raise ValueError(f"permissions have no field {', '.join(sorted(unknown))}")
        self.default: str = config.get("default", OWNER)
        self.principals: dict[str, list[str]] = config.get("principals", {})
        self.host: dict[str, list[str]] = config.get("host", {})
        self.roles = ROLES | config.get("roles", {})

    @classmethod
    def read(cls, path: str | Path) -> Permissions:
        return cls(json.loads(Path(path).read_text()))

    def principal(self, authorization: str | None) -> str:
        token = (authorization or "").removeprefix("Bearer ").strip()
        return token.removeprefix("lab-") if token.startswith("lab-") else self.default

    def allows(self, principal: str, permission: str) -> bool:
        """By the project's roles; a resource's own policy isn't looked at here."""
        if principal not in self.principals:
            return not principal.startswith(WORKLOADS)
        return any(self._has(role, permission) for role in self.principals[principal])

    def allows_in_host(self, principal: str, permission: str) -> bool:
        if principal not in self.host:
            return principal not in self.principals and not principal.startswith("serviceAccount:")
        return any(self._has(role, permission) for role in self.host[principal])

    def has_on_project(self, principal: str, permission: str) -> bool:
        """What the project's `testIamPermissions` says, which is less than `allows` for those with a basic role."""
        if any(fnmatchcase(permission, pattern) for pattern in BY_THE_BUCKET):
            roles = set(self.principals.get(principal, ())) - {"roles/owner", "roles/editor"}
            return any(self._has(role, permission) for role in roles)
        return self.allows(principal, permission)

    def _has(self, role: str, permission: str) -> bool:
        return any(fnmatchcase(permission, pattern) for pattern in self.roles.get(role, ())) and not any(
            fnmatchcase(permission, pattern) for pattern in LACKING.get(role, ())
        )
