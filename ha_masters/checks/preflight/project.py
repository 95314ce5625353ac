"""Whether the project allows an update: APIs, the caller's permissions, organization policies, quotas."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from ha_masters.checks.preflight.facts import Made, Seen, Unasked
from ha_masters.checks.preflight.hardware import unchecked_ssd_quota
from ha_masters.checks.preflight.line import Line
from ha_masters.checks.preflight.policies import applying
from ha_masters.checks.preflight.quota_scope import scope
from ha_masters.checks.preflight.quotas import shortages
from ha_masters.config import StackConfig
from ha_masters.wording import listed

OWNER = "resourcemanager.projects.delete"
"""The only basic role with this permission is the owner's."""

_BY_THE_BUCKET = (
    "storage.anywhereCaches.",
    "storage.buckets.get",
    "storage.buckets.setIamPolicy",
    "storage.buckets.update",
    "storage.objects.",
)
"""No basic role has these on the project. Each new bucket's own policy gives them to the project's owners:
https://docs.cloud.google.com/storage/docs/access-control/iam#convenience-values. It leaves out the caches, without whose
list the provider deletes a bucket, too: https://github.com/hashicorp/terraform-provider-google/issues/22359.
"""

_ACT_AS = "iam.serviceAccounts.actAs"
"""It may be granted on the machines' own accounts alone: docs/guides/permissions.md#narrow-the-update-account."""

_POOLS = ("compute.instanceGroupManagers.", "compute.instanceTemplates.", "iam.roles.")


def services(config: StackConfig) -> tuple[str, ...]:
    """Returns the APIs that the stack and its machines call. Cloud KMS must be enabled in the calling service account's
    project, wherever the key is: https://github.com/getsops/sops/issues/2020.
    """
    names = ["compute", "iam", "secretmanager", "storage"]
    uses_keys = config.storage.kms_key or config.etcd.backup.offsite
    if config.api.managed_zone:
        names.append("dns")
    if config.workload_identity:
        names.append("sts")
    if config.managed_prometheus:
        names.append("monitoring")
    if config.ships_logs:
        names.append("logging")
    if config.workers or config.managed_prometheus or config.ships_logs:
        names.append("cloudresourcemanager")  # Each takes roles in the project.
    elif uses_keys:
        names.append("cloudresourcemanager")  # The checks of keys and buckets need the project's number.
    if uses_keys or config.etcd.recover_from:
        names.append("cloudkms")
    return tuple(f"{name}.googleapis.com" for name in names)


def apis(config: StackConfig, seen: Seen) -> Iterator[Line]:
    asked = services(config)
    if isinstance(seen.services, Unasked):
        yield Line("unknown", "apis", f"Could not list the enabled APIs: {seen.services.why}.")
        return
    missing = [name for name in asked if not seen.services.get(name)]
    if missing:
        enable = f"gcloud services enable {' '.join(missing)} --project={config.project}"
        are = "is" if len(missing) == 1 else "are"
        yield Line(
            "stop",
            "apis",
            f"{listed(missing)} {are} not enabled in the project {config.project}. Run `{enable}`.",
        )
    else:
        yield Line("ok", "apis", f"{len(asked)} APIs are enabled.")


def permissions(config: StackConfig, seen: Seen, wanted: Sequence[str]) -> Iterator[Line]:
    granted = seen.permissions
    if granted is None:
        return
    if isinstance(granted, Unasked):
        yield Line("unknown", "permissions", f"Could not check your IAM permissions: {granted.why}.")
        return
    required = [each for each in wanted if needed(each, config)]
    missing = [each for each in required if each not in granted and not _by_the_bucket(each, granted)]
    if seen.bucket == "free" and (untested := [each for each in missing if on_bucket(each)]):
        missing = [each for each in missing if each not in untested]
        yield Line(
            "unknown",
            "permissions",
            f"You lack {listed(untested)} on the whole project. A grant on the cluster's bucket is enough, "
            "but can't be checked before the bucket exists.",
        )
        if not missing:
            return
    if missing == [_ACT_AS]:
        yield Line(
            "unknown",
            "permissions",
            f"In the project {config.project} you lack {_ACT_AS}. An update needs it there only to create the machines' "
            "accounts; afterwards it may be granted on these accounts alone.",
        )
    elif missing:
        yield Line(
            "stop",
            "permissions",
            f"In the project {config.project} you lack {listed(missing)}. docs/guides/permissions.md has the "
            "roles that an update needs.",
        )
    else:
        yield Line("ok", "permissions", f"You have the {len(required)} permissions that an update needs.")


