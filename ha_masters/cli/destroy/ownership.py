"""Decides whether a resource in Google Cloud is this stack's. Its name doesn't prove that: names are deterministic."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from ha_masters.cli.adopt.google import Found
from ha_masters.cli.adopt.plan import SKEW
from ha_masters.cli.adopt.provider_id import marked
from ha_masters.cli.destroy.cloud import GRANTS, identity_of
from ha_masters.cli.destroy.scope import Resource, Scope
from ha_masters.config.resource_names import MARK
from ha_masters.google.moments import moment

_LABELLED_AT_CREATION = frozenset(
    {
        "gcp:compute/disk:Disk",
        "gcp:compute/instance:Instance",
        "gcp:secretmanager/secret:Secret",
        "gcp:storage/bucket:Bucket",
    }
)
"""Addresses and forwarding rules get their labels by a second call, which an interrupted update may not have made."""

_IDS = {"instanceId": "id", "diskId": "id", "networkId": "id", "uniqueId": "uniqueId"}
"""Outputs that differ between two resources of one name, and their fields at Google."""

_TIMES = ("creationTimestamp", "timeCreated", "createTime")
_ROUNDING = timedelta(seconds=1)


Period = tuple[datetime, datetime]


@dataclass(frozen=True, slots=True)
class Owner:
    """What shows that this stack has created a resource.

    - `active`: when its updates ran, by Google's clock. Without any period, it owns nothing that the state lacks.
    - `pending`: by URN, when an interrupted creation may have happened.
    - `accounts`: its service accounts, as IAM members.
    - `contested`: somebody else uses some of its names, so a resource without a creation time may be theirs.
    """

    cluster: str
    project: str
    active: Sequence[Period] = ()
    pending: Mapping[str, Period] = field(default_factory=dict)
    accounts: Collection[str] = ()
    contested: bool = False

    def created(self, resource: Resource, found: Found) -> bool:
        """Returns whether an update of this stack has created what was found for a resource that the state lacks."""
        inputs = resource.get("inputs") or {}
        if resource["type"] in GRANTS:
            return inputs["member"] in self.accounts
        mark = marked(found.doc) or marked(found.machine)
        labelled = resource["type"] in _LABELLED_AT_CREATION and MARK in (inputs.get("labels") or {})
        identity = identity_of(resource, self.project)
        return (
            self._was_active(resource["urn"], found.since)
            and (mark == self.cluster if mark else not labelled)
            and all(
                (inputs.get(key) or "") == found.doc.get(key, "") for key in ("description", "displayName")
            )
            and not (identity and identity.agrees and not identity.agrees(found.doc))
        )

    def _was_active(self, urn: str, at: datetime | None) -> bool:
        if at is None:
            return bool(self.active) and not self.contested
        periods = [*self.active, *([self.pending[urn]] if urn in self.pending else ())]
        return any(start <= at <= end for start, end in periods)


def activity(
    scope: Scope, updates: Iterable[Period], found: Mapping[str, Found]
) -> tuple[list[Period], dict[str, Period]]:
    """Returns `Owner.active` and `Owner.pending`. A killed update isn't among `updates`, but has left records.

    The state has times by the clock of the update's computer. Each resource existed before it was recorded, which limits how
    far that clock was ahead of Google's.
    """
    times = {each["urn"]: moment(each["created"]) for each in scope.own if each.get("created")}
    if not times:
        return [], {}
    delays = [at - since for urn, at in times.items() if urn in found and (since := found[urn].since)]
    early = max(timedelta(0), min([*delays, SKEW])) + _ROUNDING
    first = min(times.values())
    periods = [(max(start, first), end) for start, end in updates if end >= first - _ROUNDING]
    periods += [(at, at) for at in set(times.values())]
    pending = dict.fromkeys((each["urn"] for each in scope.pending), (first - early, scope.saved + SKEW))
    return [(start - early, end + SKEW) for start, end in periods], pending


def is_recreated(resource: Resource, found: Found) -> bool:
    """Returns whether a recorded resource was deleted, and another one has its name now.

    A refresh copies the new one's outputs into the state, but leaves the time of the record.
    """
    outputs, doc = resource.get("outputs") or {}, found.doc
    ids = [(outputs.get(output), doc.get(key)) for output, key in _IDS.items()]
    if any(str(old) != str(new) for old, new in ids if old and new):
        return True
    if found.since is None:
        return False
    former = next((moment(outputs[key]) for key in _TIMES if outputs.get(key)), found.since)
    recorded = moment(resource["created"]) if resource.get("created") else found.since
    return abs(found.since - former) >= _ROUNDING or found.since > recorded + SKEW
