"""The package's optional dependencies."""

from __future__ import annotations

import re
import sys
from importlib import metadata

DISTRIBUTION = "ha-masters"


def require(extra: str) -> None:
    """Exits with the command that installs the extra, unless all its packages are there."""
    if absent := missing(extra):
        # pip only respects the constraints of the packages that it is asked for, such as Pulumi's on protobuf.
        quoted = " ".join(f"'{each}'" for each in (*absent, *_installed("pulumi", "pulumi-policy")))
        raise SystemExit(
            f"This needs the extra '{extra}' of {DISTRIBUTION}, which is not installed. Add it to your requirements, as "
            f"{DISTRIBUTION}[{extra}], or run:\n\n    {sys.executable} -m pip install {quoted}"
        )


def _installed(*names: str) -> list[str]:
    return [f"{name}=={each.version}" for name in names for each in metadata.distributions(name=name)]


def missing(extra: str) -> list[str]:
    """Returns the requirements of the extra whose packages aren't installed."""
    found = []
    for line in metadata.requires(DISTRIBUTION) or ():
        requirement, _, marker = line.partition(";")
        if re.search(rf"extra == ['\"]{extra}['\"]", marker):
            try:
                metadata.distribution(re.split(r"[^\w.-]", requirement)[0])
            except metadata.PackageNotFoundError:
                found.append(requirement.strip())
    return found
