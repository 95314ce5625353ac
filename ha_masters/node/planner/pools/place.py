"""One zone of a pool: which machines exist, which have to go, and which may go now."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Final

from ha_masters.node.contract.pools import Pool, Pools, PoolZone, same_template
from ha_masters.node.planner.pools.ledger import Wait
from ha_masters.node.planner.pools.seen import EXHAUSTED, Group, Machine, Seen

MOST_DRAINS: Final = 20
"""The number of nodes that are drained at once, however large the pool's limits are. Each costs a list of pods a round."""


@dataclass(frozen=True)
class Place:
    """The present state of a pool in one zone."""

    pool: Pool
    zone: PoolZone
    group: Group
    seen: Seen

    @cached_property
    def live(self) -> list[Machine]:
        """Machines that the group doesn't already delete."""
        return [machine for machine in self.group.machines if not machine.leaves]

    @property
    def between(self) -> bool:
        """Whether the group's template isn't the requested one, because an update was interrupted."""
        return self.zone.ceiling > 0 and not same_template(self.group.template, self.pool.template)

    @cached_property
    def old(self) -> list[Machine]:
        """Machines of another template. If a machine's template isn't known, it doesn't count as old."""
        return [each for each in self.live if each.template not in self._fitting]

    @cached_property
    def current(self) -> list[Machine]:
        return [each for each in self.live if each.template in self._fitting and not self.broken(each)]

    @cached_property
    def _fitting(self) -> set[str]:
        return self._like([self.pool.template, "", *([self.group.template] if self.between else [])])

    def _like(self, templates: list[str]) -> set[str]:
        """Returns those templates of the machines that have the same content as one of these."""
        theirs = {machine.template for machine in self.group.machines}
        return {each for each in theirs if any(same_template(each, one) for one in templates)}

    @cached_property
    def nodes_of_none(self) -> list[str]:
        """Nodes whose machines are gone. The agent's registrar deletes them, while there are pools."""
        others = self.seen.nodes.keys() - {machine.name for machine in self.group.machines}
        return sorted(name for name in others if name.startswith(self.zone.group) and self.zone.has(name))

    def ready(self, machine: Machine) -> bool:
        node = self.seen.nodes.get(machine.name)
        return machine.runs and node is not None and node.ready

    def usable(self, machine: Machine) -> bool:
        """Returns whether pods can be scheduled on the machine."""
        return self.ready(machine) and not machine.leaves and not self.seen.nodes[machine.name].cordoned

    @cached_property
    def usables(self) -> int:
        return sum(map(self.usable, self.live))

    def draining(self, machine: Machine) -> bool:
        node = self.seen.nodes.get(machine.name)
        return node is not None and node.draining_since is not None

    def broken(self, machine: Machine) -> bool:
        """Returns whether the machine is being replaced by a repair."""
        return machine.name == self.seen.ledger.repairing

    @property
    def protects(self) -> bool:
        """Whether the zone protects workloads. One that is removed doesn't, because the user asked for that."""
        return self.pool.protect_workloads and self.zone.ceiling > 0

    def protected(self, machine: Machine) -> bool:
        """Returns whether the machine is replaced, and its workloads must run elsewhere afterwards."""
        return self.protects and self.outdated(machine) and not self.broken(machine)

    def outdated(self, machine: Machine) -> bool:
        return machine.template not in self._fitting

    def keeps_data(self, machine: Machine) -> bool:
        """Returns whether the machine has a local volume that neither a rollout nor a repair may delete."""
        return self.protects and machine.name in self.seen.claims

    def abandoned(self, wait: Wait) -> bool:
        """Returns whether the wait belongs to a rollout that has been reverted or changed since."""
        return not same_template(wait.template, self.pool.template)

    def suspect(self, machine: Machine) -> bool:
        """Returns whether an abandoned rollout created the machine, and its workloads haven't recovered."""
        return machine.template in self._suspects

    @cached_property
    def _suspects(self) -> set[str]:
        return self._like([wait.template for wait in self.seen.ledger.waits.values() if self.abandoned(wait)])

    @cached_property
    def ranked(self) -> list[Machine]:
        """All machines in the order in which they would go: a broken one, old ones, then current ones. Among the latter two,
        those that aren't Ready come first, then those that are being drained, suspects, those without local volumes,
        cordoned ones, and those with the fewest pods. A node with a local volume never takes over from one that is being
        drained, because it may be NotReady for a moment only.
        """
        old = [each for each in self.old if not self.broken(each)]
        return [*filter(self.broken, self.live), *self._sorted(old), *self._sorted(self.current)]

    def _sorted(self, machines: Iterable[Machine]) -> list[Machine]:
        return sorted(machines, key=self._order)

    @cached_property
    def _has_drain(self) -> bool:
        return any(map(self.draining, self.live))

    def _order(self, machine: Machine) -> tuple[bool | int | str, ...]:
        unread = machine.name in self.seen.nodes and not self.seen.knows_pods(machine.name)
        return (
            self.ready(machine) or (self.keeps_data(machine) and self._has_drain),
            not self.draining(machine),
            not self.suspect(machine),
            machine.name in self.seen.claims or unread,  # A node that wasn't read may have one too.
            self.usable(machine),
            not self.seen.knows_pods(machine.name),
            sum(not pod.kept for pod in self.seen.on(machine.name)),
            machine.name,
        )

    @cached_property
    def leaving(self) -> list[Machine]:
        """Machines that have to go: all but as many current ones as the zone may have."""
        many = len(self.live) - min(len(self.current), self.zone.ceiling)
        return self.ranked[:many] if many else []

    @cached_property
    def drains(self) -> list[Machine]:
        """Machines that have to go, and whose drain has begun."""
        return [machine for machine in self.leaving if self.draining(machine)]

    @property
    def at_once(self) -> int:
        return min(MOST_DRAINS, self.pool.max_surge + self.pool.max_unavailable)

    @property
    def short(self) -> bool:
        """Whether fewer machines are usable than the zone's size."""
        return self.usables < self.zone.size

    @property
    def no_capacity(self) -> str:
        """Google's error, if it fails to create machines only because the zone is out of capacity."""
        problems = {machine.problem for machine in self.live if machine.problem}
        return min(problems) if problems and all(EXHAUSTED in each for each in problems) else ""

    @property
    def reclaimed(self) -> bool:
        """Whether the zone had its machines, and Google has no capacity to recreate them, as happens with Spot VMs."""
        return bool(self.no_capacity) and all(each.action != "CREATING" for each in self.live if each.problem)

    @property
    def scaled(self) -> bool:
        """Whether the zone has a number of machines that the autoscaler may choose, all of the requested template."""
        return self.zone.most is not None and not self.leaving and self.usables >= self.zone.size

    @property
    def replaced(self) -> bool:
        """Whether evicted pods can get their new nodes while the drained ones still exist."""
        return self.usables >= self.zone.size and (self.zone.most is None or len(self.live) < self.zone.most)

    @cached_property
    def changing(self) -> bool:
        """Whether machines are being created or deleted, so that Pending pods may still get a node."""
        return (
            len(self.live) < max(self.zone.size, len(self.group.machines))
            or not all(map(self.ready, self.current))
            or bool(self.nodes_of_none)
        )

    def may_go(self, machine: Machine, before: int = 0) -> bool:
        """Returns whether the zone has enough usable machines without this one, and without `before` others. An unusable
        machine may always go.
        """
        return not self.usable(machine) or self.usables - before > self.zone.size - self.pool.max_unavailable


def places_of(asked: Pools, seen: Seen) -> list[Place]:
    """Returns the zones whose groups are known."""
    return [
        Place(pool, zone, seen.groups[zone.group], seen)
        for pool in asked.pools
        for zone in pool.zones
        if zone.group in seen.groups and zone.group not in seen.unseen
    ]


def unknown_places(asked: Pools, seen: Seen) -> list[Place]:
    """Returns the other zones, without machines: they will get nodes, but none of theirs can be counted on now."""
    return [
        Place(pool, zone, Group(pool.template), seen)
        for pool in asked.pools
        for zone in pool.zones
        if zone.group not in seen.groups or zone.group in seen.unseen
    ]
