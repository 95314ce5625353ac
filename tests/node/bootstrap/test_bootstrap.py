"""A machine set up below a folder: what it has afterwards, what a second boot does, and what a failure says."""

from __future__ import annotations

import hashlib
import json
import subprocess
import threading
from pathlib import Path

import pytest

from ha_masters.node.bootstrap import every_machine
from ha_masters.node.bootstrap.command import attempt
from ha_masters.node.bootstrap.every_machine import Site, update_zipapp
from ha_masters.node.contract import bucket_layout
from ha_masters.node.contract.fields import FormatError
from ha_masters.node.contract.metadata import Machine
from ha_masters.node.contract.secret_files import NEEDED
from ha_masters.node.contract.status import ReplicaStatus
from ha_masters.node.host import disk, endpoints, paths
from ha_masters.node.host.commands import MachineError
from ha_masters.node.host.files import under
from ha_masters.node.host.metadata_server import Metadata
from ha_masters.node.host.units import GUEST_AGENT_CONFIG, GUEST_AGENT_CONTROL, PACKAGES, RUNTIME_PACKAGES
from ha_masters.node.release.startup import STARTUP_SCRIPT
from tests.node.bootstrap.site import KUBELET, Cloud, Programs, artifacts, install
from tests.node.host.test_archives import packed
from tests.node.manifests.test_manifests import PLAIN


def status(cloud: Cloud) -> ReplicaStatus:
    text = cloud.bucket.read("status/m1-b.json")
    assert text
    return ReplicaStatus.parse(text.content)


def test_a_bare_machine_has_all_that_it_needs_afterwards(
    root: Path, cloud: Cloud, programs: Programs
) -> None:
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    assert under(root, f"{paths.BINARIES}/kubelet").read_bytes() == KUBELET
    modes = {file.stat().st_mode & 0o777 for file in under(root, paths.SECRETS).iterdir()}
    assert modes == {0o600}
    assert under(root, paths.ETCD_DATA).is_dir()
    assert 'subnet": "10.64.0.0/24' in under(root, "/etc/cni/net.d/10-ha-masters.conflist").read_text()
    assert [each.split()[0] for each in programs.calls[3:6]] == ["blkid", "mkfs.ext4", "e2fsck"]
    assert programs.calls[-1] == "systemctl restart kubelet.service"


def test_another_boot_fetches_and_restarts_nothing(root: Path, cloud: Cloud, programs: Programs) -> None:
    attempt(root, Metadata(cloud.metadata.url), programs)
    programs.taken()
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    assert programs.taken() == [
        "/lib/systemd/systemd-sysctl /etc/sysctl.d/90-ha-masters.conf",
        "ctr --namespace k8s.io images list --quiet",
        "systemctl enable --now kubelet.service ha-masters-agent.service ha-masters-grow.service",
    ]


@pytest.mark.parametrize("fails", ["", "systemctl enable"], ids=["at once", "once what was cut off goes on"])
def test_another_authority_starts_the_kubelet_anew(
    root: Path, cloud: Cloud, programs: Programs, fails: str
) -> None:
    """It reads once whom it takes for the API."""
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    programs.taken()
    files = dict.fromkeys(NEEDED, "x") | {"ca.crt": "x and y"}
    cloud.metadata.change(secret=cloud.add_secret(files))
    programs.failing = fails
    assert attempt(root, Metadata(cloud.metadata.url), programs) == (not fails)
    programs.failing = ""
    if fails:
        assert "systemctl restart kubelet.service" not in programs.taken()
        assert attempt(root, Metadata(cloud.metadata.url), programs)
    assert "systemctl restart kubelet.service" in programs.taken()


@pytest.mark.parametrize(
    "step", ["install --no-install-recommends", "try-restart google-guest-agent", "restart containerd"]
)
def test_what_failed_half_way_is_done_the_next_time(
    root: Path, cloud: Cloud, programs: Programs, step: str
) -> None:
    programs.failing = step
    assert not attempt(root, Metadata(cloud.metadata.url), programs)
    install(root, *PACKAGES, *RUNTIME_PACKAGES)  # dpkg unpacks before it configures.
    programs.failing = ""
    programs.taken()
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    assert [call for call in programs.taken() if step in call]


