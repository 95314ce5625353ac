"""`desired/pools.json`, kind `Pools`: the requested pools of workers. Each has one managed instance group in each of its
zones.

Pulumi writes the object, and every master's agent reads it in each round. Without it there are no pools.

    {"apiVersion": "ha-masters/v1", "kind": "Pools", "cluster": "dev", "project": "p",
     "serviceAccount": "dev-workers@p.iam.gserviceaccount.com",
     "pools": [{"name": "web", "template": "https://…/regions/europe-west1/instanceTemplates/dev-web-0f0f0f0f",
                "maxSurge": 1, "maxUnavailable": 0, "drainTimeoutSeconds": 600,
                "zones": [{"zone": "europe-west1-b", "group": "dev-web-b", "size": 3}]}]}

If a zone also has `"max": 9`, the autoscaler chooses the number of its machines, from `size` to `max`.

A pool has `"protectWorkloads": false` and `"repairAfterSeconds"` only if they differ from their defaults, because the agent
of release 0.2.0 rejects fields that it doesn't know.

When a pool or a zone is removed from the config, it stays in the object with size 0 while its group exists, because its
kubelets must be able to sign in until the last pod is gone.
"""

from __future__ import annotations

import hashlib
import re
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, Final, Self

from ha_masters.node.contract.fields import Fields, FormatError, check_distinct, check_name, decode, encode

_POOL_NAME = re.compile(r"[a-z]([-a-z0-9]{0,8}[a-z0-9])?")
MACHINE: Final = "[a-z0-9]{4}"
"""What a group appends to its base instance name, after a dash:
https://cloud.google.com/compute/docs/instance-groups/working-with-managed-instances.
"""


CONTENT_DIGITS: Final = 8
"""How many digits of the content's digest are in a template's name. So a template with other content has another name, and
can be created before the old one is deleted.
"""


REPAIR_AFTER_SECONDS: Final = 600


def group_name(cluster: str, pool: str, zone: str) -> str:
    """Returns the name of the group, which is also the base name of its machines: `dev`, `web` and `europe-west1-b` give
    `dev-web-b`.
    """
    return f"{cluster}-{pool}-{zone.rpartition('-')[2]}"


def template_name(by_content: str, recorded: str) -> str:
    """Returns a name for a template. `by_content` is the name that follows from its content, and `recorded` is the name in
    the state, or empty.

    If both have the same content, the recorded name stays. Otherwise the new name also depends on the recorded one, so it is
    never the name of an earlier template. That matters when an interrupted change is reverted: the template that it replaced
    may still exist.
    """
    if not recorded or same_template(by_content, recorded):
        return recorded or by_content
    return f"{by_content}-{hashlib.sha256(recorded.encode()).hexdigest()[:4]}"


def same_template(one: str, other: str) -> bool:
    """Returns whether two names of templates, or references to them, have the same content. Hosts in references don't
    matter.
    """
    return _content(one) == _content(other)


@lru_cache(maxsize=256)
def _content(reference: str) -> str:
    found = re.fullmatch(rf"(.*-[0-9a-f]{{{CONTENT_DIGITS}}})-[0-9a-f]{{4}}", reference)
    return (found[1] if found else reference)[max(0, reference.find("projects/")) :]


@dataclass(frozen=True)
class PoolZone:
    """One zone of a pool. `group` is the name of its managed instance group, and `size` the number of machines. If `most` is
    set, the autoscaler chooses a number from `size` to `most`.
    """

    zone: str
    group: str
    size: int
    most: int | None = None

    def __post_init__(self) -> None:
        check_name("Pools.pools[].zones[].zone", self.zone)
        check_name(f"Pools.pools[].zones[{self.zone}].group", self.group)
        if self.size < 0:
            raise FormatError(f"Pools.pools[].zones[{self.zone}].size is {self.size}; expected zero or more")
        if self.most is not None and self.most < max(1, self.size):
            raise FormatError(
                f"Pools.pools[].zones[{self.zone}].max is {self.most}; expected {max(1, self.size)} or more"
            )

    @property
    def ceiling(self) -> int:
        """The maximum number of machines. Surplus ones are drained and deleted."""
        return self.size if self.most is None else self.most

    def has(self, machine: str) -> bool:
        """Returns whether the name is that of a machine of this group."""
        base, dash, rest = machine.rpartition("-")
        return bool(dash) and base == self.group and re.fullmatch(MACHINE, rest) is not None


