"""Reads a project's state, all requests side by side under one deadline. Google's errors aren't raised."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import partial
from typing import Any
from urllib.parse import quote, urlencode

import requests

from ha_masters.checks.preflight.asked import checks_subnetwork, images, machine_types, places
from ha_masters.checks.preflight.facts import (
    BucketState,
    Image,
    MachineType,
    Quota,
    Rule,
    Seen,
    Subnetwork,
    Unasked,
)
from ha_masters.checks.preflight.hardware import gpu_types
from ha_masters.checks.preflight.ownership import holds_cluster
from ha_masters.checks.preflight.policies import applying
from ha_masters.checks.preflight.project import OWNER, needed, on_bucket, services
from ha_masters.config import StackConfig
from ha_masters.config.resource_names import Names
from ha_masters.google.bucket import Bucket
from ha_masters.google.moments import moment
from ha_masters.google.references import last_name
from ha_masters.google.side_by_side import side_by_side, why
from ha_masters.google.transport import READ_DEADLINE_SECONDS, Google

DEADLINE_SECONDS = READ_DEADLINE_SECONDS
_TESTED_AT_ONCE = 100
"""https://cloud.google.com/resource-manager/reference/rest/v1/projects/testIamPermissions."""


def look(
    config: StackConfig,
    google: Google,
    permissions: Sequence[str] = (),
    deadline_seconds: float = DEADLINE_SECONDS,
) -> Seen:
    """Returns the project's state. With `permissions`, it includes which of the needed ones the caller has."""
    got = _asked(_calls(_Project(google, config), permissions), deadline_seconds)
    regional, own = got("region"), got("project")
    quotas = next((each for each in (regional, own) if isinstance(each, Unasked)), None)
    return Seen(
        services=got("services"),
        policies={each.name: got(f"policy {each.name}") for each in applying(config)},
        quotas=quotas or (*regional, *own),
        zones={zone: got(f"zone {zone}") for zone in places(config)},
        types={key: got(f"type {key}") for key in sorted(machine_types(config))},
        images={name: got(f"image {name}") for name in images(config)},
        gpus={key: got(f"gpu {key}") for key in gpu_types(config)},
        bucket=got("bucket"),
        subnetwork=got("subnetwork") if checks_subnetwork(config) else None,
        permissions=got("permissions") if permissions else None,
    )


def look_for(
    config: StackConfig, google: Google, types: Collection[tuple[str, str]], names: Collection[str]
) -> tuple[Mapping[tuple[str, str], MachineType | Unasked | None], Mapping[str, Image | Unasked | None]]:
    """Returns these machine types, by zone and name, and these images; None for what doesn't exist."""
    got = _asked(_supplies(_Project(google, config), types, names), DEADLINE_SECONDS)
    return {key: got(f"type {key}") for key in types}, {name: got(f"image {name}") for name in names}


def look_for_gpus(
    config: StackConfig, google: Google, types: Collection[tuple[str, str]]
) -> dict[tuple[str, str], bool | Unasked]:
    """Returns whether each zone offers its type of GPU."""
    project = _Project(google, config)
    got = _asked({f"gpu {key}": partial(project.offers_gpu, *key) for key in types}, DEADLINE_SECONDS)
    return {key: got(f"gpu {key}") for key in types}


def look_at_subnetwork(config: StackConfig, google: Google) -> Subnetwork | Unasked | None:
    """Returns the existing subnetwork that the config names; None if it doesn't exist."""
    found: Subnetwork | Unasked | None = _asked(
        {"subnetwork": _Project(google, config).subnetwork}, DEADLINE_SECONDS
    )("subnetwork")
    return found


def _asked(calls: Mapping[str, Callable[[], Any]], deadline_seconds: float) -> Callable[[str], Any]:
    """Makes the calls, and returns what gives the outcome of each."""
    found = side_by_side(calls, deadline_seconds)

    def got(call: str) -> Any:
        outcome = found[call]
        return Unasked(why(outcome)) if isinstance(outcome, Exception) else outcome

    return got


def rules_of(google: Google, config: StackConfig, constraint: str) -> tuple[Rule, ...]:
    """Returns the policy's effective rules for the project. Raises what `requests` raises."""
    path = f"projects/{config.project}/policies/{constraint}:getEffectivePolicy"
    policy = google.get(google.url("org_policy", path)).json()
    return tuple((policy.get("spec") or {}).get("rules") or ())


