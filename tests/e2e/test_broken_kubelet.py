"""A master's gate and its kubelet, on three live masters. Each test starts where the one before ended."""

import json
import subprocess
import sys

import pytest

from ha_masters.node.agent.kubernetes.local_kubelet import adopted
from ha_masters.node.contract import ports
from ha_masters.node.host import paths
from tests.e2e.history import BOOT_SECONDS, history
from tests.e2e.lab import on_machines
from tests.e2e.mirror import Mirror
from tests.e2e.site import THREE, identity, site, vm
from tests.waiting import until

pytestmark = [*on_machines(timeout=2400), pytest.mark.live]

FIRST = THREE[0]
ERROR = "kubelet is configured to not run on a host using cgroup v1"
BROKEN = f"#!/bin/sh\necho 'E0102 03:04:05.000000 1 run.go:72] {ERROR}' >&2\nexit 1\n"
WEBHOOK = {
    "apiVersion": "admissionregistration.k8s.io/v1",
    "kind": "ValidatingWebhookConfiguration",
    "metadata": {"name": "down"},
    "webhooks": [
        {
            "name": "down.example.com",
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "failurePolicy": "Fail",
            "clientConfig": {"service": {"namespace": "default", "name": "absent"}},
            "rules": [
                {
                    "apiGroups": [""],
                    "apiVersions": ["v1"],
                    "operations": ["CREATE"],
                    "resources": ["nodes", "pods"],
                }
            ],
        }
    ],
}


@pytest.fixture(scope="module")
def life(tmp_path_factory):
    with site(tmp_path_factory.mktemp("kubelet")) as made:
        made.up(THREE)
        made.ready(THREE, BOOT_SECONDS)
        until("every master reports its configuration", lambda: all(hashes(made).values()), BOOT_SECONDS)
        yield made


def hashes(life):
    return {name: each["configHash"] for name, each in life.statuses().items()}


def status(life):
    command = [sys.executable, "-m", "ha_masters.cli", "status"]
    folder, environment = life.stack.folder, life.stack.environment
    return subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, check=False
    ).stdout


def kubelet_pods(life, replica, path):
    stem = paths.secret("apiserver-kubelet-client")
    url = f"https://{life.address(vm(replica))}:{ports.KUBELET}{path}"
    reply = life.inside(vm(replica), "curl", "-sSfk", "--cert", f"{stem}.crt", "--key", f"{stem}.key", url)
    return json.loads(reply)["items"]


def test_an_update_to_a_kubelet_that_cannot_start_stops_at_the_first_master_and_is_reverted(life):
    before = hashes(life)
    mirror, broken = Mirror(life.cloud.url, life.folder / "archives"), life.folder / "broken-kubelet"
    broken.write_text(BROKEN)

    with history(life, "an update to a kubelet that can't start, and its revert"):
        stopped = life.stack.up(THREE, check=False, artifacts=mirror.with_kubelet(broken))
        assert stopped.code != 0
        assert ERROR in " ".join(stopped.output.split()), stopped.output
        assert hashes(life) == before | {identity(FIRST): ""}
        assert f"the kubelet is not healthy; its log: {ERROR}" in status(life)

        life.up(THREE)
        assert hashes(life) == before

    wanted, running = (kubelet_pods(life, FIRST, path) for path in ("/pods", "/runningpods/"))
    assert adopted(f"etcd-{vm(FIRST)}", wanted, running), "the gate didn't just go by the kubelet's uptime"
    life.ready(THREE, BOOT_SECONDS)
    until("the status is healthy", lambda: "all is well" in status(life), BOOT_SECONDS, lambda: status(life))


def test_a_master_whose_node_a_webhook_rejects_passes_its_gate_and_is_a_finding(life):
    before = hashes(life)
    life.kubectl("apply", "--filename=-", stdin=json.dumps(WEBHOOK))
    probe = ("run", "probe", "--image=none", "--dry-run=server")
    until("the webhook rejects pods", lambda: not life.kubectl(*probe, check=False), BOOT_SECONDS)
    life.kubectl("delete", "node", vm(FIRST))

    life.up(THREE, featureGates={"ContainerStopSignals": True})
    assert set(hashes(life).values()).isdisjoint({"", *before.values()})
    finding = f"The Node of {identity(FIRST)} is not registered"
    until("the status names the Node", lambda: finding in status(life), BOOT_SECONDS, lambda: status(life))
