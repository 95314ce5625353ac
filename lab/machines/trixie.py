"""The machines' image on Debian 13, built when a lab first asks for it.

Only Debian's packages differ. The lab's configuration, the kubelet and the container images are the default image's.
"""

from __future__ import annotations

import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from ha_masters.lab.machines import boot_image, image
from ha_masters.lab.machines.image import recipe, root
from ha_masters.lab.machines.image.build import Progress
from ha_masters.lab.toolchain.lock import held

SUITE: Final = "trixie"
_UNITS: Final = "etc/systemd/system"
_SHARED: Final = (
    "etc/default/instance_configs.cfg",
    "etc/hosts",
    "etc/lab",
    "etc/machine-id",
    "etc/resolv.conf",
    "etc/systemd/journald.conf.d",
    f"{_UNITS}/google-startup-scripts.service.d",
    "etc/tmpfiles.d/lab.conf",
    "opt/ha-masters",
)
"""What the default image has beside Debian's packages and the units that it masks."""


@dataclass(frozen=True)
class TrixieImage(image.Image):
    @property
    def root(self) -> Path:
        return self.folder / f"root-{SUITE}"


def ensure(progress: Progress = print, *, addons: bool = True) -> TrixieImage:
    """Returns the image, built if need be. Raises what `image.ensure` raises."""
    default = boot_image.ensure(progress, addons=addons)
    built = TrixieImage(default.folder)
    with held(built.root.with_suffix(".lock"), "another process builds the image of Debian 13", progress):
        if not built.root.exists():
            progress("building the machines' image: the packages of Debian 13")
            _build(built.root, default.root)
    return built


def _build(target: Path, default: Path) -> None:
    draft = target.with_suffix(".new")
    shutil.rmtree(draft, ignore_errors=True)
    root.run("debootstrap", "--variant=minbase", f"--include={','.join(recipe.PACKAGES)}", SUITE, str(draft))
    masked = [unit for unit in (default / _UNITS).iterdir() if unit.resolve() == Path("/dev/null")]
    paths = (*_SHARED, *(f"{_UNITS}/{unit.name}" for unit in masked))
    copy = ("cp", "--archive", "--parents", "--remove-destination", f"--target-directory={draft}")
    root.run("env", f"--chdir={default}", *copy, *paths)
    (draft / "etc/hostname").unlink(missing_ok=True)
    shutil.rmtree(draft / "var/cache/apt/archives", ignore_errors=True)
    draft.rename(target)
