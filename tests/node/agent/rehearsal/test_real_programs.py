"""Rehearsals with the real etcd and API server, beside a master that serves at the same address and ports."""

from __future__ import annotations

import sys
import time
from dataclasses import replace
from pathlib import Path

import pytest

from ha_masters.lab.toolchain.kubernetes import ensure
from ha_masters.node.agent.etcd.etcdutl import Etcdutl
from ha_masters.node.agent.etcd.snapshots import Snapshots
from ha_masters.node.agent.kubernetes.apiserver_client import ApiserverClient
from ha_masters.node.agent.rehearsal import runner
from ha_masters.node.agent.rehearsal.room import Room
from ha_masters.node.bootstrap.every_machine import Site
from ha_masters.node.contract.api_server import ApiServer
from ha_masters.node.contract.rehearsal import FAILED, PASSED
from ha_masters.node.host import paths
from ha_masters.node.host.commands import LocalCommands
from ha_masters.node.host.endpoints import Endpoints
from ha_masters.node.host.files import under, write
from ha_masters.node.host.image_programs import ImagePrograms
from ha_masters.node.manifests import apiserver
from ha_masters.node.manifests.apiserver_files import encryption
from ha_masters.node.manifests.pod import text
from tests.node.agent.kubernetes.master import anonymous, equip
from tests.node.agent.world import REAL_PROGRAMS, Token, World

pytestmark = [*REAL_PROGRAMS, pytest.mark.slow, pytest.mark.matrix]

SECRET = {
    "apiVersion": "v1",
    "kind": "Secret",
    "metadata": {"name": "hidden"},
    "stringData": {"word": "xyzzy"},
}
NOWHERE = {"service": {"namespace": "default", "name": "nowhere"}}
SCHEMA = {"openAPIV3Schema": {"type": "object"}}
REJECTS_EVERYTHING = {
    "apiVersion": "admissionregistration.k8s.io/v1",
    "kind": "ValidatingWebhookConfiguration",
    "metadata": {"name": "closed"},
    "webhooks": [
        {
            "name": "closed.example.com",
            "clientConfig": NOWHERE,
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "rules": [{"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*"]}],
        }
    ],
}


class WithoutSystemd(LocalCommands):
    def run(self, *command: str, allow: tuple[int, ...] = (), seconds: float = 60) -> tuple[int, str]:
        if command[0] != "systemd-run":
            return 0, ""
        inside = command[command.index("unshare") :]
        return super().run(
            *(sys.executable if each.endswith("python3") else each for each in inside), seconds=seconds
        )


def _definition(kind: str, stored: str, **spec: object) -> dict[str, object]:
    plural = f"{kind.lower()}s"
    versions = [
        {"name": each, "served": True, "storage": each == stored, "schema": SCHEMA} for each in ("v1", "v2")
    ]
    names = {"kind": kind, "plural": plural}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.example.com"},
        "spec": {"group": "example.com", "scope": "Cluster", "names": names, "versions": versions, **spec},
    }


def _fill(world: World, client: ApiserverClient) -> None:
    """Creates a Secret, and two custom objects. One of them can be read only through a webhook."""
    client.apply(SECRET)
    for kind in ("Plain", "Converted"):
        client.apply(_definition(kind, "v1"))
        path = f"/apis/example.com/v1/{kind.lower()}s"
        world.wait(f"{kind} is served", lambda path=path: client.get(path))
        client.create(path, {"apiVersion": "example.com/v1", "kind": kind, "metadata": {"name": "one"}})
    webhook = {"clientConfig": NOWHERE, "conversionReviewVersions": ["v1"]}
    client.apply(_definition("Converted", "v2", conversion={"strategy": "Webhook", "webhook": webhook}))
    # The next API server has to create it again at its start, which the webhook would reject.
    client.delete("/apis/rbac.authorization.k8s.io/v1/clusterroles/system:heapster")
    client.apply(REJECTS_EVERYTHING)


def test_a_snapshot_is_read_and_a_bad_flag_and_a_lost_key_are_found(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    def link(_: ImagePrograms, __: str, names: tuple[str, ...], folder: Path) -> None:
        for name in names:
            (folder / name).symlink_to(ensure("kubernetes" if name == apiserver.POD else "etcd") / name)

    monkeypatch.setattr(ImagePrograms, "link", link)
    monkeypatch.setattr(runner, "measure", lambda _: Room(8000, 5000, 20_000, 14_000))
    world.ask_for("m1-b")
    replica = world.replica("m1-b")
    equip(replica)
    replica.boot({apiserver.POD: ensure("kubernetes") / apiserver.POD})
    world.wait("the API server is ready", lambda: anonymous(replica, "/readyz") == 200)
    machine, root = replica.machine(), replica.root
    _fill(world, ApiserverClient(machine, root))
    snapshots = Snapshots(world.bucket, root, Etcdutl(root, LocalCommands()))
    snapshot = snapshots.take(machine, replica.gateway, None, time.monotonic())
    site = Site(root, Token("http://127.0.0.1:1"), Endpoints(world.cloud.url), WithoutSystemd())

    drill = runner.Runner(site).run(machine, machine)
    print(drill)
    assert (drill.outcome, drill.snapshot) == (PASSED, snapshot), drill.detail
    assert drill.detail.endswith("1 Secret; could not check converteds.example.com")
    assert int(drill.detail.split()[1]) > 100
    assert anonymous(replica, "/readyz") == 200

    upgrade = runner.Runner(site).run(
        machine, replace(machine, api_server=ApiServer(enabled_plugins=("Gone",)))
    )
    assert upgrade.outcome == FAILED
    assert "kube-apiserver exited with code 1" in upgrade.detail
    assert "Gone" in upgrade.detail

    write(under(root, paths.ENCRYPTION), text(encryption(["another key"])), 0o600)
    lost = runner.Runner(site).run(machine, machine)
    print(lost)
    assert lost.outcome == FAILED
    assert lost.detail.startswith("cannot read secrets")
    assert "xyzzy" not in lost.detail
