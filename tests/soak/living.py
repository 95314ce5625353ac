"""Makes changes on live machines, one after the other, and says what each cost."""

from __future__ import annotations

import json
import re
import threading
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field

import requests

from node.contract.pools import CONTENT_DIGITS
from tests.crash import operator
from tests.crash.world import World, differences, world
from tests.e2e import history
from tests.e2e.serving import budget, deployment
from tests.e2e.site import Site, vm
from tests.soak.changes import Asked, Change, Fault
from tests.stack.harness import REGION

JOIN_SECONDS = 420.0
_SUFFIXED = re.compile(rf"(dev-web-(?:[a-z]|[0-9a-f]{{{CONTENT_DIGITS}}}))-[a-z0-9]{{4}}\b")
MORE_MEMORY_MB = 15.0
"""An agent that has lived through it all may have grown by so much."""


@dataclass
class Report:
    """`beyond`: changes that cost clients more than was to be expected; `leaks`: what stands that nobody asks for."""

    changes: int = 0
    beyond: list[str] = field(default_factory=list)
    leaks: list[str] = field(default_factory=list)

    @property
    def well(self) -> bool:
        return bool(self.changes) and not self.beyond and not self.leaks


def live(life: Site, first: Asked, changes: Iterator[Change], seconds: float) -> Report:
    """Raises AssertionError at a lost write, a broken promise, or an update that doesn't come to its end."""
    _settle(life, first)
    for each in (deployment("web", 3), budget("web", maxUnavailable=1)):
        life.kubectl("apply", "-f", "-", stdin=json.dumps(each))
    stood, memory = _standing(life), _memory(life, first)
    report, end, now = Report(), time.monotonic() + seconds, first
    for change in changes:
        if time.monotonic() > end:
            break
        _make(life, change, report)
        now = change.stands
        life.tell(f"  agents: {_memory(life, now):.0f} MB")
    _make(life, Change(now, first), report)
    report.leaks = differences(stood, _standing(life))
    if (members := life.members()) != history.voters(first.replicas):
        report.leaks.append(f"members of etcd: {members}")
    if len(spaces := life.machines_namespaces()) != len(life.machines()):
        report.leaks.append(f"network namespaces of {len(life.machines())} machines: {spaces}")
    grown = _memory(life, first) - memory
    life.tell(f"agents have grown by {grown:.1f} MB")
    if grown > MORE_MEMORY_MB:
        report.leaks.append(f"an agent's memory: {grown:.1f} MB more than at first")
    return report


def _make(life: Site, change: Change, report: Report) -> None:
    number = report.changes + 1
    with history.history(life, f"{number}. {change}") as told:
        if change.fault and change.fault.kind == "cut":
            _cut_off(life, change.asked, change.fault)
        elif change.fault or change.taken_back:
            with _struck(life, change):
                _configure(life, change.asked)
                life.stack.run(*operator.UP, check=False)
        _settle(life, change.stands)
    report.changes = number
    longest = max(each.seconds for each in told.longest)
    if longest > change.expected_gap_seconds:
        said = f"{longest:.0f} s without an answer, expected were {change.expected_gap_seconds:.0f} at most"
        report.beyond.append(f"{number}. {change}: {said}")
        life.tell(f"  {said}")


def _settle(life: Site, asked: Asked) -> None:
    _configure(life, asked)
    history.come_to_an_end(life, asked.replicas)
    life.nodes_number(len(asked.replicas) + asked.size, JOIN_SECONDS)
    history.nothing_left(life)


def _configure(life: Site, asked: Asked) -> None:
    pool = {"name": "web", "zones": [f"{REGION}-b"], "drainTimeout": "2m"}
    life.stack.config |= {
        "masters": {"machineType": asked.master_type},
        "pools": [pool | {"size": asked.size, "machineType": asked.worker_type}],
        "etcd": {"separateEvents": asked.events},
    }
    life.stack.configure(asked.replicas)


def _cut_off(life: Site, asked: Asked, fault: Fault) -> None:
    """By Ctrl-C twice, unless it has ended by then."""
    _configure(life, asked)
    over = threading.Event()

    def interrupt(pid: int) -> None:
        if not over.wait(fault.after):
            history.interrupt_twice(pid, over)

    operator.cut_off(
        life.stack, lambda pid: threading.Thread(target=interrupt, args=(pid,), daemon=True).start()
    )
    over.set()


@contextmanager
def _struck(life: Site, change: Change) -> Iterator[None]:
    """The fault comes while the block runs, or right after it, and is mended before the next update."""
    fault = change.fault
    if fault is None:
        yield
        return
    stay = [each for each in change.before.replicas if each in change.asked.replicas]
    name = vm(stay[fault.whom % len(stay)])
    ended = threading.Event()

    def strike() -> None:
        ended.wait(fault.after)
        with suppress(AssertionError, requests.RequestException):  # It may be down already, for its own turn.
            life.fault(name, fault.kind)
        time.sleep(fault.seconds)  # How long it lasts is the fault itself.
        if mends := {"freeze": "thaw", "partition": "heal"}.get(fault.kind):
            with suppress(AssertionError, requests.RequestException):
                life.fault(name, mends)

    thread = threading.Thread(target=strike)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


def _standing(life: Site) -> World:
    return counted(world(life.folder / "cloud" / "simulator.sqlite"))


def counted(there: World) -> World:
    """Workers and templates never get a former name again, so they are counted without their suffixes."""
    found: World = {}
    for kind, names in there.items():
        alike = Counter(_SUFFIXED.sub(r"\1", name) for name in names)
        found[kind] = [f"{name} #{number}" for name, many in alike.items() for number in range(1, many + 1)]
    return found


def _memory(life: Site, asked: Asked) -> float:
    """Of the largest agent, in MB."""
    return max(life.agent(vm(each))[1] for each in asked.replicas)
