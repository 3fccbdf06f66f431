{{- if include "rensa.tested" . }}
{{- $name := printf "%s-test" (include "rensa.fullname" .) }}
{{- $nodes := list }}
{{- range $i := until (int .Values.node.replicas) }}
{{- $nodes = append $nodes (printf "%s-node-%d.%s:8080" (include "rensa.fullname" $) $i (include "rensa.peersName" $)) }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "test") | nindent 4 }}
data:
  transfer-test.sh: |
    {{- .Files.Get "files/transfer-test.sh" | nindent 4 }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "test") | nindent 4 }}
  annotations:
    # Runs only for helm test.
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  {{- include "rensa.podBase" (dict "root" $ "values" .Values.wallet) | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: transfer
      # The wallet's image contains all that the script needs.
      image: {{ include "rensa.image" (dict "root" $ "image" .Values.wallet.image) }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      securityContext:
        {{- include "rensa.containerSecurity" . | nindent 8 }}
      command: [bash, /test/transfer-test.sh]
      env:
        - name: WALLET
          {{- /* The script cannot speak TLS. */}}
          value: {{ empty (include "rensa.tlsSecret" .Values.wallet) | ternary (printf "%s-wallet:8090" (include "rensa.fullname" .)) "" | quote }}
        - name: NODES
          value: {{ join " " $nodes }}
        - name: API_KEY
          valueFrom:
            secretKeyRef:
              name: {{ .Values.wallet.admin.existingSecret }}
              key: {{ .Values.wallet.admin.key }}
        {{- with .Values.node.admin.existingSecret }}
        - name: ADMIN_KEY
          valueFrom:
            secretKeyRef:
              name: {{ . }}
              key: {{ $.Values.node.admin.key }}
        {{- end }}
      resources:
        requests:
          cpu: 10m
          memory: 16Mi
        limits:
          memory: 64Mi
      volumeMounts:
        - name: test
          mountPath: /test
          readOnly: true
        - name: tmp
          mountPath: /tmp
  volumes:
    - name: test
      configMap:
        name: {{ $name }}
    # For here-documents of bash.
    - name: tmp
      emptyDir:
        sizeLimit: 16Mi
{{- end }}
{{- if and (include "rensa.tested" .) .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "rensa.fullname" . }}-test
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "test") | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $ "component" "test") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "rensa.nodesEgress" . | nindent 4 }}
    - to:
        {{- include "rensa.pods" (dict "root" $ "component" "wallet") | nindent 8 }}
      ports:
        - port: 8090
          protocol: TCP
    {{- include "rensa.dnsEgress" . | nindent 4 }}
{{- end }}
