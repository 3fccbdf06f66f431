{{- $name := printf "%s-facts" (include "rensa.fullname" .) }}
{{- $facts := dict "rensa.peer.allowed-keys" (join "," .Values.node.allowedKeys) "members.txt" (include "rensa.memberList" .) }}
{{- range $setting := list "rensa.peer.allowed-keys" "rensa.trusted-block" }}
{{- with include "rensa.override" (list $ "node" $setting) | fromJson }}{{ $_ := set $facts $setting (get . "value") }}{{ end }}
{{- end }}
{{- range $component := list "wallet" "explorer" }}
{{- $setting := printf "rensa.%s.trusted-block" $component }}
{{- $_ := set $facts $setting (get $facts "rensa.trusted-block") }}
{{- with include "rensa.override" (list $ $component $setting) | fromJson }}{{ $_ := set $facts $setting (get . "value") }}{{ end }}
{{- end }}
{{- /* An empty fact would hide a setting that the chart cannot see, such as one in extraEnvFrom. */}}
{{- range $key, $value := $facts }}{{ if not $value }}{{ $_ := unset $facts $key }}{{ end }}{{ end }}
{{- $kept := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $revision := dig "data" "revision" "" $kept }}
{{- /* A revision in between was a rollback, whose values this upgrade may reuse. The nodes refuse an earlier list themselves. */}}
{{- if and $revision (gt (int .Release.Revision) (add1 $revision)) }}
{{- range $setting, $value := omit $kept.data "revision" "members.txt" }}
{{- if ne $value (get $facts $setting) }}
{{- fail (printf "Since revision %s, %s is %s. The rollback has kept that, but these values would change it. Give this upgrade that value, as in the values that this prints:\nhelm --namespace %s get values %s --revision %[1]s --output yaml\nIf you want the change, run the following, and repeat this command.\nkubectl --namespace %[4]s delete configmap %[6]s" $revision $setting $value $.Release.Namespace $.Release.Name $name) }}
{{- end }}
{{- end }}
{{- end }}
{{- if and (include "rensa.seesCluster" .) (or $facts $kept) }}
# Who may connect, and which history a restore has given up. The pods of every revision prefer these values to their own.
# It is a hook and belongs to no revision, so a rollback takes none of them back.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $) | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
data: {{ set $facts "revision" (toString .Release.Revision) | toJson }}
{{- end }}
