"""Checks the user's bucket and key when `etcd.backup.offsite` is set or changed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ha_masters.checks.preflight.checklist import UNCHANGED, Check, Subject, enforce
from ha_masters.checks.preflight.line import Line
from ha_masters.config import StackConfig
from ha_masters.config.offsite import GUIDE
from ha_masters.config.resource_names import Names
from ha_masters.google.running import google
from ha_masters.state.facts import Standing

KEY = "ha-masters:etcd.backup.offsite"
Doc = Mapping[str, Any]


def check_offsite(standing: Standing, config: StackConfig) -> None:
    """Raises RunError if no copy could be made. Warns if copies could be lost together with the cluster."""
    enforce([OFFSITE], Subject(standing, config, google))


def _find(subject: Subject) -> Iterator[Line]:
    config = subject.config
    spec = config.etcd.backup.offsite
    if not spec or spec == subject.standing.offsite:
        return
    session = subject.connect()
    try:
        bucket = session.found(session.url("storage", f"b/{spec.bucket}"))
        key = session.found(session.url("kms", spec.kms_key))
        project = session.found(session.url("resource_manager", f"projects/{config.project}")) or {}
    except OSError as error:
        yield Line("unknown", OFFSITE.name, f"Could not check {KEY}: {error}")
        return
    if problems := list(rejections(config, bucket, key)):
        yield from (Line("stop", OFFSITE.name, each) for each in problems)
    elif subject.preview:
        for warning in warnings(config, bucket or {}, str(project.get("projectNumber"))):
            yield Line("note", OFFSITE.name, f"{warning} See {GUIDE}.")


OFFSITE: Check[Subject] = Check("off-site", _find, end=f"{UNCHANGED} See {GUIDE}.")


def rejections(config: StackConfig, bucket: Doc | None, key: Doc | None) -> Iterator[str]:
    spec = config.etcd.backup.offsite
    of_bucket, of_key = f'{KEY}.bucket: "{spec.bucket}"', f'{KEY}.kmsKey: "{spec.kms_key}"'
    if spec.bucket == Names(config.cluster_name, config.project).bucket:
        yield f"{of_bucket} is the cluster's own bucket. Create one in another project."
    elif bucket is None:
        yield f"{of_bucket} doesn't exist. Create it first."
    elif not bucket.get("iamConfiguration", {}).get("uniformBucketLevelAccess", {}).get("enabled"):
        yield (
            f"{of_bucket} lacks uniform bucket-level access, which limits masters to their own folder. Run "
            f"`gcloud storage buckets update gs://{spec.bucket} --uniform-bucket-level-access`."
        )
    if key is None:
        yield f"{of_key} doesn't exist. Create it first."
    elif key.get("primary", {}).get("state") != "ENABLED":
        yield f"{of_key} has no enabled primary version. Enable one, or use a symmetric encryption key."


def warnings(config: StackConfig, bucket: Doc, project_number: str) -> Iterator[str]:
    _, key_project, _, key_location, *_ = config.etcd.backup.offsite.kms_key.split("/")
    for name, project, location in (
        ("bucket", str(bucket.get("projectNumber")), str(bucket.get("location"))),
        ("kmsKey", key_project, key_location),
    ):
        if project in (config.project, project_number):
            yield f"{KEY}.{name} is in the cluster's project: the backups wouldn't survive its loss."
        elif location.lower() == config.region:
            yield f"{KEY}.{name} is in the cluster's region: an outage there would prevent a recovery."
    if not bucket.get("retentionPolicy"):
        yield f"{KEY}.bucket has no retention policy: its administrators can delete the copies at any time."
