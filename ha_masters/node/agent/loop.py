"""The agent's loop: observes, asks the planner, takes at most one step, updates the pods, and reports."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pathlib import Path

from ha_masters.node.agent import phase
from ha_masters.node.agent.etcd import flags, leaving, wal
from ha_masters.node.agent.etcd.confirmed_cluster import ConfirmedCluster
from ha_masters.node.agent.etcd.etcdutl import Etcdutl
from ha_masters.node.agent.etcd.gateway import Gateway, client_context
from ha_masters.node.agent.etcd.observe import Observation, Observer, Own
from ha_masters.node.agent.etcd.peers import Peers
from ha_masters.node.agent.etcd.perform import REFUSALS, Performer
from ha_masters.node.agent.etcd.restorer import restored_from
from ha_masters.node.agent.etcd.snapshots import Snapshots
from ha_masters.node.agent.etcd.upkeep import Upkeep
from ha_masters.node.agent.kubernetes.apiserver_client import ApiserverClient
from ha_masters.node.agent.kubernetes.control_plane import ControlPlane
from ha_masters.node.agent.kubernetes.local_apiserver import Host
from ha_masters.node.agent.kubernetes.local_kubelet import HostWithKubelet
from ha_masters.node.agent.kubernetes.reencryption import Reencryption
from ha_masters.node.agent.kubernetes.static_pods import Pods
from ha_masters.node.agent.own_status import Beside, OwnStatus
from ha_masters.node.agent.reporter import Reporter
from ha_masters.node.agent.series import Look
from ha_masters.node.agent.workers.known import KnownPools
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.contract.pools import Pools
from ha_masters.node.contract.status import DataDirectory
from ha_masters.node.host import paths
from ha_masters.node.host.bucket import Bucket
from ha_masters.node.host.commands import Commands, LocalCommands
from ha_masters.node.host.files import under
from ha_masters.node.host.web import WebError
from ha_masters.node.manifests import etcd
from ha_masters.node.planner.events import MainEtcd
from ha_masters.node.planner.observed import Patience, Report
from ha_masters.node.planner.steps import Nothing, Restore, Step, Wait, words

BUSY_SECONDS, IDLE_SECONDS, NEWS_SECONDS = 1.0, 4.0, 2.0
RETRY_SECONDS = 3.0
SOON_SECONDS, SOON_FOR_SECONDS = 0.3, 10.0
"""The pause between rounds just after the agent's start or a step of its own, when another machine is about to answer it."""


