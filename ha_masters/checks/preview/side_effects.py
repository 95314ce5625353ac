"""Warns of valid settings that leak credentials, stop the base add-ons, or may have no effect. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final
from urllib.parse import urlsplit

from ha_masters.config import StackConfig
from ha_masters.config.audit_policy import LEVELS
from ha_masters.config.released import OWN
from ha_masters.wording import listed

Rule = Mapping[str, Any]

_CREDENTIALS: Final = (
    ("Secrets", "", "secrets", ("create", "update", "patch"), "Request"),
    ("Secrets", "", "secrets", ("get", "list"), "RequestResponse"),
    ("service account tokens", "", "serviceaccounts/token", ("create",), "RequestResponse"),
    ("the tokens in TokenReviews", "authentication.k8s.io", "tokenreviews", ("create",), "Request"),
)
"""What is leaked, by which group, resource and verbs, from which audit level on."""

SAFE_RULE: Final = (
    '{level: Metadata, resources: [{group: "", resources: [secrets, serviceaccounts/token]}, '
    "{group: authentication.k8s.io, resources: [tokenreviews]}]}"
)


def side_effects(config: StackConfig) -> list[str]:
    return [*_audited_credentials(config), *_pulls_without_registry(config), *_private_mirrors(config)]


def _audited_credentials(config: StackConfig) -> Iterator[str]:
    rules = (config.api.audit.policy or {}).get("rules", ())
    leaks = {
        (index, what): None
        for what, group, resource, verbs, level in _CREDENTIALS
        for verb in verbs
        for index in _deciding(rules, group, resource, verb)
        if LEVELS.index(rules[index]["level"]) >= LEVELS.index(level)
    }
    for index in sorted({index for index, _ in leaks}):
        where = (
            "the audit log" if config.logs == "off" else "Cloud Logging, which the project's Viewers can read"
        )
        yield (
            f"api.audit.policy: rules[{index}] writes {listed([what for at, what in leaks if at == index])} to {where}. "
            f"Put this rule before it: {SAFE_RULE}"
        )


def _deciding(rules: list[Rule], group: str, resource: str, verb: str) -> Iterator[int]:
    """Yields each rule that is the first match of some such request: apiserver, pkg/audit/policy/checker.go."""
    for index, rule in enumerate(rules):
        if rule.get("nonResourceURLs") or verb not in (rule.get("verbs") or (verb,)):
            continue
        entries = rule.get("resources") or ({"group": group},)
        matching = [each for each in entries if _covers(each, group, resource)]
        if not matching:
            continue
        yield index
        narrowed = any(rule.get(key) for key in ("users", "userGroups", "namespaces"))
        if not narrowed and not all(each.get("resourceNames") for each in matching):
            return


def _covers(entry: Rule, group: str, resource: str) -> bool:
    parent, _, subresource = resource.partition("/")
    patterns = {"*", resource, f"{parent}/*", f"*/{subresource}"}
    return entry.get("group", "") in (group, "*") and not patterns.isdisjoint(
        entry.get("resources") or ("*",)
    )


def _pulls_without_registry(config: StackConfig) -> Iterator[str]:
    local = sorted(name for name, image in config.addons.items() if image.startswith(f"{OWN}/"))
    if local and "AlwaysPullImages" in config.api.enabled_plugins:
        yield (
            f"api.enableAdmissionPlugins: with AlwaysPullImages, no new pod of {listed(local)} can start, because their "
            "images are only on the VMs' image. Remove the plugin, or set artifacts.from to release."
        )


def _private_mirrors(config: StackConfig) -> Iterator[str]:
    for registry, mirrors in config.registry_mirrors.items():
        for url in mirrors:
            if (urlsplit(url).hostname or "").endswith(".pkg.dev"):
                yield (
                    f"registryMirrors: VMs don't authenticate to {url}. Unless that repository allows anonymous reads, "
                    f"containerd pulls from {registry} instead."
                )
