"""Reads what one round of the pool keeper needs from Compute Engine and the API, and stores the planner's ledger."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any, Final
from urllib.parse import quote

from ha_masters.node.agent.kubernetes.apiserver_client import ApiserverClient
from ha_masters.node.agent.workers import workloads_seen
from ha_masters.node.agent.workers.kubernetes_seen import NAME, budget_of, node_of, node_of_row, pod_of
from ha_masters.node.agent.workers.local_volumes import local_claims
from ha_masters.node.agent.workers.underway import Underway
from ha_masters.node.contract import machine_size, metadata, node_labels
from ha_masters.node.contract.placement import Host, Needs, Taint
from ha_masters.node.contract.pools import Pools
from ha_masters.node.host.managed_groups import ManagedGroup, ManagedGroups
from ha_masters.node.host.rest import Object
from ha_masters.node.host.web import WebError
from ha_masters.node.planner.pools.ledger import Ledger
from ha_masters.node.planner.pools.reads import to_read, workloads_to_read
from ha_masters.node.planner.pools.seen import Group, Machine, Node, Pod, Seen
from ha_masters.node.planner.pools.stops import to_count

NODES: Final = "/api/v1/nodes"
VOLUMES: Final = "/api/v1/persistentvolumes"
BUDGETS: Final = "/apis/policy/v1/poddisruptionbudgets"
CONFIG_MAPS: Final = "/api/v1/namespaces/kube-system/configmaps"
LEDGER, LEDGER_KEY = "ha-masters-pools", "ledger.json"
"""The ConfigMap with the ledger. It isn't on a Node, because a wait may outlast the node that was drained."""

NODE_PAGE: Final = 250
RETRY_SECONDS: Final = 60.0


class PoolReader:
    """Caches only what never changes: templates, and what a pod needs. `balanced` is `Seen.balanced`."""

    def __init__(self, groups: ManagedGroups, underway: Underway, balanced: Callable[[], bool]) -> None:
        self._groups, self._underway, self._balanced = groups, underway, balanced
        self._templates: dict[str, Host] = {}
        self._failed: dict[str, float] = {}
        self._needs: dict[tuple[str, object], Needs] = {}
        self._version: str | None = None

    def look(self, asked: Pools, client: ApiserverClient, now: float, wall: float) -> Seen:
        """`now` is monotonic, `wall` is in seconds since 1970. Raises WebError."""
        groups, unseen = self._look_at_groups(asked)
        seen = Seen(
            self._underway.shown(groups, now),
            _nodes(client),
            budgets=tuple(
                budget_of(each) for each in client.items(BUDGETS) if "selector" in (each.get("spec") or {})
            ),
            balanced=self._balanced(),
            unseen=unseen,
            ledger=self._ledger(client),
        )
        reads = to_read(asked, seen)
        samples = (client.get(f"{NODES}/{name}") for name in sorted(reads.hosts))
        seen = replace(
            _with_hosts(seen, filter(None, samples)),
            pods=tuple(self._pods(reads.pods, client, with_needs=bool(reads.templates))),
            listed=reads.pods,
            templates=self._read_templates(reads.templates, now),
            claims=_claims(reads.claims, client),
        )
        # After the pods, so that no controller's count is older than the news that its pod is gone.
        return replace(seen, workloads=workloads_seen.read(workloads_to_read(asked, seen, wall), client))

    def store(self, ledger: Ledger, client: ApiserverClient) -> None:
        """Raises WebError if another master has written the ledger since the last look."""
        data = {LEDGER_KEY: ledger.to_json()}
        if self._version is None:
            named = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": LEDGER}}
            client.create(CONFIG_MAPS, {**named, "data": data})
        else:
            client.merge(
                f"{CONFIG_MAPS}/{LEDGER}", {"metadata": {"resourceVersion": self._version}, "data": data}
            )

    def _ledger(self, client: ApiserverClient) -> Ledger:
        found = client.get(f"{CONFIG_MAPS}/{LEDGER}")
        self._version = found["metadata"]["resourceVersion"] if found else None
        return Ledger.parse(((found or {}).get("data") or {}).get(LEDGER_KEY, ""))

    def _look_at_groups(self, asked: Pools) -> tuple[dict[str, Group], dict[str, str]]:
        groups: dict[str, Group] = {}
        unseen: dict[str, str] = {}
        for zone in (zone for pool in asked.pools for zone in pool.zones):
            try:
                if found := self._groups.look(asked.project, zone.zone, zone.group):
                    groups[zone.group] = _group(found)
            except WebError as error:  # The others go on: a zone may be down.
                unseen[zone.group] = str(error)
        return groups, unseen

    def _pods(self, nodes: Iterable[str], client: ApiserverClient, *, with_needs: bool) -> Iterator[Pod]:
        known, needs = self._needs, {}
        for node in sorted(nodes):
            for document in client.items(f"/api/v1/pods?fieldSelector={quote(f'spec.nodeName={node}')}"):
                pod = pod_of(document)
                if with_needs and pod.serves:
                    key = (pod.uid, document["metadata"].get("generation"))
                    needs[key] = known.get(key) or Needs.of_pod(document, _volumes(document, client))
                    pod = replace(pod, needs=needs[key])
                yield pod
        self._needs = needs if with_needs else known

    def _read_templates(self, references: Iterable[str], now: float) -> dict[str, Host]:
        """Leaves out templates that can't be read. The check before a drain then knows less, and blocks less."""
        for reference in references:
            if reference not in self._templates and now >= self._failed.get(reference, now):
                try:
                    self._templates[reference] = _host(self._groups.template(reference) or {})
                except (WebError, KeyError, TypeError, ValueError):
                    self._failed[reference] = now + RETRY_SECONDS
        return {each: self._templates[each] for each in references if each in self._templates}


