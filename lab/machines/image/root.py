"""The root of the lab's machines: Debian's packages, and what makes them machines of a lab."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Final

from .recipe import SUITE

_FILES: Final = {
    "etc/hosts": "127.0.0.1 localhost\n",
    # As on Google's images, what start-up scripts say goes to the serial console.
    "etc/systemd/system/google-startup-scripts.service.d/console.conf": "[Service]\nStandardOutput=journal+console\n",
    "etc/systemd/journald.conf.d/lab.conf": "[Journal]\nStorage=volatile\nRuntimeMaxUse=16M\n",
    # Bound over the host's settings, which the kubelet would write otherwise.
    "etc/lab/one": "1\n",
    "etc/lab/ten": "10\n",
    # No kernel log of its own: the kubelet watches an empty one.
    "etc/tmpfiles.d/lab.conf": "L /dev/kmsg - - - - /dev/null\n",
    "etc/machine-id": "uninitialized\n",
}
_OFF: Final = (
    "console-getty.service",
    "e2scrub_all.timer",
    "e2scrub_reap.service",
    "systemd-networkd.service",
)
"""Units that no machine of a lab runs."""


class ImageUnavailableError(Exception):
    """What failed while an image was built, and what it said."""


def make(
    root: Path, packages: Iterable[str], files: Mapping[str, str], off: Iterable[str] = (), suite: str = SUITE
) -> None:
    """Raises ImageUnavailableError. `files` and `off` are what this image has besides, texts by their paths, and units."""
    run("debootstrap", "--variant=minbase", f"--include={','.join(packages)}", suite, str(root))
    for name, text in {**_FILES, **files}.items():
        file = root / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)
        file.write_text(text)
    (root / "etc/hostname").unlink(missing_ok=True)  # The name comes with the machine.
    for unit in (*_OFF, *off):
        (root / "etc/systemd/system" / unit).unlink(missing_ok=True)
        (root / "etc/systemd/system" / unit).symlink_to("/dev/null")
    shutil.rmtree(root / "var/cache/apt/archives", ignore_errors=True)


def run(*command: str) -> str:
    """Returns what it prints. Raises ImageUnavailableError."""
    done = subprocess.run(command, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
    if done.returncode:
        said = (done.stdout + done.stderr).strip()[-2000:]
        raise ImageUnavailableError(
            f"`{command[0]}` ended with {done.returncode} while an image was built:\n{said}"
        )
    return done.stdout
