"""Stops a `pulumi destroy` that the guards would let delete VMs, but not finish.

Pulumi doesn't tell a provider which operation runs. But only an update checks inputs, and it does so before it deletes.
"""

from __future__ import annotations

import threading
from contextlib import suppress

from ha_masters.gates.cluster_reader import ClusterReader
from ha_masters.gates.verdicts.taking_down import outside_an_update
from ha_masters.gates.wait import GateClosedError
from ha_masters.google.provider_config import ProviderConfig
from ha_masters.google.transport import shared

UPDATING = threading.Event()
"""Set once this process has checked the inputs of a gate. The process lives as long as one operation."""


def refuse_destroy(bucket: str, google: ProviderConfig) -> None:
    """Raises GateClosedError without waiting. If the bucket can't be read, the guard's own check reports that."""
    if UPDATING.is_set():
        return
    with suppress(OSError):
        verdict = outside_an_update(ClusterReader(shared(google)).cluster(bucket))
        if not verdict.open:
            raise GateClosedError(verdict.reason)
