"""Firewall policies above every network: `POST /lab/v1/firewall-policies {"policies": [...]}` replaces them.

Each has the form that `networks.getEffectiveFirewalls` returns. They are only reported: the lab's packets don't obey them.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ha_masters.lab.simulator import discovery, schema
from ha_masters.lab.simulator.store import Store


class FirewallPolicies:
    def __init__(self, store: Store) -> None:
        self._store = store

    def state(self) -> dict[str, Any]:
        return self._store.get("lab", "firewallPolicies") or {"policies": []}

    def set(self, given: Mapping[str, Any]) -> None:
        if set(given) != {"policies"}:
            raise ValueError('expected {"policies": [...]}')
        method = discovery.method("compute.networks.getEffectiveFirewalls")
        try:
            schema.check_reply(method, {"firewallPolicys": given["policies"]})
        except schema.MismatchError as error:
            raise ValueError(str(error)) from error
        with self._store.transaction():
            self._store.put("lab", "firewallPolicies", dict(given))
