{{- /* A Job that runs one command of the wallet's program. Takes (dict "root" $ "command" "backup" "options" …). */}}
{{- define "rensa.wallet.job" -}}
{{- $wallet := .root.Values.wallet }}
{{- $writes := eq .command "backup" }}
{{- $affinity := pick (default dict $wallet.affinity) "nodeAffinity" }}
{{- if and $writes (not $wallet.postgresql.enabled) }}
{{- /* SQLite shares memory with the running wallet, so both must be on one machine. */}}
{{- $selector := include "rensa.selector" (dict "root" .root "component" "wallet") | fromYaml }}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $selector) }}
{{- $_ := set $affinity "podAffinity" (dict "requiredDuringSchedulingIgnoredDuringExecution" (list $term)) }}
{{- else if eq $wallet.backup.existingClaim (include "rensa.backupClaim" .root) }}
{{- $_ := set $affinity "podAffinity" (include "rensa.besideBackupJobs" .root | fromYaml) }}
{{- end -}}
backoffLimit: {{ ternary 2 0 $writes }}
template:
  metadata:
    labels:
      {{- include "rensa.podLabels" (dict "root" .root "component" "wallet-backup") | nindent 6 }}
    {{- with .root.Values.backup.podAnnotations }}
    annotations:
      {{- toYaml . | nindent 6 }}
    {{- end }}
  spec:
    {{- include "rensa.podBase" (dict "root" .root "values" (set (omit $wallet "affinity") "affinity" $affinity)) | nindent 4 }}
    restartPolicy: Never
    containers:
      - name: {{ .command }}
        args: {{ concat (list .command "/backup/wallet" "--passphrase-file" "/etc/rensa/backup/passphrase") .options | toJson }}
        {{- include "rensa.wallet.container" .root | nindent 8 }}
          - name: rensa-backup
            mountPath: /backup
            readOnly: {{ not $writes }}
          - name: rensa-passphrase
            mountPath: /etc/rensa/backup
            readOnly: true
    {{- include "rensa.wallet.volumes" .root | nindent 4 }}
      - name: rensa-backup
        persistentVolumeClaim:
          claimName: {{ $wallet.backup.existingClaim }}
      - name: rensa-passphrase
        secret:
          secretName: {{ $wallet.backup.existingSecret }}
          defaultMode: 0440
          items:
            - key: {{ $wallet.backup.key }}
              path: passphrase
{{- end }}
{{- if include "rensa.wallet.backupClaim" . }}
{{- /* The name of a CronJob has at most 52 characters. */}}
{{- $name := printf "%s-wallet-backup" (include "rensa.fullname" .) | trunc 52 }}
{{- $labels := include "rensa.labels" (dict "root" $ "component" "wallet-backup") }}
{{- $backup := .Values.wallet.backup }}
{{- if not $backup.existingSecret }}
{{- fail "wallet.backup.existingClaim is set, but the backup has no passphrase: create a Secret (kubectl create secret generic NAME --from-literal=backup-passphrase=$(openssl rand -hex 32)), keep a copy outside the cluster, and name it in wallet.backup.existingSecret." }}
{{- end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  schedule: {{ $backup.schedule | quote }}
  concurrencyPolicy: Forbid
  {{- /* A run would disturb a restore. */}}
  {{- if eq (int .Values.wallet.replicas) 0 }}
  suspend: true
  {{- end }}
  jobTemplate:
    spec:
      # A run that cannot start or end would block all later ones.
      activeDeadlineSeconds: 21600
      {{- $options := list "--keep" ($backup.keep | int | toString) }}
      {{- include "rensa.wallet.job" (dict "root" $ "command" "backup" "options" $options) | nindent 6 }}
---
# A manifest for kubectl create; see docs/operate/restore.md.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
data:
  restore: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: {{ include "rensa.fullname" . }}-wallet-restore
      annotations:
        {{- include "rensa.notPruned" . | nindent 8 }}
    spec:
      {{- include "rensa.wallet.job" (dict "root" $ "command" "restore" "options" (list)) | nindent 6 }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $ "component" "wallet-backup") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- if .Values.wallet.postgresql.enabled }}
  egress:
    {{- include "rensa.postgresqlEgress" .Values.wallet.postgresql | nindent 4 }}
    {{- include "rensa.dnsEgress" . | nindent 4 }}
  {{- end }}
{{- end }}
{{- end }}
