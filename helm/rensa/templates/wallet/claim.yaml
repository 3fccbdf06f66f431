{{- if and .Values.wallet.enabled (not .Values.wallet.persistence.existingClaim) }}
{{- /* The claim contains keys. */}}
{{ include "rensa.serviceClaim" (dict "root" $ "component" "wallet" "isKept" true) }}
{{- end }}
