"""A master returns to its boot image's kubelet when a pinned one is reverted."""

import json

import pytest

from ha_masters.node.bootstrap.command import attempt
from ha_masters.node.host import paths
from ha_masters.node.host.files import under, write
from ha_masters.node.host.metadata_server import Metadata
from tests.node.bootstrap.site import KUBELET, artifacts
from tests.node.manifests.test_manifests import PLAIN

RESTART = "systemctl restart kubelet.service"


@pytest.mark.parametrize("downloaded", [True, False])
def test_a_revert_restores_the_image_s_kubelet(root, cloud, programs, downloaded):
    def apply(**settings):
        programs.taken()
        cloud.metadata.change(**{"machine-config": json.dumps(PLAIN | settings)})
        return attempt(root, Metadata(cloud.metadata.url), programs)

    kubelet = under(root, f"{paths.BINARIES}/kubelet")
    write(kubelet, "of the image", 0o755)
    assert apply()
    for _ in range(2):
        assert apply(artifacts=artifacts(KUBELET if downloaded else b"another checksum")) == downloaded
    assert kubelet.read_bytes() == (KUBELET if downloaded else b"of the image")
    assert apply()
    assert kubelet.read_text() == "of the image"
    assert RESTART in programs.calls
    assert apply()
    assert RESTART not in programs.calls
