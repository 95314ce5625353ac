"""Figures of live masters: times, and the gaps that clients see. Part of `make bench`.

Clients make 20 reads and 20 writes a second, and none waits for another's answer. A gap is the longest time without an
answer; fifty milliseconds of it are their own rhythm.
"""

from __future__ import annotations

import statistics
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path

from tests.e2e import gaps
from tests.e2e.kubeadm import yardstick
from tests.e2e.lab import Client, Lab, unavailable
from tests.e2e.power_on import published, served
from tests.e2e.site import ONE, THREE, Site, identity, site, vm
from tests.figures import tell
from tests.waiting import until

RATE = 20.0
SETTLE_SECONDS = 60.0
ELECTIONS = 5
"""etcd draws each election's timeout at random, up to twice its setting: one loss of a leader says little."""
FIRST_UPDATES = 3
"""Now and then a new member of etcd waits 6 s for the answer to its first proposal: one new cluster says little."""


def main() -> None:
    if why := unavailable():
        print(f"no figures of live masters: {why}")
        return
    three_ready()
    ours = _ours()
    for guests, what in (("machines", "image that holds everything"), ("bare", "bare image")):
        _first_boot(guests, what)
    print("\nkubeadm on the same machines")
    theirs = _kubeadm()
    print(f"loss of the leader: {ours / theirs:.2f} of kubeadm's gap; aim: 0.6")


def three_ready() -> None:
    """New clusters of ours and of kubeadm's in turns, each in a lab of its own."""
    turns = [(*_first_up(), _kubeadm_install()) for _ in range(FIRST_UPDATES)]
    titles = ("up to three Ready masters", "  of it since the first VM, as kubeadm is timed", "kubeadm")
    _, ours, theirs = map(_median, titles, zip(*turns, strict=True))
    print(f"three Ready masters from the first VM: {ours / theirs:.2f} of kubeadm's time; aim: 0.65")
    print(f"the slowest run: {max(turn[1] for turn in turns) / ours:.2f} times the median; aim: 1.5\n")


def _first_up() -> tuple[float, float]:
    """Returns the seconds until `up` has ended and its Nodes are Ready: since it was typed, and since its first VM."""
    with tempfile.TemporaryDirectory() as folder, site(Path(folder), hurries=False) as made:
        began = time.time()
        made.up(THREE)
        made.ready(THREE)
        ended = time.time()
        first = next(
            each for each in made.cloud.entries() if each.get("methodId") == "compute.instances.insert"
        )
    return ended - began, ended - datetime.fromisoformat(first["time"]).timestamp()


def _kubeadm_install() -> float:
    with tempfile.TemporaryDirectory() as folder, yardstick(Path(folder)) as beside:
        return beside.install()


def _ours() -> float:
    """Tells of a cluster's life. Returns the seconds without writes after the loss of its leader."""
    with tempfile.TemporaryDirectory() as folder, site(Path(folder), hurries=False) as made:
        made.up(THREE)
        made.ready(THREE)
        leader_lost = _leaders_lost(made, lambda: vm(made.beside_etcds("leader", THREE)))
        tell("destroy", made.stack.destroy().seconds)
        began = time.monotonic()
        made.up(ONE)
        made.ready(ONE)
        tell("up to one Ready master", time.monotonic() - began)
        with made.load(reads=RATE, writes=RATE) as client:
            with _watched("1→3, address handed over", client, aim=3.0):
                tell("up 1→3", made.up(THREE))
                made.ready(THREE)
            _memory(made)
            for which in ("leader", "follower"):
                _power_cut(made, client, which)
            with _watched("rolling replacement of all three", client):
                for replica in THREE:
                    tell(
                        f"replacement of {replica}",
                        made.up(THREE, "--replace", f"**::{identity(replica)}-turn"),
                    )
            with _watched("3→1, address handed over", client, aim=3.0):
                tell("up 3→1", made.up(ONE))
    return leader_lost


def _first_boot(guests: str, what: str) -> None:
    with tempfile.TemporaryDirectory() as folder, site(Path(folder), hurries=False, guests=guests) as made:
        if guests == "bare":
            made.stack.config["artifacts"] = published(made)
        with served(made) as times:
            made.up(ONE)
        tell(f"power-on to a master that serves, {what}", times[vm(ONE[0])])


def _power_cut(made: Site, client: Client, which: str) -> None:
    struck = made.beside_etcds(which, THREE)
    with _watched(f"power cut of the {which}, through the address", client):
        made.fault(vm(struck), "halt")
        until("NotReady", lambda: made.nodes().get(vm(struck)) is False, SETTLE_SECONDS + 30)
    made.power(vm(struck), "start")
    made.ready(THREE, 2 * SETTLE_SECONDS)


def _kubeadm() -> float:
    """Returns the seconds without writes after the loss of its leader."""
    with tempfile.TemporaryDirectory() as folder, yardstick(Path(folder)) as beside:
        beside.install()
        return _leaders_lost(beside, beside.leader)


def _leaders_lost(lab: Lab, leader: Callable[[], str]) -> float:
    """Returns the median gap. `leader` names the machine that has etcd's leader at the moment."""
    seconds = [_leader_lost(lab, leader()) for _ in range(ELECTIONS)]
    return _median("power cut of the leader, at a survivor: writes", seconds)


def _median(what: str, seconds: Sequence[float]) -> float:
    tell(what, statistics.median(seconds))
    print(f"    the median of {', '.join(f'{each:.2f}' for each in sorted(seconds))}", flush=True)
    return statistics.median(seconds)


def _leader_lost(lab: Lab, leader: str) -> float:
    """Returns for how many seconds another master took no write. The machine serves again afterwards."""
    survivor = next(name for name in lab.machines() if name != leader)
    with lab.load(reads=RATE, writes=RATE, beside=survivor) as client:
        struck = time.time()
        lab.fault(leader, "halt")
        until("ten seconds without a failure", lambda: _calm(client, struck), SETTLE_SECONDS)
        gap = gaps.longest(client.requests(), "write", struck, time.time())
    lab.power(leader, "start")
    until(f"{leader} serves", lambda: lab.serves(lab.address(leader), client=survivor), 2 * SETTLE_SECONDS)
    return gap.seconds


def _calm(client: Client, since: float) -> bool:
    """Whether all requests of the last ten seconds, and since then, were answered."""
    requests = [each for each in client.requests() if each.start >= since]
    failed = max((each.end for each in requests if each.problem), default=since)
    return max((each.end for each in requests if not each.problem), default=since) - failed > 10


def _memory(made: Lab) -> None:
    used = [each["memoryBytes"] / 1e6 for each in made.machines().values()]
    print(f"{'memory of a master':44} {max(used):6.0f} MB (the largest)", flush=True)


@contextmanager
def _watched(what: str, client: Client, aim: float = 0.0) -> Iterator[None]:
    since = time.time()
    yield
    for kind in ("read", "write"):
        gap = gaps.longest(client.requests(), kind, since, time.time())
        tell(f"{what}: {kind}s", gap.seconds, aim)
        if gap.problems:
            print(f"    {len(gap.problems)} failed in it, the first with {gap.problems[0][:100]}", flush=True)


if __name__ == "__main__":
    main()
