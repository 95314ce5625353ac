"""What the planner remembers from one round to the next. The agent keeps it in the API, so a new leader continues with it.

Times are in seconds since 1970. It is parsed leniently: a damaged entry is forgotten, and never stops the pools.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple, Self

from ha_masters.node.contract.fields import Reported, canonical


class Workload(NamedTuple):
    """The controller of a pod. `known_as` is the name that users know: that of the Deployment, for a ReplicaSet."""

    namespace: str
    kind: str
    name: str
    known_as: str

    def __str__(self) -> str:
        return f"{self.namespace}/{self.known_as}"


@dataclass(frozen=True)
class Wait:
    """Workloads that are evicted from a node of `group`, with their number of ready pods before that.

    `template` is the one that the rollout was heading for. The deadline counts from `since`.
    """

    group: str
    template: str
    since: int
    ready: Mapping[Workload, int]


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
    - `replaced`: repaired machines whose successor hasn't been Ready yet, each with the machines that its group had when the
      repair began. Every other machine of that group is a successor.
    """

    waits: Mapping[str, Wait] = field(default_factory=dict)
    stranded: Mapping[str, int] = field(default_factory=dict)
    unready: Mapping[str, int] = field(default_factory=dict)
    repairing: str = ""
    repairs: tuple[int, ...] = ()
    outage: int = 0
    outages: Mapping[str, int] = field(default_factory=dict)
    replaced: Mapping[str, tuple[str, ...]] = field(default_factory=dict)

    def to_json(self) -> str:
        waits = [
            {
                "node": node,
                "group": wait.group,
                "template": wait.template,
                "since": wait.since,
                "workloads": [{"id": list(each), "ready": ready} for each, ready in wait.ready.items()],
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
        )


def _times(said: Reported, key: str) -> dict[str, int]:
    return {each.text("name"): since for each in said.objects(key) if (since := each.number("since"))}


def _wait(said: Reported) -> Wait:
    ready = {
        Workload(*each.texts("id")): each.number("ready")
        for each in said.objects("workloads")
        if len(each.texts("id")) == len(Workload._fields)
    }
    return Wait(said.text("group"), said.text("template"), said.number("since"), ready)
