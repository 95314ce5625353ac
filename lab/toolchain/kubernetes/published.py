"""The publishers' etcd and Kubernetes, in the versions that the lab otherwise builds."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Final

from ha_masters.lab.toolchain import published, releases
from ha_masters.lab.toolchain.recipe import go_version

from . import recipe
from .build import Progress, cache

PROGRAMS: Final = (
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
    "kubelet",
    "kube-proxy",
    "kubectl",
)


def files() -> tuple[releases.Release, ...]:
    _, architecture = releases.system()
    programs = (releases.kubernetes(name, recipe.KUBERNETES, architecture) for name in PROGRAMS)
    return (releases.etcd(recipe.ETCD, architecture), *programs)


def ensure(progress: Progress = print) -> Path | None:
    """The folder with etcd's programs and `PROGRAMS`, or None if they are to be built from source.

    Raises ToolchainUnavailableError.
    """
    folder = cache() / f"published-{recipe.KUBERNETES}-{recipe.ETCD}-{releases.system()[1]}"
    usable = published.ensure("Kubernetes and etcd", files(), folder, _is_built, progress)
    return folder / "bin" if usable else None


def _is_built() -> bool:
    """A build ends with kubectl."""
    if shutil.which("go") is None:
        return False
    return (cache() / f"{recipe.key('kubernetes', go_version())}.parts/bin/kubectl").exists()
