{{- if and .Values.explorer.enabled .Values.explorer.persistence.enabled (not .Values.explorer.persistence.existingClaim) }}
{{- /* The index may have blocks that the nodes have pruned. */}}
{{ include "rensa.serviceClaim" (dict "root" $ "component" "explorer" "isKept" (include "rensa.window" .)) }}
{{- end }}
