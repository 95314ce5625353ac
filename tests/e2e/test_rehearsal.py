"""Upgrade rehearsals and restore drills on a live master, under a client's load. `make live` runs it.

The tests are chapters: each goes on where the one before ended.
"""

from __future__ import annotations

import base64
import hashlib
import math
from collections.abc import Iterator
from datetime import datetime
from typing import Any

import pytest

from ha_masters.lab.machines.image.recipe import ContainerImage
from ha_masters.lab.toolchain import kubernetes
from ha_masters.node.agent.rehearsal.runner import UNIT, measure, now
from ha_masters.node.contract.bucket_layout import DRILL, SNAPSHOTS
from ha_masters.node.contract.rehearsal import FAILED, PASSED, Result
from ha_masters.node.contract.snapshots import VERIFIED_AT
from ha_masters.node.host import paths
from ha_masters.node.host.bucket import Bucket
from tests.e2e.gaps import Request, acknowledged
from tests.e2e.history import BOOT_SECONDS
from tests.e2e.lab import on_machines
from tests.e2e.mirror import PROGRAMS, Mirror
from tests.e2e.site import ONE, Site, site, vm
from tests.node.agent.world import Token
from tests.stack.invariants import BUCKET
from tests.stack.test_present import told
from tests.waiting import until

pytestmark = [*on_machines(timeout=2400), pytest.mark.live]

MASTER, PATCH = vm(ONE[0]), "1.36.4"
DRILLS = 6
LONG_AGO = Result(PASSED, "", "m1-b", "2020-01-01T00:00:00Z")
ENCRYPTED = b"k8s:enc:secretbox:v1:key-"
OWN_DISK = f"d=$(mktemp -d); mount -t tmpfs -o size=4G boot $d; cp -a {paths.STATE}/. $d; mount --bind $d {paths.STATE}"
"""A lab machine's boot disk is this computer's, and a rehearsal is skipped if that is nearly full."""

SAVE = f"""
import base64, io, pathlib, sys
sys.path.insert(0, "{paths.ZIPAPP}")
from ha_masters.node.agent.etcd.gateway import Gateway, client_context
file = io.BytesIO()
Gateway(client_context(pathlib.Path("{paths.SECRETS}"))).snapshot(sys.argv[1], file)
print(base64.b64encode(file.getvalue()).decode())
"""


