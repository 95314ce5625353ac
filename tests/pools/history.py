"""Runs the history of one seed: a cluster, events, the end of all faults, and what a user does until the pools settle."""

from __future__ import annotations

from dataclasses import replace
from random import Random

from tests.pools import events, generate, reports
from tests.pools.keeper import Keeper, connected
from tests.pools.referee import LONGEST_PAUSE, BrokenError, Referee, protected, require
from tests.pools.world import NEVER, World

SHOWN = 60
"""Lines of a failed history. The keeper's earliest requests are left out first."""

SILENT_SECONDS, ENDLESS_SECONDS = 1200, 4 * 3600
"""How long the pools may be unsettled without a step or a finding, and how long they may be busy."""


class History:
    def __init__(self, seed):
        self.seed, self.random, self.world = seed, Random(seed), World()  # noqa: S311
        self.theme = self.random.choice(list(events.THEMES.values()))
        generate.cluster(self.world, self.random, large=self.random.random() < self.theme.large)
        self.referee = Referee(self.world)
        self.keeper = Keeper(self.world, self.referee, balanced=self.random.random() < 0.1)
        self.configs, self.snapshots, self.shrunk = [self.world.pools], [], set()
        self.rounds, self._changed = 0, self.world.now

    def run(self):
        """Returns the broken invariant, or None."""
        try:
            with connected():
                self._events()
                self._settle()
        except BrokenError as error:
            return error
        return None

    def report(self, error):
        story, surplus = [], len(self.world.story) - SHOWN
        for line in self.world.story:
            if surplus > 0 and " s      " in line:
                surplus -= 1
            else:
                story.append(line)
        return "\n".join([f"seed {self.seed}: {error}", *story])

    def edit(self, *pools):
        world, before = self.world, self.world.pools
        changed = [pool for pool in pools if pool != before.get(pool.name)]
        for pool in changed:
            world.tell(f"edit: {generate.describe(pool)}")
        world.request(before | {pool.name: pool for pool in pools})
        self.configs.append(world.pools)
        self.referee.edited({pool.name for pool in changed})
        reports.check_preview(world, self.referee, self.keeper, before)

    def return_to(self, config):
        """A pool that the config lacks stays with size 0, as in the bucket."""
        emptied = {pool.name: pool for pool in self.world.asked.emptied().pools}
        self.edit(*(emptied | config).values())

    def _events(self):
        """An event follows after some time, or right after the keeper's next request, where races are."""
        world, random = self.world, self.random
        first, later, pauses, _ = self.theme
        kinds = random.sample(later, random.randint(1, 4))
        for event in (random.choice(first), *random.choices(kinds, k=random.randint(1, 4))):
            self.snapshots.append((world.now - world.began, world.snapshot()))
            event(self)
            world.advance(0)
            self._changed, end = world.now, world.now + random.choice(pauses)
            racing = random.choice(["cordon", "cordon", "evict", "delete", *[None] * 5])
            while world.now < end:
                told = len(world.story)
                self._round(end)
                if racing and any(f" {racing} " in line for line in world.story[told:]):
                    break

    def _settle(self):
        """Waiting, a revert and an override each settle the pools, unless the world has a reason against it."""
        world = self.world
        world.tell("all faults end")
        world.faults.clear()
        world.advance(0)
        if self._rest():
            return
        self._require_cause(self._unready() or self._blocked() or self._never_joins())
        self.return_to(self.configs[0])
        if self._rest():
            return
        self._require_cause(self._blocked())
        world.tell("all budgets are deleted")
        for app in world.apps.values():
            app.budget = None
        self.edit(*(replace(pool, protect_workloads=False) for pool in world.pools.values()))
        self._require_cause(self._rest())

    def _require_cause(self, cause):
        zones = [
            f"{z.pool} in {z.zone}: {z.stuck or z.doing}" for z in self.keeper.view.zones if not z.settled
        ]
        require(cause, "settles", "; ".join(zones))

    def _unready(self):
        world = self.world
        return any(protected(app) and world.ready(name) < app.replicas for name, app in world.apps.items())

    def _never_joins(self):
        return any(not self.world.kind(name).joins for name in self.world.vms)

    def _blocked(self):
        """Returns whether something remains that only the workloads' owners can resolve."""
        world = self.world
        return (
            world.is_overcommitted()
            or any(world.is_old(name) and world.has_data(name) for name in world.vms)
            or any(
                not pod.node or (world.is_old(pod.node) and not world.has_place(pod)) for pod in world.pods()
            )
            or any(
                app.budget is not None and world.ready(name) <= app.replicas - app.budget
                for name, app in world.apps.items()
            )
            or any(
                app.kind == "Queue" and not app.scalable and name in self.shrunk
                for name, app in world.apps.items()
            )
        )

    def _rest(self):
        """Runs until the pools are settled (True), or nothing changes any more and the status has a finding (False)."""
        world = self.world
        began = self._changed = world.now
        while True:
            quiet, still = world.now - self._changed, world.next_change() == NEVER
            acted = self._round(NEVER)
            if not acted and reports.is_settled(self.keeper.view):
                return True
            if not acted and still and quiet > LONGEST_PAUSE and reports.findings(self.keeper.view):
                return False
            require(
                quiet < SILENT_SECONDS, "W4 reports what is stuck", [z.doing for z in self.keeper.view.zones]
            )
            require(world.now - began < ENDLESS_SECONDS, "settles", "the keeper never rests")

    def _round(self, end):
        """Does a round, and moves the clock to the next moment at which another could differ."""
        world = self.world
        self.rounds += 1
        self.referee.observe()
        acted = self.keeper.round()
        if acted:
            self._changed, pause = world.now, 5
        else:
            reports.check_status(world, self.referee, self.keeper.view)
            pause = 30 if world.now - self._changed < 30 else LONGEST_PAUSE
            if (change := world.next_change()) <= min(end, world.now + pause):
                self._changed, pause = change, change - world.now
        world.advance(min(pause, end - world.now))
        return acted
