{{- define "rensa.fullname" -}}
{{- if .Values.fullnameOverride }}
{{- .Values.fullnameOverride | trunc 40 | trimSuffix "-" }}
{{- else }}
{{- /* The name of a subchart is its alias, which may have characters that Kubernetes refuses. */}}
{{- $name := default (.Chart.Name | lower | replace "_" "-") .Values.nameOverride }}
{{- if contains $name .Release.Name }}
{{- .Release.Name | trunc 40 | trimSuffix "-" }}
{{- else }}
{{- printf "%s-%s" .Release.Name $name | trunc 40 | trimSuffix "-" }}
{{- end }}
{{- end }}
{{- end }}

{{/* What selectors hold: it can never change, so there is no version in it. Takes (dict "root" $ "component" "node"). */}}
{{- define "rensa.selector" -}}
app.kubernetes.io/name: {{ default .root.Chart.Name .root.Values.nameOverride | trunc 63 | trimSuffix "-" }}
app.kubernetes.io/instance: {{ .root.Release.Name }}
{{- with .component }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{- define "rensa.ownLabels" -}}
{{ include "rensa.selector" . }}
app.kubernetes.io/part-of: rensa
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .root.Chart.Name .root.Chart.Version | replace "+" "_" | trunc 63 }}
{{- end }}

{{/* Each label once. Takes what rensa.selector does, and optionally labels that rank "below" or "above" the usual ones. */}}
{{- define "rensa.labels" -}}
{{- if or .below .root.Values.commonLabels .above }}
{{- $labels := dict }}
{{- range list .below (include "rensa.ownLabels" . | fromYaml) .root.Values.commonLabels .above | compact }}
{{- range $key, $value := . }}{{ $_ := set $labels $key $value }}{{ end }}
{{- end }}
{{- range $key, $value := include "rensa.selector" . | fromYaml }}
{{- if and $.component (ne (toString $value) (get $labels $key | toString)) }}
{{- fail (printf "%s in commonLabels would hide the pods from the chart's selectors: remove it." $key) }}
{{- end }}
{{- end }}
{{- toYaml $labels }}
{{- else }}
{{- include "rensa.ownLabels" . }}
{{- end }}
{{- end }}

{{/* The same for a pod template. With the chart's version, each new chart would restart all pods. */}}
{{- define "rensa.podLabels" -}}
{{- omit (include "rensa.labels" . | fromYaml) "helm.sh/chart" | toYaml }}
{{- end }}

{{/* Empty under Argo CD and helm template, where lookup finds nothing. A cluster answers with a list, even an empty one. */}}
{{- define "rensa.seesCluster" -}}
{{- if lookup "v1" "PersistentVolumeClaim" .Release.Namespace "" }}true{{ end }}
{{- end }}

{{- define "rensa.peersName" -}}
{{ include "rensa.fullname" . }}-peers
{{- end }}

{{- define "rensa.seedName" -}}
{{ include "rensa.fullname" . }}-seed
{{- end }}

{{/*
The seed for a wallet or an explorer, unless the user names the nodes. Takes (dict "root" $ "component" "wallet").
*/}}
{{- define "rensa.seedEnv" -}}
{{- /* The seed has no TLS, so it would stand in for nodes whose certificate is wrong. */}}
{{- $named := not (empty (include "rensa.nodeApiSecret" .root)) }}
{{- range $setting := list "dns-names" "fallback-dns-names" }}
{{- $key := printf "rensa.%s.%s" $.component $setting }}
{{- if include "rensa.override" (list $.root $.component $key) | fromJson }}{{ $named = true }}{{ end }}
{{- end }}
{{- if not $named -}}
- name: RENSA_{{ upper .component }}_FALLBACK_DNS_NAMES
  value: {{ include "rensa.seedName" .root }}:8080
{{- end }}
{{- end }}

{{/* Lets a pod serve until Services have moved its clients to other pods. */}}
{{- define "rensa.drain" -}}
lifecycle:
  preStop:
    sleep:
      seconds: 5
{{- end }}

{{- define "rensa.serviceAccountName" -}}
{{- if .Values.serviceAccount.create }}
{{- default (include "rensa.fullname" .) .Values.serviceAccount.name }}
{{- else }}
{{- default "default" .Values.serviceAccount.name }}
{{- end }}
{{- end }}

{{/* Takes (dict "root" $ "image" .Values.node.image). */}}
{{- define "rensa.image" -}}
{{- $repository := .image.repository }}
{{- with .root.Values.image.registry }}
{{- $repository = printf "%s/%s" . $repository }}
{{- end }}
{{- if .image.digest }}
{{- printf "%s@%s" $repository .image.digest }}
{{- else }}
{{- $tag := coalesce .image.tag .root.Values.image.tag .root.Chart.AppVersion }}
{{- if eq $tag "latest" }}
{{- fail (printf "The tag latest of %s can change at any time, so nodes could run different versions: set a version (image.tag) or a digest." $repository) }}
{{- end }}
{{- printf "%s:%s" $repository $tag }}
{{- end }}
{{- end }}

