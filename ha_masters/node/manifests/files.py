"""All files of a machine except its pods and secrets: path, text and mode."""

from __future__ import annotations

from collections.abc import Mapping

from ha_masters.node.contract import ports
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.contract.pools import Pools
from ha_masters.node.contract.secret_files import ENCRYPTION_KEYS, SERVING_CA
from ha_masters.node.host import paths
from ha_masters.node.manifests import apiserver_files, cni, kubeconfigs, kubelet
from ha_masters.node.manifests.cloud_controller import cloud_config
from ha_masters.node.manifests.common_files import File as File
from ha_masters.node.manifests.common_files import credential_provider
from ha_masters.node.manifests.google_authentication import google_jwt
from ha_masters.node.manifests.pod import text
from ha_masters.node.manifests.pod_security import admission_config


def configuration(machine: Machine, secret: Mapping[str, str], pools: Pools | None = None) -> list[File]:
    """`secret` maps the replica's file names to their content. Raises ValueError if it has no encryption key."""
    asked = machine.api_server
    keys = [secret[name] for name in ENCRYPTION_KEYS if name in secret]
    files = [
        File(paths.ENCRYPTION, text(apiserver_files.encryption(keys)), 0o600),
        authentication(machine, secret["etcd-client-ca.crt"] if pools or asked.google else "", pools),
        File(paths.AUDIT_POLICY, text(apiserver_files.audit_policy(asked.audit_policy))),
        File(paths.KUBELET_CONFIG, text(kubelet.kubelet_config(machine)), 0o600),
        *credential_provider(),
    ]
    for component in kubeconfigs.COMPONENTS:
        files.append(
            File(paths.kubeconfig(component), text(kubeconfigs.kubeconfig(machine, component)), 0o600)
        )
    if machine.pod_range:
        own = f"{machine.config.api_port},{ports.ETCD_CLIENT}:{ports.EVENTS_METRICS},{ports.KUBELET}"
        files.append(File(cni.PATH, text(cni.network(machine.pod_range, machine.mtu, own)), 0o600))
    if admission := admission_config(machine.security):
        files.append(File(paths.ADMISSION, admission))
    if machine.cloud_controller:
        files.append(File(paths.CLOUD_CONFIG, cloud_config(machine, machine.cloud_controller)))
    if SERVING_CA in secret:
        files.append(File(paths.KUBELET_AUTHORITIES, secret["ca.crt"] + secret[SERVING_CA]))
    return files


def authentication(machine: Machine, authority: str, pools: Pools | None) -> File:
    """Returns the one file that the agent also writes, each time that pools are added or removed. `authority` is etcd's for
    its clients, by which the API server verifies the agent on loopback.
    """
    google = google_jwt(machine.api_server.google, pools, machine.loopback, authority)
    return File(
        paths.AUTHENTICATION, text(apiserver_files.authentication(machine.api_server.issuers, google))
    )
