"""Finds in a VM's serial console how far its boot has got. Pure.

Only known `ha-masters:` lines count: other programs may print secrets there. `node.release.startup`, `node.bootstrap` and
`node.worker` print them.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Final

LONGEST: Final = 600
"""Characters of a quoted line."""

_OURS: Final = re.compile(r"(?:^|[:\]] )ha-masters: (.+)")
"""journald and Google's script runner put a prefix before each line, which differs between their releases."""

_UNPRINTABLE: Final = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]|[\x00-\x1f\x7f-\x9f]")

_FAILURE: Final = re.compile(
    r"[a-z0-9-]+: |\S+ can't join: |\S+ has joined and is not Ready: |restarts the kubelet: "
    r"|the agent can't be fetched|the metadata can't be read|cannot apply the metadata"
)
_ATTEMPT: Final = re.compile(r"\S+ is being set up|starting the new agent release")
_READY: Final = re.compile(r"\S+ is (a )?Ready")
_UNDECIDED: Final = re.compile(r"\S+ is set up|\S+ joins: ")
"""These don't end a failure. The first may follow the agent's first line, and the second follows each restart of a kubelet
that doesn't register.
"""


@dataclass(frozen=True, slots=True)
class Boot:
    """`line` is the one that describes the VM best; empty if it has printed none. `failed_attempts` counts the setups that
    have ended with a failure.
    """

    line: str = ""
    failed_attempts: int = field(default=0, compare=False)

    @property
    def failing(self) -> bool:
        """Whether it reports a failure, and no new attempt has begun."""
        return bool(_FAILURE.match(self.line))

    @property
    def working(self) -> bool:
        """Whether an attempt is in progress. Each step of it has its own deadline."""
        return bool(_ATTEMPT.match(self.line))


def boot(console: str) -> Boot:
    found = Boot()
    for raw in console.splitlines():
        if not (ours := _OURS.search(raw)):
            continue
        line = _UNPRINTABLE.sub("", ours[1]).strip()[:LONGEST].rstrip(".")
        decides = any(kind.match(line) for kind in (_FAILURE, _ATTEMPT, _READY))
        if decides or (_UNDECIDED.match(line) and not found.failing):
            failed = found.working and bool(_FAILURE.match(line))
            found = Boot(line, found.failed_attempts + failed)
    return found
