# The account of your own Prometheus: see docs/guides/monitoring.md. It may read metrics and list Nodes, and nothing else.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prometheus
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ha-masters:metrics-reader # masters listen on port 2388 while a role of this name exists
rules:
  - nonResourceURLs: [/metrics]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes/metrics] # not nodes/proxy, which allows commands in every pod
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ha-masters:metrics-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ha-masters:metrics-reader
subjects:
  - kind: ServiceAccount
    name: prometheus
    namespace: kube-system
