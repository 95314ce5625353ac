"""The kinds of gates: the title, what is checked on which occasion, and how long each waits."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from ha_masters.config.pools import GATE_DEADLINE_SECONDS
from ha_masters.gates import last_logs, looks
from ha_masters.gates.cluster_reader import ClusterReader
from ha_masters.gates.cluster_status import Verdict
from ha_masters.gates.looks import Props

Look = Callable[[ClusterReader, Props], Verdict]


@dataclass(frozen=True, slots=True)
class Gate:
    """One kind of gate.

    - `passes` is checked on create and update.
    - `holds` is checked in each run. Without it, the gate only waits when its inputs change.
    - `lets_go` is checked before the deletion. `first` is waited for before it, so that `lets_go` has the last word.
    - `needless` gets the former and the new inputs of an update. If it returns True, nothing happens that the gate guards,
      and it isn't asked.
    - `afterwards` is called once the gate has passed.
    - `gap` gets the former and the new inputs of an update that has passed, and returns the seconds without the API, if any.
    - `since` is an input that gates of release 0.1 lack.
    """

    title: Callable[[Props], str]
    deadline_seconds: float
    passes: Look | None = None
    holds: Look | None = None
    lets_go: Look | None = None
    waits_on_create: bool = True
    needless: Callable[[ClusterReader, Props, Props], bool] | None = None
    since: str = ""
    afterwards: Callable[[ClusterReader, Props], None] | None = None
    gap: Callable[[ClusterReader, Props, Props], float | None] | None = None
    first: Look | None = None


GATES: Mapping[str, Gate] = {
    "alive": Gate(
        title=lambda props: f"Checking {props['cluster']} for an interrupted destroy",
        deadline_seconds=60.0,
        holds=looks.not_ended,
        afterwards=looks.take_back_the_end,
    ),
    "end": Gate(
        title=lambda props: f"Starting to destroy {props['cluster']}",
        deadline_seconds=60.0,
        lets_go=looks.end,
    ),
    "turn": Gate(
        title=lambda props: f"Waiting to update {props['replica']}",
        deadline_seconds=300.0,
        passes=looks.turn,
        holds=looks.turn_is_over,
        needless=looks.stops_nothing,
        since="instance",
    ),
    "disk-turn": Gate(
        title=lambda props: f"Waiting to replace the disk of {props['replica']}",
        deadline_seconds=300.0,
        passes=looks.disk_turn,
        needless=lambda *_: True,  # A disk is replaced with its turn, and that is a creation.
    ),
    "machine-guard": Gate(
        title=lambda props: f"Waiting to delete VM {props['instance']}",
        deadline_seconds=300.0,
        first=last_logs.logs_sent,
        lets_go=looks.machine_guard,
    ),
    "data-guard": Gate(
        title=lambda props: f"Waiting to delete disk {props['disk']}",
        deadline_seconds=300.0,
        lets_go=looks.data_guard,
    ),
    "ready": Gate(
        title=lambda props: f"Waiting for {props['replica']} to be ready",
        deadline_seconds=900.0,
        passes=looks.ready,
        holds=looks.ready,
        waits_on_create=False,
        since="instance",
        afterwards=looks.release,
    ),
    "joined": Gate(
        title=lambda props: f"Waiting for {', '.join(props['members'])} to join etcd",
        deadline_seconds=1200.0,
        passes=looks.joined,
        holds=looks.joined,
        since="places",
    ),
    "left": Gate(
        title=lambda _: "Verifying the etcd member list",
        deadline_seconds=900.0,
        passes=looks.left,
        holds=looks.left,
        since="places",
    ),
    "pools": Gate(
        title=lambda _: "Waiting for node pools",
        deadline_seconds=GATE_DEADLINE_SECONDS,
        passes=looks.pools_told,
        holds=looks.pools,
    ),
    "pools-leave": Gate(
        title=lambda _: "Deleting all node pools",
        deadline_seconds=GATE_DEADLINE_SECONDS,
        lets_go=looks.pools_leave,
    ),
    "pool-guard": Gate(
        title=lambda props: f"Waiting to delete instance group {props['group']}",
        deadline_seconds=900.0,
        lets_go=looks.pool_guard,
    ),
    "services-leave": Gate(
        title=lambda _: "Checking for remaining Service load balancers",
        deadline_seconds=120.0,
        lets_go=looks.services_leave,
    ),
    "volumes-leave": Gate(
        title=lambda _: "Checking for remaining persistent volume disks",
        deadline_seconds=120.0,
        lets_go=looks.volumes_leave,
    ),
    "api": Gate(
        title=lambda _: "Waiting for the API",
        deadline_seconds=600.0,
        passes=looks.api,
        holds=looks.api,
        gap=looks.api_gap,
    ),
}
"""The gates by `kind`, which is in the pickled provider. An unknown kind is an error, never an open gate."""
