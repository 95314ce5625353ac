# The CIS Kubernetes Benchmark's checks of masters, etcd, control plane and workers, by their numbers in version 1.10; titles are
# our own. A check with `why` does not pass as the benchmark has it, and `why` says the reason: docs/guides/cis.md shows
# them, by `python -m tests.cis --guide`. All others pass, on what the program writes and on machines (`make cis`).
# What is looked at: `flag` of a component's process, `config` of the kubelet's file, `file` (mode and owner), `says` (a text in a
# file), or nothing, where only people can tell. What is expected: `is`, `not`, `has`, `lacks` (in a list with commas), `least`,
# `set`, `default` (absent, or that), `mode` (at most these bits), `owner`, `differs` (from another flag).
numbers_from: https://github.com/aquasecurity/kube-bench/tree/1d41c7c3dbb55d2cb388a0f87396fe5d1d67bb39/cfg/cis-1.10
checks:
# Files of a master
- {id: 1.1.1, of: master, title: "kube-apiserver's manifest is accessible only to root", file: /etc/kubernetes/manifests/kube-apiserver.json, mode: "600"}
- {id: 1.1.2, of: master, title: "kube-apiserver's manifest is owned by root", file: /etc/kubernetes/manifests/kube-apiserver.json, owner: "root:root"}
- {id: 1.1.3, of: master, title: "kube-controller-manager's manifest is accessible only to root", file: /etc/kubernetes/manifests/kube-controller-manager.json, mode: "600"}
- {id: 1.1.4, of: master, title: "kube-controller-manager's manifest is owned by root", file: /etc/kubernetes/manifests/kube-controller-manager.json, owner: "root:root"}
- {id: 1.1.5, of: master, title: "kube-scheduler's manifest is accessible only to root", file: /etc/kubernetes/manifests/kube-scheduler.json, mode: "600"}
- {id: 1.1.6, of: master, title: "kube-scheduler's manifest is owned by root", file: /etc/kubernetes/manifests/kube-scheduler.json, owner: "root:root"}
- {id: 1.1.7, of: master, title: "etcd's manifest is accessible only to root", file: /etc/kubernetes/manifests/etcd.json, mode: "600"}
- {id: 1.1.8, of: master, title: "etcd's manifest is owned by root", file: /etc/kubernetes/manifests/etcd.json, owner: "root:root"}
- {id: 1.1.9, of: master, title: "the CNI's configuration is accessible only to root", file: /etc/cni/net.d/10-ha-masters.conflist, mode: "600"}
- {id: 1.1.10, of: master, title: "the CNI's configuration is owned by root", file: /etc/cni/net.d/10-ha-masters.conflist, owner: "root:root"}
- {id: 1.1.11, of: master, title: "only its owner can read etcd's data", file: /mnt/disks/etcd/data, mode: "700"}
- id: 1.1.12
  of: master
  title: etcd's data directory is owned by the user etcd
  file: /mnt/disks/etcd/data
  owner: "etcd:etcd"
  why: >-
    etcd runs as root in its container, as the other static pods do, so root owns its data. No other user can read the directory
    (1.1.11). Users' pods run on masters only in [trusted namespaces](../security/tenants.md).
- {id: 1.1.13, of: master, title: "an administrator's kubeconfig is accessible only to root", file: /etc/kubernetes/admin.conf, mode: "600", missing: passes}
- {id: 1.1.14, of: master, title: "an administrator's kubeconfig is owned by root", file: /etc/kubernetes/admin.conf, owner: "root:root", missing: passes}
- {id: 1.1.15, of: master, title: "the scheduler's kubeconfig is accessible only to root", file: /srv/kubernetes/scheduler.kubeconfig, mode: "600"}
- {id: 1.1.16, of: master, title: "the scheduler's kubeconfig is owned by root", file: /srv/kubernetes/scheduler.kubeconfig, owner: "root:root"}
- {id: 1.1.17, of: master, title: "the controller manager's kubeconfig is accessible only to root", file: /srv/kubernetes/controller-manager.kubeconfig, mode: "600"}
- {id: 1.1.18, of: master, title: "the controller manager's kubeconfig is owned by root", file: /srv/kubernetes/controller-manager.kubeconfig, owner: "root:root"}
- {id: 1.1.19, of: master, title: "the directory of keys and certificates is owned by root", file: /srv/kubernetes, owner: "root:root"}
- {id: 1.1.20, of: master, title: "certificates are accessible only to root", file: "/srv/kubernetes/*.crt", mode: "600"}
- {id: 1.1.21, of: master, title: "keys are accessible only to root", file: "/srv/kubernetes/*.key", mode: "600"}
# kube-apiserver
- id: 1.2.1
  of: master
  title: anonymous requests are rejected
  flag: kube-apiserver anonymous-auth
  is: "false"
  why: >-
    Anonymous requests are allowed for `/readyz`, `/livez` and `/healthz` only, because Google's health check has no certificate.
    The responses contain only `ok`. The authentication configuration sets these paths, and can't be combined with the flag.
