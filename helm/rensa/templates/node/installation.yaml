{{- $validators := include "rensa.validatorsSecret" . }}
{{- $name := printf "%s-installation" (include "rensa.fullname" .) }}
{{- $earlier := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- /* An upgrade never adds it, because Helm cannot roll back to a kept object that the present revision lacks. */}}
{{- /* For the same reason it stays in the release when the values lose the validators. */}}
{{- $ours := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $earlier) .Release.Name }}
{{- $isBlind := and $validators (not (include "rensa.seesCluster" .)) }}
{{- if or $ours $isBlind (and $validators (or .Release.IsInstall $earlier)) }}
# It stays when the release is deleted, so that a reinstallation does not count as the first start of these validators.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    {{- include "rensa.notPruned" . | nindent 4 }}
data:
  {{- $network := sha256sum (printf "%s %s" $validators .Values.genesis.networkHash) }}
  {{- $kept := default dict (dig "data" dict $earlier) }}
  {{- if not $validators }}{{ $network = get $kept "network" }}{{ end }}
  {{- $isSame := eq (get $kept "network") $network }}
  network: {{ quote $network }}
  {{- /* An upgrade ends the first start. It remembers a reinstallation, and that nodes of this network have run. */}}
  {{- $nodes := lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-node" (include "rensa.fullname" .)) }}
  {{- $hasRun := dig "status" "readyReplicas" 0 $nodes }}
  {{- if $isBlind }}
  {{- /* Without a view of the cluster, every rendering looks like the first. Only the user can then call the network new. */}}
  new-network: {{ eq (include "rensa.givenNewNetwork" .) "true" | quote }}
  {{- else if .Release.IsInstall }}
  new-network: {{ not $isSame | quote }}
  {{- else if and $isSame (or $hasRun (eq (get $kept "new-network") "false")) }}
  new-network: "false"
  {{- end }}
{{- end }}
{{- if and $validators (not $isBlind) }}
---
# A rollback renders nothing, and brings back the new-network of its revision. This hook overrides that value first.
# Its object belongs to no revision, so it stays.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "rensa.rolledBackName" . }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
  annotations:
    helm.sh/hook: pre-rollback
data:
  new-network: "false"
{{- end }}
