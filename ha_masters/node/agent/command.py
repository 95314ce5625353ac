"""`node.pyz agent` runs the loop and everything beside it. It exits to be started again as another release, or when the
machine shuts down. In that case the machine first leaves etcd, unless it is wanted.
"""

from __future__ import annotations

import signal
import threading
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from queue import Empty, SimpleQueue
from typing import Any

from ha_masters.node.agent import metadata_watch, scraped
from ha_masters.node.agent.etcd import leaving, pre_stop
from ha_masters.node.agent.etcd.etcdutl import Etcdutl
from ha_masters.node.agent.etcd.events import EventsKeeper
from ha_masters.node.agent.etcd.offsite import OffsiteCopier
from ha_masters.node.agent.kubernetes import deaf_kubelet, former_cluster, hung_calls
from ha_masters.node.agent.kubernetes.addons import Addons
from ha_masters.node.agent.kubernetes.deaf_kubelet import DeafKubelet
from ha_masters.node.agent.kubernetes.local_apiserver import LocalHost
from ha_masters.node.agent.kubernetes.probes import Prober
from ha_masters.node.agent.kubernetes.versions_seen import VersionsSeen
from ha_masters.node.agent.logs.cloud_logging import CloudLogging
from ha_masters.node.agent.logs.shipper import LogShipper, sources
from ha_masters.node.agent.loop import Agent
from ha_masters.node.agent.own_status import Beside
from ha_masters.node.agent.rehearsal.keeper import LOOK_SECONDS, Rehearsals
from ha_masters.node.agent.rehearsal.runner import Runner
from ha_masters.node.agent.relay import Relay
from ha_masters.node.agent.workers import issuer
from ha_masters.node.agent.workers.issuer_keys import IssuerKeys
from ha_masters.node.agent.workers.pool_keeper import PoolKeeper
from ha_masters.node.agent.workers.registrar import Registrar
from ha_masters.node.agent.workload_summary import WorkloadSummary
from ha_masters.node.bootstrap.every_machine import Site, update_zipapp
from ha_masters.node.contract import timings
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.contract.status import PoolsView, ReplicaStatus
from ha_masters.node.host import cloud_kms, disk, endpoints, packets, upgrades
from ha_masters.node.host.commands import LocalCommands, MachineError
from ha_masters.node.host.compute import Compute
from ha_masters.node.host.looking import again_and_again, first_document
from ha_masters.node.host.managed_groups import ManagedGroups
from ha_masters.node.host.metadata_server import Metadata
from ha_masters.node.host.threads import kept
from ha_masters.node.host.web import WebError

ETCD_ENDS_SECONDS = 2.0


class Told:
    """Holds the time (monotonic) at which the process was told to exit. A signal handler must not take a lock, and `put`
    takes none.
    """

    def __init__(self) -> None:
        self.since: float | None = None
        self._signals: SimpleQueue[float] = SimpleQueue()
        self._left, self._early = threading.Event(), False

    def end(self, *_: object) -> None:
        self._signals.put(time.monotonic())

    def heed(self, agent: Agent) -> None:
        self.since = self._signals.get()
        agent.stop()

    def leave_before_etcd_ends(self) -> None:
        """Lets the machine leave etcd before systemd stops this process. Returns in time for etcd to end by itself."""
        self._early = True
        self.end()
        self._left.wait(timings.ETCD_GRACE - ETCD_ENDS_SECONDS)

    def has_left(self) -> None:
        """Returns when the process may exit."""
        self._left.set()
        if self._early:  # Another agent would start what this one has ended.
            with suppress(Empty):
                self._signals.get(timeout=timings.POWER_CUT)


def main() -> None:
    told = Told()
    signal.signal(signal.SIGTERM, told.end)
    run(Path("/"), told)


def run(root: Path, told: Told) -> None:
    metadata = Metadata()
    document, etag = first_document(metadata)
    site = Site(root, metadata, endpoints.endpoints(document), LocalCommands(), _say)
    machine = site.machine(document)
    if former := _is_former(site, document):
        return
    complaint = metadata_watch.configured(site, machine, document, _say)
    # Without a hash to report, no gate takes this machine for one that follows its metadata.
    begins = replace(machine, config_hash="") if complaint else machine
    agent = Agent(begins, site.bucket(machine.bucket), root=root, say=_say)
    if complaint:
        agent.complain(complaint)
    cloud_logging = CloudLogging(site.endpoints.logging, metadata)
    logs = LogShipper(lambda: agent.machine, root, sources(machine, root, _say), cloud_logging, _say)
    # The watch asks again for what isn't known or applied yet.
    _start_others(site, machine, agent, logs, followed="" if complaint or former is None else etag)
    kept("told", partial(told.heed, agent), _say)
    asked = partial(pre_stop.serve, machine.loopback, site.commands, told.leave_before_etcd_ends)
    kept("preStop", asked, _say)
    agent.run()
    if told.since is not None and leaving.machine_stops(site.commands, _say):
        agent.leave(until=told.since + timings.LEAVE)
        told.has_left()
        logs.finish(until=told.since + timings.LAST_LOGS)


def _is_former(site: Site, document: Mapping[str, Any]) -> bool | None:
    """Returns whether the metadata ask for another release than this one, whose file is in place now; None if it can't be
    fetched yet. After a boot, systemd may have started the former one before the start-up script replaced it.
    """
    try:
        if not update_zipapp(site, document.get("attributes") or {}):
            return False
    except (WebError, MachineError, OSError, KeyError) as error:  # A master serves again without the bucket.
        _say(f"cannot check for a new agent release: {error}")
        return None
    _say("starting the new agent release")
    return True


