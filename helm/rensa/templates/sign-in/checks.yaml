{{- /* Rejects values with which sign-in cannot work, or can be bypassed. Renders nothing. */ -}}
{{- $v := .Values }}
{{- if $v.signIn.enabled }}
{{- $hosts := include "rensa.signIn.hosts" . | fromJson }}
{{- range list "issuer" "signOutUrl" "existingSecret" }}
{{- if not (get $v.signIn .) }}
{{- fail (printf "signIn.enabled is true, but signIn.%s is empty: see docs/operate/sign-in.md." .) }}
{{- end }}
{{- end }}
{{- if not $hosts }}
{{- fail "signIn.enabled is true, but there is no host: set signIn.hosts.wallet or .explorer." }}
{{- end }}
{{- range $component, $_ := $hosts }}
{{- if not (index $v $component).enabled }}
{{- fail (printf "signIn.hosts.%s is set, but %s.enabled is false." $component $component) }}
{{- end }}
{{- end }}

{{- range $component := list "explorer" "node" }}
{{- range $kind := list "ingress" "httpRoute" }}
{{- if and (index $v $kind).enabled (index (index $v $kind).hosts $component) }}
{{- fail (printf "%s.hosts.%s would show the whole ledger without sign-in: remove it. People open the explorer at signIn.hosts.explorer." $kind $component) }}
{{- end }}
{{- end }}
{{- if and (ne (index $v $component).service.type "ClusterIP") (or (eq $component "node") $v.explorer.enabled) }}
{{- fail (printf "%s.service.type would show the whole ledger without sign-in: set it to ClusterIP." $component) }}
{{- end }}
{{- end }}

{{- $all := values $hosts }}
{{- range list $v.ingress $v.httpRoute }}{{ if .enabled }}{{ $all = concat $all (values .hosts | compact) }}{{ end }}{{ end }}
{{- range $component, $host := $hosts }}
{{- if gt (sub (len $all) (len (without $all $host))) 1 }}
{{- fail (printf "signIn.hosts.%s is also the host of another service: give people their own. Programs, tills and cards keep theirs." $component) }}
{{- end }}
{{- end }}

{{- /* The wallet may already take the tokens of programs. Its settings must then also fit those of people. */}}
{{- if $hosts.wallet }}
{{- range $setting, $needed := dict "tenant-enabled" "true" "auth-server-url" $v.signIn.issuer "token.audience" $v.signIn.clientId "roles.role-claim-path" (include "rensa.signIn.claimPath" .) }}
{{- $given := include "rensa.override" (list $ "wallet" (printf "quarkus.oidc.%s" $setting)) | fromJson }}
{{- $isIncluded := not (hasKey $given "value") }}
{{- range splitList "," $needed }}{{ if has . (splitList "," (get $given "value")) }}{{ $isIncluded = true }}{{ end }}{{ end }}
{{- if not $isIncluded }}
{{- fail (printf "%s would refuse people who sign in: remove it, or let it include %s." $given.where $needed) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
