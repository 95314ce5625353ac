"""Which node pools an update replaces, and why.

A pool is replaced if the name of its instance template changes. That name is computed as the component computes it, from
the config and from the values that the state has recorded. The causes only explain the result.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass
from typing import Any

from ha_masters.checks.edits import node_settings
from ha_masters.checks.edits.machines import FAMILY
from ha_masters.config import PoolSpec, StackConfig
from ha_masters.node.contract import egress, metadata
from ha_masters.node.contract.authorities import CLUSTER
from ha_masters.node.contract.pools import template_name
from ha_masters.render.vm_metadata import ACCELERATOR
from ha_masters.render.worker_template import name_by_content, worker_attributes
from ha_masters.state.facts import KnownPool, Standing

RELEASE = "the release of ha-masters"
PROVIDER_LABELS = "gcp:defaultLabels or gcp:addPulumiAttributionLabel"

_NEW_ADDRESS = "192.0.2.1"
"""Stands for an address that the update has yet to reserve: RFC 5737."""

_CAUSE_OF_ATTRIBUTE = {
    egress.MIRRORS: "registryMirrors",
    egress.PROXY: "proxy",
    metadata.SECURITY: "security.seccompDefault",
    metadata.CLUSTER_CA: "authorities.cluster",
    metadata.AUTHORITIES: "authorities.kubeletServing",
}
_CAUSE_OF_SETTING = {
    "apiAddress": "api.internal",
    "apiPort": "api.port",
    "featureGates": "featureGates",
    "kubernetesVersion": "kubernetesVersion",
    "artifacts": "artifacts",
}
"""Keys of the config, by what they change in the metadata. Any other difference there comes with another release."""


@dataclass(frozen=True, slots=True)
class Replacement:
    """A pool whose nodes are replaced. Without `causes`, the template stays, and an interrupted rollout continues."""

    before: KnownPool
    after: PoolSpec
    causes: tuple[str, ...]

    @property
    def zones(self) -> tuple[str, ...]:
        """The zones that have old nodes and get new ones."""
        return tuple(zone for zone in self.after.zones if zone in self.before.groups)

    @property
    def nodes_per_zone(self) -> int:
        """How many nodes are replaced; for an autoscaled pool, at most."""
        after = self.after.ceiling
        return after if self.before.size is None else min(self.before.ceiling, after)


def replaced_pools(
    standing: Standing, config: StackConfig, agent: str = "", provider_labels: Mapping[str, str] | None = None
) -> dict[str, Replacement]:
    """Returns the existing pools whose nodes the update replaces, by name.

    `agent` is the sha256 of this release's archive for workers; if it is empty, the recorded one counts.
    """
    known = {pool.name: pool for pool in standing.pools}
    found = {}
    for after in sorted(config.pools, key=lambda pool: pool.name):
        before = known.get(after.name)
        if before is None or not before.attributes:
            continue
        wanted = _attributes(standing, config, before, after, agent)
        causes = tuple(dict.fromkeys(_causes(standing, config, before, after, wanted)))
        recorded = standing.templates.get(after.name, "")
        if recorded and before.account and before.network:
            name = _name(config, before, after, wanted, provider_labels or {})
            changed = template_name(name, recorded) != recorded
            causes = (causes or (_remaining_cause(before, after, wanted),)) if changed else ()
        replacement = Replacement(before, after, causes)
        if (causes or not before.exchanged) and replacement.zones and replacement.nodes_per_zone:
            found[after.name] = replacement
    return found


def own_changes(before: KnownPool, after: PoolSpec) -> dict[str, tuple[Any, Any]]:
    """Returns the old and new values of the pool's own keys that are in its template."""
    labels, taints = before.settings.get("labels"), before.settings.get("taints")
    if labels is not None and ACCELERATOR not in after.labels:  # It follows from the machine type.
        labels = {key: value for key, value in labels.items() if key != ACCELERATOR}
    pairs: dict[str, tuple[Any, Any]] = {
        "machineType": (before.machine_type or None, after.machine_type),
        # Google may report the image that a family had, instead of the family.
        "image": (None if FAMILY in after.image else before.image or None, after.image),
        "bootDiskType": (before.boot_disk_type or None, after.boot_disk_type),
        "bootDiskSizeGb": (before.boot_disk_gb or None, after.boot_disk_size_gb),
        "spot": (before.spot, after.spot),
        "labels": (labels, dict(after.labels)),
        "taints": (
            None if taints is None else [_taint(each) for each in taints],
            [_taint(asdict(each)) for each in after.taints],
        ),
        **node_settings.changes(before, after),
    }
    return {key: (old, new) for key, (old, new) in pairs.items() if old is not None and old != new}


