# Prometheus for a Rensa network without the chart. docs/operate/monitoring.md#without-the-chart has the steps.
global:
  # Some alerts compare the samples of one minute.
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - ../../helm/rensa/files/alerts.yaml
  - machine-alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["localhost:9093"]

scrape_configs:
  - job_name: rensa
    metrics_path: /q/metrics
    # The management ports. Alerts and dashboards tell the services apart by the label container.
    static_configs:
      - targets: ["node1:9000", "node2:9000", "node3:9000", "node4:9000"]
        labels: {container: node}
      - targets: ["wallet1:9010", "wallet2:9010"]
        labels: {container: wallet}
      - targets: ["explorer1:9020"]
        labels: {container: explorer}
    relabel_configs: &names
      # These two name the network. Another network needs its own jobs, with other values.
      - {target_label: namespace, replacement: production}
      - {target_label: rensa, replacement: rensa}
      # This names one process.
      - {target_label: pod, source_labels: [__address__]}

  # The node exporter of each machine that has data or makes backups.
  - job_name: rensa-machines
    static_configs:
      - targets: ["node1:9100", "node2:9100", "node3:9100", "node4:9100", "wallet1:9100", "wallet2:9100", "explorer1:9100"]
        labels: {container: machine}
    relabel_configs: *names
