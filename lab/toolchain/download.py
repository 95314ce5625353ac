"""Downloads one published file, verifies it against the publisher's checksum, and installs its programs."""

from __future__ import annotations

import hashlib
import os
import re
import shutil
import tarfile
import tempfile
import time
import zlib
from collections.abc import Iterator
from pathlib import Path, PurePosixPath
from typing import IO, Final
from urllib.parse import urljoin, urlsplit

import requests

from .releases import Release

MIRROR: Final = "HA_MASTERS_TOOLCHAIN_MIRROR"
"""The URL of a server that has each file at `<URL>/<publisher's host>/<path>`."""

CONNECT_SECONDS, READ_SECONDS, DEADLINE_SECONDS = 10.0, 60.0, 1800.0
_ATTEMPTS: Final = 2
_MAX_CHECKSUM_BYTES, _MAX_FILE_BYTES = 1 << 20, 2 << 30
_ALGORITHMS: Final = {40: "sha1", 64: "sha256", 128: "sha512"}
"""By the number of hexadecimal digits."""


class DownloadError(Exception):
    """The message is one sentence, without its full stop."""


class UnreachableError(DownloadError):
    """The server did not answer."""


class _InterruptedError(DownloadError):
    """The transfer began and did not finish."""


def installed(release: Release, folder: Path) -> bool:
    return all((folder / release.target / name).exists() for name in release.programs)


def install(release: Release, folder: Path) -> None:
    """A program appears in `folder` only once it is verified and complete. Raises DownloadError."""
    mirror = os.environ.get(MIRROR, "").rstrip("/")
    base = f"{mirror}/{release.location}" if mirror else f"https://{release.location}"
    url, checksums = f"{base}/{release.file}", f"{base}/{release.checksums}"
    target = folder / release.target
    target.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryFile(dir=target) as file:
        _fetch(checksums, file, _MAX_CHECKSUM_BYTES)
        expected = checksum(file.read().decode(errors="replace"), release.file)
        if expected is None:
            raise DownloadError(f"{checksums} has no checksum for {release.file}")
        _fetch(url, file, _MAX_FILE_BYTES)
        actual = hashlib.file_digest(file, _ALGORITHMS[len(expected)]).hexdigest()
        if actual != expected:
            raise DownloadError(f"{url} has the checksum {actual}, but {expected} is published")
        file.seek(0)
        try:
            for name, content in _programs(release, file):
                draft = target / f".{name}.unfinished"
                with draft.open("wb") as program:
                    shutil.copyfileobj(content, program)
                draft.chmod(0o755)
                draft.replace(target / name)
        except (tarfile.TarError, EOFError, zlib.error) as error:
            raise DownloadError(f"{url} is not a valid archive ({error})") from error
    if missing := [name for name in release.programs if not (target / name).exists()]:
        raise DownloadError(f"{url} does not contain {', '.join(missing)}")


def checksum(text: str, file: str) -> str | None:
    """The digest of `file` in the output of `shasum`, or in a text that is only a digest."""
    match = re.fullmatch(r"\s*([0-9a-fA-F]+)\s*", text) or re.search(
        rf"^([0-9a-fA-F]+) +\*?(?:\./)?{re.escape(file)}\s*$", text, re.MULTILINE
    )
    return match[1].lower() if match and len(match[1]) in _ALGORITHMS else None


def trusted(url: str) -> bool:
    """The checksums come from the same server as the files, so nobody on the way may be able to change them."""
    try:
        parts = urlsplit(url)
    except ValueError:
        return False
    return parts.scheme == "https" or (
        parts.scheme == "http" and parts.hostname in ("127.0.0.1", "::1", "localhost")
    )


def _programs(release: Release, file: IO[bytes]) -> Iterator[tuple[str, IO[bytes]]]:
    """An archive's own paths are never used, so it can't write outside the target."""
    if not release.file.endswith(".tar.gz"):
        yield release.file, file
        return
    with tarfile.open(fileobj=file, mode="r:gz") as archive:
        for member in archive:
            name = PurePosixPath(member.name).name
            if member.isfile() and name in release.programs and (content := archive.extractfile(member)):
                yield name, content


def _fetch(url: str, file: IO[bytes], limit: int) -> None:
    """Replaces the content of `file`, and rewinds it."""
    for attempt in range(1, _ATTEMPTS + 1):
        file.seek(0)
        file.truncate()
        try:
            _transfer(url, file, limit)
            break
        except _InterruptedError:
            if attempt == _ATTEMPTS:
                raise
    file.seek(0)


def _transfer(url: str, file: IO[bytes], limit: int) -> None:
    deadline = time.monotonic() + DEADLINE_SECONDS
    with _get(url) as reply:
        if reply.status_code != requests.codes.ok:
            raise DownloadError(f"{url} returned HTTP {reply.status_code}")
        try:
            for chunk in reply.iter_content(1 << 16):
                file.write(chunk)
                if file.tell() > limit:
                    raise DownloadError(f"{url} is larger than {limit >> 20} MiB")
                if time.monotonic() > deadline:
                    raise DownloadError(f"{url} timed out after {DEADLINE_SECONDS:.0f} s")
        except requests.RequestException as error:
            raise _InterruptedError(f"the transfer of {url} was interrupted") from error


def _get(url: str) -> requests.Response:
    def check_redirect(reply: requests.Response, **_: object) -> None:
        if reply.is_redirect and not trusted(location := urljoin(reply.url, reply.headers["Location"])):
            raise DownloadError(f"{url} redirects to {location}, which is not https://")

    try:
        return requests.get(
            url,
            headers={"Accept-Encoding": "identity"},
            stream=True,
            timeout=(CONNECT_SECONDS, READ_SECONDS),
            hooks={"response": check_redirect},
        )
    except requests.RequestException as error:
        cause = type(error).__name__
        raise UnreachableError(f"{urlsplit(url).hostname} is unreachable ({cause})") from error
