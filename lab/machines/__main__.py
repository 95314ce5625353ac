"""`python -m lab.machines` builds from source what machines need, where they can run, and says so where they can't.

What is to run on them besides is built too, by its group's name in `lab.toolchain.kubernetes.recipe`, as in
`python -m lab.machines conformance`.
"""

from __future__ import annotations

import sys
from dataclasses import replace

from ha_masters.lab.machines import host, image
from ha_masters.lab.toolchain import kubernetes
from ha_masters.lab.toolchain.build import ToolchainUnavailableError
from ha_masters.lab.toolchain.golang import BuildFailedError


def main() -> int:
    if why := host.obstacle(replace(host.look(), may_download=False)):
        print(f"No machine can run here: {why}.")
        return 0
    try:
        host.prepare(print)
        print(image.ensure().folder)
        for group in ("kubernetes", *sys.argv[1:]):
            print(kubernetes.ensure(group))
    except (
        host.HostError,
        image.ImageUnavailableError,
        ToolchainUnavailableError,
        BuildFailedError,
    ) as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
