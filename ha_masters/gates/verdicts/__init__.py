"""Decides when a gate opens, from what the machines report. Pure functions.

A reason is written for the person who waits. It names the replica, what is known and what is missing. If something isn't
understood, the gate stays closed and says so.
"""

from ha_masters.gates.cluster_status import OPEN, Claim, ClusterStatus, Verdict
from ha_masters.gates.verdicts.membership import gone_for_good, joined, left, restored
from ha_masters.gates.verdicts.pools import pool_guard, pools_settled
from ha_masters.gates.verdicts.services import services_leave
from ha_masters.gates.verdicts.serving import api, booting, ready
from ha_masters.gates.verdicts.taking_down import (
    claimed_by_another,
    data_guard,
    disk_turn,
    machine_guard,
    turn,
)
from ha_masters.gates.verdicts.volumes import volumes_leave

__all__ = [
    "OPEN",
    "Claim",
    "ClusterStatus",
    "Verdict",
    "api",
    "booting",
    "claimed_by_another",
    "data_guard",
    "disk_turn",
    "gone_for_good",
    "joined",
    "left",
    "machine_guard",
    "pool_guard",
    "pools_settled",
    "ready",
    "restored",
    "services_leave",
    "turn",
    "volumes_leave",
]
