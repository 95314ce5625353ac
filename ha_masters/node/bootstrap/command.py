"""`node.pyz bootstrap`: the start-up script runs it at every boot, until the machine is set up. A master reports failures in
the bucket, a worker only on its serial console.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from ha_masters.node.bootstrap import master
from ha_masters.node.bootstrap.attempts import RETRY_SECONDS, Task, attempt_task, begin_anew
from ha_masters.node.bootstrap.beat import Beat, Report
from ha_masters.node.bootstrap.every_machine import Site
from ha_masters.node.bootstrap.worker_command import worker_task
from ha_masters.node.contract import timings
from ha_masters.node.contract.worker import is_worker
from ha_masters.node.host.backoff import MetadataBackoff
from ha_masters.node.host.commands import Commands, LocalCommands
from ha_masters.node.host.metadata_server import Metadata


def main(root: Path = Path("/")) -> None:
    """Retries for ever. Each try has its own deadlines, and a fresh status has the last reason meanwhile."""
    metadata, commands = Metadata(), LocalCommands()
    backoff = MetadataBackoff(metadata, RETRY_SECONDS)
    beat = Beat(timings.STATUS_BEAT)
    with beat.beating():
        while not attempt(root, metadata, commands, tell=beat.keep):
            backoff.wait()


def attempt(
    root: Path,
    metadata: Metadata,
    commands: Commands,
    restart: Callable[[], None] = begin_anew,
    tell: Callable[[Report], object] = lambda report: report(),
) -> bool:
    """Like `attempt_task`, for either kind of machine. `tell` makes the report of a master's failure."""

    def task_of(site: Site, document: Mapping[str, Any]) -> Task:
        if is_worker(document):
            return worker_task(site, document)
        machine = site.machine(document)
        return Task(
            machine.replica,
            partial(master.prepare, site, machine, document.get("attributes") or {}),
            lambda reason: tell(partial(master.report, site, machine, reason)),
        )

    return attempt_task(task_of, root, metadata, commands, restart)
