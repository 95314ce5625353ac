"""References to Google's resources: self links, and paths such as `projects/p/zones/europe-west1-b`."""

from __future__ import annotations


def last_name(reference: object) -> str:
    """Returns the name at the end, such as `europe-west1-b`; empty where there is no reference."""
    return str(reference or "").rpartition("/")[2]


def resource_path(reference: object) -> str:
    """Returns the part from `projects/` on; empty if there is none. What precedes it in a self link depends on the endpoint
    that was called, such as `/compute/v1/` or `/compute/beta/`.
    """
    _, start, rest = f"/{reference or ''}".partition("/projects/")
    return f"projects/{rest}" if start else ""
