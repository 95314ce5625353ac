"""Takes the pods above etcd in and out of service.

To take them out, it removes the manifests, controllers first. The API server then fails `/readyz` while it still serves
(`--shutdown-delay-duration`). So the load balancer stops sending before the API server stops listening, and requests can
finish. etcd stays until its member is removed. `drained` is set when nothing listens any more, or after a deadline.
"""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from ha_masters.node.agent.kubernetes.kubelet_check import KubeletCheck
from ha_masters.node.agent.kubernetes.local_apiserver import Host
from ha_masters.node.agent.kubernetes.readiness import Readiness
from ha_masters.node.agent.kubernetes.release_order import first, release
from ha_masters.node.agent.kubernetes.static_pods import Pods
from ha_masters.node.contract import cloud_controller, timings
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.host import paths, pod_logs
from ha_masters.node.host.files import under
from ha_masters.node.manifests.apiserver import POD as APISERVER
from ha_masters.node.manifests.apiserver import apiserver_pod
from ha_masters.node.manifests.cloud_controller import cloud_controller_pod
from ha_masters.node.manifests.controllers import (
    CONTROLLER_MANAGER,
    SCHEDULER,
    controller_manager_pod,
    scheduler_pod,
)
from ha_masters.node.manifests.pod import Pod, revision

DRAIN_DEADLINE_SECONDS = timings.APISERVER_GRACE + 15.0
PODS = (cloud_controller.NAME, CONTROLLER_MANAGER, SCHEDULER, APISERVER)


