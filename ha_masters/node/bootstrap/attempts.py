"""One attempt to set up a machine, as masters and workers both make it."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ha_masters.node.bootstrap.every_machine import Site, update_zipapp
from ha_masters.node.contract.fields import FormatError
from ha_masters.node.host import endpoints
from ha_masters.node.host.commands import Commands, MachineError
from ha_masters.node.host.metadata_server import Metadata
from ha_masters.node.host.web import WebError

RETRY_SECONDS = 10.0


@dataclass(frozen=True)
class Task:
    """Sets up the machine `name`. `report` takes the reason for a failure."""

    name: str
    set_up: Callable[[], None]
    report: Callable[[str], object] | None = None


def begin_anew() -> None:
    """Runs this command again, by the program that is in its place now."""
    os.execv(sys.executable, [sys.executable, *sys.argv])


def attempt_task(
    task_of: Callable[[Site, Mapping[str, Any]], Task],
    root: Path,
    metadata: Metadata,
    commands: Commands,
    restart: Callable[[], None] = begin_anew,
) -> bool:
    """Returns whether this machine is set up now. Prints to the serial console what is missing. `task_of` takes the metadata
    server's document. `restart` is called if another release has come, which may be the one that can set it up.
    """
    try:
        document, _ = metadata.instance()
        site = Site(root, metadata, endpoints.endpoints(document), commands)
        if update_zipapp(site, document.get("attributes") or {}):
            print("ha-masters: starting the new agent release", flush=True)
            restart()
            return False
        task = task_of(site, document)
    except (WebError, MachineError, FormatError, OSError, KeyError) as error:
        print(f"ha-masters: the metadata can't be read: {error}", flush=True)
        return False
    return _tried(task)


def _tried(task: Task) -> bool:
    print(f"ha-masters: {task.name} is being set up", flush=True)
    try:
        task.set_up()
    except Exception as error:  # Whatever it is, the next try may meet another machine or another release.
        known = isinstance(error, WebError | MachineError | FormatError | OSError)
        reason = str(error) if known else f"{type(error).__name__}: {error}"
        print(f"ha-masters: {task.name}: {reason}", flush=True)
        if task.report:
            task.report(reason)
        return False
    print(f"ha-masters: {task.name} is set up", flush=True)
    return True
