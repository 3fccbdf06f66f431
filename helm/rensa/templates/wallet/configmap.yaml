{{- define "rensa.wallet.properties" -}}
{{- $set := dict
  "quarkus.http.host" "0.0.0.0"
  "quarkus.http.port" 8090
  "quarkus.management.host" "0.0.0.0"
  "quarkus.management.port" 9000
  "rensa.production" .Values.production
  "rensa.wallet.data-dir" "/var/lib/rensa/data" }}
{{- include "rensa.nodeSources" (dict "root" . "set" $set "component" "wallet") }}
{{- if .Values.wallet.masterSecret.existingSecret }}
{{- $_ := set $set "rensa.wallet.master-secret-file" "/etc/rensa/secret/master-secret" }}
{{- end }}
{{- with include "rensa.pageUrl" (dict "root" . "component" "explorer") }}{{ $_ := set $set "rensa.wallet.explorer-url" . }}{{ end }}
{{- include "rensa.signIn.settings" (dict "root" . "set" $set "component" "wallet") }}
{{- include "rensa.tlsSettings" (dict "set" $set "values" .Values.wallet) }}
{{- include "rensa.postgresqlSettings" (dict "set" $set "component" "wallet" "values" .Values.wallet) }}
{{- include "rensa.logSettings" (dict "root" . "set" $set) }}
{{- include "rensa.properties" (dict "root" . "component" "wallet" "set" $set) }}
{{- end }}
{{- if .Values.wallet.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "rensa.fullname" . }}-wallet
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "wallet") | nindent 4 }}
  annotations:
    # Tells later charts that the upgrade needs no wallet.convertPayments.
    rensa/payments: compact
data:
  application.properties: |
    {{- include "rensa.wallet.properties" . | trim | nindent 4 }}
{{- end }}
