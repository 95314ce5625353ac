"""The masters' probes of the API's address and of the base add-ons."""

from __future__ import annotations

from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from ha_masters.node.agent.kubernetes import probes
from ha_masters.node.agent.kubernetes.probes import Prober, availability, call
from ha_masters.node.host.web import WebError
from tests.http_server import HttpServer, Quiet
from tests.node.agent.certificates import SERVER, Authority

ADDRESS = "203.0.113.10"


class Unauthorized(Quiet):
    def do_GET(self):
        self.reply(401)


@pytest.mark.parametrize("own", [True, False], ids=["the cluster's API server", "another server"])
def test_call_accepts_only_the_cluster_s_certificate(tmp_path, own):
    cluster = Authority("cluster")
    issued = (cluster if own else Authority("tenant")).issue("api", [SERVER], [], ["127.0.0.1"])
    for name, text in zip(("ca", "crt", "key"), (cluster.pem, *issued), strict=True):
        (tmp_path / name).write_text(text)
    with HttpServer(Unauthorized, tmp_path / "crt", tmp_path / "key") as server:
        problem = call("127.0.0.1", server.port, tmp_path / "ca")
    assert problem == "" if own else "certificate verify failed" in problem


def test_call_sends_nothing_to_an_address_that_is_not_local(tmp_path, monkeypatch):
    monkeypatch.setattr(probes, "request", lambda *_, **__: pytest.fail("a request was sent"))
    assert "no local route" in call(ADDRESS, 443, tmp_path / "ca")


def deployment(available, replicas=2, updated=2):
    status = {"availableReplicas": available, "updatedReplicas": updated}
    return {"metadata": {"name": "coredns"}, "spec": {"replicas": replicas}, "status": status}


@pytest.mark.parametrize(
    ("kind", "found", "problem"),
    [
        ("Deployment", deployment(2), ""),
        ("Deployment", deployment(0, replicas=0), ""),
        ("Deployment", deployment(1), "1 of 2 pods are available"),
        ("DaemonSet", {"status": {"desiredNumberScheduled": 3}}, "0 of 3 pods are available"),
        ("DaemonSet", {"status": {"desiredNumberScheduled": 3, "numberAvailable": 3}}, ""),
        ("APIService", {"status": {"conditions": [{"type": "Available", "status": "True"}]}}, ""),
        (
            "APIService",
            {
                "status": {
                    "conditions": [{"type": "Available", "status": "False", "reason": "MissingEndpoints"}]
                }
            },
            "the APIService is not available (MissingEndpoints)",
        ),
    ],
)
def test_availability(kind, found, problem):
    assert availability(kind, {"metadata": {"name": "x"}} | found).problem == problem


def node(ready, message=""):
    return {"status": {"conditions": [{"type": "Ready", "status": ready, "message": message}]}}


class Master:
    """A prober, and the cluster that it sees."""

    def __init__(self, monkeypatch, root):
        self.ready, self.address_problem, self.services, self.dns = True, "", [], deployment(2)
        self.service_lists, self.node = 0, node("True")
        monkeypatch.setattr(
            probes, "LocalHost", lambda _: SimpleNamespace(apiserver_ready=lambda _: self.ready)
        )
        monkeypatch.setattr(probes, "ApiserverClient", lambda *_: self)
        monkeypatch.setattr(probes, "call", lambda *_: self.address_problem)
        self._prober = Prober(
            SimpleNamespace(api_addresses=(ADDRESS,), config=SimpleNamespace(api_port=443), node_name="m"),
            root,
        )

    def one_connection(self):
        return nullcontext()

    def get(self, path):
        if self.dns is None:
            raise WebError("timed out")
        if path == "/api/v1/nodes/m":
            return self.node
        if path == "/api/v1/services":
            self.service_lists += 1
            return {"items": self.services}
        return {"items": [self.dns] if "/deployments" in path else []}

    def problems_at(self, now):
        self._prober.tick(now)
        found = self._prober.probes
        return found and [each.problem for each in (*found.addresses, *found.addons) if each.problem]

    def node_problem_at(self, now):
        self._prober.tick(now)
        return self._prober.probes.node.problem


@pytest.fixture
def master(monkeypatch, tmp_path):
    return Master(monkeypatch, tmp_path)


def test_captured_address_is_reported_at_the_second_failure_with_its_service(master):
    assert master.problems_at(0) == []
    master.address_problem = "certificate verify failed"
    master.services = [
        {"metadata": {"namespace": "default", "name": "ingress"}, "spec": {"externalIPs": [ADDRESS]}}
    ]
    assert master.problems_at(5) == []
    assert master.problems_at(10) == ["the Service default/ingress uses this address"]
    assert master.service_lists == 1
    master.address_problem = ""
    assert master.problems_at(15) == []


@pytest.mark.parametrize(("was_available", "reported_at"), [(True, 150), (False, 300)])
def test_add_on_without_pods_is_reported_after_its_grace_period(master, was_available, reported_at):
    master.dns = deployment(2 if was_available else 0)
    master.problems_at(0)
    master.dns = deployment(0)
    assert next(now for now in range(30, 600, 30) if master.problems_at(now)) == reported_at


@pytest.mark.parametrize(
    ("found", "problem"),
    [
        (None, "is not registered"),
        (node("Unknown", "Kubelet stopped posting"), "is NotReady: Kubelet stopped posting"),
        ({}, "is NotReady: no reason is given"),
    ],
)
@pytest.mark.parametrize(("was_ready", "reported_at"), [(True, 30), (False, 60)])
def test_own_node_is_reported_after_its_grace_period(master, found, problem, was_ready, reported_at):
    master.node = node("True") if was_ready else found
    master.node_problem_at(0)
    master.node = found
    assert next(now for now in range(15, 600, 15) if master.node_problem_at(now)) == reported_at
    assert master.node_problem_at(600) == problem
    master.node = node("True")
    assert master.node_problem_at(615) == ""


def test_add_on_rollout_is_reported_only_when_it_stops_advancing(master):
    master.problems_at(0)
    for updated in range(1, 20):
        master.dns = deployment(49, replicas=50, updated=updated)
        assert master.problems_at(60 * updated) == []
    assert master.problems_at(60 * 22) == ["49 of 50 pods are available"]


def test_api_server_downtime_does_not_count_against_add_ons(master):
    master.problems_at(0)
    master.dns = deployment(0)
    master.problems_at(20)
    master.ready = False
    assert master.problems_at(40) is None
    master.ready = True
    assert master.problems_at(600) == []


def test_unreadable_add_on_does_not_stay_healthy(master):
    master.problems_at(0)
    master.dns = None
    master.problems_at(20)
    assert master.problems_at(200) == ["its status could not be read: timed out"]
