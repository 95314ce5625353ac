"""Whether masters serve, each by itself and behind the API's address."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ha_masters.gates.cluster_status import OPEN, Awaited, ClusterStatus, Verdict
from ha_masters.gates.verdicts.wording import are, because
from ha_masters.google.machine import Place
from ha_masters.wording import listed

_BOOTSTRAP = "bootstrap: "
"""How the reason begins while a master's setup fails. That is normal for a while: a new IAM grant takes minutes."""


def ready(
    seen: ClusterStatus,
    replica: str,
    instance_id: str,
    config_hash: str,
    *,
    quorum_was_lost: bool = False,
    later_minor: bool = False,
) -> Verdict:
    """Opens when this machine serves with this configuration.

    `quorum_was_lost`: etcd had no quorum when the update began. Then no master serves until enough of them have what this
    update brings, such as certificates that haven't expired. So the gate opens as soon as the machine has applied its
    configuration. Not so for a `later_minor` of Kubernetes or etcd: once the gate has passed, there is no way back from it.
    """
    verdict = serves(seen, replica, instance_id, config_hash)
    status = seen.fresh.get(replica)
    if verdict.open or not quorum_was_lost or status is None or seen.leader is not None:
        return verdict
    if later_minor:
        way = "etcd has no quorum: start the stopped masters, or revert the upgrade until quorum is restored"
        return replace(verdict, reason=f"{verdict.reason}; {way}")
    if status.instance_id == instance_id and status.applied_hash == config_hash:
        return Verdict(
            True,
            f"{replica} has applied its configuration and will be ready when etcd regains quorum; continuing "
            "with the next master",
        )
    return verdict


def api(seen: ClusterStatus, replicas: Sequence[str], *, balanced: bool = False) -> Verdict:
    """Opens when all replicas answer behind the forwarding rule. With a load balancer, `seen.health` must report each of
    them as healthy. It is empty at first, and lacks masters that have just joined. Masters that are about to leave may be
    unhealthy.
    """
    for name in replicas:
        status = seen.fresh.get(name)
        if status is None or not status.apiserver_ready:
            return Verdict(False, f"the API server of {name} is not ready{because(status)}")
        if status.database and "NOSPACE" in status.database.alarms:
            return Verdict(False, f"etcd rejects writes{because(status)}")
    asked = tuple(f"-{name}" for name in replicas)
    ill = sorted(name for name, state in seen.health.items() if state != "HEALTHY" and name.endswith(asked))
    if ill:
        return Verdict(False, f"{are(ill)} not yet passing the load balancer's health check")
    unknown = [name for name in replicas if not any(each.endswith(f"-{name}") for each in seen.health)]
    if balanced and unknown:
        return Verdict(False, f"the load balancer's health check has not probed {listed(unknown)} yet")
    return OPEN


def serves(seen: ClusterStatus, replica: str, instance_id: str, config_hash: str) -> Verdict:
    status = seen.fresh.get(replica)
    if seen.is_off(replica):
        machine = seen.machines[replica]
        # This update has started all machines. Only the next one starts it again.
        state = machine.status if machine else "missing"
        return Verdict(False, f"the machine of {replica} is {state}", stuck=True)
    if status is None:
        return Verdict(False, f"{replica} {seen.silence(replica)}")
    if instance_id and status.instance_id != instance_id:
        return Verdict(False, f"the new machine of {replica} has not reported yet")
    if _wrote_before_its_start(seen, replica):
        return Verdict(False, f"{replica} has not reported since its machine was started")
    if status.kubelet:
        return Verdict(False, f"{replica} is not ready: {status.kubelet}", stuck=True)
    if status.reason.startswith(_BOOTSTRAP):
        return Verdict(False, f"{replica} is retrying its setup: {status.reason.removeprefix(_BOOTSTRAP)}")
    if status.phase != "serving":
        return Verdict(False, f"{replica} is {status.phase}{because(status)}")
    if config_hash and status.config_hash != config_hash:
        return Verdict(False, f"{replica} still runs its previous configuration{because(status)}")
    return OPEN


def booting(seen: ClusterStatus, places: Mapping[str, Place]) -> tuple[Awaited, ...]:
    """Returns the running VMs whose agents don't report."""
    return tuple(
        Awaited(place)
        for replica, place in places.items()
        if not seen.is_off(replica)
        and (replica not in seen.fresh or seen.fresh[replica].reason.startswith(_BOOTSTRAP))
    )


def _wrote_before_its_start(seen: ClusterStatus, replica: str) -> bool:
    """Returns whether the status is from before the machine's last start. It stays fresh for half a minute."""
    machine, written = seen.machines.get(replica), seen.written.get(replica)
    return bool(machine and machine.started and written and written < machine.started)
