"""Finds fail-closed admission webhooks that lock the cluster out, and warns of those that could. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ha_masters.checks.health.facts import Present, Unseen
from ha_masters.gates.verdicts.webhooks import GUIDE, by_configuration, caused_by, lockouts, reported
from ha_masters.node.contract.webhooks import NODES, ClosedWebhook


def down_webhooks(present: Present) -> list[ClosedWebhook]:
    return [each for each in _reported(present) if each.down]


def with_webhooks(present: Present, findings: Iterable[str]) -> Iterator[str]:
    """Yields each blocking configuration once, and then the `findings` that aren't just its errors."""
    down = down_webhooks(present)
    yield from (f"{lockout}. See {GUIDE}." for lockout in lockouts(down))
    yield from (finding for finding in findings if not caused_by(finding, down))


def webhook_warnings(present: Present | Unseen | None) -> Iterator[str]:
    """Leaves out configurations that are a finding already, and webhooks whose `matchConditions` may exempt Nodes."""
    if not isinstance(present, Present):
        return
    for name, webhooks in by_configuration(_reported(present)).items():
        risky = any(NODES in each.covers and not each.conditional for each in webhooks)
        if risky and not any(each.down for each in webhooks):
            yield (
                f"{name} has failurePolicy Fail and covers Nodes or their Leases. If all its pods are lost, as in an "
                f"off-site recovery, no node can join to run them. Exempt both: {GUIDE}."
            )


def _reported(present: Present) -> list[ClosedWebhook]:
    return reported(master.status for master in present.masters if master.serves and master.status)
