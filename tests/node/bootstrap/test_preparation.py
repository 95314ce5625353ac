"""A worker with settings of its pool: what happens before its kubelet starts, and that a failure keeps it from starting."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from ha_masters.node.bootstrap.command import attempt
from ha_masters.node.host import paths, preparation
from ha_masters.node.host.files import under, write
from ha_masters.node.host.metadata_server import Metadata
from tests.node.bootstrap.metadata_server import MetadataServer
from tests.node.bootstrap.site import Programs
from tests.node.bootstrap.test_worker import changed, metadata

__all__ = ["metadata"]

SCRIPT = "#!/bin/sh\ntrue\n"
SSD = f"{preparation.SSD_DEVICE}0"
MAPS = "/proc/sys/vm/max_map_count"


@pytest.fixture
def tuned(root: Path, metadata: MetadataServer) -> Metadata:
    write(under(root, SSD), "")
    write(under(root, MAPS), "65530")
    changed(metadata, sysctls={"vm.max_map_count": "262144"}, startupScript=SCRIPT, localSsds=1)
    return Metadata(metadata.url)


def programs_of(programs: Programs) -> list[str]:
    return [call.split()[0] for call in programs.taken()]


def test_disks_sysctls_and_script_come_before_the_kubelet(
    root: Path, tuned: Metadata, programs: Programs
) -> None:
    assert attempt(root, tuned, programs)
    assert f"mount -o discard,noatime {SSD} /mnt/disks/ssd0" in programs.calls
    assert programs_of(programs)[-6:] == [
        "blkid",
        "mkfs.ext4",
        "mount",
        "systemd-run",
        "systemctl",
        "systemctl",
    ]
    assert (under(root, MAPS).read_text(), under(root, preparation.SCRIPT).read_text()) == ("262144", SCRIPT)
    unit = under(root, "/etc/systemd/system/kubelet.service").read_text()
    assert f"ConditionPathExists={paths.PREPARED}\n" in unit
    assert f"--config-dir={paths.KUBELET_ADDITIONS} " in unit


def test_the_script_s_output_stays_off_the_serial_console(root, tuned, programs):
    attempt(root, tuned, programs)
    [flags] = [call.split() for call in programs.calls if call.startswith("systemd-run")]
    assert {"--property=StandardOutput=journal", "--property=SyslogFacility=user"} <= set(flags)


def test_the_script_runs_once_in_each_boot_and_a_disk_keeps_its_data(
    root: Path, tuned: Metadata, programs: Programs
) -> None:
    attempt(root, tuned, programs)
    programs.taken()
    write(under(root, "/proc/mounts"), "/dev/nvme0n1 /mnt/disks/ssd0 ext4 rw 0 0\n")
    assert attempt(root, tuned, programs)
    assert not {"systemd-run", "mount"} & set(programs_of(programs))

    under(root, paths.PREPARED).unlink()
    write(under(root, "/proc/mounts"), "")
    assert attempt(root, tuned, programs)
    assert {"systemd-run", "mount", "mkfs.ext4"} & set(programs_of(programs)) == {"systemd-run", "mount"}


@pytest.mark.parametrize(
    ("missing", "failing", "says"),
    [
        (MAPS, "", "this kernel has no sysctl vm.max_map_count"),
        (SSD, "", "local SSD 0 is missing"),
        ("/nothing", "systemd-run", "startupScript failed"),
    ],
)
def test_a_failure_keeps_the_kubelet_from_starting(
    root: Path,
    tuned: Metadata,
    programs: Programs,
    capsys: pytest.CaptureFixture[str],
    missing: str,
    failing: str,
    says: str,
) -> None:
    under(root, missing).unlink(missing_ok=True)
    programs.failing = failing
    assert not attempt(root, tuned, programs)
    assert says in capsys.readouterr().out
    assert not under(root, paths.PREPARED).exists()
    assert not [call for call in programs.calls if "kubelet.service" in call]


def test_the_machine_s_overrides_are_merged_with_the_pool_s_settings(
    root: Path, metadata: MetadataServer, programs: Programs
) -> None:
    kubelet = {"maxPods": 200, "registryBurst": 5, "evictionHard": {"memory.available": "1Gi"}}
    changed(metadata, kubelet=kubelet, reserved={"cpu": "1", "memory": "2Gi"})
    metadata.change(kubelet_overrides='{"registryBurst": 7}')
    assert attempt(root, Metadata(metadata.url), programs)
    written = json.loads(under(root, paths.KUBELET_CONFIG).read_text())
    wanted = kubelet | {
        "registryBurst": 7,
        "systemReserved": {"cpu": "1", "memory": "2Gi"},
        "mergeDefaultEvictionSettings": True,
    }
    assert {key: written[key] for key in wanted} == wanted
