"""The CIS benchmark on the machines of a test, as `make cis` judges those of a lab."""

from __future__ import annotations

from tests.cis import live
from tests.cis.facts import Facts
from tests.cis.results import failures
from tests.e2e.lab import READY_SECONDS, Lab
from tests.waiting import until


def passing(lab: Lab, machine: str) -> Facts:
    """Returns what was judged, once each check passes or is explained. A controller may be restarting at first."""
    looks: list[Facts] = []

    def passes() -> bool:
        looks.append(live.parse(machine, lab.inside(machine, "bash", "-s", stdin=live.SCRIPT.encode())))
        return not failures(looks[-1])

    until(f"{machine} passes the CIS benchmark", passes, READY_SECONDS, lambda: failures(looks[-1]))
    return looks[-1]
