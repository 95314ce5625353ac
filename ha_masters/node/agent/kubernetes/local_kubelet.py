"""Queries the kubelet of this master.

It doesn't use the Node or the mirror pods: an admission webhook may reject them, and a missing network add-on keeps a Node
NotReady, however healthy its kubelet is.
"""

from __future__ import annotations

import json
import time
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Final

from ha_masters.node.agent.kubernetes.local_apiserver import LocalHost
from ha_masters.node.contract import ports
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.host import paths, pod_logs
from ha_masters.node.host.commands import Commands, MachineError
from ha_masters.node.host.files import under
from ha_masters.node.host.web import WebError, request, unverified
from ha_masters.node.manifests.pod import Pod
from ha_masters.node.manifests.units import KUBELET

SETTLED_SECONDS: Final = 120.0
"""A kubelet that has run for this long has recreated the static pods, if it ever does."""

_TIMEOUT_SECONDS, _LONGEST = 2.0, 240
_JOURNAL = ("journalctl", "--quiet", f"--unit={KUBELET}", "--lines=12", "--output=cat")
_STARTED = ("systemctl", "show", "--value", "--property=ExecMainStartTimestampMonotonic", KUBELET)


class HostWithKubelet(LocalHost):
    """The machine itself, as `kubelet_check.Kubelet` needs it."""

    def __init__(self, root: Path, commands: Commands) -> None:
        super().__init__(root)
        self._commands = commands
        self._version, self._version_of = "", (0, 0)

    def kubelet_healthy(self, machine: Machine) -> bool:
        try:
            request(
                "GET", f"http://{machine.loopback}:{ports.KUBELET_HEALTH}/healthz", timeout=_TIMEOUT_SECONDS
            )
        except WebError:
            return False
        return True

    def kubelet_error(self) -> str:
        """Returns the kubelet's last error, or else how it exited; empty if the journal has neither."""
        try:
            lines = self._commands.run(*_JOURNAL)[1].splitlines()[::-1]
        except MachineError:
            return ""
        exits = (line for line in lines if "Main process exited" in line)
        return (next(filter(None, map(pod_logs.error_in, lines)), "") or next(exits, ""))[:_LONGEST]

    def kubelet_version(self) -> str:
        """Returns the version of the installed kubelet; empty if it tells none. It is also that of the running one, unless
        `paths.KUBELET_BEHIND` exists.
        """
        binary = under(self._root, f"{paths.BINARIES}/kubelet")
        try:
            stat = binary.stat()
            if (file := (stat.st_ino, stat.st_ctime_ns)) != self._version_of:
                printed = self._commands.run(str(binary), "--version", seconds=10)[1]
                self._version, self._version_of = printed.strip().removeprefix("Kubernetes v"), file
        except (MachineError, OSError):
            return ""
        return self._version

    def kubelet_runs(self, machine: Machine, pods: Collection[str]) -> bool:
        """Returns whether these static pods are ready under the present kubelet.

        The kubelet authorizes requests with a SubjectAccessReview. That fails behind a webhook for all resources that is
        down, and while the kubelet hasn't reloaded an expired certificate. Then only its uptime can tell.
        """
        try:
            wanted, running = self._pods(machine, "/pods"), self._pods(machine, "/runningpods/")
        except (WebError, OSError, ValueError):
            return self._uptime() >= SETTLED_SECONDS
        return all(adopted(f"{name}-{machine.node_name}", wanted, running) for name in pods)

    def _pods(self, machine: Machine, path: str) -> list[Pod]:
        context = unverified()
        stem = under(self._root, paths.secret("apiserver-kubelet-client"))
        context.load_cert_chain(f"{stem}.crt", f"{stem}.key")
        url = f"https://{machine.address}:{ports.KUBELET}{path}"
        return (
            json.loads(request("GET", url, timeout=_TIMEOUT_SECONDS, context=context).body).get("items") or []
        )

    def _uptime(self) -> float:
        try:
            microseconds = int(self._commands.run(*_STARTED)[1])
        except (MachineError, ValueError):
            return 0.0
        return time.monotonic() - microseconds / 1e6 if microseconds else 0.0


def adopted(name: str, wanted: Sequence[Pod], running: Sequence[Pod]) -> bool:
    """Returns whether the kubelet's pod of this name is ready, and the only one in the container runtime.

    A kubelet of another minor may compute another UID (`applyDefaults` in pkg/kubelet/config/common.go). It then starts the
    new pod before it stops the former one, which answers the probes until then, because both use the host's network.
    """
    own, found = _named(name, wanted), _named(name, running)
    return bool(own) and own.keys() == found.keys() and all(map(_ready, own.values()))


def _named(name: str, pods: Sequence[Pod]) -> Mapping[str, Pod]:
    """Returns them by UID."""
    return {
        pod["metadata"]["uid"]: pod
        for pod in pods
        if (pod["metadata"].get("namespace"), pod["metadata"].get("name")) == (pod_logs.NAMESPACE, name)
    }


def _ready(pod: Pod) -> bool:
    containers = pod.get("status", {}).get("containerStatuses") or ()
    return bool(containers) and all(each.get("ready") for each in containers)
