"""`ha-masters selftest` in the lab: a whole run on machines, and the cleanup after Ctrl-C on the real engine."""

from __future__ import annotations

import ctypes
import os
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.parse import urlsplit

import pytest
import requests
import yaml

from ha_masters.lab.machines.image import archive
from ha_masters.lab.machines.image.recipe import PAUSE, ContainerImage
from ha_masters.lab.toolchain import ensure, kubernetes
from ha_masters.lab.toolchain.kubernetes.recipe import KUBERNETES
from ha_masters.node.contract.cloud_controller import NAME
from tests.e2e import volumes
from tests.e2e.lab import Lab, cloud_of_machines, on_machines
from tests.e2e.site import GATE_SECONDS, OUTSIDE
from tests.e2e.web import hand_out
from tests.stack.harness import PROJECT, REGION, Cloud, Stack, cloud
from tests.waiting import until

pytestmark = [*on_machines(timeout=5400), pytest.mark.live]


def test_a_whole_run_passes_and_leaves_nothing(tmp_path: Path) -> None:
    with cloud_of_machines(tmp_path) as running:
        lab = Lab(tmp_path, running)
        outside, images = lab.outside(), [_cloud_controller(tmp_path), *volumes.archives(tmp_path)]
        with _simulator_in(outside[-1], running), _selftest(tmp_path, running, outside) as process:
            code = _wait_and_hand_out(process, lab, images)
        report = _report(tmp_path, running)
    assert (code, "**Passed.**" in report) == (0, True)
    assert [row.split(" | ")[-1] for row in report.splitlines() if row.startswith("| ")][1:] == ["0 |"] * 8


def test_ctrl_c_during_the_first_update_leaves_nothing(tmp_path: Path) -> None:
    with cloud(tmp_path / "cloud") as running:
        policy = {"compute.managed.restrictProtocolForwardingCreationForTypes": {"enforce": True}}
        requests.post(f"{running.url}/lab/v1/org-policies", json=policy, timeout=10).raise_for_status()
        with _selftest(tmp_path, running) as process:
            until("a VM exists", lambda: running.facts()["instances"] or process.poll() is not None, 300)
            os.killpg(process.pid, signal.SIGINT)  # As a terminal does.
            code = process.wait()
        report = _report(tmp_path, running)
    assert (code, "Interrupted at the step: Create one master" in report) == (130, True)


def _cloud_controller(folder: Path) -> Path:
    program, file = f"/{NAME}", folder / f"{NAME}.tar"
    built = kubernetes.ensure("cloud") / NAME
    archive.write(ContainerImage(f"ha-masters.local/{NAME}:v{KUBERNETES}", built, program, (program,)), file)
    return file


def _wait_and_hand_out(process: subprocess.Popen[bytes], lab: Lab, images: Sequence[Path]) -> int:
    """The machines' image lacks the cloud controller and the disk driver. Each machine gets them once there is a pool."""
    served: set[str] = set()
    while True:
        with suppress(subprocess.TimeoutExpired):
            return process.wait(3)
        with suppress(
            OSError, AssertionError, KeyError, subprocess.TimeoutExpired
        ):  # It may still be booting.
            if any("pools" in each.read_text() for each in lab.folder.glob("*/Pulumi.selftest.yaml")):
                for machine in sorted(lab.machines().keys() - served):
                    hand_out(lab, [machine], images)
                    served.add(machine)


def _report(folder: Path, running: Cloud) -> str:
    """Returns the report, once it is certain that nothing else remains."""
    [file] = folder.glob("selftest-*.md")
    report = file.read_text()
    print(report)
    assert "Nothing is left in the project." in report
    assert not file.with_suffix("").exists()
    assert not running.facts()["instances"]
    assert "PRIVATE KEY" not in report
    return report


@contextmanager
def _selftest(folder: Path, running: Cloud, prefix: Sequence[str] = ()) -> Iterator[subprocess.Popen[bytes]]:
    (folder / "lab.yaml").write_text(yaml.safe_dump({"config": {"ha-masters:artifacts": {"from": "image"}}}))
    lab = Stack(folder, running, ensure(), gate_deadline_seconds=GATE_SECONDS, hurries=False).environment
    options = [
        f"--project={PROJECT}",
        f"--region={REGION}",
        f"--authorized-network={OUTSIDE}",
        f"--image={PAUSE}",
    ]
    with subprocess.Popen(
        [*prefix, sys.executable, "-m", "ha_masters.cli", "selftest", *options, "--config=lab.yaml", "--yes"],
        cwd=folder,
        env={name: value for name, value in lab.items() if not name.lower().endswith("_proxy")},
        start_new_session=True,
    ) as process:
        try:
            yield process
        finally:
            process.terminate()


@contextmanager
def _simulator_in(namespace: str, running: Cloud) -> Iterator[None]:
    """Only the lab's outside world reaches the cluster's API. This makes the simulator answer there too."""
    address = ("127.0.0.1", urlsplit(running.url).port or 0)

    def listen() -> socket.socket:
        with Path("/run/netns", namespace).open() as target:
            if ctypes.CDLL(None, use_errno=True).setns(target.fileno(), 0):
                raise OSError(ctypes.get_errno(), f"cannot enter {namespace}")
        return socket.create_server(address)

    def copy(source: socket.socket, sink: socket.socket) -> None:
        with suppress(OSError):
            while data := source.recv(65_536):
                sink.sendall(data)
        with suppress(OSError):
            sink.shutdown(socket.SHUT_WR)

    def relay(client: socket.socket) -> None:
        with client, socket.create_connection(address) as simulator, ThreadPoolExecutor(1) as other:
            other.submit(copy, client, simulator)
            copy(simulator, client)

    def accept() -> None:
        with suppress(OSError):
            while True:
                threading.Thread(target=relay, args=(server.accept()[0],), daemon=True).start()

    with ThreadPoolExecutor(1) as entering:  # Only its thread changes the namespace.
        server = entering.submit(listen).result()
    threading.Thread(target=accept, daemon=True).start()
    with server:
        try:
            yield
        finally:
            server.shutdown(socket.SHUT_RDWR)
