"""`plan(desired, members, health) -> step`: what this machine's agent does next. Pure: no clock, no I/O, no memory.

Who acts: each agent plans for the whole cluster by the same rules. It performs the step only if it is its own (`step.by`),
and otherwise waits. Steps of a machine (start, join, drain, …) belong to that machine, steps of membership to the leader's.
If two agents both believe that they have the leader, no harm is done: etcd orders membership changes, one at a time, and
refuses those of a leader without a quorum.

Promises, if the inputs are as `node.planner.observed` describes them:
- No step loses the quorum: if the living voters were a quorum before it, they are one after it.
- Nothing changes if the desired state is empty, absent or unreadable, without a quorum, or before the bootstrap marker names
  this cluster.
- There is at most one learner. A replica joins as a learner, and votes only once it is in sync. So reverting the list before
  that costs nothing, and 1→2→1 is safe while both live.
- A member whose disk is gone is removed before its replica joins again. So etcd never meets an old id with an empty log.
- Grow before shrink: a healthy member leaves only after all wanted ones vote. It is drained first, unless its machine has
  been silent for long, and it doesn't leave while it leads.
- Once faults stop and the quorum is alive, the voters become the wanted ones.

What can't be saved: if a majority of voters lost their disks, etcd can't decide anything, and so can't repair its
membership: one of one, either of two, two of three. The planner then waits and says so. The operator asks for a restore
(`node.planner.restoring`), from a snapshot or from the last disk. Between the promotions to two and to three voters, losing
either is such a loss: two replicas are no better than one.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from ha_masters.node.planner.membership import membership_step
from ha_masters.node.planner.observed import Desired, EtcdMember, Health, Patience
from ha_masters.node.planner.restoring import Restoring
from ha_masters.node.planner.steps import (
    Bootstrap,
    Decline,
    Discard,
    Join,
    Nothing,
    Start,
    Step,
    Undrain,
    Wait,
    words,
)
from ha_masters.node.planner.view import View

__all__ = ["plan", "refusal"]


def plan(
    desired: Desired,
    members: Sequence[EtcdMember] | None,
    health: Health,
    patience: Patience | None = None,
) -> Step:
    """Returns the next step of the agent on `health.local`: its own step, a `Wait` with its reason, or `Nothing`.

    `members` is etcd's member list, or None if no etcd answered. It returns a step for any input.
    """
    me = health.local
    refused = refusal(desired, health)
    view = None if refused else View.of(desired, members, health)
    restoring = Restoring.of(desired, health, view) if view else None
    if step := _Machine(me, members, health, view, refused, restoring).step():
        return step
    if view is None:
        return Wait(me, refused)
    refused = restoring.refusal() if restoring else ""
    if refused and health.leader == me and view.has_quorum():
        return Decline(me, refused)
    step = membership_step(view, patience or Patience())
    if refused and isinstance(step, Nothing):
        return Wait(me, refused)
    if step.by == me or isinstance(step, Wait | Nothing):
        return step
    return Wait(me, f"waiting for {step.by} to {words(step)}")


def refusal(desired: Desired, health: Health) -> str:
    """Returns why the desired state must not be applied; empty if it may."""
    if desired.members is None or not desired.members.members:
        return (
            desired.problem or "desired/members.json is empty or absent: waiting for `pulumi up` to write it"
        )
    if desired.retained is not None and desired.retained.cluster != desired.members.cluster:
        return (
            f"desired/retained.json is of cluster {desired.retained.cluster!r}, desired/members.json of "
            f"{desired.members.cluster!r}: waiting for `pulumi up` to write them again"
        )
    if desired.restore is not None and desired.restore.cluster != desired.members.cluster:
        return (
            f"desired/restore.json is of cluster {desired.restore.cluster!r}, desired/members.json of "
            f"{desired.members.cluster!r}: waiting for `pulumi up` to write them again"
        )
    if health.marker_problem:
        return health.marker_problem
    if health.marker is not None and health.marker.cluster != desired.members.cluster:
        return (
            f"bootstrap.json is of cluster {health.marker.cluster!r}, the list of "
            f"{desired.members.cluster!r}: two stacks share a bucket; give each its own"
        )
    return ""


@dataclass(frozen=True)
class _Machine:
    """What this machine must do for itself. `step` is None once it takes part in the cluster."""

    me: str
    members: Sequence[EtcdMember] | None
    health: Health
    view: View | None
    refusal: str
    restoring: Restoring | None

    def step(self) -> Step | None:
        report = self.health.reports.get(self.me)
        if report is None or (report.data.state == "unknown" and not report.damaged):
            return Wait(self.me, "the data disk isn't mounted yet")
        if self.restoring and (step := self.restoring.step(report.data)):
            return step
        if report.damaged:
            return Wait(self.me, report.damaged)
        if report.data.state == "blank":
            return self._on_blank_disk()
        if step := self._with_data(report.data.member_id, report.data.cluster_id):
            return step
        if report.drained and self.view and self.view.may_stay(self.me):
            return Undrain(self.me)
        return None

    def _with_data(self, member_id: str, cluster_id: str) -> Step | None:
        marker = self.health.marker
        if marker and not self.health.marker_problem:
            if not marker.formed and marker.claimed_by != self.me:
                if self.view and marker.claimed_by not in self.view.wanted:
                    return self._set_aside(member_id, f"{marker.claimed_by} took over and left")
                return Wait(
                    self.me, f"{marker.claimed_by} is creating the cluster; the data here is of another"
                )
            if marker.formed and marker.cluster_id != cluster_id:
                return self._set_aside(member_id, f"it is of cluster {cluster_id}, not {marker.cluster_id}")
        if self._was_removed(member_id, cluster_id):
            return self._set_aside(member_id, "the cluster has removed that member")
        return None if self.health.etcd_running else Start(self.me, member_id)

    def _was_removed(self, member_id: str, cluster_id: str) -> bool:
        """Only a quorum's list counts, because a minority's may be older than this disk."""
        known = self.view is not None and self.view.has_quorum() and self.health.cluster_id == cluster_id
        return known and member_id not in {member.id for member in self.members or ()}

    def _set_aside(self, member_id: str, reason: str) -> Step:
        if self.view is None:
            return Wait(self.me, self.refusal)
        if self.me in self.view.wanted:
            return Discard(self.me, member_id, f"this disk holds member {member_id}, and {reason}")
        return Nothing(self.me, f"not a configured replica: {reason}")

    def _on_blank_disk(self) -> Step | None:
        if self.view is None:
            return Wait(self.me, self.refusal)
        if self.me not in self.view.wanted:
            return Nothing(self.me, "not a configured replica, and its data disk is blank")
        marker = self.health.marker
        if marker is None:
            return self._found()
        if not marker.formed:
            if marker.claimed_by == self.me:
                return Bootstrap(self.me)
            if marker.claimed_by not in self.view.wanted:
                return Bootstrap(self.me, takeover=True)
            waiting = f"waiting for {marker.claimed_by} to create the etcd cluster"
            if marker.claimed_by in self.health.silent:
                waiting += (
                    f", but {marker.claimed_by} has stopped reporting: repair it, or remove it from the replicas, "
                    "and another replica will create the cluster"
                )
            return Wait(self.me, waiting)
        if self.members is None:
            return Wait(
                self.me, "the cluster exists, the data disk is blank and no etcd answers: it can only join"
            )
        mine = self.view.member_of(self.me)
        if mine and not mine.started:
            return Join(self.me, mine.id)
        return None

    def _found(self) -> Step:
        assert self.view is not None
        reports = self.health.reports.items()
        holders = [name for name, report in reports if report.data.state == "member" or not report.readable]
        if self.members or holders:
            who = ", ".join(sorted(holders)) or "an etcd that answers"
            return Wait(
                self.me,
                f"bootstrap.json is missing, yet {who} holds or may hold the data of a cluster: it can only be joined",
            )
        return Bootstrap(self.me)
