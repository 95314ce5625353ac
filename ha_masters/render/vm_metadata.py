"""The metadata of a master's or a worker's VM, as a pure function of the config. It contains no secrets."""

from __future__ import annotations

import hashlib
from dataclasses import replace

from ha_masters.config import ArtifactsSpec, FileSpec, LeaseSpec, PoolSpec, StackConfig, families
from ha_masters.config.resource_names import Names
from ha_masters.node.contract import metadata
from ha_masters.node.contract.cloud_controller import CloudController
from ha_masters.node.contract.control_plane import ControlPlaneOptions
from ha_masters.node.contract.egress import Egress
from ha_masters.node.contract.fields import canonical
from ha_masters.node.contract.logs import LogDestination
from ha_masters.node.contract.machine_config import (
    CNI_PLUGINS,
    CONTAINERD,
    CONTROL_PLANE_IMAGES,
    Artifacts,
    Binary,
    Image,
    MachineConfig,
)
from ha_masters.node.contract.node_labels import POOL
from ha_masters.node.contract.snapshots import Keep
from ha_masters.node.contract.worker_config import Taint, WorkerConfig, audience, dns_address

ACCELERATOR = "cloud.google.com/gke-accelerator"


def machine_config(config: StackConfig) -> MachineConfig:
    """Returns the versions, ranges, flags and artifacts, which are the same for every master of a cluster.

    `identity` has no effect, so it must not change the config hash. Earlier agents require its fields, which therefore
    always have Kubernetes' own values.
    """
    keep, lease = config.etcd.backup.keep, LeaseSpec()
    return MachineConfig(
        kubernetes_version=config.kubernetes_version,
        etcd_version=config.etcd.version,
        etcd_quota_bytes=config.etcd.quota_bytes,
        backup_interval_seconds=config.etcd.backup.interval_seconds,
        api_port=config.api.port,
        pod_range=config.network.pod_range,
        service_range=config.network.service_range,
        identity_lease_duration_seconds=lease.lease_duration_seconds,
        identity_lease_renew_interval_seconds=lease.renew_interval_seconds,
        artifacts=_artifacts(config.artifacts) if config.artifacts else Artifacts(),
        snapshot_keep=Keep(keep.hourly, keep.daily, keep.weekly, keep.monthly),
        separate_events=config.etcd.separate_events,
        election_timeout_ms=config.etcd.election_timeout_ms,
        drill_interval_seconds=config.etcd.backup.drill_interval_seconds,
        rehearses_upgrades=config.upgrade_rehearsal != "off",
    )


def _cloud_controller(config: StackConfig, names: Names) -> CloudController | None:
    """Returns the settings of Google's cloud controller manager; None if it is off. The stack's own network has the name
    that `components.network` gives it.
    """
    if not config.serves_services:
        return None
    spec = config.network
    return CloudController(
        image=config.cloud_controller_image,
        project=config.project,
        network=spec.network or names.cluster,
        subnetwork=spec.subnetwork or names.of("masters"),
        node_tag=names.worker_tag,
        network_project=spec.project or "",
    )


def egress_of(config: StackConfig) -> Egress:
    return Egress(config.registry_mirrors, config.proxy.url, config.proxy.no_proxy)


def asked_of_masters(config: StackConfig, names: Names) -> dict[str, str]:
    """Returns, as JSON, the attributes that masters have only if the operator sets an option."""
    cloud, options = _cloud_controller(config, names), machine_config(config).to_options()
    texts = {
        **egress_of(config).to_attributes(),
        metadata.ETCD_OPTIONS: canonical(options) if options else "",
        metadata.API_SERVER: config.api.server.to_text(),
        metadata.AUTHORITIES: config.authorities.to_text(),
        metadata.CONTROL_PLANE: ControlPlaneOptions(
            config.feature_gates, config.control_plane.flags, config.control_plane.binary_version
        ).to_text(),
        metadata.SECURITY: config.security.of_masters.to_text(),
        metadata.CLOUD_CONTROLLER: cloud.to_text() if cloud else "",
        metadata.LOGS: LogDestination(config.project).to_text() if config.ships_logs else "",
    }
    return {name: text for name, text in texts.items() if text}