OLD_AGENT = "systemctl try-restart google-guest-agent.service"
CORE_PLUGIN = "ggactl_plugin coreplugin restart"


@pytest.mark.parametrize(
    ("control", "codes", "told"),
    [
        pytest.param(False, {}, [OLD_AGENT], id="the agent of before 2025"),
        pytest.param(True, {}, [CORE_PLUGIN], id="the core plugin"),
        pytest.param(True, {CORE_PLUGIN: 1}, [CORE_PLUGIN, OLD_AGENT], id="the core plugin is turned off"),
        pytest.param(
            True, {CORE_PLUGIN: 1, OLD_AGENT: 5}, [CORE_PLUGIN, OLD_AGENT], id="it hasn't begun, and is alone"
        ),
    ],
)
def test_google_s_guest_agent_leaves_the_pods_range_alone(
    root: Path, cloud: Cloud, programs: Programs, control: bool, codes: dict[str, int], told: list[str]
) -> None:
    file = under(root, GUEST_AGENT_CONFIG)
    file.parent.mkdir(parents=True)
    file.write_text("[Daemons]\nnetwork_daemon = true\n")
    if control:
        under(root, GUEST_AGENT_CONTROL).parent.mkdir(parents=True, exist_ok=True)
        under(root, GUEST_AGENT_CONTROL).touch()
    programs.codes = codes
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    assert "network_daemon = true" in file.read_text()
    assert "ip_aliases = false" in file.read_text()
    assert [call for call in programs.taken() if call in (OLD_AGENT, CORE_PLUGIN)] == told
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    assert not {OLD_AGENT, CORE_PLUGIN}.intersection(programs.taken())


def test_a_suite_that_has_gone_and_a_dpkg_that_was_cut_off_stop_no_first_boot(
    root: Path, cloud: Cloud, programs: Programs
) -> None:
    """`apt-get update` then ends with 100, though what is installed comes from the suites that are there."""
    apt = "env DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=120"
    programs.codes = {f"{apt} update": 100}
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    installs = [call.replace(apt, "apt") for call in programs.calls if "dpkg " in call or apt in call]
    assert [" ".join(call.split()[:2]) for call in installs] == [
        "dpkg --configure",
        "apt update",
        "apt install",
    ]


def pin_runtime(cloud: Cloud, containerd: bytes) -> None:
    """What runs containers lies on the mirror, and the metadata name it."""
    plugins, runc = packed({"./ptp": b"plugin"}), b"runc"
    for name, content in (("c.tgz", containerd), ("cni.tgz", plugins), ("runc", runc)):
        cloud.bucket.write(f"mirror/{name}", content)
    pinned = artifacts()
    pinned["binaries"] = [each("runc", "runc", runc), each("kubelet", "kubelet", KUBELET)]
    pinned["archives"] = [each("containerd", "c.tgz", containerd), each("cni-plugins", "cni.tgz", plugins)]
    cloud.metadata.change(machine_config=json.dumps(PLAIN | {"artifacts": pinned}))


def each(name: str, path: str, content: bytes) -> dict[str, str]:
    return {"name": name, "path": path, "sha256": hashlib.sha256(content).hexdigest()}


def test_a_pinned_runtime_takes_the_place_of_debian_s(root: Path, cloud: Cloud, programs: Programs) -> None:
    pin_runtime(cloud, packed({"bin/containerd": b"daemon", "bin/ctr": b"client"}))
    assert attempt(root, Metadata(cloud.metadata.url), programs)
    [installs] = [call for call in programs.calls if "apt-get" in call and " install " in call]
    assert installs.endswith("--no-install-recommends iptables e2fsprogs iproute2 kmod mount util-linux")
    assert under(root, "/usr/local/bin/containerd").read_bytes() == b"daemon"
    settings = under(root, "/etc/sysctl.d/90-ha-masters.conf").read_text().splitlines()
    assert {"net.ipv4.ip_forward = 1", "fs.inotify.max_user_instances = 8192"} <= set(settings)
    tracked = under(root, "/etc/modprobe.d/ha-masters.conf").read_text()
    assert 8 * int(tracked.removeprefix("options nf_conntrack hashsize=")) == 2**20, "kube-proxy's own most"
    assert under(root, "/opt/cni/bin/ptp").exists()
    assert under(root, f"{paths.BINARIES}/runc").stat().st_mode & 0o777 == 0o755
    assert "version = 3\n" in under(root, "/etc/containerd/config.toml").read_text()
    restarted = programs.calls.index("systemctl restart containerd.service")
    assert programs.calls[restarted - 1 : restarted + 1] == [
        "systemctl enable containerd.service",
        "systemctl restart containerd.service",
    ]


