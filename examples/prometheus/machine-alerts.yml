# The alerts for disks and backups on plain machines, from the node exporter. Those in alerts.yaml need Kubernetes.
groups:
  - name: rensa-machines
    rules:
      - alert: RensaDiskFilling
        expr: >-
          node_filesystem_avail_bytes{rensa!="", fstype!~"tmpfs|ramfs|squashfs|iso9660|efivarfs"}
          / node_filesystem_size_bytes < 0.15
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The disk {{ $labels.mountpoint }} of {{ $labels.pod }} is nearly full
          description: A node with a full disk ends, and can start again only when there is space.
          runbook: docs/operate/alerts.md#rensadiskfilling
      - alert: RensaDiskFullSoon
        # A disk that is less than half full may only be growing to its window of history.
        expr: >-
          node_filesystem_avail_bytes{rensa!="", fstype!~"tmpfs|ramfs|squashfs|iso9660|efivarfs"}
          / (0 - deriv(node_filesystem_avail_bytes{rensa!=""}[1d]) > 0) / 86400 < 7
          and node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.5
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The disk {{ $labels.mountpoint }} of {{ $labels.pod }} will be full in {{ $value | printf "%.1f" }} days
          description: The estimate follows from the growth of the last day.
          runbook: docs/operate/alerts.md#rensadiskfullsoon
      - alert: RensaBackupOld
        # Each successful run touches its file. The limit of 7,200 s suits runs that are at most an hour apart.
        # The second part finds a network that lacks one of the two files.
        expr: >-
          time() - max by (namespace, rensa, backup) (label_replace(
            node_textfile_mtime_seconds{rensa!="", file=~".*rensa-(ledger|wallet)-backup.prom"},
            "backup", "$1", "file", ".*rensa-(ledger|wallet)-backup.prom")) > 7200
          or (
            label_replace(count by (namespace, rensa) (up{rensa!="", container="node"}), "backup", "ledger", "", "")
            unless on (namespace, rensa) node_textfile_mtime_seconds{file=~".*rensa-ledger-backup.prom"})
          or (
            label_replace(count by (namespace, rensa) (up{rensa!="", container="wallet"}), "backup", "wallet", "", "")
            unless on (namespace, rensa) node_textfile_mtime_seconds{file=~".*rensa-wallet-backup.prom"})
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: The {{ $labels.backup }} of {{ $labels.namespace }} has no recent backup
          description: No run has succeeded for two hours, or none has ever been recorded.
          runbook: docs/operate/alerts.md#rensabackupold
      - alert: RensaBackupInvalid
        expr: node_textfile_mtime_seconds{rensa!="", file=~".*rensa-verify-failed.prom"}
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The backup of the chain in {{ $labels.namespace }} could not be verified
          description: A file may be damaged. The output of the last verification on {{ $labels.pod }} has the cause.
          runbook: docs/operate/alerts.md#rensabackupinvalid
