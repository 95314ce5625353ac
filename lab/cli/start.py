"""`lab up`: the toolchain, what machines need, and the simulator."""

from __future__ import annotations

import argparse
import shutil
from collections.abc import Callable
from pathlib import Path

import yaml

from ha_masters.lab import toolchain
from ha_masters.lab.machines import host
from ha_masters.lab.session import Session
from ha_masters.lab.settings import MACHINES, LabError, program, typed
from ha_masters.lab.toolchain import published
from ha_masters.lab.toolchain.build import ToolchainUnavailableError


def up(given: argparse.Namespace) -> None:
    try:
        published.forced()
    except ToolchainUnavailableError as error:
        raise LabError(str(error)) from error
    session = Session.named(given.name)
    known = session.settings
    guests, why = choose(given.guests, known.guests if known else None, host.obstacle(host.look()))

    def engine() -> None:
        if given.toolchain:
            _ensure_toolchain(session)

    pools = bool(given.stack) and has_pools(Path(f"Pulumi.{given.stack}.yaml"))
    if guests in MACHINES and (pools or not session.running()):
        _ensure_machines(engine, guests=guests, addons=pools)
    else:
        engine()
    fresh = session.up(profile=given.profile, guests=guests, port=given.port)
    status = session.status()
    word = "is up" if fresh else "was up already"
    print(f"Lab {session.name} {word}: {status.url}, profile {status.settings.profile}.\n{why}")
    if given.stack:
        return
    print(
        f"\nTo use it in this shell:\n\n"
        f'    eval "$({typed(session.name, "env")})"\n'
        f"    pulumi stack select --create dev\n"
        f"    pulumi up\n\n"
        f"gcloud then uses the lab too. All commands of the lab: {program()} --help"
    )


def choose(asked: str | None, kept: str | None, obstacle: str) -> tuple[str, str]:
    """What VMs are, and the sentence that says so. What was asked for comes first, then what the lab had so far.

    `obstacle` is why machines can't run here, or empty. Raises LabError where machines are wanted all the same.
    """
    chosen = asked or kept or ("model" if obstacle else "machines")
    if chosen in MACHINES:
        if obstacle:
            has = "" if asked else "The lab has machines so far. "
            raise LabError(f"{has}No machine can run here: {obstacle}. {host.without()}")
        if chosen == "bare":
            fetches = "fetches what it runs from the lab's own internet, as on Google Cloud"
            return chosen, f"Its VMs are bare machines: each boots Debian as Google has it, and {fetches}."
        return chosen, "Its VMs are machines: each boots Debian and runs the real start-up script."
    if chosen == "none":
        return chosen, "Its VMs exist only as API resources."
    boots, lab = "nothing boots, an in-memory etcd follows the planner", program()
    if obstacle:
        return chosen, f"Its VMs are a model, because {obstacle}: {boots}."
    return chosen, f"Its VMs are a model: {boots}. For machines: {lab} down, then {lab} up --guests machines"


def has_pools(stack_file: Path) -> bool:
    """Whether a stack's config has node pools. An invalid file has none: Pulumi reports what is wrong with it."""
    try:
        return bool(yaml.safe_load(stack_file.read_bytes())["config"]["ha-masters:pools"])
    except (OSError, ValueError, yaml.YAMLError, LookupError, TypeError):
        return False


def _ensure_machines(meanwhile: Callable[[], None], *, guests: str, addons: bool) -> None:
    """Runs `meanwhile` too. Imported here: nothing else needs the image."""
    from ha_masters.lab.machines import boot_image, trixie
    from ha_masters.lab.machines.bare import image, publish
    from ha_masters.lab.machines.image import ImageUnavailableError
    from ha_masters.lab.toolchain.golang import BuildFailedError

    if guests == "bare" and shutil.which("go") is None:
        raise LabError(
            "Bare machines are built from source. Install Go 1.26 or later, or use --guests machines."
        )
    try:
        host.prepare(_progress)
        if guests == "bare":
            meanwhile()
            image.ensure(_progress)
            publish.ensure(_progress)
        else:
            boot_image.ensure(_progress, addons=addons, meanwhile=meanwhile)
        if guests == "trixie":
            trixie.ensure(_progress, addons=addons)
    except host.HostError as error:
        raise LabError(str(error)) from error
    except (ImageUnavailableError, ToolchainUnavailableError, BuildFailedError, OSError) as error:
        raise LabError(f"The machines' image could not be built: {error}\n{host.without()}") from error


def _ensure_toolchain(session: Session) -> None:
    try:
        found = toolchain.ensure(_progress)
    except Exception as error:
        without = f"Without the engine: {program()} up --no-toolchain"
        raise LabError(f"Pulumi could not be installed: {error}\n{without}") from error
    session.remember_toolchain(found.bin, found.home, found.environment(), published=found.published)


def _progress(line: str) -> None:
    print(f"{line}\n", end="", flush=True)  # One write: two threads report.
