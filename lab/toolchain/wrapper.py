"""The `pulumi` command of a lab: a script that runs the next one on PATH, with HTTPS closed for its plugins.

The published Google provider asks openidconnect.googleapis.com who the caller is at each start, and has no setting
against it. It goes on if its proxy refuses. Setting that proxy here leaves git, pip and the rest of the shell working.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

from ha_masters.lab import files

from .place import HINT_VARIABLE

FOLDER: Final = "lab-bin"

_SCRIPT: Final = f"""#!/bin/sh
# Written by `lab up`: see lab/toolchain/wrapper.py.
rest=$PATH: PATH=
while [ -n "$rest" ]; do
    folder=${{rest%%:*}} rest=${{rest#*:}}
    case $folder in */{FOLDER} | */{FOLDER}/) ;; *) PATH=${{PATH:+$PATH:}}$folder ;; esac
done
case $1 in plugin | install) exec pulumi "$@" ;; esac

# Nothing can listen on port 0. Go skips an empty https_proxy, and Python takes it for "no proxy", so the program itself
# connects as usual. Addresses, such as the simulator's and the API server's, bypass the proxy.
export HTTPS_PROXY=http://127.0.0.1:0 https_proxy= NO_PROXY=127.0.0.1,localhost,0.0.0.0/0
export no_proxy="$NO_PROXY"

# Only a terminal sends its signals to both processes. Elsewhere Pulumi has to replace this one.
[ "$1" = up ] && [ -n "${HINT_VARIABLE}" ] && [ -t 2 ] || exec pulumi "$@"
trap : INT
pulumi "$@" && exit
code=$?
echo "${HINT_VARIABLE}" >&2
exit $code
"""


def write(state: Path) -> None:
    (state / FOLDER).mkdir(parents=True, exist_ok=True)
    files.write(state / FOLDER / "pulumi", _SCRIPT, mode=0o755)
