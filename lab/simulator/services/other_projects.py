"""Projects besides the lab's own. They hold buckets and key rings, such as those of off-site backups, and enable APIs."""

from __future__ import annotations

from typing import Any

from ha_masters.lab.simulator.errors import ApiError
from ha_masters.lab.simulator.registry import Call, handles
from ha_masters.lab.simulator.services.iam.project import own_project

KIND = "cloudresourcemanager.projects"


@handles("cloudresourcemanager.projects.create")
def create(call: Call) -> dict[str, Any]:
    project = str((call.body or {}).get("projectId", ""))
    if project == call.lab.project or call.store.get(KIND, project):
        raise ApiError(409, "alreadyExists", "Requested entity already exists")
    call.store.put(KIND, project, {"projectId": project})
    return {"name": f"operations/cp.{call.store.next_id()}", "done": True}


def any_project(call: Call, given: str) -> str:
    """Returns the id of the lab's project or of one that was created. Raises ApiError 403 for any other."""
    return given if call.store.get(KIND, given) else own_project(call, given)
