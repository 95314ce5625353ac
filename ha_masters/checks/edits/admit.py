"""Refuses an edit before any resource is registered, and so before anything is touched."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import partial

import pulumi

from ha_masters.checks.edits import persistent_disks
from ha_masters.checks.edits.findings import Findings
from ha_masters.checks.edits.judge import judge
from ha_masters.checks.edits.record import unfit
from ha_masters.checks.edits.truth import actual
from ha_masters.config import StackConfig
from ha_masters.config.provider_labels import provider_labels
from ha_masters.config.resource_names import Names
from ha_masters.gates.cluster_reader import is_founded
from ha_masters.google.balancer import Balancer
from ha_masters.google.bucket import Bucket
from ha_masters.google.compute import Compute
from ha_masters.google.running import google
from ha_masters.google.shared_balancers import balancers
from ha_masters.google.volumes import VolumeDisk
from ha_masters.node.release import zipapp
from ha_masters.state.facts import Standing


def admit(standing: Standing, config: StackConfig) -> Findings:
    """Returns the cost of the edit. Raises RunError, which the engine shows without a traceback, if the edit is refused, or
    if the state isn't good enough to judge it.
    """
    real = _really(standing)
    if reason := unfit(real, config, partial(_is_founded, config)):
        raise pulumi.RunError(reason)
    agent, now = zipapp.sha256(zipapp.zipapp()), datetime.now(UTC)
    left, disks = _balancers(standing, config), _volumes(standing, config)
    findings = judge(
        real,
        config,
        agent=agent,
        now=now,
        balancers=left,
        volumes=disks,
        provider_labels=provider_labels(),
        worker_agent=zipapp.sha256(zipapp.worker_zipapp()) if config.pools else "",
    )
    if findings.refused:
        raise pulumi.RunError(findings.refused)
    return findings


def _is_founded(config: StackConfig) -> bool:
    """Returns whether the masters have formed a cluster; True if that can't be checked."""
    try:
        return is_founded(Bucket(google(), Names(config.cluster_name, config.project).bucket))
    except OSError:
        return True


def _balancers(standing: Standing, config: StackConfig) -> list[Balancer] | None:
    """Returns load balancers of Services that would be left behind; None if Google isn't asked or doesn't answer."""
    if not standing.balancer_tag or config.serves_services:
        return None
    try:
        return balancers(Compute(google()), config.project, config.network_project, standing.balancer_tag)
    except Exception as error:
        pulumi.log.warn(f"Could not list the cluster's Service load balancers: {error}")
        return None


def _volumes(standing: Standing, config: StackConfig) -> list[VolumeDisk] | None:
    """Returns disks of volumes, if the edit could affect them; None if Google isn't asked or doesn't answer."""
    if not persistent_disks.asks(standing, config):
        return None
    try:
        return Compute(google()).volume_disks(config.project, config.cluster_name)
    except Exception as error:
        pulumi.log.warn(f"Could not list the cluster's persistent disks: {error}")
        return None


def _really(standing: Standing) -> Standing:
    """Returns the actual state; the recorded one if Google doesn't answer."""
    try:
        return actual(standing, Compute(google()).document)
    except Exception as error:
        pulumi.log.warn(
            f"Could not read the cluster's resources from Google Cloud, so this change is checked against the recorded "
            f"state: {error}"
        )
        return standing
