"""Whether a replica's machine or disk may go now.

`turn` and `disk_turn` are checked before a restart or a replacement, `machine_guard` and `data_guard` directly before a
deletion. The leader's view counts, if there is one: etcd may run although the agent beside it is silent.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ha_masters.gates.cluster_status import OPEN, ClusterStatus, Verdict
from ha_masters.gates.verdicts.wording import RESTORE, are
from ha_masters.google.machine import Machine
from ha_masters.node.contract import timings
from ha_masters.node.contract.status import MemberView
from ha_masters.node.planner.quorum import keeps_quorum_without


def turn(seen: ClusterStatus, replica: str, machine: Machine | None) -> Verdict:
    """Opens when the replica's machine may be stopped or replaced while its disk is kept. `machine` is None if the VM
    doesn't exist.
    """
    if machine is None or machine.off:
        return OPEN  # Nothing runs there.
    view = seen.view
    if view is None:
        return _without_a_leader(seen, replica)
    members = _with_its_vote(seen, replica, seen.members_now(view))
    if replica not in [each.name for each in _voters(members)]:
        return OPEN
    if [each.name for each in _voters(members)] != [replica]:
        return _of_several(seen, members, replica)
    learners = [each.name or "a new member" for each in members if each.role == "learner"]
    if learners:
        # The learner would become the second voter while the first one is down.
        return Verdict(False, f"{are(learners)} about to join {replica}, which must stay up until then")
    return OPEN  # A sole master's restart always interrupts the API. Its disk is kept.


def machine_guard(seen: ClusterStatus, replica: str, machine: Machine | None) -> Verdict:
    """Opens when the VM may be deleted while its disk is kept."""
    return OPEN if seen.ended else _or_destroy(turn(seen, replica, machine))


def disk_turn(seen: ClusterStatus, replica: str) -> Verdict:
    """Opens when the replica's data may be deleted: the others have them, and a quorum without this replica."""
    if seen.nothing_reported and not seen.formed:
        return OPEN
    view = seen.view
    if view is None:
        return Verdict(
            False,
            f"no etcd leader is reporting: the disk of {replica} may be needed to restore quorum. Repair the "
            f"VMs first, with their existing disks. If most disks are lost, see {RESTORE}",
        )
    members = _with_its_vote(seen, replica, seen.members_now(view))
    voters = [each.name for each in _voters(members)]
    if replica not in voters:
        return OPEN
    if voters == [replica]:
        return Verdict(
            False, f"the disk of {replica} holds the only copy of the cluster's data. Add a replica first"
        )
    return _of_several(seen, members, replica)


def data_guard(seen: ClusterStatus, replica: str) -> Verdict:
    """Opens when the replica's disk and address may be deleted."""
    return OPEN if seen.ended else _or_destroy(disk_turn(seen, replica))


def outside_an_update(seen: ClusterStatus) -> Verdict:
    """Decides whether a guard may be deleted by another operation than an update, that is, by `pulumi destroy`.

    `ClusterEnd` announces a destroy to the guards, but an unfinished first update hasn't created it. The guards would then
    let VMs go and keep the last disks, so the first guard refuses.
    """
    if seen.ended or seen.retained_generation or (seen.nothing_reported and not seen.formed):
        return OPEN
    return Verdict(
        False,
        "Cannot delete a master, because the cluster's first update or a destroy has not finished. To delete the "
        "cluster, run `ha-masters destroy`. To keep it, run `pulumi up` without --target",
    )


def claimed_by_another(seen: ClusterStatus, replica: str) -> Verdict:
    """Returns a closed verdict while another replica's machine is going down or isn't back yet, and the leader's view
    doesn't show that.

    A claim ends by itself, so a killed engine blocks nothing for ever. It ends when its replica is no voter, when the leader
    counts it as unhealthy and so counts without it, when another machine of it serves, or after `timings.CLAIM`.
    """
    claim = seen.claim
    if claim is None or claim.replica == replica or claim.age_seconds >= timings.CLAIM:
        return OPEN
    view = seen.view
    if view is not None:
        mine = next((each for each in seen.members_now(view) if each.name == claim.replica), None)
        if mine is None or mine.role == "learner" or not mine.healthy:
            return OPEN
    status, machine = seen.fresh.get(claim.replica), seen.machines.get(claim.replica)
    another = status is not None and status.phase == "serving" and status.instance_id != claim.instance_id
    # The status must be of the present machine: it may be the last one of the machine before.
    if another and status and (machine is None or machine.instance_id == status.instance_id):
        return OPEN
    rest = timings.CLAIM - claim.age_seconds
    return Verdict(
        False,
        f"{claim.replica} was allowed to go down {claim.age_seconds:.0f} s ago and is not back yet. Masters "
        f"restart one at a time; waiting up to {rest:.0f} s more",
    )


