"""Splits a stack's state into one cluster and everything else. It needs no config, which may be invalid by now."""

from __future__ import annotations

import copy
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from ha_masters.cli.engine import State
from ha_masters.google.moments import moment
from ha_masters.state.clusters import REMOVALS, ROOT_TYPE, STASH, Urn, is_ours, prefix_of
from ha_masters.state.exported import ClusterChoiceError
from ha_masters.wording import listed

Resource = Mapping[str, Any]
"""An entry of the state, of a pending operation or of a preview."""

STACK = "pulumi:pulumi:Stack"


@dataclass(frozen=True, slots=True)
class Scope:
    """`own` includes `root`. `others` are the user's resources and other clusters, without Pulumi's own entries. `pending`
    are the cluster's resources whose creation was interrupted. `saved` is when the state was last written.
    """

    root: Resource
    own: tuple[Resource, ...]
    others: tuple[Resource, ...]
    pending: tuple[Resource, ...]
    saved: datetime

    @property
    def cluster(self) -> str:
        return str(self.root["inputs"]["clusterName"])

    @property
    def urns(self) -> set[str]:
        return {each["urn"] for each in self.own}

    def of(self, type_: str) -> list[Resource]:
        """Leaves out the resources of add-ons."""
        return [each for each in self.own if each["type"] == type_ and not Urn.parse(each["urn"]).in_addon]

    def dependents(self) -> list[Resource]:
        """Returns the other resources that Pulumi can't keep without the cluster."""
        own = self.urns
        return [each for each in self.others if not own.isdisjoint(_needs(each))]

    def needed_by(self, resources: Collection[Resource]) -> set[str]:
        """Returns the URNs of `resources`, and of the cluster's resources that they need, directly or not."""
        needed = {each["urn"] for each in resources}
        for each in reversed(self.own):  # A state lists what a resource needs before it.
            if each["urn"] in needed:
                needed.update(_needs(each))
        return needed & self.urns


def resources_of(state: State) -> list[Resource]:
    return list(state["deployment"].get("resources") or [])


def pending_of(state: State) -> list[Resource]:
    """Returns the resources whose creation was interrupted."""
    operations = state["deployment"].get("pending_operations") or []
    return [each["resource"] for each in operations if each["type"] == "creating"]


def name_of(resource: Resource) -> str:
    return Urn.parse(resource["urn"]).name


def scope_of(state: State, name: str | None) -> Scope | None:
    """`name` is the cluster's logical name or its `clusterName`. Returns None if the stack has no cluster. Raises
    ClusterChoiceError.
    """
    resources = resources_of(state)
    roots = [each for each in resources if each["type"] == ROOT_TYPE]
    if not roots:
        return None
    root = _chosen(roots, name)
    counters = {f"{prefix_of(name_of(root))}{REMOVALS}", *([REMOVALS] if len(roots) == 1 else [])}
    own = {root["urn"]}
    for each in resources:  # Parents come first.
        if is_part(each, root, own) or (each["type"] == STASH and name_of(each) in counters):
            own.add(each["urn"])
    return Scope(
        root,
        own=tuple(each for each in resources if each["urn"] in own),
        others=tuple(each for each in resources if each["urn"] not in own and not is_bookkeeping(each)),
        pending=tuple(each for each in pending_of(state) if is_part(each, root, own)),
        saved=moment(state["deployment"]["manifest"]["time"]),
    )


def is_part(resource: Resource, root: Resource, own: Collection[str]) -> bool:
    """Returns whether a child of one of `own` is the cluster's. The user's program may give the root children too."""
    parent = resource.get("parent")
    return parent in own and (parent != root["urn"] or is_ours(resource["type"]))


def is_bookkeeping(resource: Resource) -> bool:
    """Returns whether the entry is the stack itself, a default provider or a cluster's counter. None exists in a cloud."""
    type_, name = resource["type"], name_of(resource)
    return (
        type_ == STACK
        or (type_.startswith("pulumi:providers:") and name.startswith("default"))
        or (type_ == STASH and name.rpartition(".")[2] == REMOVALS)
    )


def prepared(state: State, scope: Scope, kept: Collection[Resource] = ()) -> State:
    """Returns the state from which Pulumi can delete the cluster in two steps. It equals `state` if nothing is to do.

    - Add-ons are forgotten. Pulumi does that too, but only in a step that deletes their cluster's root.
    - The resources in `kept` are forgotten, so that they stay.
    - An interrupted replacement counts as finished, so that a refresh finds out whether the resource exists.
    - Pending operations are cleared if all are the cluster's. An import clears them in any case.
    """
    result = copy.deepcopy(state)
    deployment, own, forgotten = result["deployment"], scope.urns, {each["urn"] for each in kept}
    for each in deployment["resources"]:
        if each["urn"] not in own:
            continue
        each.pop("pendingReplacement", None)
        if each.get("deletedWith") == scope.root["urn"] or each.get("parent") in forgotten:
            forgotten.add(each["urn"])
        for urns in (each.get("dependencies"), *(each.get("propertyDependencies") or {}).values()):
            if urns:
                urns[:] = [urn for urn in urns if urn not in forgotten]
    deployment["resources"] = [each for each in deployment["resources"] if each["urn"] not in forgotten]
    if scope.pending and len(scope.pending) == len(pending_of(state)):
        del deployment["pending_operations"]
    return result


def _chosen(roots: list[Resource], name: str | None) -> Resource:
    names = listed(sorted(each["inputs"]["clusterName"] for each in roots))
    if not name and len(roots) > 1:
        raise ClusterChoiceError(f"The stack has the clusters {names}. Choose one with --cluster NAME.")
    fitting = [each for each in roots if not name or name in (name_of(each), each["inputs"]["clusterName"])]
    if not fitting:
        raise ClusterChoiceError(f'The stack has no cluster "{name}". It has {names}.')
    if len(fitting) > 1:
        raise ClusterChoiceError(
            f'"{name}" is the logical name of one cluster and the clusterName of another. Use the other name of the '
            "one to delete."
        )
    return fitting[0]


def _needs(resource: Resource) -> Iterator[str]:
    yield from resource.get("dependencies") or ()
    yield from resource.get("replaceWith") or ()
    for urns in (resource.get("propertyDependencies") or {}).values():
        yield from urns or ()
    yield from (resource.get(key, "") for key in ("parent", "deletedWith"))
    yield resource.get("provider", "").rpartition("::")[0]