def test_a_pinned_runtime_is_restarted_for_another_one_only(
    root: Path, cloud: Cloud, programs: Programs
) -> None:
    install(root, *PACKAGES)  # As on Google's Debian.
    restarts = []
    for containerd in (b"daemon", b"daemon", b"a later one"):
        pin_runtime(cloud, packed({"bin/containerd": containerd}))
        assert attempt(root, Metadata(cloud.metadata.url), programs)
        calls = programs.taken()
        assert not [call for call in calls if "apt-get" in call]
        restarts.append(calls.count("systemctl restart containerd.service"))
    assert restarts == [1, 0, 1]


def test_a_boot_without_google_s_apis_goes_on_with_what_is_here(
    root: Path, cloud: Cloud, programs: Programs
) -> None:
    attempt(root, Metadata(cloud.metadata.url), programs)
    nowhere = "http://127.0.0.1:1"
    cloud.metadata.change(storage_endpoint=nowhere, secretmanager_endpoint=nowhere)
    assert attempt(root, Metadata(cloud.metadata.url), programs)


@pytest.mark.parametrize(
    ("what", "reason"),
    [
        pytest.param("disk", "waited 0 s for the data disk", id="no disk"),
        pytest.param("secret", "lacks secrets-encryption.key", id="a key is missing"),
        pytest.param("checksum", "and 0000", id="another kubelet than was pinned"),
        pytest.param("packages", "apt-get", id="packages can't be installed"),
    ],
)
def test_a_start_that_fails_says_why_in_the_bucket(
    root: Path,
    cloud: Cloud,
    programs: Programs,
    monkeypatch: pytest.MonkeyPatch,
    what: str,
    reason: str,
) -> None:
    monkeypatch.setattr(disk.prepare, "__defaults__", (0.0,))
    match what:
        case "disk":
            under(root, disk.DEVICE).unlink()
        case "secret":
            files = {name: "x" for name in NEEDED if name != "secrets-encryption.key"}
            cloud.metadata.change(secret=cloud.add_secret(files))
        case "checksum":
            pinned = artifacts()
            pinned["binaries"] = [{"name": "kubelet", "path": "kubelet", "sha256": "0" * 64}]
            cloud.metadata.change(machine_config=json.dumps(PLAIN | {"artifacts": pinned}))
        case _:
            programs.failing = "apt-get"
    assert not attempt(root, Metadata(cloud.metadata.url), programs)
    assert status(cloud).phase == "failed"
    assert reason in status(cloud).reason


@pytest.mark.parametrize(
    ("kind", "content", "said"),
    [
        pytest.param("xfs", b"", "holds xfs", id="another filesystem"),
        pytest.param("", b"something", "has data but no filesystem", id="data without a filesystem"),
    ],
)
def test_a_disk_that_may_hold_something_is_never_formatted(
    root: Path, kind: str, content: bytes, said: str
) -> None:
    programs = Programs(root, kind)
    under(root, disk.DEVICE).write_bytes(content)
    with pytest.raises(MachineError, match=said):
        disk.prepare(root, programs)
    assert not [each for each in programs.calls if each.startswith("mkfs")]


def test_a_disk_with_data_is_mounted_as_it_is(root: Path) -> None:
    programs = Programs(root, "ext4")
    disk.prepare(root, programs)
    assert not [each for each in programs.calls if each.startswith("mkfs")]
    assert disk.is_mounted(root)


