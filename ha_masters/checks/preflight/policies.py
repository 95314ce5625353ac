"""Organization policies that would refuse what the stack creates.

Constraints: https://docs.cloud.google.com/organization-policy/reference/org-policy-constraints. Organizations created since
May 2024 have some of them by default: https://docs.cloud.google.com/resource-manager/docs/secure-by-default-organizations.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from ha_masters.checks.preflight.asked import images
from ha_masters.checks.preflight.facts import Rule
from ha_masters.config import StackConfig
from ha_masters.node.contract.api_server import SERVICE_ACCOUNT_ISSUER

PROTOCOL_FORWARDING = (
    "compute.restrictProtocolForwardingCreationForTypes",
    "compute.managed.restrictProtocolForwardingCreationForTypes",
)


@dataclass(frozen=True, slots=True)
class Constraint:
    """`applies`: the stack creates what is restricted. `permits`: the rules allow it; None if that isn't known."""

    name: str
    applies: Callable[[StackConfig], bool]
    permits: Callable[[Sequence[Rule], StackConfig], bool | None]
    refuses: str
    remedy: str


def allows(rules: Iterable[Rule], value: str, *groups: str, but: str = "") -> bool | None:
    """Returns whether a list constraint allows a value; None if that depends on conditions or on groups of values. The value
    is known to be in `groups`, such as `in:EXTERNAL`, and not in `but`.
    """
    unsure, ours = False, {value, *groups}
    for rule in rules:
        allowed, denied = _values(rule, "allowedValues"), _values(rule, "deniedValues")
        unknown = _grouped(allowed - {but})
        if rule.get("condition"):
            unsure = True
        elif rule.get("denyAll") or ours & denied or (allowed and not (ours & allowed or unknown)):
            return False
        elif _grouped(denied - {but}) or (allowed and not ours & allowed):
            unsure = True
    return None if unsure else True


def _values(rule: Rule, key: str) -> set[str]:
    return {each.removeprefix("is:") for each in (rule.get("values") or {}).get(key) or []}


def _grouped(values: Iterable[str]) -> bool:
    return any(each.startswith(("in:", "under:")) for each in values)


def enforced(rules: Iterable[Rule]) -> bool | None:
    """Returns whether a boolean constraint is enforced; None if that depends on conditions."""
    found = [rule for rule in rules if rule.get("enforce")]
    if any(not rule.get("condition") for rule in found):
        return True
    return None if found else False


def _forwards(rules: Sequence[Rule], _config: StackConfig) -> bool | None:
    """Returns whether external protocol forwarding is allowed, by the managed constraint with its parameters."""
    if not (said := enforced(rules)):
        return None if said is None else True
    schemes: set[str] = set()
    for rule in rules:
        if rule.get("enforce"):
            schemes |= set((rule.get("parameters") or {}).get("allowedSchemes") or ["INTERNAL"])
    return "EXTERNAL" in schemes


def _located(rules: Sequence[Rule], config: StackConfig) -> bool | None:
    """Returns whether the region is allowed, for machines and bucket, and `global`, for secrets that Google replicates."""
    region = config.region
    there = allows(rules, region, f"in:{region}-locations", f"in:{region.partition('-')[0]}-locations")
    everywhere = config.storage.regional or allows(rules, "global")
    return _all((there, everywhere))


def _all(answers: Iterable[bool | None]) -> bool | None:
    found = list(answers)
    return False if False in found else None if None in found else True


def _list(value: str) -> Callable[[Sequence[Rule], StackConfig], bool | None]:
    """Of load balancers: each is either in `in:EXTERNAL` or in `in:INTERNAL`."""
    ends = ["in:EXTERNAL", "in:INTERNAL"]
    ours, others = ends if value.startswith("EXTERNAL") else ends[::-1]
    return lambda rules, _: allows(rules, value, ours, but=others)


def _boolean(rules: Sequence[Rule], _config: StackConfig) -> bool | None:
    said = enforced(rules)
    return None if said is None else not said


def _image_project(rules: Sequence[Rule], config: StackConfig) -> bool | None:
    return _all(allows(rules, "/".join(image.split("/")[:2])) for image in images(config))


def _own_keys(rules: Sequence[Rule], _config: StackConfig) -> bool | None:
    used = ("compute.googleapis.com", "storage.googleapis.com", "secretmanager.googleapis.com")
    return _all(allows(rules, each) for each in used)


