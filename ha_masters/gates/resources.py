"""The gates as Pulumi resources, and the dynamic provider that they share.

The engine stores the pickled provider in the state, and deletions run it from there. So it only contains one string, and
imports everything else when it is called.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import pulumi
from pulumi.dynamic import (
    CheckResult,
    ConfigureRequest,
    CreateResult,
    DiffResult,
    Resource,
    ResourceProvider,
    UpdateResult,
)
from pulumi.output import Unknown

if TYPE_CHECKING:
    from ha_masters.google.provider_config import ProviderConfig


class GateProvider(ResourceProvider):
    """The provider of all gates. `kind` is a key of `gates.table`.

    Each preview and update checks the gate's condition. Create and update wait until it is true. Delete waits until what the
    gate guards may be deleted.
    """

    serialize_as_secret_always = False
    google: ProviderConfig

    def __init__(self, kind: str) -> None:
        self.kind = kind

    def configure(self, req: ConfigureRequest) -> None:
        """Reads how to sign in to Google, in the process that runs the provider. So no credential gets into the state."""
        from ha_masters.google.provider_config import ProviderConfig

        self.google = ProviderConfig.read(lambda key: req.config.get(f"gcp:{key}"))

    def check(self, _olds: dict[str, Any], news: dict[str, Any]) -> CheckResult:
        from ha_masters.gates import unannounced

        unannounced.UPDATING.set()
        return CheckResult(news, [])

    def create(self, props: dict[str, Any]) -> CreateResult:
        self._pass(props)
        return CreateResult(id_=f"{self.kind}:{props['bucket']}", outs=_visible(props))

    def update(self, _id: str, olds: dict[str, Any], props: dict[str, Any]) -> UpdateResult:
        self._pass(props, olds)
        return UpdateResult(outs=_visible(props))

    def diff(self, _id: str, olds: dict[str, Any], news: dict[str, Any]) -> DiffResult:
        """Compares the request with the cluster's present state, not only with the last recorded inputs, because the last
        update may have been interrupted.
        """
        before, after = _visible(olds), _visible(news)
        guards = self.kind in GUARDS
        if before != after:
            replaces = [key for key in TIED_TO if guards and isinstance(after.get(key), Unknown)]
            return DiffResult(changes=True, replaces=replaces, delete_before_replace=guards)
        from ha_masters.gates import checks

        changes = not checks.holds(self.kind, after, self.google)
        return DiffResult(changes=changes, replaces=[], delete_before_replace=guards)

    def delete(self, _id: str, props: dict[str, Any]) -> None:
        from ha_masters.gates import checks, unannounced

        if self.kind in GUARDS:
            unannounced.refuse_destroy(props["bucket"], self.google)
        checks.let_go(self.kind, _visible(props), self.google)

    def _pass(self, props: dict[str, Any], former: dict[str, Any] | None = None) -> None:
        from ha_masters.gates import checks

        checks.pass_through(
            self.kind, _visible(props), self.google, None if former is None else _visible(former)
        )


GUARDS = ("machine-guard", "data-guard")
TIED_TO = ("instanceId", "diskId", "address")
"""Inputs of guards that belong to one machine, disk or address. While the engine plans a replacement, they are unknown. Then
the guard is replaced too, so its deletion is checked first.

When the new machine exists, the same guard continues with new inputs. If that were a replacement, the deletion of the old
guard would check whether the new machine may go.
"""


class Gate(Resource, module="ha-masters", name="Gate"):
    """The base class of all gates. The inputs are what it waits for, so changed inputs make it wait again.

    A guard is deleted before its successor is created. Otherwise `pulumi up --replace` of a guard that refuses would leave
    the old one behind, and each later update would try to delete it.
    """

    def __init__(
        self, kind: str, name: str, props: Mapping[str, Any], opts: pulumi.ResourceOptions | None
    ) -> None:
        first = pulumi.ResourceOptions(delete_before_replace=True) if kind in GUARDS else None
        super().__init__(GateProvider(kind), name, dict(props), pulumi.ResourceOptions.merge(opts, first))


@dataclass(frozen=True, slots=True)
class Site:
    """Where Google has the parts of one replica: the names of its bucket, zone, VM and disk."""

    bucket: str
    replica: str
    project: str
    zone: str
    instance: str
    disk: str

    def props(self, *, disk: bool = True) -> dict[str, Any]:
        named = {
            "bucket": self.bucket,
            "replica": self.replica,
            "project": self.project,
            "zone": self.zone,
            "instance": self.instance,
        }
        return {**named, "disk": self.disk} if disk else named


class ClusterAlive(Gate, module="ha-masters", name="ClusterAlive"):
    """Comes first in an update. It removes the mark of a destroy that has begun and wasn't completed."""

    def __init__(
        self, name: str, *, bucket: str, cluster: str, opts: pulumi.ResourceOptions | None = None
    ) -> None:
        super().__init__("alive", name, {"bucket": bucket, "cluster": cluster}, opts)


class ClusterEnd(Gate, module="ha-masters", name="ClusterEnd"):
    """Is deleted first in a destroy, because it depends on all guards. Its deletion tells them that the whole cluster is
    being destroyed.

    It is protected like the API's address. So no part of the cluster can be destroyed through its dependents.
    """

    def __init__(
        self, name: str, *, bucket: str, cluster: str, opts: pulumi.ResourceOptions | None = None
    ) -> None:
        super().__init__("end", name, {"bucket": bucket, "cluster": cluster}, opts)


