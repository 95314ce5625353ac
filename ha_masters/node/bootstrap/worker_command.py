"""`node.pyz bootstrap` in the workers' archive. It imports nothing that only masters need."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Any

from ha_masters.node.bootstrap.attempts import RETRY_SECONDS, Task, attempt_task
from ha_masters.node.bootstrap.every_machine import Site
from ha_masters.node.bootstrap.worker import configure
from ha_masters.node.contract.worker import Worker
from ha_masters.node.host.backoff import MetadataBackoff
from ha_masters.node.host.commands import LocalCommands
from ha_masters.node.host.metadata_server import Metadata


def main(root: Path = Path("/")) -> None:
    """Retries for ever. Each try has its own deadlines."""
    metadata, commands = Metadata(), LocalCommands()
    backoff = MetadataBackoff(metadata, RETRY_SECONDS)
    while not attempt_task(worker_task, root, metadata, commands):
        backoff.wait()


def worker_task(site: Site, document: Mapping[str, Any]) -> Task:
    worker = Worker.of(document)
    return Task(worker.name, partial(configure, site, worker, document.get("attributes") or {}))
