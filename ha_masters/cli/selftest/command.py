"""Tests ha-masters in your Google Cloud project, with a throwaway cluster. It checks the project,
states the cost and asks first.

The cluster grows from one master to three, has each replaced, and shrinks again. It then gets a node pool with a workload,
has the worker replaced, gets a LoadBalancer Service and a volume, and is restored from a snapshot. A client measures the
API's downtime. Everything is deleted at the end, also after a failure or Ctrl-C. The report has no secret.

Exit status: 0 if it passed, 1 if it failed or you declined, 3 if something may be left in the project, 130 after Ctrl-C.
"""

from __future__ import annotations

import platform
import secrets
import shutil
import signal
import sys
import traceback
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from importlib.metadata import version
from itertools import cycle, islice
from pathlib import Path
from typing import Any, Final

import click
import yaml

from ha_masters.cli.engine import EngineError, provider
from ha_masters.cli.invocation import INTERRUPTED
from ha_masters.cli.selftest import readiness
from ha_masters.cli.selftest.cleanup import clean_up
from ha_masters.cli.selftest.plan import OWN_SETTINGS, PREFIX, RESTORE, Plan, foreign_keys
from ha_masters.cli.selftest.report import Report
from ha_masters.cli.selftest.scenario import CheckError, Scenario
from ha_masters.cli.selftest.workspace import Workspace
from ha_masters.config import ConfigErrors, StackConfig
from ha_masters.config.load import NAMESPACE
from ha_masters.config.released import PAUSE
from ha_masters.config.resource_names import Names
from ha_masters.google.bucket import Bucket
from ha_masters.google.provider_config import ProviderRefusedError
from ha_masters.google.references import last_name
from ha_masters.google.transport import Google, shared

LEFT: Final = 3
_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


@click.command("selftest", help=__doc__)
@click.option("--project", metavar="ID", help="The Google Cloud project. Required.")
@click.option("--region", metavar="NAME", help="The region. Required.")
@click.option(
    "--authorized-network",
    "networks",
    metavar="CIDR",
    multiple=True,
    help="This computer's public address, such as 203.0.113.7/32. Required; repeatable.",
)
@click.option(
    "--zone", "zones", metavar="NAME", multiple=True, help="Up to three. Default: the region's first."
)
@click.option(
    "--config",
    "config_file",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help=f"A stack file with settings of the provider, and any of {', '.join(OWN_SETTINGS)}.",
)
@click.option(
    "--image", metavar="REFERENCE", help="The workload's image. Default: the cluster's pause image."
)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option(
    "--clean-up",
    "earlier",
    metavar="DIR",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    help="Only delete the cluster of an earlier run, whose directory this is.",
)
def cli(
    project: str | None,
    region: str | None,
    networks: Sequence[str],
    zones: Sequence[str],
    config_file: Path | None,
    image: str | None,
    yes: bool,
    earlier: Path | None,
) -> int:
    try:
        if earlier:
            return _clean_up_earlier(Workspace(earlier))
        if not (project and region and networks):
            raise click.UsageError("Pass --project, --region and --authorized-network.")
        given = _given(config_file)
        google = _google({**given, "gcp:project": project})
        zones = list(islice(cycle(zones or _zones(google, project, region)), 3))
        plan = Plan(f"{PREFIX}{secrets.token_hex(3)}", project, region, zones, networks, given)
        plan, changes = readiness.adapted(plan, google)
        cost, config = plan.cost(), plan.parsed(plan.steps()[0])
    except (ConfigErrors, ProviderRefusedError) as error:
        raise click.UsageError(str(error)) from None
    except OSError as error:
        raise click.ClickException(f"Nothing was created: {error}") from None
    image = image or _pause(config)
    for change in changes:
        _say(f"Adapted to an organization policy: {change}")
    if not _is_ready(plan, google):
        return 1
    titles = [*(step.title for step in plan.steps()), RESTORE]
    _say(
        f"This creates the cluster {plan.name} in {project}, {region}, with up to three VMs, and deletes it again:"
    )
    _say("\n".join(f"  {number}. {title}" for number, title in enumerate(titles, 1)))
    _say(f"{cost} Expect about an hour.")
    if not (yes or _agreed()):
        return 1
    facts = {**_facts(plan, config), "Adapted to organization policies": " ".join(changes) or "nothing"}
    return _run(plan, Report(facts, _hidden(plan.given)), google, image)


def _is_ready(plan: Plan, google: Google) -> bool:
    found = readiness.problems(plan, google)
    for line in found:
        _say(f"{line.verdict:<7}  {line.text}")
    if stopped := any(line.verdict == "stop" for line in found):
        _say(f"The self-test would fail in {plan.project}. Nothing was created.")
    return not stopped


