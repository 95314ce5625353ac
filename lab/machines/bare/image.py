"""Debian 13 as Google's image has it, without what only a computer of its own has: kernel, loader, SSH, a network to set up.

What Google's image holds follows from how it is made: GoogleCloudPlatform/compute-image-tools,
daisy_workflows/image_build/debian (build_fai.py names the classes, fai_config has Google's own packages), and
salsa.debian.org/cloud-team/debian-cloud-images, config_space/trixie/package_config. It begins with debootstrap's smallest
variant, as this does, so what no package of the list needs isn't there: no `conntrack`, and perhaps no `sysctl`.

Google's guest agent of today can't be had of Debian, whose own is of 2021: that runs start-up scripts here, and
`guest_agent.py` does the rest, under the names and by the unit of Google's package (GoogleCloudPlatform/guest-agent,
packaging/debian and google-guest-agent-manager.service).
"""

from __future__ import annotations

import hashlib
import shutil
import time
from collections.abc import Callable
from pathlib import Path
from typing import Final

from ha_masters.lab.machines.bare import authority, guest_agent
from ha_masters.lab.machines.guest_settings import SYSTEMD_CGROUP
from ha_masters.lab.machines.host import HostError, missing
from ha_masters.lab.machines.image import Image, root
from ha_masters.lab.machines.trixie import SUITE
from ha_masters.lab.network.links import METADATA_SERVER
from ha_masters.lab.toolchain import place
from ha_masters.lab.toolchain.lock import held

PACKAGES: Final = (
    "systemd",
    "systemd-sysv",
    "dbus",
    # SYSTEM_BOOT of debian-cloud-images, and what netplan.io brings.
    "apparmor",
    "apt-utils",
    "init",
    "iproute2",
    "iptables",
    "iputils-ping",
    "kmod",
    "less",
    "libnss-myhostname",
    "libnss-resolve",
    "libpam-systemd",
    "linux-sysctl-defaults",
    "netbase",
    "polkitd",
    "sudo",
    "systemd-resolved",
    "udev",
    "unattended-upgrades",
    "zstd",
    # Not required in Debian 13. It is left over from cloud-initramfs-growroot, which GCE_SPECIFIC removes.
    "e2fsprogs",
    # EXTRAS, as far as a machine's first boot may lean on it.
    "ca-certificates",
    "curl",
    "ethtool",
    "psmisc",
    "xz-utils",
    # GCE_SPECIFIC, as far as Debian has it.
    "google-guest-agent",
    "jq",
    "net-tools",
    "python3",
)

_FILES: Final = {
    # What DHCP tells a VM of Google's.
    "etc/systemd/resolved.conf.d/lab.conf": f"[Resolve]\nDNS={METADATA_SERVER}\nDomains=google.internal\n",
    "etc/systemd/system/google-guest-agent-manager.service": "[Unit]\nAfter=network-online.target\n[Service]\nType=exec\n"
    "ExecStart=/usr/bin/google_guest_agent_manager\nOOMScoreAdjust=-999\nRestart=always\nKillMode=process\n"
    "[Install]\nWantedBy=multi-user.target\n",
    # The agent of before is off. At a machine's first boot systemd enables what no preset disables.
    "etc/systemd/system-preset/10-google.preset": "disable google-guest-agent.service\n",
    "etc/containerd/conf.d/lab.toml": "version = 3\n[plugins.'io.containerd.cri.v1.runtime']\n"
    "restrict_oom_score_adj = true\n"
    f"[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]\nSystemdCgroup = {SYSTEMD_CGROUP}\n",
}
_GUEST_AGENT: Final = Path(__file__).with_name("guest_agent.py")
_GUEST_AGENTS_NAMES: Final = (
    guest_agent.PLUGIN,
    "/usr/bin/google_guest_agent_manager",
    "/usr/bin/ggactl_plugin",
)

Progress = Callable[[str], None]


def cache() -> Path:
    return place.cache().parent / "bare-machine-image"


def ensure(progress: Progress = print) -> Image:
    """Returns the image, built if need be, which takes a minute. Raises ImageUnavailableError or HostError, for people."""
    folder = cache() / _key()
    if not folder.exists():
        with held(folder.with_suffix(".lock"), "another process builds the bare machines' image", progress):
            if not folder.exists():
                _build(folder, progress)
    return Image(folder)


def _key() -> str:
    sources = (Path(root.__file__), Path(authority.__file__), _GUEST_AGENT)
    parts = repr((SUITE, PACKAGES, _FILES)) + "".join(each.read_text() for each in sources)
    return hashlib.sha256(parts.encode()).hexdigest()[:16]


def _build(folder: Path, progress: Progress) -> None:
    if why := missing():
        raise HostError(f"The bare machines' image can't be built: {why}.")
    began = time.monotonic()
    building = folder.with_suffix(".building")
    shutil.rmtree(building, ignore_errors=True)
    building.mkdir(parents=True)
    made = Image(building)
    progress("building the bare machines' image, about a minute: Debian's packages")
    root.make(made.root, PACKAGES, _FILES, suite=SUITE)
    (made.root / "etc/resolv.conf").unlink(missing_ok=True)
    (made.root / "etc/resolv.conf").symlink_to("../run/systemd/resolve/stub-resolv.conf")
    for name in _GUEST_AGENTS_NAMES:
        program = made.root / name[1:]
        program.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(_GUEST_AGENT, program)
        program.chmod(0o755)
    root.run("chroot", str(made.root), "systemctl", "disable", "google-guest-agent.service")
    certificate = authority.make(building)
    shutil.copy(certificate, made.root / "usr/local/share/ca-certificates/lab.crt")
    root.run("chroot", str(made.root), "update-ca-certificates")
    made.containerd.mkdir()
    building.rename(folder)
    progress(f"bare machines' image built in {time.monotonic() - began:.0f} s")
