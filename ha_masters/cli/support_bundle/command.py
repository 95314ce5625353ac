"""Writes an archive for a bug report: the status, the bucket's documents, serial consoles and versions.

It changes nothing, and works while the API is down. The archive has no keys, snapshots, config or Pulumi state. The
output of start-up scripts, and credentials in common formats, are removed from consoles. It does name your project,
addresses and workloads.

Exit status: 0 if the archive was written, even with parts missing; 1 if not.
"""

from __future__ import annotations

import io
import os
import sys
import tarfile
import time
from collections.abc import Mapping
from pathlib import Path

import click

from ha_masters.cli.engine import Engine
from ha_masters.cli.invocation import cluster_option, stack_option
from ha_masters.cli.selection import UNREADABLE
from ha_masters.cli.support_bundle.collect import DEADLINE_SECONDS, collect
from ha_masters.cli.watched import watched


@click.command("support-bundle", help=__doc__)
@stack_option
@cluster_option
@click.option(
    "--output",
    "-o",
    type=click.Path(dir_okay=False, path_type=Path),
    help="The archive, which must not exist. Default: support-CLUSTER-TIME.tar.gz.",
)
def cli(stack: str | None, cluster_name: str | None, output: Path | None) -> int:
    engine = Engine(stack, DEADLINE_SECONDS)
    try:
        cluster = watched(engine, cluster_name)
    except UNREADABLE as error:
        print(error, file=sys.stderr)
        return 1
    name = f"support-{cluster.config.cluster_name}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}"
    target = output or Path(f"{name}.tar.gz")
    files = collect(engine, cluster)
    try:
        with os.fdopen(os.open(target, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
            file.write(_archive(name, files))
    except OSError as error:
        print(f"Cannot write {target}: {error.strerror}. Choose another path with --output.", file=sys.stderr)
        return 1
    if problems := files.get("problems.txt"):
        print(f"Could not collect:\n{problems}", file=sys.stderr)
    print(f"Wrote {target} with {len(files)} files. Review it before you share it.")
    return 0


def _archive(folder: str, files: Mapping[str, str]) -> bytes:
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for path, text in files.items():
            content = text.encode(errors="replace")
            entry = tarfile.TarInfo(f"{folder}/{path}")
            entry.size, entry.mtime = len(content), int(time.time())
            archive.addfile(entry, io.BytesIO(content))
    return packed.getvalue()
