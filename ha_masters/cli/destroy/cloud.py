"""Finds and deletes single resources in Google Cloud, by their inputs. Pulumi deletes only what its state has."""

from __future__ import annotations

from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from ha_masters.cli.adopt.google import Found, Inventory
from ha_masters.cli.adopt.provider_id import UNKNOWN, ProviderId, identify
from ha_masters.cli.destroy.scope import Resource
from ha_masters.google.side_by_side import explanation
from ha_masters.google.transport import Google

PROJECT_GRANT = "gcp:projects/iAMMember:IAMMember"
BUCKET_GRANT = "gcp:storage/bucketIAMMember:BucketIAMMember"
KEY_GRANT = "gcp:kms/cryptoKeyIAMMember:CryptoKeyIAMMember"
GRANTS = frozenset({PROJECT_GRANT, BUCKET_GRANT, KEY_GRANT})
"""Members of IAM policies that can outlive the cluster."""

_PARTS = frozenset(
    {
        "gcp:compute/diskResourcePolicyAttachment:DiskResourcePolicyAttachment",
        "gcp:compute/instanceGroupMembership:InstanceGroupMembership",
        "gcp:compute/routerNat:RouterNat",
    }
)
"""These are deleted with the resource that contains them."""

_POLICY_VERSION = 3  # The one with conditions.


def identity_of(resource: Resource, project: str) -> ProviderId | None:
    """Returns None unless it is a resource with a path of its own in Google Cloud, and its name is known."""
    if resource["type"] in _PARTS:
        return None
    return identify(resource["type"], resource.get("inputs") or {}, project)


class Cloud:
    """The resources of one project. Every method raises OSError."""

    def __init__(self, google: Google, project: str) -> None:
        self._google, self._project, self._inventory = google, project, Inventory(google)

    def find(self, resource: Resource) -> Found | None:
        """Returns None if it doesn't exist, or is only a part of another resource."""
        if resource["type"] in GRANTS:
            policy = None if UNKNOWN in str(resource["inputs"]) else self._policy(resource)
            return Found(None) if policy and _without(policy, resource) != policy else None
        identity = identity_of(resource, self._project)
        return self._inventory.find(identity) if identity else None

    def delete(self, resource: Resource) -> str:
        """Requests the deletion of a resource that `find` has found, without waiting for it. Returns Google's reason if it
        isn't possible yet, as while the resource is still being created.
        """
        if identity := identity_of(resource, self._project):
            reply = self._google.send("DELETE", self._google.url(identity.service, identity.path))
        else:
            policy, url = _without(self._policy(resource) or {}, resource), self._holder(resource)
            if resource["type"] == BUCKET_GRANT:
                reply = self._google.send("PUT", f"{url}/iam", json=policy)
            else:
                reply = self._google.send("POST", f"{url}:setIamPolicy", json={"policy": policy})
        if reply.status_code in (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN):
            reply.raise_for_status()
        return "" if reply.ok else explanation(reply) or reply.reason

    def _policy(self, grant: Resource) -> dict[str, Any] | None:
        url, version = self._holder(grant), str(_POLICY_VERSION)
        if grant["type"] == BUCKET_GRANT:
            return self._google.found(f"{url}/iam", {"optionsRequestedPolicyVersion": version})
        if grant["type"] == KEY_GRANT:
            return self._google.found(f"{url}:getIamPolicy", {"options.requestedPolicyVersion": version})
        return self._google.post(
            f"{url}:getIamPolicy", {"options": {"requestedPolicyVersion": _POLICY_VERSION}}
        )

    def _holder(self, grant: Resource) -> str:
        inputs = grant["inputs"]
        if grant["type"] == BUCKET_GRANT:
            return self._google.url("storage", f"b/{inputs['bucket']}")
        if grant["type"] == KEY_GRANT:
            return self._google.url("kms", inputs["cryptoKeyId"])
        return self._google.url("resource_manager", f"projects/{inputs['project']}")


def _without(policy: Mapping[str, Any], grant: Resource) -> dict[str, Any]:
    """Returns the policy without that grant. It keeps the etag, so that a concurrent change isn't overwritten."""
    asked = grant["inputs"]

    def key(binding: Mapping[str, Any]) -> tuple[str, str | None]:
        return binding["role"], (binding.get("condition") or {}).get("expression")

    kept = []
    for binding in policy.get("bindings") or ():
        if key(binding) != key(asked):
            kept.append(binding)
        elif members := [each for each in binding["members"] if each != asked["member"]]:
            kept.append({**binding, "members": members})
    return {**policy, "bindings": kept} if "bindings" in policy else dict(policy)
