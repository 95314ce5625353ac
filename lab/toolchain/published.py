"""Decides between the publishers' programs and a source build, and keeps the downloads in the cache.

By default, what is cached or installed is used without asking the network. Otherwise the programs are downloaded, and
built if that fails. HA_MASTERS_TOOLCHAIN forces `source` or `download`.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Sequence
from pathlib import Path

from . import choose, download, recipe, releases
from .build import Progress, ToolchainUnavailableError
from .lock import held
from .place import DOWNLOAD, SOURCE, VARIABLE, Toolchain, cache
from .releases import Release

_unreachable: set[str] = set()
"""Publishers that did not answer this process. They are waited for, and reported, only once."""


def forced() -> str:
    """Returns SOURCE, DOWNLOAD or an empty string. Raises ToolchainUnavailableError for an invalid variable."""
    value, mirror = os.environ.get(VARIABLE, ""), os.environ.get(download.MIRROR, "")
    if value not in ("", SOURCE, DOWNLOAD):
        raise ToolchainUnavailableError(
            f"{VARIABLE} is {value!r}. Set it to {SOURCE} or {DOWNLOAD}, or unset it."
        )
    if mirror and not download.trusted(mirror):
        raise ToolchainUnavailableError(
            f"{download.MIRROR} is {mirror!r}. Set it to an https:// URL, or to an http:// URL on localhost."
        )
    return value


def engine_releases() -> tuple[Release, ...]:
    """Pulumi, and the plugins in the versions of the installed SDKs."""
    system = releases.system()
    plugins = (releases.plugin(name, version, *system) for name, version in _plugins().items())
    return (releases.engine(recipe.ENGINE, *system), *plugins)


def engine(progress: Progress) -> Toolchain | None:
    """The downloaded engine with its plugins, or None if `build.ensure` is to provide them."""
    folder = cache() / "-".join(("published", recipe.ENGINE, *_plugins().values(), *releases.system()))
    if not ensure("Pulumi and its plugins", engine_releases(), folder, _has_engine, progress):
        return None
    return Toolchain(bin=folder / "bin", home=folder / "home", downloaded=True)


def ensure(
    title: str, wanted: Sequence[Release], folder: Path, has_other: Callable[[], bool], progress: Progress
) -> bool:
    """Whether to use the programs in `folder`, which are downloaded if need be. Otherwise the caller builds them.

    `has_other` tells whether they are already built or installed. Raises ToolchainUnavailableError.
    """
    choice, has_go = forced(), shutil.which("go") is not None
    if choice == SOURCE:
        if not has_go:
            raise ToolchainUnavailableError(
                f"There is no Go to build {title} with. Install Go 1.26 or later, or unset {VARIABLE}."
            )
        return False
    if all(download.installed(release, folder) for release in wanted):
        return True
    publisher = wanted[0].location.partition("/")[0]
    can_build = has_go and not choice
    if (not choice and has_other()) or (can_build and publisher in _unreachable):
        return False
    try:
        with held(
            folder.with_name(f"{folder.name}.lock"), f"another process is downloading {title}", progress
        ):
            for release in wanted:
                if not download.installed(release, folder):
                    progress(f"downloading {release.file}")
                    publisher = release.location.partition("/")[0]
                    download.install(release, folder)
    except download.DownloadError as error:
        failure = f"Could not download {title}: {error}."
        if not can_build:
            otherwise = f"unset {VARIABLE}" if choice else "install Go 1.26 or later"
            raise ToolchainUnavailableError(
                f"{failure} Try again, set {download.MIRROR}, or {otherwise} to build from source."
            ) from error
        if isinstance(error, download.UnreachableError):
            _unreachable.add(publisher)
        progress(f"{failure} Building from source instead.")
        return False
    return True


def _plugins() -> dict[str, str]:
    return {name: recipe.installed(f"pulumi-{name}") for name in recipe.PROVIDERS}


def _has_engine() -> bool:
    if choose.official_suffices(choose.look(recipe.PROVIDERS), recipe.ENGINE, _plugins()):
        return True
    return shutil.which("go") is not None and (cache() / recipe.key(recipe.go_version())).exists()
