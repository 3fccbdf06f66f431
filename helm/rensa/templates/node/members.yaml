{{- if or (include "rensa.memberName" .) (include "rensa.memberAddress" .) (include "rensa.memberList" .) }}
{{- include "rensa.checkMembers" . }}
# The pods have no checksum of it, because nodes reload the list.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "rensa.fullname" . }}-members
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
data:
  members.txt: {{ include "rensa.memberList" . | toJson }}
{{- end }}
{{- if include "rensa.memberAddress" . }}
{{- $type := .Values.members.service.type }}
---
# For the other members. It leads to the first pod even if that is not ready, because it needs them to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "rensa.fullname" . }}-member
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
  {{- with .Values.members.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $type }}
  {{- if ne $type "ClusterIP" }}
  # The NetworkPolicy and the node's limits per address need the callers' own addresses.
  externalTrafficPolicy: Local
  {{- end }}
  publishNotReadyAddresses: true
  selector:
    {{- include "rensa.selector" (dict "root" $ "component" "node") | nindent 4 }}
    apps.kubernetes.io/pod-index: "0"
  ports:
    - name: peer
      port: {{ include "rensa.ownMemberPort" . }}
      {{- if eq $type "NodePort" }}
      nodePort: {{ include "rensa.ownMemberPort" . }}
      {{- end }}
      targetPort: peer
      appProtocol: tcp
{{- end }}
