"""What the planner remembers from one round to the next. The agent keeps it in the API, so a new leader continues with it.

Times are in seconds since 1970. It is parsed leniently: a damaged entry is forgotten, and never stops the pools.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple, Self

from ha_masters.node.contract.fields import Reported, canonical

_ID: Final = 4
"""Fields of a workload in its `id`. Agents of 0.3.0 forget an entry with another number."""


class Workload(NamedTuple):
    """The controller of a pod. `known_as` is the name that users know: that of the Deployment, for a ReplicaSet.
    `api_version` is empty for Kubernetes' own kinds that count their ready pods.
    """

    namespace: str
    kind: str
    name: str
    known_as: str
    api_version: str = ""

    def __str__(self) -> str:
        return f"{self.namespace}/{self.known_as}"


@dataclass(frozen=True)
class Wait:
    """Workloads that are evicted from a node of `group`, with their number of ready pods before that.

    `template` is the one that the rollout was heading for. `former` is that of the drained node. The deadline counts
    from `since`.
    """

    group: str
    template: str
    since: int
    ready: Mapping[Workload, int]
    former: str = ""


@dataclass(frozen=True)
class Ledger:
    """The planner's memory.

    - `waits`: by the name of the drained node, which may be gone.
    - `stranded`: since when a rollout has pods without a place, by the template that it is heading for.
    - `unready`: since when a machine has had no Ready node, by name.
    - `repairing`: the machine that is being replaced because of that, or empty.
    - `repairs`: when the repairs of the last day began.
    - `outage`: when many nodes of the cluster were last unready at once.
    - `outages`: the same for single pools and zones, by `pool NAME` or `zone NAME`.
    - `replaced`: repaired machines whose successor hasn't been Ready yet, each with the nodes that its group had when the
      repair began. Every other machine of that group is a successor.
    - `held`: workloads that have no other node, by their node, with the number of pods that they want.
    - `vacated`: groups that have lost a node to a rollout, and don't have their size again yet.
    - `observed`: when `unready` was last confirmed.
    """

    waits: Mapping[str, Wait] = field(default_factory=dict)
    stranded: Mapping[str, int] = field(default_factory=dict)
    unready: Mapping[str, int] = field(default_factory=dict)
    repairing: str = ""
    repairs: tuple[int, ...] = ()
    outage: int = 0
    outages: Mapping[str, int] = field(default_factory=dict)
    replaced: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    held: Mapping[str, Mapping[Workload, int]] = field(default_factory=dict)
    vacated: tuple[str, ...] = ()
    observed: int = 0

    def to_json(self) -> str:
        waits = [
            {
                "node": node,
                "group": wait.group,
                "template": wait.template,
                "since": wait.since,
                "former": wait.former,
                "workloads": _of_counts(wait.ready),
            }
            for node, wait in self.waits.items()
        ]
        return canonical(
            {
                "waits": waits,
                "stranded": [{"name": name, "since": since} for name, since in self.stranded.items()],
                "unready": [{"name": name, "since": since} for name, since in self.unready.items()],
                "repairing": self.repairing,
                "repairs": self.repairs,
                "outage": self.outage,
                "outages": [{"name": name, "since": since} for name, since in self.outages.items()],
                "replaced": [{"name": name, "group": group} for name, group in self.replaced.items()],
                "held": [{"node": node, "workloads": _of_counts(each)} for node, each in self.held.items()],
                "vacated": self.vacated,
                "observed": self.observed,
            }
        )

    @classmethod
    def parse(cls, text: str) -> Self:
        try:
            said = Reported(json.loads(text))
        except ValueError:
            return cls()
        return cls(
            {each.text("node"): _wait(each) for each in said.objects("waits")},
            _times(said, "stranded"),
            _times(said, "unready"),
            said.text("repairing"),
            said.numbers("repairs"),
            said.number("outage"),
            _times(said, "outages"),
            {each.text("name"): each.texts("group") for each in said.objects("replaced")},
            {each.text("node"): _counts(each) for each in said.objects("held")},
            said.texts("vacated"),
            said.number("observed"),
        )


def _times(said: Reported, key: str) -> dict[str, int]:
    return {each.text("name"): since for each in said.objects(key) if (since := each.number("since"))}


def _wait(said: Reported) -> Wait:
    return Wait(
        said.text("group"), said.text("template"), said.number("since"), _counts(said), said.text("former")
    )


def _of_counts(counts: Mapping[Workload, int]) -> list[dict[str, object]]:
    return [{"id": each[:_ID], "apiVersion": each.api_version, "ready": n} for each, n in counts.items()]


def _counts(said: Reported) -> dict[Workload, int]:
    return {
        Workload._make((*each.texts("id"), each.text("apiVersion"))): each.number("ready")
        for each in said.objects("workloads")
        if len(each.texts("id")) == _ID
    }
