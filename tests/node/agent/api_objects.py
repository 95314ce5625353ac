"""Objects of the Kubernetes API, and a cluster that lists them."""

from ha_masters.node.agent.workload_summary import summarize
from ha_masters.node.contract.node_labels import CONTROL_PLANE, INSTANCE_TYPE, POOL, ZONE
from ha_masters.node.contract.workloads import Workloads


def worker(name, zone="europe-west1-b", pool="web", **labels):
    own = {POOL: pool, ZONE: zone, INSTANCE_TYPE: "e2-standard-4", "kubernetes.io/hostname": name}
    return {
        "metadata": {"name": name, "labels": {**own, "topology.gke.io/zone": zone, **labels}},
        "status": {"allocatable": {"cpu": "3900m", "memory": "15Gi"}},
    }


def master(name):
    return {"metadata": {"name": name}, "spec": {"taints": [{"key": CONTROL_PLANE, "effect": "NoSchedule"}]}}


def pod(owner, node, *, kind="ReplicaSet", namespace="default", cpu="100m", **spec):
    revision = "-5d9c" if kind == "ReplicaSet" else ""
    return {
        "metadata": {
            "namespace": namespace,
            "name": f"{owner}-on-{node}",
            "labels": {"app": owner, "pod-template-hash": "5d9c"},
            "ownerReferences": [{"kind": kind, "name": owner + revision, "controller": True}],
        },
        "spec": {
            "nodeName": node,
            "containers": [
                {"env": [{"name": "PASSWORD", "value": "hunter2"}], "resources": {"requests": {"cpu": cpu}}}
            ],
            **spec,
        },
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
    }


def volume(claim, where, key="topology.gke.io/zone"):
    term = {"matchExpressions": [{"key": key, "operator": "In", "values": [where]}]}
    return {
        "spec": {
            "claimRef": {"namespace": "default", "name": claim},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}},
        },
        "status": {"phase": "Bound"},
    }


def budget(app, allowed):
    return {
        "metadata": {"namespace": "default", "name": app},
        "spec": {"selector": {"matchLabels": {"app": app}}},
        "status": {"disruptionsAllowed": allowed},
    }


def webhook(app, policy="Fail"):
    service = {"namespace": "default", "name": app}
    return {
        "metadata": {"name": f"{app}-hook"},
        "webhooks": [{"failurePolicy": policy, "clientConfig": {"service": service}}],
    }


def summary(**lists):
    """The summary as a preview reads it. Keywords are the plurals of resources; each Service selects the app of its name."""
    found = summarize(
        lambda path: lists.get(path.partition("?")[0].rpartition("/")[2], ()),
        lambda path: {"spec": {"selector": {"app": path.rpartition("/")[2]}}},
    )
    return Workloads.parse(found.to_json())
