{{- define "rensa.pods" -}}
- podSelector:
    matchLabels:
      {{- include "rensa.selector" . | nindent 6 }}
{{- end }}
{{- define "rensa.dnsEgress" -}}
# DNS. A policy sees the port of the DNS pods, which is not always 53: 8053 in Gardener, 1053 in vcluster, 5353 in OpenShift.
- to:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          k8s-app: kube-dns
# Not every cluster labels these pods, or has its DNS in pods. Long responses need TCP.
- ports:
    {{- range $port := list 53 1053 5353 8053 }}
    - port: {{ $port }}
      protocol: UDP
    - port: {{ $port }}
      protocol: TCP
    {{- end }}
{{- end }}
{{- define "rensa.monitoringIngress" -}}
{{- with .Values.networkPolicy.monitoring }}
- from:
    {{- toYaml . | nindent 4 }}
  ports:
    - port: management
      protocol: TCP
{{- end }}
{{- end }}
{{- /* A Service may forward the port in the address to another one, so both are open. Takes .Values.wallet.postgresql. */}}
{{- define "rensa.postgresqlEgress" -}}
{{- $ports := list (int .port) }}
{{- range regexFind "//[^/?]*" .url | splitList "," }}
{{- with regexFind ":[0-9]+$" . }}{{ $ports = append $ports (trimPrefix ":" . | atoi) }}{{ end }}
{{- end -}}
# To any address, because the chart does not know the database's.
- ports:
    {{- range uniq $ports }}
    - port: {{ . }}
      protocol: TCP
    {{- end }}
{{- end }}
{{- define "rensa.nodesEgress" -}}
- to:
    {{- include "rensa.pods" (dict "root" . "component" "node") | nindent 4 }}
  ports:
    - port: 8080
      protocol: TCP
    {{- if include "rensa.nodeApiSecret" . }}
    - port: 8443
      protocol: TCP
    {{- end }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "rensa.fullname" . }}-node
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $ "component" "node") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    # Only nodes are peers.
    - from:
        {{- include "rensa.pods" (dict "root" $ "component" "node") | nindent 8 }}
        {{- with .Values.networkPolicy.outsidePeers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - port: peer
          protocol: TCP
    {{- if and (include "rensa.memberAddress" .) (not .Values.networkPolicy.outsidePeers) }}
    # Members may call from any address. The node checks their keys.
    - ports:
        - port: peer
          protocol: TCP
    {{- end }}
    - from:
        {{- include "rensa.pods" (dict "root" $ "component" "wallet") | nindent 8 }}
        {{- include "rensa.pods" (dict "root" $ "component" "explorer") | nindent 8 }}
        {{- if include "rensa.tested" . }}
        {{- include "rensa.pods" (dict "root" $ "component" "test") | nindent 8 }}
        {{- end }}
        {{- if include "rensa.backupClaim" . }}
        {{- include "rensa.pods" (dict "root" $ "component" "backup") | nindent 8 }}
        {{- end }}
        {{- with .Values.networkPolicy.nodeClients }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - port: http
          protocol: TCP
        {{- if include "rensa.nodeApiSecret" . }}
        - port: https
          protocol: TCP
        {{- end }}
    {{- include "rensa.monitoringIngress" . | nindent 4 }}
  egress:
    - to:
        {{- include "rensa.pods" (dict "root" $ "component" "node") | nindent 8 }}
      ports:
        - port: 7400
          protocol: TCP
    {{- with .Values.networkPolicy.outsidePeers }}
    # Nodes outside may use any port.
    - to:
        {{- toYaml . | nindent 8 }}
    {{- end }}
    {{- if and (include "rensa.memberName" .) (not .Values.networkPolicy.outsidePeers) }}
    # To any address, because a policy cannot name hosts. A member in the same cluster is always at port 7400.
    - ports:
        {{- range prepend (include "rensa.members" . | fromJson).ports "7400" | uniq }}
        - port: {{ . }}
          protocol: TCP
        {{- end }}
    {{- end }}
    {{- include "rensa.dnsEgress" . | nindent 4 }}
{{- range $component, $port := dict "explorer" 8070 "wallet" 8090 }}
{{- if (index $.Values $component).enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "rensa.fullname" $ }}-{{ $component }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" $component) | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $ "component" $component) | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- $clients := index $.Values.networkPolicy (printf "%sClients" $component) }}
  {{- $tested := and (include "rensa.tested" $) (eq $component "wallet") }}
  {{- $signIn := include "rensa.signIn.host" (dict "root" $ "component" $component) }}
  {{- $proxy := dict "root" $ "component" (printf "%s-sign-in" $component) }}
  {{- if or $clients $tested $signIn $.Values.networkPolicy.monitoring }}
  ingress:
    {{- if or $clients $tested $signIn }}
    - from:
        {{- if $tested }}
        {{- include "rensa.pods" (dict "root" $ "component" "test") | nindent 8 }}
        {{- end }}
        {{- if $signIn }}
        {{- include "rensa.pods" $proxy | nindent 8 }}
        {{- end }}
        {{- with $clients }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - port: http
          protocol: TCP
    {{- end }}
    {{- include "rensa.monitoringIngress" $ | nindent 4 }}
  {{- end }}
  egress:
    {{- include "rensa.nodesEgress" $ | nindent 4 }}
    {{- $postgresql := (index $.Values $component).postgresql }}
    {{- if $postgresql.enabled }}
    {{- include "rensa.postgresqlEgress" $postgresql | nindent 4 }}
    {{- end }}
    {{- if eq $component "wallet" }}
    {{- with $.Values.networkPolicy.walletEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- if $signIn }}
    {{- include "rensa.signIn.providerEgress" $ | nindent 4 }}
    {{- end }}
    {{- end }}
    {{- include "rensa.dnsEgress" $ | nindent 4 }}
{{- if $signIn }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "rensa.fullname" $ }}-{{ $proxy.component }}
  labels:
    {{- include "rensa.labels" $proxy | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "rensa.selector" $proxy | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    # From any address, because the proxy forwards nothing without a session.
    - ports:
        - port: http
          protocol: TCP
  egress:
    - to:
        {{- include "rensa.pods" (dict "root" $ "component" $component) | nindent 8 }}
      ports:
        - port: {{ $port }}
          protocol: TCP
    {{- include "rensa.signIn.providerEgress" $ | nindent 4 }}
    {{- include "rensa.dnsEgress" $ | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
