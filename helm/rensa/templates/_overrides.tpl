{{/*
The user's own value of a setting, for fromJson: {value, where}, or {} if there is none. As in the services, a system property wins
over a variable, and a variable over the file. The chart cannot read a Secret or a ConfigMap, so such a variable has valueFrom in
place of value. Takes (list $ "node" "rensa.sync.mode").
*/}}
{{- define "rensa.override" -}}
{{- $component := index . 1 }}
{{- $key := index . 2 }}
{{- $values := index (first .).Values $component }}
{{- $found := dict }}
{{- $inFile := index (default dict $values.config) $key }}
{{- if not (kindIs "invalid" $inFile) }}
{{- $found = dict "value" (toString $inFile | trim) "where" (printf "%s in %s.config" $key $component) }}
{{- end }}
{{- range $values.extraEnv }}
{{- if eq (regexReplaceAll "[.-]" (toString .name) "_" | upper) (regexReplaceAll "[.-]" $key "_" | upper) }}
{{- $found = empty .valueFrom | ternary (dict "value" (get . "value" | toString)) (pick . "valueFrom") }}
{{- $_ := set $found "where" (printf "%s in %s.extraEnv" .name $component) }}
{{- end }}
{{- end }}
{{- $option := printf "-D%s=" $key }}
{{- range regexSplit `\s+` (default "" $values.jvmOptions) -1 }}
{{- if hasPrefix $option . }}
{{- $found = dict "value" (trimPrefix $option .) "where" (printf "-D%s in %s.jvmOptions" $key $component) }}
{{- end }}
{{- end }}
{{- toJson $found }}
{{- end }}

{{/* Where the user gives a setting a value that is not empty. Takes the same. */}}
{{- define "rensa.overriddenAt" -}}
{{- with include "rensa.override" . | fromJson }}{{ if or .value .valueFrom }}{{ .where }}{{ end }}{{ end }}
{{- end }}

{{/* Refuses settings that would undo one of the chart's values. Takes (dict "root" $ "component" "node" "set" the chart's settings). */}}
{{- define "rensa.checkOverrides" -}}
{{- $ports := "the ports of the chart's Services, probes and NetworkPolicies" }}
{{- $tls := eq .component "node" | ternary "node.apiTls.existingSecret" (printf "%s.tls.existingSecret" .component) }}
{{- $origins := dict
  "quarkus.management.port" $ports
  "rensa.peer.port" $ports
  "quarkus.http.ssl-port" $tls
  "quarkus.http.insecure-requests" $tls
  "quarkus.http.tls-configuration-name" $tls
  "rensa.peer.tls.required" "node.tls.required"
  "rensa.discovery.probe.hosts" "node.discovery.probe.cidrs"
  "rensa.history.window" "node.history.window"
  "rensa.sync.mode" "node.sync.mode or node.history.keepAll"
  "rensa.explorer.window" "explorer.window"
  "rensa.wallet.postgresql.enabled" "wallet.postgresql.enabled"
  "rensa.explorer.postgresql.enabled" "explorer.postgresql.enabled" }}
{{- /* The user's own TLS settings may take over the usual port. */}}
{{- if not (include "rensa.overriddenAt" (list .root .component "quarkus.http.ssl-port")) }}
{{- $_ := set $origins "quarkus.http.port" $ports }}
{{- end }}
{{- range $key, $origin := $origins }}
{{- $override := include "rensa.override" (list $.root $.component $key) | fromJson }}
{{- if and (hasKey $.set $key) (hasKey $override "value") (ne (get $override "value") (get $.set $key | toString)) }}
{{- fail (printf "%s contradicts %s: remove it, because the chart already provides this setting." $override.where $origin) }}
{{- end }}
{{- end }}
{{- end }}
