"""Disks, objects and secrets with a customer-managed key, and the policies that demand keys and locations."""

from __future__ import annotations

from collections.abc import Callable, Iterator

import pytest

from ha_masters.lab.simulator.client import Client, Reply
from ha_masters.lab.simulator.server import Simulator
from tests.lab.simulator.compute.bodies import B, R, vm
from tests.lab.simulator.customer_keys import KEY, create_granted_key, create_secret, set_state
from tests.lab.simulator.kms import create_key

DISKS = "zones/europe-west1-b/disks"
Create = Callable[[Client, str | None], Reply]


@pytest.fixture(scope="module")
def simulator(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Simulator]:
    with Simulator(tmp_path_factory.mktemp("keys")) as running:
        yield running


@pytest.fixture
def google(simulator: Simulator) -> Client:
    simulator.lab.store.clear()
    create_granted_key(simulator.url)
    return Client(simulator.url)


def disk(google: Client, key: str | None) -> Reply:
    return google.post(DISKS, {"name": "d", "sizeGb": "10", "diskEncryptionKey": {"kmsKeyName": key}})


def bucket(google: Client, key: str | None) -> Reply:
    body = {"name": "data", "location": "EUROPE-WEST1", "encryption": {"defaultKmsKeyName": key}}
    return google.post("/storage/v1/b?project=lab-project", body)


def secret(google: Client, key: str | None) -> Reply:
    return create_secret(google, "s", key)


@pytest.mark.parametrize("create", [disk, bucket, secret])
def test_resource_needs_an_enabled_granted_key_in_its_location(google: Client, create: Create) -> None:
    services = [f"{name}.googleapis.com" for name in ("compute", "storage", "secretmanager")]
    google.post(
        "/lab/v1/org-policies", {"gcp.restrictNonCmekServices": {"values": {"deniedValues": services}}}
    )
    ungranted, elsewhere = f"{KEY}-2", KEY.replace("europe-west1", "us-east1")
    create_key(google.url, ungranted)
    create_granted_key(google.url, elsewhere)
    assert [create(google, key).status for key in (None, ungranted, elsewhere)] == [412, 403, 400]
    set_state(google.url, "DISABLED")
    assert "DISABLED" in create(google, KEY).message
    set_state(google.url, "ENABLED")
    assert create(google, KEY).status == 200


def test_data_is_unreadable_while_its_key_version_is_disabled(google: Client) -> None:
    version = "/v1/projects/lab-project/secrets/s"
    assert [create(google, KEY).status for create in (disk, bucket, secret)] == [200] * 3
    google.post("/upload/storage/v1/b/data/o?uploadType=media&name=o", {})
    google.post(f"{version}:addVersion", {"payload": {"data": "eA=="}})

    def reads() -> list[int]:
        snapshot = google.post(f"{DISKS}/d/createSnapshot", {"name": "copy"})
        others = ("/storage/v1/b/data/o/o?alt=media", f"{version}/versions/1:access")
        return [snapshot.status, *(google.get(path).status for path in others)]

    set_state(google.url, "DISABLED")
    assert reads() == [400] * 3
    set_state(google.url, "ENABLED")
    assert reads() == [200] * 3
    assert google.get("global/snapshots/copy")["snapshotEncryptionKey"] == {
        "kmsKeyName": f"{KEY}/cryptoKeyVersions/1"
    }


def test_location_policy_rejects_automatic_secrets_and_multi_regional_snapshots(google: Client) -> None:
    allowed = {"values": {"allowedValues": ["in:europe-west1-locations"]}}
    google.post("/lab/v1/org-policies", {"gcp.resourceLocations": allowed})
    automatic = google.post("/v1/projects/lab-project/secrets?secretId=a", {"replication": {"automatic": {}}})
    assert [automatic.status, secret(google, None).status, disk(google, None).status] == [412, 200, 200]
    assert google.post(f"{DISKS}/d/createSnapshot", {"name": "copy"}).status == 412
    google.patch("global/snapshotSettings", {"storageLocation": {"policy": "LOCAL_REGION"}})
    assert google.post(f"{DISKS}/d/createSnapshot", {"name": "copy"}).status == 200


def test_a_vm_starts_with_its_encryption_key_as_the_provider_asks(google: Client) -> None:
    network = google.made("global/networks", {"name": "n", "autoCreateSubnetworks": False})["selfLink"]
    google.made(f"{R}/subnetworks", {"name": "s", "network": network, "ipCidrRange": "10.0.0.0/24"})
    encrypted, body = {"diskEncryptionKey": {"kmsKeyName": KEY}}, vm("m1")
    google.made(f"{B}/instances", body | {"disks": [body["disks"][0] | encrypted]})
    google.post(f"{B}/instances/m1/stop")

    def start(disk: str) -> int:
        path = f"/compute/beta/projects/lab-project/{B}/instances/m1/startWithEncryptionKey?alt=json"
        return google.post(
            path, {"disks": [{"source": f"projects/lab-project/{DISKS}/{disk}"} | encrypted]}
        ).status

    assert start("another") == 400
    set_state(google.url, "DISABLED")
    assert start("m1") == 400
    set_state(google.url, "ENABLED")
    assert (start("m1"), google.get(f"{B}/instances/m1")["status"]) == (200, "RUNNING")
