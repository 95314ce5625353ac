"""A client of the throwaway cluster's API, at its public address, and the writes by which it measures downtime."""

from __future__ import annotations

import base64
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from http import HTTPStatus
from itertools import count, pairwise
from pathlib import Path
from typing import Any, Final

import requests
import yaml

NAMESPACE: Final = "/api/v1/namespaces/selftest"
CONFIG_MAPS: Final = f"{NAMESPACE}/configmaps"

WRITE_EVERY_SECONDS, WRITE_TIMEOUT_SECONDS = 0.25, 2.0
TIMEOUT_SECONDS = 30.0


class Api:
    """Keeps one connection, so use one for each thread. Calls raise OSError."""

    def __init__(self, kubeconfig: str, folder: Path, timeout: float = TIMEOUT_SECONDS) -> None:
        """Writes the credentials into `folder`, which only its owner may read."""
        document = yaml.safe_load(kubeconfig)
        cluster, user = document["clusters"][0]["cluster"], document["users"][0]["user"]
        self._authority, self._identity = folder / "ca.pem", folder / "client.pem"
        self._authority.write_bytes(base64.b64decode(cluster["certificate-authority-data"]))
        self._identity.write_bytes(
            b"\n".join(base64.b64decode(user[key]) for key in ("client-certificate-data", "client-key-data"))
        )
        self._server, self._timeout, self._session = str(cluster["server"]), timeout, requests.Session()

    def get(self, path: str) -> dict[str, Any]:
        return self._call("GET", path)

    def create(self, path: str, name: str, **fields: Any) -> dict[str, Any]:
        return self._call("POST", path, json={"metadata": {"name": name}, **fields})

    def delete(self, path: str) -> bool:
        """Returns whether the object still existed."""
        try:
            self._call("DELETE", path)
        except requests.HTTPError as error:
            if error.response is None or error.response.status_code != HTTPStatus.NOT_FOUND:
                raise
            return False
        return True

    def items(self, path: str) -> Iterator[dict[str, Any]]:
        page = {"limit": "1000"}
        while True:
            found = self._call("GET", path, params=page)
            yield from found["items"]
            if not (token := found["metadata"].get("continue")):
                return
            page["continue"] = token

    def _call(self, method: str, path: str, **more: Any) -> dict[str, Any]:
        reply = self._session.request(
            method,
            f"{self._server}{path}",
            verify=str(self._authority),
            cert=str(self._identity),
            timeout=self._timeout,
            **more,
        )
        if not reply.ok:
            self._session.close()  # A new connection may reach another master.
            raise requests.HTTPError(
                f"{method} {path} answered {reply.status_code}: {reply.text[:300]}", response=reply
            )
        return dict(reply.json())


def fetch(url: str) -> bool:
    """Raises OSError unless the answer is a success."""
    requests.get(url, timeout=TIMEOUT_SECONDS).raise_for_status()
    return True


class Writer:
    """Creates a ConfigMap four times a second, from `start` to `stop`. `write` raises OSError unless it was acknowledged."""

    def __init__(self, write: Callable[[str], object]) -> None:
        self._write, self._stopped = write, threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._acknowledged: dict[str, float] = {}

    @property
    def acknowledged(self) -> Mapping[str, float]:
        """When each write was acknowledged, in monotonic seconds, by its name."""
        return self._acknowledged.copy()

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        self._stopped.set()
        self._thread.join(2 * WRITE_TIMEOUT_SECONDS)

    def _run(self) -> None:
        for number in count():
            if self._stopped.wait(WRITE_EVERY_SECONDS):
                return
            try:
                self._write(f"write-{number}")
            except OSError:
                continue
            self._acknowledged[f"write-{number}"] = time.monotonic()


def longest_gap(moments: Sequence[float], since: float, until: float) -> float:
    """Returns the longest time between `since` and `until` without one of `moments`."""
    inside = sorted(each for each in moments if since < each < until)
    return max(later - earlier for earlier, later in pairwise([since, *inside, until]))