@pytest.fixture(scope="module")
def life(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    with site(tmp_path_factory.mktemp("rehearsal")) as made:
        made.stack.config |= {"upgradeRehearsal": "required", "etcd": {"backup": {"drill": "1d"}}}
        made.up(ONE)
        made.ready(ONE, BOOT_SECONDS)
        if measure(made.folder).lack(0):
            made.inside(MASTER, "sh", "-ec", OWN_DISK)
        made.kubectl("create", "secret", "generic", "hidden", "--from-literal=word=xyzzy")
        _upload(made, _snapshot(made))
        yield made


def test_a_drill_passes_within_its_limits(life: Site) -> None:
    _make_drill_due(life)
    sandbox = until("the sandbox runs", lambda: _sandbox(life), 120, life.statuses)
    drill = _drill(life)
    life.tell(f"drill: {drill['detail']}; {sandbox}")
    assert drill["outcome"] == PASSED, drill
    assert "decrypted 1 Secret" in drill["detail"]
    assert sandbox["MemoryMax"].isdigit()
    assert "rehearsal" not in life.inside(MASTER, "ls", paths.STATE).split()
    assert "rehearsal" not in life.inside(MASTER, "ctr", "--namespace=k8s.io", "snapshots", "list")
    assert told(life.stack)[1]["drill"].startswith("passed")


def test_writes_succeed_during_drills(life: Site) -> None:
    """Also reports their latency. The agent pauses between drills, and the writes of those pauses are the comparison."""
    spans = []
    with life.load(reads=1, writes=20) as client:
        for _ in range(DRILLS):
            _make_drill_due(life)
            until("the drill has ended", lambda: Result.parse(_text(life, DRILL)) != LONG_AGO, 300)
            ended = Result.parse(_text(life, DRILL))
            assert ended.outcome == PASSED, ended.detail
            end = datetime.fromisoformat(ended.at).timestamp() + 1
            spans.append((end - ended.seconds - 1, end))
        requests = client.stop()
    writes = [each for each in requests if each.kind == "write"][20:]  # The first ones open the connections.
    during = [each for each in writes if any(start <= each.start <= end for start, end in spans)]
    without = [each for each in writes if each not in during]
    life.tell(
        f"99th percentile of writes: {_p99(during) * 1000:.0f} ms during drills, {_p99(without) * 1000:.0f} ms without "
        f"({len(during)} and {len(without)} requests): {_p99(during) / _p99(without):.2f} times; aim: at most 2"
    )
    assert len(acknowledged(during)) == len(during)
    assert life.lost(requests) == set()


def test_an_upgrade_whose_api_server_cannot_start_touches_no_master(life: Site) -> None:
    """The target's image has a program that rejects the API server's flags."""
    mirror, former = Mirror(life.cloud.url, life.folder / "archives"), dict(life.stack.config)
    target = mirror.config() | {"kubernetesVersion": PATCH, "etcd": former["etcd"]}
    images, program = target["artifacts"]["images"], "/usr/local/bin/kube-apiserver"
    for name in PROGRAMS:
        images[name]["reference"] = f"ha-masters.local/{name}:v{PATCH}"
    source = kubernetes.ensure("kubernetes") / "kube-scheduler"
    images["kube-apiserver"] = mirror._image(
        ContainerImage(images["kube-apiserver"]["reference"], source, program, (program,))
    )
    before, running = life.instance(MASTER), life.inside(MASTER, "pgrep", "-x", "etcd|kube-apiserver")

    stopped = life.stack.up(ONE, check=False, **target)
    life.stack.config = former
    said = " ".join(stopped.output.split())
    life.tell(f"stopped after {stopped.seconds:.0f} s: {said[said.find('The rehearsal') :][:400]}")
    assert stopped.code != 0
    assert "kube-apiserver exited with code 1: Error: unknown flag" in said
    assert life.instance(MASTER) == before
    assert life.inside(MASTER, "pgrep", "-x", "etcd|kube-apiserver") == running


def test_a_good_change_of_flags_is_rehearsed_and_applied(life: Site) -> None:
    outcome = life.stack.up(ONE, controlPlane={"apiServerFlags": {"event-ttl": "2h"}})
    assert "The rehearsal passed" in outcome.output
    assert "--event-ttl=2h" in life.inside(MASTER, "pgrep", "-ax", "kube-apiserver")


def test_a_drill_reports_a_snapshot_that_cannot_be_decrypted(life: Site) -> None:
    database = _snapshot(life)[: -hashlib.sha256().digest_size].replace(ENCRYPTED, ENCRYPTED[:-4] + b"old-")
    name = _upload(life, database + hashlib.sha256(database).digest())
    _make_drill_due(life)
    drill = _drill(life)
    life.tell(f"drill: {drill['detail']}")
    assert (drill["outcome"], drill["snapshot"]) == (FAILED, name)
    assert drill["detail"].startswith("cannot read secrets")
    code, status = told(life.stack)
    assert code == 1
    assert any(each.startswith(f"The restore drill of {name} failed") for each in status["findings"])


def _bucket(life: Site) -> Bucket:
    return Bucket(life.cloud.url, BUCKET, Token("http://127.0.0.1:1"))


def _text(life: Site, name: str) -> bytes:
    found = _bucket(life).read(name)
    return found.content if found else b""


def _snapshot(life: Site) -> bytes:
    return base64.b64decode(life.inside(MASTER, "python3", "-c", SAVE, life.address(MASTER)))


def _upload(life: Site, snapshot: bytes) -> str:
    name = f"{SNAPSHOTS}{now()}-1-m1-b.db"
    _bucket(life).annotate(name, _bucket(life).write(name, snapshot) or "", {VERIFIED_AT: now()})
    return name


def _make_drill_due(life: Site) -> None:
    _bucket(life).write(DRILL, LONG_AGO.to_json().encode())


def _drill(life: Site) -> dict[str, Any]:
    """Returns the next drill's result, as the status has it."""

    def reported() -> dict[str, Any]:
        drill = life.statuses()["m1-b"]["rehearsals"]["drill"]
        return drill if drill and drill["at"] == Result.parse(_text(life, DRILL)).at != LONG_AGO.at else {}

    return until("the drill's result is in the status", reported, 300, life.statuses)


def _sandbox(life: Site) -> dict[str, str]:
    """Returns the unit's properties once its API server runs, and checks its network and its memory limit."""
    pids = life.inside(MASTER, "pgrep", "-f", f"^{paths.STATE}/rehearsal/kube-apiserver", check=False).split()
    if not pids:
        last = Result.parse(_text(life, DRILL))
        assert last == LONG_AGO, f"the drill has ended without an API server: {last.detail}"
        return {}
    shown = life.inside(MASTER, "systemctl", "show", UNIT, "--property=MemoryMax,MemoryCurrent,ControlGroup")
    unit = dict(line.split("=") for line in shown.splitlines())
    assert life.inside(MASTER, "nsenter", f"--net=/proc/{pids[0]}/ns/net", "ip", "route") == ""
    files = (f"/sys/fs/cgroup/{UNIT}/memory.max", f"/sys/fs/cgroup/memory/{UNIT}/memory.limit_in_bytes")
    assert life.inside(MASTER, "cat", *files, check=False).split() == [unit["MemoryMax"]]
    return unit


def _p99(requests: list[Request]) -> float:
    seconds = sorted(each.end - each.start for each in requests)
    return seconds[math.ceil(0.99 * len(seconds)) - 1]
