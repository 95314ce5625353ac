"""What is killed in the middle of a change: the engine, the machine that the change has come to, or the agent on it."""

from __future__ import annotations

import os
import signal
import threading
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Final

from node.manifests.units import AGENT
from tests.crash import operator
from tests.e2e.site import THREE, Site, identity, vm

WHO: Final = ("engine", "machine", "agent")
ORDERS: Final = tuple(dict(zip(THREE, WHO[turn:] + WHO[:turn], strict=True)) for turn in range(len(WHO)))
"""Who is killed at each master's turn; in all three, everybody at everybody's."""

MOST_TRIES = 6
LOOK_SECONDS = 0.1


def kill(life: Site, replica: str, who: str, engine: int) -> None:
    """`engine`: its process group. A machine is reset, as if its kernel had stopped; Google starts it again at once."""
    match who:
        case "engine":
            with suppress(ProcessLookupError):
                os.killpg(engine, signal.SIGKILL)
        case "machine":
            life.power(vm(replica), "reset")
        case "agent":
            life.inside(vm(replica), "systemctl", "kill", "--signal=KILL", AGENT)


READY: Final = "{}-ready updating"


def up_while_killed(life: Site, order: Mapping[str, str], signs: Sequence[str] = (READY,)) -> list[str]:
    """`pulumi up` of what the stack's config asks for, and what the guide says to its failure, until it succeeds.

    As soon as the engine has said one of a replica's `signs`, which have its identity for `{}`, who is named for it in
    `order` is killed, once. Returns what was typed and killed. Raises AssertionError if somebody's sign never came, or if
    an update fails that nobody has disturbed, and the guide has no remedy.
    """
    left, story = dict(order), list[str]()
    log = life.stack.folder / "up.log"

    def come() -> Iterator[str]:
        said = log.read_text() if log.exists() else ""
        return (
            replica
            for replica in tuple(left)
            if any(sign.format(identity(replica)) in said for sign in signs)
        )

    for _ in range(MOST_TRIES):
        over, spared = threading.Event(), len(left)

        def watch(engine: int, over: threading.Event = over) -> None:
            while left and not over.wait(LOOK_SECONDS):
                for replica in come():
                    story.append(f"{left[replica]} killed at {replica}")
                    kill(life, replica, left.pop(replica), engine)

        last = operator.cut_off(
            life.stack, lambda engine: threading.Thread(target=watch, args=(engine,), daemon=True).start()
        )
        over.set()
        story.append(f"up, {last.seconds:.0f} s")
        if not last.code:
            break
        remedies = operator.advice(last.output)
        assert remedies or len(left) < spared, f"{story}\n{last.output}"
        for remedy in remedies:
            story.append(remedy)
            operator.follow(life.stack, remedy)
    assert last.code == 0, f"{story}\n{last.output}"
    assert not left, f"never came to {left}: {story}"
    life.keep_kubeconfig()
    return story