def _calls(project: _Project, permissions: Sequence[str]) -> dict[str, Callable[[], Any]]:
    config = project.config
    calls: dict[str, Callable[[], Any]] = {
        "services": project.services,
        "region": partial(project.quotas, f"/regions/{config.region}"),
        "project": partial(project.quotas, ""),
        "bucket": project.bucket,
    }
    for constraint in applying(config):
        calls[f"policy {constraint.name}"] = partial(rules_of, project.google, config, constraint.name)
    for zone in places(config):
        calls[f"zone {zone}"] = partial(project.zone, zone)
    for key in gpu_types(config):
        calls[f"gpu {key}"] = partial(project.offers_gpu, *key)
    if checks_subnetwork(config):
        calls["subnetwork"] = project.subnetwork
    if permissions:
        tested = [each for each in permissions if needed(each, config)]
        calls["permissions"] = partial(project.permissions, [*tested, OWNER])
    return calls | _supplies(project, machine_types(config), images(config))


def _supplies(
    project: _Project, types: Iterable[tuple[str, str]], names: Iterable[str]
) -> dict[str, Callable[[], Any]]:
    return {f"type {key}": partial(project.machine_type, *key) for key in sorted(types)} | {
        f"image {name}": partial(project.image, name) for name in names
    }


class _Project:
    """Raises what `requests` raises."""

    def __init__(self, google: Google, config: StackConfig) -> None:
        self.google, self.config = google, config
        self._path = f"projects/{config.project}"

    def services(self) -> dict[str, bool]:
        names = [("names", f"{self._path}/services/{each}") for each in services(self.config)]
        url = self.google.url("service_usage", f"{self._path}/services:batchGet?{urlencode(names)}")
        found = self.google.get(url).json().get("services", [])
        return {each["name"].rpartition("/")[2]: each.get("state") == "ENABLED" for each in found}

    def quotas(self, place: str) -> tuple[Quota, ...]:
        found = self.google.get(self.google.url("compute", f"{self._path}{place}")).json()
        return tuple(
            Quota(str(each["metric"]), float(each["limit"]), float(each.get("usage", 0)))
            for each in found.get("quotas") or ()
        )

    def zone(self, name: str) -> str | None:
        found = self.google.found(self.google.url("compute", f"{self._path}/zones/{name}"))
        return str(found["status"]) if found else None

    def machine_type(self, zone: str, name: str) -> MachineType | None:
        path = f"{self._path}/zones/{zone}/machineTypes/{name}"
        found = self.google.found(self.google.url("compute", path))
        return MachineType(int(found["guestCpus"]), str(found.get("architecture", ""))) if found else None

    def offers_gpu(self, zone: str, name: str) -> bool:
        path = f"{self._path}/zones/{zone}/acceleratorTypes/{name}"
        return self.google.found(self.google.url("compute", path)) is not None

    def image(self, name: str) -> Image | None:
        found = self.google.found(self.google.url("compute", name))
        if found is None:
            return None
        state = (found.get("deprecated") or {}).get("state") or "ACTIVE"
        created = moment(found["creationTimestamp"])
        return Image(str(state), int(found.get("diskSizeGb", 0)), str(found.get("architecture", "")), created)

    def subnetwork(self) -> Subnetwork | None:
        config = self.config
        path = f"projects/{config.network_project}/regions/{config.region}/subnetworks/{config.network.subnetwork}"
        found = self.google.found(self.google.url("compute", path))
        if found is None:
            return None
        secondary = {
            str(each["rangeName"]): str(each["ipCidrRange"]) for each in found.get("secondaryIpRanges") or ()
        }
        return Subnetwork(
            last_name(found["network"]),
            str(found["ipCidrRange"]),
            secondary,
            bool(found.get("privateIpGoogleAccess")),
        )

    def bucket(self) -> BucketState:
        name = Names(self.config.cluster_name, self.config.project).bucket
        reply = self.google.send("GET", self.google.url("storage", f"b/{quote(name, safe='')}"))
        if reply.status_code == requests.codes.not_found:
            return "free"
        if reply.status_code == requests.codes.forbidden:
            return "another's"
        reply.raise_for_status()
        return "in use" if holds_cluster(Bucket(self.google, name)) else "there"

    def permissions(self, wanted: Sequence[str]) -> frozenset[str]:
        url = self.google.url("resource_manager", f"{self._path}:testIamPermissions")
        granted: set[str] = set()
        for start in range(0, len(wanted), _TESTED_AT_ONCE):
            asked = list(wanted[start : start + _TESTED_AT_ONCE])
            granted |= set(self.google.post(url, {"permissions": asked}).get("permissions") or ())
        return frozenset(granted | self._bucket_permissions(set(wanted) - granted))

    def _bucket_permissions(self, wanted: Collection[str]) -> set[str]:
        """The project's answer leaves out what is granted on the bucket, or with a condition on its name."""
        asked = [("permissions", each) for each in sorted(wanted) if on_bucket(each)]
        name = quote(Names(self.config.cluster_name, self.config.project).bucket, safe="")
        url = self.google.url("storage", f"b/{name}/iam/testPermissions?{urlencode(asked)}")
        found = self.google.found(url) if asked else None
        return set((found or {}).get("permissions") or ())
