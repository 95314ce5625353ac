# A cluster on Google Cloud. Set the project, the region, the zones and the networks, then run `ha-masters check`.
config:
  gcp:project: my-project
  # Immutable, like the cluster's name.
  gcp:region: europe-west1
  ha-masters:clusterName: prod
  # Pinned here, so that a new release of ha-masters doesn't upgrade the cluster.
  ha-masters:kubernetesVersion: $kubernetes
  # One, three, five or seven masters.
  ha-masters:replicas:
    - name: m1
      zone: europe-west1-b
    - name: m2
      zone: europe-west1-c
    - name: m3
      zone: europe-west1-d
  ha-masters:api:
    # Who may reach the API from outside the network, such as [203.0.113.7/32].
    authorizedNetworks: []
  ha-masters:pools:
    - name: default
      zones: [europe-west1-b, europe-west1-c]
      size: 1 # in each zone
      # Small enough for the quotas of a new account, also while each zone has an extra node during a rolling update.
      machineType: n1-standard-1
      bootDiskSizeGb: 30