class MachineGuard(Gate, module="ha-masters", name="MachineGuard"):
    """Depends on the VM, so it is always deleted before the VM. Its deletion fails while etcd needs the machine.

    Each master has two. The departure guard is checked before anything of the master is touched, and the other one directly
    before the VM is deleted.
    """

    def __init__(
        self,
        name: str,
        site: Site,
        *,
        instance_id: pulumi.Input[str],
        opts: pulumi.ResourceOptions | None = None,
    ) -> None:
        super().__init__("machine-guard", name, {**site.props(), "instanceId": instance_id}, opts)


class DataGuard(Gate, module="ha-masters", name="DataGuard"):
    """Depends on the data disk and the address, so it is deleted before them. Its deletion fails while the other masters
    need the data.

    The VM depends on this guard. So nothing else happens between the guard's check and the deletion of the disk. Another one
    is checked before the VM is deleted, which would otherwise be lost for a disk that stays.
    """

    def __init__(
        self,
        name: str,
        site: Site,
        *,
        disk_id: pulumi.Input[str],
        address: pulumi.Input[str],
        opts: pulumi.ResourceOptions | None = None,
    ) -> None:
        super().__init__("data-guard", name, {**site.props(), "diskId": disk_id, "address": address}, opts)


class ReplicaTurn(Gate, module="ha-masters", name="ReplicaTurn"):
    """Comes before a VM, and only passes while etcd keeps its quorum without this replica.

    `shape` has the settings whose change stops or replaces the VM. If this gate is replaced, the VM is replaced too.
    """

    shape: pulumi.Output[Mapping[str, Any]]

    @property
    def machine_type(self) -> pulumi.Output[str]:
        """The VM's machine type. It comes from this gate, so that an update without the gate, as with `--target`, can't stop
        the machine for another type.
        """
        return self.shape.apply(lambda passed: str(passed["machineType"]))

    def __init__(
        self,
        name: str,
        site: Site,
        *,
        shape: Mapping[str, Any],
        opts: pulumi.ResourceOptions | None = None,
    ) -> None:
        super().__init__("turn", name, {**site.props(disk=False), "shape": dict(shape)}, opts)


class DiskTurn(Gate, module="ha-masters", name="DiskTurn"):
    """Comes before a data disk, and only passes while the other masters have all its data.

    If this gate is replaced, the disk and the machine are replaced too.
    """

    def __init__(self, name: str, site: Site, *, opts: pulumi.ResourceOptions | None = None) -> None:
        super().__init__("disk-turn", name, site.props(), opts)


class ReplicaReady(Gate, module="ha-masters", name="ReplicaReady"):
    """On update, waits until this machine serves with this configuration. On create it doesn't wait.

    So changes reach one master at a time, while the machines of a new cluster boot side by side. `shape` is the same as in
    the turn, so the gate also waits for a machine that was stopped because of it. `served` is only recorded: the part of the
    metadata with which the machine has then served. It stays in the state if an update is interrupted, or the VM is gone.
    """

    def __init__(
        self,
        name: str,
        site: Site,
        *,
        instance_id: pulumi.Input[str],
        config_hash: pulumi.Input[str],
        shape: Mapping[str, Any],
        served: Mapping[str, str],
        opts: pulumi.ResourceOptions | None = None,
    ) -> None:
        asked = {
            "instanceId": instance_id,
            "configHash": config_hash,
            "shape": dict(shape),
            "served": dict(served),
        }
        super().__init__("ready", name, {**site.props(disk=False), **asked}, opts)


class EtcdMembership(Gate, module="ha-masters", name="EtcdMembership"):
    """With the goal `joined`, waits until each of `members` is a healthy voter and serves, after any restore that is asked
    for. With the goal `left`, also until nobody else is a member.

    `instances` maps identities to VM ids, so that the gate waits again for a replaced machine. `places` maps them to `zone`
    and `instance`, to ask Compute Engine for the machines.
    """

    def __init__(
        self,
        name: str,
        *,
        goal: str,
        bucket: str,
        members: Sequence[str],
        instances: Mapping[str, pulumi.Input[str]],
        project: str,
        places: Mapping[str, Mapping[str, str]],
        opts: pulumi.ResourceOptions | None = None,
    ) -> None:
        asked = {"members": list(members), "instances": dict(instances)}
        where = {"project": project, "places": {name: dict(place) for name, place in places.items()}}
        super().__init__(goal, name, {"bucket": bucket, **asked, **where}, opts)


class ApiReady(Gate, module="ha-masters", name="ApiReady"):
    """Waits until the masters serve the API behind the forwarding rule. `rule` is its name, `wanted` its target:
    `{"instance": name}` or `{"backendService": name}`.
    """

    def __init__(
        self,
        name: str,
        *,
        bucket: str,
        replicas: Sequence[str],
        project: str,
        region: str,
        rule: str,
        wanted: Mapping[str, str],
        opts: pulumi.ResourceOptions | None = None,
    ) -> None:
        props = {
            "bucket": bucket,
            "replicas": sorted(replicas),
            "project": project,
            "region": region,
            "rule": rule,
            "wanted": dict(wanted),
        }
        super().__init__("api", name, props, opts)


def _visible(props: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the inputs without the pickled provider, which Pulumi stores among them."""
    return {key: value for key, value in props.items() if key != "__provider"}
