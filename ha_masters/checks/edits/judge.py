"""The verdict on a whole edit."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime

from ha_masters.checks.edits import (
    addons,
    api_access,
    authorities,
    capacity,
    cloud_controller,
    cluster_dns,
    conflicts,
    control_plane,
    disks,
    egress,
    encryption,
    fixed,
    internal,
    machines,
    managed_prometheus,
    metrics_server,
    network,
    network_policy,
    offsite,
    persistent_disks,
    pools,
    runtime,
    same_config,
    security,
    settings,
    shared_vpc,
    storage,
    users,
    versions,
    workload_identity,
)
from ha_masters.checks.edits.findings import NOTHING, Findings
from ha_masters.checks.edits.replacement import replaced_pools
from ha_masters.config import StackConfig
from ha_masters.google.balancer import Balancer
from ha_masters.google.volumes import VolumeDisk
from ha_masters.state.facts import Standing


def judge(
    standing: Standing,
    config: StackConfig,
    *,
    agent: str = "",
    now: datetime | None = None,
    balancers: Sequence[Balancer] | None = None,
    volumes: Sequence[VolumeDisk] | None = None,
    provider_labels: Mapping[str, str] | None = None,
    worker_agent: str = "",
) -> Findings:
    """Returns everything in `config` that the living cluster `standing` can't take, and the cost of the rest.

    `agent` is the sha256 of this release's agent, and `now` the time for certificates' ends. Without them, neither is
    checked. `balancers` are load balancers of Services and `volumes` disks of volumes, given if the edit could affect them.
    `provider_labels` are the `gcp:` settings that add labels. `worker_agent` is the sha256 of the workers' archive;
    without it, `agent` counts for workers too.
    Without any VM, the settings count with which the masters have served.
    If neither a machine nor a disk exists, every edit is possible.
    """
    if not standing.lives:
        return NOTHING
    # Only disks are left, whose data don't take every edit either.
    if not standing.masters and standing.gone:
        found = judge(
            replace(standing, masters=standing.gone, gone=()), config, provider_labels=provider_labels
        )
        if found.refusals:
            return found
    found = fixed.names_and_place(standing, config)
    if found.refusals:  # Everything else would follow from it.
        return found
    found += versions.versions(standing, config)
    found += fixed.network(standing, config)
    found += shared_vpc.shared_vpc(standing, config)
    found += network.nat_addresses(standing, config) + network.master_ports(standing, config)
    found += fixed.port(standing, config)
    found += fixed.address(standing, config)
    found += internal.internal(standing, config)
    found += api_access.api_access(standing, config)
    found += encryption.encryption_keys(standing, config)
    found += users.users(standing, config)
    found += machines.machines(standing, config)
    found += disks.disks(standing, config) + storage.storage(standing, config)
    found += settings.settings(standing, config)
    found += control_plane.control_plane(standing, config) + cluster_dns.cluster_dns(standing, config)
    found += offsite.offsite(standing, config)
    found += security.security(standing, config)
    found += runtime.runtime(standing, config)
    found += egress.egress(standing, config)
    replaced = replaced_pools(standing, config, worker_agent or agent, provider_labels)
    found += pools.pools(standing, config, replaced)
    found += capacity.capacity(standing, config, replaced) + conflicts.conflicts(standing, config, replaced)
    found += cloud_controller.cloud_controller(standing, config, balancers)
    found += metrics_server.metrics_server(standing, config)
    found += network_policy.network_policy(standing, config)
    found += persistent_disks.persistent_disks(standing, config, volumes)
    found += managed_prometheus.managed_prometheus(standing, config)
    found += workload_identity.workload_identity(standing, config)
    found += addons.addons(standing, config)
    found += authorities.authorities(standing, config)
    found += same_config.release(standing, config, agent)
    return found + same_config.certificates(standing, config, now or datetime.min.replace(tzinfo=UTC))
