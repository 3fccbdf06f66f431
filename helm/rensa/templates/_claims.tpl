{{/* The size of a volume. Production must choose it, and these are the sizes of other networks. Takes (list $ "wallet"). */}}
{{- define "rensa.size" -}}
{{- (index (first .).Values (last .)).persistence.size | default (get (dict "node" "10Gi" "wallet" "1Gi" "explorer" "5Gi") (last .)) }}
{{- end }}

{{/* The persistence of a component with that size, for fromJson. Takes the same. */}}
{{- define "rensa.persistence" -}}
{{- set (deepCopy (index (first .).Values (last .)).persistence) "size" (include "rensa.size" .) | toJson }}
{{- end }}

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
A claim that the StatefulSet uses instead of creating one. Takes (dict "root" $ "pod" "4"), and optionally "isHook", or the
"persistence" of an existing claim.
*/}}
{{- define "rensa.nodeClaim" -}}
{{- $ownSize := and (has .pod (include "rensa.keepAll" .root | fromJsonArray)) (include "rensa.allBlocksSize" .root) }}
{{- $persistence := include "rensa.persistence" (list .root "node") | fromJson }}
{{- with $ownSize }}{{ $_ := set $persistence "size" . }}{{ end -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-{{ include "rensa.fullname" .root }}-node-{{ .pod }}
  labels:
    {{- include "rensa.selector" (dict "root" .root "component" "node") | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    {{- if .isHook }}
    helm.sh/hook: pre-install,pre-upgrade
    # The default policy would first delete an existing claim.
    helm.sh/hook-delete-policy: hook-failed
    {{- end }}
    {{- include "rensa.notPruned" . | nindent 4 }}
spec:
  {{- include "rensa.claim" (.persistence | default $persistence) | nindent 2 }}
{{- end }}

{{/* The claim of a service with SQLite. Takes (dict "root" $ "component" "wallet" "isKept" whether it outlives the release). */}}
{{- define "rensa.serviceClaim" -}}
{{- $values := index .root.Values .component }}
{{- $name := printf "%s-%s" (include "rensa.fullname" .root) .component }}
{{- $persistence := empty $values.postgresql.enabled | ternary (include "rensa.persistence" (list .root .component) | fromJson) dict }}
{{- /* After a move to PostgreSQL a kept claim stays in the release while it exists. Helm 3 cannot roll back to it otherwise. */}}
{{- if and .isKept $values.postgresql.enabled }}
{{- $claim := lookup "v1" "PersistentVolumeClaim" .root.Release.Namespace $name }}
{{- $ours := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $claim) .root.Release.Name }}
{{- if and $ours (eq (dig "status" "phase" "" $claim) "Bound") (not (dig "metadata" "deletionTimestamp" "" $claim)) }}
{{- /* The class can neither be added to the manifest nor removed from it, so it is named only if it was before. */}}
{{- $named := $values.persistence.storageClass }}
{{- range $claim.metadata.managedFields }}
{{- if and (eq .manager "helm") (contains "f:storageClassName" (toJson .fieldsV1)) }}{{ $named = true }}{{ end }}
{{- end }}
{{- $persistence = dict "size" $claim.spec.resources.requests.storage "storageClass" (and $named $claim.spec.storageClassName) }}
{{- end }}
{{- end }}
{{- if $persistence -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" . | nindent 4 }}
  {{- if .isKept }}
  annotations:
    helm.sh/resource-policy: keep
    {{- include "rensa.notPruned" . | nindent 4 }}
  {{- end }}
spec:
  {{- include "rensa.claim" $persistence | nindent 2 }}
{{- end }}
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
