{{- if and .Values.monitoring.rules.enabled (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1") }}
{{- $left := .Values.monitoring.rules.disabled }}
{{- /* With manual mining, missing blocks are no alarm. */ -}}
{{- if or (eq .Values.node.mining.mode "manual") (not .Values.node.mining.enabled) }}
{{- $left = append $left "RensaChainStalled" }}
{{- end }}
{{- /* Others may have claims with similar names in the namespace. */}}
{{- $name := include "rensa.fullname" . }}
{{- $claims := list (printf "data-%s-node-[0-9]+" $name) }}
{{- range $component := list "wallet" "explorer" }}
{{- $claims = append $claims (default (printf "%s-%s" $name $component) (index $.Values $component).persistence.existingClaim) }}
{{- end }}
{{- $claims = append $claims (include "rensa.wallet.backupClaim" .) }}
{{- $claims = append $claims (include "rensa.backupClaim" .) | compact | join "|" | replace "." "[.]" }}
{{- $alerts := regexReplaceAllLiteral `persistentvolumeclaim=~"[^"]*"` (.Files.Get "files/alerts.yaml") (printf `persistentvolumeclaim=~"%s"` $claims) }}
{{- $alerts = replace `cronjob=~"rensa-` (printf `cronjob=~"%s-` $name) $alerts }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "rensa.fullname" . }}
  labels:
    {{- include "rensa.labels" (dict "root" $) | nindent 4 }}
    {{- with .Values.monitoring.rules.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    {{- range ($alerts | fromYaml).groups }}
    - name: {{ .name }}
      rules:
        {{- range .rules }}
        {{- if not (has .alert $left) }}
        - {{- toYaml . | nindent 10 }}
        {{- end }}
        {{- end }}
    {{- end }}
{{- end }}
