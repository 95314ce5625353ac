"""Finds the claims whose data exist only on one node, and would be lost with its VM. Pure, given the API's reads."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator
from typing import NamedTuple

from ha_masters.node.agent.workers.kubernetes_seen import NAME
from ha_masters.node.contract.needs import Object


class LocalClaim(NamedTuple):
    namespace: str
    name: str
    node: str

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"

    def lasts(self, get: Callable[[str], Object | None]) -> bool:
        """Returns whether the claim outlives its pods. That of an ephemeral volume belongs to its pod, and doesn't."""
        claim = get(f"/api/v1/namespaces/{self.namespace}/persistentvolumeclaims/{self.name}")
        if claim is None or (metadata := claim.get("metadata") or {}).get("deletionTimestamp"):
            return False
        return all(each.get("kind") != "Pod" for each in metadata.get("ownerReferences") or ())


def local_claims(volumes: Iterable[Object], nodes: Container[str]) -> Iterator[LocalClaim]:
    """Yields the claims of bound PersistentVolumes whose node affinity names one of `nodes` and no other. Any label counts,
    because storage drivers have their own in place of `kubernetes.io/hostname`.
    """
    for volume in volumes:
        spec = volume.get("spec") or {}
        terms = ((spec.get("nodeAffinity") or {}).get("required") or {}).get("nodeSelectorTerms") or []
        if len(terms) != 1 or (volume.get("status") or {}).get("phase") != "Bound":
            continue
        namespace, name = ((spec.get("claimRef") or {}).get(key, "") for key in ("namespace", "name"))
        for each in terms[0].get("matchExpressions") or ():
            values = list(each.get("values") or ())
            pinned = each.get("operator") == "In" and len(values) == 1 and values[0] in nodes
            if pinned and NAME.fullmatch(namespace) and NAME.fullmatch(name):
                yield LocalClaim(namespace, name, values[0])
                break
