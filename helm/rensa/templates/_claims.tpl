{{- define "rensa.claim" -}}
accessModes: [ReadWriteOnce]
resources:
  requests:
    storage: {{ .size }}
{{- with .storageClass }}
storageClassName: {{ . }}
{{- end }}
{{- end }}

{{/* Annotations that make Argo CD leave an object alone when it is not in the manifests. It prunes despite Helm's resource policy. */}}
{{- define "rensa.notPruned" -}}
argocd.argoproj.io/sync-options: Prune=false,Delete=false
argocd.argoproj.io/compare-options: IgnoreExtraneous
{{- end }}

{{/*
The podAffinity of the Jobs that mount the claim with the chain's backup. A ReadWriteOnce volume serves one machine at a time, so a
Job goes where another one runs. It is a preference, because a pod that is stuck on a lost machine must not block all backups.
*/}}
{{- define "rensa.besideBackupJobs" -}}
{{- $components := list "backup" }}
{{- if eq (include "rensa.backupClaim" .) (include "rensa.wallet.backupClaim" .) }}
{{- /* The backup of SQLite can run only on the wallet's machine. */}}
{{- $components = concat $components (list "wallet-backup") (empty .Values.wallet.postgresql.enabled | ternary (list "wallet") list) }}
{{- end -}}
preferredDuringSchedulingIgnoredDuringExecution:
  - weight: 100
    podAffinityTerm:
      topologyKey: kubernetes.io/hostname
      labelSelector:
        matchLabels:
          {{- include "rensa.selector" (dict "root" .) | nindent 10 }}
        matchExpressions:
          - {key: app.kubernetes.io/component, operator: In, values: {{ toJson $components }}}
{{- end }}
