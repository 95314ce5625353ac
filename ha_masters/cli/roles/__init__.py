"""The IAM roles for previews and updates, in the format of `gcloud iam roles create --file`."""

from __future__ import annotations

from pathlib import Path

import click

UPDATE_ROLES = ("update", "update-bucket", "update-iam", "update-workload-identity")
ROLES = {name: Path(__file__).with_name(f"{name}.yaml") for name in ("preview", *UPDATE_ROLES, "kms")}


@click.command("roles")
@click.argument("role", type=click.Choice(list(ROLES)))
def cli(role: str) -> None:
    """Prints a custom IAM role that previews or updates need.

    Grant update-bucket on the cluster's bucket only. Grant update-iam only if the config needs it, as node pools do: it
    equals ownership of the project.

    \b
    ha-masters roles update > update.yaml
    gcloud iam roles create haMastersUpdate --project PROJECT --file update.yaml
    """
    print(ROLES[role].read_text(encoding="utf-8"), end="")
