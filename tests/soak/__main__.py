"""`python -m tests.soak --minutes 60 --seed 1`: changes a live cluster at random for so long, and tells what that cost.

Ends with 1 at a lost write, a broken promise, an update that doesn't come to its end, a client that waited longer than was
to be expected, or anything that is left over. The lab's folder then stays.

Run nothing beside it. Five masters and their clients use two cores, and with less their API servers answer too late.
"""

from __future__ import annotations

import argparse
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path
from tempfile import mkdtemp

from tests.e2e.lab import unavailable
from tests.e2e.site import site
from tests.soak.changes import Asked, changes
from tests.soak.living import live


def main(arguments: Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.soak", description=__doc__)
    parser.add_argument("--minutes", type=float, default=60, help="after which no change begins; default: 60")
    parser.add_argument("--seed", type=int, default=1, help="default: 1")
    given = parser.parse_args(arguments)
    if why := unavailable():
        parser.error(why)
    folder, first = Path(mkdtemp(prefix="soak-")), Asked()
    with site(folder / "lab") as life:
        report = live(life, first, changes(given.seed, first), given.minutes * 60)
    print(
        f"{report.changes} changes, {len(report.beyond)} gaps longer than was to be expected, {len(report.leaks)} leaks"
    )
    print("\n".join((*report.beyond, *report.leaks)))
    if report.well:
        shutil.rmtree(folder)
        return 0
    print(f"see {folder}")
    return 1


if __name__ == "__main__":
    sys.exit(main())
