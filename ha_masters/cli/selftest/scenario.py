"""Runs the steps of a self-test. After each, all nodes must be Ready, the status healthy, no acknowledged write lost, and
the preview empty.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from functools import partial
from http import HTTPStatus
from typing import Any, Final, TypeVar

import requests

from ha_masters.cli.engine import EngineError
from ha_masters.cli.selftest import workload
from ha_masters.cli.selftest.client import (
    CONFIG_MAPS,
    NAMESPACE,
    WRITE_TIMEOUT_SECONDS,
    Api,
    Writer,
    fetch,
    longest_gap,
)
from ha_masters.cli.selftest.plan import RESTORE, Plan, Step
from ha_masters.cli.selftest.report import Report, StepResult
from ha_masters.cli.selftest.workspace import Workspace
from ha_masters.google.bucket import Bucket
from ha_masters.node.contract.bucket_layout import SNAPSHOTS
from ha_masters.node.contract.snapshots import VERIFIED_AT

T = TypeVar("T")

WAIT_SECONDS, POLL_SECONDS = 600.0, 5.0
"""The deadline leaves room for a backup, which is due every five minutes."""

DEPLOYMENTS: Final = workload.DEPLOYMENTS
BEFORE, AFTER = "before-the-snapshot", "after-the-snapshot"


class CheckError(Exception):
    """The cluster didn't do what it promises."""


