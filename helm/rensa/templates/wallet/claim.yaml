{{- if and .Values.wallet.enabled (not .Values.wallet.persistence.existingClaim) }}
{{- $name := printf "%s-wallet" (include "rensa.fullname" .) }}
{{- $persistence := .Values.wallet.persistence }}
{{- /* After a move to PostgreSQL the claim stays in the release while it exists. Helm 3 cannot roll back to it otherwise. */}}
{{- if .Values.wallet.postgresql.enabled }}
{{- $persistence = dict }}
{{- $claim := lookup "v1" "PersistentVolumeClaim" .Release.Namespace $name }}
{{- $ours := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $claim) .Release.Name }}
{{- if and $ours (eq (dig "status" "phase" "" $claim) "Bound") (not (dig "metadata" "deletionTimestamp" "" $claim)) }}
{{- /* The class can neither be added to the manifest nor removed from it, so it is named only if it was before. */}}
{{- $named := .Values.wallet.persistence.storageClass }}
{{- range $claim.metadata.managedFields }}
{{- if and (eq .manager "helm") (contains "f:storageClassName" (toJson .fieldsV1)) }}{{ $named = true }}{{ end }}
{{- end }}
{{- $persistence = dict "size" $claim.spec.resources.requests.storage "storageClass" (and $named $claim.spec.storageClassName) }}
{{- end }}
{{- end }}
{{- if $persistence }}
# The claim contains keys, so it stays when the release is deleted.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "wallet") | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    {{- include "rensa.notPruned" . | nindent 4 }}
spec:
  {{- include "rensa.claim" $persistence | nindent 2 }}
{{- end }}
{{- end }}
