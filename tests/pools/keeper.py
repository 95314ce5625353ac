"""The real pool keeper with its reader and planner, on a `World`. The referee sees each request before it takes effect."""

from __future__ import annotations

import re
from contextlib import contextmanager, nullcontext
from functools import cache
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import patch
from urllib.parse import parse_qsl

from ha_masters.node.agent.kubernetes.apiserver_client import ApiserverClient
from ha_masters.node.agent.workers import pool_keeper
from ha_masters.node.host.managed_groups import ManagedGroups
from ha_masters.node.host.web import WebError
from tests.node.agent.workers.cluster_api import Api

_TIME = re.compile(r"\d{7}")


class Keeper(Api):
    """Answers without HTTP's encoding and paging, which `rollout.py` covers. `balanced`: there are load balancers."""

    def __init__(self, world, referee, balanced):
        super().__init__(world)
        self._referee, self._acted = referee, False
        self._machine = SimpleNamespace(cloud_controller=balanced or None, api=self)
        self.restart()

    def restart(self):
        world, groups = self.cluster, ManagedGroups(SimpleNamespace(call=self._call))
        self._keeper = pool_keeper.PoolKeeper(
            self._machine, Path(), groups, lambda: True, lambda: (world.asked, "1"), str, str
        )

    @property
    def view(self):
        return self._keeper.view

    def round(self):
        """Returns whether the keeper changed more than times in its ledger."""
        self._acted, before = False, self._ledger()
        self._keeper.tick(self.cluster.now, self.cluster.now)
        after = self._ledger()
        return self._acted or (before != after and _TIME.sub("", before) != _TIME.sub("", after))

    def _ledger(self):
        return self.cluster.ledger["data"]["ledger.json"] if self.cluster.ledger else ""

    def _call(self, method, path, query=None, body=None):
        parts = path.split("/")
        if parts[5] in self.cluster.faults["unseen"]:
            raise WebError("Compute Engine answered 503", 503)
        if body and parts[6] == "deleteInstances":
            self._referee.delete(body["instances"][0].rpartition("/")[2])
        elif body:
            self._referee.create(parts[5], [each["name"] for each in body["instances"]])
        self._acted |= bool(body)
        return self._compute(parts, query or {}, body)

    def request(self, method, path, body, accept):
        parts, query = _parsed(path)
        if method == "GET":
            return self._read(parts, query, accept)
        match parts[2:]:
            case ["nodes", name] if "spec" in body:
                (self._referee.cordon if body["spec"]["unschedulable"] else self._referee.uncordon)(name)
            case ["namespaces", _, "pods", name, "eviction"]:
                self._referee.evict(self.cluster.of[name.partition("-")[0]][name])
        self._acted |= "configmaps" not in parts
        return self._write(parts, body)


@cache
def _parsed(url):
    path, _, query = url.partition("?")
    return path.strip("/").split("/"), {**dict(parse_qsl(query)), "limit": "10000"}


class Client(ApiserverClient):
    one_connection = nullcontext

    def __init__(self, machine, _):
        self._api, self._resources = machine.api, {}

    def items(self, path, **_):
        return self._call("GET", path)["items"]

    def _call(self, method, path, body=None, kind="", accept=""):
        return self._api.request(method, path, body, accept)


@contextmanager
def connected():
    def ready(_, machine):
        return not machine.api.cluster.faults["api"]

    with (
        patch.object(pool_keeper.LocalHost, "apiserver_ready", ready),
        patch.object(pool_keeper, "ApiserverClient", Client),
    ):
        yield
    _parsed.cache_clear()
