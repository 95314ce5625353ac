"""A stack made from a copy of another stack's file, with the same clusterName, never takes that cluster's resources."""

import json
import subprocess
import sys

import pytest

from tests.crash.operator import adopt
from tests.stack.destroying import destroy
from tests.stack.harness import Stack

pytestmark = [pytest.mark.toolchain, pytest.mark.slow]


@pytest.mark.parametrize("by", ["pulumi", pytest.param("ha-masters", marks=pytest.mark.matrix)])
def test_adopting_and_destroying_the_copy_leave_the_first_cluster_unchanged(living, toolchain, tmp_path, by):
    first = living(["m1/b"])
    copy = Stack(tmp_path / "copy", first.cloud, toolchain, name="copy").create()
    _leave_failed_update(copy, first)
    recorded, mark = copy.recorded(), first.cloud.last()

    adopted = adopt(copy)
    assert adopted.code == 1, adopted.output
    assert '"dev" belongs to another cluster' in adopted.output
    assert copy.recorded() == recorded

    destroyed = copy.destroy() if by == "pulumi" else destroy(copy)
    assert destroyed.code == 0, destroyed.output
    # The first cluster's masters write their status meanwhile. The journal has facts for each call that changed something.
    calls = [each for each in first.cloud.entries(mark) if each.get("principal") == "owner"]
    assert calls
    assert [each["methodId"] for each in calls if "facts" in each] == []
    command = [sys.executable, "-m", "ha_masters.cli", "status"]
    status = subprocess.run(
        command, cwd=first.folder, env=first.environment, capture_output=True, text=True, check=False
    )
    assert status.returncode == 0, status.stdout + status.stderr


def _leave_failed_update(copy, first):
    """Gives the copy the state that 0.2.0 left after failing with "already exists": components, but no cloud resource."""
    exported = json.loads(
        first.run("stack", "export")
        .output.replace("urn:pulumi:test::", "urn:pulumi:copy::")
        .replace("ha-masters-test", "ha-masters-copy")
    )
    components = [
        {key: each[key] for key in ("urn", "type", "parent", "inputs", "created") if key in each}
        for each in exported["deployment"]["resources"]
        if each["type"].startswith(("pulumi:pulumi:Stack", "ha-masters:"))
    ]
    state = json.loads(copy.run("stack", "export").output)
    state["deployment"]["resources"] = components
    (copy.folder / "state.json").write_text(json.dumps(state))
    copy.run("stack", "import", "--file", "state.json")
