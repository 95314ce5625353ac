"""Fail-closed webhooks of a policy engine in the namespace `policy`, and what each covers."""

from ha_masters.node.contract.webhooks import NODES, OWN_PODS, SYSTEM

NAME = "engine.example.com"
SERVICE = {
    "apiVersion": "v1",
    "kind": "Service",
    "metadata": {"namespace": "policy", "name": "engine"},
    "spec": {"selector": {"app": "engine"}, "ports": [{"port": 443}]},
}


def rule(resources, groups="*", operations="CREATE UPDATE", **more):
    words = {"resources": resources, "apiGroups": groups, "operations": operations, "apiVersions": "*"}
    return {key: text.split(" ") for key, text in words.items()} | more


def exempting(*values, key="kubernetes.io/metadata.name"):
    return {"matchExpressions": [{"key": key, "operator": "NotIn", "values": list(values)}]}


def webhook(*rules, name=NAME, **more):
    return {
        "name": name,
        "clientConfig": {"service": {"namespace": "policy", "name": "engine"}},
        "rules": list(rules),
        "failurePolicy": "Fail",
        "timeoutSeconds": 3,
        "sideEffects": "None",
        "admissionReviewVersions": ["v1"],
    } | more


def configuration(*webhooks, name="engine", kind="ValidatingWebhookConfiguration"):
    head = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": kind}
    return head | {"metadata": {"name": name}, "webhooks": list(webhooks)}


EXEMPT = exempting("policy", "kube-system", "kube-node-lease")
POLICY_ENGINE = webhook(rule("*"), namespaceSelector=EXEMPT)
SAFE = webhook(rule("*", scope="Namespaced"), namespaceSelector=EXEMPT)

CASES = {
    "everything": (webhook(rule("*")), (NODES, SYSTEM, OWN_PODS)),
    "a namespaceSelector doesn't exempt Nodes": (POLICY_ENGINE, (NODES,)),
    "a scope does": (SAFE, ()),
    "cluster scope": (webhook(rule("*", scope="Cluster")), (NODES,)),
    "the Leases of Nodes": (
        webhook(rule("*", scope="Namespaced"), namespaceSelector=exempting("policy", "kube-system")),
        (NODES,),
    ),
    "the status of Nodes": (webhook(rule("nodes/status", "")), (NODES,)),
    "any subresource includes none": (webhook(rule("pods/*", "")), (SYSTEM, OWN_PODS)),
    "another subresource": (webhook(rule("pods/exec nodes/proxy", "")), ()),
    "another group": (webhook(rule("*", "cert-manager.io")), ()),
    "another version": (webhook(rule("*", apiVersions=["v2"])), ()),
    "another operation": (webhook(rule("*", operations="DELETE")), ()),
    "objects opt in": (webhook(rule("*"), objectSelector={"matchLabels": {"inject": "yes"}}), ()),
    "its pods opt out": (webhook(rule("pods", ""), objectSelector=exempting("engine", key="app")), (SYSTEM,)),
    "namespaces opt in": (
        webhook(rule("pods", ""), namespaceSelector={"matchLabels": {"inject": "yes"}}),
        (),
    ),
}