def needed(permission: str, config: StackConfig) -> bool:
    """Returns whether an update of this config fails without the permission."""
    if permission == "compute.acceleratorTypes.get":  # Only the zones of GPUs aren't checked then.
        return False
    if permission == "compute.regionOperations.list":  # Only the API's gap isn't measured then.
        return False
    if permission == "compute.instances.getSerialPortOutput":  # Only a gate's error lacks its cause then.
        return False
    if permission == "compute.instances.startWithEncryptionKey":
        return bool(config.storage.kms_key)
    if permission == "compute.snapshotSettings.get":
        return config.storage.regional
    if permission.startswith("iam.googleapis.com/workloadIdentityPool"):
        return config.workload_identity
    if permission.startswith("dns."):
        return bool(config.api.managed_zone)
    if permission.startswith(_POOLS):
        return config.workers
    if permission.startswith("resourcemanager.projects.") and permission.endswith("IamPolicy"):
        return config.workers or bool(config.managed_prometheus) or config.ships_logs
    if permission.startswith("iam.serviceAccounts.") and permission.endswith("IamPolicy"):
        return config.persistent_disks
    return True


def on_bucket(permission: str) -> bool:
    """Returns whether Google checks the permission on the cluster's bucket, and not on the project."""
    return permission.startswith((*_BY_THE_BUCKET, "storage.buckets.delete"))


def _by_the_bucket(permission: str, granted: Collection[str]) -> bool:
    return OWNER in granted and permission.startswith(_BY_THE_BUCKET)


def policies(config: StackConfig, seen: Seen) -> Iterator[Line]:
    asked = applying(config)
    unasked: dict[str, list[str]] = {}
    refused = False
    for constraint in asked:
        rules = seen.policies.get(constraint.name, Unasked("not queried"))
        if isinstance(rules, Unasked):
            unasked.setdefault(rules.why, []).append(constraint.name)
            continue
        permitted = constraint.permits(rules, config)
        if permitted is False:
            refused = True
            yield Line(
                "stop",
                "policies",
                f"The organization policy {constraint.name} {constraint.refuses}. {constraint.remedy}.",
            )
        elif permitted is None:
            yield Line(
                "unknown",
                "policies",
                f"The organization policy {constraint.name} has conditions or groups of values, which this "
                "check can't evaluate. Review it yourself.",
            )
    for why, names in unasked.items():
        yield Line(
            "unknown",
            "policies",
            f"The organization policies {listed(names)} could not be read: {why}. Reading them needs the API "
            "orgpolicy.googleapis.com and the role roles/orgpolicy.policyViewer.",
        )
    if not (refused or unasked):
        yield Line("ok", "policies", f"{len(asked)} organization policies were read.")


def quotas(config: StackConfig, seen: Seen, made: Made) -> Iterator[Line]:
    if isinstance(seen.quotas, Unasked):
        yield Line("unknown", "quotas", f"Could not read the quotas: {seen.quotas.why}.")
        return
    short = shortages(config, made, seen.types, seen.quotas)
    for each in short:
        yield Line(
            "stop",
            "quotas",
            f"The stack needs {each.needed:g} of the quota {each.metric}, and {each.left:g} are left "
            f"{scope(each.metric, config.region)}. Request an increase: "
            f"https://console.cloud.google.com/iam-admin/quotas?project={config.project}.",
        )
    if text := unchecked_ssd_quota(config):
        yield Line("note", "quotas", text)
    if not short:
        yield Line("ok", "quotas", f"Quotas in {config.region} are sufficient.")
