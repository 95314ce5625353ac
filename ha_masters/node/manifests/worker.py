"""The files and systemd units of a worker.

Its kubelet has no client certificate. It gets the VM's identity token from `node.pyz identity`, and a new one when that
expires. Its serving certificate is requested from the cluster (`serverTLSBootstrap`), where masters approve it. It pulls
images from Google's registries as the VM's account. Its taints are only applied when it creates its Node.
"""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from ha_masters.node.contract import node_labels
from ha_masters.node.contract.control_plane import gate_fields
from ha_masters.node.contract.worker import Worker
from ha_masters.node.host import packets, paths
from ha_masters.node.manifests import cni, kubelet, registries
from ha_masters.node.manifests.common_files import File, credential_provider
from ha_masters.node.manifests.pod import CLUSTER_CRITICAL, NODE_CRITICAL, text
from ha_masters.node.manifests.units import KUBELET

SHUTDOWN_SECONDS = (60, 15, 10)
"""For ordinary pods, cluster-critical and node-critical ones, of the 90 s that Google gives a VM to shut down."""

PREEMPTION_SECONDS = (15, 5, 5)
"""The same of 30 s: https://cloud.google.com/compute/docs/instances/preemptible#preemption-process"""


def configuration(worker: Worker, resolver: str = "") -> list[File]:
    """Returns all files except the units. The kubelet reads them when it starts, except the CNI's. `resolver` is as in
    `kubelet_config`.
    """
    return [
        File(paths.CLUSTER_CA, worker.authority.strip() + "\n", 0o600),
        File(paths.KUBELET_CONFIG, text(kubelet_config(worker, resolver)), 0o600),
        File(paths.kubeconfig("kubelet"), text(kubeconfig(worker)), 0o600),
        File(cni.PATH, text(cni.network(worker.pod_range, worker.mtu)), 0o600),
        *credential_provider(),
    ]


def kubelet_config(worker: Worker, resolver: str = "") -> dict[str, Any]:
    """Returns a KubeletConfiguration. The keys of `worker.kubelet_overrides` replace it at the top level. `resolver` is the
    file with the VPC's own resolvers, if that isn't /etc/resolv.conf.
    """
    tuning = worker.config.tuning
    priorities = (0, CLUSTER_CRITICAL.value, NODE_CRITICAL.value)
    seconds = PREEMPTION_SECONDS if worker.preemptible else SHUTDOWN_SECONDS
    taints = [{key: value for key, value in asdict(taint).items() if value} for taint in worker.config.taints]
    return {
        **kubelet.HEADER,
        **kubelet.serving(worker.address, paths.CLUSTER_CA),
        "serverTLSBootstrap": True,
        "rotateCertificates": False,
        **gate_fields(worker.config.feature_gates),
        "providerID": worker.provider_id,
        **tuning.kubelet,
        "systemReserved": dict(tuning.reserved),
        # Otherwise one threshold turns off those of all other signals.
        **({"mergeDefaultEvictionSettings": True} if "evictionHard" in tuning.kubelet else {}),
        **kubelet.names_and_ports(worker.config.dns_address),
        **({"resolvConf": resolver} if resolver else {}),
        **({"registerWithTaints": taints} if taints else {}),
        "shutdownGracePeriodByPodPriority": [
            {"priority": priority, "shutdownGracePeriodSeconds": each}
            for priority, each in zip(priorities, seconds, strict=True)
        ],
        **worker.security.kubelet_settings,
        **worker.kubelet_overrides,
    }


def kubelet_unit(worker: Worker) -> str:
    """The kubelet, and so every pod, only starts after pods have been blocked from the metadata server."""
    labels = {
        node_labels.POOL: worker.config.pool,
        node_labels.REGION: worker.region,
        node_labels.ZONE: worker.zone,
        node_labels.INSTANCE_TYPE: worker.machine_type,
        **dict(sorted(worker.config.labels.items())),
    }
    lines = (packets.closing(worker.config.pod_range), packets.host_ports_last())
    first = "".join(f"ExecStartPre=/bin/sh -c '{line}'\n" for line in lines)
    tuning = worker.config.tuning
    needs = f"ConditionPathExists={paths.PREPARED}\n" if tuning.prepares else ""
    more = (*registries.FLAGS, *[f"--config-dir={paths.KUBELET_ADDITIONS}"] * bool(tuning.startup_script))
    return kubelet.unit(worker.name, worker.address, labels, needs=needs, first=first, more=more)


def agent_unit() -> str:
    """The agent also logs to the serial console, for a machine that doesn't join and can't be reached."""
    return f"""[Unit]
Description=Keeps this worker in its cluster
Wants=network-online.target
After=network-online.target containerd.service {KUBELET}
StartLimitIntervalSec=0

[Service]
ExecStart=/usr/bin/python3 {paths.ZIPAPP} worker
StandardOutput=journal+console
StandardError=journal+console
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
"""


def kubeconfig(worker: Worker) -> dict[str, Any]:
    """Returns a kubeconfig for the cluster's own address. `Never`: the plugin may not ask questions, because nobody could
    answer them.
    """
    cluster, user = worker.config.cluster, "kubelet"
    plugin = {
        "apiVersion": "client.authentication.k8s.io/v1",
        "command": "/usr/bin/python3",
        "args": [paths.ZIPAPP, "identity", worker.config.audience],
        "interactiveMode": "Never",
        "provideClusterInfo": False,
    }
    server = {"server": worker.config.api_url, "certificate-authority": paths.CLUSTER_CA}
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": cluster, "cluster": server}],
        "users": [{"name": user, "user": {"exec": plugin}}],
        "contexts": [{"name": user, "context": {"cluster": cluster, "user": user}}],
        "current-context": user,
    }
