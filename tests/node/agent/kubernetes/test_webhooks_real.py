"""A real API server rejects what the agent says a webhook without pods covers, until the printed command is run."""

import shlex
import subprocess
from datetime import UTC, datetime

import pytest

from ha_masters.gates.verdicts.webhooks import fail_open
from ha_masters.lab.toolchain.kubernetes import ensure
from ha_masters.node.agent.kubernetes.apiserver_client import ApiserverClient
from ha_masters.node.agent.kubernetes.webhooks import closed_webhooks, has_ready_pod
from ha_masters.node.contract.webhooks import NODES, OWN_PODS, SYSTEM
from ha_masters.node.host import paths
from ha_masters.node.host.files import under
from ha_masters.node.host.web import WebError
from tests.node.agent.kubernetes.master import PODS, serving
from tests.node.agent.kubernetes.webhook_cases import CASES, NAME, SERVICE, configuration, rule, webhook
from tests.node.agent.world import REAL_PROGRAMS

pytestmark = [*REAL_PROGRAMS, pytest.mark.slow]

NEW = {"metadata": {"name": "new"}}
POD = NEW | {"spec": {"containers": [{"name": "main", "image": "pause"}]}}
ENGINE_POD = POD | {"metadata": {"name": "new", "labels": {"app": "engine"}}}
LEASES = "/apis/coordination.k8s.io/v1/namespaces/{}/leases"
REQUESTS = {
    NODES: [
        ("/api/v1/nodes", NEW),
        ("/api/v1/nodes/old/status", {}),
        (LEASES.format("kube-node-lease"), NEW),
    ],
    SYSTEM: [("/api/v1/namespaces/kube-system/pods", POD), (LEASES.format("kube-system"), NEW)],
    OWN_PODS: [("/api/v1/namespaces/policy/pods", ENGINE_POD)],
}


def rejection(client, path, body):
    try:
        (client.create if body else client.merge)(f"{path}?dryRun=All", body)
    except WebError as error:
        return error.said
    return ""


def run(command, programs, replica):
    own = "apiserver-kubelet-client"
    files = {
        "certificate-authority": "ca.crt",
        "client-certificate": f"{own}.crt",
        "client-key": f"{own}.key",
    }
    flags = [f"--{flag}={under(replica.root, paths.secret(name))}" for flag, name in files.items()]
    words = [*shlex.split(command), f"--server={replica.machine().api_url}", *flags]
    subprocess.run(words, env={"PATH": str(programs), "HOME": str(replica.root)}, check=True, timeout=60)


def test_the_agent_matches_requests_as_the_api_server_does(world):
    world.ask_for("m1-b")
    replica = world.replica("m1-b")
    programs = ensure("kubernetes", only=(*PODS, "kubectl"))
    serving(world, replica, programs)
    client = ApiserverClient(replica.machine(), replica.root)
    client.create("/api/v1/namespaces", {"metadata": {"name": "policy"}})
    client.create("/api/v1/nodes", {"metadata": {"name": "old"}})
    client.apply(SERVICE)
    every = [request for requests in REQUESTS.values() for request in requests]
    world.wait("all requests pass", lambda: not any(rejection(client, *request) for request in every), 60)
    assert not has_ready_pod(client.get, "policy/engine", datetime.now(UTC))

    for number, (case, (tested, _)) in enumerate(CASES.items()):
        # Rejects a request that the others don't cover, and so shows that the API server has read the configuration.
        marker = webhook(rule("pods/eviction", ""), name=f"marker-{number}.example.com")
        client.apply(configuration(tested, marker))
        evict = (
            "/api/v1/namespaces/default/pods/new/eviction",
            NEW | {"apiVersion": "policy/v1", "kind": "Eviction"},
        )
        world.wait(case, lambda name=marker["name"], evict=evict: name in rejection(client, *evict))
        rejected = tuple(
            subject
            for subject, requests in REQUESTS.items()
            if any(NAME in rejection(client, *request) for request in requests)
        )
        assert (case, closed_webhooks(client.get)[0].covers) == (case, rejected)

    client.apply(configuration(webhook(rule("*/*"))))
    world.wait("all requests fail", lambda: all(NAME in rejection(client, *request) for request in every))
    run(fail_open(closed_webhooks(client.get)), programs, replica)
    world.wait("all requests pass again", lambda: not any(rejection(client, *request) for request in every))
    assert closed_webhooks(client.get) == ()
