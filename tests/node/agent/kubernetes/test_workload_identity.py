"""The admission policy of `workloadIdentity` at a real API server, and that server's tokens at the simulator's exchange."""

import json
from urllib.parse import quote

import pytest

from ha_masters.lab.toolchain.kubernetes import ensure
from ha_masters.node.agent.kubernetes.addons import Addons
from ha_masters.node.agent.kubernetes.apiserver_client import ApiserverClient
from ha_masters.node.contract.bucket_layout import WORKLOAD_IDENTITY
from ha_masters.node.host import paths
from ha_masters.node.host.files import under
from ha_masters.node.host.web import WebError
from ha_masters.render.base_addons import workload_identity
from ha_masters.render.base_addons.workload_identity import ANNOTATION, FOLDER, LABEL, VOLUME
from tests.federation import create_provider, exchanged, key_pair, upload
from tests.node.agent.kubernetes.master import PODS, serving
from tests.node.agent.kubernetes.test_tokens import CHECK, SIGNS, asked, take_over
from tests.node.agent.world import BUCKET, REAL_PROGRAMS

pytestmark = [*REAL_PROGRAMS, pytest.mark.slow, pytest.mark.live]

CREDENTIALS, PROJECT = "GOOGLE_APPLICATION_CREDENTIALS", "GOOGLE_CLOUD_PROJECT"
GIVEN = {CREDENTIALS: f"{FOLDER}/credentials.json", PROJECT: "lab-project"}


class Cluster:
    """One master, a provider with its key, and the service accounts shop/reader (labelled), shop/plain and other/reader."""

    def __init__(self, world):
        world.ask_for("m1-b")
        self.world, self.replica = world, world.replica("m1-b")
        serving(world, self.replica, ensure("kubernetes", only=PODS))
        self.client = ApiserverClient(self.replica.machine(), self.replica.root)
        self.public = under(self.replica.root, paths.secret(CHECK)).read_text()
        self.provider = create_provider(world.cloud, self.public)
        for name in ("shop", "other"):
            self.client.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
        accounts = (("shop", "reader", {LABEL: "true"}), ("shop", "plain", {}), ("other", "reader", {}))
        for namespace, name, labels in accounts:
            metadata = {"namespace": namespace, "name": name, "labels": labels}
            self.client.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata})

    def admitted(self, namespace="shop", account="reader", metadata=None, **spec):
        """Returns the pod as the API server would store it."""
        pod = {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": "pod", **(metadata or {})},
            "spec": {"serviceAccountName": account, "containers": [container("main")], **spec},
        }
        path = f"/api/v1/namespaces/{namespace}/pods?dryRun=All"
        return self.client._call("POST", path, pod, "application/json")

    def token(self, audience=""):
        audiences = [audience or f"https://iam.googleapis.com/{self.provider}"]
        body = {
            "apiVersion": "authentication.k8s.io/v1",
            "kind": "TokenRequest",
            "spec": {"audiences": audiences},
        }
        return asked(self.client, "/api/v1/namespaces/shop/serviceaccounts/reader/token", body)["token"]

    def accepted(self, token):
        return exchanged(self.world.cloud.url, self.provider, token) is not None


def container(name, **env):
    return {"name": name, "image": "none", "env": [{"name": key, "value": each} for key, each in env.items()]}


def environment(of):
    return {each["name"]: each["value"] for each in of.get("env", ())}


def mounts(of):
    return [each["mountPath"] for each in of.get("volumeMounts", ()) if each["name"] == VOLUME]


def injected(cluster, account="reader"):
    try:
        return ANNOTATION in cluster.admitted(account=account)["metadata"].get("annotations", {})
    except WebError as error:
        if error.status == 503:  # The API server is still loading the schema of pods.
            return None
        raise


def test_only_pods_of_labelled_accounts_get_credentials(world):
    cluster = Cluster(world)
    addons = Addons(cluster.replica.machine(), world.bucket, cluster.replica.root, frozenset, print)
    policy = workload_identity.objects(cluster.provider, "lab-project")
    world.bucket.write(WORKLOAD_IDENTITY, json.dumps(policy).encode())
    addons.sync()
    assert all(cluster.client.get(cluster.client.path(each)) for each in policy["items"])
    world.wait("the policy is in effect", lambda: injected(cluster), 90)

    bare = cluster.admitted(automountServiceAccountToken=False)
    [volume] = bare["spec"]["volumes"]
    assert [(environment(each), mounts(each)) for each in bare["spec"]["containers"]] == [(GIVEN, [FOLDER])]
    assert json.loads(bare["metadata"]["annotations"][ANNOTATION]) == workload_identity.credentials(
        cluster.provider
    )
    assert cluster.accepted(
        cluster.token(volume["projected"]["sources"][0]["serviceAccountToken"]["audience"])
    )
    assert not cluster.accepted(cluster.token("https://kubernetes.default.svc.cluster.local"))

    full = cluster.admitted(
        metadata={"annotations": {"own": "kept"}},
        initContainers=[container("init")],
        containers=[
            container("key", **{CREDENTIALS: "/key.json"}),
            container("main", **{PROJECT: "another"}),
        ],
    )
    assert full["metadata"]["annotations"]["own"] == "kept"
    assert [
        (environment(each), mounts(each))
        for each in full["spec"]["initContainers"] + full["spec"]["containers"]
    ] == [
        (GIVEN, [FOLDER]),
        ({CREDENTIALS: "/key.json"}, []),
        (GIVEN | {PROJECT: "another"}, [FOLDER]),
    ]

    foreign = json.loads(json.dumps(bare).replace("k8s-dev", "k8s-former"))
    copied = cluster.admitted(metadata={"annotations": foreign["metadata"]["annotations"]}, **foreign["spec"])
    assert (copied["metadata"]["annotations"], copied["spec"]) == (
        bare["metadata"]["annotations"],
        bare["spec"],
    )

    for pod in (cluster.admitted(account="plain"), cluster.admitted("other")):
        assert "google" not in json.dumps(pod["spec"])

    assert world.cloud.delete(f"/storage/v1/b/{BUCKET}/o/{quote(WORKLOAD_IDENTITY, safe='')}").status == 204
    addons.sync()
    assert not any(cluster.client.get(cluster.client.path(each)) for each in policy["items"])
    world.wait("the policy has ended", lambda: injected(cluster) is False, 60)

    metadata = {"namespace": "shop", "name": "later", "labels": {LABEL: "true"}}
    cluster.client.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata})
    world.bucket.write(WORKLOAD_IDENTITY, json.dumps(policy).encode())
    addons.sync()
    world.wait("the policy applies to an account that is new", lambda: injected(cluster, "later"), 60)


def test_tokens_are_exchanged_at_each_stage_of_a_rotation(world):
    cluster = Cluster(world)
    private, public = key_pair(2)
    old = cluster.token()

    upload(world.cloud, cluster.provider, cluster.public, public)
    take_over(world, cluster.replica, (1, 2), {CHECK: cluster.public + public})
    assert [cluster.accepted(each) for each in (old, cluster.token())] == [True, True]
    take_over(world, cluster.replica, (2, 1), {SIGNS: private})
    new = cluster.token()
    assert [cluster.accepted(each) for each in (old, new)] == [True, True]
    upload(world.cloud, cluster.provider, public)
    take_over(world, cluster.replica, (2,), {CHECK: public})
    assert [cluster.accepted(each) for each in (old, new, cluster.token())] == [False, True, True]
