"""Builds this master's status from all of its parts."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from ha_masters.node.agent import phase
from ha_masters.node.agent.etcd.data_version import data_version
from ha_masters.node.agent.etcd.observe import Observation
from ha_masters.node.agent.etcd.snapshots import Snapshots
from ha_masters.node.agent.kubernetes.control_plane import ControlPlane
from ha_masters.node.agent.kubernetes.reencryption import Reencryption
from ha_masters.node.agent.kubernetes.static_pods import Pods
from ha_masters.node.agent.kubernetes.trust import Trust
from ha_masters.node.agent.kubernetes.versions_seen import Seen, versions
from ha_masters.node.contract.logs import LogsView
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.contract.offsite import OffsiteView
from ha_masters.node.contract.rehearsal import RehearsalsView
from ha_masters.node.contract.status import (
    DataDirectory,
    EventsView,
    PlannedStep,
    PoolsView,
    Probes,
    ReplicaStatus,
)
from ha_masters.node.host import certificates, paths
from ha_masters.node.host.certificates import first_to_expire
from ha_masters.node.host.files import under
from ha_masters.node.manifests import etcd
from ha_masters.node.planner import maintenance
from ha_masters.node.planner.steps import Nothing, Step


@dataclass(frozen=True)
class Beside:
    """Views of the threads beside the loop: of pools and of the etcd for events, if there are any, of Kubernetes, of the
    base add-ons' problems, and of the probes.
    """

    pools: Callable[[], PoolsView | None] = lambda: None
    events: Callable[[], EventsView | None] = lambda: None
    versions: Callable[[], Seen] = Seen
    addons: Callable[[], tuple[str, ...]] = tuple
    offsite: Callable[[], OffsiteView | None] = lambda: None
    probes: Callable[[], Probes | None] = lambda: None
    logs: Callable[[], LogsView | None] = lambda: None
    rehearsals: Callable[[], RehearsalsView | None] = lambda: None


class OwnStatus:
    def __init__(
        self,
        root: Path,
        pods: Pods,
        control_plane: ControlPlane,
        snapshots: Snapshots,
        reencryption: Reencryption,
    ) -> None:
        self._root, self._pods, self._control_plane = root, pods, control_plane
        self._snapshots, self._reencryption, self._trust = snapshots, reencryption, Trust(root)
        self.beside = Beside()
        self.complaint = ""
        """Why the metadata can't be followed; empty where they are."""
        self._step: PlannedStep | None = None

    def planned(self, step: Step) -> None:
        """Notes the step of this round, before it is taken."""
        name = type(step).__name__
        if self._step is None or self._step.name != name:
            self._step = PlannedStep(name, datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ"))

    def of(
        self, machine: Machine, situation: phase.Situation, look: Observation, reason: str
    ) -> ReplicaStatus:
        """Returns the status. `reason` is why no more was done in this round; a healthy master reports none."""
        told = phase.phase_of(situation)
        well = told == "serving" and situation.ready and isinstance(situation.step, Nothing)
        database = look.databases.of.get(situation.data.member_id)
        full = maintenance.warning(database, refuses_writes=bool(look.databases.nospace))
        first = first_to_expire(under(self._root, paths.SECRETS))
        old = certificates.warning(first, datetime.now(UTC))
        seen, own = self.beside.versions(), look.etcd
        data = data_version(self._root, situation.data.member_id, own.data if own else "")
        ill = self._control_plane.trouble if told == "serving" else self._control_plane.kubelet_fault
        said = [self.complaint or ("" if well else reason), ill, full, old]
        return ReplicaStatus(
            cluster=machine.cluster,
            replica=machine.replica,
            instance_id=machine.instance_id,
            config_hash=self._control_plane.running_hash,
            phase=told,
            reason="; ".join(each for each in said if each),
            apiserver_ready=situation.ready,
            data_directory=situation.data,
            drained=self._control_plane.drained,
            etcd=look.view,
            observed=look.observed,
            applied_hash=self._control_plane.applied_hash,
            database=database,
            certificates=first,
            backup=self._snapshots.backup,
            offsite=self.beside.offsite(),
            encryption=self._reencryption.counted,
            authorities=self._trust.look(machine, partial(self._runs, machine)),
            pools=self.beside.pools(),
            events=self.beside.events(),
            versions=versions(seen, own.version if own else "", data),
            deprecated=seen.deprecated,
            addons=self.beside.addons(),
            rehearsals=self.beside.rehearsals(),
            step=self._step,
            probes=self.beside.probes(),
            logs=self.beside.logs(),
            kubelet=self._control_plane.kubelet_fault,
        )

    def failed(self, machine: Machine, reason: str) -> ReplicaStatus:
        """Returns the status if the round failed."""
        return ReplicaStatus(
            machine.cluster,
            machine.replica,
            machine.instance_id,
            self._control_plane.running_hash,
            "failed",
            self.complaint or reason,
            data_directory=DataDirectory(),
            logs=self.beside.logs(),
            certificates=first_to_expire(under(self._root, paths.SECRETS)),
        )

    def _runs(self, machine: Machine) -> bool:
        """Whether every process, including etcd's, was started with the configuration."""
        return self._pods.placed(etcd.POD) is not None and self._control_plane.runs(machine)