{{/*
Lines of application.properties: what the chart sets, and over it what the user does.
Takes (dict "root" $ "component" "node" "set" (dict …)).
*/}}
{{- define "rensa.properties" -}}
{{- $reserved := list "quarkus.http.host" "quarkus.http.port" "quarkus.management.host" "quarkus.management.port" "rensa.data-dir"
  "rensa.peer.host" "rensa.peer.port" "rensa.admin-key" "rensa.genesis-file" "rensa.production" "rensa.name" "rensa.wallet.data-dir"
  "rensa.explorer.data-dir" "rensa.wallet.passphrase" "rensa.wallet.master-secret-file"
  "rensa.wallet.access.admin-key" "rensa.wallet.access.admin-key-file" "rensa.lab.enabled" "rensa.explorer.lab.node-admin-key" "rensa.explorer.admin-key"
  "rensa.wallet.postgresql.enabled" "rensa.wallet.postgresql.url" "rensa.wallet.postgresql.username" "rensa.wallet.postgresql.password"
  "rensa.explorer.postgresql.enabled" "rensa.explorer.postgresql.url" "rensa.explorer.postgresql.username" "rensa.explorer.postgresql.password" }}
{{- $more := (index .root.Values .component).config }}
{{- range $key, $_ := $more }}
{{- if has $key $reserved }}
{{- fail (printf "%s in %s.config is set by the chart, because its ports, volumes and Secrets depend on it. Use the chart's own value instead." $key $.component) }}
{{- end }}
{{- end }}
{{- include "rensa.checkOverrides" . }}
{{- /* Not by merge, which takes false, 0 and "" for missing values. */}}
{{- $all := deepCopy .set }}
{{- range $key, $value := $more }}{{ if not (kindIs "invalid" $value) }}{{ $_ := set $all $key $value }}{{ end }}{{ end }}
{{- /* The user's host names add to those of the chart's Service and routes. */}}
{{- $hosts := "rensa.explorer.allowed-hosts" }}
{{- if hasKey .set $hosts }}{{ $_ := set $all $hosts (list (get .set $hosts) (get $all $hosts) | compact | uniq | join ",") }}{{ end }}
{{- /* A file that a variable names would otherwise win over the environment, whose ordinal is 300. */}}
config_ordinal=290
{{- range $key := keys $all | sortAlpha }}
{{- $value := include "rensa.settingText" (get $all $key) }}
{{- /* Texts that YAML writes with > or | end with a line feed. */}}
{{ $key }}={{ $value | trimSuffix "\n" | replace "\\" "\\\\" | replace "\n" "\\n" }}
{{- end }}
{{- end }}

{{/* OpenShift gives each namespace its own range of users, and refuses all others. */}}
{{- define "rensa.podSecurity" -}}
{{- $user := .Values.security.runAsUser }}
{{- if eq (toString $user) "auto" }}{{ $user = .Capabilities.APIVersions.Has "security.openshift.io/v1" | ternary 0 10001 }}{{ end -}}
runAsNonRoot: true
{{- with $user }}
runAsUser: {{ . | int64 }}
runAsGroup: {{ . | int64 }}
fsGroup: {{ . | int64 }}
fsGroupChangePolicy: OnRootMismatch
{{- end }}
seccompProfile:
  type: RuntimeDefault
{{- end }}

{{- define "rensa.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end }}

{{/* What every pod of ours has. Takes (dict "root" $ "component" "node" "values" .Values.node). */}}
{{- define "rensa.podBase" -}}
serviceAccountName: {{ include "rensa.serviceAccountName" .root }}
automountServiceAccountToken: false
# Kubernetes would create variables for services, such as RENSA_NODE_PORT, which look like settings.
enableServiceLinks: false
securityContext:
  {{- include "rensa.podSecurity" .root | nindent 2 }}
{{- with .root.Values.image.pullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- with .values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .values.affinity }}
affinity:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* Three probes with three meanings, on the port that clients do not reach. Takes how a start may last: the reason, and minutes. */}}
{{- define "rensa.probes" -}}
# {{ .reason }}
startupProbe:
  httpGet:
    path: /q/health/started
    port: management
  periodSeconds: 1
  timeoutSeconds: 3
  failureThreshold: {{ mul .minutes 60 }}
# Decides about requests of clients, not of peers. A pod loses its clients after 10 s, or after 20 s if it hangs.
readinessProbe:
  httpGet:
    path: /q/health/ready
    port: management
  periodSeconds: 1
  timeoutSeconds: 2
  failureThreshold: 10
# Patient, and independent of other pods: a restart helps only a process that hangs.
livenessProbe:
  httpGet:
    path: /q/health/live
    port: management
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
{{- end }}

