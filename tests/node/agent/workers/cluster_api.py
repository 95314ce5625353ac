"""Serves a `Cluster` as the Kubernetes API and Compute Engine do, as far as the pool keeper asks."""

from __future__ import annotations

import json
from urllib.parse import parse_qsl, urlsplit

from ha_masters.node.host.web import WebError
from tests.node.agent.workers.cluster import DELETE_SECONDS, HOSTNAME, ZONE

OPERATOR = "example.com/v1"


class Api:
    """`requests` has the method and the path of each request; `lists` counts lists, whatever their number of pages.
    `padding` is merged into the metadata of objects of that kind, to give them a real size.
    """

    def __init__(self, cluster):
        self.cluster, self.requests, self.lists = cluster, [], 0
        self.padding = {"node": {}, "pod": {}, "replicaset": {}}
        self.refuses = ""

    def serve(self, method, url, body=None, accept=""):
        path, query = urlsplit(url).path, dict(parse_qsl(urlsplit(url).query))
        self.requests.append((method, path))
        if self.refuses and self.refuses in f"{method} {path}":
            raise WebError(f"{method} {path} answered 403", 403)
        parts = path.strip("/").split("/")
        if parts[0] == "compute":
            return self._compute(parts[2:], query, body)
        return self._read(parts, query, accept) if method == "GET" else self._write(parts, body)

    def _compute(self, parts, query, body):
        world = self.cluster
        if kind := world.templates.get("/".join(parts)):
            config = json.dumps({"labels": kind.labels, "taints": _taints(kind)})
            items = [{"key": "worker-config", "value": config}]
            return {"properties": {"machineType": f"n2-standard-{kind.cpu}", "metadata": {"items": items}}}
        match parts[5:]:
            case [group]:
                return {"instanceTemplate": world.groups[group]}
            case [group, "listManagedInstances"]:
                names = [name for name, vm in world.vms.items() if vm.group == group]
                first = int(query.get("pageToken", 0))
                more = {"nextPageToken": str(first + 500)} if first + 500 < len(names) else {}
                return {
                    "managedInstances": [self._managed(name) for name in names[first : first + 500]],
                    **more,
                }
            case [group, "createInstances"]:
                for each in body["instances"]:
                    world.create(group, each["name"])
            case [_, "deleteInstances"]:
                name = body["instances"][0].rpartition("/")[2]
                world.vms[name].gone = world.now + DELETE_SECONDS
                world.deleted.append(name)
        return {}

    def _managed(self, name):
        vm = self.cluster.vms[name]
        errors = {"errors": [{"code": vm.problem, "message": "The zone does not have enough resources"}]}
        making = "RECREATING" if vm.reclaimed else "CREATING"
        return {
            "instance": f"https://www.googleapis.com/compute/v1/projects/p/zones/z/instances/{name}",
            "currentAction": "DELETING" if vm.gone else making if vm.problem else "NONE",
            "version": {"instanceTemplate": vm.template},
            **({"lastAttempt": {"errors": errors}} if vm.problem else {"instanceStatus": "RUNNING"}),
        }

    def _read(self, parts, query, accept):
        world, field = self.cluster, query.get("fieldSelector", "").partition("=")[2]
        match parts[2:] if parts[0] == "api" else parts[3:]:
            case ["nodes"] if "Table" in accept:
                columns = [{"name": each} for each in ("Name", "Status", "Roles", "Age", "Version")]
                return {
                    "columnDefinitions": columns,
                    **self._page(list(world.nodes), self._row, query, "rows"),
                }
            case ["nodes"]:
                return self._page(world.cordoned() if field else list(world.nodes), self._node, query)
            case ["nodes", name]:
                return self._node(name) if name in world.nodes else None
            case ["pods"]:
                return self._page(list(world.on[field].values()), self._pod, query)
            case ["namespaces", _, "pods"] if "labelSelector" not in query:
                return self._page([pod for of in world.of.values() for pod in of.values()], self._pod, query)
            case ["namespaces", _, "pods"]:
                pods = world.of[query["labelSelector"].removeprefix("app=")].values()
                return self._page([each for each in pods if _phase(each) == field], self._pod, query)
            case ["poddisruptionbudgets"]:
                return self._page(
                    [k for k, app in world.apps.items() if app.budget is not None], self._budget, query
                )
            case ["namespaces", _, kind, name]:
                return self._named(kind, name)
            case ["namespaces", _, "queues", name, "scale"]:
                app = world.apps.get(name)
                return {"spec": {"replicas": app.replicas}} if app and app.scalable else None
            case ["persistentvolumes"]:
                claims = [f"{name}.{each}" for name, app in world.apps.items() for each in app.homes]
                return self._page(claims, self._volume, query)
            case ["persistentvolumes", claim]:
                return self._volume(claim)
            case []:
                queues = {"kind": "Queue", "name": "queues", "namespaced": True}
                return {"resources": [queues] * ("/".join(parts[1:]) == OPERATOR)}
        raise AssertionError(parts)

    def _volume(self, claim):
        """A volume has the name of its claim: that of the app, with the pod's ordinal unless it is shared."""
        name, _, ordinal = claim.partition(".")
        app = self.cluster.apps[name]
        home = app.homes.get(int(ordinal)) if ordinal else app.zone
        where = {"key": HOSTNAME if app.volume == "local" else ZONE, "operator": "In", "values": [home]}
        spec = {
            "claimRef": {"namespace": "default", "name": claim},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [where]}]}},
        }
        return home and {"spec": spec, "status": {"phase": "Bound"}}

    def _named(self, kind, name):
        if kind == "configmaps":
            return self.cluster.ledger
        if kind == "persistentvolumeclaims":
            return {"metadata": {}, "spec": {"volumeName": name}}
        app = name.removesuffix("-7d9f")
        if app not in self.cluster.apps:
            return None
        if kind == "queues":
            return {"metadata": {}}
        spec = {"replicas": self.cluster.apps[app].replicas, "selector": {"matchLabels": {"app": app}}}
        status = {"readyReplicas": self.cluster.ready(app)}
        return {"metadata": self.padding["replicaset"], "spec": spec, "status": status}

    def _write(self, parts, body):
        world = self.cluster
        match parts[2:]:
            case ["nodes", name]:
                _merge(world.nodes[name], body)
            case ["namespaces", _, "configmaps", *_]:
                version = world.ledger["metadata"]["resourceVersion"] if world.ledger else None
                if body["metadata"].get("resourceVersion") != version:
                    raise WebError("conflict", 409)
                world.ledger = {
                    "metadata": {"resourceVersion": str(int(version or 0) + 1)},
                    "data": body["data"],
                }
            case ["namespaces", _, "pods", name, "eviction"]:
                pod = world.of[name.partition("-7d9f")[0]][name]
                if (
                    world.apps[pod.app].budget is not None
                    and world.is_ready(pod)
                    and self._allowed(pod.app) < 1
                ):
                    raise WebError("the budget allows no disruption", 429)
                world.evict(pod)
        return {}

    def _page(self, things, render, query, key="items"):
        first = int(query.get("continue", 0))
        end = first + int(query["limit"])
        self.lists += not first
        return {
            key: [render(each) for each in things[first:end]],
            "metadata": {"continue": str(end) * (end < len(things))},
        }

    def _row(self, name):
        status = "NotReady" if self.cluster.vms[name].frozen else "Ready"
        status += ",SchedulingDisabled" * bool(self.cluster.nodes[name]["spec"].get("unschedulable"))
        return {"cells": [name, status, "<none>", "5d", "v1.36.3"]}

    def _node(self, name):
        world = self.cluster
        node, kind = world.nodes[name], world.kind(name)
        labels = {**world.labels(name), **node["metadata"]["labels"]}
        ready = {"type": "Ready", "status": "Unknown" if world.vms[name].frozen else "True"}
        return {
            "metadata": {**node["metadata"], "name": name, "labels": labels, **self.padding["node"]},
            "spec": {**node["spec"], "taints": _taints(kind)},
            "status": {"conditions": [ready], "allocatable": {"cpu": str(kind.cpu), "memory": "64Gi"}},
        }

    def _pod(self, pod):
        app = self.cluster.apps[pod.app]
        conditions = [{"type": "Ready", "status": str(self.cluster.is_ready(pod))}]
        if not pod.node:
            conditions.append(
                {"type": "PodScheduled", "status": "False", "message": "0/2 nodes are available"}
            )
        crashing = [{"state": {"waiting": {"reason": "CrashLoopBackOff"}}}] * (pod.starts == float("inf"))
        owner = {
            "apiVersion": OPERATOR if app.kind == "Queue" else "batch/v1" if app.job else "apps/v1",
            "kind": "Job" if app.job else app.kind,
            "name": f"{pod.app}-7d9f" if app.kind == "ReplicaSet" else pod.app,
            "controller": True,
        }
        claim = f"{pod.app}.{pod.ordinal}" if app.volume else pod.app
        return {
            "metadata": {
                "namespace": "default",
                "name": pod.name,
                "uid": pod.name,
                "labels": {"app": pod.app, "pod-template-hash": "7d9f"},
                "ownerReferences": [owner] * bool(app.kind),
                "deletionTimestamp": "2026-01-01T00:00:00Z" if pod.ends else None,
                **self.padding["pod"],
            },
            "spec": {
                "nodeName": pod.node,
                "restartPolicy": "Never" if app.job else "Always",
                "priority": app.priority,
                "nodeSelector": app.selector,
                "tolerations": [{"operator": "Exists"}] * app.tolerates,
                "containers": [{"resources": {"requests": {"cpu": str(app.cpu)}}}],
                "volumes": [{"persistentVolumeClaim": {"claimName": claim}}] * bool(app.zone or app.volume),
            },
            "status": {"phase": _phase(pod), "conditions": conditions, "containerStatuses": crashing},
        }

    def _allowed(self, name):
        app = self.cluster.apps[name]
        return max(0, self.cluster.ready(name) - app.replicas + app.budget)

    def _budget(self, name):
        return {
            "metadata": {"namespace": "default", "name": name},
            "spec": {"selector": {"matchLabels": {"app": name}}},
            "status": {"disruptionsAllowed": self._allowed(name)},
        }


def _phase(pod):
    return "Running" if pod.node else "Pending"


def _taints(kind):
    return [{"key": kind.taint, "value": "", "effect": "NoSchedule"}] if kind.taint else []


def _merge(target, patch):
    for key, value in patch.items():
        if isinstance(value, dict):
            _merge(target.setdefault(key, {}), value)
        elif value is None:
            target.pop(key, None)
        else:
            target[key] = value
