"""A Pulumi project in a directory of its own, with a local state. It uses none of the operator's stacks or backends."""

from __future__ import annotations

import json
import os
import secrets
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

import yaml

from ha_masters.cli.engine import EngineError
from ha_masters.cli.init.project import files

STACK: Final = "selftest"
COMMAND_SECONDS: Final = 3_600.0
CANCEL_SECONDS: Final = (60.0, 30.0)
"""After a first SIGINT, Pulumi finishes the running calls, but a gate may wait for minutes. After a second one it exits."""

DESTROYS: Final = 3
LOG_LINES: Final = 40


class Workspace:
    """`folder` has the program, the config, the state, its passphrase, and `pulumi.log`."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder.resolve()
        self.log = self.folder / "pulumi.log"
        self._config, self._passphrase = self.folder / f"Pulumi.{STACK}.yaml", self.folder / "passphrase"

    def create(self, config: Mapping[str, Any]) -> None:
        """Raises OSError, also if the directory exists, or EngineError."""
        self.folder.mkdir(mode=0o700)
        (self.folder / "backend").mkdir()
        template = files("ha-masters-selftest", "", workflows=False)
        project = yaml.safe_load(template["Pulumi.yaml"])
        project["runtime"] = {"name": "python"}
        if sys.prefix != sys.base_prefix:
            project["runtime"]["options"] = {"virtualenv": sys.prefix}
        (self.folder / "Pulumi.yaml").write_text(yaml.safe_dump(project), encoding="utf-8")
        (self.folder / "__main__.py").write_text(template["__main__.py"], encoding="utf-8")
        self._passphrase.write_text(secrets.token_urlsafe())
        self._configure(config)
        self._pulumi("stack", "init", STACK)

    def config(self) -> dict[str, Any]:
        """Returns the last step's. Raises OSError."""
        return dict(yaml.safe_load(self._config.read_text(encoding="utf-8"))["config"])

    def up(self, config: Mapping[str, Any], flags: Sequence[str]) -> None:
        """Previews and updates. Raises EngineError."""
        self._configure(config)
        self._pulumi("up", "--yes", *flags)

    def expect_no_changes(self) -> None:
        """Raises EngineError, with the difference, unless a preview is empty."""
        self._pulumi("preview", "--expect-no-changes", "--diff")

    def kubeconfig(self) -> str:
        return self._output(["pulumi", "stack", "output", "kubeconfig", "--show-secrets"])

    def pulumi_version(self) -> str:
        return self._output(["pulumi", "version"]).strip()

    def ha_masters(self, *arguments: str) -> None:
        """Runs another of our commands on this stack. Raises EngineError unless it exits with 0."""
        self._run([sys.executable, "-m", "ha_masters.cli", *arguments])

    def destroy(self, *, interrupted: bool = False) -> None:
        """Raises EngineError. `interrupted` has no effect: the command finds that out itself."""
        self.ha_masters("destroy", "--yes")

    def _configure(self, config: Mapping[str, Any]) -> None:
        """Keeps the salt that Pulumi adds to the file."""
        former = yaml.safe_load(self._config.read_text(encoding="utf-8")) if self._config.exists() else {}
        # Through JSON, because YAML would write an object that occurs twice as an alias.
        text = yaml.safe_dump(json.loads(json.dumps({**former, "config": config})))
        unfinished = self._config.with_suffix(".unfinished")
        unfinished.write_text(text, encoding="utf-8")
        unfinished.replace(self._config)

    def _pulumi(self, *arguments: str) -> None:
        self._run(["pulumi", *arguments, "--non-interactive", "--color", "never"])

    def _environment(self) -> dict[str, str]:
        ignored = ("PULUMI_CONFIG_PASSPHRASE", "HA_MASTERS_CLUSTER")
        return {
            **{name: value for name, value in os.environ.items() if name not in ignored},
            "PULUMI_BACKEND_URL": f"{(self.folder / 'backend').as_uri()}?metadata=skip",
            "PULUMI_CONFIG_PASSPHRASE_FILE": str(self._passphrase),
            "PULUMI_STACK": STACK,
            "PULUMI_SKIP_UPDATE_CHECK": "true",
            **({"PULUMI_PYTHON_CMD": sys.executable} if sys.prefix == sys.base_prefix else {}),
        }

    def _output(self, command: Sequence[str]) -> str:
        """For output that must not reach the log."""
        try:
            return subprocess.run(
                command,
                cwd=self.folder,
                env=self._environment(),
                capture_output=True,
                text=True,
                check=True,
                timeout=120,
            ).stdout
        except (OSError, subprocess.SubprocessError) as error:
            raise EngineError(f"{error} {getattr(error, 'stderr', '') or ''}") from None

    def _run(self, command: Sequence[str]) -> None:
        """Runs it in a session of its own, so that Ctrl-C reaches it only through `_cancel`, and never reaches a destroy."""
        with self.log.open("a+", encoding="utf-8", errors="replace") as log:
            print(f"\n$ {' '.join(command)}", file=log, flush=True)
            start = log.tell()
            try:
                process = subprocess.Popen(
                    command,
                    cwd=self.folder,
                    env=self._environment(),
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                    start_new_session=True,
                )
            except FileNotFoundError:
                raise EngineError(
                    f"There is no `{command[0]}` on the PATH. Install it: https://www.pulumi.com/docs/install/"
                ) from None
            try:
                code = process.wait(COMMAND_SECONDS)
                ended = f"exited with {code}"
            except subprocess.TimeoutExpired:
                code, ended = 1, f"timed out after {COMMAND_SECONDS:.0f} s"
            finally:
                _cancel(process)
            if code:
                log.seek(start)
                raise EngineError(f"`{' '.join(command)}` {ended}:\n{''.join(log.readlines()[-LOG_LINES:])}")


def _cancel(process: subprocess.Popen[bytes]) -> None:
    """Returns once the process has ended."""
    for seconds in CANCEL_SECONDS:
        process.send_signal(signal.SIGINT)  # This does nothing after its end.
        with suppress(subprocess.TimeoutExpired):
            process.wait(seconds)
            return
    os.killpg(process.pid, signal.SIGKILL)
    process.wait()
