{{- /*
Refuses what an upgrade from an older chart brings along. Renders nothing. Helm renders the deepest folder first, so this message
comes before the errors of templates that miss a value.
*/ -}}
{{- $page := "See docs/operate/upgrades.md#upgrade-to-09." }}
{{- /* The defaults of the charts 0.4 to 0.8 have node.tls.required, and earlier ones lack signIn. */}}
{{- if or (not (kindIs "invalid" .Values.node.tls.required)) (not (.Values.signIn).proxyImage) }}
{{- fail (printf "These are the values of an older chart. Use --reset-then-reuse-values instead of --reuse-values. If you have set node.tls.required, delete it from your values or add --set node.tls.required=null, because every link uses TLS. %s" $page) }}
{{- end }}
{{- range list
  (list "node" "rensa.peer.tls.required" "Delete it, because every link uses TLS.")
  (list "node" "rensa.discovery.static-enabled" "Delete it. If it was false, also delete rensa.discovery.static.")
  (list "node" "rensa.discovery.dns.enabled" "Delete it. If it was false, set node.discovery.dns.enabled=false, and delete rensa.discovery.dns.names.")
  (list "node" "rensa.discovery.probe.enabled" "Delete it. If it was false, also delete node.discovery.probe.cidrs and rensa.discovery.probe.hosts.")
  (list "wallet" "rensa.wallet.shared-earnings" "Delete it, because earnings are always shared.")
  (list "wallet" "rensa.wallet.packing.enabled" "Delete it, because it had no effect.")
  (list "wallet" "rensa.wallet.packing.after" "Delete it, because it had no effect.")
  (list "wallet" "rensa.wallet.packing.max-delay" "Delete it, because it had no effect.") }}
{{- $given := include "rensa.override" (list $ (index . 0) (index . 1)) | fromJson }}
{{- if $given }}
{{- fail (printf "%s was removed in 0.9. %s %s" $given.where (last .) $page) }}
{{- end }}
{{- end }}
