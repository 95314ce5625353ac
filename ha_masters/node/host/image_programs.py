"""Makes the static programs of container images available on the machine itself."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path

from ha_masters.node.host import paths
from ha_masters.node.host.commands import Commands, MachineError
from ha_masters.node.host.files import under

PULL_SECONDS, MOUNT_SECONDS = 300.0, 60.0

_FOLDERS = ("usr/local/bin", "usr/bin", "bin")
_MOUNTED = "image-"
_CTR = ("ctr", "--namespace", "k8s.io", "images")


class ImagePrograms:
    def __init__(self, root: Path, commands: Commands) -> None:
        self._root, self._commands = root, commands

    def copy(self, reference: str, targets: Mapping[str, Path]) -> None:
        """`targets` are by the program's name. Pulls the image if containerd lacks it. Raises MachineError."""
        state = under(self._root, paths.STATE)
        state.mkdir(parents=True, exist_ok=True)
        mounted = Path(tempfile.mkdtemp(prefix=_MOUNTED, dir=state))
        try:
            for name, found in self._mount(reference, mounted, targets).items():
                targets[name].parent.mkdir(parents=True, exist_ok=True)
                draft = targets[name].with_name(f".{targets[name].name}.new")
                shutil.copyfile(found, draft)
                draft.chmod(0o755)
                draft.replace(targets[name])
        finally:
            self._unmount(mounted)

    def link(self, reference: str, names: Iterable[str], folder: Path) -> None:
        """Links the programs into `folder`, where the image stays mounted until `unlink`. Unlike a copy, this writes
        nothing that could delay etcd's disk. Raises MachineError.
        """
        mounted = Path(tempfile.mkdtemp(prefix=_MOUNTED, dir=folder))
        for name, found in self._mount(reference, mounted, names).items():
            (folder / name).symlink_to(found)

    def unlink(self, folder: Path) -> None:
        """Unmounts all images in `folder`, also those of an earlier process. Raises MachineError."""
        for mounted in folder.glob(f"{_MOUNTED}*"):
            self._unmount(mounted)

    def _mount(self, reference: str, mounted: Path, names: Iterable[str]) -> dict[str, Path]:
        image, programs = self._present(reference), {}
        self._commands.run(*_CTR, "mount", image, str(mounted), seconds=MOUNT_SECONDS)
        for name in names:
            found = next(filter(Path.exists, (mounted / folder / name for folder in _FOLDERS)), None)
            if found is None:
                raise MachineError(f"the image {image} holds no {name}: pin one that does")
            programs[name] = found
        return programs

    def _unmount(self, mounted: Path) -> None:
        self._commands.run(*_CTR, "unmount", "--rm", str(mounted), allow=(1,), seconds=MOUNT_SECONDS)
        with suppress(OSError):  # It is still mounted.
            mounted.rmdir()

    def _present(self, reference: str) -> str:
        """Returns the image by containerd's name for it. The kubelet pulls by digest only, if there is one."""
        wanted = _by_digest(reference)
        _, listed = self._commands.run(*_CTR, "list", "-q", seconds=MOUNT_SECONDS)
        for name in (reference, wanted, f"docker.io/{reference}", f"docker.io/library/{reference}"):
            if name in listed.split():
                return name
        self._commands.run(*_CTR, "pull", wanted, seconds=PULL_SECONDS)
        return wanted


def _by_digest(reference: str) -> str:
    """Returns `host/name:tag@sha256:…` without its tag, as containerd normalizes it."""
    name, at, digest = reference.partition("@")
    return f"{name[: name.rindex(':')]}{at}{digest}" if at and ":" in name.rpartition("/")[2] else reference
