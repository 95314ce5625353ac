"""`control-plane` in a master's metadata: the operator's feature gates and flags, and the release that is on trial.

    {"featureGates": {"ContainerStopSignals": true}, "flags": {"kube-apiserver": {"event-ttl": "2h"}},
     "binaryVersion": "1.37.2"}

Empty fields are left out. Without any, the attribute is missing.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final, Self

from ha_masters.node.contract.fields import Fields, attribute, canonical

APISERVER: Final = "kube-apiserver"
CONTROLLER_MANAGER: Final = "kube-controller-manager"
SCHEDULER: Final = "kube-scheduler"

FEATURE_GATES: Final = "featureGates"
BINARY_VERSION: Final = "binaryVersion"
EMULATED_VERSION: Final = "emulated-version"

UNKNOWN_GATES: Final = {SCHEDULER: ("ControllerManagerReleaseLeaderElectionLockOnExit",)}
"""Gates that the other programs accept, and that would keep this one from starting."""


@dataclass(frozen=True)
class ControlPlaneOptions:
    """`feature_gates` apply to the three programs and the kubelet. `flags` are by program, without their dashes.

    With `binary_version`, the three programs are of that release, and emulate the minor of `machine-config`.
    """

    feature_gates: Mapping[str, bool] = field(default_factory=dict)
    flags: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    binary_version: str = ""

    def flags_of(self, program: str, kubernetes_version: str) -> dict[str, str]:
        """Returns the flags to add to the program's command."""
        known = sorted(self.feature_gates.keys() - UNKNOWN_GATES.get(program, ()))
        gates = ",".join(f"{name}={str(self.feature_gates[name]).lower()}" for name in known)
        return {
            **({EMULATED_VERSION: kubernetes_version.rpartition(".")[0]} if self.binary_version else {}),
            **({"feature-gates": gates} if gates else {}),
            **self.flags.get(program, {}),
        }

    def to_text(self) -> str:
        """Returns an empty text if nothing is set."""
        fields = gate_fields(self.feature_gates)
        if flags := {program: dict(given) for program, given in self.flags.items() if given}:
            fields["flags"] = flags
        if self.binary_version:
            fields[BINARY_VERSION] = self.binary_version
        return canonical(fields) if fields else ""

    @classmethod
    def parse(cls, text: str) -> Self:
        fields = attribute("control-plane", text or "{}")
        flags = {}
        if fields.has("flags"):
            programs = fields.object("flags")
            for program in programs.rest():
                given = programs.object(program)
                flags[program] = {name: given.text(name) for name in given.rest()}
        found = cls(
            read_gates(fields), flags, fields.text(BINARY_VERSION) if fields.has(BINARY_VERSION) else ""
        )
        fields.close()
        return found


def gate_fields(gates: Mapping[str, bool]) -> dict[str, Any]:
    """Returns the field `featureGates`, if there are any. A KubeletConfiguration has the same one."""
    return {FEATURE_GATES: dict(sorted(gates.items()))} if gates else {}


def read_gates(fields: Fields) -> dict[str, bool]:
    if not fields.has(FEATURE_GATES):
        return {}
    given = fields.object(FEATURE_GATES)
    return {name: given.flag(name) for name in given.rest()}
