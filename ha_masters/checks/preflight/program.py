"""The checks of the project: the cluster's name, its key, its network, its machines, and the survey of everything."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from functools import partial
from typing import Final

import pulumi

from ha_masters.checks.health.image_age import old_images
from ha_masters.checks.preflight import grants
from ha_masters.checks.preflight.asked import checks_subnetwork, images, machine_types
from ha_masters.checks.preflight.checklist import Check, Subject, enforce
from ha_masters.checks.preflight.facts import Image, Made, Rule, Unasked
from ha_masters.checks.preflight.hardware import gpu_types, offered
from ha_masters.checks.preflight.judge import judge
from ha_masters.checks.preflight.kms_key import USABLE_KEY
from ha_masters.checks.preflight.line import Line
from ha_masters.checks.preflight.look import (
    DEADLINE_SECONDS,
    look_at_subnetwork,
    look_for,
    look_for_gpus,
    rules_of,
)
from ha_masters.checks.preflight.ownership import name_conflict
from ha_masters.checks.preflight.policies import PROTOCOL_FORWARDING, applying
from ha_masters.checks.preflight.roles import update_permissions
from ha_masters.checks.preflight.snapshot_location import snapshot_lines
from ha_masters.checks.preflight.subnetwork import faults
from ha_masters.checks.preflight.supply import unmakeable
from ha_masters.config import BESIDE, ONLY, StackConfig
from ha_masters.config.resource_names import Names
from ha_masters.google.compute import Compute
from ha_masters.google.running import google
from ha_masters.google.side_by_side import side_by_side, why
from ha_masters.state.facts import Standing


def admit(standing: Standing, config: StackConfig) -> None:
    """Raises RunError if the cluster name belongs to another cluster, if the API's address wouldn't be served, if a new
    cluster's existing subnetwork isn't as the config says, or if machines would go that Google can't make again. If nothing
    of the stack exists, a preview also prints what would stop the first update.

    The caller's permissions aren't checked: in a pull request it can only read.
    """
    enforce(PROJECT_CHECKS, Subject(standing, config, google))


def made(standing: Standing) -> Made:
    workers = {(pool.name, zone): pool.size or 0 for pool in standing.pools for zone in pool.groups}
    return Made(
        standing.identities,
        standing.bucket,
        workers,
        standing.internal in (BESIDE, ONLY),
        bool(standing.balancer_tag),
        standing.persistent_disks,
        bool(standing.managed_prometheus),
        ships_logs=any(master.ships_logs for master in standing.masters),
    )


def _name(subject: Subject) -> Iterator[Line]:
    """Also runs in updates, because `--skip-preview` skips the first preview. An unreadable bucket doesn't stop the run:
    Google still rejects a second resource of the same name.
    """
    names = Names(subject.config.cluster_name, subject.config.project)
    check = partial(name_conflict, subject.connect(), names, subject.standing)
    conflict = side_by_side({"bucket": check}, DEADLINE_SECONDS)["bucket"]
    if isinstance(conflict, Exception):
        pulumi.log.debug(f"Could not check whether the cluster name is in use: {why(conflict)}")
    elif conflict:
        yield Line("stop", "bucket", conflict)


def _snapshots(subject: Subject) -> list[Line]:
    return snapshot_lines(subject.config, subject.connect()) if subject.preview else []


def _address(subject: Subject) -> Iterator[Line]:
    """Stops if the API's address would lose its load balancer, and the organization forbids the rule that replaces it.
    Google would refuse that rule only after the old one is deleted.
    """
    standing, config = subject.standing, subject.config
    behind = standing.balanced or standing.internal == ONLY
    if config.load_balanced or (standing.lives and not behind):
        return
    policies = subject.survey.policies if subject.survey else _protocol_forwarding(subject)
    for constraint in applying(config):
        if constraint.name not in PROTOCOL_FORWARDING:
            continue
        rules = policies[constraint.name]
        if isinstance(rules, Unasked):
            pulumi.log.debug(f"The organization policy {constraint.name} can't be read: {rules.why}")
        elif constraint.permits(rules, config) is False:
            yield Line(
                "stop",
                "api address",
                'ha-masters:api.loadBalancer: "auto" can\'t serve one master here: the organization policy '
                f"{constraint.name} forbids forwarding rules that target an instance, so the update would "
                "fail at its last step. Set api.loadBalancer to always.",
            )
            return


def _protocol_forwarding(subject: Subject) -> Mapping[str, tuple[Rule, ...] | Unasked]:
    through = subject.connect()
    calls = {name: partial(rules_of, through, subject.config, name) for name in PROTOCOL_FORWARDING}
    found = side_by_side(calls, DEADLINE_SECONDS)
    return {
        name: Unasked(why(rules)) if isinstance(rules, Exception) else rules for name, rules in found.items()
    }


def _ranges(subject: Subject) -> Iterator[Line]:
    """Stops if masters would be created with the wrong ranges, which can't be changed later."""
    config = subject.config
    if subject.standing.lives or not checks_subnetwork(config):
        return
    found = subject.survey.subnetwork if subject.survey else look_at_subnetwork(config, subject.connect())
    if isinstance(found, Unasked):
        text = f"Could not read the subnetwork {config.network.subnetwork}: {found.why}."
        yield Line("unknown", "subnetwork", text)
    else:
        yield from (Line("stop", "subnetwork", each) for each in faults(config, found))


