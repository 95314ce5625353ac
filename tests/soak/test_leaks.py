"""What the soak takes for a leak."""

from __future__ import annotations

import pytest

from node.contract.pools import template_name
from tests.crash.world import differences
from tests.soak.living import counted

FIRST = "dev-web-d31677d2"
OTHER = template_name("dev-web-0a1b2c3d", FIRST)
AGAIN = template_name(FIRST, OTHER)


@pytest.mark.parametrize(
    ("before", "after", "leaks"),
    [
        pytest.param([FIRST], [AGAIN], False, id="a template with its first content again"),
        pytest.param([FIRST], [FIRST, AGAIN], True, id="the same twice"),
        pytest.param([FIRST], [OTHER], True, id="another content"),
        pytest.param(["dev-web-b-x7k2"], ["dev-web-b-9qq1"], False, id="another worker"),
        pytest.param(["dev-web-b-x7k2"], ["dev-web-b-x7k2", "dev-web-b-9qq1"], True, id="one more worker"),
    ],
)
def test_suffixes_do_not_count(before: list[str], after: list[str], leaks: bool) -> None:
    assert bool(differences(counted({"kind": before}), counted({"kind": after}))) == leaks
