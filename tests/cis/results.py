"""The results of all checks that concern a machine. Pure."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from tests.cis.facts import Facts
from tests.cis.judge import Check, checks, judge


@dataclass(frozen=True, slots=True)
class Result:
    """`said` is why the check doesn't pass."""

    machine: str
    check: Check
    word: Literal["ok", "explained", "FAIL"]
    said: str = ""

    def __str__(self) -> str:
        why = f": {self.said}" if self.said else ""
        return f"{self.machine}  {self.word:<9}  {self.check.id:<7} {self.check.title}{why}"


def results(facts: Facts) -> list[Result]:
    return [_result(check, facts) for check in checks() if check.is_for(facts.role)]


def failures(facts: Facts) -> list[str]:
    """Returns a line for each check that fails and isn't explained."""
    return [str(each) for each in results(facts) if each.word == "FAIL"]


def _result(check: Check, facts: Facts) -> Result:
    try:
        said = judge(check, facts)
    except LookupError as error:  # Nothing was judged, so no explanation applies.
        return Result(facts.name, check, "FAIL", str(error))
    if not said:
        return Result(facts.name, check, "ok")
    return Result(facts.name, check, "FAIL" if check.passes_on(facts.role) else "explained", said)
