"""A feature gate and a flag take effect on live machines, a bad value stops at the first master, and both are reverted."""

import json

import pytest

from ha_masters.lab.machines.image.recipe import BUSYBOX
from tests.e2e.history import BOOT_SECONDS, history
from tests.e2e.lab import on_machines
from tests.e2e.serving import serve_web
from tests.e2e.site import GATE_SECONDS, THREE, site, vm
from tests.stack.harness import REGION
from tests.waiting import PATIENCE, until

pytestmark = [*on_machines(timeout=2400), pytest.mark.live]

TWO = THREE[:2]
GATE = "ContainerStopSignals"
FLAGS = {"service-node-port-range": "20000-20100"}
BAD = {**FLAGS, "tls-min-version": "VersionTLS99"}
STOPS_SECONDS = int(100 * PATIENCE)


def test_gates_and_flags_take_effect_and_are_reverted(tmp_path_factory):
    with site(tmp_path_factory.mktemp("flags")) as life:
        plain = life.stack.config | {
            "pools": [{"name": "web", "zones": [f"{REGION}-b"], "size": 1, "drainTimeout": "5m"}],
            "metricsServer": False,
        }
        life.stack.config = plain
        life.up(TWO)
        life.nodes_number(3, BOOT_SECONDS)
        assert _effects(life) == {"keeps the field": False, "kubelets": [False] * 3, "low port": False}

        with history(life, "a feature gate and a flag, a bad value, and their revert"):
            life.stack.config = plain | {
                "featureGates": {GATE: True},
                "controlPlane": {"apiServerFlags": FLAGS},
                "clusterDns": {"hosts": {"db.corp.example": ["10.1.0.7"]}},
            }
            life.up(TWO)
            assert _effects(life) == {"keeps the field": True, "kubelets": [True] * 3, "low port": True}
            serve_web(life, 1)
            lookup = ("exec", "deployment/web", "--", BUSYBOX, "nslookup", "db.corp.example.")
            until(
                "a pod resolves the fixed host", lambda: "10.1.0.7" in life.kubectl(*lookup, check=False), 180
            )
            life.kubectl("delete", "deployment/web", "--wait=false")

            life.stack.gate_deadline_seconds = STOPS_SECONDS
            stopped = life.stack.up(TWO, check=False, controlPlane={"apiServerFlags": BAD})
            life.stack.gate_deadline_seconds = GATE_SECONDS
            assert stopped.code != 0
            assert "VersionTLS99" in stopped.output.rpartition("its log:")[2], stopped.output
            assert ["VersionTLS99" in _metadata(life, each) for each in TWO] == [True, False]
            assert life.kubectl("get", "--raw=/readyz") == "ok"

            life.stack.config = plain
            life.up(TWO)
        assert _effects(life) == {"keeps the field": False, "kubelets": [False] * 3, "low port": False}


def _effects(life):
    """Without the gate, the API server drops a container's stop signal."""
    container = {"name": "a", "image": "a", "lifecycle": {"stopSignal": "SIGUSR1"}}
    overrides = json.dumps({"spec": {"os": {"name": "linux"}, "containers": [container]}})
    pod = life.kubectl("run", "a", "--image=a", f"--overrides={overrides}", "--dry-run=server", "-o", "json")
    # A dry run doesn't check the port's range.
    service = life.kubectl("create", "service", "nodeport", "a", "--tcp=80", "--node-port=20050", check=False)
    life.kubectl("delete", "service/a", "--ignore-not-found")
    life.nodes_number(3, BOOT_SECONDS)
    metrics = (life.kubectl("get", f"--raw=/api/v1/nodes/{node}/proxy/metrics") for node in life.nodes())
    enabled = f'kubernetes_feature_enabled{{name="{GATE}",stage="ALPHA"}} 1'
    return {
        "keeps the field": "SIGUSR1" in pod,
        "kubelets": [enabled in each for each in metrics],
        "low port": "created" in service,
    }


def _metadata(life, replica):
    return json.dumps(
        life.cloud.compute("GET", f"zones/{REGION}-{replica[-1]}/instances/{vm(replica)}")["metadata"]
    )
