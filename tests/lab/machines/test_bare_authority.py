"""Debian 13's Python verifies certificates strictly."""

import socket
import ssl

from ha_masters.lab.machines.bare import authority
from tests.http_server import HttpServer, Quiet


def test_the_sites_certificate_passes_strict_verification(tmp_path):
    context = ssl.create_default_context(cafile=authority.make(tmp_path))
    context.verify_flags |= ssl.VERIFY_X509_STRICT
    with (
        HttpServer(Quiet, *authority.issue(tmp_path, ["site.test"], tmp_path)) as server,
        socket.create_connection(("127.0.0.1", server.port), timeout=10) as plain,
        context.wrap_socket(plain, server_hostname="site.test") as verified,
    ):
        assert verified.getpeercert()["subjectAltName"] == (("DNS", "site.test"),)
