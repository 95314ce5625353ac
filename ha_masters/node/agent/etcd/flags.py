"""Applies the configuration's flags to etcd, one member at a time."""

from __future__ import annotations

from ha_masters.node.agent.etcd import quota
from ha_masters.node.agent.kubernetes.static_pods import Pods
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.contract.status import EtcdView
from ha_masters.node.host import disk
from ha_masters.node.manifests import etcd
from ha_masters.node.planner.quorum import keeps_quorum_without


def follow(pods: Pods, machine: Machine, view: EtcdView | None) -> bool:
    """Returns whether etcd's pod has the configured flags, or there is no pod.

    New flags restart etcd, so they wait until it `may_restart`.

    Raises OSError if the pod can't be changed: `quota.NoRoomError` while the filesystem is too small for a larger quota.
    """
    pod = pods.placed(etcd.POD)
    if pod is None or pod == (wanted := etcd.etcd_pod(machine, etcd.Beginning.of_pod(pod))):
        return True
    sizes = disk.sizes(pods.root)
    if sizes and (reason := quota.lacks_room(machine.config, etcd.quota_bytes(pod), *sizes)):
        raise quota.NoRoomError(reason)
    if not may_restart(machine.replica, view):
        return False
    pods.place(wanted)
    return True


def may_restart(replica: str, view: EtcdView | None) -> bool:
    """Returns whether this member may restart now: if the others keep their quorum, or if waiting can't help.

    With one or two healthy members it can't. Then etcd is down while the process restarts, and the gates make the other
    machine wait.
    """
    members = view.members if view else ()
    voters = [each for each in members if each.role == "voter"]
    alone = [each.name for each in voters] == [replica]
    two = len(voters) == 2 and all(each.healthy for each in voters)
    return alone or two or not members or keeps_quorum_without(members, replica)
