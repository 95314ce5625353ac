"""`python -m tests.pools 0-19999`: runs the histories of these seeds, and prints each that breaks an invariant.

To continue an interrupted run, begin after the last seed that it has reported.
"""

from __future__ import annotations

import argparse
import gc
import re
import sys
import time
from contextlib import nullcontext

from tests.pools.history import History
from tests.pools.mutants import MUTANTS

REPORT_EVERY, MOST_FAILURES = 500, 5


def _seeds(text):
    found = re.fullmatch(r"(\d+)(?:-(\d+))?", text)
    if not found or not (seeds := range(int(found[1]), int(found[2] or found[1]) + 1)):
        raise argparse.ArgumentTypeError(f"{text!r} is no range of seeds. Write 7, or 0-999")
    return seeds


def main():
    parser = argparse.ArgumentParser(prog="python -m tests.pools", description=__doc__)
    parser.add_argument("seeds", type=_seeds, nargs="?", default="0-19999", help="one seed, or FIRST-LAST")
    parser.add_argument("--mutant", choices=MUTANTS, metavar="NAME", help="run a mutant of mutants.py")
    given = parser.parse_args()
    gc.freeze()
    gc.set_threshold(20_000)
    began, rounds, failures = time.process_time(), 0, 0
    with MUTANTS[given.mutant].applied() if given.mutant else nullcontext():
        for done, seed in enumerate(given.seeds, 1):
            history = History(seed)
            if error := history.run():
                failures += 1
                print(history.report(error), end="\n\n", flush=True)
            rounds += history.rounds
            if done % REPORT_EVERY == 0 or seed == given.seeds[-1] or failures == MOST_FAILURES:
                cost = (time.process_time() - began) / done * 1000
                print(
                    f"seeds {given.seeds[0]} to {seed}: {failures} failed, {rounds} rounds, {cost:.0f} ms of CPU a history",
                    flush=True,
                )
            if failures == MOST_FAILURES:
                break
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main())
