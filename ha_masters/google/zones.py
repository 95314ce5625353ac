"""Recognizes a zone for which Compute Engine doesn't answer."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import partial
from http import HTTPStatus
from typing import Any

import requests

from ha_masters.google.compute import Compute
from ha_masters.google.references import resource_path
from ha_masters.google.side_by_side import Outcome, side_by_side
from ha_masters.google.transport import READ_DEADLINE_SECONDS

GUIDE = "docs/guides/zone-outage.md"


def is_outage(outcome: Outcome) -> bool:
    """Whether a call ended with a server error or a timeout. The provider retries those for many minutes."""
    if isinstance(outcome, requests.HTTPError) and outcome.response is not None:
        return outcome.response.status_code >= HTTPStatus.INTERNAL_SERVER_ERROR
    return isinstance(outcome, TimeoutError | requests.ReadTimeout)


def outage_advice(zone: str) -> str:
    """Returns sentences, the last without its full stop."""
    return (
        f"Compute Engine doesn't answer for the zone {zone}. If that lasts, previews and updates need "
        f"`--refresh=false`, and deletions in the zone have to wait for it. See {GUIDE}"
    )


def zonal_paths(resources: Iterable[Mapping[str, Any]]) -> dict[str, str]:
    """Returns, by zone, the path of one Compute Engine resource among those of an exported state."""
    found: dict[str, str] = {}
    for each in resources:
        link = (each.get("outputs") or {}).get("selfLink")
        if str(each.get("type")).startswith("gcp:compute/") and isinstance(link, str) and "/zones/" in link:
            path = resource_path(link)
            found.setdefault(path.split("/")[3], path)
    return found


def silent_zones(compute: Compute, paths: Mapping[str, str]) -> list[str]:
    """Reads each zone's resource, and returns the zones that don't answer."""
    calls = {zone: partial(compute.document, path) for zone, path in paths.items()}
    outcomes = side_by_side(calls, READ_DEADLINE_SECONDS)
    return sorted(zone for zone, outcome in outcomes.items() if is_outage(outcome))
