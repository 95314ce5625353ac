"""A release replaces workers only if their own code changes, and the preview says what the update does."""

import shutil

import pulumi
import pytest

from ha_masters.node.release import zipapp
from tests.components.recording import run_program
from tests.components.stacks import stack

CONFIG = stack(1, pools=[{"name": "web", "zones": ["europe-west1-b"], "size": 2}])
TEMPLATE = "pool-web-template"


@pytest.fixture(scope="module")
def first():
    return run_program(CONFIG)


def test_template_names_the_workers_archive_and_waits_for_it(first):
    digest, archive = first[TEMPLATE].inputs["metadata"]["agent-sha256"], first["workers-agent"]
    assert digest == zipapp.sha256(zipapp.worker_zipapp())
    assert archive.inputs["name"] == f"agent/{digest}.pyz"
    assert "workers-agent" in first[TEMPLATE].dependencies
    assert (archive.delete_before_replace, archive.retain_on_delete) == (False, True)


@pytest.mark.parametrize(("module", "replaced"), [("agent/loop.py", False), ("worker/joining.py", True)])
def test_only_the_workers_code_replaces_workers(first, tmp_path, monkeypatch, module, replaced):
    copy = shutil.copytree(zipapp.NODE, tmp_path / "node", ignore=shutil.ignore_patterns("__pycache__"))
    (copy / module).write_text((copy / module).read_text() + "# The next release.\n")
    monkeypatch.setattr(zipapp, "NODE", copy)
    printed = []
    for level in ("info", "warn"):
        monkeypatch.setattr(pulumi.log, level, lambda text, *_, **__: printed.append(text))

    second = run_program(CONFIG, state=first.state, preview=True)

    plan = "\n".join(printed)
    assert "the masters' agent" in plan
    assert (second[TEMPLATE].inputs != first[TEMPLATE].inputs) == replaced
    assert ("pools.web" in plan) == replaced
    assert ("2 nodes are replaced, because of the release of ha-masters" in plan) == replaced
