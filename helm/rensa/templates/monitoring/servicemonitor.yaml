{{- if and .Values.monitoring.serviceMonitor.enabled (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1") }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "rensa.fullname" . }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "above" .Values.monitoring.serviceMonitor.labels) | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $) | nindent 6 }}
  endpoints:
    # Of the nodes' services only the headless one has this port, so no pod is read twice.
    - port: management
      path: /q/metrics
      interval: {{ .Values.monitoring.serviceMonitor.interval }}
      relabelings:
        # Alerts and dashboards distinguish networks by this label.
        - targetLabel: rensa
          replacement: {{ include "rensa.fullname" . }}
{{- end }}
