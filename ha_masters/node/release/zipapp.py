"""The archives that machines run: the same bytes for the same sources, so a checksum names each.

    data = zipapp()          # for masters: all of `ha_masters/node/`
    data = worker_zipapp()   # for workers: only what their commands import
    digest = sha256(data)    # for the VM's metadata

A new digest in an instance template replaces the pool's nodes, which is why workers don't get the masters' code.
`python -m ha_masters.node.release.zipapp FILE` writes the masters' archive.
"""

from __future__ import annotations

import ast
import hashlib
import io
import sys
import zipfile
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path

NODE = Path(__file__).parents[1]
_PACKAGE = "ha_masters/node/"
_EPOCH = (1980, 1, 1, 0, 0, 0)
_LEFT_OUT = frozenset({f"{_PACKAGE}release/zipapp.py"})

_MAIN = b'''"""Run as `python3 node.pyz bootstrap`, `... agent` on a master, `... worker` on a worker, and for a kubelet
`... identity AUDIENCE` and `... registry`.
"""

import sys

match sys.argv[1:]:
    case ["bootstrap"]:
        from ha_masters.node.bootstrap.command import main
    case ["agent"]:
        from ha_masters.node.agent.command import main
    case ["worker"]:
        from ha_masters.node.worker.command import main
    case ["identity", _]:
        from ha_masters.node.worker.credential import main
    case ["registry"]:
        from ha_masters.node.worker.registry import main
    case _:
        sys.exit(__doc__)
main()
'''

_WORKER_MAIN = b'''"""Run as `python3 node.pyz bootstrap`, `... worker`, `... identity AUDIENCE` or `... registry`."""

import sys

match sys.argv[1:]:
    case ["bootstrap"]:
        from ha_masters.node.bootstrap.worker_command import main
    case ["worker"]:
        from ha_masters.node.worker.command import main
    case ["identity", _]:
        from ha_masters.node.worker.credential import main
    case ["registry"]:
        from ha_masters.node.worker.registry import main
    case _:
        sys.exit(__doc__)
main()
'''


def zipapp() -> bytes:
    return _archive(_MAIN, _sources())


def worker_zipapp() -> bytes:
    """Follows the import statements of the workers' commands, also those inside functions."""
    sources, unread = _sources(), [_WORKER_MAIN]
    needed: dict[str, bytes] = {}
    while unread:
        for name in (_imported_files(unread.pop()) & sources.keys()) - needed.keys():
            # A package's docstring lists its modules, including the masters'.
            needed[name] = (
                b"" if name.endswith("/__init__.py") and _has_no_code(sources[name]) else sources[name]
            )
            unread.append(needed[name])
    return _archive(_WORKER_MAIN, needed)


def sha256(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def _sources() -> dict[str, bytes]:
    """Returns each file by its name in an archive, with LF line endings however git checked it out."""
    files = {_PACKAGE + file.relative_to(NODE).as_posix(): file for file in NODE.rglob("*.py")}
    return {name: files[name].read_bytes().replace(b"\r\n", b"\n") for name in files.keys() - _LEFT_OUT}


@cache
def _imported_files(source: bytes) -> frozenset[str]:
    """Returns every file that the absolute imports could load, with their packages."""
    paths = {
        "/".join(module.split(".")[: depth + 1])
        for module in _imported_names(source)
        for depth in range(module.count(".") + 1)
    }
    return frozenset(path + ending for path in paths for ending in (".py", "/__init__.py"))


def _imported_names(source: bytes) -> Iterator[str]:
    for statement in ast.walk(ast.parse(source)):
        if isinstance(statement, ast.Import):
            yield from (each.name for each in statement.names)
        elif isinstance(statement, ast.ImportFrom):
            yield from (f"{statement.module}.{each.name}" for each in statement.names)


def _has_no_code(source: bytes) -> bool:
    module = ast.parse(source)
    return len(module.body) == (ast.get_docstring(module) is not None)


def _archive(main: bytes, sources: Mapping[str, bytes]) -> bytes:
    """Uncompressed (zlib's output differs from version to version), sorted, without times or owners."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_STORED) as archive:
        for name, data in sorted({"__main__.py": main, "ha_masters/__init__.py": b"", **sources}.items()):
            entry = zipfile.ZipInfo(name, _EPOCH)
            entry.create_system = 3  # Unix, wherever it is built
            entry.external_attr = 0o644 << 16
            archive.writestr(entry, data)
    return buffer.getvalue()


if __name__ == "__main__":
    made = zipapp()
    Path(sys.argv[1]).write_bytes(made)
    print(sha256(made))
