"""Keeps the boot image's kubelet while a pinned one has its place, so that a revert to `artifacts.from: image` works."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from ha_masters.node.contract.machine_config import Artifacts
from ha_masters.node.host import paths
from ha_masters.node.host.files import under, write

_INSTALLED: Final = f"{paths.BINARIES}/kubelet"
_KEPT: Final = f"{paths.BINARIES}/.kubelet.image"
_IN_IMAGE: Final = f"{paths.STATE}/kubelet-in-image"
"""Exists if this machine has ever been set up without a pinned kubelet."""


def keep_or_restore(root: Path, artifacts: Artifacts) -> bool:
    """Call it before `artifacts` are installed. Returns whether the kubelet's binary has changed. Raises OSError."""
    installed, kept, in_image = (under(root, path) for path in (_INSTALLED, _KEPT, _IN_IMAGE))
    if any(binary.name == "kubelet" for binary in artifacts.binaries):
        if in_image.exists() and not kept.exists():
            kept.hardlink_to(installed)
        return False
    if not installed.exists():
        return False
    write(in_image, "")
    if not kept.exists() or kept.samefile(installed):
        return False
    kept.replace(installed)
    return True
