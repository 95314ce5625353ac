"""A machine installs the programs that its image lacks, before it runs them."""

import ast
import json
from pathlib import Path

import pytest

from ha_masters import node
from ha_masters.node.bootstrap.command import attempt
from ha_masters.node.contract.egress import PROXY
from ha_masters.node.host import egress, units
from ha_masters.node.host.files import under
from ha_masters.node.host.metadata_server import Metadata
from tests.node.bootstrap.site import install

LISTED = {program for programs in units.PROGRAMS.values() for program in programs}
SYSTEM = {"systemctl", "systemd-run", "busctl", "/lib/systemd/systemd-sysctl", "dpkg"}
OPTIONAL = {"ggactl_plugin"}


def test_every_program_that_is_run_by_name_has_its_package():
    run = {
        call.args[0].value
        for file in Path(node.__file__).parent.rglob("*.py")
        for call in ast.walk(ast.parse(file.read_text()))
        if isinstance(call, ast.Call) and ast.unparse(call.func).endswith("commands.run")
        if isinstance(call.args[0], ast.Constant)
    }
    assert "mkfs.ext4" in run
    assert run - LISTED - SYSTEM - OPTIONAL == set()


@pytest.mark.parametrize(
    ("program", "package"), [("mkfs.ext4", "e2fsprogs"), ("ss", "iproute2"), ("ip6tables", "iptables")]
)
def test_only_the_missing_package_is_installed_and_before_the_disk(root, cloud, programs, program, package):
    install(root, *units.PACKAGES, *units.RUNTIME_PACKAGES)
    under(root, f"/usr/sbin/{program}").unlink()
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    [installs] = [call for call in programs.calls if " install " in call]
    assert installs.endswith(f"--no-install-recommends {package}")
    first_use = next(call for call in programs.calls if call.startswith("blkid"))
    assert programs.calls.index(installs) < programs.calls.index(first_use)


def test_apt_has_its_proxy_before_the_first_installation(root, cloud, programs):
    cloud.metadata.change(**{PROXY: json.dumps({"url": cloud.url, "noProxy": []})})
    programs.failing = "apt-get"
    assert not attempt(root, Metadata(cloud.metadata.url), programs)
    assert cloud.url in under(root, egress.APT_PROXY).read_text()
