"""Runs `ha-masters destroy` against a simulator that enforces the shipped roles, and lists what it leaves."""

import json
import subprocess
import sys
from contextlib import contextmanager

from ha_masters.cli.selftest.leftovers import leftovers
from ha_masters.config.resource_names import Names
from ha_masters.google.provider_config import ProviderConfig
from ha_masters.google.transport import Google
from ha_masters.lab.environment import endpoints
from ha_masters.lab.guest_model import GuestModel
from ha_masters.lab.simulator.server import Simulator
from tests.policies.conftest import ActingStack
from tests.policies.test_features import UPDATE, accounts, prepare
from tests.stack.harness import CLUSTER, PROJECT, WRITES_STATE_ONCE, Cloud, Outcome

COMMAND = (sys.executable, "-m", "ha_masters.cli", "destroy")


@contextmanager
def under_shipped_roles(folder, toolchain):
    """Yields an empty stack whose commands have the roles of the account `update`."""
    with Simulator(folder / "cloud", guests=GuestModel, permissions=accounts()) as simulator:
        prepare(simulator.url, {}, folder)
        yield ActingStack(folder / "stack", Cloud(simulator.url, None), toolchain, who=UPDATE).create()


def destroy(stack, *flags, typed=CLUSTER):
    stack.cloud.typed("ha-masters destroy")
    done = subprocess.run(
        [*COMMAND, *flags],
        cwd=stack.folder,
        env=stack.environment | WRITES_STATE_ONCE,
        input=f"{typed}\n",
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=stack.command_deadline_seconds,
        check=False,
    )
    return Outcome(done.returncode, done.stdout, 0.0)


def left_in_google(stack, monkeypatch, cluster=CLUSTER):
    """Returns what Google lists of the cluster, except its disks' final snapshots and the project's default account."""
    for name, value in {**endpoints(stack.cloud.url), "GOOGLE_OAUTH_ACCESS_TOKEN": "lab-owner"}.items():
        monkeypatch.setenv(name, value)
    left = leftovers(Google(ProviderConfig.read({"project": PROJECT}.get)), Names(cluster, PROJECT))
    assert not left.unchecked
    return [each for each in left.found if not each.startswith("snapshots ") and "@developer." not in each]


def left_in_state(stack):
    deployment = json.loads(stack.run("stack", "export").output)["deployment"]
    pending = [each["resource"] for each in deployment.get("pending_operations") or ()]
    return [each["urn"].rpartition("::")[2] for each in (*(deployment.get("resources") or ()), *pending)]
