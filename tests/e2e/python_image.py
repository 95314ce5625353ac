"""A container image with the tests' own Python, google-auth and requests. No registry is asked."""

from __future__ import annotations

import re
import subprocess
import sys
import sysconfig
from pathlib import Path

from ha_masters.lab.machines.image import archive
from ha_masters.lab.machines.image.recipe import ContainerImage

IMAGE = "ha-masters.local/google-auth:lab"
PYTHON = str(Path(sys.executable).resolve())
PACKAGES = "/packages"

_WANTED = (
    *("google/auth", "google/oauth2", "cryptography", "_cffi_backend*", "pyasn1*", "typing_extensions.py"),
    *("requests", "urllib3", "idna", "certifi", "charset_normalizer", "*__mypyc*"),
)
_UNUSED = re.compile(r"test|site-packages|idlelib|tkinter|ensurepip|lib2to3|config-.*|__pycache__")


def write(folder: Path) -> Path:
    """Returns the archive, for `ctr images import`. The interpreter and its libraries have the paths that they have here."""
    site, standard = (Path(sysconfig.get_path(name)) for name in ("purelib", "stdlib"))
    files = {str(each): each.resolve() for each in standard.iterdir() if not _UNUSED.fullmatch(each.name)}
    files |= {f"{PACKAGES}/{each.relative_to(site)}": each for name in _WANTED for each in site.glob(name)}
    found = (file for each in files.values() for file in (each, *each.rglob("*.so")))
    programs = [PYTHON, *(file for file in found if file.suffix == ".so")]
    loaded = subprocess.run(["ldd", *programs], capture_output=True, text=True, check=False).stdout
    files |= {path: Path(path).resolve() for path in re.findall(r"(/\S+) \(0x", loaded)}
    file = folder / "python.tar"
    archive.write(ContainerImage(IMAGE, Path(PYTHON), PYTHON, (PYTHON,), others=files), file)
    return file
