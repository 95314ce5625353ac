"""Adds to a closed verdict what the serial console of an overdue VM shows, and gives up on a VM that keeps failing.

Age alone doesn't show that a boot has failed, because a pool's `startupScript` may run for ten minutes.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial

from ha_masters.gates.cluster_reader import ClusterReader
from ha_masters.gates.cluster_status import Awaited, Verdict
from ha_masters.gates.console import Boot, boot
from ha_masters.google.references import last_name
from ha_masters.google.side_by_side import Outcome, side_by_side, why
from ha_masters.node.contract.pools import same_template
from ha_masters.node.contract.status_probes import NOT_JOINED_SECONDS

READ_EVERY_SECONDS = 10.0
READ_DEADLINE_SECONDS = 10.0
RETRY_SECONDS = 120.0
"""How long this gate watches an overdue VM before its failure counts. The cause may have been fixed just before, and a VM
pauses for up to 90 s between attempts. A first boot thus gets seven minutes, which covers a slow IAM change.
"""
FAILING_SECONDS = 45.0
"""How long the failure must then remain the console's last word. A worker checks itself every 15 s."""
HOPELESS_SECONDS = 900.0
"""How long this gate watches an overdue VM whose console shows neither a failure nor an attempt, or can't be read. It
exceeds the limit of a `startupScript`.
"""


class OverdueVms:
    """The VMs that one wait of a gate depends on."""

    def __init__(self, reader: ClusterReader, clock: Callable[[], float] = time.monotonic) -> None:
        self._reader, self._clock = reader, clock
        self._due: dict[str, float] = {}
        self._boots: Mapping[str, Outcome] = {}
        self._overdue: dict[str, float] = {}
        self._failed: dict[str, int] = {}
        self._read_at = float("-inf")

    def explained(self, verdict: Verdict) -> Verdict:
        """Returns the verdict with one VM's line, preferably that of a VM that fails. It never raises."""
        now = self._clock()
        # A verdict names no worker while the status is stale. That must not restart the watch.
        self._overdue = {vm.name: now for vm in verdict.awaited if vm.overdue} | self._overdue
        due = self._due | self._overdue
        self._due = {vm.name: due.get(vm.name, now + NOT_JOINED_SECONDS) for vm in verdict.awaited}
        late = [vm for vm in verdict.awaited if now >= self._due[vm.name]]
        if late and now - self._read_at >= READ_EVERY_SECONDS:
            reads = {vm.name: partial(self._read, vm) for vm in late}
            self._boots, self._read_at = side_by_side(reads, READ_DEADLINE_SECONDS), now
        known = [vm for vm in late if self._boots.get(vm.name) is not None]
        self._failed = {vm.name: self._boot(vm).failed_attempts for vm in known} | self._failed
        if not known:
            return verdict
        lost = [vm for vm in known if self._is_lost(vm, now)]
        name = (lost or [vm for vm in known if self._boot(vm).failing] or known)[0].name
        verdict = replace(verdict, reason=verdict.reason + _quote(name, self._boots[name], verdict.reason))
        if not lost:
            return verdict
        patience = min(FAILING_SECONDS, verdict.patience or FAILING_SECONDS)
        return replace(verdict, stuck=True, patience=0.0 if self._has_retried(lost[0]) else patience)

    def _read(self, vm: Awaited) -> Boot | None:
        """Returns None for a VM of a former template. This update replaces it, so its failure doesn't count."""
        compute, place = self._reader.compute, vm.place
        if vm.template and not same_template(compute.template_name(place), last_name(vm.template)):
            return None
        return boot(compute.serial_console(place.project, place.zone, place.instance))

    def _boot(self, vm: Awaited) -> Boot:
        found = self._boots[vm.name]
        return found if isinstance(found, Boot) else Boot()

    def _has_retried(self, vm: Awaited) -> bool:
        """Returns whether a whole attempt has failed while this gate watched. Attempts may follow each other so quickly
        that no failure stays the console's last word for long.
        """
        return self._boot(vm).failed_attempts >= self._failed[vm.name] + 2

    def _is_lost(self, vm: Awaited, now: float) -> bool:
        found = self._boot(vm)
        if vm.repaired or found.working:
            return False
        return now - self._due[vm.name] >= (RETRY_SECONDS if found.failing else HOPELESS_SECONDS)


def _quote(name: str, found: Outcome, reason: str) -> str:
    """Returns a sentence to append; empty if `reason` has the cause already, as from a master's status."""
    if isinstance(found, Exception):
        return f". Cannot read the serial console of {name}: {why(found)}"
    if not found.line:
        return f". The serial console of {name} has no message from ha-masters"
    if found.failing and (cause := found.line.partition(": ")[2]) and cause in reason:
        return ""
    return f'. The serial console of {name} shows "{found.line}"'
