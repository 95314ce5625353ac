"""Applies the VM's metadata to the machine, when the agent starts and at each change."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Protocol

from ha_masters.node.agent.etcd import flags
from ha_masters.node.agent.kubernetes.local_apiserver import LocalHost
from ha_masters.node.agent.kubernetes.release_order import first
from ha_masters.node.agent.loop import Agent
from ha_masters.node.bootstrap.every_machine import Site, update_zipapp
from ha_masters.node.bootstrap.master import configure, renew
from ha_masters.node.contract.fields import FormatError
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.host import paths
from ha_masters.node.host.backoff import MetadataBackoff
from ha_masters.node.host.commands import MachineError
from ha_masters.node.host.files import under
from ha_masters.node.host.web import WebError

RETRY_SECONDS = 5.0
QUIET_SECONDS, KUBELET_SECONDS = 60, 1
"""How long the watch waits for news; the second while a kubelet waits for its API server."""

FAILURES = (WebError, MachineError, FormatError, OSError, KeyError)


class Follower(Protocol):
    """An object that uses the metadata."""

    def reconfigure(self, machine: Machine) -> None: ...


def configured(site: Site, machine: Machine, document: Mapping[str, Any], say: Callable[[str], None]) -> str:
    """Returns why the metadata can't be applied; empty if they were. This release may write other files than the last one.
    If that fails now, the watch tries again.
    """
    try:
        _follow(site, machine, document.get("attributes") or {})
    except FAILURES as error:
        complaint = f"cannot apply the metadata yet: {error}"
        say(complaint)
        return complaint
    return ""


def watch(
    site: Site, agent: Agent, followers: Sequence[Follower], etag: str, say: Callable[[str], None]
) -> None:
    """Applies each change to the machine before it tells the agent, and retries one that fails. A kubelet that waits for its
    API server is changed as soon as the pods are. Without a change, it checks the machine's certificates once a minute.

    `etag` is that of the metadata that were applied last; empty if none were. It returns when another release was
    downloaded.
    """
    backoff = MetadataBackoff(site.metadata, RETRY_SECONDS)
    while True:
        try:
            behind = under(site.root, paths.KUBELET_BEHIND).exists()
            seconds = KUBELET_SECONDS if behind else QUIET_SECONDS
            document, newest = site.metadata.changed(etag, seconds) if etag else site.metadata.instance()
            attributes = document.get("attributes") or {}
            if newest != etag and update_zipapp(site, attributes):
                say("starting the new agent release")
                agent.stop()
                return
            machine = site.machine(document)
            if newest == etag:
                if behind and agent.applied(machine) and _etcd_may_restart(agent, machine):
                    configure(site, machine, attributes)
                    agent.reconfigure(machine)
                elif renew(site, machine, attributes):
                    agent.reconfigure(machine)
                agent.complain("")
            else:
                _follow(site, machine, attributes)
                for follower in followers:
                    follower.reconfigure(machine)
                etag = newest
            backoff.succeeded()
        except FAILURES as error:
            complaint = f"cannot apply the changed metadata yet: {error}"
            say(complaint)
            agent.complain(complaint)
            backoff.wait()


def _etcd_may_restart(agent: Agent, machine: Machine) -> bool:
    """A kubelet of another minor may compute other UIDs for the static pods, and then recreates them, etcd's too. The master
    before may have passed its gate just before that happened to it.
    """
    look = agent.look
    return flags.may_restart(machine.replica, look.status.etcd if look else None)


def _follow(site: Site, machine: Machine, attributes: dict[str, Any]) -> None:
    """Applies everything, except a kubelet of a later minor than the API server's: see `release_order`. Raises as
    `configure` does.
    """
    serves = LocalHost(site.root).apiserver_version(machine)
    waits = first(serves, machine.config.kubernetes_version) == "apiserver"
    configure(site, machine, attributes, kubelet_waits=waits)
