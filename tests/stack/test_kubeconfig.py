"""`ha-masters kubeconfig` reads the real engine's state."""

import pytest

from tests.docs.typed import shell

pytestmark = [pytest.mark.toolchain, pytest.mark.slow]


def test_it_prints_the_kubeconfig_of_the_outputs(living):
    stack = living(["m1/b"])
    printed = shell(stack, "ha-masters kubeconfig")
    assert printed.returncode == 0, printed.stderr
    assert (
        printed.stdout.strip() == stack.run("stack", "output", "kubeconfig", "--show-secrets").output.strip()
    )
