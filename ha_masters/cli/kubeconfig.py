"""Prints the administrator's kubeconfig, from the stack's state. It contains a private key.

Unlike `pulumi stack output kubeconfig`, it also works while the first update runs, and after that update has failed.

Exit status: 0 if it was printed, 2 if the stack can't be read or has no API yet.
"""

from __future__ import annotations

import sys

import click

from ha_masters.cli.engine import Engine
from ha_masters.cli.invocation import cluster_option, stack_option
from ha_masters.cli.selection import UNREADABLE, selected
from ha_masters.render.kubeconfig import kubeconfig
from ha_masters.state.recorded_admin import admin_of
from ha_masters.state.resources import Resources


@click.command("kubeconfig", help=__doc__)
@stack_option
@cluster_option
def cli(stack: str | None, cluster_name: str | None) -> int:
    engine = Engine(stack)
    try:
        deployment = engine.export(show_secrets=True)["deployment"]
        # A replaced resource stays in the state under the same URN until the update ends.
        current = [each for each in deployment.get("resources") or () if not each.get("delete")]
        cluster = selected({"deployment": {"resources": current}}, engine.config(), cluster_name)
    except UNREADABLE as error:
        print(error, file=sys.stderr)
        return 2
    config = cluster.config
    admin = admin_of(Resources({each["urn"]: each for each in cluster.resources}, config.prefix))
    if not (admin and cluster.address):
        print(
            "The cluster's API has no forwarding rule yet. `pulumi up` creates it once the masters are ready.",
            file=sys.stderr,
        )
        return 2
    server = f"https://{cluster.address}:{config.api.port}"
    print(kubeconfig(config.cluster_name, server, admin.ca, admin.certificate, admin.key), end="")
    return 0
