{{/* The ConfigMap that a rollback leaves. Each network has its own, so a new genesis can begin in the same namespace. */}}
{{- define "rensa.rolledBackName" -}}
{{- $network := .Values.genesis.networkHash | default (include "rensa.validatorsSecret" .) }}
{{- include "rensa.fullname" . }}-rolled-back-{{ sha256sum $network | trunc 8 }}
{{- end }}

{{/* The user's own value of rensa.new-network, or nothing. */}}
{{- define "rensa.givenNewNetwork" -}}
{{- get (include "rensa.override" (list . "node" "rensa.new-network") | fromJson) "value" }}
{{- end }}

{{/*
Tells validators without blocks whether they may begin a ledger. The pod has no copy of the values, so a change restarts none.
The user's false replaces both variables. The user's true does not, because it would hide a reinstallation.
*/}}
{{- define "rensa.newNetworkEnv" -}}
{{- if ne (include "rensa.givenNewNetwork" .) "false" -}}
- name: RENSA_NEW_NETWORK
  valueFrom:
    configMapKeyRef:
      name: {{ include "rensa.fullname" . }}-installation
      key: new-network
      optional: true
# A setting for the active profile overrides the variable above.
- name: {{ include "rensa.profileVariable" (list . "node" "rensa.new-network") }}
  valueFrom:
    configMapKeyRef:
      name: {{ include "rensa.rolledBackName" . }}
      key: new-network
      optional: true
{{- end }}
{{- end }}
