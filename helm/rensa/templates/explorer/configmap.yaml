{{- define "rensa.explorer.properties" -}}
{{- $set := dict
  "quarkus.http.host" "0.0.0.0"
  "quarkus.http.port" 8070
  "quarkus.management.host" "0.0.0.0"
  "quarkus.management.port" 9000
  "rensa.explorer.data-dir" "/var/lib/rensa/data"
  "rensa.explorer.nodes" "" }}
{{- include "rensa.nodeSources" (dict "root" . "set" $set "component" "explorer") }}
{{- with include "rensa.pageUrl" (dict "root" . "component" "wallet") }}{{ $_ := set $set "rensa.explorer.wallet-url" . }}{{ end }}
{{- $service := printf "%s-explorer" (include "rensa.fullname" .) }}
{{- $inNamespace := printf "%s.%s" $service .Release.Namespace }}
{{- $hosts := list $service $inNamespace (printf "%s.svc" $inNamespace) (printf "%s.svc.cluster.local" $inNamespace) }}
{{- range list .Values.ingress .Values.httpRoute }}{{ if .enabled }}{{ $hosts = append $hosts .hosts.explorer }}{{ end }}{{ end }}
{{- $_ := set $set "rensa.explorer.allowed-hosts" (compact $hosts | uniq | join ",") }}
{{- include "rensa.signIn.settings" (dict "root" . "set" $set "component" "explorer") }}
{{- include "rensa.tlsSettings" (dict "set" $set "values" .Values.explorer) }}
{{- include "rensa.postgresqlSettings" (dict "set" $set "component" "explorer" "values" .Values.explorer) }}
{{- with .Values.explorer.window }}{{ $_ := set $set "rensa.explorer.window" . }}{{ end }}
{{- include "rensa.logSettings" (dict "root" . "set" $set) }}
{{- include "rensa.properties" (dict "root" . "component" "explorer" "set" $set) }}
{{- end }}
{{- if .Values.explorer.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "rensa.fullname" . }}-explorer
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "explorer") | nindent 4 }}
data:
  application.properties: |
    {{- include "rensa.explorer.properties" . | trim | nindent 4 }}
{{- end }}
