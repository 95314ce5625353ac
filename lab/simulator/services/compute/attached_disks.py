"""Attachments: the disk's side of an instance's `disks`, made with the instance or later."""

from __future__ import annotations

import re

from ha_masters.lab.simulator import operations
from ha_masters.lab.simulator.defaults import is_default
from ha_masters.lab.simulator.errors import in_use, invalid, not_simulated
from ha_masters.lab.simulator.registry import Call
from ha_masters.lab.simulator.services.compute import disk_keys, disks, fitting, urls
from ha_masters.lab.simulator.services.compute.resources import Doc

_DEVICE = re.compile(r"[a-zA-Z0-9][-_.a-zA-Z0-9]{0,62}")


def build_all(call: Call, key: str, machine: str, given: list[Doc]) -> list[Doc]:
    """Makes and attaches the disks that an insert of a `machine` (a type's URL) asks for; the first is the boot disk."""
    if not given:
        raise invalid("resource.disks", "", "No disks are specified.")
    if sum(bool(d.get("boot")) for d in given) > 1:
        raise invalid("resource.disks", "", "At most one boot disk can be specified.")
    if not given[0].get("boot") and any(d.get("boot") for d in given):
        raise invalid("resource.disks[0].boot", "false", "The boot disk must be the first disk.")
    built: list[Doc] = []
    for i, raw in enumerate(given):
        entry = dict(raw)
        if i == 0:
            entry["boot"] = True
        if entry.get("type") == "SCRATCH":
            built.append(_scratch(entry, i, len(built) - len(persistent(built))))
            continue
        if (params := entry.get("initializeParams")) is not None and not params.get("diskType"):
            entry["initializeParams"] = params | {"diskType": fitting.default_disk(urls.last(machine))}
        built.append(attached(call, key, entry, i, built, f"resource.disks[{i}]"))
    fitting.check(call, machine, built)
    return built


def persistent(entries: list[Doc]) -> list[Doc]:
    """Returns the entries of an instance that have a disk as their `source`. Local SSDs have none."""
    return [each for each in entries if "source" in each]


def _scratch(entry: Doc, i: int, number: int) -> Doc:
    kind = (entry.get("initializeParams") or {}).get("diskType") or ""
    if urls.last(kind) != "local-ssd" or entry.get("boot") or not entry.get("autoDelete"):
        text = "A scratch disk must be of type local-ssd, be deleted with its instance, and can't be the boot disk."
        raise invalid(f"resource.disks[{i}].type", "SCRATCH", text)
    return {
        "kind": "compute#attachedDisk",
        "type": "SCRATCH",
        "mode": "READ_WRITE",
        "deviceName": entry.get("deviceName") or f"local-ssd-{number}",
        "index": i,
        "boot": False,
        "autoDelete": True,
        "interface": entry.get("interface") or "SCSI",
        "diskSizeGb": "375",
    }


def attached(call: Call, key: str, entry: Doc, i: int, others: list[Doc], field: str) -> Doc:
    """Attaches what `entry` of a request asks for to the instance `key`, as its disk number `i`. Returns its entry there."""
    name = urls.last(key)
    if entry.get("forceAttach") and entry.get("source"):
        raise invalid(f"{field}.forceAttach", "true", "Force attaching zonal disks is not supported.")
    if entry.get("type", "PERSISTENT") != "PERSISTENT":
        raise invalid(
            f"{field}.type", entry["type"], "Scratch disks can only be created with their instance."
        )
    kms_key = disk_keys.requested(entry, field)
    for lost in ("guestOsFeatures", "savedState"):
        if not is_default(lost, entry.get(lost)):
            raise not_simulated(f"{field}.{lost}")
    params = entry.pop("initializeParams", None)
    if entry.get("source"):
        disk_key, disk = urls.resolve(call, entry["source"], "disks", f"{field}.source", missing="notFound")
    elif params is not None:
        disk_key, disk = _made(
            call, params, name if entry.get("boot") else f"{name}-{i}", f"{field}.initializeParams", kms_key
        )
    else:
        raise invalid(f"{field}.source", "", "Either source or initializeParams must be given.")
    if disk_key.split("/")[3] != key.split("/")[3]:
        text = f"Disk must be in the same zone as the instance ('{key.split('/')[3]}')."
        raise invalid(f"{field}.source", entry.get("source"), text)
    mode = entry.get("mode") or "READ_WRITE"
    _check_sharing(call, disk_key, disk, mode)
    disk_keys.require_readable(call.lab, disk)
    device = entry.get("deviceName") or f"persistent-disk-{i}"
    if not _DEVICE.fullmatch(device):
        raise invalid(f"{field}.deviceName", device, f"Must be a match of regex '{_DEVICE.pattern}'")
    if any(o["deviceName"] == device for o in others):
        raise invalid(f"{field}.deviceName", device, "The device name is already in use on the instance.")
    if any(o.get("source") == disk["selfLink"] for o in others):
        raise in_use("disk", disk_key, key)
    disks.attach(call.store, disk_key, key, call.clock.now())
    result: Doc = {
        "kind": "compute#attachedDisk",
        "type": "PERSISTENT",
        "mode": mode,
        "source": disk["selfLink"],
        "deviceName": device,
        "index": i,
        "boot": bool(entry.get("boot")),
        "autoDelete": bool(entry.get("autoDelete")),
        "interface": entry.get("interface") or "SCSI",
        "diskSizeGb": disk["sizeGb"],
    }
    for inherited in ("licenses", "guestOsFeatures", "architecture", disk_keys.FIELD):
        if inherited in disk:
            result[inherited] = disk[inherited]
    return result


_SAME = (
    *("sourceImage", "sourceSnapshot", "labels", "description", "resourcePolicies", "licenses"),
    *("provisionedIops", "provisionedThroughput", "architecture"),
)


def _made(call: Call, params: Doc, default_name: str, field: str, kms_key: str | None) -> tuple[str, Doc]:
    for name in sorted(set(params) - {"diskName", "diskSizeGb", "diskType", *_SAME}):
        if not is_default(name, params[name]):
            raise not_simulated(f"{field}.{name}")
    fields: Doc = {
        "name": params.get("diskName") or default_name,
        "sizeGb": params.get("diskSizeGb"),
        "type": params.get("diskType"),
        disk_keys.FIELD: {"kmsKeyName": kms_key},
    }
    fields |= {name: params.get(name) for name in _SAME}
    key, doc = disks.build(call, fields, field)
    call.store.put("disks", key, doc)
    return key, doc


def _check_sharing(call: Call, disk_key: str, disk: Doc, mode: str) -> None:
    """Refuses all but one attachment for writing, or any number for reading."""
    for user in disk.get("users", []):
        other = call.store.get("instances", user.removeprefix(operations.API))
        entries = [d for d in other["disks"] if d.get("source") == disk["selfLink"]] if other else []
        if mode == "READ_WRITE" or any(d["mode"] == "READ_WRITE" for d in entries):
            raise in_use("disk", disk_key, user.removeprefix(operations.API))
