"""Whether load balancers that masters have created for Services still exist."""

from __future__ import annotations

from collections.abc import Sequence

from ha_masters.gates.cluster_status import OPEN, Verdict
from ha_masters.google.balancer import Balancer, names
from ha_masters.wording import listed


def services_leave(balancers: Sequence[Balancer]) -> Verdict:
    """Opens when there are none."""
    if not balancers:
        return OPEN
    return Verdict(
        False,
        f"load balancers of Services ({listed(names(balancers))}) still exist and would be orphaned. Delete "
        "these Services, or make them ClusterIP, and wait until the load balancers are deleted. If the API "
        "is down, see docs/guides/load-balancers.md. Afterwards, `ha-masters destroy` can delete the cluster",
    )
