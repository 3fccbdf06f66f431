# Debian's Prometheus cannot ask Kubernetes for pods. It finds them by DNS, and adds the labels of the chart's ServiceMonitor.
global: {scrape_interval: 15s, evaluation_interval: 5s}
rule_files: [/files/rules.yaml]
scrape_configs:
  - job_name: rensa
    metrics_path: /q/metrics
    dns_sd_configs:
      - refresh_interval: 10s
        names:
          - _management._tcp.rensa-peers.rensa.svc.cluster.local
          - _management._tcp.wallet-pods.rensa.svc.cluster.local
          - _management._tcp.explorer-pods.rensa.svc.cluster.local
    relabel_configs:
      - {target_label: namespace, replacement: rensa}
      - {target_label: rensa, replacement: rensa}
      - {target_label: pod, source_labels: [__address__], regex: '([^.]+)\..*'}
      - {target_label: container, replacement: node}
      - {target_label: container, source_labels: [__address__], regex: '.*\.(wallet|explorer)-pods\..*'}
