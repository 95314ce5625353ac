"""A restore that the config asks for: looked at before anything is registered, refused or told, and handed to the machines.

request = admit(config, standing)   # raises pulumi.RunError with the reason

facts.py     what is known of it, plain values
judge.py     refused, done already, or to be done, with the words: pure
look.py      gathers the facts from the bucket
program.py   what the program does with all that
recovery.py, recovery_judge.py   the same for a new stack that starts from an off-site snapshot
recovery_webhooks.py             the snapshot's admission webhooks, in the plan of such a recovery
"""

from __future__ import annotations

from ha_masters.checks.restore.program import admit, export

__all__ = ["admit", "export"]
