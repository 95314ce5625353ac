"""Node settings, a registry mirror and a proxy take effect on machines that boot, and are reverted. `make live` runs it."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ha_masters.config.kubelet import FIELDS
from ha_masters.lab.network.links import INTERNET
from ha_masters.node.host import egress, paths
from tests.e2e import registries
from tests.e2e.lab import on_machines
from tests.e2e.registries import MIRROR, NAME, PRIVATE, PROXY, PROXY_ADDRESS, Servers
from tests.e2e.site import GATE_SECONDS, ONE, Site, site, vm
from tests.stack.harness import CLUSTER, PROJECT, REGION
from tests.waiting import until

pytestmark = [*on_machines(timeout=1800), pytest.mark.live]

MASTER = vm(ONE[0])
BACKLOG = "/proc/sys/net/core/somaxconn"
"""The lab's machines share the kernel, and can only set parameters of their network."""

KUBELET: dict[str, Any] = {
    "maxPods": 64,
    "podPidsLimit": 4096,
    "systemReserved": {"cpu": "200m", "memory": "700Mi"},
    "evictionSoft": {"pid.available": "1%"},
    "evictionSoftGracePeriod": {"pid.available": "30s"},
    "evictionMaxPodGracePeriod": 20,
    "cpuManagerPolicy": "none",
    "cpuCFSQuota": False,
    "topologyManagerPolicy": "best-effort",
    "topologyManagerScope": "pod",
    "singleProcessOOMKill": True,
    "containerLogMaxSize": "20Mi",
    "containerLogMaxFiles": 3,
    "imageGCLowThresholdPercent": 70,
    "imageMaximumGCAge": "1h0m0s",
    "maxParallelImagePulls": 3,
    "registryPullQPS": 7,
    "registryBurst": 12,
    "allowedUnsafeSysctls": ["kernel.msg*", "net.core.somaxconn"],
}
SET_BY_THE_LAB = {"evictionHard", "imageGCHighThresholdPercent"}

SCRIPT = f"""#!/bin/sh
set -e
echo "$(cat {BACKLOG}) $HTTPS_PROXY" >> /mnt/disks/ssd0/boots
sync /mnt/disks/ssd0/boots
echo '{{"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", "eventBurst": 77}}' \\
    > {paths.KUBELET_ADDITIONS}/events.conf
"""
PLAIN = {
    "name": "web",
    "zones": [f"{REGION}-b"],
    "size": 1,
    "machineType": "n1-standard-2",
    "drainTimeout": "1m",
}
TUNED = PLAIN | {
    "kubelet": KUBELET,
    "sysctls": {"net.core.somaxconn": 12345},
    "startupScript": SCRIPT,
    "networkTags": ["to-database"],
    "gpus": {"type": "nvidia-tesla-t4"},
    "localSsds": 1,
}
EGRESS = {"registryMirrors": {"registry.invalid": [MIRROR]}, "proxy": {"url": PROXY}}

PULL_AS_THE_AGENT = f"""
import pathlib, subprocess, sys
sys.path.insert(0, "{paths.ZIPAPP}")
from ha_masters.node.host.metadata_server import Metadata
from ha_masters.node.host.pulls import Pulls
for pulls in (Pulls(), Pulls(token=Metadata().token)):
    with pulls.command(pathlib.Path("/"), sys.argv[1]) as command:
        done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        print("failed" if done.returncode else "pulled")
"""


