"""APIs that a project hasn't enabled: `POST /lab/v1/services {"secretmanager.googleapis.com": false}`.

That is for the lab's project. Service Usage's `disable` also serves the projects that were created beside it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from ha_masters.lab.simulator.context import Lab
from ha_masters.lab.simulator.errors import ApiError
from ha_masters.lab.simulator.store import Store

KNOWN = (
    "compute.googleapis.com",
    "storage.googleapis.com",
    "secretmanager.googleapis.com",
    "iam.googleapis.com",
    "iamcredentials.googleapis.com",
    "sts.googleapis.com",
    "dns.googleapis.com",
    "cloudkms.googleapis.com",
    "cloudresourcemanager.googleapis.com",
    "orgpolicy.googleapis.com",
    "monitoring.googleapis.com",
    "logging.googleapis.com",
)
ALWAYS = "serviceusage.googleapis.com"
"""It answers in every project: it is what says which others do."""

_KMS = "cloudkms.googleapis.com"
_ACCOUNT = re.compile(r"serviceAccount:[^@]+@([^.]+)\.iam\.gserviceaccount\.com")


class EnabledServices:
    """Those of the lab's project, or of the `other` project."""

    def __init__(self, store: Store, other: str = "") -> None:
        self._store, self._key = store, f"services/{other}" if other else "services"

    def states(self) -> dict[str, bool]:
        return dict.fromkeys(KNOWN, True) | dict(self._store.get("lab", self._key) or {})

    def set(self, states: Mapping[str, bool]) -> None:
        if unknown := set(states) - set(KNOWN):
            known = ", ".join(KNOWN)
            raise ValueError(f"the simulator serves no {', '.join(sorted(unknown))}; it does: {known}")
        with self._store.transaction():
            self._store.put("lab", self._key, self.states() | {k: bool(v) for k, v in states.items()})

    def is_enabled(self, service: str) -> bool:
        return service == ALWAYS or self.states().get(service, False)

    def check(self, service: str, number: str) -> None:
        """Raises as Google does: https://cloud.google.com/apis/docs/troubleshooting, `SERVICE_DISABLED`."""
        if self.is_enabled(service):
            return
        where = f"https://console.developers.google.com/apis/api/{service}/overview?project={number}"
        text = f"{service} has not been used in project {number} before or it is disabled. Enable it by visiting {where} "
        text += "then retry. If you enabled this API recently, wait a few minutes for the action to propagate to our "
        text += "systems and retry."
        info = {
            "@type": "type.googleapis.com/google.rpc.ErrorInfo",
            "reason": "SERVICE_DISABLED",
            "domain": "googleapis.com",
            "metadata": {"consumer": f"projects/{number}", "service": service},
        }
        raise ApiError(403, "accessNotConfigured", text, details=[info])


def of_project(lab: Lab, project: str) -> EnabledServices:
    return EnabledServices(lab.store, "" if project in (lab.project, lab.number) else project)


def require(lab: Lab, service: str, principal: str, resource: str) -> None:
    """Raises ApiError unless the API is enabled for this call. Cloud KMS must be enabled in the key's project, and in that
    of a calling service account: https://github.com/getsops/sops/issues/2020.
    """
    projects = [lab.project]
    if service == _KMS:
        projects = [*_ACCOUNT.findall(principal), *resource.split("/")[1:2]]
    for project in projects:
        of_project(lab, project).check(service, lab.number if project == lab.project else project)
