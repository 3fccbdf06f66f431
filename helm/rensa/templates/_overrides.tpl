{{/* The name of a setting as a variable. The services run in the profile prod, so that prefix changes nothing. */}}
{{- define "rensa.variable" -}}
{{- . | replace "." "_" | replace "-" "_" | replace "%" "_" | upper | trimPrefix "_PROD_" }}
{{- end }}

{{/* Numbers of YAML are floating-point: as text 134217728 would be 1.34217728e+08. */}}
{{- define "rensa.settingText" -}}
{{- kindIs "float64" . | ternary (toJson .) (toString .) }}
{{- end }}

{{/*
The user's own settings, for fromJsonArray: [{variable, value, where}]. A later one wins: as in the services, a system property
over a variable, and a variable over the file. The chart does not read the source of a variable, so that has valueFrom in place of
value. Takes (list $ "node").
*/}}
{{- define "rensa.givenSettings" -}}
{{- $component := index . 1 }}
{{- $values := index (first .).Values $component }}
{{- $given := list }}
{{- range $key, $value := $values.config }}
{{- if not (kindIs "invalid" $value) }}
{{- $where := printf "%s in %s.config" $key $component }}
{{- $given = append $given (dict "variable" (include "rensa.variable" $key) "value" (include "rensa.settingText" $value | trim) "where" $where) }}
{{- end }}
{{- end }}
{{- $options := list (list "jvmOptions" (default "" $values.jvmOptions)) }}
{{- range $values.extraEnv }}
{{- $setting := empty .valueFrom | ternary (dict "value" (get . "value" | toString)) (pick . "valueFrom") }}
{{- $_ := set $setting "variable" (include "rensa.variable" (toString .name)) }}
{{- $given = append $given (set $setting "where" (printf "%s in %s.extraEnv" .name $component)) }}
{{- if has .name (list "JDK_JAVA_OPTIONS" "_JAVA_OPTIONS") }}{{ $options = append $options (list "extraEnv" (get $setting "value")) }}{{ end }}
{{- end }}
{{- range $source := $options }}
{{- range regexSplit `\s+` (last $source) -1 }}
{{- if and (hasPrefix "-D" .) (contains "=" .) }}
{{- $option := trimPrefix "-D" . | splitn "=" 2 }}
{{- $where := printf "-D%s in %s.%s" $option._0 $component (first $source) }}
{{- $given = append $given (dict "variable" (include "rensa.variable" $option._0) "value" $option._1 "where" $where) }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $given }}
{{- end }}

{{/* The one of them that decides a setting, for fromJson; {} if there is none. Takes (list $ "node" "rensa.sync.mode"). */}}
{{- define "rensa.override" -}}
{{- $variable := include "rensa.variable" (last .) }}
{{- $found := dict }}
{{- range include "rensa.givenSettings" . | fromJsonArray }}
{{- if eq .variable $variable }}{{ $found = omit . "variable" }}{{ end }}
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
  "quarkus.tls.server.key-store.pem.0.cert" $tls
  "quarkus.tls.server.key-store.pem.0.key" $tls
  "rensa.production" "production"
  "rensa.lab.enabled" "lab.enabled"
  "rensa.genesis-file" "genesis.document or genesis.existingConfigMap"
  "rensa.network-hash" "genesis.networkHash"
  "rensa.arm-rules" "node.validators.armRules"
  "rensa.mining.enabled" "node.mining.enabled"
  "rensa.mining.mode" "node.mining.mode"
  "rensa.mining.max-hashes-per-second" "node.mining.maxHashesPerSecond"
  "rensa.mining.address" "node.mining.address"
  "rensa.name" "members.name"
  "rensa.members-file" "members.list"
  "rensa.peer.allowed-keys" "node.allowedKeys"
  "rensa.peer.tls.certificate" "node.tls.existingSecret"
  "rensa.peer.tls.key" "node.tls.existingSecret"
  "rensa.peer.tls.mutual" "node.tls.mutual"
  "rensa.discovery.probe.hosts" "node.discovery.probe.cidrs"
  "rensa.history.window" "node.history.window"
  "rensa.sync.mode" "node.sync.mode or node.history.keepAll"
  "rensa.explorer.window" "explorer.window"
  "rensa.wallet.master-secret-file" "wallet.masterSecret.existingSecret" }}
{{- range list "enabled" "url" "username" }}
{{- $_ := set $origins (printf "rensa.%s.postgresql.%s" $.component .) (printf "%s.postgresql.%s" $.component .) }}
{{- end }}
{{- /* The chart writes these even if the user has not chosen them, so a setting may replace them. */}}
{{- $defaults := dict
  "rensa.production" "false"
  "rensa.mining.enabled" "true"
  "rensa.mining.mode" "continuous"
  "rensa.mining.max-hashes-per-second" "20000"
  "rensa.peer.tls.mutual" "true"
  (printf "rensa.%s.postgresql.url" .component) (printf "jdbc:postgresql://postgresql:5432/rensa_%s" .component)
  (printf "rensa.%s.postgresql.username" .component) (printf "rensa_%s" .component) }}
{{- /* The user's own TLS settings may take over the usual port. */}}
{{- if not (include "rensa.overriddenAt" (list .root .component "quarkus.http.ssl-port")) }}
{{- $_ := set $origins "quarkus.http.port" $ports }}
{{- end }}
{{- range $key, $origin := $origins }}
{{- $chosen := include "rensa.settingText" (get $.set $key) }}
{{- if and (hasKey $.set $key) (ne $chosen (get $defaults $key)) }}
{{- $override := include "rensa.override" (list $.root $.component $key) | fromJson }}
{{- $value := get $override "value" }}
{{- if kindIs "bool" (get $.set $key) }}{{ $value = lower $value }}{{ end }}
{{- /* A variable from a Secret may have the same value. Only production is too important for that doubt. */}}
{{- if and $override (ne $value $chosen) (or (not $override.valueFrom) (eq $key "rensa.production")) }}
{{- fail (printf "%s contradicts %s: remove it, because the chart already provides this setting." $override.where $origin) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
