{{/* The Secret with the certificate of a wallet or an explorer. Takes its values. */}}
{{- define "rensa.tlsSecret" -}}
{{- .tls.existingSecret | default "" }}
{{- end }}

{{- define "rensa.scheme" -}}
{{- empty (include "rensa.tlsSecret" .) | ternary "http" "https" }}
{{- end }}

{{/* TLS takes over the usual port, so Services and NetworkPolicies stay the same. Takes (dict "set" … "values" .Values.wallet). */}}
{{- define "rensa.tlsSettings" -}}
{{- if include "rensa.tlsSecret" .values }}
{{- $_ := set .set "quarkus.http.ssl-port" (get .set "quarkus.http.port") }}
{{- $_ := set .set "quarkus.http.insecure-requests" "disabled" }}
{{- include "rensa.serverCertificate" (dict "set" .set "folder" "/etc/rensa/tls") }}
{{- end }}
{{- end }}

{{/* Takes (dict "set" … "folder" the mounted Secret). */}}
{{- define "rensa.serverCertificate" -}}
{{- $_ := set .set "quarkus.http.tls-configuration-name" "server" }}
{{- $_ := set .set "quarkus.tls.server.key-store.pem.0.cert" (printf "%s/tls.crt" .folder) }}
{{- $_ := set .set "quarkus.tls.server.key-store.pem.0.key" (printf "%s/tls.key" .folder) }}
{{- /* The services follow certificates themselves. Revocation lists need this. */}}
{{- $_ := set .set "quarkus.tls.server.reload-period" "1h" }}
{{- end }}

{{/* The Secret with the certificate of the nodes' API. TLS gets a second port, so it can be switched on without a pause. */}}
{{- define "rensa.nodeApiSecret" -}}
{{- .Values.node.apiTls.existingSecret | default "" }}
{{- end }}

{{/* Takes (dict "root" $ "component" …). */}}
{{- define "rensa.apiScheme" -}}
{{- $secret := eq .component "node" | ternary (include "rensa.nodeApiSecret" .root) (include "rensa.tlsSecret" (index .root.Values .component)) }}
{{- empty $secret | ternary "http" "https" }}
{{- end }}

{{/*
Where a wallet or an explorer finds the nodes. A certificate cannot name the addresses of pods, so TLS needs each pod's name.
Takes (dict "root" $ "set" … "component" "wallet").
*/}}
{{- define "rensa.nodeSources" -}}
{{- $peers := include "rensa.peersName" .root }}
{{- if include "rensa.nodeApiSecret" .root }}
{{- $urls := list }}
{{- range $pod := until (int .root.Values.node.replicas) }}
{{- $urls = append $urls (printf "https://%s-node-%d.%s.%s.svc:8443" (include "rensa.fullname" $.root) $pod $peers $.root.Release.Namespace) }}
{{- end }}
{{- $_ := set .set (printf "rensa.%s.nodes" .component) (join "," $urls) }}
{{- $_ := set .set "quarkus.tls.nodes.trust-store.pem.certs" "/etc/rensa/nodes/ca.crt" }}
{{- else }}
{{- $_ := set .set (printf "rensa.%s.dns-names" .component) (printf "%s:8080" $peers) }}
{{- end }}
{{- end }}

{{- define "rensa.nodeAuthorityMount" -}}
- name: rensa-nodes
  mountPath: /etc/rensa/nodes
  readOnly: true
{{- end }}

{{/* Clients get the authority, and not the nodes' key. */}}
{{- define "rensa.nodeAuthorityVolume" -}}
- name: rensa-nodes
  secret:
    secretName: {{ include "rensa.nodeApiSecret" . }}
    defaultMode: 0440
    items:
      - {key: ca.crt, path: ca.crt}
{{- end }}
