"""The masters' and the workers' archives in the bucket, named by their hashes, so that a machine runs what was previewed."""

from __future__ import annotations

import os
from dataclasses import dataclass
from pathlib import Path

import pulumi
import pulumi_gcp as gcp

from ha_masters.node.contract import bucket_layout
from ha_masters.node.release import zipapp


@dataclass(frozen=True, slots=True)
class NodeRelease:
    """`sha256` is in each VM's metadata. `resource` is the file's object, which must exist before a VM boots."""

    sha256: str
    resource: gcp.storage.BucketObject


def publish(name: str, bucket: pulumi.Input[str], parent: pulumi.Resource) -> NodeRelease:
    """Declares the masters' archive."""
    return _publish(name, zipapp.zipapp(), bucket, parent)


def publish_for_workers(name: str, bucket: pulumi.Input[str], parent: pulumi.Resource) -> NodeRelease:
    """Declares the workers' archive."""
    return _publish(name, zipapp.worker_zipapp(), bucket, parent)


def _publish(name: str, data: bytes, bucket: pulumi.Input[str], parent: pulumi.Resource) -> NodeRelease:
    """Declares an archive's object.

    A new release gets a new object, created before the old one is deleted. This is set explicitly, because the bridge would
    delete first a resource that we named (tfbridge, nameRequiresDeleteBeforeReplace). The old object is kept, and is deleted
    with the bucket, for two reasons. After an interrupted and reverted update the state has the old release twice, and
    deleting the older entry would delete the object of both. And a managed group recreates a failed worker from that
    worker's own template, which names the old release: https://cloud.google.com/compute/docs/instance-groups/about-repair.
    """
    digest = zipapp.sha256(data)
    resource = gcp.storage.BucketObject(
        name,
        bucket=bucket,
        name=bucket_layout.release(digest),
        source=pulumi.FileAsset(_kept(data, digest)),
        content_type="application/zip",
        opts=pulumi.ResourceOptions(parent=parent, delete_before_replace=False, retain_on_delete=True),
    )
    return NodeRelease(digest, resource)


def _kept(data: bytes, digest: str) -> str:
    """Returns the file from which the engine reads the release. It is outside the clone, and complete or absent."""
    folder = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "ha-masters" / "agent"
    folder.mkdir(parents=True, exist_ok=True)
    file = folder / f"{digest}.pyz"
    if not file.exists():
        half = folder / f"{digest}.{os.getpid()}"
        half.write_bytes(data)
        half.replace(file)
    return str(file)
