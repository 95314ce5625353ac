"""Gates learn a worker's template from the metadata that its group gave it."""

from ha_masters.google.compute import Compute
from ha_masters.google.machine import Place
from ha_masters.google.provider_config import ProviderConfig
from ha_masters.google.transport import Google
from ha_masters.lab.environment import endpoints
from tests.lab.simulator.compute.bodies import B, R
from tests.lab.simulator.compute.managed import create, manager, template


def test_only_a_vm_of_a_managed_group_has_a_template(cloud):
    cloud.made(f"{R}/instanceTemplates", template())
    cloud.made(f"{B}/instanceGroupManagers", manager())
    create(cloud, "dev-web-b-0001")
    compute = Compute(Google(ProviderConfig.read({"accessToken": cloud.token}.get, endpoints(cloud.url))))
    places = [Place(cloud.project, "europe-west1-b", name) for name in ("dev-web-b-0001", "m1", "gone")]
    assert [compute.template_name(place) for place in places] == ["t", "", ""]
