"""Finds what is or becomes a problem: a full database, expiring certificates, late backups, and unhealthy add-ons and
node pools.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from ha_masters.checks.health.drill import drill_findings
from ha_masters.checks.health.facts import Present
from ha_masters.checks.health.logs import log_findings
from ha_masters.checks.health.offsite import offsite_findings
from ha_masters.checks.health.webhooks import with_webhooks
from ha_masters.checks.health.workers import addon_findings, pool_findings
from ha_masters.google.moments import moment
from ha_masters.node.contract.authorities import is_authority
from ha_masters.node.contract.status import Backup, Certificates, Database
from ha_masters.pki.authority import LEAF_EARLY_RENEWAL_DAYS
from ha_masters.wording import because, duration

MUCH = 0.8
"""The part of the quota from which on a warning is printed. At the quota, etcd refuses all writes."""

LATE_INTERVALS = 2
"""A backup is late if it is older than this many intervals. One interval may pass while it waits for a leader."""

GIB = 1024**3


def upkeep(present: Present, backup_interval_seconds: float, prefix: str = "") -> Iterator[str]:
    """Yields the problems in the masters' fresh statuses. Parts that a master's release doesn't report are skipped."""
    for master in present.masters:
        status = None if master.down else master.status
        if status is None:
            continue
        if status.database:
            yield from _of_database(status.replica, status.database, prefix)
        if status.certificates:
            yield from _of_certificates(status.replica, status.certificates, present.at)
    yield from with_webhooks(
        present, (*_of_addons(present), *pool_findings(present), *addon_findings(present))
    )
    yield from log_findings(present)
    yield from offsite_findings(present, LATE_INTERVALS * backup_interval_seconds)
    yield from drill_findings(present)
    if present.leader and present.leader.backup:
        yield from _of_backup(present.leader.backup, present.at, backup_interval_seconds)


def _of_addons(present: Present) -> Iterator[str]:
    """Yields each object of the base add-ons that API servers refuse. Every master applies all of them."""
    told = {
        problem: None
        for master in present.masters
        if master.serves and master.status
        for problem in master.status.addons
    }
    yield from (f"The add-on {problem.rstrip('.')}." for problem in told)


def _of_database(name: str, database: Database, prefix: str) -> Iterator[str]:
    used = f"{database.size_bytes / GIB:.1f} of {database.quota_bytes / GIB:.1f} GiB"
    for alarm in database.alarms:
        if alarm == "NOSPACE":
            yield (
                f"etcd on {name} has the alarm NOSPACE ({used}): the cluster rejects all writes. Raise "
                "etcd.quotaBytes; the alarm clears once there is free space."
            )
        else:
            yield (
                f"etcd on {name} has the alarm {alarm}: replace {name} and its disk, "
                f"`--replace '**::{prefix}{name}-disk-turn'`."
            )
    if not database.alarms and database.quota_bytes and database.size_bytes > MUCH * database.quota_bytes:
        yield (
            f"etcd's database on {name} fills {database.size_bytes / database.quota_bytes:.0%} of its quota "
            f"({used}): raise etcd.quotaBytes before writes are rejected."
        )


def _renewed(stem: str) -> str:
    """Returns what to do about an expiring certificate. An update renews certificates, but not authorities."""
    return "rotate it: docs/guides/rotate-an-authority.md" if is_authority(stem) else "`pulumi up` renews it"


def _of_certificates(name: str, certificates: Certificates, now: datetime) -> Iterator[str]:
    left = moment(certificates.expires) - now
    if left < timedelta():
        yield (
            f"The certificate {certificates.first} of {name} expired on {certificates.expires[:10]}: "
            f"{_renewed(certificates.first)}."
        )
    elif left < timedelta(days=LEAF_EARLY_RENEWAL_DAYS):
        yield (
            f"The certificate {certificates.first} of {name} expires in {duration(left.total_seconds())}, on "
            f"{certificates.expires[:10]}: {_renewed(certificates.first)}."
        )


def _of_backup(backup: Backup, now: datetime, interval_seconds: float) -> Iterator[str]:
    why = because(backup.problem)
    if not backup.taken_at:
        yield f"No backup of etcd has been taken yet{why}."
        return
    age = (now - moment(backup.complete_at)).total_seconds()
    if age > LATE_INTERVALS * interval_seconds:
        yield (
            f"The newest backup of etcd is {duration(age)} old, and one is due every {duration(interval_seconds)}{why}."
        )
    elif -age > interval_seconds:
        yield (
            f"The newest backup of etcd is dated {duration(-age)} in the future, so its age is unknown{why}. "
            "Check the clock of the master with etcd's leader."
        )
    elif backup.problem:
        yield f"The newest backup of etcd, {backup.newest}, is not verified{why}."
