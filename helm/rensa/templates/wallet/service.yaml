{{- if .Values.wallet.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "rensa.fullname" . }}-wallet
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "wallet") | nindent 4 }}
  {{- with .Values.wallet.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.wallet.service.type }}
  selector:
    {{- include "rensa.selector" (dict "root" $ "component" "wallet") | nindent 4 }}
  ports:
    - name: http
      port: 8090
      targetPort: http
      appProtocol: {{ include "rensa.scheme" .Values.wallet }}
    - name: management
      port: 9000
      targetPort: management
      appProtocol: http
{{- end }}
