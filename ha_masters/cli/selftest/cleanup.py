"""Deletes a self-test's cluster, and everything that it has created outside Pulumi's state."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress

from ha_masters.cli.engine import EngineError
from ha_masters.cli.selftest import sweep
from ha_masters.cli.selftest.client import Api
from ha_masters.cli.selftest.leftovers import leftovers
from ha_masters.cli.selftest.report import Report
from ha_masters.cli.selftest.workload import release
from ha_masters.cli.selftest.workspace import DESTROYS, Workspace
from ha_masters.config.load import NAMESPACE
from ha_masters.config.resource_names import Names
from ha_masters.google.transport import Google

PHASE_SECONDS, POLL_SECONDS = 180.0, 5.0
"""For each wait. IAM may list a deleted account for a while: https://cloud.google.com/iam/docs/overview#consistency."""


def clean_up(workspace: Workspace, google: Google, names: Names, report: Report) -> None:
    """Records in `report` what failed, and what is left."""

    def swept() -> bool:
        found = sweep.find(google, names)
        sweep.request_deletion(google, found)
        return not found

    def nothing_left() -> bool:
        with suppress(OSError):  # A snapshot may have been taken meanwhile.
            swept()
        report.left = leftovers(google, names)
        return not report.left.found or bool(report.cleanup_failure)

    # `destroy` refuses while a load balancer or a volume exists, and a running cluster would create them again.
    with suppress(EngineError, OSError):
        if workspace.config().get(f"{NAMESPACE}:persistentDisks"):
            api = Api(workspace.kubeconfig(), workspace.folder)
            _repeat(lambda: release(api, names.cluster))
    for _ in range(DESTROYS):
        with suppress(OSError):  # The report names a list that can't be read.
            _repeat(swept)
        try:
            workspace.destroy()
        except (EngineError, OSError) as error:
            report.cleanup_failure = str(error)
        else:
            report.cleanup_failure = ""
            break
    _repeat(nothing_left)


def _repeat(done: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PHASE_SECONDS
    while not done() and time.monotonic() < deadline:
        time.sleep(POLL_SECONDS)
