# List prices in USD, without discounts, taxes and traffic. A figure stands here only where it was read; what isn't here is told as
# unknown. `standard-2` is the hourly price of a machine with two CPUs: types `-standard-<n>` of a family have the same
# memory for each CPU and cost in proportion (the source has e2-standard-16 at eight times e2-standard-2 in every region).
date: 2025-03-06
regions_from: https://github.com/Cyclenerd/google-cloud-pricing-cost-calculator/blob/0166a59ebba7c36f2cc8c931d9f258dcebc44776/pricing.yml
network_from: https://cloud.google.com/nat/pricing
# Of each external address of a machine or of Cloud NAT, an hour.
address_hour: 0.005
# Cloud NAT, an hour: of each machine, up to 32 of them; of more together. Its data cost besides.
nat_machine_hour: 0.0014
nat_machines_most: 32
nat_more_hour: 0.044
# Forwarding rules: Google's page shows prices of regional ones by a menu that the copy which was read does not have.
regions:
  asia-east1: {e2-standard-2: 0.07759188, n1-standard-2: 0.109999, n2-standard-2: 0.112452, pd-balanced: 0.1, pd-ssd: 0.17}
  asia-northeast1: {e2-standard-2: 0.08596572, n1-standard-2: 0.1218785, n2-standard-2: 0.124588, pd-balanced: 0.13, pd-ssd: 0.221}
  asia-south1: {e2-standard-2: 0.08048436, n1-standard-2: 0.1141, n2-standard-2: 0.116644, pd-balanced: 0.12, pd-ssd: 0.204}
  asia-southeast1: {e2-standard-2: 0.08266614, n1-standard-2: 0.117193, n2-standard-2: 0.119806, pd-balanced: 0.11, pd-ssd: 0.187}
  australia-southeast1: {e2-standard-2: 0.095082, n1-standard-2: 0.1347945, n2-standard-2: 0.1378, pd-balanced: 0.135, pd-ssd: 0.23}
  europe-north1: {e2-standard-2: 0.07377756, n1-standard-2: 0.104592, n2-standard-2: 0.106924, pd-balanced: 0.11, pd-ssd: 0.187}
  europe-southwest1: {e2-standard-2: 0.079076, n1-standard-2: 0.11209941, n2-standard-2: 0.11459924, pd-balanced: 0.12, pd-ssd: 0.2006}
  europe-west1: {e2-standard-2: 0.07371546, n1-standard-2: 0.1045035, n2-standard-2: 0.106834, pd-balanced: 0.1, pd-ssd: 0.17}
  europe-west2: {e2-standard-2: 0.08633556, n1-standard-2: 0.122395, n2-standard-2: 0.125124, pd-balanced: 0.12, pd-ssd: 0.204}
  europe-west3: {e2-standard-2: 0.08633556, n1-standard-2: 0.122395, n2-standard-2: 0.125124, pd-balanced: 0.12, pd-ssd: 0.204}
  europe-west4: {e2-standard-2: 0.07377204, n1-standard-2: 0.104584, n2-standard-2: 0.106916, pd-balanced: 0.11, pd-ssd: 0.187}
  europe-west6: {e2-standard-2: 0.09376134, n1-standard-2: 0.132922, n2-standard-2: 0.135858, pd-balanced: 0.13, pd-ssd: 0.221}
  europe-west8: {e2-standard-2: 0.077732, n1-standard-2: 0.11019942, n2-standard-2: 0.11265688, pd-balanced: 0.116, pd-ssd: 0.1972}
  europe-west9: {e2-standard-2: 0.077732, n1-standard-2: 0.11019942, n2-standard-2: 0.11265688, pd-balanced: 0.116, pd-ssd: 0.1972}
  northamerica-northeast1: {e2-standard-2: 0.07377204, n1-standard-2: 0.104584, n2-standard-2: 0.106916, pd-balanced: 0.11, pd-ssd: 0.187}
  southamerica-east1: {e2-standard-2: 0.1063704, n1-standard-2: 0.1507975, n2-standard-2: 0.15416, pd-balanced: 0.15, pd-ssd: 0.255}
  us-central1: {e2-standard-2: 0.06701142, n1-standard-2: 0.0949995, n2-standard-2: 0.097118, pd-balanced: 0.1, pd-ssd: 0.17}
  us-east1: {e2-standard-2: 0.06701142, n1-standard-2: 0.0949995, n2-standard-2: 0.097118, pd-balanced: 0.1, pd-ssd: 0.17}
  us-east4: {e2-standard-2: 0.07547082, n1-standard-2: 0.1069925, n2-standard-2: 0.109378, pd-balanced: 0.11, pd-ssd: 0.187}
  us-west1: {e2-standard-2: 0.06701142, n1-standard-2: 0.0949995, n2-standard-2: 0.097118, pd-balanced: 0.1, pd-ssd: 0.17}
  us-west2: {e2-standard-2: 0.08048988, n1-standard-2: 0.1141075, n2-standard-2: 0.116652, pd-balanced: 0.12, pd-ssd: 0.204}
  us-west4: {e2-standard-2: 0.07547082, n1-standard-2: 0.1069925, n2-standard-2: 0.109374, pd-balanced: 0.11, pd-ssd: 0.187}