def _key_project(rules: Sequence[Rule], config: StackConfig) -> bool | None:
    project = config.storage.kms_key.partition("/locations/")[0]
    return allows(rules, project, f"under:{project}")


def _always(_: StackConfig) -> bool:
    return True


_ONE_ALONE = (
    "forbids external protocol forwarding, which a single master uses",
    "Set api.loadBalancer to always: a single master then also uses a load balancer",
)
_MAKES_PUBLIC = (
    "forbids external IP addresses on VMs",
    "Remove masters.publicAddresses: machines then reach the Internet through Cloud NAT",
)
_ASK = "Ask your organization's administrator for an exception for this project"

CONSTRAINTS = (
    Constraint(
        PROTOCOL_FORWARDING[0],
        lambda config: not config.load_balanced,
        _list("EXTERNAL"),
        *_ONE_ALONE,
    ),
    Constraint(
        PROTOCOL_FORWARDING[1],
        lambda config: not config.load_balanced,
        _forwards,
        *_ONE_ALONE,
    ),
    Constraint(
        "compute.restrictLoadBalancerCreationForTypes",
        lambda config: config.load_balanced and config.api.public,
        _list("EXTERNAL_NETWORK_TCP_UDP"),
        "forbids external passthrough load balancers, which the public API endpoint uses",
        f"{_ASK}, with the value EXTERNAL_NETWORK_TCP_UDP",
    ),
    Constraint(
        "compute.restrictLoadBalancerCreationForTypes",
        lambda config: config.api.inside,
        _list("INTERNAL_TCP_UDP"),
        "forbids internal passthrough load balancers, which the internal API endpoint uses",
        f"{_ASK}, with the value INTERNAL_TCP_UDP",
    ),
    Constraint(
        "compute.vmExternalIpAccess",
        lambda config: config.masters.public_addresses,
        lambda rules, _: False if any(rule.get("denyAll") for rule in rules) else allows(rules, ""),
        *_MAKES_PUBLIC,
    ),
    Constraint(
        "compute.managed.vmExternalIpAccess",
        lambda config: config.masters.public_addresses,
        _boolean,
        *_MAKES_PUBLIC,
    ),
    Constraint(
        "iam.disableServiceAccountCreation",
        _always,
        _boolean,
        "forbids creating service accounts, and the masters need one",
        _ASK,
    ),
    Constraint(
        "compute.trustedImageProjects",
        _always,
        _image_project,
        "doesn't trust the project of masters.image or of a node pool's image",
        "Set an image of a trusted project, or ask for an exception",
    ),
    Constraint(
        "gcp.resourceLocations",
        _always,
        _located,
        "forbids the region, or `global`, where Secret Manager stores automatically replicated secrets",
        "Set storage.location to region, in a region that the policy allows",
    ),
    Constraint(
        "gcp.restrictNonCmekServices",
        lambda config: not config.storage.kms_key,
        _own_keys,
        "requires customer-managed encryption keys, which the stack's disks, bucket and secrets don't have",
        "Set storage.kmsKey",
    ),
    Constraint(
        "gcp.restrictCmekCryptoKeyProjects",
        lambda config: bool(config.storage.kms_key) and "storage.kmsKey" not in config.deferred,
        _key_project,
        "doesn't allow keys of the project of storage.kmsKey",
        "Use a key of an allowed project",
    ),
    Constraint(
        "compute.requireShieldedVm",
        lambda config: not all(pool.secure_boot for pool in config.pools),
        _boolean,
        "requires Secure Boot, which is off in node pools with GPUs because their drivers are unsigned",
        f"{_ASK}, or remove those pools",
    ),
    Constraint(
        "iam.workloadIdentityPoolProviders",
        lambda config: config.workload_identity,
        lambda rules, _: allows(rules, SERVICE_ACCOUNT_ISSUER),
        "doesn't allow the cluster's token issuer, which workloadIdentity needs",
        f"{_ASK}, with the value {SERVICE_ACCOUNT_ISSUER}",
    ),
)


def applying(config: StackConfig) -> list[Constraint]:
    """Returns the constraints on what this stack creates."""
    return [constraint for constraint in CONSTRAINTS if constraint.applies(config)]