def test_metadata_without_an_attribute_are_refused_by_its_name(cloud: Cloud) -> None:
    document, _ = Metadata(cloud.metadata.url).instance()
    del document["attributes"]["secret"]
    with pytest.raises(FormatError, match="no `secret`"):
        Machine.of(document)


def test_a_change_of_metadata_is_heard_at_once(cloud: Cloud) -> None:
    metadata = Metadata(cloud.metadata.url)
    _, etag = metadata.instance()
    threading.Timer(0.1, cloud.metadata.change, kwargs={"config_hash": "other"}).start()
    document, newest = metadata.changed(etag, seconds=5)
    assert (document["attributes"]["config-hash"], newest != etag) == ("other", True)


def test_the_start_up_script_runs_what_its_checksum_names_and_nothing_else(
    tmp_path: Path, cloud: Cloud
) -> None:
    code = b"import sys; print('runs', sys.argv[1])\n"
    sha256 = hashlib.sha256(code).hexdigest()
    cloud.metadata.change(agent_sha256=sha256)
    cloud.bucket.write(f"agent/{sha256}.pyz", b"something else")
    script = STARTUP_SCRIPT.replace("/opt/ha-masters", str(tmp_path / "opt")).replace("sleep 5", "sleep 0.1")
    with subprocess.Popen(
        ["bash", "-c", script],
        env={"PATH": "/usr/bin:/bin", "HA_MASTERS_METADATA": cloud.metadata.url},
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    ) as running:
        assert running.stderr is not None
        assert "what was fetched is not what was asked for" in running.stderr.readline()
        cloud.bucket.write(f"agent/{sha256}.pyz", code)
        said, _ = running.communicate(timeout=30)
    assert (said, running.returncode) == ("runs bootstrap\n", 0)


def test_the_bucket_s_objects_are_claimed_once(cloud: Cloud) -> None:
    assert cloud.bucket.write("bootstrap.json", b"mine", match="0")
    assert cloud.bucket.write("bootstrap.json", b"theirs", match="0") is None
    first = cloud.bucket.read("bootstrap.json")
    assert first
    assert first.content == b"mine"
    assert cloud.bucket.read("bootstrap.json", first) is first
    assert cloud.bucket.read("nothing") is None


def test_another_release_is_fetched_once(
    root: Path, cloud: Cloud, programs: Programs, monkeypatch: pytest.MonkeyPatch
) -> None:
    code = b"another release"
    sha256 = hashlib.sha256(code).hexdigest()
    cloud.bucket.write(bucket_layout.release(sha256), code)
    document, _ = Metadata(cloud.metadata.url).instance()
    site = Site(root, Metadata(cloud.metadata.url), endpoints.endpoints(document), programs)
    attributes = {**document["attributes"], "agent-sha256": sha256}
    fetched = [update_zipapp(site, attributes) for _ in range(2)]
    assert fetched == [True, False]
    assert under(root, paths.ZIPAPP).read_bytes() == code

    monkeypatch.setattr(every_machine, "OWN_DIGEST", "of the release before")
    assert update_zipapp(site, attributes), (
        "the start-up script has replaced the file, and this process is the former one"
    )
    monkeypatch.setattr(every_machine, "OWN_DIGEST", sha256)
    assert not update_zipapp(site, attributes)


def test_a_first_boot_takes_the_release_that_mends_it(root: Path, cloud: Cloud, programs: Programs) -> None:
    code = b"a later release"
    sha256 = hashlib.sha256(code).hexdigest()
    cloud.bucket.write(bucket_layout.release(sha256), code)
    cloud.metadata.change(**{"agent-sha256": sha256, "machine-config": "what only that release understands"})
    restarted: list[bool] = []
    assert not attempt(root, Metadata(cloud.metadata.url), programs, lambda: restarted.append(True))
    assert restarted == [True]


def test_a_running_agent_s_status_is_not_written_over(root: Path, cloud: Cloud, programs: Programs) -> None:
    programs.failing, programs.agent_runs = "apt-get", True
    assert not attempt(root, Metadata(cloud.metadata.url), programs)
    assert cloud.bucket.read("status/m1-b.json") is None
