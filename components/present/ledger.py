"""Tells in previews how long the gates waited in the last update, and compares that with what was expected of it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

import pulumi

from components.config import StackConfig
from components.gates.measured import Minutes, expect
from components.google.bucket import Bucket
from components.google.running import google
from components.google.side_by_side import side_by_side
from components.present.waits import DEADLINE_SECONDS, Wait, last_waits
from components.resource_names import Names
from components.wording import duration, listed

TOGETHER_SECONDS = 2 * 3600.0
"""Waits that ended within this time belong to the same update. Workflows stop an update after an hour."""

ENDED = {"joined": "all had joined", "api": "the API answered", "left": "all others had left"}


def keep_expected(config: StackConfig, minutes: Mapping[str, Minutes]) -> None:
    """Leaves what the plan expects of each master for the gates. Only updates do that, and they go on if it fails or takes
    long.
    """
    if not pulumi.runtime.is_dry_run():
        side_by_side({"expected": partial(expect, _bucket(config), minutes)}, DEADLINE_SECONDS)


def announce_ledger(config: StackConfig, *, changes: bool) -> None:
    """Prints the last times, if this is a preview with changes and there are any."""
    if not changes or not pulumi.runtime.is_dry_run():
        return
    if text := told(last_waits(_bucket(config)), config.cluster_name):
        pulumi.log.info(text)


def told(waits: Sequence[Wait], cluster: str) -> str:
    """Returns lines on the last update whose gates waited; empty if there are no times."""
    if not waits:
        return ""
    youngest = min(each.age_seconds for each in waits)
    last = [each for each in waits if each.age_seconds - youngest < TOGETHER_SECONDS]
    masters = sorted((each for each in last if each.kind == "ready"), key=lambda each: each.replica)
    parts = [
        f"{each.replica} {'after' if number else 'was ready after'} {duration(each.seconds)}"
        for number, each in enumerate(masters)
    ]
    for kind, words in ENDED.items():
        parts += [f"{words} after {duration(each.seconds)}" for each in last if each.kind == kind]
    if not parts:
        return ""
    first = f"{cluster}, when gates last waited ({duration(youngest)} ago): {listed(parts)}."
    return "\n".join([first, *_compared(masters)])


def _compared(masters: Sequence[Wait]) -> list[str]:
    """Returns a line for the masters with the same expectation and verdict."""
    alike: dict[str, list[str]] = {}
    for each in masters:
        if each.expected:
            low, high = each.expected
            verdict = "longer than" if each.seconds > high * 60 else "not longer than"
            alike.setdefault(f"{verdict} the {low} to {high} min", []).append(each.replica)
    return [f"  For {listed(who)} that is {words} that were expected then." for words, who in alike.items()]


def _bucket(config: StackConfig) -> Bucket:
    return Bucket(google(), Names(config.cluster_name, config.project).bucket)
