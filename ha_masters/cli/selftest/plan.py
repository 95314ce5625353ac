"""What a self-test creates: the config of each step, and its cost. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from ha_masters.checks.prices.bill import bill
from ha_masters.checks.prices.table import HOURS, prices
from ha_masters.checks.prices.things import of_config
from ha_masters.config import StackConfig, parse
from ha_masters.config.builds import Accepted
from ha_masters.config.load import NAMESPACE
from ha_masters.config.section import decoded
from ha_masters.wording import listed

PREFIX: Final = "selftest-"
POOL: Final = "web"
RESTORE: Final = "Restore a snapshot"
VOLUME_GB: Final = 10
_WORKER_DISK_GB: Final = 30

OWN_SETTINGS: Final = ("artifacts", "kubernetesVersion", "labels", "masters", "security", "storage")
"""What the operator may set. Other settings could name an existing cluster's address, DNS record, network or backups."""


@dataclass(frozen=True, slots=True)
class Step:
    """One `pulumi up`. `settings` are the `ha-masters:` keys, without their namespace. It `replaces` the workers, or
    without any the masters.
    """

    title: str
    settings: Mapping[str, Any]
    flags: tuple[str, ...] = ()
    replaces: bool = False

    @property
    def nodes(self) -> int:
        return len(self.settings["replicas"]) + sum(
            int(pool["size"]) for pool in self.settings.get("pools", ())
        )


@dataclass(frozen=True, slots=True)
class Plan:
    """`zones` has one for each of three masters. `given` are the operator's keys, with their namespaces. The last two
    fields adapt it to organization policies.
    """

    name: str
    project: str
    region: str
    zones: Sequence[str]
    networks: Sequence[str]
    given: Mapping[str, Any] = field(default_factory=dict)
    always_balanced: bool = False
    regional: bool = False

    def steps(self) -> list[Step]:
        """Returns all but the restore. At most three VMs exist at a time, which fits a new project's quota."""
        one, three = self._settings(1), self._settings(3)
        turns = [f"**::{each['name']}-{each['zone'].rpartition('-')[2]}-turn" for each in three["replicas"]]
        replace = tuple(word for turn in turns for word in ("--replace", turn))
        last = one | self._pool("2")
        return [
            Step("Create one master", one),
            Step("Grow to three masters", three),
            Step("Replace each master's VM", three, replace, replaces=True),
            Step("Shrink to one master", one),
            Step("Add a node pool with a workload", one | self._pool("1")),
            Step("Replace the worker", last, replaces=True),
            Step(
                "Add a LoadBalancer Service and a volume",
                last | {"cloudController": "services", "persistentDisks": True},
            ),
        ]

    def restore(self, snapshot: str, cluster_id: str) -> Step:
        last = self.steps()[-1].settings
        etcd = {**last["etcd"], "restoreFrom": snapshot, "restoreOverQuorum": cluster_id}
        return Step(RESTORE, {**last, "etcd": etcd})

    def stack_config(self, step: Step) -> dict[str, Any]:
        ours = {f"{NAMESPACE}:{key}": value for key, value in step.settings.items()}
        return {**self.given, "gcp:project": self.project, "gcp:region": self.region, **ours}

    def parsed(self, step: Step) -> StackConfig:
        """Raises ConfigErrors."""
        new = Accepted(newest_image=lambda family: family)  # The family stands for its newest image.
        return parse(step.settings, region=self.region, project=self.project, accepted=new)

    def cost(self) -> str:
        """Describes the hourly list price of the most expensive step. Raises ConfigErrors."""
        table = prices(self.region)
        bills = [bill(of_config(self.parsed(step)), table) for step in self.steps()]
        if not table.figures:
            return f"The cost is unknown: the price table of {table.date} doesn't cover {self.region}."
        most = max(bills, key=lambda each: each.usd)
        excluded = listed([*most.unknown, "traffic", "storage"])
        hourly = most.usd / HOURS
        return f"At its largest it costs {hourly:.2f} USD an hour by the list prices of {table.date}, plus {excluded}."

    def _settings(self, masters: int) -> dict[str, Any]:
        own = {
            key.partition(":")[2]: value
            for key, value in self.given.items()
            if key.startswith(f"{NAMESPACE}:")
        }
        if self.regional:
            storage = decoded(own.get("storage"))
            own["storage"] = {**(storage if isinstance(storage, Mapping) else {}), "location": "region"}
        balancer = {"loadBalancer": "always"} if self.always_balanced else {}
        return {
            **own,
            "clusterName": self.name,
            "replicas": [{"name": f"m{at}", "zone": zone} for at, zone in enumerate(self.zones[:masters], 1)],
            "api": {"authorizedNetworks": list(self.networks), "protectAddress": False, **balancer},
            "etcd": {"dataDiskProtection": "none", "backup": {"interval": "5m"}},
        }

    def _pool(self, generation: str) -> dict[str, Any]:
        """Another label gives another instance template, and so replaces the worker."""
        pool = {"name": POOL, "zones": [self.zones[0]], "size": 1, "labels": {"generation": generation}}
        masters = self.parsed(Step("", self._settings(1))).masters
        disk = max(_WORKER_DISK_GB, masters.boot_disk_size_gb)
        return {"pools": [{**pool, "machineType": masters.machine_type, "bootDiskSizeGb": disk}]}


def foreign_keys(given: Mapping[str, Any]) -> list[str]:
    """Returns the operator's keys that a self-test doesn't accept."""
    allowed = {f"{NAMESPACE}:{key}" for key in OWN_SETTINGS}
    provider = {key for key in given if str(key).startswith("gcp:")} - {"gcp:project", "gcp:region"}
    return sorted(map(str, given.keys() - allowed - provider))
