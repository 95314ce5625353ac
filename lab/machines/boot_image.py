"""The image that a lab's machines boot: with downloaded Kubernetes and etcd, or else the source build of `image`.

An image of downloads has a key of its own, which needs no Go. Its machines import the add-ons while they run. The steps
are those of `image.build`; any edit in that package changes the key of every image that is built from source.
"""

from __future__ import annotations

import hashlib
import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ha_masters.lab.machines import image
from ha_masters.lab.machines.host import HostError, missing
from ha_masters.lab.machines.image import Image, build, recipe
from ha_masters.lab.machines.image.build import Progress
from ha_masters.lab.toolchain import kubernetes
from ha_masters.lab.toolchain.kubernetes import published
from ha_masters.lab.toolchain.lock import held


def ensure(
    progress: Progress = print, *, addons: bool = True, meanwhile: Callable[[], object] = lambda: None
) -> Image:
    """Has the arguments and errors of `image.ensure`."""
    programs = published.ensure(progress)
    if programs is None:
        return image.ensure(progress, addons=addons, meanwhile=meanwhile)
    made = Image(build.cache() / _key(programs))
    with ThreadPoolExecutor(max_workers=1) as background:
        building = background.submit(_build_once, made, programs, progress)
        meanwhile()
        building.result()
    if addons:
        containers(made, progress)
    return made


def containers(made: Image, progress: Progress) -> tuple[recipe.ContainerImage, ...]:
    """As `image.containers`. CoreDNS and metrics-server are always built from source."""
    programs = published.ensure(progress)
    if programs is None:
        return image.containers(made, progress)
    coredns, metrics = (kubernetes.ensure(group, progress) for group in ("coredns", "metrics"))
    nft = build._with_libraries(made.root, recipe.NFT)
    return recipe.images(recipe.Built(programs, programs, coredns, metrics, made.root, nft))


def _key(programs: Path) -> str:
    digest = hashlib.sha256(programs.parent.name.encode())
    for module in (Path(__file__), *sorted(Path(build.__file__).parent.glob("*.py"))):
        digest.update(module.read_bytes())
    return f"published-{digest.hexdigest()[:16]}"


def _build_once(made: Image, programs: Path, progress: Progress) -> None:
    if made.folder.exists():
        return
    with held(made.folder.with_suffix(".lock"), "another process builds the machines' image", progress):
        if made.folder.exists():
            return
        if why := missing():
            raise HostError(f"The machines' image can't be built: {why}.")
        draft = Image(made.folder.with_suffix(".building"))
        build._debian(draft, progress)
        (draft.root / "opt/ha-masters/bin").mkdir(parents=True, exist_ok=True)
        shutil.copy2(programs / "kubelet", draft.root / "opt/ha-masters/bin/kubelet")
        progress("building the machines' image: the control plane's container images")
        images = recipe.images(recipe.Built(programs, programs, programs, programs, draft.root, {}))
        shutil.rmtree(draft.containerd, ignore_errors=True)
        draft.containerd.mkdir(mode=0o711)
        build._load(draft.root, draft.containerd, (each for each in images if not each.is_addon))
        draft.folder.rename(made.folder)
