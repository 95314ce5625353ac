"""`python -m tests.cis MACHINE…` judges machines of the lab, by default all that are on; `--guide` writes the guide.

Exit status 1 if a check fails that is not explained, or if no machine is on.
"""

from __future__ import annotations

import argparse
import json
import subprocess
import sys

from tests.cis import guide, live
from tests.cis.results import results


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.cis", description=__doc__)
    parser.add_argument("machines", nargs="*")
    parser.add_argument("--guide", action="store_true")
    given = parser.parse_args()
    if given.guide:
        guide.write()
        return 0
    machines = given.machines or _on()
    if not machines:
        print("No machine is on, so nothing was judged. `make up` starts a cluster.", file=sys.stderr)
        return 1
    failed = False
    for machine in machines:
        for each in results(live.ask(machine)):
            failed |= each.word == "FAIL"
            print(each, flush=True)
    return 1 if failed else 0


def _on() -> list[str]:
    done = subprocess.run([str(live.LAB), "status", "--json"], check=True, capture_output=True, text=True)
    return sorted(name for name, used in json.loads(done.stdout)["machines"].items() if used is not None)


if __name__ == "__main__":
    sys.exit(main())
