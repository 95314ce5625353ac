"""Pulumi's published provider speaks Compute Engine's beta API, and sends fields that ask for nothing."""

import contextlib
import copy
import json
import re

import pytest

from ha_masters.lab.simulator import discovery
from ha_masters.lab.simulator.api import Api
from ha_masters.lab.simulator.defaults import documented_defaults
from ha_masters.lab.simulator.exchange import Request
from tests.lab.simulator.compute.bodies import IMAGE, B, P, R, refused, rule, vm

BETA = f"/compute/beta/{P}"
SCHEMAS = discovery.document("compute.beta").schemas

INTERNAL = {"name": "x", "loadBalancingScheme": "INTERNAL", "healthChecks": [f"{R}/healthChecks/hc"]}
TEMPLATE = {"name": "x", "properties": vm("x") | {"machineType": "e2-medium"}}
del TEMPLATE["properties"]["name"]
GROUP = {
    "name": "x",
    "baseInstanceName": "x",
    "targetSize": 0,
    "versions": [{"instanceTemplate": f"{R}/instanceTemplates/t"}],
}
NAT = {
    "name": "nat",
    "natIpAllocateOption": "AUTO_ONLY",
    "sourceSubnetworkIpRangesToNat": "ALL_SUBNETWORKS_ALL_IP_RANGES",
}
DAILY = {"schedule": {"dailySchedule": {"daysInCycle": 1, "startTime": "04:00"}}}
NETWORK = {"name": "x", "network": "global/networks/n"}
CREATIONS = {
    "global/networks": {"name": "x", "autoCreateSubnetworks": False},
    "global/firewalls": NETWORK | {"allowed": [{"IPProtocol": "tcp"}], "sourceRanges": ["10.0.0.0/8"]},
    "global/snapshots": {"name": "x", "sourceDisk": f"{B}/disks/m1"},
    f"{R}/subnetworks": NETWORK | {"ipCidrRange": "10.1.0.0/24"},
    f"{R}/addresses": {"name": "x"},
    f"{R}/routers": NETWORK | {"nats": [NAT]},
    f"{R}/healthChecks": {"name": "x", "type": "HTTPS", "httpsHealthCheck": {"port": 443}},
    f"{R}/backendServices": INTERNAL | {"backends": [{"group": f"{B}/instanceGroups/ig"}]},
    f"{R}/forwardingRules": rule(name="x", portRange="80", backendService=f"{R}/backendServices/bs"),
    f"{R}/resourcePolicies": {"name": "x", "snapshotSchedulePolicy": DAILY},
    f"{R}/instanceTemplates": TEMPLATE,
    f"{B}/instanceGroupManagers": GROUP,
    f"{B}/instanceGroups": NETWORK,
    f"{B}/targetInstances": {"name": "x", "instance": f"{B}/instances/m1"},
    f"{B}/disks": {"name": "x", "sourceImage": IMAGE},
    f"{B}/instances": vm("x"),
}
GOOGLES_RULES = (
    "'0'.* between [1-9]|Not allowed in a health check of type|Exactly one of daily|for LEGACY BGP"
)
"""A zero outside a field's range, and fields that exclude each other, stay errors."""


@pytest.fixture
def project(balanced):
    balanced.made(f"{R}/instanceTemplates", TEMPLATE | {"name": "t"})
    return balanced


def neutral_values(field):
    """Returns the zero value of a field's type, and the defaults that Google documents."""
    if "$ref" in field:
        return [{}]
    if field.get("format") in ("int64", "uint64"):
        return ["0"]
    unspecified = [each for each in field.get("enum", ()) if each.endswith("UNSPECIFIED")]
    zero = {"string": "", "boolean": False, "array": [], "object": {}}.get(field["type"], 0)
    return [zero, *unspecified, *documented_defaults(field)]


