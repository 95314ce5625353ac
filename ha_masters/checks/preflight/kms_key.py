"""Checks that Google can use `storage.kmsKey`. Otherwise it deletes a VM as asked, and then can't create its replacement.

A master needs the primary version for its new boot disk, and the versions that encrypted its data disk, its secret and the
agent's archive. Those differ after a rotation.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import partial

import requests

from ha_masters.checks.preflight.checklist import Check, Subject, enforce
from ha_masters.checks.preflight.line import Line
from ha_masters.config import StackConfig
from ha_masters.config.resource_names import Names
from ha_masters.google import kms
from ha_masters.google.running import google as running_google
from ha_masters.google.side_by_side import Outcome, side_by_side, why
from ha_masters.google.transport import READ_DEADLINE_SECONDS, Google
from ha_masters.node.contract import bucket_layout, metadata
from ha_masters.state.facts import Standing

ROLE = "roles/cloudkms.cryptoKeyEncrypterDecrypter"
STATE, GRANTS = "kms key", "kms grants"

_HALVES = {"roles/cloudkms.cryptoKeyEncrypter", "roles/cloudkms.cryptoKeyDecrypter"}


def admit_key(standing: Standing, config: StackConfig) -> None:
    """Raises RunError if the key is unusable."""
    enforce([USABLE_KEY], Subject(standing, config, running_google))


def _find(subject: Subject) -> Iterator[Line]:
    """An update of an existing cluster also stops if the key's state is unknown, because the program can't see whether
    `--replace` was given.
    """
    if not subject.config.storage.kms_key or "storage.kmsKey" in subject.config.deferred:
        return
    strict = subject.standing.lives and not subject.preview
    for line in key_lines(subject.standing, subject.config, subject.connect()):
        stops = strict and (line.verdict, line.check) == ("unknown", STATE)
        yield Line("stop", STATE, line.text) if stops else line


USABLE_KEY = Check(STATE, _find, "Cannot use ha-masters:storage.kmsKey:")


def key_lines(standing: Standing, config: StackConfig, google: Google) -> list[Line]:
    """Returns the findings on the key's state and grants; none without a key. Google's errors aren't raised."""
    key = config.storage.kms_key
    if not key:
        return []
    scopes = (key, key.partition("/cryptoKeys/")[0], key.partition("/locations/")[0])
    users = _users(standing, config, google)
    calls: dict[str, Callable[[], Outcome]] = {
        "key": partial(kms.read, google, key),
        "agents": partial(kms.service_agents, google, config.project),
        **{scope: partial(kms.policy, google, scope) for scope in scopes},
        **{user: partial(_version_of, google, find) for user, find in users.items()},
    }
    seen = side_by_side(calls, READ_DEADLINE_SECONDS)
    if seen["key"] is None:
        return [Line("stop", STATE, f"The key {key} doesn't exist. Create it, or correct its name.")]
    state = [*_of_key(key, seen["key"]), *_of_versions({user: seen[user] for user in users})]
    grants = list(_of_grants(key, seen["agents"], {scope: seen[scope] for scope in scopes}))
    return [
        *(state or [Line("ok", STATE, f"The key {key} is enabled.")]),
        *(
            grants
            or [Line("ok", GRANTS, "Compute Engine, Cloud Storage and Secret Manager may use the key.")]
        ),
    ]


def _users(standing: Standing, config: StackConfig, google: Google) -> dict[str, Callable[[], str]]:
    """Returns what an existing machine's replacement reads, and how to find its key version."""
    names, users = Names(config.cluster_name, config.project), dict[str, Callable[[], str]]()

    def disk_version(path: str) -> str:
        return kms.disk_version(google.found(google.url("compute", path)))

    for replica in config.replicas:
        if replica.identity in standing.disks:
            disk, secret = (names.of(replica.identity, part) for part in ("data", "pki"))
            path = f"projects/{config.project}/zones/{replica.zone}/disks/{disk}"
            users[f"the disk {disk}"] = partial(disk_version, path)
            users[f"the secret {secret}"] = partial(kms.secret_version, google, config.project, secret)
    digests = {master.agent for master in standing.masters}
    digests |= {pool.attributes.get(metadata.AGENT_SHA256, "") for pool in standing.pools}
    for archive in map(bucket_layout.release, sorted(digests - {""})):
        users[f"the object {archive}"] = partial(kms.object_version, google, names.bucket, archive)
    return users


