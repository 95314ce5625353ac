"""What a gate does when the engine calls its provider.

In every preview and update, `holds` checks whether the gate's condition is true. If not, the engine counts the gate as
changed, and `pass_through` waits for the condition. `let_go` is called before a deletion.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable
from functools import partial

from ha_masters.gates import measured
from ha_masters.gates.cluster_reader import ClusterReader
from ha_masters.gates.cluster_status import OPEN, Verdict
from ha_masters.gates.looks import FORMER, Props
from ha_masters.gates.overdue import OverdueVms
from ha_masters.gates.table import GATES, Gate, Look
from ha_masters.gates.wait import seen as verdict_of
from ha_masters.gates.wait import until_open
from ha_masters.google.provider_config import ProviderConfig
from ha_masters.google.side_by_side import side_by_side
from ha_masters.google.transport import shared

DEADLINE_VARIABLE = "HA_MASTERS_GATE_DEADLINE_SECONDS"
"""Overrides the deadlines of all gates, for instance for slow machines."""
GAP_DEADLINE_SECONDS = 10.0
"""For measuring the API's gap. Nothing depends on the figure, so an update goes on without it, whatever the failure."""


def pass_through(kind: str, props: Props, google: ProviderConfig, former: Props | None = None) -> None:
    """Waits until the gate of this `kind` opens. Raises `GateClosedError` with the reason at its deadline. `former` are the
    inputs before an update; None for a creation.
    """
    gate = GATES[kind]
    reader = _reader(google)
    waited = None
    asked = gate.waits_on_create if former is None else not _needless(gate, reader, former, props)
    if gate.passes and asked:
        began = time.monotonic()
        _wait(kind, gate, gate.passes, reader, {**props, FORMER: former or {}})
        waited = time.monotonic() - began
    if gate.afterwards:
        _wait(kind, gate, partial(_done, gate.afterwards), reader, props)
    if waited is not None:
        measured.record(reader.bucket(str(props["bucket"])), kind, props, waited)
    if gate.gap and former is not None:
        away = side_by_side({kind: partial(gate.gap, reader, former, props)}, GAP_DEADLINE_SECONDS)[kind]
        if isinstance(away, float):
            measured.record(reader.bucket(str(props["bucket"])), measured.GAP, props, away)


def _needless(gate: Gate, reader: ClusterReader, former: Props, props: Props) -> bool:
    try:
        return gate.needless is not None and gate.needless(reader, former, props)
    except OSError:
        return False


def _done(what: Callable[[ClusterReader, Props], None], reader: ClusterReader, props: Props) -> Verdict:
    """Does it, and tries again after a network failure, as the gate itself does."""
    what(reader, props)
    return OPEN


def holds(kind: str, props: Props, google: ProviderConfig) -> bool:
    """Returns whether the gate's condition is true. If not, it prints the reason.

    During a refresh, the engine passes the inputs that the last update recorded. If an earlier release recorded them, they
    aren't enough for a check. Then the update that follows has other inputs, so the gate changes anyway.
    """
    gate = GATES[kind]
    if gate.holds is None or (gate.since and gate.since not in props):
        return True
    verdict = verdict_of(partial(gate.holds, _reader(google), props))
    if not verdict.open:
        _say(f"{gate.title(props)}: {verdict.reason}")
    elif verdict.warning:
        _say(f"warning: {verdict.warning}")
    return verdict.open


def let_go(kind: str, props: Props, google: ProviderConfig) -> None:
    """Waits until what the gate guards may be deleted. Raises `GateClosedError` at its deadline, so that it is kept."""
    gate = GATES[kind]
    for look in filter(None, (gate.first, gate.lets_go)):
        _wait(kind, gate, look, _reader(google), props)


def _wait(kind: str, gate: Gate, look: Look, reader: ClusterReader, props: Props) -> None:
    deadline = float(os.environ.get(DEADLINE_VARIABLE) or gate.deadline_seconds)
    vms = OverdueVms(reader, time.monotonic)
    until_open(
        gate.title(props),
        lambda: vms.explained(look(reader, props)),
        deadline_seconds=deadline,
        say=_say,
        clock=time.monotonic,
        pause=time.sleep,
    )


_READERS: dict[ProviderConfig, ClusterReader] = {}
_READERS_LOCK = threading.Lock()


def _reader(google: ProviderConfig) -> ClusterReader:
    """Returns the reader that all gates of this process share, because it caches what it has read."""
    with _READERS_LOCK:
        if google not in _READERS:
            _READERS[google] = ClusterReader(shared(google))
        return _READERS[google]


def _say(line: str) -> None:
    """Prints a line, which the engine shows."""
    print(line, flush=True)
