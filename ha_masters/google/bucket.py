"""Objects of one bucket: https://cloud.google.com/storage/docs/json_api/v1/objects."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from email.utils import parsedate_to_datetime
from functools import partial
from typing import Any
from urllib.parse import quote

import requests

from ha_masters.google import batch
from ha_masters.google.transport import Google

_MOST_REWRITES, _REWRITE_SECONDS = 200, 120
_BATCHES_AT_ONCE = 4
_EMPTYING_PAUSES_SECONDS = (0.0, 0.0, 1.0, 2.0, 4.0, 8.0)
"""Before each pass over the bucket. Cloud Storage limits the rate of deletions, and asks for exponential backoff."""


class Bucket:
    """A bucket, which may not exist; then it has no objects."""

    def __init__(self, google: Google, name: str) -> None:
        self._google = google
        self._bucket = google.url("storage", f"b/{name}")

    def is_there(self) -> bool:
        return self._google.found(self._bucket) is not None

    def exists(self, name: str) -> bool:
        return self.described(name) is not None

    def described(self, name: str) -> dict[str, Any] | None:
        """Returns the storage's data about an object."""
        return self._google.found(self._object(name))

    def document(self, name: str) -> dict[str, Any] | None:
        """Returns an object's content as JSON; None if there is none."""
        return self._google.found(self._object(name), {"alt": "media"})

    def content(self, name: str) -> bytes:
        """Returns an object's content. Raises if there is none."""
        return bytes(self._google.get(self._object(name), {"alt": "media"}).content)

    def text(self, name: str) -> bytes:
        """Returns an object's content; empty if there is none."""
        reply = self._google.send("GET", self._object(name), params={"alt": "media"})
        if reply.status_code == requests.codes.not_found:
            return b""
        reply.raise_for_status()
        return bytes(reply.content)

    def listed(self, prefix: str) -> tuple[list[dict[str, Any]], datetime]:
        """Returns the objects below `prefix` from all pages, and the server's own time at the first page."""
        pages = list(self._google.pages(f"{self._bucket}/o", {"prefix": prefix}))
        first_headers, _ = pages[0]
        items = [item for _, page in pages for item in page.get("items") or ()]
        return items, parsedate_to_datetime(first_headers["Date"])

    def names(self, prefix: str) -> list[str]:
        """Returns the names of all objects below `prefix`, from all pages."""
        params = {"prefix": prefix, "fields": "nextPageToken,items(name)"}
        return [str(item["name"]) for item in self._google.items(f"{self._bucket}/o", params)]

    def write(self, name: str, document: Mapping[str, Any], *, on: str | None = None) -> bool:
        """Writes an object. Returns False if the existing one isn't of generation `on` ("0": there must be none)."""
        return self.put(name, json.dumps(document, sort_keys=True), on=on)

    def put(self, name: str, text: str, *, on: str | None = None) -> bool:
        """Writes an object's exact text; otherwise as `write`."""
        reply = self._google.send(
            "POST",
            f"{self._bucket.replace('/storage/v1/', '/upload/storage/v1/')}/o",
            params={"uploadType": "media", "name": name, **({"ifGenerationMatch": on} if on else {})},
            data=text.encode(),
            headers={"Content-Type": "application/json"},
        )
        if on and reply.status_code == requests.codes.precondition_failed:
            return False
        reply.raise_for_status()
        return True

    def copy_from(self, bucket: str, source: str, name: str) -> None:
        """Lets Cloud Storage copy another bucket's object here. Between regions, a large one takes several calls."""
        into = f"b/{self._object(name).rpartition('/b/')[2]}"
        url, params = f"{Bucket(self._google, bucket)._object(source)}/rewriteTo/{into}", dict[str, str]()
        for _ in range(_MOST_REWRITES):
            reply = self._google.send("POST", url, params=params, timeout=_REWRITE_SECONDS)
            reply.raise_for_status()
            if reply.json()["done"]:
                return
            params["rewriteToken"] = reply.json()["rewriteToken"]
        raise OSError(f"the copy isn't complete after {_MOST_REWRITES} calls")

    def remove(self, name: str, *, on: str | None = None) -> None:
        """Deletes an object. Does nothing if it is gone, or isn't of generation `on`."""
        params = {"ifGenerationMatch": on} if on else {}
        reply = self._google.send("DELETE", self._object(name), params=params)
        if reply.status_code not in (requests.codes.not_found, requests.codes.precondition_failed):
            reply.raise_for_status()

    def empty(self) -> int:
        """Deletes every version of every object for good, in batches, and returns their number. Raises OSError."""
        deleted, problem = 0, "objects are still being written"
        params = {"versions": "true", "maxResults": "1000", "fields": "nextPageToken,items(name,generation)"}
        with ThreadPoolExecutor(_BATCHES_AT_ONCE) as pool:
            for pause in _EMPTYING_PAUSES_SECONDS:
                time.sleep(pause)
                listed = 0
                for _, page in self._google.pages(f"{self._bucket}/o", params):
                    items = page.get("items") or ()
                    urls = [f"{self._object(each['name'])}?generation={each['generation']}" for each in items]
                    batches = [
                        urls[at : at + batch.MOST_CALLS] for at in range(0, len(urls), batch.MOST_CALLS)
                    ]
                    for gone, reason in pool.map(partial(batch.delete_all, self._google), batches):
                        deleted, problem = deleted + gone, reason or problem
                    listed += len(urls)
                if not listed:
                    return deleted
        raise OSError(f"Could not empty the bucket {self._bucket.rpartition('/')[2]}: {problem}")

    def _object(self, name: str) -> str:
        return f"{self._bucket}/o/{quote(name, safe='')}"
