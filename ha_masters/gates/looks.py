"""What each kind of gate reads, and which verdict decides. Some also do something after they have passed."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from ha_masters.config.versions import minor
from ha_masters.gates import verdicts
from ha_masters.gates.cluster_reader import ClusterReader
from ha_masters.gates.cluster_status import OPEN, ClusterStatus, Verdict
from ha_masters.gates.verdicts.webhooks import explained
from ha_masters.google.compute import service_path
from ha_masters.google.machine import Place
from ha_masters.google.shared_balancers import balancers
from ha_masters.node.contract.bucket_layout import CLAIM, END, POOLS
from ha_masters.node.contract.fields import FormatError
from ha_masters.node.contract.metadata import MACHINE_CONFIG
from ha_masters.node.contract.pools import Pools

Props = Mapping[str, Any]
"""A gate's inputs, as in `gates.resources`."""

FORMER = "former"
"""Beside a gate's inputs while an update waits at it: those with which it last passed."""

GROWS = "bootDiskSizeGb"
"""The part of a machine's shape that changes while it runs."""


def turn(reader: ClusterReader, props: Props) -> Verdict:
    """Checks whether the VM may be stopped or replaced. If it doesn't exist, the gate is open."""
    return _machine(reader, props, verdicts.turn)


def turn_is_over(reader: ClusterReader, props: Props) -> Verdict:
    """Opens if the VM needn't be stopped. It has to be if an update was interrupted before it changed the machine type, or
    if somebody has changed something by hand that needs a stop.
    """
    machine, wanted = reader.compute.machine(_place(props)), props["shape"]["machineType"]
    if machine is None:
        return OPEN
    if machine.altered:
        return Verdict(
            False, f"{props['replica']} must be stopped to revert a manual change of {machine.altered}"
        )
    if machine.machine_type in ("", wanted):
        return OPEN
    return Verdict(False, f"{props['replica']} is a {machine.machine_type} and must become a {wanted}")


def stops_nothing(reader: ClusterReader, former: Props, props: Props) -> bool:
    """Returns whether the VM stays as it is although the turn has other inputs, as after an earlier release, or because its
    boot disk grows in place.
    """
    shapes = [
        {key: value for key, value in each["shape"].items() if key != GROWS} for each in (former, props)
    ]
    return shapes[0] == shapes[1] and turn_is_over(reader, props).open


def disk_turn(reader: ClusterReader, props: Props) -> Verdict:
    return _data(reader, props, judge=verdicts.disk_turn)


def machine_guard(reader: ClusterReader, props: Props) -> Verdict:
    """Checks the machine that has the name now, because that is the one that the engine deletes. Somebody may have recreated
    it.
    """
    return _machine(reader, props, verdicts.machine_guard)


def data_guard(reader: ClusterReader, props: Props) -> Verdict:
    return _data(reader, props, judge=verdicts.data_guard)


def _machine(reader: ClusterReader, props: Props, judge: Callable[..., Verdict]) -> Verdict:
    machine = reader.compute.machine(_place(props))
    if machine is None:
        return OPEN
    return _one_at_a_time(
        reader, props, machine.instance_id, lambda seen: judge(seen, props["replica"], machine)
    )


def _data(reader: ClusterReader, props: Props, judge: Callable[..., Verdict]) -> Verdict:
    if not reader.compute.disk_id(props["project"], props["zone"], props["disk"]):
        return OPEN
    machine = reader.compute.machine(_place(props))
    instance_id = machine.instance_id if machine else ""
    return _one_at_a_time(reader, props, instance_id, lambda seen: judge(seen, props["replica"]))


def _one_at_a_time(
    reader: ClusterReader, props: Props, instance_id: str, judge: Callable[[ClusterStatus], Verdict]
) -> Verdict:
    """Returns the verdict, with the present state of the other machines. If it allows a voter to go down, it also claims
    that, so that no other gate allows it at the same time.
    """
    bucket, replica = props["bucket"], props["replica"]
    seen = reader.cluster(bucket)
    names = {each.name for each in seen.view.members if each.name} if seen.view else set()
    others = sorted(names - {replica})
    seen = replace(seen, machines=reader.compute.machines(_place(props), replica, others))
    verdict = judge(seen)
    if not verdict.open or not verdict.takes_down:
        return verdict
    claimed = verdicts.claimed_by_another(seen, replica)
    if not claimed.open:
        return claimed
    claim = {"replica": replica, "instanceId": instance_id}
    if reader.bucket(bucket).write(CLAIM, claim, on=seen.claim.generation if seen.claim else "0"):
        return verdict
    return Verdict(False, "another machine was allowed to go down at the same moment")


def ready(reader: ClusterReader, props: Props) -> Verdict:
    replica = props["replica"]
    places = {replica: _place(props)}
    seen = _with_machines(reader, props, places)
    lost = _QUORUM_AT_FIRST.lost(props["bucket"], seen)
    asked = replica, props["instanceId"], props["configHash"]
    verdict = verdicts.ready(seen, *asked, quorum_was_lost=lost, later_minor=_is_later_minor(props))
    return verdict if verdict.open else replace(verdict, awaited=verdicts.booting(seen, places))


def _is_later_minor(props: Props) -> bool:
    """Returns whether the gate `ready` is about to record a later minor of Kubernetes or etcd than it has."""
    before, after = (
        json.loads(each.get("served", {}).get(MACHINE_CONFIG, "{}"))
        for each in (props.get(FORMER, {}), props)
    )
    keys = before.keys() & {"kubernetesVersion", "etcdVersion"}
    return any(minor(after.get(key)) > minor(before[key]) for key in keys)


