"""A group recreates a worker from its own template, so no update may delete an archive that a template has named."""

import hashlib

import pytest
import requests

from tests.stack.harness import REGION, ROOT, Stack, cloud
from tests.stack.invariants import BUCKET
from tests.stack.releases import program, releases

pytestmark = [pytest.mark.toolchain, pytest.mark.slow, pytest.mark.matrix]

ONE = ["m1/b"]
POOLS = [{"name": "web", "zones": [f"{REGION}-b"], "size": 1}]
LATER = [version for version in releases() if version not in ("0.1.0", "0.2.0")]
"""0.1.0 has no node pools, and 0.2.0 sends an update policy that today's simulator rejects."""


def named_by_templates(running):
    templates = running.compute("GET", f"regions/{REGION}/instanceTemplates")["items"]
    items = (item for each in templates for item in each["properties"]["metadata"]["items"])
    return {item["value"] for item in items if item["key"] == "agent-sha256"}


def stored(running, digest):
    url = f"{running.url}/storage/v1/b/{BUCKET}/o/agent%2F{digest}.pyz?alt=media"
    return hashlib.sha256(requests.get(url, timeout=30).content).hexdigest()


@pytest.mark.parametrize("version", LATER)
def test_an_upgrade_and_its_revert_keep_every_archive(tmp_path, toolchain, version):
    former, named = program(releases()[version], tmp_path / "former"), set()
    with cloud(tmp_path / "cloud") as running:
        stack = Stack(tmp_path / "stack", running, toolchain).create(former)
        for release in (former, ROOT, former):
            stack.use(release)
            stack.up(ONE, pools=POOLS)
            named |= named_by_templates(running)
            assert {stored(running, digest) for digest in named} == named
    assert named


def test_an_upgrade_from_0_2_0_keeps_its_archive(tmp_path, toolchain):
    former = program(releases()["0.2.0"], tmp_path / "former")
    with cloud(tmp_path / "cloud", program=former) as theirs:
        stack = Stack(tmp_path / "stack", theirs, toolchain, gate_deadline_seconds=30).create(former)
        stack.up(ONE, pools=POOLS, check=False)  # Its simulator creates no workers, so their gate times out.
        [old] = named_by_templates(theirs)
    with cloud(tmp_path / "cloud") as stack.cloud:
        stack.use(ROOT)
        stack.up(ONE, pools=POOLS)
        [new] = named_by_templates(stack.cloud) - {old}
        assert (stored(stack.cloud, old), stored(stack.cloud, new)) == (old, new)
