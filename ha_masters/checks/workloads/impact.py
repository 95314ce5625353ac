"""The warnings of a preview about workloads."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from typing import Final

from ha_masters.checks.workloads.future import Future
from ha_masters.node.contract.needs import Needs
from ha_masters.node.contract.placement import no_place, shortage
from ha_masters.node.contract.workloads import RENEWED_SECONDS, Workload, Workloads
from ha_masters.wording import count, listed

MOST_NAMED: Final = 10
"""How many names a warning lists, and how many warnings there are of a kind."""


def impact(seen: Workloads, after: Future, now: float) -> list[str]:
    """Returns the warnings. `now` is in seconds since 1970."""
    evicted = [each for each in seen.workloads if after.drained & each.pods.keys()]
    stranded = _stranded(evicted, after)
    lost = {each.name for workloads in stranded.values() for each in workloads}
    no_node = [
        f"{_names(alike)} would have no node after this update: {reason}. {outcome}"
        for reason, workloads in stranded.items()
        for outcome, alike in _by_outcome(workloads, after).items()
    ]
    return [
        *_first(no_node),
        *_no_room(seen, evicted, after),
        *_budgets(seen, after),
        *_first(list(_webhooks(seen, after, lost))),
        *_doubts(seen, now),
    ]


def _stranded(evicted: Sequence[Workload], after: Future) -> dict[str, list[Workload]]:
    """Returns the workloads that no node would take, by reason."""
    kinds = list({id(host): host for host in after.hosts}.values())
    reasons = {needs: no_place(needs, kinds) for needs in {each.needs for each in evicted}}
    found: dict[str, list[Workload]] = {}
    for each in evicted:
        if reason := reasons[each.needs]:
            found.setdefault(reason, []).append(each)
    return found


def _no_room(seen: Workloads, evicted: Sequence[Workload], after: Future) -> Iterator[str]:
    pods: Counter[Needs] = Counter()
    for each in seen.workloads:
        pods[each.needs] += sum(each.pods.values())
    short = shortage(pods, after.hosts)
    if short:
        affected = [each for each in evicted if each.needs in short.needs]
        for outcome, alike in _by_outcome(affected, after).items():
            yield f"Not all pods of {_names(alike)} would fit after this update: {short.reason}. {outcome}"


def _by_outcome(workloads: Sequence[Workload], after: Future) -> dict[str, list[Workload]]:
    found: dict[str, list[Workload]] = {}
    for each in workloads:
        found.setdefault(_outcome(each, after), []).append(each)
    return found


def _outcome(workload: Workload, after: Future) -> str:
    drained = after.drained.intersection(workload.pods)
    pools = {at: pool.name for at, pool in after.replaced.items() if at in drained and pool.protect_workloads}
    if not (pools and workload.protected):
        return "The pods are evicted anyway, and stay Pending."
    others = sorted(drained - pools.keys())
    return (
        f"The rolling update of {listed(sorted(set(pools.values())))} stops before it evicts such a pod, and `pulumi up` "
        "fails. Change the workload or the node pool first, or set the pool's protectWorkloads to false."
    ) + (f" The pods in {_some(others)} are evicted anyway." if others else "")


def _budgets(seen: Workloads, after: Future) -> Iterator[str]:
    if names := [each.name for each in seen.budgets if after.drained.intersection(each.places)]:
        subject = "PodDisruptionBudget" + ("" if len(names) == 1 else "s")
        yield (
            f"{subject} {_some(names)} {'allows' if len(names) == 1 else 'allow'} no disruptions now, on nodes that this "
            "update drains. The drain waits for that, and `pulumi up` fails after the pool's drainTimeout."
        )


def _webhooks(seen: Workloads, after: Future, lost: Collection[str]) -> Iterator[str]:
    for each in seen.webhooks:
        subject = f"The admission webhook {each.name} has failurePolicy Fail"
        behind = _some(each.workloads)
        if all(name in lost for name in each.workloads):
            yield f"{subject}, and would lose all its pods ({behind}). The API then rejects the requests that it covers."
        elif each.nodes == 1 and after.drained.issuperset(each.places):
            yield (
                f"{subject}, and all its pods ({behind}) run on one node that this update may drain. Until they are back, "
                "the API rejects the requests that it covers, which may include their own creation. Run it on two nodes."
            )


def _doubts(seen: Workloads, now: float) -> Iterator[str]:
    if seen.omitted:
        yield f"The summary of workloads is full: {count(seen.omitted, 'more object')} could not be checked."
    if now - seen.taken > 3 * RENEWED_SECONDS:
        yield f"The summary of workloads is {(now - seen.taken) / 60:.0f} min old, so newer workloads were not checked."


def _names(workloads: Sequence[Workload]) -> str:
    return _some(sorted({each.name for each in workloads}))


def _some(names: Sequence[str]) -> str:
    more = len(names) - MOST_NAMED
    return listed([*names[:MOST_NAMED], *([f"{more} more"] if more > 0 else [])])


def _first(warnings: list[str]) -> list[str]:
    more = len(warnings) - MOST_NAMED
    return [*warnings[:MOST_NAMED], *([f"{count(more, 'similar warning')} not shown."] if more > 0 else [])]
