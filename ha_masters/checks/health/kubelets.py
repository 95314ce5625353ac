"""Finds masters whose kubelet is unhealthy or has the wrong version, or whose Node isn't Ready. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ha_masters.checks.health.facts import Present
from ha_masters.node.contract.status import ReplicaStatus


def kubelet_findings(present: Present) -> Iterator[str]:
    """Yields at most one for each master. One whose API server isn't ready has a finding already, with its reason."""
    for master in present.masters:
        if master.serves and master.status and (finding := _finding(master.identity, master.status)):
            yield finding


def _finding(name: str, status: ReplicaStatus) -> str:
    if status.kubelet:
        return f"{name} is not ready: {status.kubelet.rstrip('.')}. If an update caused this, revert it."
    node = status.probes.node if status.probes else None
    if node and node.problem:
        return (
            f"The Node of {name} {node.problem.rstrip('.')}. Run `kubectl describe node {node.name}`, and "
            "`journalctl -u kubelet` on the master."
        )
    if status.versions and status.versions.skewed:
        return (
            f"The Node of {name} reports kubelet {status.versions.kubelet}, but its API server serves "
            f"{status.versions.served}. Unless an update is running, run `journalctl -u kubelet` on the master."
        )
    return ""
