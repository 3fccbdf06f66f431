{{- if .Values.wallet.enabled }}
{{- $name := printf "%s-wallet" (include "rensa.fullname" .) }}
{{- /* The conversion gets a week, because its time grows with the number of payments. */}}
{{- $startMinutes := empty .Values.wallet.convertPayments | ternary 60 10080 }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "wallet") | nindent 4 }}
spec:
  replicas: {{ .Values.wallet.replicas }}
  # Longer than the startup probe. Helm would otherwise report a failure while a pod still migrates.
  progressDeadlineSeconds: {{ add $startMinutes 10 | mul 60 }}
  strategy:
    {{- if .Values.wallet.convertPayments }}
    # The conversion shuts the old pods out, so they finish their requests before it begins.
    type: Recreate
    {{- else }}
    {{- include "rensa.strategy" .Values.wallet | nindent 4 }}
    {{- end }}
  selector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $ "component" "wallet") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "rensa.podLabels" (dict "root" $ "component" "wallet" "below" .Values.wallet.podLabels) | nindent 8 }}
      annotations:
        checksum/config: {{ include "rensa.wallet.properties" . | sha256sum }}
        {{- with .Values.wallet.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "rensa.podBase" (dict "root" $ "values" .Values.wallet) | nindent 6 }}
      {{- include "rensa.spread" (dict "root" $ "component" "wallet" "values" .Values.wallet) | nindent 6 }}
      # Enough time to drain the pod and to finish running requests.
      terminationGracePeriodSeconds: 30
      containers:
        - name: wallet
          {{- include "rensa.wallet.container" . | nindent 10 }}
          ports:
            - name: http
              containerPort: 8090
            - name: management
              containerPort: 9000
          {{- include "rensa.probes" (dict "minutes" $startMinutes "reason" "Long enough to migrate a large database, which an end would begin again.") | nindent 10 }}
          {{- /* With SQLite no other pod can take the clients, and the successor waits for this one. */}}
          {{- if .Values.wallet.postgresql.enabled }}
          {{- include "rensa.drain" . | nindent 10 }}
          {{- end }}
      {{- include "rensa.wallet.volumes" . | nindent 6 }}
{{- end }}
