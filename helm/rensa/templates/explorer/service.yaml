{{- if .Values.explorer.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "rensa.fullname" . }}-explorer
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "explorer") | nindent 4 }}
  {{- with .Values.explorer.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.explorer.service.type }}
  selector:
    {{- include "rensa.selector" (dict "root" $ "component" "explorer") | nindent 4 }}
  ports:
    - name: http
      port: 8070
      targetPort: http
      appProtocol: {{ include "rensa.scheme" .Values.explorer }}
    - name: management
      port: 9000
      targetPort: management
      appProtocol: http
{{- end }}
