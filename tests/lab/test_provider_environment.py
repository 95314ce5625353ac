"""What a lab gives Pulumi and its plugins, whichever they are. `pulumi` is a script."""

import io
import os
import pty
import subprocess
import sys
from contextlib import redirect_stdout

import pytest

from ha_masters.lab import environment, quiet
from ha_masters.lab.cli import main
from ha_masters.lab.session import Session
from ha_masters.lab.toolchain import recipe


@pytest.fixture
def session(monkeypatch, tmp_path):
    """A lab that uses the Pulumi and the plugins that its user has installed in PULUMI_HOME."""
    pulumi = tmp_path / "bin" / "pulumi"
    pulumi.parent.mkdir()
    pulumi.write_text(f'#!/bin/sh\n[ "$1" = version ] && echo v{recipe.ENGINE} || env\nexit "${{CODE:-0}}"\n')
    pulumi.chmod(0o755)
    for name in recipe.PROVIDERS:
        (tmp_path / recipe.plugin(name)).parent.mkdir(parents=True)
        (tmp_path / recipe.plugin(name)).touch()
    monkeypatch.setenv("PATH", str(pulumi.parent), prepend=os.pathsep)
    monkeypatch.setenv("PULUMI_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setenv("HTTPS_PROXY", "the user's")
    monkeypatch.delenv("HA_MASTERS_TOOLCHAIN")
    monkeypatch.setattr("ha_masters.lab.toolchain.download.install", lambda *_: pytest.fail("a download"))
    monkeypatch.setattr(Session, "_start", lambda *_: None)
    monkeypatch.setattr(Session, "_clean", lambda _: False)
    lab("up", "--guests", "none")
    return Session("mine")


def lab(*arguments):
    with redirect_stdout(io.StringIO()) as output, pytest.raises(SystemExit, match="0"):
        main([*arguments, "--name", "mine"])
    return output.getvalue()


def enter(session, monkeypatch):
    for name, value in session.environment().items():
        monkeypatch.setenv(name, value)


def shown(command):
    """The environment that `command` prints in a shell with `lab env`."""
    exports = lab("env")
    output = subprocess.check_output(["sh", "-c", f"{exports}\n{exports}\n{command}"], text=True, timeout=60)
    return dict(line.partition("=")[::2] for line in output.splitlines())


def test_the_plugins_in_pulumi_home_are_used_also_from_a_labs_shell(session, monkeypatch, tmp_path):
    link = session.state / "pulumi" / "plugins"
    assert link.readlink() == tmp_path / "home" / "plugins"
    enter(session, monkeypatch)
    lab("up")
    assert link.readlink() == tmp_path / "home" / "plugins"
    link.unlink()  # As by `lab reset`.
    environment.prepare(session.state, None)
    assert link.readlink() != link


def test_plugins_cannot_reach_google_and_the_shell_keeps_its_proxy(session):
    seen = shown("pulumi preview")
    assert (seen["HTTPS_PROXY"], seen["https_proxy"]) == ("http://127.0.0.1:0", "")
    assert seen["NO_PROXY"] == seen["no_proxy"] == "127.0.0.1,localhost,0.0.0.0/0"
    assert seen["PULUMI_GCP_SKIP_REGION_VALIDATION"] == "true"
    for command in ("env", "pulumi plugin install"):
        assert shown(command)["HTTPS_PROXY"] == "the user's"
    child = subprocess.check_output(["pulumi", "up"], env=session.environment(), text=True)
    assert "HTTPS_PROXY=http://127.0.0.1:0" in child


def test_the_program_does_not_get_the_closed_proxy(session):
    command = [sys.executable, "-c", "import urllib.request as r; print(r.getproxies().get('https'))"]
    assert subprocess.check_output(command, env=shown("pulumi up"), text=True) == "None\n"


def test_each_provider_gets_the_api_version_that_it_speaks(session, tmp_path):
    assert session.variables()["GOOGLE_COMPUTE_CUSTOM_ENDPOINT"] == f"{session.url}/compute/beta/"
    session.remember_toolchain(tmp_path / "bin", tmp_path / "built", {})
    assert session.variables()["GOOGLE_COMPUTE_CUSTOM_ENDPOINT"] == f"{session.url}/compute/v1/"


@pytest.mark.parametrize(("published", "code"), [(True, 3), (True, 0), (False, 3)])
def test_a_failed_update_with_published_plugins_names_the_variable(
    session, monkeypatch, tmp_path, capsys, published, code
):
    session.remember_toolchain(tmp_path / "bin", None, {}, published=published)
    enter(session, monkeypatch)
    monkeypatch.setenv("CODE", str(code))
    assert quiet.run(["pulumi", "up"], tmp_path / "log") == code
    in_log = capsys.readouterr().out.splitlines()[-1].startswith("This lab runs Pulumi's published plugins")

    screen, terminal = pty.openpty()
    with os.fdopen(screen, "rb", buffering=0) as reader, os.fdopen(terminal, "wb", buffering=0) as writer:
        assert subprocess.call(["pulumi", "up"], stdout=subprocess.DEVNULL, stderr=writer) == code
        writer.write(b".")
        on_terminal = b"HA_MASTERS_TOOLCHAIN=source" in reader.read(4096)
    assert in_log == on_terminal == (published and code != 0)


def test_lab_up_rejects_an_unknown_toolchain(session, monkeypatch, capsys):
    monkeypatch.setenv("HA_MASTERS_TOOLCHAIN", "binary")
    with pytest.raises(SystemExit, match="1"):
        main(["up", "--name", "mine"])
    assert capsys.readouterr().err.startswith(
        "lab: HA_MASTERS_TOOLCHAIN is 'binary'. Set it to source or download"
    )
