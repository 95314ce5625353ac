"""The objects that a self-test creates in its cluster: a Deployment, a LoadBalancer Service and a volume."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from ha_masters.cli.selftest.client import NAMESPACE, Api
from ha_masters.cli.selftest.plan import VOLUME_GB
from ha_masters.cli.selftest.sweep import service_of

DEPLOYMENTS: Final = "/apis/apps/v1/namespaces/selftest/deployments"
CLAIMS: Final = f"{NAMESPACE}/persistentvolumeclaims"
VOLUME: Final = "volume"
"""The name of the claim, and of the Deployment that mounts it."""

CLAIM: Final = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": f"{VOLUME_GB}Gi"}}}


def deployment(name: str, image: str, replicas: int) -> dict[str, Any]:
    """Returns its spec. The one called VOLUME mounts the claim."""
    labels = {"app": name}
    confined = {
        "allowPrivilegeEscalation": False,
        "capabilities": {"drop": ["ALL"]},
        "runAsNonRoot": True,
        "runAsUser": 65_535,
        "seccompProfile": {"type": "RuntimeDefault"},
    }
    container = {
        "name": "main",
        "image": image,
        "imagePullPolicy": "IfNotPresent",
        "securityContext": confined,
    }
    pod: dict[str, Any] = {"containers": [container]}
    if name == VOLUME:
        pod = {
            "containers": [{**container, "volumeMounts": [{"name": name, "mountPath": "/data"}]}],
            "volumes": [{"name": name, "persistentVolumeClaim": {"claimName": name}}],
        }
    template = {"metadata": {"labels": labels}, "spec": pod}
    return {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}


def services(cluster: str) -> str:
    return f"/api/v1/namespaces/{service_of(cluster)[0]}/services"


def service(networks: Sequence[str]) -> dict[str, Any]:
    """Returns its spec. It exposes only CoreDNS's readiness port, so that the test needs no image with a web server. With
    `Local`, every part of the load balancer is named after it.
    """
    return {
        "type": "LoadBalancer",
        "externalTrafficPolicy": "Local",
        "loadBalancerSourceRanges": list(networks),
        "selector": {"k8s-app": "kube-dns"},
        "ports": [{"port": 80, "targetPort": 8181}],
    }


def release(api: Api, cluster: str) -> bool:
    """Deletes the Service and the claim. Returns whether the cluster has deleted their load balancer and disk by now.
    Raises OSError.
    """
    paths = (f"{services(cluster)}/{cluster}", f"{DEPLOYMENTS}/{VOLUME}", f"{CLAIMS}/{VOLUME}")
    existed = [api.delete(path) for path in paths]
    return not any(existed) and not list(api.items("/api/v1/persistentvolumes"))
