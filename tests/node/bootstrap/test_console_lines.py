"""Gates understand what a boot prints on the serial console."""

import subprocess

from ha_masters.gates.console import boot
from ha_masters.node.bootstrap.command import attempt
from ha_masters.node.host.metadata_server import Metadata
from ha_masters.node.release.startup import STARTUP_SCRIPT


def test_a_gate_tells_a_failed_attempt_from_one_in_progress(root, cloud, programs, capsys):
    programs.failing = "apt-get"
    assert not attempt(root, Metadata(cloud.metadata.url), programs)
    failed = capsys.readouterr().out
    assert boot(failed).failing
    assert "apt-get" in boot(failed).line
    programs.failing = ""
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    succeeded = capsys.readouterr().out
    assert boot(failed + succeeded.splitlines()[0]).working
    assert boot(failed + succeeded).line == "m1-b is set up"


def test_the_start_up_script_prints_why_it_cannot_fetch_the_agent(tmp_path, cloud):
    cloud.metadata.change(agent_sha256="0" * 64)
    script = STARTUP_SCRIPT.replace("/opt/ha-masters", str(tmp_path / "opt")).replace("sleep 5", "exit")
    variables = {"PATH": "/usr/bin:/bin", "HA_MASTERS_METADATA": cloud.metadata.url}
    done = subprocess.run(
        ["bash", "-c", script], env=variables, capture_output=True, text=True, check=False, timeout=30
    )
    assert boot(done.stderr).failing
    assert "404" in boot(done.stderr).line