- {id: 1.2.2, of: master, title: "there is no static token file", flag: kube-apiserver token-auth-file, set: false}
- id: 1.2.3
  of: master
  title: Services can't set `externalIPs`
  flag: kube-apiserver enable-admission-plugins
  has: DenyServiceExternalIPs
  why: "By default, [an admission policy](../security/tenants.md) allows them only for administrators, and never for the control plane's addresses. To forbid them entirely, set `api.enableAdmissionPlugins: [DenyServiceExternalIPs]`."
- {id: 1.2.4, of: master, title: "kube-apiserver has a client certificate for kubelets", flag: kube-apiserver kubelet-client-certificate, set: true}
- {id: 1.2.5, of: master, title: "kube-apiserver verifies kubelets' certificates", flag: kube-apiserver kubelet-certificate-authority, set: true}
- {id: 1.2.6, of: master, title: "AlwaysAllow isn't an authorization mode", flag: kube-apiserver authorization-mode, lacks: AlwaysAllow}
- {id: 1.2.7, of: master, title: "Node is an authorization mode", flag: kube-apiserver authorization-mode, has: Node}
- {id: 1.2.8, of: master, title: "RBAC is an authorization mode", flag: kube-apiserver authorization-mode, has: RBAC}
- id: 1.2.9
  of: master
  title: events are rate-limited
  flag: kube-apiserver enable-admission-plugins
  has: EventRateLimit
  why: >-
    The plugin is alpha, and needs a configuration that no setting provides. API Priority and Fairness is on by default, and
    protects other clients from one that floods the API.
- {id: 1.2.10, of: master, title: "AlwaysAdmit is off", flag: kube-apiserver enable-admission-plugins, lacks: AlwaysAdmit}
- id: 1.2.11
  of: master
  title: images are always pulled
  flag: kube-apiserver enable-admission-plugins
  has: AlwaysPullImages
  why: >-
    A pod then couldn't start while its registry is down, even on a node that has the image. To require it, set
    `api.enableAdmissionPlugins: [AlwaysPullImages]`, but not with `artifacts.from: image`: no registry has those
    base add-ons.
- {id: 1.2.12, of: master, title: "ServiceAccount admission is on", flag: kube-apiserver disable-admission-plugins, lacks: ServiceAccount}
- {id: 1.2.13, of: master, title: "NamespaceLifecycle admission is on", flag: kube-apiserver disable-admission-plugins, lacks: NamespaceLifecycle}
- {id: 1.2.14, of: master, title: "NodeRestriction admission is on", flag: kube-apiserver enable-admission-plugins, has: NodeRestriction}
- {id: 1.2.15, of: master, title: "kube-apiserver has profiling disabled", flag: kube-apiserver profiling, is: "false"}
- {id: 1.2.16, of: master, title: "there is an audit log", flag: kube-apiserver audit-log-path, set: true}
- id: 1.2.17
  of: master
  title: audit logs are kept for 30 days
  flag: kube-apiserver audit-log-maxage
  least: 30
  why: >-
    The default is seven days, because the boot disk has 20 GB. To keep them longer, [ship them](logs.md), or set
    `api.audit.maxAge: 30d` and a larger `masters.bootDiskSizeGb`.
- id: 1.2.18
  of: master
  title: ten rotated audit log files are kept
  flag: kube-apiserver audit-log-maxbackup
  least: 10
  why: "The default is five, for the same reason. To keep ten, set `api.audit.maxBackups: 10`."
