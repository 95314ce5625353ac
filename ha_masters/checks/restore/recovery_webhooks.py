"""What a recovery in a new stack means for the snapshot's fail-closed admission webhooks, in words. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ha_masters.gates.verdicts.webhooks import GUIDE, blocks, by_configuration, fail_open
from ha_masters.node.contract.webhooks import ClosedWebhook
from ha_masters.wording import listed


def webhook_lines(webhooks: Sequence[ClosedWebhook] | None) -> Iterator[str]:
    """Yields lines of the plan. `webhooks` are the manifest's."""
    if webhooks is None:
        yield (
            "The backup doesn't list its admission webhooks. Those with failurePolicy Fail reject requests until their "
            f"pods run, and may keep workers from joining: {GUIDE}."
        )
        return
    blocking = by_configuration(each for each in webhooks if each.covers)
    if others := [name for name in by_configuration(webhooks) if name not in blocking]:
        yield f"Down until their pods run: {listed(others)}. The API rejects the requests that they cover meanwhile."
    if not blocking:
        return
    for name, some in blocking.items():
        yield f"Action required: {name} starts without pods and has failurePolicy Fail, so it {blocks(some)}."
    yield "When the update waits for node pools, or after it has ended, run:"
    yield "  (umask 077; ha-masters kubeconfig > admin.kubeconfig); export KUBECONFIG=admin.kubeconfig"
    yield from (f"  {fail_open(some)}" for some in blocking.values())
    yield f"Rerun `pulumi up` if it has failed. Set Fail again when the webhooks' pods are ready. See {GUIDE}."