def remembered(config: StackConfig, names: Names) -> dict[str, str]:
    """Returns those attributes of a master, without its artifacts, by which later edits are judged."""
    fields = machine_config(config).to_fields()
    asked = asked_of_masters(config, names)
    return {
        metadata.CLUSTER_NAME: names.cluster,
        metadata.MACHINE_CONFIG: canonical({key: fields[key] for key in fields.keys() - {"artifacts"}}),
        **{
            name: asked[name]
            for name in (
                metadata.ETCD_OPTIONS,
                metadata.API_SERVER,
                metadata.AUTHORITIES,
                metadata.CONTROL_PLANE,
            )
            if name in asked
        },
    }


def worker_config(config: StackConfig, pool: PoolSpec, api_address: str) -> WorkerConfig:
    """Returns the same for every machine of a pool. Its artifacts are only those of a kubelet."""
    return WorkerConfig(
        cluster=config.cluster_name,
        pool=pool.name,
        project=config.project,
        api_address=api_address,
        api_port=config.api.port,
        audience=audience(config.cluster_name),
        feature_gates=config.feature_gates,
        kubernetes_version=config.kubernetes_version,
        pod_range=config.network.pod_range,
        service_range=config.network.service_range,
        dns_address=dns_address(config.network.service_range),
        labels=_labels(pool),
        tuning=pool.tuning,
        taints=tuple(Taint(taint.key, taint.value, taint.effect) for taint in pool.taints),
        artifacts=_of_kubelets(_artifacts(config.artifacts)) if config.artifacts else Artifacts(),
    )


def kube_env(pool: PoolSpec) -> str:
    """Returns what cluster-autoscaler reads from a template to know its future Nodes, in its own format:
    cloudprovider/gce/templates.go, `kube-env`.

    It finds out zone, region and machine type by itself. No distribution is named: it doesn't know Debian, and wouldn't
    create a pool's first machine for an unknown one. The GPUs of a machine type are only named here. Without them, it
    wouldn't create the first machine for a pod that needs one.
    """
    labels = {POOL: pool.name, **dict(sorted(_labels(pool).items()))}
    gpus, evicts = families.gpus(pool.machine_type), pool.kubelet.get("evictionHard", {})
    values = {
        "node_labels": ",".join(f"{key}={value}" for key, value in labels.items()),
        "node_taints": ",".join(f"{taint.key}={taint.value}:{taint.effect}" for taint in pool.taints),
        "kube_reserved": ",".join(f"{key}={value}" for key, value in pool.tuning.reserved.items()),
        **({"evictionHard": ",".join(f"{key}={value}" for key, value in evicts.items())} if evicts else {}),
        "os": "linux",
        "arch": families.architecture(pool.machine_type),
        **({"extended_resources": f"nvidia.com/gpu={gpus}"} if gpus else {}),
    }
    return "AUTOSCALER_ENV_VARS: " + ";".join(f"{key}={value}" for key, value in values.items())


def _labels(pool: PoolSpec) -> dict[str, str]:
    """Returns the operator's labels. On machines with GPUs, it adds the label by which cluster-autoscaler knows that. Such a
    Node is Ready minutes before its driver, and without the label it would create another machine for the same pod
    (kubernetes/autoscaler#1949).
    """
    return ({ACCELERATOR: "nvidia"} if pool.gpu_count else {}) | dict(pool.labels)


def _of_kubelets(artifacts: Artifacts) -> Artifacts:
    """Returns the artifacts without the images of a control plane."""
    images = tuple(image for image in artifacts.images if image.name not in CONTROL_PLANE_IMAGES)
    return replace(artifacts, images=images)


def _artifacts(spec: ArtifactsSpec) -> Artifacts:
    """Returns what machines download. An image without a path is pulled."""
    runtime = spec.runtime
    runc = (_binary("runc", runtime.runc),) if runtime else ()
    return Artifacts(
        spec.mirror,
        (*runc, _binary("kubelet", spec.kubelet)),
        tuple(
            Image(
                image.name,
                image.reference,
                image.archive.path if image.archive else "",
                image.archive.sha256 if image.archive else "",
            )
            for image in spec.images
        ),
        (_binary(CONTAINERD, runtime.containerd), _binary(CNI_PLUGINS, runtime.cni_plugins))
        if runtime
        else (),
    )


def _binary(name: str, spec: FileSpec) -> Binary:
    return Binary(name, spec.path, spec.sha256)


def config_hash(*parts: str) -> str:
    """Returns the SHA-256 of everything that the machine acts on. Machines report it once they run with it."""
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()