def _shared_vpc(subject: Subject) -> Iterator[Line]:
    """Stops unless the cluster's project is a service project of `network.project`."""
    config = subject.config
    if subject.standing.lives or config.network_project == config.project:
        return
    ask = partial(Compute(subject.connect()).document, f"projects/{config.project}/getXpnHost")
    host = side_by_side({"host": ask}, DEADLINE_SECONDS)["host"]
    if isinstance(host, Exception):
        text = f"Could not read the Shared VPC host of {config.project}: {why(host)}."
        yield Line("unknown", "shared vpc", text)
    elif (host or {}).get("name") != config.network_project:
        yield Line(
            "stop",
            "shared vpc",
            f'network.project: "{config.network_project}" is not the Shared VPC host of {config.project}. Ask a Shared VPC '
            f"Admin to run `gcloud compute shared-vpc associated-projects add {config.project} --host-project "
            f"{config.network_project}`.",
        )


def _machines(subject: Subject) -> Iterator[Line]:
    """Stops if a machine type, GPU or image that no machine has yet doesn't exist. Google would say so only after a machine
    is stopped or deleted.
    """
    standing, config = subject.standing, subject.config
    if not standing.lives:
        return
    types = machine_types(config) - {(each.zone, each.machine_type) for each in standing.masters}
    types -= {(zone, each.machine_type) for each in standing.pools for zone in each.groups}
    names = set(images(config)) - {each.image for each in standing.masters}
    names -= {each.image for each in standing.pools}
    gpus = gpu_types(config) - {(zone, each.gpus.type) for each in standing.pools for zone in each.groups}
    if types or names:
        found = look_for(config, subject.connect(), types, names)
        yield from (Line("stop", "machines", each) for each in unmakeable(config, *found))
    if gpus:
        lines = offered(look_for_gpus(config, subject.connect(), gpus))
        yield from (line for line in lines if line.verdict == "stop")


def _survey(subject: Subject) -> list[Line]:
    if not subject.survey:
        return []
    return judge(subject.config, subject.survey, made(subject.standing), update_permissions())


def _image_age(subject: Subject) -> Iterator[Line]:
    seen = subject.survey.images if subject.survey else {}
    dated = {name: each.created for name, each in seen.items() if isinstance(each, Image) and each.created}
    if dated:
        yield from (
            Line("note", "image", each) for each in old_images(subject.config, dated, datetime.now(UTC))
        )


def _grants(subject: Subject) -> list[Line]:
    """Only in commands: Pulumi's refresh finds lost grants itself."""
    if not subject.command:
        return []
    wanted = grants.wanted(subject.config, made(subject.standing))
    return grants.judge(wanted, grants.find(subject.config, subject.connect(), wanted))


PROJECT_CHECKS: Final = (
    Check("bucket", _name),
    USABLE_KEY,
    Check("snapshots", _snapshots, advisory=True),
    Check("api address", _address),
    Check("subnetwork", _ranges, "The subnetwork doesn't match the config:"),
    Check("shared vpc", _shared_vpc),
    Check("machines", _machines, "Cannot create machines with these settings:"),
    # Advisory, because the same program may enable the APIs first.
    Check("project", _survey, advisory=True),
    Check("image", _image_age),
    Check("grants", _grants),
)
