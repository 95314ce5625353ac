"""Deletes a cluster, also after a failed or interrupted update. It shows what goes and what remains, and asks for the
cluster's name. Other resources of the stack stay. If it is interrupted, run it again.

Exit status: 0 if the cluster is gone, 1 if it isn't or you declined.
"""

from __future__ import annotations

import sys
from contextlib import suppress

import click

from ha_masters.cli.destroy.run import DestroyError, destroy
from ha_masters.cli.engine import Engine, EngineError
from ha_masters.cli.invocation import cluster_option, stack_option
from ha_masters.google.provider_config import ProviderRefusedError
from ha_masters.google.side_by_side import why
from ha_masters.state.exported import ClusterChoiceError

AGAIN = "Fix the cause and rerun `ha-masters destroy`."


@click.command("destroy", help=__doc__)
@stack_option
@cluster_option
@click.option("--yes", is_flag=True, help="Do not ask for the cluster's name.")
def cli(stack: str | None, cluster_name: str | None, yes: bool) -> int:
    try:
        return int(
            not destroy(Engine(stack), cluster_name, confirm=lambda name: yes or _typed(name), say=_say)
        )
    except (DestroyError, ClusterChoiceError, ProviderRefusedError) as error:
        print(error, file=sys.stderr)
    except (EngineError, OSError) as error:
        print(why(error).rstrip(), AGAIN, sep="\n", file=sys.stderr)
    except KeyboardInterrupt:
        print("\nInterrupted. To continue, rerun `ha-masters destroy`.", file=sys.stderr)
        raise
    return 1


def _typed(name: str) -> bool:
    try:
        typed = input(f"To delete it, type the cluster's name ({name}): ").strip()
    except EOFError:
        print("\nNo input to confirm with. Pass --yes to delete without confirmation.", file=sys.stderr)
        return False
    if typed != name:
        print("That is not the cluster's name. Nothing was deleted.", file=sys.stderr)
    return typed == name


def _say(text: str) -> None:
    """A reader that has left must not interrupt the destroy."""
    with suppress(BrokenPipeError):
        print(text, flush=True)
