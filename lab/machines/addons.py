"""Gives machines the images of kube-proxy, CoreDNS and metrics-server when a node pool first needs them.

The machines' image gets them on demand. Machines that were created before then import them while they run. So do all
workers with kube-network-policies.
"""

from __future__ import annotations

import logging
import subprocess
import tempfile
import threading
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Final

from ha_masters.lab.machines import boot_image, image, network_policies
from ha_masters.lab.machines.container import Container, ContainerError
from ha_masters.lab.machines.image import archive
from ha_masters.lab.machines.image.recipe import ContainerImage
from ha_masters.lab.machines.routes import ServedFleet
from ha_masters.lab.simulator.services.compute import managed_by, metadata

log = logging.getLogger(__name__)

_POLL_SECONDS: Final = 2.0
_RETRY_SECONDS: Final = 30.0
_IMPORT_SECONDS: Final = 300


class FleetWithAddons(ServedFleet):
    def start(self) -> None:
        super().start()
        self._stopped = threading.Event()
        threading.Thread(target=self._supply, name="addons", daemon=True).start()

    def stop(self) -> None:
        self._stopped.set()
        super().stop()

    def _supply(self) -> None:
        pause = _POLL_SECONDS
        while not self._stopped.wait(pause):
            pause = _POLL_SECONDS
            try:
                # A pool of size 0 has a template too, and its cluster runs kube-proxy on the masters.
                if (machines := lacking(self.running().values())) and self.lab.store.list(
                    "instanceTemplates"
                ):
                    supply(machines)
                if workers := lacking(self._workers(), network_policies.IMPORTED):
                    _hand_out([network_policies.container(log.warning)], workers, network_policies.IMPORTED)
            except Exception:
                log.exception("The add-ons of node pools could not be built or imported; trying again")
                pause = _RETRY_SECONDS

    def _workers(self) -> list[Container]:
        managed = {
            instance["name"]
            for _, instance in self.lab.store.list("instances")
            if metadata.value(instance["metadata"], managed_by.CREATED_BY)
        }
        return [machine for name, machine in self.running().items() if name in managed]


def lacking(machines: Iterable[Container], marker: str = image.HAS_ADDONS) -> list[Container]:
    return [each for each in machines if not (each.containerd / marker).exists()]


def supply(machines: Sequence[Container]) -> None:
    """Builds the add-ons if need be, and imports them. A machine that is booting or off stays lacking."""
    built = boot_image.ensure(log.warning)
    addons = [each for each in boot_image.containers(built, log.warning) if each.is_addon]
    _hand_out(addons, machines, image.HAS_ADDONS)


def _hand_out(addons: Sequence[ContainerImage], machines: Sequence[Container], marker: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        archives = [Path(folder) / f"{each.source.name}.tar" for each in addons]
        for each, file in zip(addons, archives, strict=True):
            archive.write(each, file)
        for machine in machines:
            if all(_imported(machine, file) for file in archives):
                (machine.containerd / marker).touch()


def _imported(machine: Container, file: Path) -> bool:
    try:
        command = machine.command("ctr", "--namespace", "k8s.io", "images", "import", "-")
        with file.open("rb") as content:
            subprocess.run(command, stdin=content, capture_output=True, check=True, timeout=_IMPORT_SECONDS)
    except (ContainerError, subprocess.SubprocessError) as error:
        log.warning(
            "%s was not imported; trying again: %s", file.stem, getattr(error, "stderr", None) or error
        )
        return False
    return True