def _run(plan: Plan, report: Report, google: Google, image: str) -> int:
    workspace, names = Workspace(Path(plan.name)), Names(plan.name, plan.project)
    _say(
        f"Pulumi's output is in {workspace.log}. If this process is killed, run {_clean_up_command(workspace)}."
    )
    with _interruptible_once() as protect:
        try:
            try:
                workspace.create(plan.stack_config(plan.steps()[0]))
                report.facts["Pulumi"] = workspace.pulumi_version()
                Scenario(plan, workspace, Bucket(google, names.bucket), image, report, _say).run()
            finally:
                protect.append(True)
        except KeyboardInterrupt:
            report.interrupted = True
        except (CheckError, EngineError, OSError) as error:
            report.failure = str(error)
        except Exception:  # A bug must not leave a cluster that is billed.
            report.failure = traceback.format_exc()
        _say(f"{report.verdict}\n{report.failure}".strip())
        if report.failure:
            with suppress(EngineError, OSError):
                workspace.ha_masters("support-bundle", "--output", f"{workspace.folder}.tar.gz")
                _say(f"Wrote the support bundle {plan.name}.tar.gz.")
        clean = _clean_up(workspace, google, names, report)
        Path(f"{plan.name}.md").write_text(report.markdown(), encoding="utf-8")
    _say(f"Wrote the report {plan.name}.md.")
    return LEFT if not clean else INTERRUPTED if report.interrupted else int(bool(report.failure))


def _clean_up(workspace: Workspace, google: Google, names: Names, report: Report) -> bool:
    """Returns whether nothing is left. Otherwise the directory stays, for another attempt."""
    _say(f"Deleting {names.cluster} …")
    clean_up(workspace, google, names, report)
    _say("\n".join(report.cleanup()))
    if report.left:
        _say(
            f"{report.cleanup_failure}\nWhat is left may be billed. Retry with {_clean_up_command(workspace)}.".strip()
        )
        return False
    shutil.rmtree(workspace.folder, ignore_errors=True)
    return True


def _clean_up_earlier(workspace: Workspace) -> int:
    """The directory is deleted afterwards, so it has to be a self-test's own."""
    name = workspace.folder.name
    try:
        config = workspace.config() if name.startswith(PREFIX) else {}
    except FileNotFoundError:
        config = {}
    if config.get(f"{NAMESPACE}:clusterName") != name:
        raise click.BadParameter(
            f"{workspace.folder} is not the directory of a self-test", param_hint="--clean-up"
        )
    with _interruptible_once() as protect:
        protect.append(True)
        clean = _clean_up(workspace, _google(config), Names(name, config["gcp:project"]), Report({}))
    return 0 if clean else LEFT


def _clean_up_command(workspace: Workspace) -> str:
    return f"`ha-masters selftest --clean-up {workspace.folder}`"


@contextmanager
def _interruptible_once() -> Iterator[list[bool]]:
    """The first signal raises KeyboardInterrupt. Later ones are ignored, as are all once the yielded list has an item."""
    protected: list[bool] = []

    def handle(*_: object) -> None:
        if protected:
            _say("The cleanup has to finish first.")
            return
        protected.append(True)
        _say("Stopping the current step, which can take two minutes …")
        raise KeyboardInterrupt

    former = {each: signal.signal(each, handle) for each in _SIGNALS}
    try:
        yield protected
    finally:
        for each, handler in former.items():
            signal.signal(each, handler)


def _given(file: Path | None) -> dict[str, Any]:
    if file is None:
        return {}
    try:
        given = dict(yaml.safe_load(file.read_bytes())["config"])
    except (yaml.YAMLError, KeyError, TypeError, ValueError):
        raise click.BadParameter(
            f"{file} is not a stack file with the key `config`", param_hint="--config"
        ) from None
    if foreign := foreign_keys(given):
        raise click.BadParameter(
            f"a self-test doesn't accept {', '.join(foreign)}. Keep only settings of the provider, and "
            f"{', '.join(OWN_SETTINGS)}",
            param_hint="--config",
        )
    return given


def _google(config: Mapping[str, Any]) -> Google:
    return shared(provider({key: value for key, value in config.items() if isinstance(value, str)}))


def _zones(google: Google, project: str, region: str) -> list[str]:
    """Leaves out AI zones, such as `us-central1-ai1a`, which a project has to enable."""
    found = google.get(google.url("compute", f"projects/{project}/regions/{region}")).json()
    return sorted(zone for zone in map(last_name, found["zones"]) if zone[-2] == "-")


def _pause(config: StackConfig) -> str:
    for image in config.artifacts.images if config.artifacts else ():
        if image.name == PAUSE:
            return image.reference
    raise click.UsageError("Pass --image: the settings don't name a pause image.")


def _facts(plan: Plan, config: StackConfig) -> dict[str, str]:
    return {
        "ha-masters": version("ha-masters"),
        "Kubernetes": config.kubernetes_version,
        "etcd": config.etcd.version,
        "Client": f"Python {platform.python_version()} on {platform.system()} {platform.machine()}",
        "Masters": f"{config.masters.machine_type} in {', '.join(plan.zones)}",
        "Own settings": ", ".join(sorted(plan.given)) or "none",
    }


def _hidden(given: Mapping[str, Any]) -> list[str]:
    return [str(given[key]) for key in ("gcp:accessToken", "gcp:credentials") if given.get(key)]


def _agreed() -> bool:
    try:
        return input("Create it? [y/N] ").strip().lower() in ("y", "yes")
    except EOFError:
        print("\nNo input to confirm with. Pass --yes to start without confirmation.", file=sys.stderr)
        return False


def _say(text: str) -> None:
    """A closed terminal or pipe must not stop the cleanup. Nor may a signal handler that interrupts another print."""
    with suppress(OSError, RuntimeError):
        print(text, flush=True)
