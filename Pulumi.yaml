name: ha-masters
description: A highly available, self-managed Kubernetes control plane on Google Compute Engine, driven by a list of replicas
requiredPulumiVersion: ">=3.259.0"
runtime:
  name: python
  options:
    virtualenv: .venv
options:
  refresh: always # Without it, a failed change in place would count as done: docs/decisions/0007-always-refresh.md

# Keys with their defaults in brackets. Pulumi.gcp-example.yaml shows each with its values.
config:
  # How often the provider asks whether Google has finished an operation. Its default of 10 s delays each step of an update,
  # also the one between the two rules of an address that moves.
  gcp:pollInterval:
    value: 2s
  clusterName:
    type: string
    description: Prefix of every resource's name; up to 22 lower-case letters, digits and hyphens. It can't change later
  replicas:
    type: array
    items:
      type: object
    description: The masters, from 1 to 7, each with name, zone, and optionally machineType, bootDiskType, dataDiskSizeGb
  kubernetesVersion:
    type: string
    default: 1.36.3
    description: A release of Kubernetes from 1.34 to 1.37, all three parts
  network:
    type: object
    default: {}
    description: >-
      subnetRange (10.0.0.0/20), podRange (10.64.0.0/14), serviceRange (10.68.0.0/20), natAddresses (one for each 64 machines;
      an existing cluster keeps its number). For an existing network also network, subnetwork and podRangeName, with the ranges that they have;
      project for a Shared VPC, and firewall (managed, or external)
  api:
    type: object
    default: {}
    description: >-
      Address: authorizedNetworks (none; only the network itself reaches the API), port (443), address (the stack reserves one),
      protectAddress (true), loadBalancer (auto), internal (none), dnsName, managedZone, dnsTtlSeconds (300).
      API server, see docs/guides/api-server.md: extraNames, oidc with issuerUrl, audiences, usernameClaim (sub), usernamePrefix
      (oidc:), groupsClaim, groupsPrefix (oidc:), requiredClaims, certificateAuthority; google with clientId and domains;
      users with name or google, and role; audit with
      policy, maxAge (7d), maxBackups (5), maxSizeMb (100); encryptionKeys ([1]), logLevel (0), enableAdmissionPlugins,
      disableAdmissionPlugins
  featureGates:
    type: object
    default: {}
    description: Feature gates of the control plane and all kubelets; docs/guides/flags.md
  controlPlane:
    type: object
    default: {}
    description: >-
      apiServerFlags, controllerManagerFlags and schedulerFlags, see docs/guides/flags.md; binaryVersion, for a minor upgrade that
      can be reverted, see docs/guides/upgrades.md
  clusterDns:
    type: object
    default: {}
    description: forwardZones and hosts of CoreDNS. It needs pools; docs/guides/cluster-dns.md
  masters:
    type: object
    default: {}
    description: >-
      machineType (e2-standard-2), image (the newest Debian 13 at creation), bootDiskType (pd-balanced, or hyperdisk-balanced where the
      machine needs it), bootDiskSizeGb (20), publicAddresses (false: Cloud NAT), portsForPods (none)
  etcd:
    type: object
    default: {}
    description: >-
      version (3.6.8), dataDiskType (pd-ssd, or hyperdisk-balanced where the machine needs it), dataDiskSizeGb (20),
      dataDiskProtection (snapshot), quotaBytes (4294967296), electionTimeoutMs (500), separateEvents (false), backup with
      interval (30m), retention (7d), drill (off), keep (hourly, daily, weekly, monthly) and offsite (bucket, kmsKey). For a restore, see
      docs/guides/restore.md: restoreFrom or survivor, restoreOverQuorum; in a new stack, recoverFrom
  artifacts:
    type: object
    default: {}
    description: >-
      What machines download, see docs/guides/artifacts.md: from (release, or image), mirror (https://dl.k8s.io), kubelet,
      containerd, runc, cniPlugins, and images: etcd, kube-apiserver, kube-controller-manager, kube-scheduler, pause; with pools
      also kube-proxy, coredns, cluster-autoscaler, metrics-server, kube-network-policies, cloud-controller-manager,
      gcp-compute-persistent-disk-csi-driver, csi-provisioner, csi-attacher, csi-resizer, csi-node-driver-registrar. Files
      have path and sha256; archives of images also reference
  identity:
    type: object
    default: {}
    description: >-
      leaseDurationSeconds (3600) and renewIntervalSeconds (10) of the API servers' identity lease. No effect: kube-apiserver 1.34
      to 1.37 has no flags for them
  registryMirrors:
    type: object
    default: {}
    description: The URLs of mirrors, by registry; docs/guides/proxy.md
  proxy:
    type: object
    default: {}
    description: "An HTTP proxy for image pulls and downloads: url, noProxy; docs/guides/proxy.md"
  labels:
    type: object
    default: {}
    description: Labels for every resource that takes them
  pools:
    type: array
    default: []
    items:
      type: object
    description: >-
      Workers, see docs/guides/pools.md: name, zones, and size, or min and max, in each zone; optionally machineType
      (e2-standard-4), image (the masters'), bootDiskType, bootDiskSizeGb (50), labels, taints (key, value, effect), spot (false),
      maxSurge (1), maxUnavailable (0), drainTimeout (10m), protectWorkloads (true), repairAfter (10m; off with localSsds),
      kubelet, reservations (scaled), sysctls, startupScript, networkTags, gpus (type, count), localSsds (0)
  security:
    type: object
    default: {}
    description: >-
      What users and their pods may do, see docs/security/tenants.md: tenantIsolation (enforce), podSecurity (baseline),
      seccompDefault (true)
  cloudController:
    type: string
    default: "off"
    description: off, or services, which gives Services of type LoadBalancer an address. It needs pools; docs/guides/load-balancers.md
  metricsServer:
    type: boolean
    default: true
    description: Runs metrics-server on workers, for kubectl top and autoscaling by load. It needs pools
  networkPolicy:
    type: string
    default: ""
    description: enforce, or off. By default workers enforce NetworkPolicy, unless 0.2.0 or earlier created the cluster
  persistentDisks:
    type: boolean
    default: false
    description: Backs volumes of pods with Google's persistent disks. It needs pools; docs/guides/volumes.md
  workloadIdentity:
    type: boolean
    default: false
    description: Gives pods of labelled service accounts Google credentials. It needs pools; docs/guides/workload-identity.md
  managedPrometheus:
    type: string
    default: "off"
    description: off, or the collector's image, which sends metrics to Google's managed Prometheus; docs/guides/monitoring.md
  storage:
    type: object
    default: {}
    description: kmsKey (none), location (global, or region); docs/guides/encryption.md
  logs:
    type: string
    default: "off"
    description: off, or cloud-logging, which sends audit and control-plane logs to Cloud Logging; docs/guides/logs.md
  upgradeRehearsal:
    type: string
    default: "off"
    description: off, auto or required. Rehearses an upgrade on the newest snapshot first; docs/guides/rehearsals.md
  addons:
    type: array
    default: []
    items:
      type: object
    description: >-
      Your own objects in the cluster, see docs/guides/addons.md: name, and either manifests (files), with optional namespace and
      wait (true), or program (a Python file)
  authorities:
    type: object
    default: {}
    description: >-
      Generations of the cluster's certificate authorities and token key, see docs/guides/rotate-an-authority.md: cluster,
      etcdPeers, etcdClients, frontProxy, kubeletServing, serviceAccounts ([1] each)
