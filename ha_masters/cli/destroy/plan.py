"""Decides what a destroy deletes besides the recorded resources, and what prevents it. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ha_masters.cli.adopt.google import Found
from ha_masters.cli.adopt.provider_id import marked
from ha_masters.cli.destroy.cloud import identity_of
from ha_masters.cli.destroy.ownership import Owner, Period, activity, is_recreated
from ha_masters.cli.destroy.scope import Resource, Scope, name_of
from ha_masters.config.resource_names import Names
from ha_masters.gates import verdicts
from ha_masters.google.balancer import Balancer
from ha_masters.google.references import last_name
from ha_masters.google.volumes import VolumeDisk
from ha_masters.state.clusters import STASH, Urn
from ha_masters.wording import listed

ACCOUNT = "gcp:serviceaccount/account:Account"
BUCKET = "gcp:storage/bucket:Bucket"
DISK = "gcp:compute/disk:Disk"
_API_GATE = "pulumi-python:dynamic/ha-masters:ApiReady"
_RECORD = "gcp:dns/recordSet:RecordSet"
_REPLICA = "ha-masters:index:MasterReplica"
_PROTECTED_BY_DEFAULT = (BUCKET, STASH, "gcp:compute/address:", "pulumi-python:dynamic/ha-masters:", "tls:")
_DISCARD = "To discard this state without deleting anything, run `pulumi stack rm --force`"


@dataclass(frozen=True, slots=True)
class Facts:
    """What Google Cloud has.

    - `candidates`: resources that the state lacks, and that an update may have created.
    - `found`: by URN, the recorded resources and the candidates that exist.
    - `name_taken`: the state lacks the cluster's bucket, and it holds a cluster or can't be read.
    - `members`: the masters that the recorded bucket lists. `served`: an update has brought up the API. Both are
      empty once a destroy has begun.
    - `updates`: when the stack's updates began and ended.
    - `unchecked`: what couldn't be checked, as sentences.
    """

    names: Names
    candidates: Sequence[Resource] = ()
    found: Mapping[str, Found] = field(default_factory=dict)
    name_taken: bool = False
    members: Sequence[str] = ()
    served: bool = False
    balancers: Sequence[Balancer] = ()
    volumes: Sequence[VolumeDisk] = ()
    updates: Sequence[Period] = ()
    unchecked: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class Plan:
    """`unrecorded` and `foreign` are the candidates that exist: this stack's, and somebody else's. `has_bucket`: the
    recorded bucket exists. `blockers` are the reasons to delete nothing, each with its remedy. `taken_over` are recorded DNS
    records that have another address by now. They are only removed from the state.
    """

    scope: Scope
    facts: Facts
    owner: Owner
    unrecorded: Sequence[Resource]
    foreign: Sequence[Resource]
    has_bucket: bool
    blockers: Sequence[str]
    taken_over: Sequence[Resource] = ()


def plan(scope: Scope, facts: Facts) -> Plan:
    found = facts.found
    existing = [each for each in facts.candidates if each["urn"] in found]
    owner = _owner(scope, facts, existing)
    unrecorded = [each for each in existing if owner.created(each, found[each["urn"]])]
    blockers = [*_of_another_cluster(scope, facts)] or [
        *_outdated(scope, facts),
        *_protected(scope),
        *_protected_vms([*scope.own, *unrecorded], facts),
        *_orphaned(facts),
        *_depended_on(scope),
    ]
    has_bucket = any(each["urn"] in found for each in scope.of(BUCKET))
    foreign = [each for each in existing if each not in unrecorded]
    return Plan(scope, facts, owner, unrecorded, foreign, has_bucket, blockers, [*_taken_over(scope, facts)])


def _taken_over(scope: Scope, facts: Facts) -> Iterator[Resource]:
    """The provider overwrites an existing record, so a successor with the same `api.dnsName` takes it."""
    for each in scope.of(_RECORD):
        identity, found = identity_of(each, facts.names.project), facts.found.get(each["urn"])
        if found and identity and identity.agrees and not identity.agrees(found.doc):
            yield each


def _owner(scope: Scope, facts: Facts, existing: Sequence[Resource]) -> Owner:
    owner = Owner(scope.cluster, facts.names.project)
    if facts.name_taken:
        return owner
    active, pending = activity(scope, facts.updates, facts.found)
    accounts = {f"serviceAccount:{each.get('outputs', {}).get('email')}" for each in scope.of(ACCOUNT)}
    owner = replace(owner, active=active, pending=pending, accounts=accounts)
    return replace(
        owner, contested=not all(owner.created(each, facts.found[each["urn"]]) for each in existing)
    )


def _of_another_cluster(scope: Scope, facts: Facts) -> Iterator[str]:
    """Pulumi deletes by name. While the cluster's own bucket exists, no other cluster can have its names, and a resource may
    have been recreated for it, as in a restore.
    """
    existing = [(each, facts.found[each["urn"]]) for each in scope.own if each["urn"] in facts.found]
    holds_name = any(each["type"] == BUCKET and not is_recreated(each, found) for each, found in existing)
    others = [
        last_name(found.doc.get("name")) or name_of(each)
        for each, found in existing
        if marked(found.doc) not in (None, scope.cluster) or (not holds_name and is_recreated(each, found))
    ]
    if others:
        yield (
            f"The state describes resources that were deleted, and others have their names now: {_some(others)}. If "
            f"they are another stack's, select that stack. {_DISCARD}."
        )


def _outdated(scope: Scope, facts: Facts) -> Iterator[str]:
    """An update records these entries before it writes the bucket's objects, and a destroy deletes them afterwards."""
    replicas = {each["inputs"]["identity"] for each in scope.of(_REPLICA)}
    if not replicas.issuperset(facts.members) or (facts.served and not scope.of(_API_GATE)):
        yield (
            f"The state is older than the cluster {scope.cluster}, as a copy of a state is. Select the stack that "
            f"manages the cluster, or import its latest state. {_DISCARD}."
        )


