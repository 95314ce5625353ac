"""Ends the processes that Pulumi starts without a traceback when it interrupts them.

Pulumi's language host stops a program that is still running with SIGINT, as after a rejection by a policy or a failed
resource, and the engine then sends another one to the host's process group. Pulumi has already reported the cause.
"""

from __future__ import annotations

import os
import signal
import sys
import threading
from contextlib import suppress

REPORTED = 32
"""Tells the language host that the user has seen the error (`pulumi-language-python-exec`). A program must never exit with 0
here: Pulumi would delete every resource that it hasn't declared yet.
"""

_HOST_VARIABLE = "PULUMI_CONFIG_SECRET_KEYS"
"""The language host sets it for every program."""


def quiet_program() -> None:
    """Does nothing outside a program that Pulumi has started, such as in a script that uses the Automation API."""
    if _HOST_VARIABLE in os.environ and "pulumi" in sys.modules:
        exit_on_interrupt(REPORTED)


def exit_on_interrupt(status: int) -> None:
    """Keeps a handler that the user has set. The exit is immediate, because a regular one waits for calls to the engine."""

    def end(*_: object) -> None:
        for stream in (sys.stdout, sys.stderr):
            with suppress(OSError, RuntimeError, ValueError):
                stream.flush()
        os._exit(status)

    in_main_thread = threading.current_thread() is threading.main_thread()
    if in_main_thread and signal.getsignal(signal.SIGINT) is signal.default_int_handler:
        signal.signal(signal.SIGINT, end)
