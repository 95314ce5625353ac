"""Downloads from a loopback mirror, and the choice between them and a source build. The compiler is a fake."""

import hashlib
import os
import shutil

import pytest

from ha_masters.lab import toolchain
from ha_masters.lab.machines import addons, boot_image
from ha_masters.lab.machines.image import build as image_build
from ha_masters.lab.toolchain import download, golang, published, recipe
from ha_masters.lab.toolchain.build import ToolchainUnavailableError
from ha_masters.lab.toolchain.kubernetes import published as control_plane
from tests.lab.toolchain import mirror as mirrors

VARIABLE = "HA_MASTERS_TOOLCHAIN"
GCP = "pulumi-resource-gcp"


def script(file, text=""):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(f"#!/bin/sh\n{text}\n")
    file.chmod(0o755)


@pytest.fixture
def mirror(monkeypatch, tmp_path):
    """A computer without Go, Pulumi or caches."""
    with mirrors.serving(mirrors.published(lambda name: f"published {name}".encode())) as server:
        monkeypatch.setenv(download.MIRROR, server.url)
        monkeypatch.delenv(VARIABLE)
        monkeypatch.setenv("no_proxy", "127.0.0.1")
        monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
        monkeypatch.setenv("PULUMI_HOME", str(tmp_path / "home"))
        monkeypatch.setenv("PATH", str(tmp_path / "path"))
        monkeypatch.setattr(published, "_unreachable", set())
        yield server


@pytest.fixture
def go(mirror, monkeypatch, tmp_path):
    script(tmp_path / "path/go", "echo go version go1")
    for name in ("cmd/pulumi-language-python-exec", "dist/pulumi-resource-pulumi-python"):
        script(tmp_path / "sdk/python" / name)
    monkeypatch.setattr(golang, "packages", lambda part: frozenset())
    monkeypatch.setattr(golang, "build", lambda part, target, *_: script(target))
    monkeypatch.setattr(golang, "sdk_folder", lambda: tmp_path / "sdk")


@pytest.fixture
def installed(tmp_path):
    script(tmp_path / "path/pulumi", f"echo v{recipe.ENGINE}")
    for name in recipe.PROVIDERS:
        script(tmp_path / recipe.plugin(name))


def failures(lines):
    return [line for line in lines if line.startswith("Could not")]


def test_everything_is_downloaded_once_and_needs_no_go(mirror):
    found, programs = toolchain.ensure(), control_plane.ensure()
    plugins = [found.home.parent / recipe.plugin(name) for name in recipe.PROVIDERS]
    assert sorted(each.name for each in found.bin.iterdir()) == sorted(mirrors.ENGINE_PROGRAMS)
    assert {each.name for each in programs.iterdir()} == {
        "etcd",
        "etcdctl",
        "etcdutl",
        *control_plane.PROGRAMS,
    }
    for program in (*found.bin.iterdir(), *plugins, *programs.iterdir()):
        assert program.read_text() == f"published {program.name}"
        assert os.access(program, os.X_OK)
    assert found.published
    assert (toolchain.ensure(), control_plane.ensure()) == (found, programs)
    assert sorted(mirror.requested) == sorted(mirror.files)


def replace_archive(mirror, content):
    path = mirror.path(GCP)
    mirror.files[path] = content
    line = f"{hashlib.sha256(content).hexdigest()}  {path.rpartition('/')[2]}\n"
    mirror.files[mirror.path("pulumi-gcp_")] = line.encode()


FAULTS = {
    "has the checksum": lambda mirror: mirror.files.update(
        {mirror.path(GCP): mirrors.archive({GCP: b"other"})}
    ),
    "was interrupted": lambda mirror: mirror.breaks.update({mirror.path(GCP): 2}),
    "returned HTTP 404": lambda mirror: mirror.files.pop(mirror.path("pulumi-gcp_")),
    "has no checksum": lambda mirror: mirror.files.update({mirror.path("pulumi-gcp_"): b"<html>Sign in"}),
    "is larger than": lambda mirror: mirror.files.update({mirror.path("pulumi-gcp_"): bytes(2 << 20)}),
    "is not a valid archive": lambda mirror: replace_archive(mirror, b"text"),
    f"does not contain {GCP}": lambda mirror: replace_archive(mirror, mirrors.archive({"README.md": b""})),
    "is not https://": lambda mirror: setattr(mirror, "redirects_to", mirror.url.replace("http", "ftp")),
    "is unreachable": lambda mirror: setattr(mirror, "answers", False),
}


@pytest.mark.parametrize("cause", FAULTS)
def test_a_failed_download_is_reported_in_one_line_and_the_source_is_built(mirror, go, tmp_path, cause):
    FAULTS[cause](mirror)
    lines = []
    found = toolchain.ensure(lines.append)
    [line] = failures(lines)
    assert cause in line
    assert line.endswith("Building from source instead.")
    assert "\n" not in line
    assert not found.published
    assert not list(tmp_path.glob(f"cache/**/published-*/**/*{GCP}*"))
    mirror.requested.clear()
    published._unreachable.clear()
    assert toolchain.ensure() == found
    assert mirror.requested == []


