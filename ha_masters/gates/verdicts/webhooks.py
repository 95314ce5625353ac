"""Describes fail-closed admission webhooks that have no pod, and the command that unblocks the cluster. Gates, the status
and the preview of a recovery share these words. Nothing here changes a webhook: it is the user's security control.
"""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterable, Sequence
from dataclasses import replace

from ha_masters.gates.cluster_status import ClusterStatus, Verdict
from ha_masters.node.contract.status import ReplicaStatus
from ha_masters.node.contract.webhooks import NODES, ClosedWebhook
from ha_masters.wording import listed

GUIDE = "docs/guides/webhooks.md"


def reported(statuses: Iterable[ReplicaStatus]) -> list[ClosedWebhook]:
    """Returns each webhook once. A master that has just started reports none as down, so any master's word counts."""
    everyones = (each for status in statuses if status.probes for each in status.probes.webhooks)
    ordered = sorted(everyones, key=lambda each: (each.kind, each.configuration, each.name, each.down))
    return list({(each.kind, each.configuration, each.name): each for each in ordered}.values())


def by_configuration(webhooks: Iterable[ClosedWebhook]) -> dict[str, list[ClosedWebhook]]:
    """Groups them by `Kind name`."""
    found: dict[str, list[ClosedWebhook]] = {}
    for each in webhooks:
        found.setdefault(f"{each.kind} {each.configuration}", []).append(each)
    return found


def blocks(webhooks: Sequence[ClosedWebhook]) -> str:
    """Returns what these webhooks block without a pod, as a predicate."""
    verb = "may block" if all(each.conditional for each in webhooks) else "blocks"
    subjects = dict.fromkeys(subject for each in webhooks for subject in each.covers)
    return f"{verb} writes to {listed(list(subjects) or ['the API'])}"


def fail_open(webhooks: Sequence[ClosedWebhook]) -> str:
    """Returns the command for webhooks of one configuration. The API server never calls a webhook for this request."""
    patch = {"webhooks": [{"name": each.name, "failurePolicy": "Ignore"} for each in webhooks]}
    first, text = webhooks[0], json.dumps(patch, separators=(",", ":"))
    return shlex.join(["kubectl", "patch", first.kind.lower(), first.configuration, "-p", text])


def lockouts(down: Iterable[ClosedWebhook]) -> list[str]:
    """Returns the cause and the remedy for each configuration, without a full stop."""
    return [
        f"{name} {blocks(webhooks)}: its failurePolicy is Fail, and no pod is ready behind "
        f"{listed(sorted({f'Service {each.service}' for each in webhooks}))}. Run `{fail_open(webhooks)}`, "
        "and set Fail again when the pods are ready"
        for name, webhooks in by_configuration(down).items()
    ]


def caused_by(problem: str, down: Iterable[ClosedWebhook]) -> bool:
    """Returns whether the text quotes the API server's error about one of these webhooks."""
    return "failed calling webhook" in problem and any(each.name in problem for each in down)


def blocks_nodes(down: Iterable[ClosedWebhook]) -> bool:
    """Returns whether one of them certainly keeps workers from joining."""
    return any(NODES in each.covers and not each.conditional for each in down)


def explained(verdict: Verdict, seen: ClusterStatus) -> Verdict:
    """Returns the node pools' verdict, with a webhook as its reason if one keeps the gate closed."""
    down = [each for each in reported(seen.fresh.values()) if each.down]
    if verdict.open or verdict.optional or not down:
        return verdict
    reason = ". ".join([*lockouts(down), f"`ha-masters kubeconfig` prints a kubeconfig; see {GUIDE}"])
    if blocks_nodes(down) or caused_by(verdict.reason, down):
        return replace(verdict, reason=reason, stuck=True, awaited=())
    if any(NODES in each.covers for each in down):
        return replace(verdict, reason=f"{verdict.reason}. {reason}")
    return verdict
