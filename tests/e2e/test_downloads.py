"""`make up` in a fresh clone, without Go and with empty caches, against a loopback mirror of the publishers.

The mirror holds the source builds, so this tests the installation, and not how the published programs behave.
"""

import json
import os
import resource
import shutil
import subprocess
import time
from collections import defaultdict
from contextlib import suppress
from pathlib import Path

import pytest

from ha_masters.lab.machines import host
from ha_masters.lab.toolchain import kubernetes
from ha_masters.lab.toolchain.kubernetes import published
from tests.figures import tell
from tests.lab.toolchain import mirror
from tests.stack.harness import ROOT

pytestmark = [
    pytest.mark.live,
    pytest.mark.root,
    pytest.mark.timeout(3600),
    pytest.mark.skipif(bool(host.missing()), reason=host.missing()),
]

SOURCE_BUILD_CPU_SECONDS, SHARE = 2100, 0.2


def built(toolchain):
    """Returns the files of the mirror."""
    folders = (
        toolchain.bin,
        *toolchain.home.glob("plugins/*/"),
        kubernetes.ensure("etcd"),
        kubernetes.ensure("kubernetes", only=published.PROGRAMS),
    )
    programs = {file.name: file for folder in folders for file in folder.iterdir()}

    def read(name):
        content = programs[name].read_bytes()
        if (
            name == "pulumi-language-python"
        ):  # The lab's is a script, whose modules no published archive holds.
            return content.replace(b"$here/../lib", bytes(toolchain.bin.parent / "lib"))
        return content

    return mirror.published(read)


def path_without(*commands):
    path = os.pathsep.join(
        folder
        for folder in os.get_exec_path()
        if not Path(folder).is_relative_to(ROOT)
        and not any((Path(folder) / name).exists() for name in commands)
    )
    if not shutil.which("make", path=path):
        pytest.skip(f"{' or '.join(commands)} can't be taken off PATH without make")
    return path


def ended_cpu():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def running_cpu(root):
    """Of a process and its descendants, those that ended included: proc(5), fields 14 to 17."""
    children, ticks = defaultdict(list), {}
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):
            fields, pid = stat.read_text().rpartition(")")[2].split(), int(stat.parent.name)
            children[int(fields[1])].append(pid)
            ticks[pid] = sum(map(int, fields[11:15]))
    tree = [root]
    for pid in tree:
        tree += children[pid]
    return sum(ticks[pid] for pid in tree) / os.sysconf("SC_CLK_TCK")


def test_a_fresh_clone_without_go_gets_three_ready_masters(toolchain, tmp_path):
    clone = tmp_path / "clone"
    subprocess.run(["git", "clone", "--quiet", ROOT, clone], check=True)
    forgotten = ("HA_MASTERS_", "PULUMI_", "PYTHON", "LAB_", "MAKE", "UV_CACHE_DIR", "VIRTUAL_ENV")
    with mirror.serving(built(toolchain)) as server:
        environment = {
            name: value for name, value in os.environ.items() if not name.startswith(forgotten)
        } | {
            "PATH": path_without("go", "pulumi"),
            "XDG_CACHE_HOME": str(tmp_path / "cache"),
            "XDG_STATE_HOME": str(tmp_path / "state"),
            "HA_MASTERS_TOOLCHAIN_MIRROR": server.url,
        }

        def run(*command, check=True):
            done = subprocess.run(
                command, cwd=clone, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True
            )
            assert not check or done.returncode == 0, done.stdout + done.stderr
            return done.stdout

        try:
            began, used = time.monotonic(), ended_cpu()
            output = run("make", "up")
            seconds, cpu = time.monotonic() - began, ended_cpu() - used
            lab = running_cpu(json.loads(run(".venv/bin/lab", "status", "--json"))["pid"])
        finally:
            run("make", "down", check=False)
    print(output)
    ready = [line.split()[0] for line in output.splitlines() if line.split()[1:2] == ["Ready"]]
    assert ready == ["dev-m1-b", "dev-m2-c", "dev-m3-d"]
    assert set(server.requested) == set(server.files)
    assert len(output.splitlines()) <= 100
    tell("make up with downloads, empty caches", seconds)
    tell("its CPU time", cpu + lab, SHARE * SOURCE_BUILD_CPU_SECONDS)
    tell("of that, the simulator and its machines", lab)
    shutil.rmtree(tmp_path / "cache")  # Gigabytes, which pytest would keep for three runs.
