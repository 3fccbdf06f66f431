{{- define "rensa.node.properties" -}}
{{- $set := dict
  "quarkus.http.host" "0.0.0.0"
  "quarkus.http.port" 8080
  "quarkus.management.host" "0.0.0.0"
  "quarkus.management.port" 9000
  "rensa.data-dir" "/var/lib/rensa"
  "rensa.peer.host" "0.0.0.0"
  "rensa.peer.port" 7400
  "rensa.mining.enabled" .Values.node.mining.enabled
  "rensa.mining.mode" .Values.node.mining.mode
  "rensa.mining.max-hashes-per-second" .Values.node.mining.maxHashesPerSecond
  "rensa.production" .Values.production }}
{{- if .Values.lab.enabled }}{{ $_ := set $set "rensa.lab.enabled" true }}{{ end }}
{{- with .Values.node.mining.address }}{{ $_ := set $set "rensa.mining.address" . }}{{ end }}
{{- with .Values.node.allowedKeys }}{{ $_ := set $set "rensa.peer.allowed-keys" (join "," .) }}{{ end }}
{{- if include "rensa.genesisConfigMap" . }}{{ $_ := set $set "rensa.genesis-file" (include "rensa.genesisFile" .) }}{{ end }}
{{- with .Values.genesis.networkHash }}{{ $_ := set $set "rensa.network-hash" . }}{{ end }}
{{- with include "rensa.armRules" . }}{{ $_ := set $set "rensa.arm-rules" . }}{{ end }}
{{- if .Values.node.tls.existingSecret }}
{{- $_ := set $set "rensa.peer.tls.certificate" "/etc/rensa/tls/tls.crt" }}
{{- $_ := set $set "rensa.peer.tls.key" "/etc/rensa/tls/tls.key" }}
{{- $_ := set $set "rensa.peer.tls.trust" "/etc/rensa/tls/ca.crt" }}
{{- $_ := set $set "rensa.peer.tls.mutual" .Values.node.tls.mutual }}
{{- end }}
{{- if include "rensa.nodeApiSecret" . }}
{{- $_ := set $set "quarkus.http.ssl-port" 8443 }}
{{- include "rensa.serverCertificate" (dict "set" $set "folder" "/etc/rensa/api-tls") }}
{{- end }}
{{- include "rensa.memberSettings" (dict "root" . "set" $set) }}
{{- include "rensa.discoverySettings" (dict "root" . "set" $set) }}
{{- include "rensa.historySettings" (dict "root" . "set" $set) }}
{{- include "rensa.logSettings" (dict "root" . "set" $set) }}
{{- include "rensa.properties" (dict "root" . "component" "node" "set" $set) }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "rensa.fullname" . }}-node
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
data:
  application.properties: |
    {{- include "rensa.node.properties" . | trim | nindent 4 }}
