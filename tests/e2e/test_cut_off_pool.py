"""A node pool that can't reach the API isn't repaired, because its pods still run. `make live` runs it."""

from __future__ import annotations

import pytest

from tests.e2e.lab import on_machines
from tests.e2e.site import ONE, site, vm
from tests.stack.harness import REGION
from tests.waiting import until

pytestmark = [*on_machines(timeout=2400), pytest.mark.live]

POOL = {"name": "db", "zones": [f"{REGION}-b"], "size": 2, "repairAfter": "5m", "drainTimeout": "1m"}
REPAIRED_SECONDS = 5 * 60 + 60 + 30
"""By then a repair would have deleted the first VM."""


def test_a_pool_cut_off_from_the_api_keeps_its_vms(tmp_path):
    with site(tmp_path) as life:

        def zone():
            [status] = life.statuses().values()
            return next(iter(status["pools"]["zones"]), {})

        def running():
            return {name: each["pid"] for name, each in life.machines().items()}

        def outlasted():
            seconds = [each["seconds"] for each in zone().get("unready", ())]
            return running() != machines or min(seconds, default=0) >= REPAIRED_SECONDS

        life.stack.config["metricsServer"] = False
        life.up(ONE, pools=[POOL])
        machines, master = running(), vm(ONE[0])
        workers = sorted(machines.keys() - {master})
        assert len(workers) == 2

        for name in workers:
            life.fault(name, "partition")
        until(
            "the workers are NotReady for longer than a repair takes", outlasted, 2 * REPAIRED_SECONDS, zone
        )
        assert running() == machines
        assert "too many nodes are unready at once" in zone()["noRepair"]
        assert not any(each["spec"].get("unschedulable") for each in life.get("nodes")["items"])

        for name in workers:
            life.fault(name, "heal")
        life.nodes_ready([master, *workers])
        assert running() == machines