def with_all_hosts(seen: Seen, client: ApiserverClient) -> Seen:
    return _with_hosts(seen, client.items(NODES, page=NODE_PAGE))


def with_held_workloads(seen: Seen, ledger: Ledger, client: ApiserverClient) -> Seen:
    counted = workloads_seen.count(to_count(ledger.held, seen), client)
    return replace(seen, workloads={**counted, **seen.workloads})


def _claims(machines: Collection[str], client: ApiserverClient) -> dict[str, str]:
    found: dict[str, str] = {}
    for claim in local_claims(client.items(VOLUMES) if machines else (), machines):
        if claim.node not in found and claim.lasts(client.get):
            found[claim.node] = str(claim)
    return found


def _with_hosts(seen: Seen, documents: Iterable[Object]) -> Seen:
    nodes = dict(seen.nodes)
    for host in map(Host.of_node, documents):
        if host.name in nodes:
            nodes[host.name] = replace(nodes[host.name], host=host)
    return replace(seen, nodes=nodes)


def _nodes(client: ApiserverClient) -> dict[str, Node]:
    """Since this runs in each round, it reads a table, and whole objects only of cordoned nodes."""
    rows = client.table(NODES)
    if rows is None:
        raise WebError(f"the API server knows no {NODES}")
    nodes = {
        node.name: replace(node, cordoned=False) if node.cordoned else node for node in map(node_of_row, rows)
    }
    cordoned = client.items(f"{NODES}?fieldSelector={quote('spec.unschedulable=true')}", page=NODE_PAGE)
    return nodes | {node.name: node for node in map(node_of, cordoned)}


def _volumes(pod: Object, client: ApiserverClient) -> dict[tuple[str, str], Object]:
    """Returns the PersistentVolumes that are bound to the pod's claims."""
    namespace, found = pod["metadata"]["namespace"], {}
    for volume in pod["spec"].get("volumes") or ():
        if NAME.fullmatch(claim := (volume.get("persistentVolumeClaim") or {}).get("claimName", "")):
            path = f"/api/v1/namespaces/{namespace}/persistentvolumeclaims/{claim}"
            name = ((client.get(path) or {}).get("spec") or {}).get("volumeName", "")
            if bound := NAME.fullmatch(name) and client.get(f"{VOLUMES}/{name}"):
                found[namespace, claim] = bound
    return found


def _host(properties: Mapping[str, Any]) -> Host:
    """Converts a template. It may be of another release, so only its labels, taints and machine type are parsed."""
    attributes = {each["key"]: each["value"] for each in properties["metadata"]["items"]}
    config = json.loads(attributes[metadata.WORKER_CONFIG])
    machine_type = properties["machineType"].rpartition("/")[2]
    cpus, memory_mb = machine_size.at_most(machine_type)
    return Host(
        "",
        {**config["labels"], node_labels.INSTANCE_TYPE: machine_type},
        tuple(Taint(each["key"], each["value"], each["effect"]) for each in config["taints"]),
        cpus and cpus * 1000,
        memory_mb and memory_mb * 2**20,
    )


def _group(found: ManagedGroup) -> Group:
    machines = (
        Machine(each.name, each.template, each.action, each.status, each.problem) for each in found.machines
    )
    return Group(found.template, tuple(machines))
