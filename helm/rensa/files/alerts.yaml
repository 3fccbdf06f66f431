# Alerts of a Rensa network for Prometheus. The ServiceMonitor adds the label `rensa`, which distinguishes networks in one
# namespace. Without the chart, examples/prometheus adds the labels. Each alert has a runbook in docs/operate/alerts.md.
groups:
  - name: rensa-network
    rules:
      - alert: RensaSplit
        expr: max by (namespace, rensa) (rensa_explorer_agreement_split) == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The nodes of {{ $labels.namespace }} follow chains that exclude each other
          description: Nodes have followed two branches for more than two minutes, longer than normal races between miners.
          runbook: docs/operate/alerts.md#rensasplit
      - alert: RensaBranchRefused
        expr: sum by (namespace, rensa, pod) (increase(rensa_chain_branches_refused_total[15m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.pod }} refused a branch with more work"
          description: A branch with more work forks deeper than rensa.max-reorg-depth or below the node's snapshot. The network may have split permanently.
          runbook: docs/operate/alerts.md#rensabranchrefused
      - alert: RensaChainStalled
        # An idle quorum network makes one block per heartbeat, which may be up to a day.
        expr: >-
          max by (namespace, rensa) (rensa_chain_height) == max by (namespace, rensa) (rensa_chain_height offset 10m)
          unless max by (namespace, rensa) (rensa_quorum_heartbeat_remaining_seconds) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: No block in {{ $labels.namespace }} for at least a quarter of an hour
          description: No node's height has increased. No transaction is confirmed.
          runbook: docs/operate/alerts.md#rensachainstalled
      - alert: RensaNoFinalBlocks
        # Only a new block or a voting validator without a problem disproves a standstill. A follower notices it late.
        expr: >-
          max by (namespace, rensa, code) (rensa_quorum_standstill_cause) == 1
          unless on (namespace, rensa) (rensa_quorum_voting == 1 and rensa_quorum_standstill == 0)
          unless on (namespace, rensa)
          (max by (namespace, rensa) (rensa_chain_height) > max by (namespace, rensa) (rensa_chain_height offset 1m))
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No block of {{ $labels.namespace }} becomes final ({{ $labels.code }})
          description: >-
            The ledger stands still. `rensa status` shows the reason and the next step.
            {{ if eq $labels.code "first-start" "ledger-expected" "restore-waiting" "votes-lost" "date-unconfirmed" }}
            A validator asks for a confirmation with `rensa validators resume`.
            {{ else if eq $labels.code "ledger-lost" }}Restore the backup.{{ end }}
          runbook: docs/operate/alerts.md#rensanofinalblocks
      - alert: RensaNodeWaiting
        expr: max by (namespace, rensa, pod, code) (rensa_quorum_standstill_cause) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.pod }} waits for an operator ({{ $labels.code }})"
          description: Its log and `rensa status` show the reason and the next step. The other nodes may go on without it.
          runbook: docs/operate/alerts.md#rensanodewaiting
      - alert: RensaNodeTooOld
        expr: max by (namespace, rensa, pod) (rensa_rules_needed) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.pod }} does not know rules {{ $value }}"
          description: The network has switched to later rules. The node has stopped following, and only answers reads.
          runbook: docs/operate/alerts.md#rensanodetooold
      - alert: RensaValidatorSilent
        expr: max by (namespace, rensa, pod) (rensa_quorum_silent) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Validator {{ $labels.pod }} does not vote
          description: It lacks votes that it may have cast, or its key is used by another process.
          runbook: docs/operate/alerts.md#rensavalidatorsilent
      - alert: RensaValidatorAbsent
        # A busy network skips dozens of slots during one restart, so the skips must go on for some minutes.
        expr: max by (namespace, rensa) (increase(rensa_quorum_slots_missed_total[5m])) > 3
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Validators of {{ $labels.namespace }} miss their slots
          description: Blocks take longer than they should, and fewer further failures are tolerated.
          runbook: docs/operate/alerts.md#rensavalidatorabsent
      - alert: RensaMemberAbsent
        expr: max by (namespace, rensa, member) (rensa_validator_absent{member!=""}) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The validator of {{ $labels.member }} is absent
          description: It is down, or its link is broken. Fewer further failures are tolerated.
          runbook: docs/operate/alerts.md#rensamemberabsent
      - alert: RensaMemberListBroken
        expr: max by (namespace, rensa, pod) (rensa_members_broken) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The list of members of {{ $labels.pod }} cannot be used
          description: The last good list stays in force, so later changes have no effect.
          runbook: docs/operate/alerts.md#rensamemberlistbroken
      - alert: RensaNodeRefused
        expr: max by (namespace, rensa, pod) (rensa_members_refused) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The members refuse {{ $labels.pod }}
          description: It was voted out, or no member has added it. It gets no blocks.
          runbook: docs/operate/alerts.md#rensanoderefused
      - alert: RensaValidatorContradicts
        # No node names a former validator.
        expr: >-
          max by (namespace, rensa, member, key) (rensa_validator_contradicts) == 1
          or on (namespace, rensa) max by (namespace, rensa) (rensa_quorum_evidence_validators) > 0
        labels:
          severity: critical
        annotations:
          summary: A validator of {{ or $labels.member $labels.namespace }} signed votes that exclude each other
          description: Somebody else may control it, or its key is used twice. Too many such validators can split the ledger.
          runbook: docs/operate/alerts.md#rensavalidatorcontradicts
      - alert: RensaNodeLagging
        # Pods are read at different moments, in which a fast network makes hundreds of blocks. So a node must also
        # be below the height that the network had a minute ago.
        expr: >-
          (max by (namespace, rensa) (rensa_chain_height) - on (namespace, rensa) group_right ()
          max by (namespace, rensa, pod) (rensa_chain_height)) > 12
          and (max by (namespace, rensa) (rensa_chain_height offset 1m) - on (namespace, rensa) group_right ()
          max by (namespace, rensa, pod) (rensa_chain_height)) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.pod }} is {{ $value }} blocks behind"
          description: It has been behind the best node for ten minutes, so it catches up too slowly or not at all.
          runbook: docs/operate/alerts.md#rensanodelagging
      - alert: RensaNoPeers
        expr: >-
          max by (namespace, rensa, pod) (rensa_peers) == 0
          and on (namespace, rensa) count by (namespace, rensa) (rensa_peers) > 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.pod }} has no peers"
          description: Other nodes run, but it is connected to none of them. The blocks that it mines will be orphaned.
          runbook: docs/operate/alerts.md#rensanopeers
      - alert: RensaPodDown
        expr: (up{rensa!=""} or up{job="rensa"}) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.pod }} does not answer"
          description: Its metrics could not be read for five minutes.
          runbook: docs/operate/alerts.md#rensapoddown
      - alert: RensaNetworkGone
        # Deleted pods have no metrics, so every other alert is silent then.
        expr: >-
          max by (namespace, rensa) (max_over_time(rensa_chain_height[1d]))
          unless max by (namespace, rensa) (rensa_chain_height)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No node of {{ $labels.namespace }} answers
          description: Prometheus has read nodes of this network within the last day, and now reads none.
          runbook: docs/operate/alerts.md#rensanetworkgone
      - alert: RensaWriterStuck
        expr: max by (namespace, rensa, pod) (rensa_writer_busy_seconds) > 5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: One task has occupied the writer thread of {{ $labels.pod }} for {{ $value }} s
          description: After 10 s the node fails its liveness probe and is restarted. The usual cause is a slow disk.
          runbook: docs/operate/alerts.md#rensawriterstuck
      - alert: RensaClockOff
        expr: >-
          max by (namespace, rensa, pod) (abs(rensa_clock_offset_seconds)) > 5
          or max by (namespace, rensa, pod) (rensa_clock_blocked_seconds) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The clock of {{ $labels.pod }} is wrong, or its newest blocks are dated ahead
          description: It differs from its peers' clocks by more than 5 s, or the newest blocks are dated ahead of it. From 15 s on, nodes refuse each other's blocks.
          runbook: docs/operate/alerts.md#rensaclockoff
      - alert: RensaMempoolFull
        expr: max by (namespace, rensa, pod) (rensa_mempool_bytes / rensa_mempool_limit_bytes) > 0.9
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The mempool of {{ $labels.pod }} is nearly full
          description: More transactions arrive than blocks can contain. The largest senders lose theirs first.
          runbook: docs/operate/alerts.md#rensamempoolfull
  - name: rensa-services
    rules:
      - alert: RensaCertificateExpiring
        # cert-manager renews when a third of the lifetime is left, which can be less than 14 days.
        expr: >-
          (min by (namespace, rensa, pod, configuration, kind) (rensa_tls_expiry_seconds) - time()) / 86400 < 14
          unless on (namespace, rensa, pod, configuration, kind)
          rensa_tls_expiry_seconds - time() > rensa_tls_lifetime_seconds / 4
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: A TLS {{ $labels.kind }} of {{ $labels.pod }} expires in {{ $value | printf "%.1f" }} days
          description: It belongs to the configuration {{ $labels.configuration }}. New connections can fail after it has expired.
          runbook: docs/operate/alerts.md#rensacertificateexpiring
      - alert: RensaWalletWithoutNodes
        expr: max by (namespace, rensa) (rensa_wallet_nodes_usable_nodes) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The wallet of {{ $labels.namespace }} can reach no node
          description: New payments are refused, and open ones are not submitted.
          runbook: docs/operate/alerts.md#rensawalletwithoutnodes
      - alert: RensaWalletRefusesPayments
        # The other obstacles have their own alerts.
        expr: >-
          max by (namespace, rensa, pod, code)
          (rensa_wallet_obstacle{code=~"database|vault-locked|restore-unconfirmed|too-many-open-transfers"}) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The wallet {{ $labels.pod }} refuses all payments ({{ $labels.code }})
          description: No payment is accepted, so no work looks stalled. `rensa status` names the step.
          runbook: docs/operate/alerts.md#rensawalletrefusespayments
      - alert: RensaWalletFailures
        expr: >-
          sum by (namespace, rensa, pod) (rate(http_server_requests_seconds_count{container="wallet", status=~"5.."}[10m]))
          > 0.01 * sum by (namespace, rensa, pod) (rate(http_server_requests_seconds_count{container="wallet"}[10m]))
          and on (namespace, rensa, pod) rensa_wallet_nodes_usable_nodes
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The wallet {{ $labels.pod }} fails more than one request in a hundred
          description: These are faults of the wallet, not of its clients. Its log has the cause.
          runbook: docs/operate/alerts.md#rensawalletfailures
      - alert: RensaPaymentsStalled
        # The range keeps the alert pending while a task alternates between two causes. Only a wallet has
        # rensa_wallet_problem, so this alert needs no label of the scrape configuration.
        expr: >-
          max by (namespace, rensa, pod, waits_for) (max_over_time(rensa_task_stalled{task=~"database|writer|lease|takeovers|requests|chain|payments|comparisons", waits_for!="restore"}[1m])
          and on (job, instance) max_over_time(rensa_wallet_problem[1m])) > 0
        for: 90s
        labels:
          severity: critical
        annotations:
          summary: Payments of {{ $labels.pod }} wait for the {{ $labels.waits_for }}
          description: The wallet's log and status name the cause. Payments go on by themselves when it is removed.
          runbook: docs/operate/alerts.md#rensapaymentsstalled
      - alert: RensaWebhooksFailing
        expr: >-
          max by (namespace, rensa) (rensa_task_stalled{task="webhooks"}) > 0
          or sum by (namespace, rensa) (increase(rensa_wallet_webhooks_dead_deliveries_total[1h])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Events of {{ $labels.namespace }} do not reach a webhook
          description: A delivery has waited for five minutes, or was given up within the last hour.
          runbook: docs/operate/alerts.md#rensawebhooksfailing
      - alert: RensaTaskStalled
        expr: >-
          max by (namespace, rensa, pod, task, waits_for) (max_over_time(rensa_task_stalled[1m])) > 0
          unless on (namespace, rensa, pod, task) (rensa_task_stalled{task=~"database|writer|lease|takeovers|requests|chain|payments|comparisons|webhooks", waits_for!="restore"}
          and on (job, instance) rensa_wallet_problem)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The task {{ $labels.task }} of {{ $labels.pod }} waits for the {{ $labels.waits_for }}
          description: Background work has made no progress for minutes. The pod's log names the cause.
          runbook: docs/operate/alerts.md#rensataskstalled
      - alert: RensaWalletWaits
        expr: max by (namespace, rensa, code) (rensa_wallet_problem) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The wallet of {{ $labels.namespace }} reports {{ $labels.code }}
          description: Some or all payments wait for an operator. `rensa status` names the cause and the step.
          runbook: docs/operate/alerts.md#rensawalletwaits
      - alert: RensaWalletDiverged
        expr: >-
          time() - max by (namespace, rensa) (max_over_time(rensa_wallet_chain_diverged_seconds[1h])) < 3600
          or max by (namespace, rensa) (min_over_time(rensa_wallet_chain_missing_blocks[5m])) > 0
          or max by (namespace, rensa) (min_over_time(rensa_wallet_transfers_held_transfers[5m])) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The wallet of {{ $labels.namespace }} and the chain disagree
          description: The database or the ledger was rolled back, or another program pays with the wallet's keys.
          runbook: docs/operate/alerts.md#rensawalletdiverged
      - alert: RensaTransfersStuck
        expr: >-
          min_over_time((sum by (namespace, rensa) (rensa_wallet_transfers_open_transfers))[30m:1m]) > 0
          and on (namespace, rensa) max by (namespace, rensa) (rensa_chain_height) > max by (namespace, rensa) (rensa_chain_height offset 30m)
          and on (namespace, rensa) sum by (namespace, rensa) (increase(rensa_wallet_transfers_accepted_transfers_total[30m])) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Transfers of {{ $labels.namespace }} do not become final
          description: No transfer was accepted for half an hour, blocks are mined, and some transfers are still open.
          runbook: docs/operate/alerts.md#rensatransfersstuck
      - alert: RensaTransfersFailing
        expr: >-
          sum by (namespace, rensa) (increase(rensa_wallet_transfers_ended_transfers_total{state=~"failed|expired"}[30m])) > 3
          and on (namespace, rensa) sum by (namespace, rensa) (increase(rensa_wallet_transfers_ended_transfers_total{state=~"failed|expired"}[30m]))
          > 0.05 * sum by (namespace, rensa) (increase(rensa_wallet_transfers_accepted_transfers_total[30m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} transfers of {{ $labels.namespace }} failed or expired within half an hour"
          description: That is more than three, and more than one of twenty accepted transfers.
          runbook: docs/operate/alerts.md#rensatransfersfailing
      - alert: RensaNodeUnproven
        expr: >-
          max by (namespace, rensa, url) (max_over_time(rensa_wallet_nodes_unproven[5m])) > 0
          or max by (namespace, rensa, url) (max_over_time(rensa_explorer_nodes_unproven[5m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The node at {{ $labels.url }} has failed the proof of its blocks
          description: Wallet and explorer do not use it. Their status and logs give the reason.
          runbook: docs/operate/alerts.md#rensanodeunproven
      - alert: RensaExplorerLagging
        # A fast network makes a hundred blocks in a second. So the index must also lack blocks that are a minute old.
        expr: >-
          max by (namespace, rensa) (rensa_explorer_index_lag_blocks > 100 unless rensa_explorer_index_height
          >= rensa_explorer_index_height offset 1m + rensa_explorer_index_lag_blocks offset 1m)
          or max by (namespace, rensa) (rensa_explorer_index_lag_blocks and rensa_explorer_index_stuck > 0)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The explorer's index is {{ $value }} blocks behind
          description: Pages show an old state. While the index is built for the first time, this is normal.
          runbook: docs/operate/alerts.md#rensaexplorerlagging
  - name: rensa-storage
    rules:
      - alert: RensaDiskFilling
        # The chart replaces this pattern with the names of its PVCs. Do the same in a cluster without the chart.
        expr: >-
          kubelet_volume_stats_available_bytes{persistentvolumeclaim=~"data-.*-node-[0-9]+|.*-wallet|.*-explorer"}
          / kubelet_volume_stats_capacity_bytes < 0.15
          and on (namespace) (up{rensa!=""} or rensa_chain_height)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The volume {{ $labels.persistentvolumeclaim }} is nearly full
          description: A node with a full disk ends, and can start again only when there is space.
          runbook: docs/operate/alerts.md#rensadiskfilling
      - alert: RensaDiskFullSoon
        # A volume that is less than half full may only be growing to its window of history. The PVCs of backups have
        # figures only while a Job runs.
        expr: >-
          last_over_time(kubelet_volume_stats_available_bytes{persistentvolumeclaim=~"data-.*-node-[0-9]+|.*-wallet|.*-explorer"}[2h])
          / (0 - deriv(kubelet_volume_stats_available_bytes[1d]) > 0) / 86400 < 7
          and last_over_time(kubelet_volume_stats_available_bytes[2h]) / last_over_time(kubelet_volume_stats_capacity_bytes[2h]) < 0.5
          and on (namespace) (up{rensa!=""} or rensa_chain_height)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The volume {{ $labels.persistentvolumeclaim }} will be full in {{ $value | printf "%.1f" }} days
          description: The estimate follows from the growth of the last day.
          runbook: docs/operate/alerts.md#rensadiskfullsoon
      - alert: RensaBackupOld
        # It needs kube-state-metrics. The last start is compared with the last success, so any schedule fits.
        expr: >-
          time() - max by (namespace, cronjob) (
            kube_cronjob_status_last_successful_time{cronjob=~"rensa-(backup|wallet-back.*)"}
            or kube_cronjob_created{cronjob=~"rensa-(backup|wallet-back.*)"})
          and on (namespace, cronjob) (
            kube_cronjob_spec_suspend == 1
            or kube_cronjob_status_last_schedule_time > on (namespace, cronjob) max by (namespace, cronjob) (
              kube_cronjob_status_last_successful_time or kube_cronjob_created))
          and on (namespace) (up{rensa!=""} or rensa_chain_height)
        for: 1h
        labels:
          severity: critical
        annotations:
          summary: The last backup of {{ $labels.cronjob }} is {{ $value | humanizeDuration }} old
          description: For an hour the CronJob has been suspended, or none of its due runs has succeeded.
          runbook: docs/operate/alerts.md#rensabackupold
      - alert: RensaBackupInvalid
        expr: >-
          kube_cronjob_status_last_schedule_time{cronjob=~"rensa-verify"} > on (namespace, cronjob)
          max by (namespace, cronjob) (kube_cronjob_status_last_successful_time or kube_cronjob_created)
          and on (namespace, cronjob) kube_cronjob_status_active == 0
          and on (namespace) (up{rensa!=""} or rensa_chain_height)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The backup of the chain in {{ $labels.namespace }} could not be verified
          description: A file may be damaged. The log of the last Job of {{ $labels.cronjob }} has the cause.
          runbook: docs/operate/alerts.md#rensabackupinvalid