{{/* Settings come by file, so that a misspelt one is refused; what differs from pod to pod and what is secret, by environment. */}}
{{- define "rensa.env" -}}
- name: SMALLRYE_CONFIG_LOCATIONS
  value: /etc/rensa/config/application.properties
- name: JAVA_TOOL_OPTIONS
  value: {{ .jvmOptions | quote }}
{{- with .extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* A rolling replacement where several may use the database at once; else the next one starts when the former has ended. */}}
{{- define "rensa.strategy" -}}
{{- if .postgresql.enabled -}}
type: RollingUpdate
# These are the defaults. Helm removes only fields that it has set, and Recreate forbids them.
rollingUpdate:
  maxSurge: 25%
  maxUnavailable: 25%
{{- else -}}
# Only one process can use the database file.
type: Recreate
{{- end }}
{{- end }}

{{/* Takes (dict "root" $ "component" "wallet" "values" .Values.wallet). */}}
{{- define "rensa.spread" -}}
{{- if gt (int .values.replicas) 1 }}
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
    # If the old pods counted, a rolling update could end with all new pods on one machine.
    matchLabelKeys: [pod-template-hash]
    labelSelector:
      matchLabels:
        {{- include "rensa.selector" . | nindent 8 }}
{{- end }}
{{- end }}

{{/* Its password stands in no file. Takes (dict "component" "wallet" "values" .Values.wallet). */}}
{{- define "rensa.postgresqlEnv" -}}
{{- if .values.postgresql.enabled }}
- name: RENSA_{{ upper .component }}_POSTGRESQL_PASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ .values.postgresql.existingSecret }}
      key: {{ .values.postgresql.key }}
{{- end }}
{{- end }}

{{/* Adds to the settings of a service where its database is. Takes (dict "set" … "component" "wallet" "values" .Values.wallet). */}}
{{- define "rensa.postgresqlSettings" -}}
{{- if .values.postgresql.enabled }}
{{- $prefix := printf "rensa.%s.postgresql" .component }}
{{- $_ := set .set (printf "%s.enabled" $prefix) true }}
{{- $_ := set .set (printf "%s.url" $prefix) .values.postgresql.url }}
{{- $_ := set .set (printf "%s.username" $prefix) .values.postgresql.username }}
{{- end }}
{{- end }}

{{/* Takes (dict "root" $ "set" …). */}}
{{- define "rensa.logSettings" -}}
{{- if eq .root.Values.logFormat "json" }}{{ $_ := set .set "rensa.log.format" "json" }}{{ end }}
{{- end }}

{{/*
The address of a service for browsers, if the Ingress has a host for it. An HTTPRoute does not show whether its gateway uses TLS.
Takes (dict "root" $ "component" "wallet").
*/}}
{{- define "rensa.publicUrl" -}}
{{- $ingress := .root.Values.ingress }}
{{- if and $ingress.enabled (index $ingress.hosts .component) }}
{{- printf "%s://%s" (empty $ingress.tlsSecret | ternary "http" "https") (index $ingress.hosts .component) }}
{{- end }}
{{- end }}

{{/* helm test calls the wallet from another pod, and so needs a key. */}}
{{- define "rensa.tested" -}}
{{- if and .Values.tests.enabled .Values.wallet.enabled .Values.wallet.admin.existingSecret }}true{{ end }}
{{- end }}

{{- define "rensa.validatorsSecret" -}}
{{- .Values.node.validators.existingSecret | default "" }}
{{- end }}

{{- define "rensa.ownAdminKeys" -}}
{{- if .Values.node.validators.ownAdminKeys }}true{{ end }}
{{- end }}

{{- define "rensa.armRules" -}}
{{- with .Values.node.validators.armRules }}{{ int . }}{{ end }}
{{- end }}

{{- define "rensa.backupClaim" -}}
{{- .Values.backup.existingClaim | default "" }}
{{- end }}

{{- define "rensa.genesisConfigMap" -}}
{{- if .Values.genesis.existingConfigMap }}
{{- .Values.genesis.existingConfigMap }}
{{- else if .Values.genesis.document }}
{{- include "rensa.fullname" . }}-genesis
{{- end }}
{{- end }}

{{/* A document in parts is a folder, which the node joins. */}}
{{- define "rensa.genesisFile" -}}
/etc/rensa/genesis{{ if not .Values.genesis.parts }}/genesis.json{{ end }}
{{- end }}

{{- define "rensa.genesisVolume" -}}
{{- $name := include "rensa.genesisConfigMap" . -}}
- name: genesis
  {{- if .Values.genesis.parts }}
  projected:
    sources:
      {{- range $part := until (int .Values.genesis.parts) }}
      - configMap:
          name: {{ $name }}-{{ $part }}
      {{- end }}
  {{- else }}
  configMap:
    name: {{ $name }}
  {{- end }}
{{- end }}
