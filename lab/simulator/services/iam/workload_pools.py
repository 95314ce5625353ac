"""Workload identity pools and their OIDC providers. A deleted one stays visible, and blocks its ID, for 30 days.

The rules are from the descriptions in IAM's discovery document. Operations are done in their first reply. Providers need
uploaded keys and have no conditions, and their attribute mappings only select claims; anything else answers 501.
"""

from __future__ import annotations

import json
import re
from typing import Any

from ha_masters.lab.simulator.clock import rfc3339
from ha_masters.lab.simulator.context import Lab
from ha_masters.lab.simulator.errors import ApiError, bad_request
from ha_masters.lab.simulator.org_policies import OrgPolicies
from ha_masters.lab.simulator.registry import Call, handles
from ha_masters.lab.simulator.services.iam.project import own_project

KIND = "iam.workloadIdentityPools"
"""Pools and providers, by their resource names, which have the project's number."""

KEPT_SECONDS = 30 * 86_400
_POOLS = "iam.projects.locations.workloadIdentityPools"
_PROVIDERS = f"{_POOLS}.providers"
_ID = re.compile(r"(?!gcp-)[a-z0-9-]{4,32}")
_STEP = re.compile(r"\.(\w+)|\['([^']+)'\]")
_KEY_FIELDS = {"kty", "alg", "use", "kid", "n", "e", "x", "y", "crv"}
Doc = dict[str, Any]


def usable(lab: Lab, name: str) -> Doc | None:
    """Returns the pool or provider, unless it is missing, deleted or disabled."""
    found = lab.store.get(KIND, name)
    return found if found and found["state"] == "ACTIVE" and not found.get("disabled") else None


def claim_path(expression: str) -> list[str]:
    """Returns the keys that an expression such as `assertion['a'].b` selects. Raises ApiError for other expressions."""
    if not re.fullmatch(rf"assertion(?:{_STEP.pattern})+", expression):
        raise ApiError(501, "notImplemented", f"The simulator can't evaluate the mapping {expression!r}.")
    return [dotted or quoted for dotted, quoted in _STEP.findall(expression)]


@handles(f"{_POOLS}.create")
def create_pool(call: Call) -> Doc:
    parent = _name(call, call.params["parent"])
    return _create(call, f"{parent}/workloadIdentityPools", call.params.get("workloadIdentityPoolId", ""))


@handles(f"{_PROVIDERS}.create")
def create_provider(call: Call) -> Doc:
    pool = _active(_found(call, call.params["parent"]))
    issuer = ((call.body or {}).get("oidc") or {}).get("issuerUri", "")
    OrgPolicies(call.store).check_issuer(pool["name"], issuer)
    return _create(call, f"{pool['name']}/providers", call.params.get("workloadIdentityPoolProviderId", ""))


@handles(f"{_POOLS}.get", f"{_PROVIDERS}.get")
def get(call: Call) -> Doc:
    return _found(call, call.params["name"])


@handles(f"{_POOLS}.listAttestationRules")
def list_attestation_rules(call: Call) -> Doc:
    """The Terraform provider asks this of every pool that it reads."""
    _found(call, call.params["resource"])
    return {}


@handles(f"{_POOLS}.patch", f"{_PROVIDERS}.patch")
def patch(call: Call) -> Doc:
    found = _active(_found(call, call.params["name"]))
    if not call.params.get("updateMask"):
        raise bad_request("The update mask is required.")
    for path in call.params["updateMask"].split(","):
        *parents, last = re.sub(r"_([a-z])", lambda letter: letter[1].upper(), path).split(".")
        target, given = found, call.body or {}
        for key in parents:
            target, given = target.setdefault(key, {}), given.get(key) or {}
        target.pop(last, None)
        if given.get(last):
            target[last] = given[last]
    return _saved(call, found)


@handles(f"{_POOLS}.delete", f"{_PROVIDERS}.delete")
def delete(call: Call) -> Doc:
    found = _active(_found(call, call.params["name"]))
    return _saved(call, found | {"state": "DELETED", "expireTime": rfc3339(call.clock.time() + KEPT_SECONDS)})


@handles(f"{_POOLS}.undelete", f"{_PROVIDERS}.undelete")
def undelete(call: Call) -> Doc:
    found = _found(call, call.params["name"])
    found.pop("expireTime", None)
    return _saved(call, found | {"state": "ACTIVE"})


def _name(call: Call, given: str) -> str:
    _, project, _, location, *rest = given.split("/")
    own_project(call, project)
    if location != "global":
        raise bad_request("The only supported location is global.")
    return "/".join(["projects", call.lab.number, "locations", location, *rest])


def _kept(call: Call, name: str) -> Doc | None:
    found = call.store.get(KIND, name)
    return None if found and "expireTime" in found and found["expireTime"] <= call.clock.now() else found


def _found(call: Call, given: str) -> Doc:
    if found := _kept(call, _name(call, given)):
        return found
    raise ApiError(404, "notFound", "Requested entity was not found.")


def _active(found: Doc) -> Doc:
    if found["state"] == "DELETED":
        raise ApiError(
            400, "failedPrecondition", f"{found['name']} is deleted.", status="FAILED_PRECONDITION"
        )
    return found


def _create(call: Call, collection: str, id_: str) -> Doc:
    if not _ID.fullmatch(id_):
        raise bad_request(f"The ID {id_!r} must have 4 to 32 of [a-z0-9-], and not begin with gcp-.")
    name = f"{collection}/{id_}"
    if _kept(call, name):
        raise ApiError(409, "alreadyExists", "Requested entity already exists")
    for below, _ in call.store.list(KIND, f"{name}/"):
        call.store.delete(KIND, below)
    return _saved(call, {**(call.body or {}), "name": name, "state": "ACTIVE"})


def _saved(call: Call, doc: Doc) -> Doc:
    """Checks and stores it, and returns the operation."""
    if len(doc.get("displayName", "")) > 32 or len(doc.get("description", "")) > 256:
        raise bad_request("The display name has at most 32 characters, and the description 256.")
    if "/providers/" in doc["name"]:
        _check_provider(doc)
    call.store.put(KIND, doc["name"], doc)
    return {"name": f"{doc['name']}/operations/{call.store.next_id()}", "done": True}


def _check_provider(provider: Doc) -> None:
    oidc, mapping = provider.get("oidc") or {}, provider.get("attributeMapping") or {}
    if not oidc.get("jwksJson") or provider.get("attributeCondition"):
        text = "The simulator has only OIDC providers with jwksJson, and without an attributeCondition."
        raise ApiError(501, "notImplemented", text)
    if not oidc.get("issuerUri", "").startswith("https://"):
        raise bad_request("The issuer URI must be an HTTPS endpoint.")
    if "google.subject" not in mapping:
        raise bad_request("The attribute mapping must include google.subject.")
    for attribute, expression in mapping.items():
        if not re.fullmatch(r"google\.(subject|groups)|attribute\.[a-z0-9_]+", attribute):
            raise bad_request(f"Invalid attribute {attribute!r}.")
        claim_path(expression)
    try:
        keys = json.loads(oidc["jwksJson"])["keys"]
        valid = keys and all(key["kty"] in ("RSA", "EC") and set(key) <= _KEY_FIELDS for key in keys)
    except (ValueError, KeyError, TypeError):
        valid = False
    if not valid:
        raise bad_request("jwksJson must be a set of RSA or EC keys, with only the documented fields.")
