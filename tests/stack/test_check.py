"""`ha-masters check` with the real engine."""

import pytest

from tests.stack.test_present import admin

pytestmark = [pytest.mark.toolchain, pytest.mark.slow]


def test_check_reports_a_key_outside_config_with_the_programs_message(stack):
    with stack.config_file.open("a") as file:
        file.write("ha-masters:etcd:\n  dataDiskSizeGb: 100\n")
    code, output = admin(stack, "check")
    assert (code, "is outside `config:`, so Pulumi ignores it" in output) == (1, True), output
    assert ("would fail: 1 of" in output, "unhandled" in output) == (True, False), output