class ControlPlane:
    """`ready`: the health check succeeds. `served`: it has succeeded at least once. `running_hash`: the configuration of all
    processes, including the kubelet, once the API server was ready with it and the others answered. `applied_hash`: the
    configuration of the pods, ready or not, because the API server may have no etcd. Both need a healthy kubelet, and are
    empty during a change, so that a revert waits for them too. `settled`: nothing is in progress.
    `trouble` says what doesn't run as configured; empty if everything does.
    """

    def __init__(self, pods: Pods, host: Host, root: Path) -> None:
        self._pods, self._host, self._root = pods, host, root
        self._readiness = Readiness(host.apiserver_ready)
        self._kubelet = KubeletCheck(host)
        self._draining_since: float | None = None
        self.ready = self.served = self.drained = False
        self.running_hash = self.applied_hash = self.trouble = ""
        self._settled_hash = ""

    @property
    def draining(self) -> bool:
        return self._draining_since is not None

    @property
    def kubelet_fault(self) -> str:
        return self._kubelet.fault

    @property
    def settled(self) -> bool:
        return self.ready and self.running_hash == self._settled_hash

    def runs(self, machine: Machine) -> bool:
        """Returns whether all processes run with the machine's present configuration. It checks each of them if the
        manifests name authorities, which processes read only when they start.
        """
        if not machine.config_hash or self.running_hash != machine.config_hash:
            return False  # Without a hash the machine doesn't follow its metadata at all.
        return (
            not machine.authorities.generations
            or set(self._pods.revisions().values()) <= self._host.revisions()
        )

    def settle(
        self, machine: Machine, belongs: bool | None, *, draining: bool, now: float, etcd_follows: bool = True
    ) -> None:
        """With `belongs` None, existing pods stay, with the new configuration. The hashes are set only once etcd follows the
        configuration too.
        """
        waiting: list[str] = []
        failed = ""
        try:
            waiting = self._place(machine, belongs)
        except OSError as error:  # Such as a full disk. What runs is told, and leaves service, all the same.
            failed = f"cannot update the control plane's pods: {error}"
        self._drain(machine, draining, now)
        placed = self._pods.placed(APISERVER) is not None
        self.ready = placed and self._readiness.look(machine)
        self.served = placed and (self.served or self.ready)
        unhealthy = self._kubelet.health(machine, now)
        if self._settled_hash != machine.config_hash or self._kubelet.fault:
            self.running_hash = self.applied_hash = ""
        self._settled_hash = machine.config_hash
        if failed or unhealthy:
            self.trouble = failed or unhealthy
        elif self.running_hash == self.applied_hash == machine.config_hash:
            self.trouble = self._unready(placed)
        elif not etcd_follows:
            self.trouble = (
                "etcd restarts with its new configuration once the other members have quorum without it"
            )
        elif waiting:
            self.trouble = (
                f"{', '.join(waiting)} will follow once the rest runs {machine.config.kubernetes_version}"
            )
        else:
            self.trouble = self._confirm(machine, placed=placed)

    def _confirm(self, machine: Machine, *, placed: bool) -> str:
        """Sets each hash whose condition is met. Returns what `running_hash` still waits for."""
        running, wanted = self._host.revisions(), self._pods.revisions()
        if missing := [name for name, revision in wanted.items() if revision not in running]:
            return "; ".join(map(self._not_yet, missing))
        self.applied_hash = machine.config_hash
        if not self.ready:
            return self._unready(placed)
        if silent := self._silent():
            return "; ".join(map(self._not_yet, silent))
        if under(self._root, paths.KUBELET_BEHIND).exists():
            version = machine.config.kubernetes_version
            return f"the kubelet follows {APISERVER} to {version}, once etcd can do without this member"
        if problem := self._kubelet.takeover(machine, wanted):
            return problem
        self.running_hash = machine.config_hash
        return ""

    def _place(self, machine: Machine, belongs: bool | None) -> list[str]:
        """Places or removes the pods. Returns the names of those that wait for others."""
        if belongs is False:
            for name in PODS:
                self._pods.remove(name)
            return []
        if machine.cloud_controller is None:
            self._pods.remove(cloud_controller.NAME)
        wanted = self._wanted(machine, all_of_them=bool(belongs))
        waiting = self._waiting(machine, wanted)
        for name, pod in wanted.items():
            if name not in waiting:
                self._pods.place(pod)
        return waiting

    def _wanted(self, machine: Machine, *, all_of_them: bool) -> dict[str, Pod]:
        """Returns the wanted manifests by name: all, or only those that replace existing ones."""
        # Bootstrap writes it last, and only from a secret that has the authority of workers' kubelets.
        signs = under(self._root, paths.KUBELET_AUTHORITIES).exists()
        pods = {
            CONTROLLER_MANAGER: controller_manager_pod(machine, signs_kubelets=signs),
            SCHEDULER: scheduler_pod(machine),
            APISERVER: apiserver_pod(machine, signs_kubelets=signs),
        }
        wanted = {name: pod for name, pod in pods.items() if all_of_them or self._pods.placed(name)}
        if machine.cloud_controller and APISERVER in wanted:
            wanted[cloud_controller.NAME] = cloud_controller_pod(machine, machine.cloud_controller)
        return wanted

    def _waiting(self, machine: Machine, wanted: Mapping[str, Pod]) -> list[str]:
        """Returns which pods keep their old release for now: see `release_order`."""
        placed = {name: pod for name in wanted if (pod := self._pods.placed(name)) is not None}
        others = [name for name, pod in placed.items() if release(pod) != release(wanted[name])]
        if not others:
            return []
        clients = [name for name in others if name != APISERVER]
        match first(self._host.apiserver_version(machine), machine.config.kubernetes_version):
            case "apiserver":
                return clients
            case "clients":
                started = {revision(pod) for name, pod in placed.items() if name != APISERVER}
                return [APISERVER] if clients or not started <= self._host.revisions() else []
            case _:
                return []

    def _silent(self) -> list[str]:
        """Returns which of the API server's companions don't answer. One that refuses its flags starts again and again, and
        exists for a second each time.
        """
        placed = {name: self._pods.placed(name) for name in PODS if name != APISERVER}
        return [name for name, pod in placed.items() if pod is not None and not self._host.lives(pod)]

    def _not_yet(self, pod: str) -> str:
        said = pod_logs.complaint(self._root, pod)
        return f"{pod} is not running with its current manifest" + (f"; its log: {said}" if said else "")

    def _unready(self, placed: bool) -> str:
        if self.ready or not placed or self.draining:
            return ""
        said = pod_logs.complaint(self._root, APISERVER)
        return f"{APISERVER} isn't ready" + (f"; its log: {said}" if said else "")

    def _drain(self, machine: Machine, draining: bool, now: float) -> None:
        if not draining:
            self._draining_since, self.drained = None, False
            return
        if self._draining_since is None:
            self._draining_since = now
        if not self.drained:
            late = now - self._draining_since >= DRAIN_DEADLINE_SECONDS
            self.drained = late or not self._host.apiserver_listens(machine)
