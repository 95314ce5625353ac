"""Prepares a worker before its kubelet starts: local SSDs, sysctls, then the pool's start-up script.

The kubelet's unit requires `paths.PREPARED`, which a reboot removes. So no pod runs on a node where one of these failed. The
node doesn't join, and a rollout stops at it.
"""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Final

from ha_masters.node.contract.tuning import Tuning
from ha_masters.node.host import paths
from ha_masters.node.host.commands import Commands, MachineError
from ha_masters.node.host.files import under, write

SSD_DEVICE: Final = "/dev/disk/by-id/google-local-nvme-ssd-"
SSD_MOUNT: Final = "/mnt/disks/ssd"
"""Both end with the disk's number, from 0."""

SCRIPT: Final = f"{paths.STATE}/startup-script"
SCRIPT_UNIT: Final = "ha-masters-startup"
SCRIPT_SECONDS: Final = 600

_MODULES: Final = {"net.netfilter.": "nf_conntrack", "net.bridge.": "br_netfilter", "sunrpc.": "sunrpc"}
"""These parameters exist only once their module is loaded."""

_NO_SIGNATURE: Final = 2  # blkid(8), with -p


def prepare(root: Path, tuning: Tuning, commands: Commands, environment: Mapping[str, str]) -> None:
    """Idempotent; the script runs until it has succeeded once in this boot. Raises MachineError or OSError."""
    if not tuning.prepares:
        return
    for number in range(tuning.local_ssds):
        _mount_ssd(root, number, commands)
    _set_sysctls(root, tuning.sysctls, commands)
    if tuning.startup_script and not under(root, paths.PREPARED).exists():
        _run_script(root, tuning.startup_script, commands, environment)
    write(under(root, paths.PREPARED), "")


def _mount_ssd(root: Path, number: int, commands: Commands) -> None:
    """A local SSD keeps its data in a reboot, and is blank after the VM was stopped."""
    device, folder = under(root, f"{SSD_DEVICE}{number}"), f"{SSD_MOUNT}{number}"
    if f" {folder} " in under(root, "/proc/mounts").read_text():
        return
    if not device.exists():
        raise MachineError(f"local SSD {number} is missing at {SSD_DEVICE}{number}")
    if commands.run("blkid", "-p", str(device), allow=(_NO_SIGNATURE,))[0]:
        commands.run("mkfs.ext4", "-q", "-m", "0", str(device))
    under(root, folder).mkdir(parents=True, exist_ok=True)
    commands.run("mount", "-o", "discard,noatime", str(device), str(under(root, folder)))


def _set_sysctls(root: Path, sysctls: Mapping[str, str], commands: Commands) -> None:
    """Writes to /proc itself, because systemd-sysctl ignores unknown names."""
    for prefix, module in _MODULES.items():
        if any(name.startswith(prefix) and not _file(root, name).exists() for name in sysctls):
            commands.run("modprobe", module)
    for name, value in sysctls.items():
        if not _file(root, name).is_file():
            raise MachineError(f"this kernel has no sysctl {name}: correct the pool's sysctls")
        try:
            _file(root, name).write_text(value)
        except OSError as error:
            raise MachineError(
                f"could not set the sysctl {name} to {value!r} ({error.strerror}): correct the pool's sysctls"
            ) from None


def _file(root: Path, sysctl: str) -> Path:
    return under(root, f"/proc/sys/{sysctl.replace('.', '/')}")


def _run_script(root: Path, script: str, commands: Commands, environment: Mapping[str, str]) -> None:
    """As a transient unit, so that its deadline ends all of its processes.

    Its output may contain secrets, and the project's viewers can read the serial console. So it goes only to the journal,
    and not as the facility `daemon`, which Google's images copy to the console (/etc/rsyslog.d/90-google.conf).
    """
    write(under(root, SCRIPT), script, 0o700)
    under(root, paths.KUBELET_ADDITIONS).mkdir(parents=True, exist_ok=True)
    properties = (
        "Type=oneshot",
        f"TimeoutStartSec={SCRIPT_SECONDS}",
        "StandardOutput=journal",
        "SyslogFacility=user",
    )
    flags = (
        "--quiet",
        "--wait",
        "--collect",
        f"--unit={SCRIPT_UNIT}",
        *(f"--property={each}" for each in properties),
    )
    variables = (f"--setenv={name}={value}" for name, value in environment.items())
    try:
        commands.run("systemd-run", *flags, *variables, SCRIPT, seconds=SCRIPT_SECONDS + 120)
    except MachineError:
        raise MachineError(
            f"the pool's startupScript failed, or ran for over {SCRIPT_SECONDS} s: see `journalctl -u {SCRIPT_UNIT}`"
        ) from None
