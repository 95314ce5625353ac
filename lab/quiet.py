"""`python -m ha_masters.lab.quiet pulumi up …` keeps an update's output short where there is no terminal.

Without a terminal, Pulumi prints a line for each change of each resource. Here those go to a log file in the lab's folder,
and only the diagnostics and the totals are printed. On a terminal, the command runs as it is.
"""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from ha_masters.lab.settings import default_name, labs
from ha_masters.lab.toolchain.place import HINT_VARIABLE

MAX_LINES: Final = 40
_SECTIONS: Final = ("Diagnostics:", "Outputs:", "Resources:")


def summary(lines: Sequence[str]) -> list[str]:
    """The sections at the end of Pulumi's output, without the stack's outputs; all of it if there are none.

    Of a longer text, the first error and the end are kept.
    """
    kept: list[str] = []
    section = "" if any(line in _SECTIONS for line in lines) else "Diagnostics:"
    for line in lines:
        section = line if line in _SECTIONS else section
        if line.strip() and (section not in ("", "Outputs:") or line.startswith("error:")):
            kept.append(line)
    if len(kept) <= MAX_LINES:
        return kept
    head, tail = MAX_LINES * 2 // 3, MAX_LINES // 3 - 1
    error = next((number for number, line in enumerate(kept) if line.lstrip().startswith("error:")), 0)
    start = max(0, min(error - 1, len(kept) - tail - head))  # The line above an error names its resource.
    return [
        *kept[start : start + head],
        f"({len(kept) - head - tail} more lines are in the log)",
        *kept[-tail:],
    ]


def run(command: Sequence[str], log: Path) -> int:
    """Returns the command's exit code."""
    print(f"Running `{' '.join(command[:2])}`. Full output: {log}", flush=True)
    with log.open("wb") as file:
        code = subprocess.run(command, stdout=file, stderr=subprocess.STDOUT, check=False).returncode
    print("\n".join(summary(log.read_text(errors="replace").splitlines())))
    if code and (hint := os.environ.get(HINT_VARIABLE)):
        print(hint)
    return code


if __name__ == "__main__":
    if sys.stdout.isatty():
        os.execvp(sys.argv[1], sys.argv[1:])
    sys.exit(run(sys.argv[1:], labs() / default_name() / "pulumi-up.log"))
