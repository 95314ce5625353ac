"""The state of a cluster as plain values. `cluster_reader` reads it, and `verdicts` uses it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from ha_masters.google.machine import Machine, Place
from ha_masters.node.contract.status import EtcdView, MemberView, ReplicaStatus


@dataclass(frozen=True, slots=True)
class Awaited:
    """A VM whose boot a gate waits for.

    - `overdue`: it is known to be late. Otherwise its time counts from when the gate begins to wait for it.
    - `template`: for a worker, the instance template that its pool requests.
    - `repaired`: the masters will replace it, and that is likely to help.
    """

    place: Place
    overdue: bool = False
    template: str = ""
    repaired: bool = False

    @property
    def name(self) -> str:
        return self.place.instance


@dataclass(frozen=True, slots=True)
class Verdict:
    """Whether a gate is open, and the reason if it isn't. An open verdict may have a `reason` too, as a message for the
    operator.

    - `takes_down`: what this gate allows takes a voter down. No second gate may allow that at the same time (`Claim`).
    - `stuck`: waiting doesn't help, so the gate needn't wait for its whole deadline.
    - `left`: how much remains to be done, in any unit. The deadline begins anew when it falls below all former values.
    - `patience`: for how many seconds a gate waits while it is `stuck`; None for the default.
    - `optional`: the update doesn't need what the gate waits for. Instead of failing, the gate opens with a warning.
    - `warning`: a problem that doesn't keep the gate closed.
    - `awaited`: VMs whose serial consoles may show why the gate stays closed.
    """

    open: bool
    reason: str = ""
    takes_down: bool = False
    stuck: bool = False
    left: int | None = None
    patience: float | None = None
    optional: bool = False
    warning: str = ""
    awaited: tuple[Awaited, ...] = ()


OPEN = Verdict(True)


@dataclass(frozen=True, slots=True)
class Claim:
    """The permission to take down one machine: the one of `replica` with this `instance_id`. It was given `age_seconds` ago.
    `generation` is that of its object in the bucket, which the next claim has to replace.
    """

    replica: str
    instance_id: str
    age_seconds: float
    generation: str


@dataclass(frozen=True, slots=True)
class ClusterStatus:
    """The cluster's state in its bucket. Some gates add what Compute Engine reports.

    - `fresh`: by identity, the statuses of the last 30 s, by the storage server's clock. `written` has their times.
    - `stale`: masters whose status is older. `unreadable`: masters with a fresh status that this release doesn't understand.
    - `machines`: VMs by identity, None for a VM that doesn't exist. Replicas that weren't asked for are missing.
    - `health`: the load balancer's health checks, by the instance's name.
    - `may_stay`: who may be a member of etcd; None if that isn't known.
    - `formed`: an etcd cluster was formed once. `ended`: a destroy has begun.
    """

    fresh: Mapping[str, ReplicaStatus]
    stale: frozenset[str] = frozenset()
    members_generation: str = ""
    retained_generation: str = ""
    health: Mapping[str, str] = field(default_factory=dict)
    unreadable: frozenset[str] = frozenset()
    written: Mapping[str, datetime] = field(default_factory=dict)
    machines: Mapping[str, Machine | None] = field(default_factory=dict)
    claim: Claim | None = None
    formed: bool = True
    may_stay: frozenset[str] | None = None
    ended: bool = False
    pools_generation: str = ""

    @property
    def leader(self) -> ReplicaStatus | None:
        """The status of the master with etcd's leader. If two masters report to be the leader, the newer status counts.

        It is None if one of the leader's voters has later reported another leader, or none: the status of a master that has
        just died is still fresh for half a minute.
        """
        leaders = [each for each in self.fresh.values() if each.etcd and each.etcd.leader == each.replica]
        last = max(leaders, key=lambda each: self._written(each.replica), default=None)
        return None if last is None or self._is_contradicted(last) else last

    @property
    def view(self) -> EtcdView | None:
        """The leader's view."""
        return self.leader.etcd if self.leader else None

    @property
    def nothing_reported(self) -> bool:
        return not (self.fresh or self.stale or self.unreadable)

    def is_off(self, replica: str) -> bool:
        """Returns whether Compute Engine reports that the replica's machine doesn't run, or doesn't exist."""
        if replica not in self.machines:
            return False
        machine = self.machines[replica]
        return machine is None or machine.off

    def members_now(self, view: EtcdView) -> tuple[MemberView, ...]:
        """Returns the members of a view. Those whose machines are off, or were started after the view was written, count as
        unhealthy, because the view may be half a minute old.
        """
        written = self._written(self.leader.replica) if self.leader else 0.0

        def is_well(each: MemberView) -> bool:
            machine = self.machines.get(each.name)
            began_later = bool(machine and machine.started and machine.started.timestamp() > written > 0)
            return each.healthy and not self.is_off(each.name) and not began_later

        return tuple(
            MemberView(each.name, each.id, each.role, is_well(each), each.started) for each in view.members
        )

    def to_leave(self, members: Sequence[MemberView]) -> list[MemberView]:
        """Returns the voters that no list wants, so the masters may remove them at any moment."""
        if self.may_stay is None:
            return []
        return [each for each in members if each.role == "voter" and each.name not in self.may_stay]

    def silence(self, replica: str) -> str:
        """Returns why there is no usable status of this replica, as the end of a sentence."""
        if replica in self.unreadable:
            return "reports a status that this release cannot parse"
        if replica in self.stale:
            return "has not reported for more than 30 s"
        return "has not reported yet"

    def _is_contradicted(self, leader: ReplicaStatus) -> bool:
        voters = {each.name for each in leader.etcd.members if each.role == "voter"} if leader.etcd else set()
        return any(
            each.etcd is not None
            and each.etcd.leader != leader.replica
            and self._written(each.replica) > self._written(leader.replica)
            for name, each in self.fresh.items()
            if name in voters
        )

    def _written(self, replica: str) -> float:
        when = self.written.get(replica)
        return when.timestamp() if when else 0.0