@dataclass(frozen=True)
class Pool:
    """Machines of one kind. `template` is the self link of their regional instance template. It may only be empty if no
    machine is wanted. `max_surge` and `max_unavailable` apply to each zone separately.

    - `protect_workloads`: a rollout stops if workloads have no other node, or don't become ready again.
    - `repair_after_seconds`: a node of a fixed-size zone is replaced after being NotReady for this long. 0 turns that off.
    """

    name: str
    zones: tuple[PoolZone, ...]
    template: str
    max_surge: int
    max_unavailable: int
    drain_timeout_seconds: int
    protect_workloads: bool = True
    repair_after_seconds: int = REPAIR_AFTER_SECONDS

    def __post_init__(self) -> None:
        where = f"Pools.pools[{self.name}]"
        if not _POOL_NAME.fullmatch(self.name):
            raise FormatError(
                f"Pools.pools[].name is {self.name!r}; use lower-case letters, digits and dashes, a letter first, "
                "10 at most"
            )
        if not self.zones:
            raise FormatError(f"{where}.zones is []; list at least one zone, or remove the pool")
        check_distinct(f"{where}.zones[].zone", [each.zone for each in self.zones])
        if not self.template and any(each.ceiling for each in self.zones):
            raise FormatError(f"{where}.template is ''; expected the name of an instance template")
        if self.max_surge < 0 or self.max_unavailable < 0 or not self.max_surge + self.max_unavailable:
            raise FormatError(
                f"{where} has maxSurge {self.max_surge} and maxUnavailable {self.max_unavailable}; one of them must "
                "be 1 or more, or no machine could ever be replaced"
            )
        if self.drain_timeout_seconds < 1:
            raise FormatError(
                f"{where}.drainTimeoutSeconds is {self.drain_timeout_seconds}; expected 1 or more"
            )
        if self.repair_after_seconds < 0:
            raise FormatError(
                f"{where}.repairAfterSeconds is {self.repair_after_seconds}; expected zero or more"
            )
        object.__setattr__(self, "zones", tuple(sorted(self.zones, key=lambda each: each.zone)))

    def to_fields(self) -> dict[str, Any]:
        repair = self.repair_after_seconds
        return {
            "name": self.name,
            "template": self.template,
            "maxSurge": self.max_surge,
            "maxUnavailable": self.max_unavailable,
            "drainTimeoutSeconds": self.drain_timeout_seconds,
            "zones": [
                {"zone": each.zone, "group": each.group, "size": each.size}
                | ({} if each.most is None else {"max": each.most})
                for each in self.zones
            ],
            **({} if self.protect_workloads else {"protectWorkloads": False}),
            **({} if repair == REPAIR_AFTER_SECONDS else {"repairAfterSeconds": repair}),
        }

    @classmethod
    def read(cls, fields: Fields) -> Self:
        zones = []
        for item in fields.objects("zones"):
            most = item.number("max") if item.has("max") else None
            zones.append(PoolZone(item.text("zone"), item.text("group"), item.number("size"), most))
            item.close()
        pool = cls(
            fields.text("name"),
            tuple(zones),
            fields.text("template"),
            fields.number("maxSurge"),
            fields.number("maxUnavailable"),
            fields.number("drainTimeoutSeconds"),
            fields.flag("protectWorkloads") if fields.has("protectWorkloads") else True,
            fields.number("repairAfterSeconds") if fields.has("repairAfterSeconds") else REPAIR_AFTER_SECONDS,
        )
        fields.close()
        return pool


@dataclass(frozen=True)
class Pools:
    """All pools of a cluster, and the service account of their machines. `pools` may be empty."""

    cluster: str
    project: str
    service_account: str
    pools: tuple[Pool, ...]

    def __post_init__(self) -> None:
        check_name("Pools.cluster", self.cluster)
        if not self.project:
            raise FormatError("Pools.project is ''; expected the id of the project that the machines are in")
        if "@" not in self.service_account:
            raise FormatError(
                f"Pools.serviceAccount is {self.service_account!r}; expected the email of the workers' account"
            )
        check_distinct("Pools.pools[].name", [pool.name for pool in self.pools])
        check_distinct(
            "Pools.pools[].zones[].group", [zone.group for pool in self.pools for zone in pool.zones]
        )
        object.__setattr__(self, "pools", tuple(sorted(self.pools, key=lambda pool: pool.name)))

    @property
    def size(self) -> int:
        """The maximum number of workers, in all pools and zones."""
        return sum(zone.ceiling for pool in self.pools for zone in pool.zones)

    def emptied(self) -> Self:
        """Returns the same pools with size 0."""
        return replace(
            self,
            pools=tuple(
                replace(pool, zones=tuple(replace(zone, size=0, most=None) for zone in pool.zones))
                for pool in self.pools
            ),
        )

    def to_json(self) -> str:
        fields = {
            "cluster": self.cluster,
            "project": self.project,
            "serviceAccount": self.service_account,
            "pools": [pool.to_fields() for pool in self.pools],
        }
        return encode("Pools", fields)

    @classmethod
    def parse(cls, text: str | bytes) -> Self:
        fields = decode(text, "Pools")
        pools = cls(
            fields.text("cluster"),
            fields.text("project"),
            fields.text("serviceAccount"),
            tuple(Pool.read(item) for item in fields.objects("pools")),
        )
        fields.close()
        return pools
