"""Before a self-test creates anything: adapts its plan to organization policies, and checks each step's config."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from ha_masters.checks.outlook import check_all
from ha_masters.checks.preflight import Line, look, worst_first
from ha_masters.checks.preflight.facts import Rule, Unasked
from ha_masters.checks.preflight.policies import PROTOCOL_FORWARDING, applying
from ha_masters.cli.selftest.plan import Plan
from ha_masters.google.transport import Google
from ha_masters.state.facts import Standing


def adapted(plan: Plan, google: Google) -> tuple[Plan, list[str]]:
    """Returns a plan that the policies allow, where a setting can achieve that, and a sentence for each change."""
    google.sign_in()
    return _adapted(plan, look(plan.parsed(plan.steps()[0]), google).policies)


def _adapted(plan: Plan, policies: Mapping[str, tuple[Rule, ...] | Unasked]) -> tuple[Plan, list[str]]:
    config, changes = plan.parsed(plan.steps()[0]), []
    for constraint in applying(config):
        rules = policies[constraint.name]
        permits = None if isinstance(rules, Unasked) else constraint.permits(rules, config)
        if permits:
            continue
        verb = "may forbid" if permits is None else "forbids"
        if constraint.name in PROTOCOL_FORWARDING and not plan.always_balanced:
            plan = replace(plan, always_balanced=True)
            changes.append(
                f"api.loadBalancer is always, because {constraint.name} {verb} protocol forwarding."
            )
        elif constraint.name == "gcp.resourceLocations" and not (
            isinstance(rules, Unasked) or config.storage.regional
        ):
            plan = replace(plan, regional=True)
            changes.append(f"storage.location is region, because {constraint.name} {verb} global secrets.")
    return plan, changes


def problems(plan: Plan, google: Google) -> list[Line]:
    """Returns what the list of checks finds in any step's config, as a new cluster, worst first."""
    configs = {repr(step.settings): plan.parsed(step) for step in plan.steps()}
    lines = (line for config in configs.values() for line in check_all(Standing(), config, google))
    return worst_first(dict.fromkeys(line for line in lines if line.verdict != "ok"))
