"""Service Usage v1: which APIs a project has enabled. All are, until `disable` or `/lab/v1/services` says otherwise."""

from __future__ import annotations

from typing import Any

from ha_masters.lab.simulator.enabled_services import of_project
from ha_masters.lab.simulator.errors import ApiError
from ha_masters.lab.simulator.registry import Call, handles
from ha_masters.lab.simulator.services.other_projects import any_project


@handles("serviceusage.services.get")
def get(call: Call) -> dict[str, Any]:
    return _service(call, call.params["name"])


@handles("serviceusage.services.batchGet")
def batch_get(call: Call) -> dict[str, Any]:
    any_project(call, call.params["parent"].removeprefix("projects/"))
    return {"services": [_service(call, name) for name in call.params.get("names") or []]}


def _service(call: Call, name: str) -> dict[str, Any]:
    _, given, _, service = name.split("/")
    project = any_project(call, given)
    parent = f"projects/{call.lab.number if project == call.lab.project else project}"
    return {
        "name": f"{parent}/services/{service}",
        "parent": parent,
        "config": {"name": service},
        "state": "ENABLED" if of_project(call.lab, project).is_enabled(service) else "DISABLED",
    }


@handles("serviceusage.services.batchEnable", "serviceusage.services.enable")
def enable(call: Call) -> dict[str, Any]:
    """Enables at once. Google takes some seconds, and returns an operation that is done where nothing was to be done."""
    return _switch(call, enabled=True)


@handles("serviceusage.services.disable")
def disable(call: Call) -> dict[str, Any]:
    return _switch(call, enabled=False)


def _switch(call: Call, *, enabled: bool) -> dict[str, Any]:
    _, project, *named = (call.params.get("parent") or call.params["name"]).split("/")
    wanted = named[1:] or (call.body or {}).get("serviceIds") or []
    try:
        of_project(call.lab, any_project(call, project)).set(dict.fromkeys(wanted, enabled))
    except ValueError as error:
        raise ApiError(400, "badRequest", str(error)) from error
    return {"name": "operations/noop.DONE_OPERATION", "done": True, "response": {}}
