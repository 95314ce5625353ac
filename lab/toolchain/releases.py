"""Where Pulumi, its plugins, Kubernetes and etcd are published, and which programs the lab takes from each file."""

from __future__ import annotations

import platform
from dataclasses import dataclass
from typing import Final

_ARCHITECTURES: Final = {"x86_64": "amd64", "aarch64": "arm64"}


@dataclass(frozen=True)
class Release:
    """A published file: a program, or a .tar.gz that holds `programs`. They go into the subfolder `target` of the cache.

    `location` is its folder's URL without the scheme. `checksums` is the publisher's checksum file in that folder.
    """

    location: str
    file: str
    checksums: str
    programs: tuple[str, ...]
    target: str = "bin"


def system() -> tuple[str, str]:
    """This computer's operating system and architecture, by Go's names."""
    return platform.system().lower(), _ARCHITECTURES.get(platform.machine(), platform.machine())


def engine(version: str, os: str, architecture: str) -> Release:
    """Source: pulumi/pulumi, `.goreleaser.yml`, `scripts/prep-for-goreleaser.sh` and the workflow `sign.yml`."""
    return Release(
        f"github.com/pulumi/pulumi/releases/download/v{version}",
        f"pulumi-v{version}-{os}-{'x64' if architecture == 'amd64' else architecture}.tar.gz",
        f"pulumi-{version}-checksums.txt",
        ("pulumi", "pulumi-language-python", "pulumi-language-python-exec", "pulumi-resource-pulumi-python"),
    )


def plugin(name: str, version: str, os: str, architecture: str) -> Release:
    """Source: pulumi/pulumi-gcp and pulumi/pulumi-tls, the workflow `publish.yml`. Their checksums are SHA-1."""
    return Release(
        f"github.com/pulumi/pulumi-{name}/releases/download/v{version}",
        f"pulumi-resource-{name}-v{version}-{os}-{architecture}.tar.gz",
        f"pulumi-{name}_{version}_checksums.txt",
        (f"pulumi-resource-{name}",),
        f"home/plugins/resource-{name}-v{version}",
    )


def etcd(version: str, architecture: str) -> Release:
    """Source: etcd-io/etcd, `scripts/build-binary.sh`."""
    return Release(
        f"github.com/etcd-io/etcd/releases/download/v{version}",
        f"etcd-v{version}-linux-{architecture}.tar.gz",
        "SHA256SUMS",
        ("etcd", "etcdctl", "etcdutl"),
    )


def kubernetes(name: str, version: str, architecture: str) -> Release:
    """Source: https://kubernetes.io/releases/download/."""
    return Release(f"dl.k8s.io/release/v{version}/bin/linux/{architecture}", name, f"{name}.sha256", (name,))
