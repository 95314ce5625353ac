"""Which admission webhooks a master reports, and when it reports them as down."""

from contextlib import nullcontext
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from ha_masters.node.agent.kubernetes import probes
from ha_masters.node.agent.kubernetes.webhooks import closed_webhooks, has_ready_pod
from ha_masters.node.contract.pool_status import MOST_LISTED
from ha_masters.node.contract.webhooks import NODES, ClosedWebhook
from ha_masters.node.host.web import WebError
from tests.node.agent.kubernetes.webhook_cases import (
    CASES,
    NAME,
    POLICY_ENGINE,
    SAFE,
    SERVICE,
    configuration,
)

ENGINE = ClosedWebhook("ValidatingWebhookConfiguration", "engine", NAME, "policy/engine", (NODES,))


class Api:
    """Has the Service of the policy engine, with a ready pod on the node `up`."""

    def __init__(self, *configurations):
        self.configurations, self.service, self.fails = configurations, SERVICE, False
        self.endpoints = [{"conditions": {"ready": True}, "nodeName": "up"}]

    def one_connection(self):
        return nullcontext()

    def get(self, path):
        if self.fails:
            raise WebError("timed out")
        match path.partition("?")[0].split("/")[-2:]:
            case [_, plural] if plural.endswith("webhookconfigurations"):
                return {"items": [each for each in self.configurations if each["kind"].lower() in plural]}
            case [_, "endpointslices"]:
                return {"items": [{"endpoints": self.endpoints}]}
            case ["services", "engine"]:
                return self.service
            case ["namespaces", name]:
                return {"metadata": {"labels": {"kubernetes.io/metadata.name": name}}}
            case ["leases", "up" | "lost" as node]:
                renewed = datetime.now(UTC) - timedelta(seconds=5 if node == "up" else 600)
                return {"spec": {"renewTime": renewed.strftime("%Y-%m-%dT%H:%M:%S.%fZ")}}
            case ["nodes", "without-lease"]:
                return {}
        return None


@pytest.mark.parametrize(("webhook", "covers"), CASES.values(), ids=list(CASES))
def test_what_a_webhook_covers(webhook, covers):
    assert closed_webhooks(Api(configuration(webhook)).get) == (replace(ENGINE, covers=covers),)


@pytest.mark.parametrize(
    ("change", "found"),
    [
        ({"failurePolicy": "Ignore"}, ()),
        ({"clientConfig": {"url": "https://engine.example.com"}}, ()),
        ({"matchConditions": [{"name": "x", "expression": "false"}]}, (replace(ENGINE, conditional=True),)),
    ],
    ids=["fails open", "runs outside the cluster", "has conditions"],
)
def test_other_kinds_of_webhook(change, found):
    assert closed_webhooks(Api(configuration(POLICY_ENGINE | change)).get) == found


def test_a_service_without_a_selector_needs_no_pods_and_a_missing_one_has_none():
    api = Api(configuration(POLICY_ENGINE, kind="MutatingWebhookConfiguration"))
    api.service = {"spec": {}}
    assert closed_webhooks(api.get) == ()
    api.service = None
    assert closed_webhooks(api.get) == (replace(ENGINE, kind="MutatingWebhookConfiguration"),)
    assert not has_ready_pod(api.get, "policy/engine", datetime.now(UTC))


@pytest.mark.parametrize(
    ("endpoints", "ready"),
    [
        (None, False),
        ([{"conditions": {"ready": False}, "nodeName": "up"}], False),
        ([{"conditions": {"ready": True}, "nodeName": "lost"}], False),
        ([{"conditions": {"ready": True}, "nodeName": "deleted"}], False),
        ([{"conditions": {"ready": True}, "nodeName": "without-lease"}], True),
        ([{"nodeName": "lost"}, {"nodeName": "up"}], True),
        ([{}], True),
    ],
)
def test_an_endpoint_counts_only_on_a_running_node(endpoints, ready):
    api = Api()
    api.endpoints = endpoints
    assert has_ready_pod(api.get, "policy/engine", datetime.now(UTC)) == ready


@pytest.fixture
def reported(monkeypatch, tmp_path):
    """Returns the webhooks in the status after a round of probes against `api` at the time `now`."""
    monkeypatch.setattr(probes, "LocalHost", lambda _: SimpleNamespace(apiserver_ready=lambda _: True))
    prober = probes.Prober(SimpleNamespace(api_addresses=(), node_name="m"), tmp_path)

    def at(now, api):
        monkeypatch.setattr(probes, "ApiserverClient", lambda *_: api)
        prober.tick(now)
        return prober.probes.webhooks

    return at


def test_a_webhook_is_down_after_half_a_minute_without_a_pod(reported):
    api = Api(configuration(POLICY_ENGINE), configuration(SAFE, name="safe"))
    assert reported(0, api) == (ENGINE,)
    api.endpoints = []
    assert [reported(now, api)[0].down for now in (15, 30, 45)] == [False, False, True]
    api.fails = True
    assert reported(60, api) == (replace(ENGINE, down=True),)
    assert reported(75, Api(configuration(POLICY_ENGINE))) == (ENGINE,)
    assert reported(90, Api()) == ()


def test_a_bounded_status_keeps_those_that_are_down(reported):
    uninstalled = POLICY_ENGINE | {"clientConfig": {"service": {"namespace": "policy", "name": "gone"}}}
    healthy = [configuration(POLICY_ENGINE, name=f"a{number}") for number in range(MOST_LISTED)]
    api = Api(*healthy, configuration(uninstalled, name="last"))
    reported(0, api)
    found = reported(30, api)
    assert (len(found), [each.configuration for each in found if each.down]) == (MOST_LISTED, ["last"])
