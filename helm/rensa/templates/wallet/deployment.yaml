{{- if .Values.wallet.enabled }}
{{- $name := printf "%s-wallet" (include "rensa.fullname" .) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "wallet") | nindent 4 }}
spec:
  replicas: {{ .Values.wallet.replicas }}
  # Longer than the startup probe. Helm would otherwise report a failure while a pod still migrates.
  progressDeadlineSeconds: 4200
  strategy:
    {{- include "rensa.strategy" .Values.wallet | nindent 4 }}
  selector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $ "component" "wallet") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- with .Values.wallet.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- include "rensa.labels" (dict "root" $ "component" "wallet") | nindent 8 }}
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
          image: {{ include "rensa.image" (dict "root" $ "image" .Values.wallet.image) }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext:
            {{- include "rensa.containerSecurity" . | nindent 12 }}
          ports:
            - name: http
              containerPort: 8090
            - name: management
              containerPort: 9000
          env:
            {{- with .Values.wallet.admin.existingSecret }}
            - name: RENSA_WALLET_ACCESS_ADMIN_KEY
              valueFrom:
                secretKeyRef:
                  name: {{ . }}
                  key: {{ $.Values.wallet.admin.key }}
            {{- end }}
            {{- include "rensa.postgresqlEnv" (dict "component" "wallet" "values" .Values.wallet) | nindent 12 }}
            {{- include "rensa.seedEnv" (dict "root" $ "component" "wallet" "values" .Values.wallet) | nindent 12 }}
            {{- include "rensa.env" .Values.wallet | nindent 12 }}
          {{- with .Values.wallet.extraEnvFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- include "rensa.probes" (dict "minutes" 60 "reason" "Long enough to migrate a large database, which an end would begin again.") | nindent 10 }}
          {{- /* With SQLite no other pod can take the clients, and the successor waits for this one. */}}
          {{- if .Values.wallet.postgresql.enabled }}
          {{- include "rensa.drain" . | nindent 10 }}
          {{- end }}
          resources:
            {{- toYaml .Values.wallet.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/rensa
            - name: config
              mountPath: /etc/rensa/config
              readOnly: true
            {{- if .Values.wallet.masterSecret.existingSecret }}
            - name: secret
              mountPath: /etc/rensa/secret
              readOnly: true
            {{- end }}
            {{- if include "rensa.tlsSecret" .Values.wallet }}
            - name: rensa-tls
              mountPath: /etc/rensa/tls
              readOnly: true
            {{- end }}
            {{- if include "rensa.nodeApiSecret" . }}
            {{- include "rensa.nodeAuthorityMount" . | nindent 12 }}
            {{- end }}
            - name: tmp
              mountPath: /tmp
            {{- with .Values.wallet.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ $name }}
        - name: data
          {{- if .Values.wallet.postgresql.enabled }}
          emptyDir:
            sizeLimit: 64Mi
          {{- else }}
          persistentVolumeClaim:
            claimName: {{ default $name .Values.wallet.persistence.existingClaim }}
          {{- end }}
        {{- with .Values.wallet.masterSecret.existingSecret }}
        - name: secret
          secret:
            secretName: {{ . }}
            defaultMode: 0440
            items:
              - key: {{ $.Values.wallet.masterSecret.key }}
                path: master-secret
        {{- end }}
        {{- with include "rensa.tlsSecret" .Values.wallet }}
        - name: rensa-tls
          secret:
            secretName: {{ . }}
            defaultMode: 0440
        {{- end }}
        {{- if include "rensa.nodeApiSecret" . }}
        {{- include "rensa.nodeAuthorityVolume" . | nindent 8 }}
        {{- end }}
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
        {{- with .Values.wallet.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
