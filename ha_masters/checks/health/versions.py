"""Compares versions with what the masters report: the format of etcd's data, and the APIs that clients use."""

from __future__ import annotations

from collections.abc import Iterator

import pulumi

from ha_masters.checks.health.facts import Present, Unseen
from ha_masters.checks.health.tolerance import tolerance_now
from ha_masters.config import StackConfig
from ha_masters.config.versions import ETCD_DEFAULT, FAULTS, faulty_etcd, minor, numbers
from ha_masters.node.contract.status import DeprecatedApi, Versions
from ha_masters.state.facts import Standing
from ha_masters.wording import count, listed


def keep_startable(now: Present | Unseen | None, standing: Standing, config: StackConfig) -> None:
    """Raises RunError if etcd may have to start with data of a later minor, or API servers with objects of one, or if a
    minor would begin while no gate can see it serve. `now` includes the masters whose machines are gone.
    """
    if refusal := (
        _kubernetes_back(now, standing, config.kubernetes_version)
        or _etcd_back(now, standing, config.etcd.version)
        or _up_without_quorum(now, standing, config)
    ):
        raise pulumi.RunError(f"ha-masters:{refusal} Nothing was changed.")


def _kubernetes_back(now: Present | Unseen | None, standing: Standing, wanted: str) -> str:
    """An interrupted upgrade may go back, as long as no master's gate has recorded its minor, or one master doesn't run it
    with both API server and kubelet. Earlier releases' gates recorded no versions: then a master has to report the former
    minor.
    """
    served = [minor(master.served.get("kubernetesVersion")) for master in (*standing.masters, *standing.gone)]
    running = "" if _stopped_at_a_kubelet(now, standing, wanted) else later_servers(now, wanted)
    if running and any(each > minor(wanted) for each in served):
        return (
            f'kubernetesVersion: every API server runs {running} already, and "{wanted}" may be unable to read '
            f"what they have written. Keep a release of {running}."
        )
    told = min(map(str, standing.settings("kubernetesVersion")), key=numbers, default="")
    reported = [minor(each) for versions in _reported(now) for each in (versions.served, versions.kubelet)]
    if minor(told) > minor(wanted) and minor(wanted) not in (*served, *reported):
        return (
            f'kubernetesVersion: "{told}" can\'t become "{wanted}": no master is known to still run that minor '
            f"version, and it may be unable to read what {told} has written. Keep {told}."
        )
    return ""


def _stopped_at_a_kubelet(now: Present | Unseen | None, standing: Standing, wanted: str) -> bool:
    """Returns whether a master last passed its gate with the minor of `wanted`, and its kubelet is broken or still of that
    minor. The kubelet changes last, so on the last master every API server runs the later minor by then.
    """
    behind = {
        each.identity
        for each in standing.masters
        if minor(each.served.get("kubernetesVersion")) == minor(wanted)
    }
    masters = now.masters if isinstance(now, Present) else ()
    statuses = (each.report.status for each in masters if each.identity in behind and each.report)
    return any(
        status.kubelet or (status.versions and minor(status.versions.kubelet) == minor(wanted))
        for status in statuses
        if status
    )


def _etcd_back(now: Present | Unseen | None, standing: Standing, wanted: str) -> str:
    """The data change once all members run a minor, even if the update is still waiting for the last master."""
    if data := later_data(now, wanted):
        return (
            f'etcd.version: the data is already in the format of {data}, which etcd "{wanted}" cannot read. '
            f"Keep a release of {data}."
        )
    told = max(map(str, standing.settings("etcdVersion")), key=numbers, default="")
    if isinstance(now, Unseen) and minor(told) > minor(wanted):
        return (
            f'etcd.version: "{told}" can become "{wanted}" only if it hasn\'t converted the data, and the masters\' '
            f"reports can't be read: {now.reason}. Run it again once they can."
        )
    return ""


def _up_without_quorum(now: Present | Unseen | None, standing: Standing, config: StackConfig) -> str:
    """A master's gate waits until a later minor serves. The first of several would wait for those that come after it."""
    if not isinstance(now, Present) or len(now.masters) < 2 or not tolerance_now(now).lost:
        return ""
    for key, setting, wanted in (
        ("kubernetesVersion", "kubernetesVersion", config.kubernetes_version),
        ("etcd.version", "etcdVersion", config.etcd.version),
    ):
        told = max(map(str, standing.settings(setting)), key=numbers, default=wanted)
        if minor(wanted) > minor(told):
            return (
                f'{key}: "{told}" can\'t become "{wanted}" while etcd has no quorum. Restore quorum with {told} '
                "first, and upgrade it then."
            )
    return ""


def _reported(now: Present | Unseen | None) -> list[Versions]:
    """Returns the versions in each master's last status, however old; empty ones where it has none."""
    masters = now.masters if isinstance(now, Present) else ()
    statuses = (master.report.status if master.report else None for master in masters)
    return [(status and status.versions) or Versions() for status in statuses]


def later_data(now: Present | Unseen | None, wanted: str) -> str:
    """Returns the minor of etcd's data, if it is later than that of `wanted`; else an empty text. Old statuses count too,
    because data are never converted back.
    """
    newest = max((each.etcd_data for each in _reported(now)), key=minor, default="")
    return newest if minor(newest) > minor(wanted) else ""


def later_servers(now: Present | Unseen | None, wanted: str) -> str:
    """Returns the lowest minor of the API servers, if all masters report one and it is later than that of `wanted`; else an
    empty text.
    """
    lowest = min((minor(each.served) for each in _reported(now)), default=(0, 0))
    return ".".join(map(str, lowest)) if lowest > minor(wanted) else ""


def deprecated(now: Present | Unseen) -> tuple[DeprecatedApi, ...]:
    """Returns the deprecated APIs that clients use. Each master only counts the requests that it got, so this
    combines them.
    """
    if isinstance(now, Unseen):
        return ()
    found: dict[tuple[str, str], DeprecatedApi] = {}
    for master in now.masters:
        for each in master.status.deprecated if master.status else ():
            known = found.get((each.resource, each.api))
            if known is None or known.objects < each.objects:
                found[each.resource, each.api] = each
    return tuple(found[key] for key in sorted(found))


def unserved(now: Present, version: str) -> Iterator[str]:
    """Yields a sentence for each API that clients use and this version of Kubernetes doesn't serve."""
    for each in deprecated(now):
        if (0, 0) < minor(each.removed) <= minor(version):
            has = f", which has {count(each.objects, 'object')}," if each.objects >= 0 else ""
            yield (
                f"{each.resource} of {each.api}{has} is still requested, but Kubernetes {each.removed} "
                "removes it. Migrate its clients to a newer API version before the upgrade. That version, if "
                "there is one, also serves the stored objects."
            )


def faulty(now: Present) -> Iterator[str]:
    """Yields a sentence if masters run a release of etcd with known faults."""
    said = {
        master.identity: master.status.versions.etcd
        for master in now.masters
        if not master.down and master.status and master.status.versions
    }
    if who := [name for name, version in said.items() if faulty_etcd(version)]:
        versions = listed(sorted({said[name] for name in who}, key=numbers))
        yield f"etcd {versions} on {listed(who)} {FAULTS}: set etcd.version to {ETCD_DEFAULT}."
