"""`versions` and `deprecated` in a master's status: its versions, and APIs in use that a later minor removes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Self

from ha_masters.node.contract.fields import Reported


@dataclass(frozen=True)
class Versions:
    """What runs on this machine, as each program reports it, without `v`; empty if it isn't known.

    `etcd_data` is the minor of etcd's data, such as `3.6`: the lowest that any member runs. An etcd doesn't start on data of
    a later minor (server/etcdserver/version/downgrade.go, MustDetectDowngrade). `emulated` is the earlier minor that the API
    server emulates, if any.
    """

    kubelet: str = ""
    apiserver: str = ""
    etcd: str = ""
    etcd_data: str = ""
    emulated: str = ""

    @property
    def served(self) -> str:
        """The version whose APIs and storage formats the API server uses."""
        return self.emulated or self.apiserver

    @property
    def skewed(self) -> bool:
        """Whether the kubelet is known to have another minor version than the one that the API server serves."""
        return (
            bool(self.kubelet and self.served) and self.kubelet.split(".")[:2] != self.served.split(".")[:2]
        )

    def to_fields(self) -> dict[str, Any]:
        return {
            "kubelet": self.kubelet,
            "apiserver": self.apiserver,
            "etcd": self.etcd,
            "etcdData": self.etcd_data,
            **({"emulated": self.emulated} if self.emulated else {}),
        }

    @classmethod
    def read(cls, said: Reported) -> Self:
        return cls(
            said.text("kubelet"),
            said.text("apiserver"),
            said.text("etcd"),
            said.text("etcdData"),
            said.text("emulated"),
        )


@dataclass(frozen=True)
class DeprecatedApi:
    """An API that clients have used on this machine's API server since it started, and that the minor `removed` no longer
    serves. `api` is its group and version. `objects` is how many there are now, -1 if that isn't known.
    """

    resource: str
    api: str
    removed: str
    objects: int = -1

    def to_fields(self) -> dict[str, Any]:
        counted = {"objects": self.objects} if self.objects >= 0 else {}
        return {"resource": self.resource, "api": self.api, "removed": self.removed, **counted}

    @classmethod
    def read(cls, said: Reported) -> Self:
        objects = said.number("objects") if said.has("objects") else -1
        return cls(said.text("resource"), said.text("api"), said.text("removed"), objects)