class Agent:
    """The agent of one machine. Only tests set `root`, `host` and `patience`."""

    def __init__(
        self,
        machine: Machine,
        bucket: Bucket,
        *,
        root: Path = Path("/"),
        host: Host | None = None,
        patience: Patience | None = None,
        say: Callable[[str], None] = print,
        commands: Commands | None = None,
    ) -> None:
        self._machine, self._next, self._root, self._patience = machine, machine, root, patience
        self._say_line, self._said = say, ""
        self._pods = Pods(root)
        self._confirmed = ConfirmedCluster(root)
        self._peers = Peers(bucket)
        self._observer = Observer(bucket, self._peers)
        commands = commands or LocalCommands()
        etcdutl = Etcdutl(root, commands)
        self._reencryption = Reencryption(root)
        self._snapshots = Snapshots(bucket, root, etcdutl, self._reencryption.in_use)
        self._performer = Performer(
            root, self._pods, bucket, self._snapshots, self._confirmed.remember, etcdutl
        )
        self._control_plane = ControlPlane(self._pods, host or HostWithKubelet(root, commands), root)
        self._reporter = Reporter(bucket, self._say)
        self._upkeep = Upkeep()
        self._status = OwnStatus(root, self._pods, self._control_plane, self._snapshots, self._reencryption)
        self._known = KnownPools(root, say)
        self._standing: frozenset[str] | None = None
        self._observation: Observation | None = None
        self._wanted: tuple[str, ...] = ()
        self._main: MainEtcd | None = None
        self._acted = time.monotonic()
        self._wake, self._stopping = threading.Event(), threading.Event()

    def run(self) -> None:
        """Runs until `stop`. Errors don't end it: they are reported, and the next round tries again."""
        self._reporter.start()
        while not self._stopping.is_set():
            try:
                seconds = self.tick()
            except OSError as error:
                self._fail(self._machine, str(error))
                seconds = RETRY_SECONDS
            self._rest(seconds)
        self._reporter.stop()

    @property
    def machine(self) -> Machine:
        """The metadata that the machine follows."""
        return self._next

    def applied(self, machine: Machine) -> bool:
        """Returns whether all pods were started with the configuration, ready or not."""
        return self._control_plane.applied_hash == machine.config_hash

    @property
    def standing(self) -> frozenset[str] | None:
        """Identities that are members, shall be or may be. None unless this machine has etcd's leader and knows them."""
        return self._standing

    @property
    def wanted(self) -> tuple[str, ...]:
        """Identities that shall be voters, as last read; empty before that."""
        return self._wanted

    @property
    def pools(self) -> Pools | None:
        """The pools as last read, also by an earlier agent. None: there are none."""
        return self._known.pools

    def accepts_google_tokens(self) -> bool:
        """Returns whether the API server needs Google's signing keys, for workers or for people."""
        return self.pools is not None or self._next.api_server.google is not None

    @property
    def pools_read(self) -> tuple[Pools, str] | None:
        """The pools as this agent has read them, and their generation. None: there are none, or they can't be read."""
        last = self._observation
        return (last.pools, last.pools_generation) if last and last.pools else None

    @property
    def pools_problem(self) -> str:
        """Why the pools can't be read; empty if they can, or if there are none."""
        return self._observation.pools_problem if self._observation else ""

    @property
    def look(self) -> Look | None:
        """The result of the last round; None before the first."""
        if self._reporter.last is None:
            return None
        interval = self._next.config.backup_interval_seconds
        return Look(*self._reporter.last, len(self._wanted), interval)

    @property
    def main_etcd(self) -> MainEtcd | None:
        """The main etcd as a quorum had it in the last round; None if there was no quorum."""
        return self._main

    def report(self, beside: Beside) -> None:
        """Adds the views of the threads beside the loop to the status."""
        self._status.beside = beside

    def stop(self) -> None:
        self._stopping.set()
        self._wake.set()

    def leave(self, until: float) -> None:
        """Takes this machine out of etcd by `until` (monotonic), unless it is wanted. Call it after `run` has ended, in the
        same thread.
        """
        placed = self._pods.placed(etcd.POD) is not None
        status = leaving.leave(
            self._next, self._root, self._observer, etcd_placed=placed, until=until, say=self._say
        )
        if status:
            self._reporter.tell(status)

    def reconfigure(self, machine: Machine) -> None:
        """Uses `machine` from the next round on. Safe to call from another thread."""
        self._next, self._status.complaint = machine, ""
        self._wake.set()

    def complain(self, reason: str) -> None:
        """Reports why the metadata can't be followed, until `reconfigure` is called."""
        self._status.complaint = reason
        self._wake.set()

    def tick(self) -> float:
        """Runs one round, with at most one step. Returns the seconds until the next one."""
        machine = self._machine = self._next
        now = time.monotonic()
        damaged = ""
        try:
            gateway = Gateway(client_context(under(self._root, paths.SECRETS)))
            data = wal.directory(under(self._root, paths.ETCD_DATA))
        except wal.UnreadableDataError as error:
            data, damaged = DataDirectory(), str(error)
        except OSError as error:
            self._fail(machine, str(error))
            return RETRY_SECONDS
        own = Own(
            Report(data, self._control_plane.drained, damaged=damaged),
            self._pods.placed(etcd.POD) is not None,
            restored_from(self._root, data.cluster_id),
        )
        look = self._observer.look(machine, own, gateway, now)
        members = look.desired.members
        if members and members.cluster != machine.cluster:
            self._fail(machine, f"metadata says cluster {machine.cluster!r}, the list {members.cluster!r}")
            return RETRY_SECONDS
        self._wanted = members.names() if members else self._wanted
        step = phase.plan(look.desired, look.members, look.health, self._patience)
        if damaged and not isinstance(step, Restore):
            self._fail(machine, damaged)
            return RETRY_SECONDS
        self._status.planned(step)
        leads = look.view is not None and look.health.leader == machine.replica
        self._main = (
            MainEtcd.of(look.members or (), self._wanted, data.member_id, leads=leads) if look.view else None
        )
        done, reason = self._act(machine, look, step, gateway, leads=leads, now=now)
        self._known.follow(machine, look.pools, look.pools_problem)
        self._observation = look
        situation = self._settle(machine, look, step, now)
        self._standing = phase.standing(situation)
        self._reporter.tell(self._status.of(machine, situation, look, reason))
        self._say(done or reason)
        if done:
            self._acted = time.monotonic()
            return 0.1
        if isinstance(step, Nothing) and self._control_plane.settled:
            return IDLE_SECONDS
        return SOON_SECONDS if now - self._acted < SOON_FOR_SECONDS else BUSY_SECONDS

    def _act(
        self, machine: Machine, look: Observation, step: Step, gateway: Gateway, *, leads: bool, now: float
    ) -> tuple[str, str]:
        """Performs the step. With etcd's leader, and if there is no step, also does one piece of upkeep. Returns what was
        done, and the reason why no more was done.
        """
        done, reason = "", step.reason if isinstance(step, Wait | Nothing) else ""
        if not leads:
            self._reencryption.forget()
        try:
            if leads:
                self._peers.publish(machine.cluster, look.members or ())
            done = self._performer.perform(step, machine, look, gateway)
            if isinstance(step, Restore):
                reason = done
            if leads and reason:
                done = self._save(machine, look, gateway, now)
            if leads and reason and not done:
                done = self._upkeep.tend(machine, look, gateway, now)
            if leads and reason and not done and self._control_plane.ready:
                asked = partial(ApiserverClient, machine, self._root)
                done = self._reencryption.tend(machine, gateway, asked, now)
        except (*REFUSALS, WebError, OSError) as error:
            reason = f"could not {words(step)}: {error}"
        return done, reason

    def _save(self, machine: Machine, look: Observation, gateway: Gateway, now: float) -> str:
        """Takes a snapshot if one is due. One that fails is told in the status, and keeps nobody from upkeep."""
        done = ""
        try:
            if self._snapshots.due(machine, look.view, now):
                done = f"saves {self._snapshots.take(machine, gateway, look.view, now, read=True)}"
            if done and look.desired.members:  # Only where it is known which snapshot a restore names.
                restore = look.desired.restore
                self._snapshots.tidy(machine, {restore.source.snapshot} if restore else ())
        except (*REFUSALS, WebError, OSError) as error:
            self._say(f"snapshots: {error}")
        return done

    def _settle(self, machine: Machine, look: Observation, step: Step, now: float) -> phase.Situation:
        """Updates this machine's pods after the step: etcd's flags, and the control plane in or out of service."""
        formed = self._confirmed.formed(look.health.marker, look.health.marker_problem)
        situation = phase.Situation(
            me=machine.replica,
            step=step,
            desired=look.desired,
            members=look.members,
            health=look.health,
            formed=formed,
            draining=self._control_plane.draining,
        )
        situation = replace(situation, draining=phase.must_drain(situation))
        etcd_follows, failed = True, ""
        try:
            if phase.is_gone(situation):
                self._pods.remove(etcd.POD)
            else:
                etcd_follows = flags.follow(self._pods, machine, look.view)
        except OSError as error:  # Such as a full disk: it keeps no master from leaving service.
            etcd_follows, failed = False, f"cannot update the etcd pod: {error}"
        control_plane = self._control_plane
        control_plane.settle(
            machine,
            phase.belongs(situation),
            draining=situation.draining,
            now=now,
            etcd_follows=etcd_follows,
        )
        if failed:
            control_plane.trouble = failed
        return replace(situation, ready=control_plane.ready, served=control_plane.served)

    def _fail(self, machine: Machine, reason: str) -> None:
        self._main = None
        self._say(reason)
        self._reporter.tell(self._status.failed(machine, reason))

    def _rest(self, seconds: float) -> None:
        """Waits for so long, or until there is news: another list, other metadata, or `stop`."""
        deadline = time.monotonic() + seconds
        while (left := deadline - time.monotonic()) > 0:
            if self._wake.wait(min(left, NEWS_SECONDS)):
                self._wake.clear()
                return
            if left > NEWS_SECONDS and self._observer.news():
                return

    def _say(self, line: str) -> None:
        if line and line != self._said:
            self._said = line
            self._say_line(f"{self._machine.replica}: {line}")