def joined(reader: ClusterReader, props: Props) -> Verdict:
    seen = _with_members(reader, props)
    verdict = verdicts.joined(seen, props["members"], props["instances"])
    if not verdict.open:
        return replace(verdict, awaited=verdicts.booting(seen, _places(props)))
    try:
        return verdicts.restored(seen, props["members"], *reader.restore(props["bucket"]))
    except FormatError as error:
        return Verdict(False, f"cannot check whether a restore is in progress: {error}")


def left(reader: ClusterReader, props: Props) -> Verdict:
    return verdicts.left(_with_members(reader, props), props["members"])


def api(reader: ClusterReader, props: Props) -> Verdict:
    seen = reader.cluster(props["bucket"])
    service = props["wanted"].get("backendService")
    if service:
        seen = replace(
            seen,
            health=reader.compute.backend_health(service_path(props["project"], props["region"], service)),
        )
    return verdicts.api(seen, props["replicas"], balanced=bool(service))


def api_gap(reader: ClusterReader, former: Props, props: Props) -> float | None:
    """Returns for how many seconds the address had no rule, if its target is now of another kind: Google changes that only
    by a new rule.
    """
    if former["wanted"].keys() == props["wanted"].keys():
        return None
    return reader.compute.rule_absence(props["project"], props["region"], props["rule"])


def pools(reader: ClusterReader, props: Props) -> Verdict:
    """Checks the node pools. Without `FORMER`, Pulumi has found the inputs unchanged."""
    asked, former = Pools.parse(props["pools"]), props.get(FORMER, props).get("pools")
    try:
        passed = Pools.parse(former) if former else None
    except FormatError:  # A later release wrote it.
        passed = None
    seen = reader.cluster(props["bucket"])
    return explained(verdicts.pools_settled(seen, asked, passed), seen)


def pools_told(reader: ClusterReader, props: Props) -> Verdict:
    """Checks the same as `pools`. Before that, it writes the request again if another one is in the bucket, as after an
    interrupted deletion of the last pool.
    """
    bucket = reader.bucket(props["bucket"])
    if bucket.text(POOLS) != props["pools"].encode():
        bucket.put(POOLS, props["pools"])
    return pools(reader, props)


def pools_leave(reader: ClusterReader, props: Props) -> Verdict:
    """Tells the masters to delete all workers, and opens when they are gone. If the whole cluster is destroyed, it opens at
    once.
    """
    seen, bucket = reader.cluster(props["bucket"]), reader.bucket(props["bucket"])
    text = b"" if seen.ended else bucket.text(POOLS)
    if not text:
        return OPEN
    try:
        emptied = Pools.parse(text).emptied()
    except FormatError as error:
        return Verdict(False, f"cannot parse the node pools in the cluster's bucket: {error}")
    if emptied.to_json().encode() != text and not bucket.put(
        POOLS, emptied.to_json(), on=seen.pools_generation
    ):
        return Verdict(False, "another update has written different node pools to the cluster's bucket")
    return explained(verdicts.pools_settled(seen, emptied), seen)


def pool_guard(reader: ClusterReader, props: Props) -> Verdict:
    machines = reader.compute.managed_instances(props["project"], props["zone"], props["group"])
    if not machines:
        return OPEN
    return verdicts.pool_guard(reader.cluster(props["bucket"]), props["group"], machines)


def not_ended(reader: ClusterReader, props: Props) -> Verdict:
    ended = reader.bucket(props["bucket"]).exists(END)
    return Verdict(False, "cancelling an interrupted destroy of this cluster") if ended else OPEN


def take_back_the_end(reader: ClusterReader, props: Props) -> None:
    reader.bucket(props["bucket"]).remove(END)


def end(reader: ClusterReader, props: Props) -> Verdict:
    """Records in the bucket that the cluster is being destroyed. Without a bucket there is nothing to record."""
    if reader.bucket(props["bucket"]).is_there():
        reader.bucket(props["bucket"]).write(END, {"cluster": props["cluster"]})
    return OPEN


def release(reader: ClusterReader, props: Props) -> None:
    """Removes the claim of a machine that serves again, so that another one may go down."""
    claim = reader.cluster(props["bucket"]).claim
    if claim and claim.replica == props["replica"]:
        reader.bucket(props["bucket"]).remove(CLAIM, on=claim.generation)


def _with_members(reader: ClusterReader, props: Props) -> ClusterStatus:
    """Returns the cluster's state with the machines of all wanted members. A status may be half a minute old, and its
    machine may have been stopped since.
    """
    return _with_machines(reader, props, _places(props))


def _with_machines(reader: ClusterReader, props: Props, places: Mapping[str, Place]) -> ClusterStatus:
    return replace(reader.cluster(props["bucket"]), machines=reader.compute.machines_at(places))


def _places(props: Props) -> dict[str, Place]:
    return {name: Place(props["project"], **place) for name, place in props["places"].items()}


def _place(props: Props) -> Place:
    return Place(props["project"], props["zone"], props["instance"])


def services_leave(reader: ClusterReader, props: Props) -> Verdict:
    project = props["project"]
    return verdicts.services_leave(
        balancers(reader.compute, project, props.get("networkProject") or project, props["tag"])
    )


def volumes_leave(reader: ClusterReader, props: Props) -> Verdict:
    return verdicts.volumes_leave(reader.compute.volume_disks(props["project"], props["cluster"]))


class _QuorumAtFirst:
    """Whether etcd had lost its quorum when this process first looked. The process lives as long as one update."""

    def __init__(self) -> None:
        self._lost: dict[str, bool] = {}
        self._lock = threading.Lock()

    def lost(self, bucket: str, seen: ClusterStatus) -> bool:
        with self._lock:
            return self._lost.setdefault(bucket, seen.leader is None and seen.formed)


_QUORUM_AT_FIRST = _QuorumAtFirst()