def _start_others(site: Site, machine: Machine, agent: Agent, logs: LogShipper, *, followed: str) -> None:
    """Starts everything that runs beside the loop, each in its own thread. `followed` is the etag of the metadata that the
    machine follows; empty if it doesn't.
    """
    root = site.root
    addons = Addons(
        machine,
        site.bucket(machine.bucket),
        root,
        lambda: agent.standing,
        _say,
        site.commands,
        pools=lambda: agent.pools,
    )
    compute = Compute(site.endpoints.compute, site.metadata)
    registrar = Registrar(
        machine, root, compute, lambda: agent.standing is not None, lambda: agent.pools, _say
    )
    keeper = PoolKeeper(
        machine,
        root,
        ManagedGroups(compute),
        lambda: agent.standing is not None,
        lambda: agent.pools_read,
        lambda: agent.pools_problem,
        _say,
    )
    seen, prober = VersionsSeen(machine, root), Prober(machine, root)
    rehearsals = Rehearsals(site, Runner(site), lambda: agent.machine, lambda: agent.look)
    events = EventsKeeper(
        machine,
        site.bucket(machine.bucket),
        root,
        lambda: agent.main_etcd,
        Etcdutl(root, site.commands),
        _say,
    )
    copier = OffsiteCopier(root, site.bucket, partial(cloud_kms.encrypt, site.endpoints.kms, site.metadata))
    former = former_cluster.FormerCluster(root, site.bucket(machine.bucket), site.commands)
    agent.report(
        Beside(
            partial(_pools, keeper, registrar),
            lambda: events.view,
            lambda: seen.seen,
            lambda: addons.problems,
            offsite=lambda: copier.view,
            probes=lambda: prober.probes,
            logs=lambda: logs.view,
            rehearsals=lambda: rehearsals.view,
        )
    )
    summary = WorkloadSummary(
        lambda: agent.machine,
        root,
        site.bucket(machine.bucket),
        lambda: agent.standing is not None and agent.pools is not None,
    )
    keys = IssuerKeys(root, site.endpoints.identity, _say)
    serve = partial(issuer.serve, machine.loopback, root, keys, agent.accepts_google_tokens, _say)
    host = LocalHost(root)
    kubelet = DeafKubelet(root, host, site.commands)
    followers = (agent, addons, registrar, keeper, seen, events, prober)
    for name, run_it in (
        ("issuer", serve),
        ("registrar", registrar.run),
        ("pools", keeper.run),
        ("workloads", partial(summary.run, _say)),
        ("events", events.run),
        (
            "offsite",
            partial(again_and_again, lambda: copier.look(agent.machine, _status(agent), agent.pools), _say),
        ),
        (
            "former",
            partial(
                again_and_again,
                lambda: former.look(agent.machine, _status(agent)),
                _say,
                former_cluster.LOOK_SECONDS,
            ),
        ),
        ("versions", seen.run),
        ("rehearsals", partial(again_and_again, rehearsals.look, _say, LOOK_SECONDS)),
        ("probes", prober.run),
        ("logs", logs.run),
        ("metadata", partial(metadata_watch.watch, site, agent, followers, followed, _say)),
        ("disk", partial(again_and_again, partial(_grown, site), _say)),
        ("packets", partial(again_and_again, lambda: _kept(agent.machine, site), _say)),
        (
            "kubelet",
            partial(again_and_again, partial(_freed, agent, kubelet), _say, deaf_kubelet.LOOK_SECONDS),
        ),
        (
            "calls",
            partial(again_and_again, partial(_hung_up, agent, site, host), _say, hung_calls.LOOK_SECONDS),
        ),
        ("upgrades", partial(again_and_again, partial(_in_turn, machine, site, agent), _say)),
        ("addons", addons.run),
        ("series", partial(scraped.serve, agent, lambda: addons.monitored)),
        ("relay", partial(again_and_again, Relay(lambda: agent.machine, root).look, _say)),
    ):
        kept(name, run_it, _say)


def _status(agent: Agent) -> ReplicaStatus | None:
    look = agent.look
    return look.status if look else None


def _pools(keeper: PoolKeeper, registrar: Registrar) -> PoolsView | None:
    view = keeper.view
    return replace(view, waiting=registrar.waiting(time.monotonic())) if view else None


def _grown(site: Site) -> str:
    """Enlarges the filesystem to the size of its disk."""
    try:
        return disk.grow(site.root, site.commands) or "the data disk's filesystem is as large as its disk"
    except (MachineError, OSError) as error:
        return f"cannot grow the data disk's filesystem yet: {error}"


def _kept(machine: Machine, site: Site) -> str:
    try:
        packets.keep(machine, site.commands)
    except MachineError as error:
        return f"the cluster's address, or the rule between pods and the metadata server, isn't in place: {error}"
    return f"packets to {' and '.join(machine.api_addresses)} are this machine's, and no pod reaches the metadata server"


def _freed(agent: Agent, kubelet: DeafKubelet) -> str:
    if (status := _status(agent)) and status.kubelet:
        return ""  # A broken kubelet wouldn't replace the pods that this ends.
    try:
        return kubelet.look(agent.machine, time.monotonic())
    except (MachineError, OSError) as error:
        return f"whether the kubelet follows its manifests isn't known: {error}"


def _hung_up(agent: Agent, site: Site, host: LocalHost) -> str:
    try:
        return hung_calls.hang_up(agent.machine, site.root, host, site.commands)
    except (MachineError, OSError) as error:
        return f"calls that wait for etcd can't be ended, so it starts half a minute later: {error}"


def _in_turn(machine: Machine, site: Site, agent: Agent) -> str:
    try:
        return upgrades.keep(site.root, machine.replica, agent.wanted, site.commands)
    except (MachineError, OSError) as error:
        return f"unattended upgrades can't be given an hour of their own: {error}"


def _say(line: str) -> None:
    print(line, flush=True)
