"""Prints the plan in words, and warnings about settings that are accepted unchecked."""

from __future__ import annotations

import pulumi

from ha_masters.checks.edits.findings import Findings
from ha_masters.checks.edits.rollout import rollout
from ha_masters.checks.edits.trial_upgrade import pending_trial
from ha_masters.checks.preview.description import describe
from ha_masters.checks.preview.side_effects import side_effects
from ha_masters.checks.preview.sizing import sizing_warnings
from ha_masters.checks.prices.bill import told
from ha_masters.checks.prices.table import prices
from ha_masters.checks.prices.things import of_config, of_standing
from ha_masters.config import ONLY, StackConfig, families
from ha_masters.state.facts import Standing
from ha_masters.wording import listed


def announce(standing: Standing, config: StackConfig, edits: Findings) -> None:
    """Prints, only in previews, how the masters, etcd's tolerance, the load balancer and the address change, and what the
    stack costs per month.
    """
    if pulumi.runtime.is_dry_run():
        pulumi.log.info(plan(standing, config, edits))
        before = of_standing(standing) if standing.lives else None
        pulumi.log.info(told(before, of_config(config), prices(config.region), config.cluster_name))
        for warning in warnings(standing, config):
            pulumi.log.warn(warning)


def plan(standing: Standing, config: StackConfig, edits: Findings) -> str:
    told = [str(note) for note in edits.notes]
    alone = standing.disks.keys() - standing.identities if standing.formed else ()
    described = describe(
        standing.masters or None,
        config,
        told,
        rollout(edits.notes, standing),
        standing.balanced,
        alone,
        public_stays=standing.internal is None or (standing.internal != ONLY) == config.api.public,
    )
    return "\n".join([described, *(f"  Note: {line}" for line in pending_trial(config))])


def warnings(standing: Standing, config: StackConfig) -> list[str]:
    """Returns unknown machine families, what is too small for the pools, and harmful side effects."""
    return [*_unknown_machines(standing, config), *sizing_warnings(config), *side_effects(config)]


def _unknown_machines(standing: Standing, config: StackConfig) -> list[str]:
    """Returns a line for each unknown family, unless a machine of it exists. Google has new ones each year."""
    made = {master.machine_type for master in standing.masters}
    wanted = {each.machine_type: each for each in config.replicas}
    return [
        f"{name} is of an unknown machine family: its support for "
        f"{listed(sorted({each.boot_disk_type, each.data_disk_type}))} isn't checked."
        for name, each in sorted(wanted.items())
        if families.disks(name) is None and name not in made
    ]
