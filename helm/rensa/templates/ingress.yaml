{{- $ports := dict "explorer" 8070 "wallet" 8090 "node" 8080 "explorer-sign-in" 4180 "wallet-sign-in" 4180 }}
{{- if .Values.ingress.enabled }}
{{- /* ingress-nginx has one protocol for all services of an Ingress, so those with TLS get their own. */}}
{{- $hostsByScheme := dict "http" dict "https" dict }}
{{- range $component, $host := include "rensa.routedHosts" (list . "ingress") | fromJson }}
{{- $scheme := include "rensa.signIn.scheme" $ }}
{{- if hasKey $.Values.ingress.hosts $component }}{{ $scheme = include "rensa.apiScheme" (dict "root" $ "component" $component) }}{{ end }}
{{- if $host }}{{ $_ := set (get $hostsByScheme $scheme) $component $host }}{{ end }}
{{- end }}
{{- range $scheme, $hosts := $hostsByScheme }}
{{- if $hosts }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "rensa.fullname" $ }}{{ if eq $scheme "https" }}-tls{{ end }}
  labels:
    {{- include "rensa.labels" (dict "root" $) | nindent 4 }}
  annotations:
    {{- /* ingress-nginx refuses more than 1 MB by default. Without buffering, each service applies its own limits. */}}
    {{- $annotations := dict "nginx.ingress.kubernetes.io/proxy-body-size" "4g" "nginx.ingress.kubernetes.io/proxy-request-buffering" "off" }}
    {{- /* A backup or a restore sends nothing until it ends, and the default is a minute. */}}
    {{- $_ := set $annotations "nginx.ingress.kubernetes.io/proxy-read-timeout" "600" }}
    {{- if eq $scheme "https" }}{{ $_ := set $annotations "nginx.ingress.kubernetes.io/backend-protocol" "HTTPS" }}{{ end }}
    {{- /* The cookies of a session exceed the default of 4 KB. */}}
    {{- if or (hasKey $hosts "wallet-sign-in") (hasKey $hosts "explorer-sign-in") }}
    {{- range list "proxy-buffer-size" "proxy-busy-buffers-size" }}{{ $_ := set $annotations (printf "nginx.ingress.kubernetes.io/%s" .) "32k" }}{{ end }}
    {{- end }}
    {{- range $key, $value := $.Values.ingress.annotations }}{{ $_ := set $annotations $key $value }}{{ end }}
    {{- toYaml $annotations | nindent 4 }}
spec:
  {{- with $.Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with $.Values.ingress.tlsSecret }}
  tls:
    - secretName: {{ . }}
      hosts:
        {{- range $hosts }}
        - {{ . }}
        {{- end }}
  {{- end }}
  rules:
    {{- range $component, $host := $hosts }}
    - host: {{ $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "rensa.fullname" $ }}-{{ $component }}
                port:
                  name: {{ eq $component "node" | ternary $scheme "http" }}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.httpRoute.enabled }}
{{- range $component, $host := include "rensa.routedHosts" (list . "httpRoute") | fromJson }}
{{- if $host }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "rensa.fullname" $ }}-{{ $component }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" $component) | nindent 4 }}
spec:
  parentRefs:
    {{- toYaml $.Values.httpRoute.parentRefs | nindent 4 }}
  hostnames:
    - {{ $host }}
  rules:
    - backendRefs:
        - name: {{ include "rensa.fullname" $ }}-{{ $component }}
          port: {{ index $ports $component }}
      {{- with $.Values.httpRoute.requestTimeout }}
      timeouts:
        request: {{ . }}
      {{- end }}
{{- end }}
{{- end }}
{{- end }}
