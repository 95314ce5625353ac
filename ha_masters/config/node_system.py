"""A pool's settings for the operating system of its nodes: `sysctls` and `startupScript`."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

from ha_masters.config import values
from ha_masters.config.errors import Refused
from ha_masters.config.section import Section

LONGEST_SCRIPT: Final = 32 * 1024
"""In bytes. Escaped as JSON, it still fits into one value of a VM's metadata."""

_NAME = re.compile(r"(abi|debug|dev|fs|kernel|net|sunrpc|user|vm)(\.[A-Za-z0-9_-]+)+")
_VALUE = re.compile(r"[\t -~]{1,256}")

_OWNERS: Final = {
    **dict.fromkeys(("net.ipv4.ip_forward", "net.ipv4.conf.all.forwarding"), "ha-masters"),
    # kubernetes, pkg/kubelet/cm/container_manager_linux.go
    **dict.fromkeys(("vm.overcommit_memory", "vm.panic_on_oom", "kernel.panic"), "the kubelet"),
    **dict.fromkeys(
        ("kernel.panic_on_oops", "kernel.keys.root_maxkeys", "kernel.keys.root_maxbytes"), "the kubelet"
    ),
    # kubernetes, pkg/proxy/apis/config/v1alpha1/defaults.go
    "net.netfilter.nf_conntrack_tcp_timeout_established": "kube-proxy",
    "net.netfilter.nf_conntrack_tcp_timeout_close_wait": "kube-proxy",
}


def read_sysctls(section: Section) -> Mapping[str, str]:
    """Only a node knows whether its kernel has the parameter and accepts the value."""
    found = {}
    for name in sorted(section.values):
        if not _NAME.fullmatch(name):
            remedy = 'Write the whole name as one key, such as vm.max_map_count; in a path, as sysctls["vm.max_map_count"]'
            section.refuse(name, Refused("has a key that is not a kernel parameter", remedy))
        elif name in _OWNERS:
            section.refuse(name, Refused(f"would be overwritten by {_OWNERS[name]}", "Remove it"))
        else:
            found[name] = section.read(name, _value, "")
    return found


def _value(value: object) -> str:
    text = str(value) if type(value) is int else values.text(value)
    if not _VALUE.fullmatch(text):
        raise Refused("is not a value of a kernel parameter", "Write one line of up to 256 ASCII characters")
    return text


def startup_script(value: object) -> str:
    script = values.text(value)
    if not re.match(r"#![ \t]*/", script):
        raise Refused("names no interpreter", "Write the script itself, and begin it with #!/bin/bash")
    if "\r\n" in script:
        raise Refused("has Windows line endings", "Convert them to Unix line endings")
    if len(script.encode()) > LONGEST_SCRIPT:
        raise Refused(f"is larger than {LONGEST_SCRIPT // 1024} KiB", "Let it download the rest")
    return script + "\n"
