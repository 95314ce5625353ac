"""A master goes to another minor of Kubernetes: at no moment does anything ask an API server that is older than itself."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from ha_masters.node.agent.kubernetes.control_plane import ControlPlane
from ha_masters.node.agent.kubernetes.release_order import first
from ha_masters.node.agent.kubernetes.static_pods import Pods
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.host import paths
from ha_masters.node.host.files import under
from ha_masters.node.manifests.apiserver import POD as APISERVER
from ha_masters.node.manifests.controllers import CONTROLLER_MANAGER, SCHEDULER
from ha_masters.node.manifests.pod import Pod, image, revision
from tests.node.manifests.machines import MACHINE

CLIENTS = (CONTROLLER_MANAGER, SCHEDULER)


def of(version: str) -> Machine:
    config = replace(MACHINE.config, kubernetes_version=version)
    return replace(MACHINE, config=config, config_hash=f"hash of {version}")


class SlowHost:
    """Each pod runs what its manifest said when `catch_up` last named it, as a kubelet takes its time."""

    def __init__(self, root: Path) -> None:
        self._folder = under(root, paths.MANIFESTS)
        self.running: dict[str, Pod] = {}

    def catch_up(self, *names: str) -> None:
        self.running |= {name: json.loads((self._folder / f"{name}.json").read_bytes()) for name in names}

    def versions(self) -> dict[str, str]:
        return {name: image(pod).rpartition(":v")[2] for name, pod in self.running.items()}

    def apiserver_ready(self, machine: Machine) -> bool:
        return APISERVER in self.running

    apiserver_listens = apiserver_ready

    def apiserver_version(self, machine: Machine) -> str:
        return self.versions().get(APISERVER, "")

    def lives(self, pod: Pod) -> bool:
        return True

    def revisions(self) -> set[str]:
        return {revision(pod) for pod in self.running.values()}


@pytest.mark.parametrize(
    ("former", "wanted", "leaders", "followers"),
    [
        pytest.param("1.36.3", "1.37.2", (APISERVER,), CLIENTS, id="up: the API server first"),
        pytest.param("1.37.2", "1.36.3", CLIENTS, (APISERVER,), id="taken back: it goes last"),
    ],
)
def test_nothing_is_newer_than_the_api_server_that_it_asks(
    tmp_path: Path, former: str, wanted: str, leaders: tuple[str, ...], followers: tuple[str, ...]
) -> None:
    host = SlowHost(tmp_path)
    plane = ControlPlane(Pods(tmp_path), host, tmp_path)
    plane.settle(of(former), True, draining=False, now=0)
    host.catch_up(APISERVER, *CLIENTS)

    plane.settle(of(wanted), True, draining=False, now=1)
    host.catch_up(*followers)
    assert host.versions() == dict.fromkeys((APISERVER, *CLIENTS), former)
    assert plane.trouble == f"{', '.join(followers)} will follow once the rest runs {wanted}"
    assert plane.applied_hash == "", "no gate takes half of it for all"

    host.catch_up(*leaders)
    plane.settle(of(wanted), True, draining=False, now=2)
    host.catch_up(*followers)
    plane.settle(of(wanted), True, draining=False, now=3)
    assert host.versions() == dict.fromkeys((APISERVER, *CLIENTS), wanted)
    assert (plane.running_hash, plane.trouble) == (of(wanted).config_hash, "")


def test_no_gate_opens_before_the_kubelet_has_followed(tmp_path: Path) -> None:
    host = SlowHost(tmp_path)
    plane = ControlPlane(Pods(tmp_path), host, tmp_path)
    behind = under(tmp_path, paths.KUBELET_BEHIND)
    behind.parent.mkdir(parents=True)
    behind.touch()
    plane.settle(of("1.37.2"), True, draining=False, now=0)
    host.catch_up(APISERVER, *CLIENTS)
    plane.settle(of("1.37.2"), True, draining=False, now=1)
    assert (plane.applied_hash, plane.running_hash) == (of("1.37.2").config_hash, "")
    assert (
        plane.trouble == "the kubelet follows kube-apiserver to 1.37.2, once etcd can do without this member"
    )
    behind.unlink()
    plane.settle(of("1.37.2"), True, draining=False, now=2)
    assert (plane.running_hash, plane.trouble) == (of("1.37.2").config_hash, "")


def test_nobody_waits_for_an_api_server_that_does_not_answer(tmp_path: Path) -> None:
    """Without a quorum it may never do so again, and gates ask whether all was applied."""
    host = SlowHost(tmp_path)
    plane = ControlPlane(Pods(tmp_path), host, tmp_path)
    plane.settle(of("1.36.3"), True, draining=False, now=0)
    host.catch_up(*CLIENTS)
    plane.settle(of("1.37.2"), True, draining=False, now=1)
    host.catch_up(*CLIENTS)
    assert host.versions() == dict.fromkeys(CLIENTS, "1.37.2")


@pytest.mark.parametrize(
    ("serves", "wanted", "who"),
    [
        pytest.param("1.36.3", "1.36.4", "", id="a patch"),
        pytest.param("1.9.3", "1.10.0", "apiserver", id="minors are numbers"),
        pytest.param("", "1.37.2", "", id="nobody answers"),
    ],
)
def test_who_goes_first(serves: str, wanted: str, who: str) -> None:
    assert first(serves, wanted) == who
