"""The workers' archive has all that a worker runs, and changes only with that."""

import io
import json
import shutil
import subprocess
import sys
import zipfile

import pytest

from ha_masters.lab.simulator.server import Simulator
from ha_masters.node.host import paths
from ha_masters.node.host.files import under
from ha_masters.node.host.metadata_server import ENDPOINT_VARIABLE
from ha_masters.node.release import zipapp
from tests.node.bootstrap.metadata_server import MetadataServer
from tests.node.bootstrap.site import KUBELET, Cloud, a_root
from tests.node.worker.test_registry import ASKED

SET_UP = """
import pathlib, sys
sys.path.insert(0, sys.argv[1])
import ha_masters.node.worker.command, ha_masters.node.worker.credential, ha_masters.node.worker.registry
from ha_masters.node.bootstrap import worker_command
worker_command.LocalCommands.run = lambda *command, **options: (0, "etcd:1")
worker_command.MetadataBackoff.wait = lambda backoff: sys.exit("the attempt failed")
worker_command.main(pathlib.Path(sys.argv[2]))
print(*(module.__file__ for name, module in sys.modules.items() if name.startswith("ha_masters")))
"""


@pytest.fixture
def archive(tmp_path):
    file = tmp_path / "node.pyz"
    file.write_bytes(zipapp.worker_zipapp())
    return file


@pytest.fixture
def sources(tmp_path, monkeypatch):
    """A copy of the sources, from which the archives are built."""
    copy = shutil.copytree(zipapp.NODE, tmp_path / "node", ignore=shutil.ignore_patterns("__pycache__"))
    monkeypatch.setattr(zipapp, "NODE", copy)
    return copy


def isolated(server, *arguments, stdin=""):
    """Runs Python without this checkout and without site-packages."""
    with server.serving():
        done = subprocess.run(
            [sys.executable, "-I", "-S", *arguments],
            input=stdin,
            env={ENDPOINT_VARIABLE: server.url},
            capture_output=True,
            text=True,
            check=False,
            timeout=60,
        )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def names(data):
    return set(zipfile.ZipFile(io.BytesIO(data)).namelist())


def digests():
    return zipapp.sha256(zipapp.zipapp()), zipapp.sha256(zipapp.worker_zipapp())


def append(file, text):
    file.write_text(file.read_text() + text)


def test_it_sets_up_a_worker_and_has_no_unused_module(tmp_path, archive):
    root, simulator = a_root(tmp_path / "root"), Simulator(tmp_path / "simulator").start()
    try:
        output = isolated(Cloud(simulator.url).worker_metadata(), "-c", SET_UP, archive, root)
    finally:
        simulator.stop()
    assert under(root, f"{paths.BINARIES}/kubelet").read_bytes() == KUBELET
    loaded = {file.removeprefix(f"{archive}/") for file in output.splitlines()[-1].split()}
    assert names(archive.read_bytes()) == {"__main__.py", *loaded}


def test_it_answers_the_kubelet(archive):
    answer = isolated(MetadataServer({}), archive, "registry", stdin=json.dumps(ASKED))
    assert json.loads(answer)["kind"] == "CredentialProviderResponse"


@pytest.mark.parametrize(
    "module",
    [
        "agent/loop.py",
        "planner/membership.py",
        "bootstrap/master.py",
        "contract/status.py",
        "manifests/apiserver_files.py",
    ],
)
def test_a_change_of_the_masters_code_leaves_it_unchanged(sources, module):
    masters, workers = digests()
    append(sources / module, "# A comment.\n")
    assert (digests()[0] == masters, digests()[1]) == (False, workers)


def test_a_new_module_for_masters_leaves_it_unchanged(sources):
    _, workers = digests()
    (sources / "contract/new.py").touch()
    (sources / "contract/__init__.py").write_text('"""new.py  a module that is listed here"""\n')
    assert digests()[1] == workers


def test_it_follows_a_new_import_through_functions_and_packages(sources):
    (sources / "extra").mkdir()
    (sources / "extra/__init__.py").write_text("import ha_masters.node.extra.second\n")
    (sources / "extra/first.py").touch()
    (sources / "extra/second.py").touch()
    before = names(zipapp.worker_zipapp())
    append(sources / "host/web.py", "def later():\n    from ha_masters.node.extra import first\n")
    added = names(zipapp.worker_zipapp()) - before
    assert added == {f"ha_masters/node/extra/{name}.py" for name in ("__init__", "first", "second")}


def test_no_digest_depends_on_line_endings(sources):
    before = digests()
    for file in sources.rglob("*.py"):
        file.write_bytes(file.read_bytes().replace(b"\n", b"\r\n"))
    assert digests() == before
