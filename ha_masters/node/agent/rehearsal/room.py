"""Whether a rehearsal fits on a master without taking what its control plane needs. Sizes are in MiB."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

BASE_MIB: Final = 600
"""An empty API server and etcd, and the process that reads from them."""

PER_SNAPSHOT_MIB: Final = 2
"""An estimate for etcd's index and the API server's informers."""

RESERVE_MIB, RESERVE_PERCENT = 512, 15
"""Memory that stays free, whichever is more."""

PROGRAMS_MIB: Final = 1024
"""The target's images, packed and unpacked."""

DISK_RESERVE_PERCENT: Final = 17
"""The kubelet evicts pods and deletes images below 15 %."""


@dataclass(frozen=True)
class Room:
    memory_total: int
    memory_available: int
    disk_total: int
    disk_free: int

    def memory_limit(self, snapshot: int) -> int:
        """The kernel counts the serving etcd's cached database as available, so that is left to it as well."""
        reserve = max(RESERVE_MIB, self.memory_total * RESERVE_PERCENT // 100)
        return max(0, min(self.memory_available - snapshot - reserve, self.memory_total // 2))

    def lack(self, snapshot: int) -> str:
        """Returns why a snapshot of this size doesn't fit; empty if it does."""
        needed, limit = BASE_MIB + PER_SNAPSHOT_MIB * snapshot, self.memory_limit(snapshot)
        if needed > limit:
            return f"it needs about {needed} MiB of memory, and the master can spare {limit}. Use a larger machine type"
        needed = PROGRAMS_MIB + 2 * snapshot
        spare = max(0, self.disk_free - self.disk_total * DISK_RESERVE_PERCENT // 100)
        if needed > spare:
            return f"it needs {needed} MiB of the boot disk, and the master can spare {spare}. Raise masters.bootDiskSizeGb"
        return ""