def test_node_settings_mirror_and_proxy_take_effect_and_are_reverted(tmp_path):
    assert KUBELET.keys() | SET_BY_THE_LAB == FIELDS.keys()
    token = f"lab-serviceAccount:{CLUSTER}-masters@{PROJECT}.iam.gserviceaccount.com"
    with site(tmp_path) as life, registries.serving(life, token) as servers:
        life.stack.config["metricsServer"] = False
        life.up(ONE, pools=[TUNED], **EGRESS)
        [tuned] = workers(life)
        running = kubelet_of(life, tuned)
        assert {key: running[key] for key in (*KUBELET, "eventBurst")} == KUBELET | {"eventBurst": 77}
        assert life.inside(tuned, "findmnt", "-no", "FSTYPE", "/mnt/disks/ssd0") == "ext4\n"
        assert life.inside(tuned, "cat", "/mnt/disks/ssd0/boots") == f"12345 {PROXY}\n"
        assert "to-database" in life.instance(tuned)["tags"]["items"]
        life.stack.run("up", "--yes", "--skip-preview", "--expect-no-changes")
        print("node settings are in effect", flush=True)

        run_pod(life, tuned, f"registry.invalid/{NAME}:1")
        assert f"{MIRROR}/v2/{NAME}/blobs/" in servers.log("proxy")
        assert f"{PROXY_ADDRESS} - - " in servers.log("mirror")
        print("the worker pulled through the mirror and the proxy", flush=True)

        master_pulls_from_a_private_registry(life, servers)
        print("the master pulled from the private registry", flush=True)

        life.power(tuned, "reset")
        until("the script ran again", lambda: boots(life, tuned) == [f"12345 {PROXY}"] * 2, 120)
        until("the kubelet runs again", lambda: is_active(life, tuned, "kubelet"), 120)

        life.stack.gate_deadline_seconds = 60
        misspelt = TUNED | {"sysctls": {"net.core.somaxcon": 1}}
        assert life.stack.up(ONE, check=False, pools=[misspelt], **EGRESS).code != 0
        life.stack.gate_deadline_seconds = GATE_SECONDS
        [stuck] = life.machines().keys() - {MASTER, tuned}
        until(
            "the console has the reason",
            lambda: "has no sysctl net.core.somaxcon" in console(life, stuck),
            120,
        )
        assert life.nodes() == {MASTER: True, tuned: True}
        print("a bad sysctl stopped the rollout", flush=True)

        life.up(ONE, pools=[PLAIN])
        [plain] = workers(life)
        running = kubelet_of(life, plain)
        assert (running["maxPods"], running["systemReserved"]) == (110, {"cpu": "100m", "memory": "627Mi"})
        assert life.inside(plain, "cat", BACKLOG) != "12345\n"
        for node in (MASTER, plain):
            pid = life.inside(
                node, "systemctl", "show", "containerd", "--property=MainPID", "--value"
            ).strip()
            assert "PROXY" not in life.inside(node, "cat", f"/proc/{pid}/environ")
            left = (egress.APT_PROXY, f"{paths.REGISTRY_HOSTS}/registry.invalid/hosts.toml")
            assert life.inside(node, "ls", *left, check=False) == ""


def master_pulls_from_a_private_registry(life: Site, servers: Servers) -> None:
    trusted, name = servers.authority.encode(), f"{INTERNET} {PRIVATE}\n".encode()
    life.inside(MASTER, "tee", "-a", "/etc/ssl/certs/ca-certificates.crt", stdin=trusted)
    life.inside(MASTER, "tee", "-a", "/etc/hosts", stdin=name)
    life.inside(MASTER, "systemctl", "restart", "containerd")
    pinned = f"{PRIVATE}/{NAME}@{servers.digest}"
    assert life.inside(MASTER, "python3", "-c", PULL_AS_THE_AGENT, pinned).split() == ["failed", "pulled"]
    run_pod(life, MASTER, f"{PRIVATE}/{NAME}:1")
    assert PRIVATE not in servers.log("proxy")


def run_pod(life: Site, node: str, image: str) -> None:
    container = {"name": "sleep", "image": image, "imagePullPolicy": "Always"}
    spec = {"nodeName": node, "terminationGracePeriodSeconds": 0, "containers": [container]}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "sleep"}, "spec": spec}
    life.kubectl("-n", "kube-system", "create", "-f", "-", stdin=json.dumps(pod))

    def status() -> dict[str, Any]:
        return dict(life.get("-n", "kube-system", "pod/sleep")["status"])

    until(f"a pod of {image} runs", lambda: status()["phase"] == "Running", 60, status)
    life.kubectl("-n", "kube-system", "delete", "pod/sleep")


def workers(life: Site) -> list[str]:
    return [name for name in life.nodes() if name != MASTER]


def kubelet_of(life: Site, node: str) -> dict[str, Any]:
    """Returns the configuration that the kubelet runs with, once it has its serving certificate."""
    path = f"/api/v1/nodes/{node}/proxy/configz"
    answer = until("the kubelet answers", lambda: life.kubectl("get", "--raw", path, check=False), 60)
    return dict(json.loads(answer)["kubeletconfig"])


def inside_if_up(life: Site, node: str, *command: str) -> str:
    return life.inside(node, *command, check=False) if life.machines().get(node, {}).get("pid") else ""


def boots(life: Site, node: str) -> list[str]:
    return inside_if_up(life, node, "cat", "/mnt/disks/ssd0/boots").splitlines()


def is_active(life: Site, node: str, unit: str) -> bool:
    return inside_if_up(life, node, "systemctl", "is-active", unit) == "active\n"


def console(life: Site, node: str) -> str:
    return (life.folder / "cloud/machines/consoles" / f"{node}.log").read_text(errors="replace")
