"""A file of a machine, and the files that masters and workers both have."""

from __future__ import annotations

from dataclasses import dataclass

from ha_masters.node.host import paths
from ha_masters.node.manifests import registries
from ha_masters.node.manifests.pod import text


@dataclass(frozen=True)
class File:
    """`path` is absolute, `mode` as for chmod."""

    path: str
    text: str
    mode: int = 0o644


def credential_provider() -> list[File]:
    return [
        File(paths.CREDENTIAL_PROVIDERS, text(registries.providers())),
        File(f"{paths.BINARIES}/{registries.NAME}", registries.PROGRAM, 0o755),
    ]
