"""The real pool keeper and its clients, on a `Cluster` in virtual time."""

from __future__ import annotations

from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import patch
from urllib.parse import urlencode

from ha_masters.node.agent.kubernetes.apiserver_client import ApiserverClient
from ha_masters.node.agent.workers import pool_keeper
from ha_masters.node.contract.pools import Pool, Pools, PoolZone
from ha_masters.node.host.managed_groups import ManagedGroups
from tests.node.agent.workers.cluster import Cluster
from tests.node.agent.workers.cluster_api import Api

TIMEOUT = 120


class Client(ApiserverClient):
    def __init__(self, api):
        self._api, self.one_connection, self._resources = api, nullcontext, {}

    def _call(self, method, path, body=None, kind="", accept=""):
        return self._api.serve(method, path, body, accept)


class Rollout:
    """Begins with the pool `web`, whose machines are Ready and of the template `old`. `forgetful`: each round has a new
    keeper, as after a restart or a change of leader.
    """

    def __init__(self, size, *, zones="b", most=None, old=None, forgetful=False, **settings):
        self.cluster, self.pools, self.forgetful = Cluster(), {}, forgetful
        self.api = Api(self.cluster)
        self.add("web", size, self.cluster.template("old", **(old or {})), zones, most, **settings)
        self.old = sorted(self.cluster.nodes)
        self.keeper = self._keeper()

    def add(self, name, size, template, zones="b", most=None, **settings):
        places = tuple(PoolZone(f"europe-west1-{each}", f"dev-{name}-{each}", size, most) for each in zones)
        self.pools[name] = replace(Pool(name, places, template, 1, 0, TIMEOUT), **settings)
        for place in places:
            self.cluster.groups[place.group] = template
            for number in range(size):
                self.cluster.create(place.group, f"{place.group}-{number:04}", running=True)
        self.cluster.advance(0)

    def change(self, template="", kind=None, *, size=None, **settings):
        """Changes `web`. `kind` defines the template, if it is new."""
        pool = self.pools["web"]
        if kind is not None:
            self.cluster.template(template, **kind)
        link = f"{pool.template.rpartition('/')[0]}/{template}" if template else pool.template
        zones = pool.zones if size is None else tuple(replace(each, size=size) for each in pool.zones)
        self.pools["web"] = replace(pool, template=link, zones=zones, **settings)
        self.cluster.groups |= {each.group: link for each in zones}

    @property
    def asked(self):
        return Pools("dev", "p", "dev-workers@p.iam.gserviceaccount.com", tuple(self.pools.values()))

    @property
    def zone(self):
        return self.keeper.view.zone("web", "europe-west1-b")

    @property
    def settled(self):
        return not self.keeper.view.problem and all(zone.settled for zone in self.keeper.view.zones)

    def run(self, seconds, *, until_settled=False):
        """Returns the virtual seconds that have passed. The pauses between rounds are the agent's."""
        began = self.cluster.now
        ready = patch.object(pool_keeper.LocalHost, "apiserver_ready", lambda *_: True)
        with ready, patch.object(pool_keeper, "ApiserverClient", lambda *_: Client(self.api)):
            while self.cluster.now - began < seconds:
                self.keeper = self._keeper() if self.forgetful else self.keeper
                busy = self.keeper.tick(self.cluster.now, self.cluster.now)
                if until_settled and self.settled:
                    break
                self.cluster.advance(pool_keeper.BUSY_SECONDS if busy else pool_keeper.IDLE_SECONDS)
        return self.cluster.now - began

    def finish(self):
        seconds = self.run(3600, until_settled=True)
        assert self.settled, self.keeper.view
        return seconds

    def _keeper(self):
        def call(method, path, query=None, body=None):
            return self.api.serve(method, f"/compute/v1/{path}?{urlencode(query or {})}", body)

        machine, groups = SimpleNamespace(cloud_controller=None), ManagedGroups(SimpleNamespace(call=call))
        return pool_keeper.PoolKeeper(
            machine, Path(), groups, lambda: True, lambda: (self.asked, "1"), str, str
        )


def nine_nodes(surge):
    """Replaces nine nodes under a Deployment with a budget and three without. Also returns the virtual seconds."""
    rollout = Rollout(9, max_surge=surge)
    rollout.cluster.deploy("web", 9, rollout.old, budget=1)
    for number in range(3):
        rollout.cluster.deploy(f"app{number}", 3, rollout.old[3 * number :])
    rollout.change("new", {})
    return rollout, rollout.finish()
