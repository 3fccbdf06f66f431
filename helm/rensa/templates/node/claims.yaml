{{- /* A claim template has one size and cannot change, so the chart itself creates the claims of the pods that keep all blocks. */ -}}
{{- $list := printf "%s-node-claims" (include "rensa.fullname" .) }}
{{- $before := lookup "v1" "ConfigMap" .Release.Namespace $list | dig "data" "claims" "" | splitList " " | compact }}
{{- $claims := list }}
{{- with $size := include "rensa.allBlocksSize" . }}
{{- range $pod := include "rensa.keepAll" $ | fromJsonArray }}
{{- $name := printf "data-%s-node-%s" (include "rensa.fullname" $) $pod }}
{{- $claim := dict "root" $ "pod" $pod }}
{{- $runs := lt (int $pod) (include "rensa.runningNodes" $ | int) }}
{{- $existing := lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $name }}
{{- $owner := dig "metadata" "annotations" "meta.helm.sh/release-name" "" $existing }}
{{- with $existing }}
{{- /* An existing claim keeps its size and class. A refused change would leave half an upgrade. */}}
{{- $present := toString .spec.resources.requests.storage }}
{{- $_ := set $claim "persistence" (dict "size" $present "storageClass" (and $.Values.node.persistence.storageClass .spec.storageClassName)) }}
{{- $patches := list }}
{{- if not $owner }}
{{- $patches = append $patches (pick (include "rensa.nodeClaim" $claim | fromYaml) "metadata") }}
{{- end }}
{{- if lt (include "rensa.bytes" $present | int64) (include "rensa.bytes" $size | int64) }}
{{- $patches = append $patches (dict "spec" (dict "resources" (dict "requests" (dict "storage" $size)))) }}
{{- end }}
{{- if and $runs $patches }}
{{- $commands := "" }}
{{- range $patches }}
{{- $commands = printf "%s\nkubectl --namespace %s patch pvc %s --patch '%s'" $commands $.Release.Namespace $name (toJson .) }}
{{- end }}
{{- fail (printf "The claim %s exists with %s. For node.history.allBlocksSize it must belong to this release and have %s. Run the following, which keeps its data, and repeat this command. If the pod has lost its blocks, import the backup instead (docs/kubernetes.md).%s" $name $present $size $commands) }}
{{- end }}
{{- end }}
{{- /* The import creates the claim of a stopped pod. Helm refuses to add an existing claim that names no release. */}}
{{- if or $runs $owner (and $existing (has $name $before)) }}
{{- $claims = append $claims $name }}
---
{{ include "rensa.nodeClaim" $claim }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Helm deletes a claim that leaves the release without the policy. One that the StatefulSet has created again has none. */}}
{{- range $name := $before }}
{{- with and (not (has $name $claims)) (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $name) }}
{{- if ne (dig "metadata" "annotations" "helm.sh/resource-policy" "" .) "keep" }}
{{- fail (printf "With these values Helm would delete the claim %s and its blocks. Run the following, which keeps it, and repeat this command.\nkubectl --namespace %s annotate pvc %[1]s helm.sh/resource-policy=keep --overwrite" $name $.Release.Namespace) }}
{{- end }}
{{- end }}
{{- end }}
{{- with $claims }}
---
# Tells the next upgrade which claims of the nodes belong to the release.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $list }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
data:
  claims: {{ join " " . | quote }}
{{- end }}
