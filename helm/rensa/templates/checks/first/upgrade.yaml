{{- /*
Refuses missing sections, and what an upgrade from an older chart brings along. Renders nothing. Helm renders the deepest folder
first, so these messages come before the errors of templates that miss a value.
*/ -}}
{{- $page := "See docs/operate/upgrades.md#upgrade-to-09." }}
{{- /* The defaults of the charts 0.4 to 0.8 have node.tls.required, and earlier ones lack sections. */}}
{{- if not (kindIs "invalid" ((.Values.node).tls).required) }}
{{- fail (printf "These are the values of an older chart. Use --reset-then-reuse-values instead of --reuse-values. If you have set node.tls.required, delete it from your values or add --set node.tls.required=null, because every link uses TLS. %s" $page) }}
{{- end }}
{{- range $path := list
  "allowUnsafe" "lab" "genesis" "members" "members.service" "image" "security" "serviceAccount" "node" "node.image"
  "node.discovery" "node.discovery.dns" "node.discovery.probe" "node.history" "node.sync" "node.mining" "node.admin" "node.tls"
  "node.apiTls" "node.validators" "node.persistence" "node.service" "wallet" "wallet.image" "wallet.tls" "wallet.admin"
  "wallet.backup" "wallet.masterSecret" "wallet.postgresql" "wallet.persistence" "wallet.service" "explorer" "explorer.image"
  "explorer.tls" "explorer.admin" "explorer.postgresql" "explorer.persistence" "explorer.service" "backup" "networkPolicy"
  "ingress" "ingress.hosts" "httpRoute" "httpRoute.hosts" "signIn" "signIn.hosts" "monitoring" "monitoring.serviceMonitor"
  "monitoring.rules" "monitoring.dashboards" "tests" }}
{{- $section := $.Values }}
{{- range splitList "." $path }}{{ $section = index $section . }}{{ end }}
{{- if kindIs "invalid" $section }}
{{- fail (printf "The section %s is null or missing. Leave it out of your values to get its defaults. Do you upgrade from an older chart? Use --reset-then-reuse-values instead of --reuse-values. %s" $path $page) }}
{{- end }}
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
