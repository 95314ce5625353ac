"""Processes of a project's Python, and their output."""

from __future__ import annotations

import os
import queue
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import IO


@dataclass(frozen=True)
class Piece:
    """Some output, or the end: the last piece alone has an exit code."""

    stdout: bytes = b""
    stderr: bytes = b""
    exit_code: int | None = None


_TIED = "import ctypes, os, sys; ctypes.CDLL(None).prctl(1, 15); os.execvp(sys.argv[1], sys.argv[1:])"
"""PR_SET_PDEATHSIG with SIGTERM, then the command itself in the same process."""

GRACE_SECONDS = 5.0
"""Pulumi's host sends SIGINT, and kills a process that still runs after this time (github.com/pulumi/pulumi/pull/22397).
This one does the same, so that the lab shows whatever a program prints then.
"""

_running: dict[subprocess.Popen[bytes], float | None] = {}
"""Each process, and when it was interrupted."""
_changing = threading.Lock()


def _tied(command: Sequence[str]) -> list[str]:
    """The command, ended when the host is, however it ends: the engine kills a host that it is done with.

    Not by `preexec_fn`: Python code between fork and exec can crash where gRPC's threads run.
    """
    return [sys.executable, "-I", "-S", "-c", _TIED, *map(str, command)]


def run(command: Sequence[str], cwd: str, environment: Mapping[str, str], alive: Callable[[], bool]) -> int:
    """Run `command` with this process's own output, which the engine reads, and return its exit code.

    `alive` tells if the engine still wants the answer; when it does not, the process is stopped.
    """
    with subprocess.Popen(_tied(command), cwd=cwd or None, env=dict(environment)) as process:
        return _wait(process, alive)


def stream(
    command: Sequence[str], cwd: str, environment: Mapping[str, str], alive: Callable[[], bool]
) -> Iterator[Piece]:
    """Run `command` and give its output as it comes, then its exit code."""
    pieces: queue.SimpleQueue[Piece] = queue.SimpleQueue()
    process = subprocess.Popen(
        _tied(command),
        cwd=cwd or None,
        env=dict(environment),
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
    )
    readers = [
        threading.Thread(
            target=_read, args=(process.stdout, lambda data: pieces.put(Piece(stdout=data))), daemon=True
        ),
        threading.Thread(
            target=_read, args=(process.stderr, lambda data: pieces.put(Piece(stderr=data))), daemon=True
        ),
    ]
    for reader in readers:
        reader.start()

    def finish() -> None:
        code = _wait(process, alive)
        for reader in readers:
            # A grandchild may hold the pipe open for ever; what it writes after the end is nobody's.
            reader.join(timeout=1)
        pieces.put(Piece(exit_code=code))

    threading.Thread(target=finish, daemon=True).start()
    while True:
        piece = pieces.get()
        yield piece
        if piece.exit_code is not None:
            return


def stop_all() -> None:
    """Interrupt what is still running."""
    for process in list(_running):
        _interrupt(process)


def wait_for_all(seconds: float = GRACE_SECONDS) -> None:
    """Return when nothing runs any more, or after `seconds`."""
    deadline = time.monotonic() + seconds
    while _running and time.monotonic() < deadline:
        time.sleep(0.01)


def _interrupt(process: subprocess.Popen[bytes]) -> None:
    with _changing:
        if _running.get(process, 0.0) is None:
            _running[process] = time.monotonic()
            process.send_signal(signal.SIGINT)


def _wait(process: subprocess.Popen[bytes], alive: Callable[[], bool]) -> int:
    _running[process] = None
    try:
        while True:
            try:
                return process.wait(timeout=0.5)
            except subprocess.TimeoutExpired:
                if not alive():
                    _interrupt(process)
                if (since := _running[process]) is not None and time.monotonic() - since > GRACE_SECONDS:
                    process.kill()
    finally:
        with _changing:
            del _running[process]


def _read(source: IO[bytes] | None, give: Callable[[bytes], None]) -> None:
    while source is not None and (data := os.read(source.fileno(), 65536)):
        give(data)


def beside(name: str) -> str:
    """The path of an executable that stands beside this host's own."""
    return str(Path(os.environ["HA_MASTERS_TOOLCHAIN"]) / name)