class Scenario:
    """Adds each step to `report`. `image` is the workload's."""

    _api: Api

    def __init__(
        self,
        plan: Plan,
        workspace: Workspace,
        bucket: Bucket,
        image: str,
        report: Report,
        say: Callable[[str], None],
    ) -> None:
        self._plan, self._workspace, self._bucket, self._image = plan, workspace, bucket, image
        self._report, self._say = report, say
        self._writer: Writer | None = None
        self._vms: dict[str, str] = {}

    def run(self) -> None:
        """Raises CheckError, EngineError or OSError at the first failure."""
        try:
            for step in self._plan.steps():
                self._begin(step.title)
                self._perform(step)
                if step.settings.get("persistentDisks"):
                    self._service_and_volume()
            self._restore()
        finally:
            if self._writer:
                self._writer.stop()

    def _begin(self, title: str) -> None:
        self._report.running = title
        self._say(f"{title} …")

    def _perform(self, step: Step, *, kept: Collection[str] | None = None) -> None:
        """`kept` are the writes that must remain; by default all."""
        began, measured = time.monotonic(), self._writer is not None
        self._workspace.up(self._plan.stack_config(step), step.flags)
        updated = time.monotonic()
        writer = self._writer or self._connect()
        until("an acknowledged write", lambda: max(writer.acknowledged.values(), default=0) > updated)
        former = self._vms
        self._vms = until(
            f"{step.nodes} Ready nodes", partial(self._ready_nodes, step, former if step.replaces else {})
        )
        if "pools" in step.settings:
            until("the workload", partial(self._runs, "workload", 2))
        until("a healthy status", self._is_healthy)
        ended, written = time.monotonic(), writer.acknowledged
        lost = set(written if kept is None else kept) - until("the list of writes", self._stored)
        downtime = longest_gap(list(written.values()), began, ended) if measured else None
        result = StepResult(step.title, updated - began, downtime, len(written), len(lost))
        self._report.steps.append(result)
        self._say(f"  {result}")
        if lost:
            raise CheckError(f"{len(lost)} acknowledged writes were lost, such as {min(lost)}.")
        self._workspace.expect_no_changes()

    def _connect(self) -> Writer:
        kubeconfig, folder = self._workspace.kubeconfig(), self._workspace.folder
        self._api, writes = Api(kubeconfig, folder), Api(kubeconfig, folder, WRITE_TIMEOUT_SECONDS)
        what = "the API to answer this computer (is its address in --authorized-network?)"
        until(what, lambda: self._ensure(*NAMESPACE.rsplit("/", 1)))
        self._writer = Writer(partial(writes.create, CONFIG_MAPS))
        self._writer.start()
        return self._writer

    def _ensure(self, path: str, name: str, **fields: Any) -> dict[str, Any]:
        """Returns the object, which an earlier attempt may have created."""
        try:
            return self._api.create(path, name, **fields)
        except requests.HTTPError as error:
            if error.response is None or error.response.status_code != HTTPStatus.CONFLICT:
                raise
        return self._api.get(f"{path}/{name}")

    def _is_healthy(self) -> bool:
        self._workspace.ha_masters("status", "--probe")
        return True

    def _stored(self) -> set[str]:
        return {each["metadata"]["name"] for each in self._api.items(CONFIG_MAPS)}

    def _ready_nodes(self, step: Step, replaced: dict[str, str]) -> dict[str, str]:
        """Returns each Node's boot ID by its name, once all are Ready and the step's replacements have booted."""
        nodes = {each["metadata"]["name"]: each["status"] for each in self._api.items("/api/v1/nodes")}
        boots = {name: str(status["nodeInfo"]["bootID"]) for name, status in nodes.items()}
        ready = [
            name
            for name, status in nodes.items()
            if any(
                (each["type"], each["status"]) == ("Ready", "True") for each in status.get("conditions", ())
            )
        ]
        if len(ready) != step.nodes or len(nodes) != step.nodes:
            raise CheckError(f"{len(ready)} of {len(nodes)} are Ready")
        unchanged = [name for name in boots if replaced.get(name) == boots[name]]
        if len(unchanged) > (len(step.settings["replicas"]) if "pools" in step.settings else 0):
            raise CheckError(f"{', '.join(unchanged)} still run on the same VMs")
        return boots

    def _runs(self, name: str, replicas: int) -> bool:
        spec = workload.deployment(name, self._image, replicas)
        available = self._ensure(DEPLOYMENTS, name, spec=spec)["status"].get("availableReplicas", 0)
        if available < replicas:
            raise CheckError(f"{available} of {replicas} pods are available")
        return True

    def _service_and_volume(self) -> None:
        """Deleting them needs other permissions of the masters than creating them."""
        until("the claim", lambda: self._ensure(workload.CLAIMS, workload.VOLUME, spec=workload.CLAIM))
        address = until("the Service's address", self._service_address)
        until("a pod that mounts the volume", partial(self._runs, workload.VOLUME, 1))
        until("the Service to answer this computer", partial(fetch, f"http://{address}/ready"))
        released = partial(workload.release, self._api, self._plan.name)
        until("the deletion of the load balancer and the disk", released)

    def _service_address(self) -> str:
        name = self._plan.name
        found = self._ensure(workload.services(name), name, spec=workload.service(self._plan.networks))
        return next((each["ip"] for each in found["status"].get("loadBalancer", {}).get("ingress", ())), "")

    def _restore(self) -> None:
        """Writes before the snapshot must return, and one after it must not."""
        self._begin(RESTORE)
        assert self._writer
        kept = {*self._writer.acknowledged, BEFORE}
        marker = until("a write", lambda: self._ensure(CONFIG_MAPS, BEFORE))
        snapshot = until(
            "a verified snapshot", partial(self._snapshot, int(marker["metadata"]["resourceVersion"]))
        )
        until("a write", lambda: self._ensure(CONFIG_MAPS, AFTER))
        self._perform(self._plan.restore(snapshot["name"], snapshot["metadata"]["cluster-id"]), kept=kept)
        if AFTER in until("the list of writes", self._stored):
            raise CheckError("A write from after the snapshot still exists, so nothing was restored.")

    def _snapshot(self, revision: int) -> dict[str, Any] | None:
        """Returns one that includes etcd's `revision`, which is an object's resourceVersion."""
        for each in self._bucket.listed(SNAPSHOTS)[0]:
            notes = each.get("metadata") or {}
            if VERIFIED_AT in notes and int(notes.get("revision", 0)) >= revision:
                return each
        return None


def until(what: str, attempt: Callable[[], T | None]) -> T:
    """Returns the first result that isn't empty. Raises CheckError, with the last error, after `WAIT_SECONDS`."""
    deadline, problem = time.monotonic() + WAIT_SECONDS, ""
    while True:
        try:
            if found := attempt():
                return found
        except (CheckError, EngineError, OSError) as error:
            problem = f": {error}"
        if time.monotonic() >= deadline:
            raise CheckError(f"Timed out after {WAIT_SECONDS:.0f} s waiting for {what}{problem}")
        time.sleep(POLL_SECONDS)
