"""Runs the snapshot schedules once. The lab's clock doesn't, because tests would then depend on the time of day."""

from __future__ import annotations

from ha_masters.lab.simulator.context import Lab
from ha_masters.lab.simulator.services.compute import urls


def take(lab: Lab) -> list[str]:
    """Takes a snapshot of each disk that has a schedule, and returns their names. They outlive the disk."""
    names = []
    for _, disk in lab.store.list("disks"):
        if not disk.get("resourcePolicies"):
            continue
        number = lab.store.next_id()
        names.append(f"{disk['name'][:15].rstrip('-')}-{urls.last(disk['zone'])}-{number}")
        key = f"projects/{lab.project}/global/snapshots/{names[-1]}"
        snapshot = {
            "kind": "compute#snapshot",
            "id": str(number),
            "name": names[-1],
            "selfLink": urls.link(key),
            "creationTimestamp": lab.clock.now(),
            "status": "READY",
            "autoCreated": True,
            "sourceDisk": disk["selfLink"],
            "sourceDiskId": disk["id"],
            "sourceSnapshotSchedulePolicy": disk["resourcePolicies"][0],
            "diskSizeGb": disk["sizeGb"],
        }
        lab.store.put("snapshots", key, snapshot)
    return names
