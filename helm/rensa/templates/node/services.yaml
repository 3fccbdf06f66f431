# For peers and Prometheus. It includes pods that are not ready, because nodes must find each other before they are ready, and
# Prometheus must read nodes that catch up.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "rensa.peersName" . }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "rensa.selector" (dict "root" $ "component" "node") | nindent 4 }}
  ports:
    - name: peer
      port: 7400
      targetPort: peer
      appProtocol: tcp
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
    - name: management
      port: 9000
      targetPort: management
      appProtocol: http
---
# A fixed address of the first node. Pods meet there while DNS caches still hold old pod addresses, or none.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "rensa.seedName" . }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "rensa.selector" (dict "root" $ "component" "node") | nindent 4 }}
    apps.kubernetes.io/pod-index: "0"
  ports:
    - name: peer
      port: 7400
      targetPort: peer
      appProtocol: tcp
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
---
# For clients. It includes only nodes that have caught up.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "rensa.fullname" . }}-node
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
  {{- with .Values.node.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.node.service.type }}
  selector:
    {{- include "rensa.selector" (dict "root" $ "component" "node") | nindent 4 }}
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
    {{- if include "rensa.nodeApiSecret" . }}
    - name: https
      port: 8443
      targetPort: https
      appProtocol: https
    {{- end }}