- {id: 1.2.19, of: master, title: "audit log files rotate at 100 MB", flag: kube-apiserver audit-log-maxsize, least: 100}
- {id: 1.2.20, of: master, title: "requests have a timeout", flag: kube-apiserver request-timeout, default: 60s}
- {id: 1.2.21, of: master, title: "tokens of deleted service accounts are rejected", flag: kube-apiserver service-account-lookup, default: "true"}
- {id: 1.2.22, of: master, title: "service account tokens have a dedicated signing key", flag: kube-apiserver service-account-key-file, set: true}
- {id: 1.2.23, of: master, title: "kube-apiserver has a client certificate for etcd", flag: kube-apiserver etcd-certfile, set: true}
- {id: 1.2.24, of: master, title: "kube-apiserver has a serving certificate", flag: kube-apiserver tls-cert-file, set: true}
- {id: 1.2.25, of: master, title: "kube-apiserver verifies clients' certificates", flag: kube-apiserver client-ca-file, set: true}
- {id: 1.2.26, of: master, title: "kube-apiserver verifies etcd's certificate", flag: kube-apiserver etcd-cafile, set: true}
- {id: 1.2.27, of: master, title: "encryption at rest is configured", flag: kube-apiserver encryption-provider-config, set: true}
- {id: 1.2.28, of: master, title: "Secrets are encrypted by a strong provider", file: /srv/kubernetes/encryption.json, says: secretbox}
- id: 1.2.29
  of: master
  title: kube-apiserver has an explicit list of TLS cipher suites
  flag: kube-apiserver tls-cipher-suites
  set: true
  why: &ciphers >-
    Go's defaults for TLS 1.2 and later apply. New Go releases drop weak cipher suites, which a fixed list would keep.
# kube-controller-manager and kube-scheduler
- id: 1.3.1
  of: master
  title: the garbage collection threshold for terminated pods is set
  flag: kube-controller-manager terminated-pod-gc-threshold
  set: true
  why: Kubernetes' default of 12500 applies. Terminated pods take space in etcd, whose size has an alert.
- {id: 1.3.2, of: master, title: "the controller manager has profiling disabled", flag: kube-controller-manager profiling, is: "false"}
- {id: 1.3.3, of: master, title: "each controller uses its own service account", flag: kube-controller-manager use-service-account-credentials, is: "true"}
- {id: 1.3.4, of: master, title: "tokens are signed by a key in a file", flag: kube-controller-manager service-account-private-key-file, set: true}
- {id: 1.3.5, of: master, title: "pods get the cluster's CA certificate", flag: kube-controller-manager root-ca-file, set: true}
- {id: 1.3.6, of: master, title: "kubelets' serving certificates are rotated", flag: kube-controller-manager feature-gates, lacks: RotateKubeletServerCertificate=false}
- {id: 1.3.7, of: master, title: "the controller manager listens on loopback", flag: kube-controller-manager bind-address, is: 127.0.0.1}
- {id: 1.4.1, of: master, title: "the scheduler has profiling disabled", flag: kube-scheduler profiling, is: "false"}
- {id: 1.4.2, of: master, title: "the scheduler listens on loopback", flag: kube-scheduler bind-address, is: 127.0.0.1}
# etcd
- {id: "2.1", of: master, title: "etcd has a serving certificate for clients", flag: etcd cert-file, set: true}
- {id: "2.2", of: master, title: "etcd verifies clients' certificates", flag: etcd client-cert-auth, is: "true"}
- {id: "2.3", of: master, title: "etcd's certificate for clients isn't self-signed", flag: etcd auto-tls, default: "false"}
- {id: "2.4", of: master, title: "etcd has a certificate for peers", flag: etcd peer-cert-file, set: true}
- {id: "2.5", of: master, title: "etcd verifies peers' certificates", flag: etcd peer-client-cert-auth, is: "true"}
- {id: "2.6", of: master, title: "etcd's certificate for peers isn't self-signed", flag: etcd peer-auto-tls, default: "false"}
- {id: "2.7", of: master, title: "etcd has its own CA", flag: etcd trusted-ca-file, differs: kube-apiserver client-ca-file}
# The control plane's configuration
- id: 3.1.1
  of: people
  title: users don't authenticate with client certificates
  why: >-
    A certificate can't be revoked before it expires. The output `kubeconfig` has one of `system:masters`. Keep it for
    emergencies, and let people authenticate with `api.google` or `api.oidc`.
- id: 3.1.2
  of: people
  title: users don't authenticate with service account tokens
  why: ha-masters gives no such token to a person. Check those that you create yourself.
- id: 3.1.3
  of: people
  title: users don't authenticate with bootstrap tokens
  why: ha-masters creates none, because workers join with their VM identity token. Tokens that you create are accepted only for joining nodes.