def _version_of(google: Google, find: Callable[[], str]) -> kms.Document | None:
    name = find()
    return (kms.read(google, name) or {"name": name, "state": "DELETED"}) if name else None


def _of_key(key: str, found: Outcome) -> Iterator[Line]:
    if isinstance(found, Exception):
        yield Line("unknown", STATE, f"Could not read the key {key}: {why(found)}. {_remedy(found)}.")
    elif found.get("purpose") != "ENCRYPT_DECRYPT" or not found.get("primary"):
        yield Line(
            "stop", STATE, f"The key {key} has no primary version for symmetric encryption. Choose another."
        )
    elif found["primary"].get("state") != "ENABLED":
        yield _unusable(found["primary"], "all new data")


def _of_versions(versions: Mapping[str, Outcome]) -> Iterator[Line]:
    unread = [(user, error) for user, error in versions.items() if isinstance(error, Exception)]
    for user, error in unread[:1]:
        yield Line(
            "unknown", STATE, f"Could not read the key version of {user}: {why(error)}. {_remedy(error)}."
        )
    unusable = {
        version["name"]: _unusable(version, user)
        for user, version in reversed(list(versions.items()))
        if isinstance(version, Mapping) and version.get("state") != "ENABLED"
    }
    yield from unusable.values()


def _remedy(error: Exception) -> str:
    reply = error.response if isinstance(error, requests.HTTPError) else None
    if reply is not None and "SERVICE_DISABLED" in reply.text:
        return "Enable that API in the cluster's project, and Cloud KMS also in the key's"
    return "Reading it needs the role that `ha-masters roles kms` prints"


def _unusable(version: kms.Document, user: str) -> Line:
    remedy = {
        "DISABLED": f"Run `gcloud kms keys versions enable {version['name']}`",
        "DESTROY_SCHEDULED": f"Run `gcloud kms keys versions restore {version['name']}`, then enable it",
    }.get(str(version.get("state")), "See docs/guides/encryption.md#a-key-is-unavailable")
    text = f"The key version that encrypts {user} is {version.get('state')}, so no master could be created. {remedy}."
    return Line("stop", STATE, text)


def _of_grants(key: str, agents: Outcome, policies: Mapping[str, Outcome]) -> Iterator[Line]:
    if isinstance(agents, Exception):
        yield Line("unknown", GRANTS, f"Could not look up the project's service agents: {why(agents)}.")
        return
    bindings = [
        each
        for found in policies.values()
        if isinstance(found, Mapping)
        for each in found.get("bindings", ())
    ]
    unread = next((scope for scope, found in policies.items() if isinstance(found, Exception)), "")
    for agent in agents:
        member = f"serviceAccount:{agent}"
        if _may_encrypt({each["role"] for each in bindings if member in each.get("members", ())}):
            continue
        grant = f"`gcloud kms keys add-iam-policy-binding {key} --member {member} --role {ROLE}`"
        if unread:
            reason = f"the IAM policy of {unread} is unreadable: {why(policies[unread])}"
            yield Line(
                "unknown", GRANTS, f"Found no grant for {agent}, but {reason}. If it has none, run {grant}."
            )
        else:
            yield Line("stop", GRANTS, f"The service agent {agent} may not use the key. Run {grant}.")


def _may_encrypt(roles: set[str]) -> bool:
    """A custom role is assumed to allow it."""
    custom = any(not role.startswith("roles/") for role in roles)
    return custom or bool({ROLE, "roles/cloudkms.cryptoOperator"} & roles) or roles >= _HALVES
