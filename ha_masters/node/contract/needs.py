"""What a pod requires of a node, as far as that doesn't depend on other pods.

The rules are the scheduler's: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/. Whatever isn't
understood is left out, so a pod never needs more here than it does there.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache
from typing import Any, Final, NamedTuple, Self

Object = Mapping[str, Any]
Volumes = Mapping[tuple[str, str], Object]
"""Bound PersistentVolumes, by namespace and name of their claim."""

NODE_NAME: Final = "metadata.name/"
"""Stands for `matchFields`, as a key that no label can have."""

_QUANTITY = re.compile(r"\+?(\d+\.?\d*(?:[eE][-+]?\d{1,2})?|\.\d+)([numkMGTPE]|[KMGTPE]i)?")
_UNITS: Final = {
    **{unit: Decimal(1000) ** power for power, unit in enumerate(("n", "u", "m", "", *"kMGTPE"), -3)},
    **{f"{unit}i": Decimal(1024) ** power for power, unit in enumerate("KMGTPE", 1)},
}


class Requirement(NamedTuple):
    key: str
    operator: str
    values: tuple[str, ...] = ()

    def __str__(self) -> str:
        key = self.key.removesuffix("/")
        if self.operator == "In" and len(self.values) == 1:
            return f"{key}={self.values[0]}"
        return f"{key} {self.operator}" + (f" ({', '.join(self.values)})" if self.values else "")


class Constraint(NamedTuple):
    """A node must meet all requirements of one of the terms. `source` is a noun, such as `node selector`."""

    source: str
    terms: tuple[tuple[Requirement, ...], ...]

    def __str__(self) -> str:
        return f"{self.source} ({' or '.join(', '.join(map(str, term)) for term in self.terms)})"


class Toleration(NamedTuple):
    """An empty key or effect, or a value of None, matches any."""

    key: str = ""
    value: str | None = None
    effect: str = ""


@dataclass(frozen=True, slots=True)
class Needs:
    """Pods of one workload have equal needs, unless they have volumes of their own."""

    constraints: tuple[Constraint, ...] = ()
    tolerations: tuple[Toleration, ...] = ()
    cpu_millis: int = 0
    memory_bytes: int = 0

    @classmethod
    def of_pod(cls, pod: Object, volumes: Volumes) -> Self:
        """A pod of another scheduler needs nothing that is certain."""
        spec = pod.get("spec") or {}
        if spec.get("schedulerName", "default-scheduler") != "default-scheduler":
            return cls(tolerations=(Toleration(),))
        return cls(
            (*_of_labels(spec), *_of_volumes(pod, volumes)),
            tuple(map(_toleration, spec.get("tolerations") or ())),
            _requested(spec, "cpu"),
            _requested(spec, "memory"),
        )

    @classmethod
    def of_volume(cls, volume: Object) -> Self:
        """Returns what any pod needs that uses this PersistentVolume."""
        return cls(tuple(_location(volume)), (Toleration(),))


def amount(resources: Object | None, name: str) -> int:
    """Returns `cpu` in thousandths, or `memory` in bytes. It is 0 if it is missing or no quantity."""
    return _parsed(str((resources or {}).get(name, "")), 1000 if name == "cpu" else 1)


@lru_cache(maxsize=1024)
def _parsed(quantity: str, scale: int) -> int:
    found = _QUANTITY.fullmatch(quantity)
    return int(Decimal(found[1]) * _UNITS[found[2] or ""] * scale) if found else 0


def _of_labels(spec: Object) -> Iterable[Constraint]:
    if selector := spec.get("nodeSelector"):
        term = tuple(Requirement(key, "In", (value,)) for key, value in sorted(selector.items()))
        yield Constraint("node selector", (term,))
    affinity = (spec.get("affinity") or {}).get("nodeAffinity") or {}
    if terms := _terms(affinity.get("requiredDuringSchedulingIgnoredDuringExecution"), fields=True):
        yield Constraint("node affinity", terms)


def _of_volumes(pod: Object, volumes: Volumes) -> Iterable[Constraint]:
    """Ephemeral volumes don't count: the pod's successor gets new ones."""
    for volume in (pod.get("spec") or {}).get("volumes") or ():
        claim = (volume.get("persistentVolumeClaim") or {}).get("claimName")
        if bound := claim and volumes.get((pod["metadata"].get("namespace", ""), claim)):
            yield from _location(bound)


def _location(volume: Object) -> Iterable[Constraint]:
    required = ((volume.get("spec") or {}).get("nodeAffinity") or {}).get("required")
    if terms := _terms(required, fields=False):
        yield Constraint("volume's location", terms)


def _terms(selector: Object | None, *, fields: bool) -> tuple[tuple[Requirement, ...], ...]:
    """The scheduler ignores `matchFields` of volumes. An empty term matches no node, so it adds nothing to the others."""
    return tuple(
        (
            *(_requirement(each["key"], each) for each in term.get("matchExpressions") or ()),
            *(_requirement(NODE_NAME, each) for each in term.get("matchFields") or () if fields),
        )
        for term in (selector or {}).get("nodeSelectorTerms") or ()
        if term.get("matchExpressions") or term.get("matchFields")
    )


def _requirement(key: str, expression: Object) -> Requirement:
    return Requirement(key, expression.get("operator", ""), tuple(expression.get("values") or ()))


def _toleration(given: Object) -> Toleration:
    """Operators that compare numbers count as `Exists`."""
    equal = (given.get("operator") or "Equal") == "Equal"
    return Toleration(
        given.get("key", ""), given.get("value", "") if equal else None, given.get("effect", "")
    )


def _requested(spec: Object, name: str) -> int:
    """https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers"""

    def of(part: Object) -> int:
        return amount((part.get("resources") or {}).get("requests"), name)

    sidecars = peak = 0
    for container in spec.get("initContainers") or ():
        if container.get("restartPolicy") == "Always":
            sidecars += of(container)
        else:
            peak = max(peak, sidecars + of(container))
    running = sidecars + sum(map(of, spec.get("containers") or ()))
    return (of(spec) or max(peak, running)) + amount(spec.get("overhead"), name)
