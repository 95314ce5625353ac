"""Sets up systemd units, containerd, Google's guest agent, and packages that a plain Debian image lacks.

`systemctl enable` makes systemd read all units anew, before `--now` starts any (systemctl(1)). It needs no `daemon-reload`.
"""

from __future__ import annotations

import configparser
import io
from collections.abc import Mapping, Sequence
from pathlib import Path

from ha_masters.node.host import paths
from ha_masters.node.host.commands import Commands
from ha_masters.node.host.files import under, unfinished, write

RUNTIME_PACKAGES = ("containerd", "runc", "containernetworking-plugins")
PROGRAMS: Mapping[str, tuple[str, ...]] = {
    "iptables": ("iptables", "ip6tables"),
    "e2fsprogs": ("mkfs.ext4", "e2fsck", "resize2fs"),
    "iproute2": ("ip", "ss"),
    "kmod": ("modprobe",),
    "mount": ("mount", "umount"),
    "util-linux": ("blkid",),
}
"""By Debian package, the programs that the agent, its units and the kubelet run. systemd, coreutils and APT are left out, as
are the start-up script's own bash, curl and Python: without them this code doesn't run.
"""
PACKAGES = tuple(PROGRAMS)
GUEST_AGENT_CONFIG = "/etc/default/instance_configs.cfg"
GUEST_AGENT_CONTROL = "/usr/bin/ggactl_plugin"
CONTAINERD, CONTAINERD_CONFIG = "containerd.service", "/etc/containerd/config.toml"
SHORT_DELAY = "/etc/systemd/logind.conf.d/unattended-upgrades-logind-maxdelay.conf"
INSTALL_SECONDS = 300.0
KERNEL = "/etc/sysctl.d/90-ha-masters.conf"
KERNEL_SETTINGS = "net.ipv4.ip_forward = 1\nfs.inotify.max_user_instances = 8192\n"
"""By default, Debian allows 128 inotify instances for each user. The kubelet, containerd (two for each pod) and programs in
pods all run as root. With about 40 pods, the next one fails with "too many open files" (k0sproject/k0s#8113,
awslabs/amazon-eks-ami#614).
"""

MODULES = "/etc/modprobe.d/ha-masters.conf"
MODULE_SETTINGS = "options nf_conntrack hashsize=131072\n"
"""With this, the kernel tracks a million connections, eight for each entry; kube-proxy never asks for more. By default it
tracks 65,536 with 4 GB of memory and 262,144 with more, and drops further packets (`nf_conntrack_init_start`;
kubernetes/kubernetes#32435 and #28867). The module reads the setting when it is loaded, for the first rule that translates
an address.
"""

_UNITS = "/etc/systemd/system"
_PATH = ("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin")
_RUNTIME_FILES = ("/usr/bin/containerd", "/usr/lib/cni/ptp")
_APT_FAILED = (100,)
_NO_PLUGIN, _NO_UNIT = (1,), (5,)


def install_packages(root: Path, commands: Commands, *, runtime: bool) -> None:
    """Installs missing packages from the image's own repositories. If nothing is missing, as on Google's Debian, it doesn't
    contact them. `runtime`: also containerd, runc and the CNI plugins.

    An installation that was interrupted by a power cut is completed first, because dpkg refuses everything else until then.
    """
    marker = under(root, f"{paths.STATE}/packages-unfinished")
    interrupted = marker.exists()
    missing = [name for name, programs in PROGRAMS.items() if interrupted or not _has(root, programs)]
    if runtime and (interrupted or not all(under(root, file).exists() for file in _RUNTIME_FILES)):
        missing += RUNTIME_PACKAGES
    if missing:
        with unfinished(marker):
            _install(missing, commands)


def _has(root: Path, programs: Sequence[str]) -> bool:
    return all(any(under(root, f"{folder}/{name}").exists() for folder in _PATH) for name in programs)


