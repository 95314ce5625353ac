"""Whether disks that masters have created for volumes still exist."""

from __future__ import annotations

from collections.abc import Sequence

from ha_masters.gates.cluster_status import OPEN, Verdict
from ha_masters.google.volumes import VolumeDisk, names
from ha_masters.wording import listed


def volumes_leave(disks: Sequence[VolumeDisk]) -> Verdict:
    """Opens when there are none."""
    if not disks:
        return OPEN
    return Verdict(
        False,
        f"persistent volume disks ({listed(names(disks))}) still exist and would be orphaned. Delete these "
        "PersistentVolumeClaims and wait until the disks are deleted. To keep a disk, or if the API is down, "
        "see docs/guides/volumes.md. Afterwards, `ha-masters destroy` can delete the cluster",
    )
