"""Admission webhooks that fail closed and run in the cluster, as a master's status and an off-site manifest list them.

    {"kind": "ValidatingWebhookConfiguration", "configuration": "engine", "name": "engine.example.com",
     "service": "policy/engine", "covers": ["Nodes"], "conditional": false, "down": true}

Agents of earlier releases don't write them.
"""

from __future__ import annotations

from dataclasses import asdict, dataclass
from typing import Any, Final, Self

from ha_masters.node.contract.fields import Reported

NODES: Final = "Nodes"
SYSTEM: Final = "objects in kube-system"
OWN_PODS: Final = "its own pods"


@dataclass(frozen=True)
class ClosedWebhook:
    """The webhook `name` of a `configuration`, with `failurePolicy: Fail` and the Service `namespace/name`.

    - `covers`: which of `NODES`, `SYSTEM` and `OWN_PODS` it is called for. Its pods may need any of them to start.
    - `conditional`: it has `matchConditions`, which may exempt those requests.
    - `down`: its Service has no ready pod.
    """

    kind: str
    configuration: str
    name: str
    service: str
    covers: tuple[str, ...] = ()
    conditional: bool = False
    down: bool = False

    def to_fields(self) -> dict[str, Any]:
        return asdict(self) | {"covers": list(self.covers)}

    @classmethod
    def read(cls, said: Reported) -> Self:
        kind, configuration, name, service = map(said.text, ("kind", "configuration", "name", "service"))
        return cls(
            kind,
            configuration,
            name,
            service,
            said.texts("covers"),
            said.flag("conditional"),
            said.flag("down"),
        )
