"""Workload identity pools, the token exchange, and what a federated principal may do."""

import pytest

from ha_masters.lab.simulator.client import Client
from ha_masters.lab.simulator.clock import ManualClock
from ha_masters.lab.simulator.server import Simulator
from ha_masters.lab.simulator.services.iam.workload_pools import KEPT_SECONDS
from tests.federation import POOLS, create_provider, exchanged, key_pair, provider_body, signed, upload

(FIRST, FIRST_PUBLIC), (SECOND, SECOND_PUBLIC) = key_pair(1), key_pair(2)
OBJECTS = "/storage/v1/b/orders/o"


@pytest.fixture
def cloud(simulator):
    return Client(simulator.url)


@pytest.fixture
def provider(cloud):
    return create_provider(cloud, FIRST_PUBLIC)


@pytest.mark.parametrize(
    "member",
    [
        "principal://iam.googleapis.com/{}/subject/system:serviceaccount:shop:reader",
        "principalSet://iam.googleapis.com/{}/attribute.namespace/shop",
    ],
)
def test_a_principal_has_only_its_grants_and_only_while_the_pool_is_enabled(cloud, provider, member):
    pool = provider.partition("/providers/")[0]
    assert cloud.post("/storage/v1/b?project=lab-project", {"name": "orders"}).status == 200
    binding = {"role": "roles/storage.objectViewer", "members": [member.format(pool)]}
    assert cloud.put("/storage/v1/b/orders/iam", {"bindings": [binding]}).status == 200
    shop, other = (
        Client(cloud.url, token=exchanged(cloud.url, provider, signed(FIRST, provider, namespace)))
        for namespace in ("shop", "other")
    )
    assert [shop.get(OBJECTS).status, other.get(OBJECTS).status, shop.get(f"/v1/{pool}").status] == [
        200,
        403,
        403,
    ]

    cloud.patch(f"/v1/{pool}?updateMask=disabled", {"disabled": True})
    assert (shop.get(OBJECTS).status, exchanged(cloud.url, provider, signed(FIRST, provider))) == (403, None)
    cloud.patch(f"/v1/{pool}?updateMask=disabled", {})
    assert shop.get(OBJECTS).status == 200


@pytest.mark.parametrize(
    "claims",
    [
        {"aud": ["https://kubernetes.default.svc.cluster.local"]},
        {"iss": "https://accounts.example.com"},
        {"exp": 1},
        {"sub": "x" * 128},
        {"kubernetes.io": {}},
    ],
)
def test_a_token_with_wrong_claims_is_rejected(cloud, provider, claims):
    assert exchanged(cloud.url, provider, signed(FIRST, provider, **claims)) is None


def test_only_uploaded_keys_are_accepted(cloud, provider):
    old, new = signed(FIRST, provider), signed(SECOND, provider)
    mixed = f"{old.rpartition('.')[0]}.{new.rpartition('.')[2]}"

    def accepted():
        return [exchanged(cloud.url, provider, each) is not None for each in (old, new, mixed, "text")]

    assert accepted() == [True, False, False, False]
    upload(cloud, provider, FIRST_PUBLIC, SECOND_PUBLIC)
    assert accepted() == [True, True, False, False]
    upload(cloud, provider, SECOND_PUBLIC)
    assert accepted() == [False, True, False, False]


@pytest.mark.parametrize(
    ("id_", "changes", "status"),
    [
        ("abc", {}, 400),
        ("gcp-one", {}, 400),
        ("kubernetes", {}, 409),
        ("other", {"attributeMapping": {"attribute.a": "assertion.sub"}}, 400),
        (
            "other",
            {"oidc": {"issuerUri": "https://a.example", "jwksJson": '{"keys": [{"kty": "EC", "d": ""}]}'}},
            400,
        ),
        ("other", {"attributeCondition": "true"}, 501),
    ],
)
def test_an_invalid_provider_is_rejected(cloud, provider, id_, changes, status):
    path = f"{POOLS}/k8s-dev/providers?workloadIdentityPoolProviderId={id_}"
    assert cloud.post(path, provider_body(FIRST_PUBLIC) | changes).status == status


def test_a_deleted_pool_blocks_its_id_for_30_days(tmp_path):
    clock = ManualClock()
    with Simulator(tmp_path, clock=clock) as running:
        cloud, create, pool = Client(running.url), f"{POOLS}?workloadIdentityPoolId=pool", f"{POOLS}/pool"
        cloud.post(create, {})
        cloud.delete(pool)
        assert (cloud.get(pool)["state"], cloud.post(create, {}).status) == ("DELETED", 409)
        cloud.post(f"{pool}:undelete", {})
        assert cloud.get(pool)["state"] == "ACTIVE"
        cloud.delete(pool)
        clock.advance(KEPT_SECONDS)
        assert (cloud.get(pool).status, cloud.post(create, {}).status) == (404, 200)


def test_an_organization_can_restrict_issuers(cloud, provider):
    body, path = (
        provider_body(FIRST_PUBLIC),
        f"{POOLS}/k8s-dev/providers?workloadIdentityPoolProviderId=second",
    )
    for issuer, status in (("https://sts.amazonaws.com", 400), (body["oidc"]["issuerUri"], 200)):
        rule = {"values": {"allowedValues": [issuer]}}
        cloud.post("/lab/v1/org-policies", {"iam.workloadIdentityPoolProviders": rule})
        assert cloud.post(path, body).status == status
