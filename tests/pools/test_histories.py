"""A fixed sample of simulated histories: the pool keeper passes it, and no mutant does. `make model-pools` runs more."""

from __future__ import annotations

from itertools import chain

import pytest

from tests.pools.history import History
from tests.pools.mutants import MUTANTS

pytestmark = pytest.mark.slow

SAMPLE = sorted({*range(500), *(mutant.seed for mutant in MUTANTS.values())})


@pytest.mark.parametrize("part", range(4))
def test_no_history_breaks_an_invariant(part):
    for history in map(History, SAMPLE[part::4]):
        error = history.run()
        assert error is None, history.report(error)


@pytest.mark.parametrize("name", MUTANTS)
def test_the_sample_catches_the_mutant(name):
    mutant = MUTANTS[name]
    with mutant.applied():
        errors = (History(seed).run() for seed in chain([mutant.seed], SAMPLE))
        assert any(error and error.rule.startswith(mutant.rule) for error in errors)


def test_a_failure_is_reported_with_its_seed_and_can_be_repeated():
    mutant = MUTANTS["a removed pool goes at once"]
    with mutant.applied():
        first, second = (each.report(each.run()) for each in map(History, [mutant.seed] * 2))
    assert first == second
    assert first.startswith(f"seed {mutant.seed}: W1 removal goes last")
    assert "cordon dev-" in first.splitlines()[-1]
