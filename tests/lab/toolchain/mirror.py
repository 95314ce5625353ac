"""A loopback mirror of the publishers. Its paths, archives and checksum files are written out here, as the publishers'
release workflows make them, so that they check `lab/toolchain/releases.py`.
"""

import hashlib
import io
import tarfile
import threading
from collections import Counter
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from ha_masters.lab.toolchain import recipe, releases
from ha_masters.lab.toolchain.kubernetes.recipe import ETCD, KUBERNETES

ENGINE_PROGRAMS = (
    "pulumi",
    "pulumi-language-python",
    "pulumi-language-python-exec",
    "pulumi-resource-pulumi-python",
)


def archive(members):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz", compresslevel=1) as tar:
        for name, content in members.items():
            info = tarfile.TarInfo(name)
            info.size, info.mode = len(content), 0o755
            tar.addfile(info, io.BytesIO(content))
    return packed.getvalue()


def published(read):
    """Returns each file's content by its path. `read` returns a program's content by its name."""
    system, arch = releases.system()
    files = {}

    def release(project, version, name, members, checksums, algorithm="sha256", prefix=""):
        folder, content = f"/github.com/{project}/releases/download/v{version}", archive(members)
        lines = (
            f"{hashlib.new(algorithm, b'other').hexdigest()}  {prefix}{name}.sig",
            f"{hashlib.new(algorithm, content).hexdigest()}  {prefix}{name}",
        )
        files[f"{folder}/{name}"], files[f"{folder}/{checksums}"] = content, "\n".join((*lines, "")).encode()

    version = recipe.ENGINE
    name = f"pulumi-v{version}-{system}-{arch.replace('amd64', 'x64')}.tar.gz"
    members = {f"pulumi/{each}": read(each) for each in ENGINE_PROGRAMS} | {"pulumi/pulumi-watch": b""}
    release("pulumi/pulumi", version, name, members, f"pulumi-{version}-checksums.txt")
    for plugin in ("gcp", "tls"):
        version, program = recipe.installed(f"pulumi-{plugin}"), f"pulumi-resource-{plugin}"
        name, checksums = (
            f"{program}-v{version}-{system}-{arch}.tar.gz",
            f"pulumi-{plugin}_{version}_checksums.txt",
        )
        members = {"README.md": b"", f"./{program}": read(program)}
        release(f"pulumi/pulumi-{plugin}", version, name, members, checksums, "sha1", "./")
    stem = f"etcd-v{ETCD}-linux-{arch}"
    members = {f"{stem}/{each}": read(each) for each in ("etcd", "etcdctl", "etcdutl")}
    release("etcd-io/etcd", ETCD, f"{stem}.tar.gz", members, "SHA256SUMS")
    for name in (
        "kube-apiserver",
        "kube-controller-manager",
        "kube-scheduler",
        "kubelet",
        "kube-proxy",
        "kubectl",
    ):
        path = f"/dl.k8s.io/release/v{KUBERNETES}/bin/linux/{arch}/{name}"
        files[path] = read(name)
        files[f"{path}.sha256"] = hashlib.sha256(files[path]).hexdigest().encode()
    return files


class Mirror(ThreadingHTTPServer):
    """Redirects each request once, as the publishers do. `breaks` counts the transfers of a path that stop halfway."""

    def __init__(self, files):
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.files, self.requested, self.breaks = files, [], Counter()
        self.redirects_to, self.answers = f"{self.url}/cdn", True

    def path(self, prefix):
        """Of the first file whose name begins so."""
        return next(path for path in self.files if path.rpartition("/")[2].startswith(prefix))


class _Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        mirror, path = self.server, self.path.removeprefix("/cdn")
        if path == self.path:
            mirror.requested.append(path)
            if mirror.answers:
                self._reply(302, b"", Location=mirror.redirects_to + path)
        elif path in mirror.files:
            mirror.breaks[path] -= 1
            self._reply(200, mirror.files[path], whole=mirror.breaks[path] < 0)
        else:
            self._reply(404, b"")

    def _reply(self, status, body, *, whole=True, **headers):
        self.send_response(status)
        for name, value in {"Content-Length": len(body), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body if whole else body[: len(body) // 2])

    def log_message(self, *_):
        pass


@contextmanager
def serving(files):
    with Mirror(files) as mirror:
        threading.Thread(target=mirror.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield mirror
        finally:
            mirror.shutdown()
