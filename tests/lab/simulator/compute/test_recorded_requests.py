"""The simulator accepts one request of each shape that Pulumi's published provider was recorded to send."""

import json
from pathlib import Path

import pytest

from ha_masters.lab.simulator.client import Client
from tests.lab.simulator.compute.bodies import IMAGE, B, P, R, vm
from tests.lab.simulator.customer_keys import create_granted_key

RECORDING = Path(__file__).parents[5] / "shared/recordings/published-provider.jsonl"
RECORDED_NUMBER, RECORDED_URL = "382079089256", "http://127.0.0.1:25668"
C, D = "zones/europe-west1-c", "zones/europe-west1-d"
SUBNET = {"subnetwork": f"{R}/subnetworks/s-masters"}


def add_the_rest(cloud):
    """Creates what the recording omits, because its requests repeat a shape."""
    cloud.made(f"{R}/addresses", {"name": "s-m2-c", "addressType": "INTERNAL", **SUBNET})
    cloud.made(
        "global/firewalls",
        {"name": "s-api-probes", "network": "global/networks/s", "allowed": [{"IPProtocol": "tcp"}]},
    )
    cloud.made(f"{D}/disks", {"name": "s-m3-d-data", "sourceImage": IMAGE})
    policies = {"resourcePolicies": [f"{R}/resourcePolicies/s-etcd-snapshots"]}
    cloud.post(f"{D}/disks/s-m3-d-data/addResourcePolicies", policies)
    for zone, name in ((C, "s-m2-c"), (D, "s-m3-d")):
        group = f"s-api-{zone[-1]}"
        cloud.made(f"{zone}/instances", vm(name, zone, nic=SUBNET))
        cloud.made(f"{zone}/instanceGroups", {"name": group, "network": "global/networks/s"})
        members = {"instances": [{"instance": f"{zone}/instances/{name}"}]}
        cloud.post(f"{zone}/instanceGroups/{group}/addInstances", members)
    properties = cloud.get(f"{R}/instanceTemplates/s-web-2451cd18")["properties"]
    cloud.made(f"{R}/instanceTemplates", {"name": "s-web-4e7e5037-a0a4", "properties": properties})


def empty_the_internal_service(cloud):
    service = cloud.get(f"{R}/backendServices/s-api-internal").body
    cloud.put(f"{R}/backendServices/s-api-internal", service | {"backends": []})


BEFORE = {
    "compute.routers.patch": lambda cloud: cloud.made(f"{R}/addresses", {"name": "s-nat"}),
    "compute.regionBackendServices.update": add_the_rest,
    "compute.regionBackendServices.delete": lambda cloud: cloud.delete(f"{R}/forwardingRules/s-api"),
    "compute.instanceGroups.delete": empty_the_internal_service,
}


@pytest.mark.skipif(not RECORDING.exists(), reason=f"The recording is not in the repository: {RECORDING}")
def test_each_recorded_request_succeeds(simulator):
    cloud, failures = Client(simulator.url), []
    create_granted_key(simulator.url)
    for name in ("s-masters", "s-workers"):
        cloud.post(f"/v1/{P}/serviceAccounts", {"accountId": name})
    number = cloud.get(f"/v1/{P}")["projectNumber"]
    text = RECORDING.read_text().replace(RECORDED_NUMBER, number).replace(RECORDED_URL, simulator.url)
    requests = [json.loads(line) for line in text.splitlines()]
    for each in requests:
        BEFORE.get(each["methodId"], id)(cloud)
        path, body = each["path"], each.get("request")
        for key in {"fingerprint", "labelFingerprint"} & set(body or ()):
            body[key] = cloud.get(path.partition("?")[0].removesuffix("/setLabels"))[key]
        if each["methodId"] == "compute.forwardingRules.insert":
            body["IPAddress"] = cloud.get(f"{R}/addresses/{body['name']}")["address"]
        reply = cloud.call(each["method"], path, body)
        if reply.status != 200 or "error" in reply.body:
            failures.append((each["methodId"], reply.status, reply.body["error"]))
    assert requests
    assert failures == []
    assert cloud.get(f"{B}/instances/s-m1-b")["status"] == "RUNNING"
