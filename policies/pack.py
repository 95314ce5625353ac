"""All rules, with their default levels. `--policy-pack-config` changes a level for one run."""

from __future__ import annotations

from pulumi_policy import EnforcementLevel, PolicyPack, ResourceValidationPolicy, StackValidationPolicy

from ha_masters.interrupts import exit_on_interrupt
from ha_masters.policies import exposure, instances, last_state, protection, replicas, transitions, workers

Rule = ResourceValidationPolicy | StackValidationPolicy

RULES: list[Rule] = [
    replicas.not_two,
    replicas.odd,
    replicas.not_too_many,
    replicas.spread,
    replicas.zone_majority,
    protection.address_protected,
    protection.data_disk_protected,
    protection.snapshot_schedule,
    exposure.etcd_closed,
    exposure.api_open,
    instances.no_secrets,
    instances.image_pinned,
    workers.every_zone,
    workers.not_one_zone,
    workers.not_spot_alone,
    last_state.asked_for,
    transitions.voters_leave_one_by_one,
    transitions.address_replaced,
    transitions.address_deleted,
    transitions.data_disk_replaced,
    transitions.data_disk_deleted,
]


def serve(*more: Rule) -> None:
    """Runs the pack, with `more` rules of your own. Call it in a policy pack's `__main__.py`."""
    exit_on_interrupt(0)
    PolicyPack("ha-masters", [*RULES, *more], EnforcementLevel.MANDATORY)
