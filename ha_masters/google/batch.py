"""Several deletions in one request to Cloud Storage: https://cloud.google.com/storage/docs/batch."""

from __future__ import annotations

import re
import secrets
from collections.abc import Sequence
from urllib.parse import urlsplit

from ha_masters.google.retries import retried
from ha_masters.google.transport import Google

MOST_CALLS = 100

_TIMEOUT_SECONDS = 120
_STATUS = re.compile(r"^HTTP/1\.1 (\d{3})", re.MULTILINE)
_MESSAGE = re.compile(r'"message":\s*"((?:[^"\\]|\\.)*)"')


def delete_all(google: Google, urls: Sequence[str]) -> tuple[int, str]:
    """Deletes up to MOST_CALLS object versions. Returns how many are gone now, and Google's reason for one that isn't.

    Raises OSError if the whole request fails. It may be sent twice, so each URL has to name a generation.
    """
    boundary = secrets.token_hex(16)
    parts = (
        f"--{boundary}\r\nContent-Type: application/http\r\nContent-ID: <{number}>\r\n\r\n"
        f"DELETE {url.path}?{url.query} HTTP/1.1\r\n\r\n\r\n"
        for number, url in enumerate(map(urlsplit, urls))
    )
    body = f"{''.join(parts)}--{boundary}--\r\n".encode()
    endpoint = google.url("storage", "").rstrip("/").replace("/storage/v1", "/batch/storage/v1")
    headers = {"Content-Type": f"multipart/mixed; boundary={boundary}"}
    reply = retried(
        lambda: google.send("POST", endpoint, data=body, headers=headers, timeout=_TIMEOUT_SECONDS)
    )
    reply.raise_for_status()
    _, *answers = _STATUS.split(reply.text)
    failures = [
        said[1] if (said := _MESSAGE.search(text)) else f"status {status}"
        for status, text in zip(answers[::2], answers[1::2], strict=True)
        if not status.startswith("2") and status != "404"
    ]
    return len(answers) // 2 - len(failures), next(iter(failures), "")
