"""Evaluates ingress as Google does: https://cloud.google.com/firewall/docs/firewall-policies-rule-eval-order. Pure.

Hierarchical policies come first, then the VPC rules and the global network policy, in the network's order. What none of
them decides is denied. Conditions that depend on other resources, such as secure tags and address groups, can't be
evaluated. They match nothing, unless the caller asks for the best case.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ha_masters.checks.firewall.flows import ADDRESSES, Flows, Spans, addresses, services, spans, split

Document = Mapping[str, Any]
ALLOW, DENY, NEXT = "allow", "deny", "goto_next"
_INDIRECT_SOURCES = (
    "srcAddressGroups",
    "srcFqdns",
    "srcRegionCodes",
    "srcSecureTags",
    "srcThreatIntelligences",
)


@dataclass(frozen=True, slots=True)
class Machines:
    """The masters or the workers. Rules select them by tag or by service account."""

    tag: str
    account: str


@dataclass(frozen=True, slots=True)
class Entry:
    """One rule in effect. `policy` is empty for a VPC rule."""

    name: str
    policy: str
    priority: int
    action: str
    flows: Flows


@dataclass(frozen=True, slots=True)
class Result:
    """`denied_by` is the first rule that denies any of the connections."""

    all_allowed: bool
    any_allowed: bool
    denied_by: Entry | None


class Effective:
    """`found` is the reply of `networks.getEffectiveFirewalls`. VPC rules named in `ignored` don't count. In the
    `best_case`, a policy rule that allows or delegates matches every connection that its conditions might match.

    A tag is no address, so each kind of `machines` has its own copy of the address space among the sources, after the one
    for everybody else.
    """

    def __init__(
        self,
        found: Document,
        machines: Sequence[Machines],
        *,
        policy_first: bool = False,
        ignored: Collection[str] = (),
        best_case: bool = False,
    ) -> None:
        self._best_case = best_case
        self._found, self._machines, self._policy_first, self._ignored = (
            found,
            machines,
            policy_first,
            ignored,
        )

    def sources(self, ranges: Iterable[str], tags: Collection[str], subnet: str) -> Spans:
        """Returns the senders with these addresses, and the machines with these tags, which are in `subnet`."""
        tagged = (addresses([subnet], offset) for offset, each in self._offsets() if each.tag in tags)
        return spans([*addresses(ranges), *(span for each in tagged for span in each)])

    def evaluate(self, flows: Flows, tag: str) -> Result:
        """Returns what happens to these connections to the machines with `tag`."""
        target = next(each for each in self._machines if each.tag == tag)
        undecided, allowed, denied_by = [flows], False, None
        for layer in self._layers(target):
            passed_on = []
            for entry in sorted(layer, key=lambda each: (each.priority, each.action != DENY)):
                parts = [split(each, entry.flows) for each in undecided]
                undecided = [each for _, rest in parts for each in rest]
                if not (matched := [inside for inside, _ in parts if inside]):
                    continue
                if entry.action == NEXT:
                    passed_on += matched
                elif entry.action == DENY:
                    denied_by = denied_by or entry
                else:
                    allowed = True
            undecided += passed_on
        return Result(not undecided and not denied_by, allowed, denied_by)

    def _layers(self, target: Machines) -> list[list[Entry]]:
        def policies(kind: str) -> list[list[Entry]]:
            listed = self._found.get("firewallPolicys") or ()
            return [list(self._policy(each, target)) for each in listed if each.get("type") == kind]

        rules, network = [list(self._rules(target))], policies("NETWORK")
        return [*policies("HIERARCHY"), *(network + rules if self._policy_first else rules + network)]

    def _rules(self, target: Machines) -> Iterator[Entry]:
        for rule in self._found.get("firewalls") or ():
            targets = {*rule.get("targetTags", ()), *rule.get("targetServiceAccounts", ())}
            if not _applies(rule, targets, target) or rule["name"] in self._ignored:
                continue
            senders = {*rule.get("sourceTags", ()), *rule.get("sourceServiceAccounts", ())}
            listed = rule.get("denied") or rule.get("allowed") or ()
            flows = (
                self._senders(rule.get("sourceRanges", ()), senders),
                addresses(rule.get("destinationRanges") or ["0.0.0.0/0"]),
                services((each["IPProtocol"], each.get("ports", ())) for each in listed),
            )
            yield Entry(
                rule["name"], "", rule.get("priority", 1000), DENY if rule.get("denied") else ALLOW, flows
            )

    def _policy(self, policy: Document, target: Machines) -> Iterator[Entry]:
        name = str(policy.get("shortName") or policy.get("name"))
        for rule in policy.get("rules") or ():
            match = rule.get("match") or {}
            targets = {*rule.get("targetServiceAccounts", ())}
            if not _applies(rule, targets, target) or rule.get("targetType", "INSTANCES") != "INSTANCES":
                continue
            sources = match.get("srcIpRanges", ())
            if self._best_case and rule["action"] != DENY:
                if not sources or any(map(match.get, _INDIRECT_SOURCES)):
                    sources = ["0.0.0.0/0"]
            elif _is_conditional(rule, match):
                continue
            flows = (
                self._senders(sources, ()),
                addresses(match.get("destIpRanges") or ["0.0.0.0/0"]),
                services(
                    (each["ipProtocol"], each.get("ports", ())) for each in match.get("layer4Configs", ())
                ),
            )
            priority = rule.get("priority", 0)
            yield Entry(str(rule.get("ruleName") or priority), name, priority, rule["action"], flows)

    def _senders(self, ranges: Sequence[str], selectors: Collection[str]) -> Spans:
        found = list(addresses(ranges))
        for offset, each in self._offsets():
            selected = each.tag in selectors or each.account in selectors
            found += addresses(["0.0.0.0/0"] if selected else ranges, offset)
        return spans(found)

    def _offsets(self) -> Iterator[tuple[int, Machines]]:
        return ((number * ADDRESSES, each) for number, each in enumerate(self._machines, 1))


def _applies(rule: Document, targets: Collection[str], target: Machines) -> bool:
    """A rule without targets applies to all machines."""
    selected = not targets or target.tag in targets or target.account in targets
    return selected and rule.get("direction", "INGRESS") == "INGRESS" and not rule.get("disabled")


def _is_conditional(rule: Document, match: Document) -> bool:
    context = {match.get("srcNetworkType"), match.get("srcNetworkContext")} - {None, "UNSPECIFIED"}
    return bool(context or rule.get("targetSecureTags"))
