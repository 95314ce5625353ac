"""What the agent reads from its kubelet's endpoints, binary and journal."""

import json
import time
from dataclasses import replace
from types import SimpleNamespace

import pytest

from ha_masters.node.agent.kubernetes.local_kubelet import HostWithKubelet, adopted
from ha_masters.node.contract import ports
from ha_masters.node.host import paths
from ha_masters.node.host.commands import LocalCommands
from ha_masters.node.host.files import under, write
from tests.http_server import HttpServer, Quiet
from tests.node.agent.certificates import ClusterTrust
from tests.node.manifests.machines import MACHINE

LOCAL = replace(MACHINE, address="127.0.0.1")
ETCD = f"etcd-{LOCAL.node_name}"


def pod(uid, ready=True, namespace="kube-system"):
    metadata = {"name": ETCD, "namespace": namespace, "uid": uid}
    return {
        "metadata": metadata,
        "status": {} if ready is None else {"containerStatuses": [{"ready": ready}]},
    }


def printing(text):
    return SimpleNamespace(run=lambda *_, **__: (0, text))


def answering(code, body=b""):
    class Handler(Quiet):
        def do_GET(self):
            self.reply(code, body)

    return Handler


@pytest.mark.parametrize(
    ("wanted", "running", "done"),
    [
        pytest.param([], [pod("old")], False, id="the manifests are not read yet"),
        pytest.param([pod("old", None)], [pod("old")], False, id="no status yet"),
        pytest.param([pod("new", False)], [pod("new")], False, id="starting"),
        pytest.param([pod("new")], [pod("old"), pod("new")], False, id="the former pod answers the probes"),
        pytest.param([], [], False, id="no pod"),
        pytest.param([pod("new"), pod("x", False, "tenant")], [pod("new")], True, id="ready"),
    ],
)
def test_a_pod_is_adopted_when_it_is_ready_and_has_no_predecessor(wanted, running, done):
    assert adopted(ETCD, wanted, running) == done


@pytest.mark.parametrize(("code", "healthy"), [(200, True), (500, False)])
def test_health(tmp_path, monkeypatch, code, healthy):
    with HttpServer(answering(code)) as server:
        monkeypatch.setattr(ports, "KUBELET_HEALTH", server.port)
        assert HostWithKubelet(tmp_path, printing("")).kubelet_healthy(LOCAL) == healthy


@pytest.mark.parametrize(
    ("code", "ready", "uptime", "runs"),
    [
        pytest.param(200, True, 1, True, id="ready"),
        pytest.param(200, False, 900, False, id="never ready"),
        pytest.param(500, True, 1, False, id="no authorization, just restarted"),
        pytest.param(500, True, 900, True, id="no authorization, up for long"),
    ],
)
def test_pods_are_judged_by_uptime_only_if_the_kubelet_cannot_list_them(
    tmp_path, monkeypatch, code, ready, uptime, runs
):
    for name, text in ClusterTrust().files(LOCAL.node_name, LOCAL.address, LOCAL.api_address).items():
        write(under(tmp_path, paths.secret(name)), text)
    monkeypatch.setattr(time, "monotonic", lambda: 1000.0)
    host = HostWithKubelet(tmp_path, printing(f"{(1000 - uptime) * 10**6}\n"))
    handler = answering(code, json.dumps({"items": [pod("new", ready)]}).encode())
    with HttpServer(
        handler, *(under(tmp_path, paths.secret(f"kubelet.{end}")) for end in ("crt", "key"))
    ) as server:
        monkeypatch.setattr(ports, "KUBELET", server.port)
        assert host.kubelet_runs(LOCAL, ["etcd"]) == runs


def test_the_version_follows_the_binary(tmp_path):
    host = HostWithKubelet(tmp_path, LocalCommands())
    assert host.kubelet_version() == ""
    for script, version in (
        ("echo Kubernetes v1.36.3", "1.36.3"),
        ("exit 1", ""),
        ("echo Kubernetes v1.37.2", "1.37.2"),
    ):
        write(under(tmp_path, f"{paths.BINARIES}/kubelet"), f"#!/bin/sh\n{script}\n", 0o755)
        assert host.kubelet_version() == version


EXITED = "kubelet.service: Main process exited, code=exited, status=203/EXEC"


@pytest.mark.parametrize(
    ("journal", "error"),
    [
        (f'E1126 15:43:06.123456 1 run.go:72] "command failed"\n{EXITED}\n', '"command failed"'),
        (f"{EXITED}\nStarted kubelet.service.\n", EXITED),
        ("", ""),
    ],
)
def test_the_last_error_comes_from_the_journal(tmp_path, journal, error):
    assert HostWithKubelet(tmp_path, printing(journal)).kubelet_error() == error
