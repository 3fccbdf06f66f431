{{- $ports := dict "explorer" 8070 "wallet" 8090 "node" 8080 }}
{{- if .Values.ingress.enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "rensa.fullname" . }}
  labels:
    {{- include "rensa.labels" (dict "root" $) | nindent 4 }}
  annotations:
    {{- /* ingress-nginx refuses more than 1 MB by default. Without buffering, each service applies its own limits. */}}
    {{- $annotations := dict "nginx.ingress.kubernetes.io/proxy-body-size" "4g" "nginx.ingress.kubernetes.io/proxy-request-buffering" "off" }}
    {{- range $key, $value := .Values.ingress.annotations }}{{ $_ := set $annotations $key $value }}{{ end }}
    {{- toYaml $annotations | nindent 4 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - secretName: {{ . }}
      hosts:
        {{- range $component, $host := $.Values.ingress.hosts }}
        {{- if $host }}
        - {{ $host }}
        {{- end }}
        {{- end }}
  {{- end }}
  rules:
    {{- range $component, $host := .Values.ingress.hosts }}
    {{- if $host }}
    - host: {{ $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "rensa.fullname" $ }}-{{ $component }}
                port:
                  name: http
    {{- end }}
    {{- end }}
{{- end }}
{{- if .Values.httpRoute.enabled }}
{{- range $component, $host := .Values.httpRoute.hosts }}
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
      {{- with dig "requestTimeout" "0s" $.Values.httpRoute }}
      timeouts:
        request: {{ . }}
      {{- end }}
{{- end }}
{{- end }}
{{- end }}
