{{- /* One oauth2-proxy for the wallet's page, and one for the explorer. */}}
{{- $hosts := include "rensa.signIn.hosts" . | fromJson }}
{{- $config := .Files.Get "files/oauth2-proxy.cfg" }}
{{- if $hosts }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "rensa.fullname" . }}-sign-in
  labels:
    {{- include "rensa.labels" (dict "root" $) | nindent 4 }}
data:
  oauth2-proxy.cfg: |
    {{- $config | trim | nindent 4 }}
{{- end }}
{{- range $service, $host := $hosts }}
{{- $signIn := $.Values.signIn }}
{{- $proxy := dict "root" $ "component" (printf "%s-sign-in" $service) }}
{{- $name := printf "%s-%s" (include "rensa.fullname" $) $proxy.component }}
{{- $serviceValues := index $.Values $service }}
{{- $authorities := dict }}
{{- with $signIn.authoritySecret }}{{ $_ := set $authorities "provider" . }}{{ end }}
{{- with include "rensa.tlsSecret" $serviceValues }}{{ $_ := set $authorities "service" . }}{{ end }}
{{- $scheme := include "rensa.signIn.scheme" $ }}
{{- $afterSignOut := list (urlParse $signIn.signOutUrl).host (include "rensa.signIn.otherHost" (dict "root" $ "component" $service)) }}
{{- $variables := dict
  (printf "%s_ADDRESS" (upper $scheme)) ":4180"
  "OIDC_ISSUER_URL" $signIn.issuer
  "CLIENT_ID" $signIn.clientId
  "WHITELIST_DOMAINS" (compact $afterSignOut | join ",")
  "REDIRECT_URL" (printf "https://%s/oauth2/callback" $host)
  "OIDC_GROUPS_CLAIM" $signIn.rolesClaim
  "ALLOWED_GROUPS" (get ($signIn.groups | default dict) $service | required (printf "signIn.groups.%s is empty, which would admit everybody: name a role." $service) | join ",")
  "UPSTREAMS" (printf "%s://%s-%s:%d" (include "rensa.scheme" $serviceValues) (include "rensa.fullname" $) $service (eq $service "wallet" | ternary 8090 8070))
  "API_ROUTES" (eq $service "wallet" | ternary "^/[^?q]" "^/(api|assets|webjars|_static)/") }}
{{- if $signIn.tlsSecret }}
{{- $_ := set $variables "TLS_CERT_FILE" "/etc/rensa/tls/tls.crt" }}
{{- $_ := set $variables "TLS_KEY_FILE" "/etc/rensa/tls/tls.key" }}
{{- end }}
{{- range $signIn.extraEnv }}
{{- if hasKey $variables (trimPrefix "OAUTH2_PROXY_" .name) }}
{{- fail (printf "%s in signIn.extraEnv is already set: remove it, and use the chart's own value." .name) }}
{{- end }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" $proxy | nindent 4 }}
spec:
  replicas: {{ $signIn.replicas }}
  selector:
    matchLabels:
      {{- include "rensa.selector" $proxy | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "rensa.podLabels" $proxy | nindent 8 }}
      annotations:
        checksum/config: {{ sha256sum $config }}
    spec:
      {{- /* A proxy may run wherever its service may. */}}
      {{- include "rensa.podBase" (dict "root" $ "values" (pick $serviceValues "priorityClassName" "nodeSelector" "tolerations")) | nindent 6 }}
      {{- include "rensa.spread" (dict "root" $ "component" $proxy.component "values" $signIn) | nindent 6 }}
      containers:
        - name: oauth2-proxy
          image: {{ $signIn.proxyImage }}
          args: [--config=/etc/rensa/config/oauth2-proxy.cfg]
          securityContext:
            {{- include "rensa.containerSecurity" $ | nindent 12 }}
          ports:
            - name: http
              containerPort: 4180
          env:
            {{- range $variable, $value := $variables }}
            - name: OAUTH2_PROXY_{{ $variable }}
              value: {{ quote $value }}
            {{- end }}
            {{- range $variable, $key := dict "CLIENT_SECRET" "client-secret" "COOKIE_SECRET" "cookie-secret" }}
            - name: OAUTH2_PROXY_{{ $variable }}
              valueFrom:
                secretKeyRef:
                  name: {{ $signIn.existingSecret }}
                  key: {{ $key }}
            {{- end }}
            {{- if $authorities }}
            # The proxy trusts these beside the public authorities.
            - name: SSL_CERT_DIR
              value: /etc/rensa/authorities
            {{- end }}
            {{- with $signIn.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          readinessProbe:
            httpGet:
              path: /ready
              port: http
              scheme: {{ upper $scheme }}
            periodSeconds: 2
          livenessProbe:
            httpGet:
              path: /ping
              port: http
              scheme: {{ upper $scheme }}
            failureThreshold: 6
          {{- include "rensa.drain" $ | nindent 10 }}
          resources:
            {{- toYaml $signIn.resources | nindent 12 }}
          volumeMounts:
            - name: config
              mountPath: /etc/rensa/config
              readOnly: true
            {{- if $authorities }}
            - name: authorities
              mountPath: /etc/rensa/authorities
              readOnly: true
            {{- end }}
            {{- if $signIn.tlsSecret }}
            - name: tls
              mountPath: /etc/rensa/tls
              readOnly: true
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ include "rensa.fullname" $ }}-sign-in
        {{- with $signIn.tlsSecret }}
        - name: tls
          secret:
            secretName: {{ . }}
            defaultMode: 0440
        {{- end }}
        {{- with $authorities }}
        - name: authorities
          projected:
            sources:
              {{- range $of, $secret := . }}
              - secret:
                  name: {{ $secret }}
                  items:
                    - {key: ca.crt, path: {{ $of }}.crt}
              {{- end }}
        {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" $proxy | nindent 4 }}
spec:
  selector:
    {{- include "rensa.selector" $proxy | nindent 4 }}
  ports:
    - name: http
      port: 4180
      targetPort: http
      appProtocol: {{ $scheme }}
{{- end }}