def _or_destroy(verdict: Verdict) -> Verdict:
    if verdict.open:
        return verdict
    return replace(verdict, reason=f"{verdict.reason}. To delete the whole cluster, run `ha-masters destroy`")


def _without_a_leader(seen: ClusterStatus, replica: str) -> Verdict:
    if not seen.formed:
        return OPEN  # There is nothing to lose yet.
    for status in seen.fresh.values():
        members = status.etcd.members if status.etcd else ()
        if any(each.name == replica and each.role == "voter" and each.healthy for each in members):
            if replica not in seen.fresh:
                return Verdict(
                    False,
                    f"{replica} {seen.silence(replica)}, but is a healthy voting member according to "
                    f"{status.replica}, so it may lead etcd. If the other masters are ready, stop its machine "
                    "(`gcloud compute instances stop`), then run `pulumi up`",
                )
            return Verdict(
                False,
                f"{replica} is a healthy voting member according to {status.replica}, but no etcd leader is "
                f"reporting: taking {replica} down now might make a loss of quorum permanent. Repair the "
                "other masters first",
            )
    own = seen.fresh.get(replica)
    if own is None:
        return Verdict(
            False,
            f"{replica} {seen.silence(replica)} while its machine runs, and no etcd leader is reporting: etcd "
            "may still depend on it. Read its serial console; if it is dead, stop it (`gcloud compute "
            "instances stop`) and try again",
        )
    if own.phase in ("serving", "leaving"):
        return Verdict(
            False,
            f"{replica} is ready, but no etcd leader is reporting: taking {replica} down now might make a "
            "loss of quorum permanent. Repair the other masters first",
        )
    return OPEN  # Its own status says that it doesn't serve.


def _of_several(seen: ClusterStatus, members: Sequence[MemberView], replica: str) -> Verdict:
    """Decides whether etcd keeps its quorum while this voter is down, also after those that are about to leave have left."""
    leaving = [each for each in seen.to_leave(members) if each.name != replica]
    for gone in range(1, len(leaving) + 1):
        left = [each for each in members if each not in leaving[:gone]]
        if not keeps_quorum_without(left, replica):
            names = [each.name for each in leaving]
            return Verdict(
                False,
                f"{are(names)} leaving etcd, which then needs {replica}. Members are removed one at a time",
            )
    if keeps_quorum_without(members, replica):
        return Verdict(True, takes_down=True)
    voters = _voters(members)
    ill = sorted(each.name for each in voters if not each.healthy and each.name != replica)
    state = (
        f"{are(ill)} not healthy. Repair or replace those first"
        if ill
        else "all are needed. Add a replica first"
    )
    return Verdict(False, f"etcd would lose its quorum without {replica}: of {len(voters)} voters {state}")


def _with_its_vote(
    seen: ClusterStatus, replica: str, members: Sequence[MemberView]
) -> tuple[MemberView, ...]:
    """Returns the members, and counts this replica as a voter if it is a learner: it may be promoted before its machine has
    stopped.

    A learner that hasn't started yet has no name. It counts as this replica, unless the replica's own status says that it
    doesn't join.
    """
    own = seen.fresh.get(replica)
    joins = own is None or own.phase in ("joining", "starting")
    named = {each.name for each in members}

    def is_its(each: MemberView) -> bool:
        return each.name == replica or (not each.name and joins and replica not in named)

    return tuple(
        MemberView(replica, each.id, "voter", True, True) if each.role == "learner" and is_its(each) else each
        for each in members
    )


def _voters(members: Sequence[MemberView]) -> list[MemberView]:
    return [each for each in members if each.role == "voter"]
