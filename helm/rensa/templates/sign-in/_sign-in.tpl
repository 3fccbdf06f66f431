{{/* The hosts for people by component, for fromJson. It is empty without sign-in. */}}
{{- define "rensa.signIn.hosts" -}}
{{- $hosts := dict }}
{{- if .Values.signIn.enabled }}
{{- range $component, $host := .Values.signIn.hosts }}{{ if $host }}{{ $_ := set $hosts $component $host }}{{ end }}{{ end }}
{{- end }}
{{- toJson $hosts }}
{{- end }}

{{/* The host at which people sign in to a component. Takes (dict "root" $ "component" "wallet"). */}}
{{- define "rensa.signIn.host" -}}
{{- get (include "rensa.signIn.hosts" .root | fromJson) .component }}
{{- end }}

{{/* The host of the other page, whose session a sign-out ends too. Takes the same. */}}
{{- define "rensa.signIn.otherHost" -}}
{{- omit (include "rensa.signIn.hosts" .root | fromJson) .component | values | join "" }}
{{- end }}

{{- define "rensa.signIn.scheme" -}}
{{- empty .Values.signIn.tlsSecret | ternary "http" "https" }}
{{- end }}

{{/* The hosts of .Values.ingress or .Values.httpRoute with those for people, by Service, for fromJson. Takes (list $ "ingress"). */}}
{{- define "rensa.routedHosts" -}}
{{- $hosts := deepCopy (index (first .).Values (last .)).hosts }}
{{- range $component, $host := include "rensa.signIn.hosts" (first .) | fromJson }}
{{- $_ := set $hosts (printf "%s-sign-in" $component) $host }}
{{- end }}
{{- toJson $hosts }}
{{- end }}

{{/* The address at which people open a component. Takes (dict "root" $ "component" "wallet"). */}}
{{- define "rensa.pageUrl" -}}
{{- with include "rensa.signIn.host" . }}https://{{ . }}{{ else }}{{ include "rensa.publicUrl" . }}{{ end }}
{{- end }}

{{/* Adds what a service needs behind the proxy. Takes (dict "root" $ "set" … "component" "wallet"). */}}
{{- define "rensa.signIn.settings" -}}
{{- with include "rensa.signIn.host" . }}
{{- $values := $.root.Values }}
{{- $_ := set $.set (printf "rensa.%s.sign-in.host" $.component) . }}
{{- $_ := set $.set (printf "rensa.%s.sign-in.sign-out-url" $.component) $values.signIn.signOutUrl }}
{{- with include "rensa.signIn.otherHost" $ }}{{ $_ := set $.set (printf "rensa.%s.sign-in.other-host" $.component) . }}{{ end }}
{{- /* A call carries the ID token, and cookies with all tokens. */}}
{{- $_ := set $.set "quarkus.http.limits.max-header-size" "64K" }}
{{- if eq $.component "wallet" }}
{{- $_ := set $.set "quarkus.oidc.tenant-enabled" true }}
{{- $_ := set $.set "quarkus.oidc.auth-server-url" $values.signIn.issuer }}
{{- $_ := set $.set "quarkus.oidc.token.audience" $values.signIn.clientId }}
{{- $_ := set $.set "quarkus.oidc.roles.role-claim-path" (include "rensa.signIn.claimPath" $.root) }}
{{- if $values.signIn.authoritySecret }}
{{- $_ := set $.set "quarkus.oidc.tls.tls-configuration-name" "provider" }}
{{- $_ := set $.set "quarkus.tls.provider.trust-store.pem.certs" "/etc/rensa/provider/ca.crt" }}
{{- end }}
{{- /* The links of cards and tills would otherwise lead to the host for people. */}}
{{- $forPrograms := include "rensa.publicUrl" $ }}
{{- if and (not $forPrograms) $values.httpRoute.enabled $values.httpRoute.hosts.wallet }}
{{- $forPrograms = printf "https://%s" $values.httpRoute.hosts.wallet }}
{{- end }}
{{- with $forPrograms }}{{ $_ := set $.set "rensa.wallet.public-url" . }}{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{/*
The proxy tries the claim's whole name, and then reads each dot as a step into it. Quarkus gets both paths. It reads a slash as a
step, unless the name is in quotes.
*/}}
{{- define "rensa.signIn.claimPath" -}}
{{- $claim := .Values.signIn.rolesClaim }}
{{- contains "/" $claim | ternary (quote $claim) (list $claim (replace "." "/" $claim) | uniq | join ",") }}
{{- end }}

{{/* The Secret with the provider's authority, if the wallet needs it. */}}
{{- define "rensa.signIn.walletAuthority" -}}
{{- if include "rensa.signIn.host" (dict "root" . "component" "wallet") }}{{ .Values.signIn.authoritySecret }}{{ end }}
{{- end }}

{{- define "rensa.signIn.providerEgress" -}}
{{- with .Values.signIn.providerEgress }}
{{- toYaml . }}
{{- else -}}
# To any address, because a policy cannot name the provider's host.
- ports:
    - port: {{ regexFind ":[0-9]+$" (urlParse .Values.signIn.issuer).host | trimPrefix ":" | default 443 }}
      protocol: TCP
{{- end }}
{{- end }}
