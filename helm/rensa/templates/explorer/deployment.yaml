{{- if .Values.explorer.enabled }}
{{- $name := printf "%s-explorer" (include "rensa.fullname" .) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "explorer") | nindent 4 }}
spec:
  replicas: {{ .Values.explorer.replicas }}
  # Longer than the startup probe. Helm would otherwise report a failure while a pod still migrates.
  progressDeadlineSeconds: 4200
  strategy:
    {{- include "rensa.strategy" .Values.explorer | nindent 4 }}
  selector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $ "component" "explorer") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "rensa.podLabels" (dict "root" $ "component" "explorer" "below" .Values.explorer.podLabels) | nindent 8 }}
      annotations:
        checksum/config: {{ include "rensa.explorer.properties" . | sha256sum }}
        {{- with .Values.explorer.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "rensa.podBase" (dict "root" $ "values" .Values.explorer) | nindent 6 }}
      {{- include "rensa.spread" (dict "root" $ "component" "explorer" "values" .Values.explorer) | nindent 6 }}
      # Enough time to drain the pod and to finish running requests.
      terminationGracePeriodSeconds: 30
      containers:
        - name: explorer
          image: {{ include "rensa.image" (dict "root" $ "image" .Values.explorer.image) }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext:
            {{- include "rensa.containerSecurity" . | nindent 12 }}
          ports:
            - name: http
              containerPort: 8070
            - name: management
              containerPort: 9000
          env:
            {{- with .Values.explorer.admin.existingSecret }}
            - name: RENSA_EXPLORER_ADMIN_KEY
              valueFrom:
                secretKeyRef:
                  name: {{ . }}
                  key: {{ $.Values.explorer.admin.key }}
            {{- end }}
            {{- if .Values.lab.enabled }}
            - name: RENSA_EXPLORER_LAB_NODE_ADMIN_KEY
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.node.admin.existingSecret }}
                  key: {{ .Values.node.admin.key }}
            {{- end }}
            {{- include "rensa.postgresqlEnv" (dict "component" "explorer" "values" .Values.explorer) | nindent 12 }}
            {{- include "rensa.seedEnv" (dict "root" $ "component" "explorer") | nindent 12 }}
            {{- include "rensa.trustedBlockEnv" (dict "root" $ "component" "explorer") | nindent 12 }}
            {{- include "rensa.factEnv" (list . "explorer" "rensa.explorer.trusted-block") | nindent 12 }}
            {{- include "rensa.env" .Values.explorer | nindent 12 }}
          {{- with .Values.explorer.extraEnvFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- include "rensa.probes" (dict "minutes" 60 "reason" "Long enough to migrate a large database, which an end would begin again.") | nindent 10 }}
          {{- /* With SQLite no other pod can take the clients, and the successor waits for this one. */}}
          {{- if .Values.explorer.postgresql.enabled }}
          {{- include "rensa.drain" . | nindent 10 }}
          {{- end }}
          resources:
            {{- toYaml .Values.explorer.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/rensa
            - name: config
              mountPath: /etc/rensa/config
              readOnly: true
            {{- if include "rensa.tlsSecret" .Values.explorer }}
            - name: rensa-tls
              mountPath: /etc/rensa/tls
              readOnly: true
            {{- end }}
            {{- if include "rensa.nodeApiSecret" . }}
            {{- include "rensa.nodeAuthorityMount" . | nindent 12 }}
            {{- end }}
            - name: tmp
              mountPath: /tmp
            {{- with .Values.explorer.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ $name }}
        - name: data
          {{- if .Values.explorer.postgresql.enabled }}
          emptyDir:
            sizeLimit: 64Mi
          {{- else if .Values.explorer.persistence.enabled }}
          persistentVolumeClaim:
            claimName: {{ default $name .Values.explorer.persistence.existingClaim }}
          {{- else }}
          emptyDir:
            sizeLimit: {{ include "rensa.size" (list . "explorer") }}
          {{- end }}
        {{- with include "rensa.tlsSecret" .Values.explorer }}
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
        {{- with .Values.explorer.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