def additions(schema, body, path=()):
    """Yields a path and a neutral value for each field that the body's objects lack, and for the fields of those."""
    for name, field in SCHEMAS[schema]["properties"].items():
        inner = field.get("items", field).get("$ref")
        if name not in body:
            yield from (((*path, name), value) for value in neutral_values(field))
            if "$ref" in field:
                for key, each in SCHEMAS[inner]["properties"].items():
                    yield from (((*path, name), {key: value}) for value in neutral_values(each))
        elif inner and isinstance(body[name], list):
            yield from additions(inner, body[name][0], (*path, name, 0))
        elif inner:
            yield from additions(inner, body[name], (*path, name))


def extended(body, path, value):
    result = inner = copy.deepcopy(body)
    for step in path[:-1]:
        inner = inner[step]
    inner[path[-1]] = value
    return result


class RollBackError(Exception):
    pass


def attempt(lab, path, body):
    """Returns the answer to a creation, and undoes it."""
    headers = {"authorization": "Bearer lab-owner@lab"}
    with contextlib.suppress(RollBackError), lab.store.transaction():
        answer = Api(lab).handle(Request("POST", path, "", headers, json.dumps(body).encode(), "http://lab"))
        raise RollBackError
    return answer


@pytest.mark.parametrize("collection", CREATIONS)
def test_any_field_may_have_its_zero_or_default_value(project, simulator, collection):
    path, body = f"{BETA}/{collection}", CREATIONS[collection]
    answers = [
        attempt(simulator.lab, path, extended(body, where, value))
        for where, value in additions(discovery.find("POST", path)[0].request, body)
    ]
    errors = [json.loads(each.body)["error"]["message"] for each in answers if each.status != 200]
    assert [each for each in errors if not re.search(GOOGLES_RULES, each)] == []
    assert len(errors) < len(answers) / 5


def test_a_value_that_asks_for_something_unsimulated_is_still_rejected(project):
    assert (
        project.post(f"{BETA}/{R}/backendServices", INTERNAL | {"subsetting": {"policy": "NONE"}}).status
        == 200
    )
    asked = INTERNAL | {"name": "y", "subsetting": {"policy": "CONSISTENT_HASH_SUBSETTING"}}
    assert project.post(f"{BETA}/{R}/backendServices", asked).status == 501


def test_a_backend_service_is_updated_with_subsetting_off(project):
    path = f"{BETA}/{R}/backendServices"
    service = project.made(path, INTERNAL | {"subsetting": {"policy": "NONE"}, "iap": None})
    assert project.put(f"{path}/x", service | {"timeoutSec": 10}).status == 200
    assert project.get(f"{R}/backendServices/x")["timeoutSec"] == 10


def test_v1_leaves_out_the_beta_fields_of_a_group(project):
    body = GROUP | {"params": {}, "updatePolicy": {"minReadySec": 0, "replacementMethod": ""}}
    assert project.made(f"{BETA}/{B}/instanceGroupManagers", body)["updatePolicy"]["minReadySec"] == 0
    [listed] = project.get(f"{B}/instanceGroupManagers")["items"]
    assert listed == project.get(f"{B}/instanceGroupManagers/x").body
    assert "minReadySec" not in listed["updatePolicy"]
    assert project.delete(f"{B}/instanceGroupManagers/x").status == 200


def test_v1_rejects_a_beta_field_in_a_request(project):
    reply = project.post(f"{B}/instanceGroupManagers", GROUP | {"updatePolicy": {"minReadySec": 0}})
    refused(reply, 400, "badRequest", 'Unknown name "minReadySec"')


@pytest.mark.parametrize("path", [f"{B}/instances/m1", f"{R}/instanceTemplates/t"])
def test_the_full_view_is_served_through_beta(project, path):
    assert project.get(f"{BETA}/{path}?view=FULL").body == project.get(path).body


def test_a_nat_is_patched_with_empty_lists(project):
    project.made(f"{R}/routers", NETWORK)
    nat = NAT | {"initialNatIps": [], "drainNatIps": [], "rules": [], "logConfig": None, "type": "PUBLIC"}
    assert project.patch(f"{BETA}/{R}/routers/x", {"nats": [nat]}).status == 200
    assert project.get(f"{R}/routers/x")["nats"][0]["name"] == "nat"