def _taint(taint: Mapping[str, str]) -> str:
    """Returns it as kubectl writes it."""
    value = f"={taint['value']}" if taint.get("value") else ""
    return f"{taint.get('key')}{value}:{taint.get('effect')}"


def _attributes(
    standing: Standing, config: StackConfig, before: KnownPool, after: PoolSpec, agent: str
) -> dict[str, str]:
    """Returns the new template's metadata. A value that doesn't exist yet gets a placeholder, which differs as it will."""
    address = str(before.settings.get("apiAddress") or _NEW_ADDRESS)
    if config.api.inside:
        address = standing.internal_address or _NEW_ADDRESS
    elif address == standing.internal_address:
        address = _NEW_ADDRESS
    same_ca = before.trusted_cas in ((), tuple(sorted(config.authorities.of(CLUSTER))))
    return worker_attributes(
        config,
        after,
        agent=agent or before.attributes.get(metadata.AGENT_SHA256, ""),
        api_address=address,
        cluster_ca=before.attributes.get(metadata.CLUSTER_CA, "") if same_ca else "other generations",
    )


def _name(
    config: StackConfig,
    before: KnownPool,
    after: PoolSpec,
    attributes: Mapping[str, str],
    provider_labels: Mapping[str, str],
) -> str:
    return name_by_content(
        config,
        after,
        attributes,
        account=before.account,
        network=before.network,
        subnetwork=before.subnetwork,
        provider_labels=provider_labels,
    )


def _causes(
    standing: Standing, config: StackConfig, before: KnownPool, after: PoolSpec, wanted: Mapping[str, str]
) -> Iterator[str]:
    yield from (f"pools.{after.name}.{key}" for key in own_changes(before, after))
    if before.labels is not None and before.labels != config.labels:
        yield "labels"
    if standing.storage.pool_keys.get(after.name, config.storage.kms_key) != config.storage.kms_key:
        yield "storage.kmsKey"
    if any(master.public not in (None, config.masters.public_addresses) for master in standing.masters):
        yield "masters.publicAddresses"
    settings = _different(before.settings, json.loads(wanted[metadata.WORKER_CONFIG])) - {"labels", "taints"}
    settings -= node_settings.IN_METADATA
    if "kubernetesVersion" in settings:  # Another version has another kubelet.
        settings.discard("artifacts")
    yield from (_CAUSE_OF_SETTING.get(name, RELEASE) for name in sorted(settings))
    attributes = _different(before.attributes, wanted) - {metadata.WORKER_CONFIG, metadata.KUBE_ENV}
    yield from (_CAUSE_OF_ATTRIBUTE.get(name, RELEASE) for name in sorted(attributes))


def _remaining_cause(before: KnownPool, after: PoolSpec, wanted: Mapping[str, str]) -> str:
    """Returns the cause of another name if no value that can be compared differs."""
    if before.attributes != wanted:
        return RELEASE
    return f"pools.{after.name}.image" if before.image != after.image else PROVIDER_LABELS


def _different(one: Mapping[str, Any], other: Mapping[str, Any]) -> set[str]:
    return {key for key in one.keys() | other.keys() if one.get(key) != other.get(key)}
