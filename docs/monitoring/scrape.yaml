# Scrape configuration of a Prometheus beside the stack: see docs/guides/monitoring.md.
scrape_configs:
  - job_name: ha-masters
    scrape_interval: 30s
    scrape_timeout: 20s
    static_configs:
      - targets: ["127.0.0.1:9464"]
  - job_name: kube-apiserver
    scheme: https
    authorization: &token
      credentials_file: /etc/prometheus/apiserver.token
    tls_config: &authority
      ca_file: /etc/prometheus/cluster-ca.crt
    static_configs:
      - targets: ["10.0.0.2:443", "10.0.0.3:443", "10.0.0.4:443"]  # each master, by its internal address
  - job_name: etcd
    metrics_path: /metrics/etcd
    scheme: https
    authorization: *token
    tls_config: *authority
    static_configs: &agents
      - targets: ["10.0.0.2:2388", "10.0.0.3:2388", "10.0.0.4:2388"]  # each master again
  - job_name: kube-controller-manager
    metrics_path: /metrics/kube-controller-manager
    scheme: https
    authorization: *token
    tls_config: *authority
    static_configs: *agents
  - job_name: kube-scheduler
    metrics_path: /metrics/kube-scheduler
    scheme: https
    authorization: *token
    tls_config: *authority
    static_configs: *agents
  - job_name: kubelet
    scheme: https
    authorization: *token
    tls_config:
      ca_file: /etc/prometheus/kubelet-ca.crt
    static_configs:
      - targets: ["10.0.0.2:10250", "10.0.0.3:10250", "10.0.0.4:10250"]  # each master again; the guide adds workers
