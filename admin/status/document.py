"""The status as `--json` prints it. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from typing import Any

from admin.status.lines import lines
from admin.status.rows import pool_rows, rows
from admin.status.verdict import verdict
from components.present.backup import Reported, newest_backup
from components.present.facts import Present, Unseen
from components.present.findings import Told
from components.standing.facts import KnownMaster
from node.planner.quorum import tolerance


def document(
    present: Present | Unseen, told: Told, standing: Sequence[KnownMaster], address: str
) -> dict[str, Any]:
    """Returns the same as the screen shows. `verdict` is `well`, `mend`, `unknown` or `lost`."""
    return {
        "verdict": verdict(present, told),
        "title": told.title,
        "findings": list(told.findings),
        "failuresTolerated": told.tolerated,
        "failuresToleratedByDesign": tolerance(len(standing)) if standing else 0,
        "address": address,
        **lines(present),
        "snapshot": _snapshot(reported) if (reported := newest_backup(present)) else None,
        "masters": [asdict(row) for row in rows(present, standing)],
        "pools": [asdict(row) for row in pool_rows(present)],
    }


def _snapshot(reported: Reported) -> dict[str, Any]:
    """Returns the values of the line `backup`."""
    found = reported.backup
    return {
        "name": found.newest,
        "takenAt": found.taken_at,
        "revision": found.revision,
        "verifiedAt": found.verified_at or None,
        "problem": found.problem or None,
        "saidBy": reported.master,
        "saidSecondsAgo": round(reported.age_seconds),
        "saidByLeader": reported.current,
    }