- {id: 3.2.1, of: master, title: "there is an audit policy", flag: kube-apiserver audit-policy-file, set: true}
- {id: 3.2.2, of: master, title: "the audit log records exec into pods", file: /etc/kubernetes/audit-policy.json, says: pods/exec}
# Workers; a master's kubelet is judged likewise
- id: 4.1.1
  of: node
  title: the kubelet's systemd unit is accessible only to root
  file: /etc/systemd/system/kubelet.service
  mode: "600"
  why: It contains no secret. systemd warns about units that others can't read, because it exposes their contents to all users anyway.
- {id: 4.1.2, of: node, title: "the kubelet's systemd unit is owned by root", file: /etc/systemd/system/kubelet.service, owner: "root:root"}
- {id: 4.1.3, of: node, title: "kube-proxy's kubeconfig is accessible only to root", file: /etc/kubernetes/proxy.conf, mode: "600", missing: passes}
- {id: 4.1.4, of: node, title: "kube-proxy's kubeconfig is owned by root", file: /etc/kubernetes/proxy.conf, owner: "root:root", missing: passes}
- {id: 4.1.5, of: node, title: "the kubelet's kubeconfig is accessible only to root", file: /srv/kubernetes/kubelet.kubeconfig, mode: "600"}
- {id: 4.1.6, of: node, title: "the kubelet's kubeconfig is owned by root", file: /srv/kubernetes/kubelet.kubeconfig, owner: "root:root"}
- {id: 4.1.7, of: node, title: "the kubelet's client CA file is accessible only to root", file: authority, mode: "600"}
- {id: 4.1.8, of: node, title: "the kubelet's client CA file is owned by root", file: authority, owner: "root:root"}
- {id: 4.1.9, of: node, title: "the kubelet's configuration is accessible only to root", file: /etc/kubernetes/kubelet.json, mode: "600"}
- {id: 4.1.10, of: node, title: "the kubelet's configuration is owned by root", file: /etc/kubernetes/kubelet.json, owner: "root:root"}
- {id: 4.2.1, of: node, title: "a kubelet rejects anonymous requests", config: authentication.anonymous.enabled, is: "false"}
- {id: 4.2.2, of: node, title: "AlwaysAllow isn't a kubelet's authorization mode", config: authorization.mode, not: AlwaysAllow}
- {id: 4.2.3, of: node, title: "a kubelet verifies clients' certificates", config: authentication.x509.clientCAFile, set: true}
- {id: 4.2.4, of: node, title: "a kubelet has no read-only port", config: readOnlyPort, is: "0"}
- {id: 4.2.5, of: node, title: "idle streams have a timeout", config: streamingConnectionIdleTimeout, default: 4h}
- {id: 4.2.6, of: node, title: "a kubelet keeps its own iptables rules", config: makeIPTablesUtilChains, default: "true"}
- id: 4.2.7
  of: node
  title: the kubelet's hostname isn't overridden
  flag: kubelet hostname-override
  set: false
  why: The flag sets the VM's own name, which is in its certificate or identity token. So a wrong DNS response can't rename the node.
- {id: 4.2.8, of: node, title: "the event rate limit doesn't drop events", config: eventRecordQPS, default: "50"}
- id: 4.2.9
  of: node
  title: a kubelet has a serving certificate
  config: tlsCertFile
  set: true
  except: worker
  why: A worker requests its certificate from the masters (`serverTLSBootstrap`). They sign it after they have checked the VM's identity with Google. No key is sent to the worker.
- id: 4.2.10
  of: node
  title: a kubelet rotates its client certificate
  config: rotateCertificates
  default: "true"
  except: worker
  why: A worker's kubelet has none. It authenticates with its VM identity token, which is valid for an hour.
- {id: 4.2.11, of: node, title: "a kubelet rotates its serving certificate", config: featureGates.RotateKubeletServerCertificate, default: "true"}
- {id: 4.2.12, of: node, title: "a kubelet has an explicit list of TLS cipher suites", config: tlsCipherSuites, set: true, why: *ciphers}
- id: 4.2.13
  of: node
  title: pods have a PID limit
  config: podPidsLimit
  set: true
  why: No limit suits all workloads, and Kubernetes sets none by default either.
- {id: 4.3.1, of: cluster, title: "kube-proxy's metrics are on loopback", config: metricsBindAddress, is: "127.0.0.1:10249"}