def test_an_unreachable_publisher_is_tried_and_reported_once(mirror, go):
    mirror.answers, lines = False, []
    assert control_plane.ensure(lines.append) is None
    assert not toolchain.ensure(lines.append).published
    assert len(failures(lines)) == len(mirror.requested) == 1


def test_one_broken_transfer_is_repeated(mirror):
    mirror.breaks[mirror.path("kubelet")] = 1
    assert (control_plane.ensure() / "kubelet").read_text() == "published kubelet"


def test_a_transfer_has_a_deadline(mirror, monkeypatch):
    monkeypatch.setattr(download, "DEADLINE_SECONDS", -1)
    with pytest.raises(ToolchainUnavailableError, match="timed out"):
        toolchain.ensure()


def test_without_go_a_wrong_checksum_fails_and_the_next_run_continues(mirror, tmp_path):
    path = mirror.path("kubelet")
    right, mirror.files[path] = mirror.files[path], b"other"
    with pytest.raises(ToolchainUnavailableError, match=r"kubelet has the checksum .* install Go 1\.26"):
        control_plane.ensure()
    assert not list(tmp_path.rglob("*kubelet*"))
    mirror.files[path] = right
    assert (control_plane.ensure() / "kubelet").read_bytes() == right
    assert mirror.requested.count(mirror.path("etcd-")) == 1


def test_an_archive_cannot_write_outside_the_cache(mirror, tmp_path):
    replace_archive(mirror, mirrors.archive({GCP: b"", str(tmp_path / GCP): b"", "../../outside": b""}))
    toolchain.ensure()
    assert [each.parent.parent.name for each in tmp_path.rglob(GCP)] == ["plugins"]
    assert not list(tmp_path.rglob("outside"))


def test_an_installed_pulumi_comes_before_a_download(mirror, installed, tmp_path):
    found = toolchain.ensure()
    assert (found.bin, found.published, mirror.requested) == (tmp_path / "path", True, [])


def test_source_ignores_downloads_and_an_installed_pulumi(mirror, go, installed, monkeypatch):
    monkeypatch.setenv(VARIABLE, "download")
    assert toolchain.ensure().downloaded
    assert control_plane.ensure()
    monkeypatch.setenv(VARIABLE, "source")
    assert not toolchain.ensure().published
    assert control_plane.ensure() is None


def test_download_never_builds(mirror, go, monkeypatch):
    monkeypatch.setenv(VARIABLE, "source")
    toolchain.ensure()
    monkeypatch.setenv(VARIABLE, "download")
    mirror.answers = False
    with pytest.raises(ToolchainUnavailableError, match=f"unreachable.* unset {VARIABLE}"):
        toolchain.ensure()


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        (VARIABLE, "yes", "is 'yes'. Set it to source or download"),
        (VARIABLE, "source", f"no Go to build Pulumi.* unset {VARIABLE}"),
        (download.MIRROR, "/srv/mirror", "is '/srv/mirror'. Set it to an https:// URL"),
    ],
)
def test_an_unusable_variable_is_named_with_the_remedy(mirror, monkeypatch, name, value, message):
    monkeypatch.setenv(name, value)
    with pytest.raises(ToolchainUnavailableError, match=message):
        toolchain.ensure()


def test_plain_http_is_trusted_only_on_this_computer():
    urls = [
        "https://a.example",
        "http://localhost:1",
        "http://a.example",
        "http://localhost.example",
        "http://[",
    ]
    assert [url for url in urls if download.trusted(url)] == urls[:2]


@pytest.fixture
def debian(monkeypatch):
    """Replaces debootstrap and containerd. An image's store gets each container's program."""

    def load(_root, store, images):
        for each in images:
            shutil.copy(each.source, store)

    monkeypatch.setattr(boot_image, "missing", lambda: "")
    monkeypatch.setattr(image_build, "_with_libraries", lambda *_: {})
    monkeypatch.setattr(image_build, "_load", load)
    monkeypatch.setattr(image_build.root, "make", lambda root, *_: script(root / "bin/busybox"))


def test_the_machine_image_holds_the_downloads_and_needs_no_go(mirror, debian):
    calls = []
    first, second = (boot_image.ensure(addons=False, meanwhile=lambda: calls.append(1)) for _ in range(2))
    assert (first, calls) == (second, [1, 1])
    assert (first.root / "opt/ha-masters/bin/kubelet").read_text() == "published kubelet"
    for name in ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"):
        assert (first.containerd / name).read_text() == f"published {name}"
    with pytest.raises(ToolchainUnavailableError, match="no Go to build coredns"):
        boot_image.ensure(addons=True)


def test_node_pools_get_the_downloaded_kube_proxy(mirror, go, debian, monkeypatch):
    handed = []
    monkeypatch.setattr(addons, "_hand_out", lambda images, *_: handed.extend(images))
    addons.supply([])
    downloaded = {each.source.name: each.source.read_text().startswith("published") for each in handed}
    assert downloaded == {"kube-proxy": True, "coredns": False, "metrics-server": False}
