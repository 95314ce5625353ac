"""The guides' rotations as commands, for tests that type them."""

from __future__ import annotations

import re
import shlex
from pathlib import Path

from tests.stack.harness import Outcome, Stack

GUIDES = [
    Path(__file__).parents[2] / f"docs/guides/{name}.md" for name in ("rotate-an-authority", "api-server")
]


def stages(story: str) -> list[list[list[str]]]:
    """The guide's commands without their `pulumi`, up to each `up`."""
    block = re.search(
        rf"<!-- run: {story} -->\n```console\n(.*?)```", "".join(map(Path.read_text, GUIDES)), re.DOTALL
    )
    assert block is not None
    lines = [shlex.split(line.removeprefix("$ "), comments=True)[1:] for line in block[1].splitlines()]
    found: list[list[list[str]]] = [[]]
    for line in lines:
        found[-1].append(line)
        if line[0] == "up":
            found.append([])
    return found[:-1]


def typed(stack: Stack, *lines: list[str], check: bool = True) -> Outcome:
    *before, last = lines
    for line in before:
        stack.run(*line)
    return stack.run(*last, check=check)
