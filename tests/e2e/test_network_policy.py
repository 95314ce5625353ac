"""NetworkPolicy on live machines: enforced by default, closed while the controller hangs, and turned off."""

from __future__ import annotations

import json

import pytest

from ha_masters.lab.machines.image.recipe import BUSYBOX
from tests.e2e.lab import on_machines
from tests.e2e.policies import NAME, enforcing, has_rules, memory_mb
from tests.e2e.serving import PORT, deployment
from tests.e2e.site import ONE, SERVED_SECONDS, WORKERS, site, vm
from tests.waiting import until

pytestmark = [*on_machines(timeout=1200), pytest.mark.live]

MOST_MB = 60


def policy(name, namespace="default", **spec):
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata, "spec": spec}


def apply(life, *objects):
    for each in objects:
        life.kubectl("apply", "-f", "-", stdin=json.dumps(each))


def database(life):
    return life.get("pods", "-l", "app=db")["items"][0]


def reaches(life, client):
    address = database(life)["status"]["podIP"]
    script = f"printf 'GET / HTTP/1.0\\r\\n\\r\\n' | {BUSYBOX} nc -w 3 {address} {PORT}"
    return "here" in life.kubectl(
        "exec", f"deployment/{client}", "--", BUSYBOX, "sh", "-c", script, check=False
    )


@pytest.fixture(scope="module")
def life(tmp_path_factory):
    with site(tmp_path_factory.mktemp("policies")) as made:
        made.stack.config.update(pools=WORKERS, metricsServer=False)
        made.up(ONE)
        yield made


def test_a_new_cluster_enforces_policies_on_its_workers(life):
    apply(life, *(deployment(name, 1, terminationGracePeriodSeconds=1) for name in ("db", "shop", "other")))
    life.kubectl("wait", "deployments", "--all", "--for=condition=Available", "--timeout=110s")
    workers = enforcing(life)
    assert not has_rules(life, vm(ONE[0]))
    assert reaches(life, "other")

    from_shop = [{"from": [{"podSelector": {"matchLabels": {"app": "shop"}}}]}]
    apply(life, policy("db", podSelector={"matchLabels": {"app": "db"}}, ingress=from_shop))
    until("the policy blocks the other pod", lambda: not reaches(life, "other"), 60)
    assert reaches(life, "shop")
    for worker in workers:
        used = memory_mb(life, worker)
        print(f"{NAME} on {worker}, in MB: {used}")
        assert sum(used.values()) <= MOST_MB


def test_it_fails_closed_and_never_cuts_a_worker_off_from_the_api(life):
    """A policy in kube-system selects the pods of the host's network too, and with them the worker's own address."""
    apply(life, policy("deny", "kube-system", podSelector={}, policyTypes=["Ingress", "Egress"]))
    worker = database(life)["spec"]["nodeName"]

    pid = life.inside(worker, "pgrep", "--exact", "netpol").strip()

    life.inside(worker, "kill", "-STOP", pid)
    assert (reaches(life, "shop"), reaches(life, "other")) == (False, False)
    life.inside(worker, "kill", "-KILL", pid)
    until("a new controller has read the policies", lambda: reaches(life, "shop"), SERVED_SECONDS)
    assert not reaches(life, "other")
    assert all(life.nodes().values())
    life.kubectl("delete", "networkpolicy", "deny", "--namespace=kube-system")


def test_turning_it_off_opens_the_pods_and_warns_of_the_policy(life):
    def preview(**config):
        return " ".join(life.stack.preview(ONE, **config).output.split())

    workers = enforcing(life)
    life.up(ONE, networkPolicy="off")
    until("the rules are gone", lambda: not any(has_rules(life, each) for each in workers), SERVED_SECONDS)
    assert (reaches(life, "shop"), reaches(life, "other")) == (True, True)
    assert "are not enforced: default/db." in preview(networkPolicy="off")
    assert "default/db restricts ingress of 1 pod: db." in preview(networkPolicy="enforce")