def _install(packages: Sequence[str], commands: Commands) -> None:
    commands.run("dpkg", "--configure", "-a", seconds=INSTALL_SECONDS)
    quiet = ("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-q", "-y", "-o", "DPkg::Lock::Timeout=120")
    # A suite that has gone from its mirror fails the whole update; what can be installed nevertheless is installed.
    commands.run(*quiet, "update", allow=_APT_FAILED, seconds=INSTALL_SECONDS)
    commands.run(*quiet, "install", "--no-install-recommends", *packages, seconds=INSTALL_SECONDS)


def configure_containerd(root: Path, text: str, commands: Commands, unit: str = "") -> None:
    """Restarts containerd if `text` or `unit` differ from what it runs with. An empty `unit` is the package's own."""
    write(under(root, MODULES), MODULE_SETTINGS)
    write(under(root, KERNEL), KERNEL_SETTINGS)
    commands.run("/lib/systemd/systemd-sysctl", KERNEL)  # For this boot. Not every image has sysctl(8).
    write(under(root, CONTAINERD_CONFIG), text)
    applied = under(root, f"{paths.STATE}/containerd-config")
    if unit:
        write(under(root, f"{_UNITS}/{CONTAINERD}"), unit)
    if not applied.exists() or applied.read_text() != text + unit:
        if unit:
            commands.run("systemctl", "enable", CONTAINERD)
        commands.run("systemctl", "restart", CONTAINERD)
        write(applied, text + unit)


def configure_guest_agent(root: Path, commands: Commands) -> None:
    """Tells Google's guest agent to leave the pods' range alone. By default it adds the range to the machine's own addresses
    (`ip route add to local`), and no packet reaches a pod. The settings:
    https://github.com/GoogleCloudPlatform/guest-agent#configuration.

    Since September 2025, a core plugin does that. It keeps running when its manager restarts, and reads the settings only
    once (google-guest-agent, cmd/ggactl and cmd/core_plugin). With `enable-guest-agent-core-plugin=false` in the metadata,
    the former unit runs instead.
    """
    file = under(root, GUEST_AGENT_CONFIG)
    settings = configparser.ConfigParser()
    settings.read(file)
    marker = under(root, f"{paths.STATE}/guest-agent-unfinished")
    if settings.get("IpForwarding", "ip_aliases", fallback="true") == "false" and not marker.exists():
        return
    settings.read_dict({"IpForwarding": {"ip_aliases": "false"}})
    text = io.StringIO()
    settings.write(text)
    with unfinished(marker):
        write(file, text.getvalue())
        _restart_guest_agent(root, commands)


def _restart_guest_agent(root: Path, commands: Commands) -> None:
    untold = 1
    if under(root, GUEST_AGENT_CONTROL).exists():
        untold, _ = commands.run("ggactl_plugin", "coreplugin", "restart", allow=_NO_PLUGIN)
    if untold:
        commands.run("systemctl", "try-restart", "google-guest-agent.service", allow=_NO_UNIT)


def let_the_kubelet_delay(root: Path) -> bool:
    """Returns whether the kubelet has to restart, so that it can stop pods in order when the machine shuts down.

    The kubelet asks logind for the time that all pods need (`99-kubelet.conf`). Debian's unattended-upgrades, which Google's
    images have, has a file that sorts after it and allows 30 seconds. If the kubelet gets less than it needs, it stops no
    pod at all (kubernetes/kubernetes#102818). This writes a file of the same name in /etc, which replaces that one:
    logind.conf(5).
    """
    return write(under(root, SHORT_DELAY), "# The kubelet says how long a shutdown may be delayed.\n")


def start(root: Path, texts: Mapping[str, str], commands: Commands) -> set[str]:
    """Writes these units, and starts them now and at each boot. Returns the names of those whose text has changed."""
    written = {name for name, text in texts.items() if write(under(root, f"{_UNITS}/{name}"), text)}
    commands.run("systemctl", "enable", "--now", *texts)
    return written


def restart(unit: str, commands: Commands) -> None:
    commands.run("systemctl", "restart", unit)
