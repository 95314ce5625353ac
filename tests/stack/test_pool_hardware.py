"""The provider accepts a template with GPUs, local SSDs and tags, and reads it back unchanged."""

from __future__ import annotations

import pytest

from tests.stack.harness import REGION, Stack
from tests.waiting import until

pytestmark = [pytest.mark.toolchain, pytest.mark.matrix]

ZONE = f"{REGION}-b"
POOL = {
    "name": "ml",
    "zones": [ZONE],
    "size": 0,
    "machineType": "n1-standard-8",
    "gpus": {"type": "nvidia-tesla-t4", "count": 2},
    "localSsds": 2,
    "networkTags": ["to-database"],
    "startupScript": "#!/bin/sh\ntrue\n",
}


def test_a_second_update_changes_nothing_and_the_group_creates_such_a_vm(stack: Stack) -> None:
    stack.up(["m1/b"], pools=[POOL])
    again = stack.run("up", "--yes", "--expect-no-changes")
    assert "pools.ml" not in again.output.replace("pools.ml.gpus.type: nvidia-tesla-t4 is deprecated", "")

    stack.cloud.compute("POST", f"zones/{ZONE}/instanceGroupManagers/dev-ml-b/resize", params={"size": 1})
    [vm] = until(
        "the group has a VM",
        lambda: [
            each
            for each in stack.cloud.compute("GET", f"zones/{ZONE}/instances")["items"]
            if "-ml-" in each["name"]
        ],
    )
    assert [each["acceleratorCount"] for each in vm["guestAccelerators"]] == [2]
    assert [(disk["type"], disk["interface"]) for disk in vm["disks"][1:]] == [("SCRATCH", "NVME")] * 2
    assert set(vm["tags"]["items"]) == {"dev-worker", "to-database"}
