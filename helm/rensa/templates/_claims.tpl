{{- define "rensa.claim" -}}
accessModes: [ReadWriteOnce]
resources:
  requests:
    storage: {{ .size }}
{{- with .storageClass }}
storageClassName: {{ . }}
{{- end }}
{{- end }}

{{/*
A claim that the StatefulSet uses instead of creating one. A claim with a size of its own belongs to the release, also if kubectl
has created it for an import. Takes (dict "root" $ "pod" "4"), and optionally the "persistence" of an existing claim.
*/}}
{{- define "rensa.nodeClaim" -}}
{{- $ownSize := and (has .pod (include "rensa.keepAll" .root | fromJsonArray)) (include "rensa.allBlocksSize" .root) }}
{{- $persistence := deepCopy .root.Values.node.persistence }}
{{- with $ownSize }}{{ $_ := set $persistence "size" . }}{{ end -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-{{ include "rensa.fullname" .root }}-node-{{ .pod }}
  labels:
    {{- include "rensa.selector" (dict "root" .root "component" "node") | nindent 4 }}
    {{- if $ownSize }}
    app.kubernetes.io/managed-by: {{ .root.Release.Service }}
    {{- end }}
  annotations:
    helm.sh/resource-policy: keep
    {{- if $ownSize }}
    meta.helm.sh/release-name: {{ quote .root.Release.Name }}
    meta.helm.sh/release-namespace: {{ quote .root.Release.Namespace }}
    {{- end }}
    {{- include "rensa.notPruned" . | nindent 4 }}
spec:
  {{- include "rensa.claim" (.persistence | default $persistence) | nindent 2 }}
{{- end }}

{{/* The bytes of a size. Kubernetes rewrites sizes, for example 1024Gi as 1Ti, and 0.1Gi in thousandths of a byte. */}}
{{- define "rensa.bytes" -}}
{{- $unit := regexFind "[A-Za-z]*$" . }}
{{- $factors := dict "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 }}
{{- mulf (trimSuffix $unit .) (get $factors $unit | default 1) | int64 }}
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
