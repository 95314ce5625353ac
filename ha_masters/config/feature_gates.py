"""`featureGates`: Kubernetes' feature gates, for the control plane and every kubelet."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from difflib import get_close_matches

from ha_masters.config import values
from ha_masters.config.errors import Refused
from ha_masters.config.section import Section
from ha_masters.releases import options

REQUIRED = {
    "APIServerIdentity": "each API server must hold an identity lease",
    "GracefulNodeShutdown": "a machine must stop its pods in order when it shuts down",
    "GracefulNodeShutdownBasedOnPodPriority": "a master must stop its API server before its etcd",
    "MutatingAdmissionPolicy": "the admission policies of ha-masters need it",
    "ReloadKubeletServerCertificateFile": "without it, a master's kubelet keeps serving an expired certificate",
    "RotateKubeletServerCertificate": "workers get their serving certificates with it",
}
"""Gates that must stay on in the minors that have them on by default, and why."""


def read_feature_gates(
    section: Section, minor: str, binary_minor: str = "", already_off: Collection[str] = ()
) -> dict[str, bool]:
    """Returns the gates, sorted. `minor` is the cluster's, such as `1.36`; empty if the version was rejected.
    `binary_minor` is the later one whose binaries emulate it, if any. `already_off` are the gates that existing masters have
    off: a required one among them is accepted, so that the cluster can still be read, updated and corrected.
    """
    given = {name: section.read(name, values.boolean, False) for name in sorted(section.values)}
    if not given or not minor:
        return given
    for name in filter(section.ok, given):
        try:
            _check(name, minor, turns_off=not given[name] and name not in already_off)
            if binary_minor:
                _check_emulated(name, given[name], minor, binary_minor)
        except Refused as refused:
            section.refuse(name, refused)
    if section.ok(*given):
        _check_dependencies(section, given, minor)
    return given


def unknown(name: str, minor: str, what: str, known: Callable[[str], Collection[str]]) -> Refused:
    """Returns why `minor` has no `what` of that name. `known` returns the names of a minor."""
    minors = options.minors()
    having = [each for each in minors if name in known(each)]
    if having and minors.index(having[-1]) < minors.index(minor):
        removed = minors[minors.index(having[-1]) + 1]
        return Refused(
            f"is a {what} that Kubernetes {removed} removes",
            f"Remove it, or stay on a release of {having[-1]}",
        )
    if having:
        return Refused(
            f"is a {what} that Kubernetes {minor} doesn't have yet", f"Upgrade to {having[0]} first"
        )
    plain = {each.lower(): each for each in known(minor)}
    near = get_close_matches(name.lower(), plain, n=1, cutoff=0.8)
    return Refused(
        f"is not a {what} in Kubernetes {minor}",
        f"Did you mean {plain[near[0]]}?" if near else "Check the name in Kubernetes' reference",
    )


def _check(name: str, minor: str, *, turns_off: bool) -> None:
    if name in ("AllAlpha", "AllBeta"):
        raise Refused("switches other gates in every release", "Name each gate that you need")
    gate = options.gates(minor).get(name)
    if gate is None:
        raise unknown(name, minor, "feature gate", options.gates)
    if turns_off and name in REQUIRED and gate.default:
        raise Refused(f"is managed by ha-masters: {REQUIRED[name]}", "Remove it")
    if gate.locked:
        raise Refused(f"is locked to {str(gate.default).lower()} in Kubernetes {minor}", "Remove it")


def _check_emulated(name: str, on: bool, minor: str, binary_minor: str) -> None:
    """A gate that only the binary's minor locks can still be set: component-base/featuregate."""
    if name not in options.gates(binary_minor):
        raise unknown(name, binary_minor, "feature gate", options.gates)
    if on and options.gates(minor)[name].stage == "alpha":
        raise Refused(
            "is an alpha feature, and Kubernetes doesn't support those with an emulated version",
            "Remove it, or upgrade without controlPlane.binaryVersion",
        )


def _check_dependencies(section: Section, given: Mapping[str, bool], minor: str) -> None:
    gates = options.gates(minor)
    on = {name for name, gate in gates.items() if given.get(name, gate.default)}
    for name in sorted(on):
        for needed in (each for each in gates[name].needs if each not in on):
            if name in given:
                refused = Refused(f"needs the feature gate {needed}", f"Set {needed} to true")
                section.refuse(name, refused)
            elif gates[name].locked:
                section.refuse(needed, Refused(f"is needed by {name}, which is always on", "Remove it"))
            else:
                section.refuse(needed, Refused(f"is needed by {name}", f"Set {name} to false too"))
