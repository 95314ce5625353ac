"""The keeper without one of its safeguards. A mutant replaces a piece of source in a function of the product."""

from __future__ import annotations

import inspect
import textwrap
from collections.abc import Callable
from contextlib import contextmanager
from dataclasses import dataclass

from ha_masters.checks.workloads import impact
from ha_masters.node.agent import workload_summary
from ha_masters.node.agent.workers import pool_reader, workloads_seen
from ha_masters.node.contract import status_probes
from ha_masters.node.planner.pools import drain, place, plan, recovery, repair, starts, stops, stranded


@dataclass(frozen=True)
class Mutant:
    """`rule` is the beginning of the invariant that it has to break, and `seed` a history of the sample in which it does."""

    function: Callable
    source: str
    instead: str
    rule: str
    seed: int

    @contextmanager
    def applied(self):
        text = textwrap.dedent(inspect.getsource(self.function))
        assert text.count(self.source) == 1, f"{self.function.__qualname__} has changed: update the mutant"
        defined, original = {}, self.function.__code__
        # The code inherits this module's postponed annotations.
        exec(text.replace(self.source, self.instead), self.function.__globals__, defined)  # noqa: S102
        self.function.__code__ = defined[self.function.__name__].__code__
        try:
            yield
        finally:
            self.function.__code__ = original


Place, Starts, Round = place.Place, starts.Starts, plan._Round

MUTANTS = {
    # Limits of a rollout
    "no limit on the surge": Mutant(plan._grow, "min(missing, room)", "missing", "maxSurge", 1),
    "no limit on unavailable nodes": Mutant(
        Starts.of, " or not place.may_go(machine, taken)", "", "maxUnavailable", 67
    ),
    "terminating pods aren't awaited": Mutant(drain._holds, " and not machine.runs", "", "W", 13),
    "a pool's other zones may lack nodes": Mutant(
        Starts._goes_first, "other.pool is place.pool or ", "", "W1 one zone", 14
    ),
    "a vacated zone of another pool may lack nodes": Mutant(
        Starts._goes_first, " or other.zone.group in self.vacated", "", "W1 one zone", 4
    ),
    "a removed pool goes at once": Mutant(
        Starts._goes_first, " or not place.zone.ceiling", "", "W1 removal", 22
    ),
    "a zone that can't be read counts as whole": Mutant(
        Starts.__init__, ", *unknown_places(asked, seen)", "", "W1", 288
    ),
    # Before an eviction
    "an unready pod needs no place": Mutant(
        stranded.find_stranded, "if pod.serves]", "if pod.serves and pod.ready]", "W", 100
    ),
    "a drain isn't checked again": Mutant(Round._staying, ".difference(self._kept)", "", "W", 441),
    "a template's size is unknown": Mutant(pool_reader._host, "cpus and cpus * 1000", "None", "W", 1948),
    "a stop is forgotten with its pod": Mutant(
        stops._held, "stranded | before.keys()", "stranded", "W6 stays stopped", 3044
    ),
    "a rollout deletes local volumes": Mutant(stops.next_stops, "seen.claims.get(node)", "None", "W", 320),
    # After an eviction
    "evicted pods aren't awaited": Mutant(
        recovery._recovered, "replicas.recovered(before)", "True", "W1 waits", 28
    ),
    "an operator's pods aren't awaited": Mutant(
        workloads_seen._wanted, "    named = ", "    return 0\n    named = ", "W1", 45
    ),
    "the last ready pod is evicted": Mutant(
        recovery.deferred, "taken[workload] >= replicas.ready", "False", "W1 last", 166
    ),
    "bad nodes wait for the workloads that they break": Mutant(
        Starts._obstacle, "place.suspect(machine) or self._fails_on(machine, node)", "False", "", 1
    ),
    "only nodes of the abandoned template may go": Mutant(
        Starts._fails_on, "node in self._overdue", "False", "settles", 2947
    ),
    "a revert waits for pods that fail on a remaining bad node": Mutant(
        Starts._is_leftover, "return third", "return False", "settles", 8618
    ),
    "any old node with a failing pod may go": Mutant(
        Starts._is_leftover, "return third and", "return", "W1 waits", 10245
    ),
    "two drains share a workload": Mutant(
        recovery._observed, "workload not in taken", "True", "W1 waits", 1855
    ),
    # Repair
    "repair ignores a common cause": Mutant(
        repair._scopes,
        'return _CLUSTER, f"pool {place.pool.name}", f"zone {place.zone.zone}"',
        "return ()",
        "W6 common",
        101,
    ),
    "repair ignores a pool's fault": Mutant(
        repair._scopes, 'f"pool {place.pool.name}", ', "", "W6 common", 120
    ),
    "repair ignores a zone's fault": Mutant(
        repair._scopes, ', f"zone {place.zone.zone}"', "", "W6 common", 105
    ),
    "repair doesn't await the successor": Mutant(
        repair.no_repair, "if first and", "if False and", "W6 successor", 241
    ),
    "a second repair forgets the successor": Mutant(
        repair.next_repairs, "each.name in seen.nodes", "True", "W6 successor", 241
    ),
    "a cancelled repair keeps a successor that hasn't joined": Mutant(
        Place._order, "self.ready(machine) or ", "", "W6 keeps nodes", 135
    ),
    "repair has no daily limit": Mutant(repair.no_repair, "len(ledger.repairs) >= limit", "False", "", 245),
    "repair counts time that wasn't observed": Mutant(
        repair.next_repairs, "<= GAP_SECONDS", ">= 0", "W6 observed", 35
    ),
    "repair deletes local volumes": Mutant(
        Place.keeps_data, "self.protects and", "False and", "W6 keeps data", 155
    ),
    # What users are told
    "the preview promises a stop for every pod": Mutant(
        workload_summary.summarize, "pod.serves is not None", "True", "W2", 132
    ),
    "the preview promises a stop in every zone": Mutant(
        impact._outcome, "if others else", "if False else", "W2", 526
    ),
    "the status leaves out unready nodes": Mutant(status_probes.overdue, "in zone.unready", "in ()", "W4", 5),
}
