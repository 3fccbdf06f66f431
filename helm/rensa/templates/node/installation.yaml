{{- $validators := include "rensa.validatorsSecret" . }}
{{- if $validators }}
{{- $name := printf "%s-installation" (include "rensa.fullname" .) }}
{{- $earlier := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- /* An upgrade never adds it, because Helm 3 cannot roll back to a kept object that the present revision lacks. */}}
{{- if or .Release.IsInstall $earlier }}
# It stays when the release is deleted, so that a reinstallation does not count as the first start of these validators.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
data:
  validators: {{ sha256sum $validators | quote }}
  new-network: {{ and .Release.IsInstall (ne (dig "data" "validators" "" $earlier) (sha256sum $validators)) | quote }}
{{- end }}
{{- end }}
