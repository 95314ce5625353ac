"""Finds the administrator's credentials in a stack's state, which has them long before the first update has outputs."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass, field

from ha_masters.state.resources import Outputs, Resources

_CA = re.compile(r"pki-cluster-ca(?:-(\d+))?-cert")


@dataclass(frozen=True, slots=True)
class Admin:
    """All as PEM. `ca` has each trusted generation of the cluster's CA."""

    ca: str
    certificate: str
    key: str = field(repr=False)


def admin_of(found: Resources) -> Admin | None:
    """Reads a state that was exported with its secrets. Returns None if it has no such credentials yet."""
    cas = {
        int(named[1] or 1): _text(outputs, "certPem")
        for name, outputs in found.of("tls:index/selfSignedCert:SelfSignedCert")
        if (named := _CA.fullmatch(name))
    }
    issued = found.first("tls:index/locallySignedCert:LocallySignedCert", dict, "pki-admin-cert")
    request = found.first("tls:index/certRequest:CertRequest", dict, "pki-admin-csr")
    if not (cas and issued and request):
        return None
    ca = "".join(cas[generation] for generation in sorted(cas))
    return Admin(ca, _text(issued, "certPem"), _text(request, "privateKeyPem"))


def _text(outputs: Outputs, key: str) -> str:
    """An exported secret is an object, whose `plaintext` is the value as JSON."""
    value = outputs[key]
    return str(json.loads(value["plaintext"]) if isinstance(value, dict) else value)
