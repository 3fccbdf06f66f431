{{- define "rensa.window" -}}
{{- .Values.node.history.window | default "" }}
{{- end }}

{{/* The numbers of the pods that keep all blocks, for fromJsonArray. They are texts, because numbers of YAML are floating-point. */}}
{{- define "rensa.keepAll" -}}
{{- $pods := list }}
{{- range .Values.node.history.keepAll }}{{ $pods = append $pods (int . | toString) }}{{ end }}
{{- toJson $pods }}
{{- end }}

{{- define "rensa.allBlocksSize" -}}
{{- .Values.node.history.allBlocksSize | default "" }}
{{- end }}

{{/* The number of pods that are not stopped. */}}
{{- define "rensa.runningNodes" -}}
{{- if .Values.node.stopped }}0{{ else }}{{ .Values.node.stoppedFrom | default .Values.node.replicas | int }}{{ end }}
{{- end }}

{{/*
The secretKeyRef of the key that permits only the backup's hold. Nothing without a hold, or if all nodes share an admin key.
It is optional, because a missing key must stop neither the nodes nor the backup. The hold then fails.
*/}}
{{- define "rensa.holdKey" -}}
{{- if and .Values.backup.hold (not .Values.node.admin.existingSecret) -}}
name: {{ include "rensa.validatorsSecret" . }}
key: hold-key
optional: true
{{- end }}
{{- end }}

{{/*
Adds the window and the mode of synchronisation to the nodes' settings. All pods share one file, so an expression gives a pod its
own value. Takes (dict "root" $ "set" …).
*/}}
{{- define "rensa.historySettings" -}}
{{- $window := include "rensa.window" .root }}
{{- $mode := .root.Values.node.sync.mode }}
{{- with $window }}{{ $_ := set $.set "rensa.history.window" . }}{{ end }}
{{- if ne $mode "auto" }}{{ $_ := set .set "rensa.sync.mode" $mode }}{{ end }}
{{- range include "rensa.keepAll" .root | fromJsonArray }}
{{- $pod := include "rensa.nodeName" (dict "root" $.root "pod" .) }}
{{- $_ := set $.set "rensa.sync.mode" (printf "${chart.sync-mode.${rensa.name}:%s}" $mode) }}
{{- $_ := set $.set (printf "chart.sync-mode.%s" $pod) "full" }}
{{- if $window }}
{{- $_ := set $.set "rensa.history.window" (printf "${chart.window.${rensa.name}:%s}" $window) }}
{{- $_ := set $.set (printf "chart.window.%s" $pod) "" }}
{{- end }}
{{- end }}
{{- end }}

{{/*
The nodes that the backup asks. Those with all blocks come first, so that a new backup begins with block 1. The Service would
lead to any node, also to one that has lost its volume.
*/}}
{{- define "rensa.backupSources" -}}
{{- $pods := concat (include "rensa.keepAll" . | fromJsonArray) (until (int .Values.node.replicas) | toStrings) | uniq }}
{{- $pattern := empty (include "rensa.nodeApiSecret" .) | ternary "http://%s:8080" "https://%s:8443" }}
{{- $urls := list }}
{{- range $pods }}
{{- $host := printf "%s-node-%s.%s.%s.svc" (include "rensa.fullname" $) . (include "rensa.peersName" $) $.Release.Namespace }}
{{- if lt (int .) ($.Values.node.stoppedFrom | default $.Values.node.replicas | int) }}
{{- $urls = append $urls (printf $pattern $host) }}
{{- end }}
{{- end }}
{{- join "," $urls }}
{{- end }}

{{/*
The nodes' trusted block for a wallet or an explorer, unless it has its own. It then refuses a history that a restore has given up.
Takes (dict "root" $ "component" "wallet").
*/}}
{{- define "rensa.trustedBlockEnv" -}}
{{- if not (include "rensa.override" (list .root .component (printf "rensa.%s.trusted-block" .component)) | fromJson) }}
{{- with include "rensa.override" (list .root "node" "rensa.trusted-block") | fromJson -}}
- name: RENSA_{{ upper $.component }}_TRUSTED_BLOCK
  {{- omit . "where" | toYaml | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