def _protected(scope: Scope) -> Iterator[str]:
    """The confirmation lifts the protection that every cluster has. One that the user has asked for stays."""
    if any(each.get("retainOnDelete") for each in (scope.root, *scope.of(BUCKET), *scope.of(DISK))):
        yield "The cluster is declared with `retain_on_delete`. Remove that option and run `pulumi up` first."
    asked_for = (
        each
        for each in scope.own
        if not each["type"].startswith(_PROTECTED_BY_DEFAULT) or Urn.parse(each["urn"]).in_addon
    )
    if protected := [each for each in asked_for if each.get("protect")]:
        urns = " ".join(f"'{each['urn']}'" for each in protected)
        yield (
            "etcd.dataDiskProtection or the option `protect` prevents the deletion of "
            f"{_some([name_of(each) for each in protected])}. To lift the protection, run `pulumi state unprotect {urns}`."
        )


def _protected_vms(resources: Sequence[Resource], facts: Facts) -> Iterator[str]:
    for doc in (facts.found[each["urn"]].doc for each in resources if each["urn"] in facts.found):
        if doc.get("deletionProtection"):
            yield (
                f"The VM {doc['name']} has deletion protection. To lift it, run `gcloud compute instances update "
                f"{doc['name']} --project {facts.names.project} --zone {last_name(doc['zone'])} "
                "--no-deletion-protection`."
            )


def _orphaned(facts: Facts) -> Iterator[str]:
    """The guards for these are the last resources of a first update, so the state may lack them."""
    for verdict in (verdicts.services_leave(facts.balancers), verdicts.volumes_leave(facts.volumes)):
        if not verdict.open:
            yield f"{verdict.reason[0].upper()}{verdict.reason[1:]}."


def _depended_on(scope: Scope) -> Iterator[str]:
    if dependents := scope.dependents():
        targets = " ".join(f"--target '{each['urn']}'" for each in dependents)
        yield (
            f"Other resources of the stack depend on the cluster: {_some([name_of(each) for each in dependents])}. "
            f"Remove them from the program and run `pulumi up`, or run `pulumi destroy --target-dependents {targets}`."
        )


def _some(names: Sequence[str], most: int = 6) -> str:
    return listed(names if len(names) <= most else [*names[: most - 1], f"{len(names) - most + 1} more"])
