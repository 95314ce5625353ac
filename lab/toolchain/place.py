"""Where a toolchain stands, and the environment that makes commands use it and nothing else."""

from __future__ import annotations

import os
import sys
from dataclasses import dataclass
from pathlib import Path

VARIABLE, SOURCE, DOWNLOAD = "HA_MASTERS_TOOLCHAIN", "source", "download"

HINT_VARIABLE = "HA_MASTERS_LAB_HINT"
"""Holds what to print after a failed update."""
HINT = (
    "This lab runs Pulumi's published plugins, which may send requests that the simulator rejects."
    f" To use the tested ones, install Go, export {VARIABLE}={SOURCE}, and run `lab reset` and `lab up`."
)

# Each keeps the engine from asking the network for something that the lab has, or does not want.
QUIET: dict[str, str] = {
    "PULUMI_AUTOMATION_API_SKIP_VERSION_CHECK": "true",
    "PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION": "true",
    "PULUMI_DISABLE_REGISTRY_RESOLVE": "true",
    "PULUMI_SKIP_UPDATE_CHECK": "true",
}


@dataclass(frozen=True)
class Toolchain:
    """An engine with its plugins.

    `bin` holds `pulumi` and its language host. `home` is the engine's home (PULUMI_HOME) with
    the built or `downloaded` providers, or None where the user's own are used.
    """

    bin: Path
    home: Path | None = None
    downloaded: bool = False

    @property
    def published(self) -> bool:
        """Whether the plugins are Pulumi's own, and not the lab's."""
        return self.downloaded or self.home is None

    def environment(self) -> dict[str, str]:
        """Variables to add to a command's environment."""
        made = {"PATH": os.pathsep.join([str(self.bin), os.environ.get("PATH", os.defpath)]), **QUIET}
        if self.home is not None:
            made["PULUMI_HOME"] = str(self.home)
            # Without compiled modules, importing pulumi_gcp takes three seconds of every run instead of one. They are kept
            # beside their sources: a folder of their own would hold them once for each path that leads to a program.
            made["PYTHONDONTWRITEBYTECODE"] = ""
            made["PYTHONPYCACHEPREFIX"] = ""
            # The language host needs the protocol classes of the `pulumi` package, which this interpreter has.
            made["HA_MASTERS_PYTHON"] = sys.executable
        return made


def cache() -> Path:
    """The folder that holds every toolchain built here, outside the clone, so that clones share it."""
    base = os.environ.get("XDG_CACHE_HOME")
    return (Path(base) if base else Path.home() / ".cache") / "ha-masters" / "toolchain"
