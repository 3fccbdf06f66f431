{{- if and .Values.monitoring.rules.enabled (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1") }}
{{- $left := .Values.monitoring.rules.disabled }}
{{- /* With manual mining, missing blocks are no alarm. Validators make blocks without mining. */ -}}
{{- $mode := include "rensa.override" (list $ "node" "rensa.mining.mode") | fromJson | dig "value" .Values.node.mining.mode }}
{{- $mines := include "rensa.override" (list $ "node" "rensa.mining.enabled") | fromJson | dig "value" .Values.node.mining.enabled }}
{{- if and (not (include "rensa.validatorsSecret" .)) (or (eq $mode "manual") (eq (toString $mines) "false")) }}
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
    {{- include "rensa.labels" (dict "root" $ "above" .Values.monitoring.rules.labels) | nindent 4 }}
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
