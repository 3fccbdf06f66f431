{{- define "rensa.memberName" -}}
{{- .Values.members.name | default "" }}
{{- end }}

{{- define "rensa.memberAddress" -}}
{{- .Values.members.address | default "" }}
{{- end }}

{{/* The list as the nodes get it. Editors on Windows add a byte order mark and carriage returns. */}}
{{- define "rensa.memberList" -}}
{{- .Values.members.list | default "" | trimPrefix "\ufeff" | replace "\r\n" "\n" }}
{{- end }}

{{/* The number that ./rensa members raises with each change, or nothing. Takes a list's text. */}}
{{- define "rensa.listRevision" -}}
{{- regexFind `(?m)^# revision [0-9]+` . | trimPrefix "# revision " }}
{{- end }}

{{/* The value of rensa.name in a pod. Takes (dict "root" $ "pod" "4"). */}}
{{- define "rensa.nodeName" -}}
{{- with include "rensa.memberName" .root }}
{{- . }}{{ if ne $.pod "0" }}-{{ $.pod }}{{ end }}
{{- else }}
{{- include "rensa.fullname" .root }}-node-{{ .pod }}
{{- end }}
{{- end }}

{{/* The port of HOST:PORT. Takes (dict "address" … "where" its place, for the error). */}}
{{- define "rensa.memberPort" -}}
{{- $port := splitList ":" .address | last | atoi }}
{{- $form := printf `^(%s(\.%[1]s)*|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}$` `\w([\w-]{0,61}\w)?` }}
{{- if not (and (regexMatch $form .address) (ge $port 1) (le $port 65535)) }}
{{- fail (printf "%s has a malformed address: write it as HOST:PORT, such as ledger.bank.example:7400." .where) }}
{{- end }}
{{- $port }}
{{- end }}

{{- define "rensa.ownMemberPort" -}}
{{- include "rensa.memberPort" (dict "address" (include "rensa.memberAddress" .) "where" "members.address") }}
{{- end }}

{{/*
Checks the list, and returns its names and ports for fromJson. Only the node checks a key's checksum, because templates have no
operations on bits. No message repeats a line, because it may contain a private key.
*/}}
{{- define "rensa.members" -}}
{{- $seen := dict "name" dict "key" dict }}
{{- $ports := list }}
{{- range $index, $text := include "rensa.memberList" . | splitList "\n" }}
{{- with $line := regexReplaceAll `\s+reader-after=[1-9][0-9]{0,17}$` (splitList "#" $text | first | trim) "" }}
{{- $where := printf "Line %d of members.list" (add1 $index) }}
{{- if not (regexMatch `^[a-z0-9][a-z0-9._-]{0,39}=(?i:validator1p[02-9ac-hj-np-z]{58}|[0-9a-f]{64})(@.*)?$` $line) }}
{{- fail (printf "%s is not NAME=validator1p…@HOST:PORT: pass the list with --set-file, and change it with ./rensa members." $where) }}
{{- end }}
{{- $parts := regexSplit "[=@]" $line 3 }}
{{- range $kind, $value := dict "name" (first $parts) "key" (index $parts 1 | lower) }}
{{- with get (get $seen $kind) $value }}
{{- fail (printf "%s has the same %s as line %d: remove one of them." $where $kind .) }}
{{- end }}
{{- $_ := set (get $seen $kind) $value (add1 $index) }}
{{- end }}
{{- if eq (len $parts) 3 }}
{{- $ports = append $ports (include "rensa.memberPort" (dict "address" (last $parts) "where" $where)) }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson (dict "names" (keys $seen.name) "ports" $ports) }}
{{- end }}

{{/* Adds a member's settings. None depends on the list's content, so its change restarts no pod. Takes (dict "root" $ "set" …). */}}
{{- define "rensa.memberSettings" -}}
{{- with include "rensa.memberName" .root }}
{{- $_ := set $.set "rensa.members-file" "/etc/rensa/members/members.txt" }}
{{- $_ := set $.set "rensa.name" (printf "${chart.name.${POD_INDEX}:%s-${POD_INDEX}}" .) }}
{{- $_ := set $.set "chart.name.0" . }}
{{- end }}
{{- /* A node advertises the port at which it listens. The others know any other port from their lists. */}}
{{- $address := include "rensa.memberAddress" .root }}
{{- if hasSuffix ":7400" $address }}
{{- $_ := set .set "rensa.peer.advertised-host" "${chart.advertised-host.${POD_INDEX}:}" }}
{{- $_ := set .set "chart.advertised-host.0" (trimSuffix ":7400" $address | trimAll "[]") }}
{{- end }}
{{- end }}

{{- define "rensa.checkMembers" -}}
{{- $name := include "rensa.memberName" . }}
{{- $secret := include "rensa.validatorsSecret" . }}
{{- if not (and $name $secret) }}
{{- fail "A member needs members.name and node.validators.existingSecret: use the values.yaml that ./rensa validator-key --name NAME has written." }}
{{- end }}
{{- $names := (include "rensa.members" . | fromJson).names }}
{{- if not $names }}
{{- fail "members.name is set, but members.list names nobody: add --set-file members.list=members.txt." }}
{{- end }}
{{- if not (has $name $names) }}
{{- fail (printf "members.list has no line for %s: add it with ./rensa members add \"$(cat validator/member.txt)\" --file members.txt." $name) }}
{{- end }}
{{- /* A follower that creates its own key is in no list, so it would never become ready. */}}
{{- $keys := lookup "v1" "Secret" .Release.Namespace $secret | dig "data" dict }}
{{- range $pod := untilStep 1 (int .Values.node.replicas) 1 | toStrings }}
{{- $follower := include "rensa.nodeName" (dict "root" $ "pod" $pod) }}
{{- if or (not (has $follower $names)) (and $keys (not (hasKey $keys (printf "node-%s.key" $pod)))) }}
{{- fail (printf "The members would refuse pod %s. It needs a line for %s in members.list, and its key as node-%[1]s.key in the Secret %[3]s: add both (docs/operate/members.md#on-kubernetes), or lower node.replicas." $pod $follower $secret) }}
{{- end }}
{{- end }}
{{- end }}
