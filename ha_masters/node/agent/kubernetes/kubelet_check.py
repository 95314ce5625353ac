"""Decides whether a master's kubelet is healthy, has the wanted version and runs the static pods.

Containers outlive their kubelet, and `systemctl restart` succeeds even if it exits at once. So a master whose pods all
answer may be unable to restart any of them.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import Final, Protocol, cast

from ha_masters.node.contract.metadata import Machine

GRACE_SECONDS: Final = 30.0
"""A kubelet may be unhealthy for this long, as in a restart, before that is a fault."""
STEADY_SECONDS: Final = 10.0
"""A kubelet in a crash loop is healthy for moments. It has recovered once it stays healthy for this long."""

_UNHEALTHY = "the kubelet is not healthy"


class Kubelet(Protocol):
    """What this module needs of `HostWithKubelet`."""

    def kubelet_healthy(self, machine: Machine) -> bool: ...
    def kubelet_error(self) -> str: ...
    def kubelet_version(self) -> str: ...
    def kubelet_runs(self, machine: Machine, pods: Collection[str]) -> bool: ...


class KubeletCheck:
    """`fault` is a problem that waiting won't solve; empty if there is none. A `host` that is no `Kubelet` runs its pods by
    other means, and passes every check.
    """

    def __init__(self, host: object) -> None:
        self._kubelet = cast(Kubelet, host) if hasattr(host, "kubelet_healthy") else None
        self._failing_since: float | None = None
        self._failed_at = float("-inf")
        self.fault = ""

    def health(self, machine: Machine, now: float) -> str:
        """Returns why the kubelet isn't healthy; empty if it is. Call it first in every round. `now` is monotonic."""
        if self._kubelet is None:
            return ""
        if self._kubelet.kubelet_healthy(machine):
            if now - self._failed_at >= STEADY_SECONDS:
                self._failing_since, self.fault = None, ""
            return self.fault
        if self._failing_since is None:
            self._failing_since = now
        self._failed_at = now
        if now - self._failing_since < GRACE_SECONDS:
            return _UNHEALTHY
        error = self._kubelet.kubelet_error()
        self.fault = _UNHEALTHY + (f"; its log: {error}" if error else "")
        return self.fault

    def takeover(self, machine: Machine, pods: Collection[str]) -> str:
        """Returns why a healthy kubelet doesn't run these static pods as configured; empty if it does."""
        if self._kubelet is None:
            return ""
        found, wanted = self._kubelet.kubelet_version(), machine.config.kubernetes_version
        if not found:
            return "the kubelet's version cannot be read"
        if _release(found) != _release(wanted):
            self.fault = (
                f"the kubelet has version {found}, but kubernetesVersion is {wanted}: correct artifacts.kubelet or the "
                "boot image"
            )
            return self.fault
        if not self._kubelet.kubelet_runs(machine, pods):
            return "the kubelet has not reported its static pods as ready yet"
        return ""


def _release(version: str) -> str:
    """Returns the version without the suffix of a custom build."""
    return re.split("[-+]", version)[0]
