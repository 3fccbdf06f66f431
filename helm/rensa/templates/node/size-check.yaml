{{- /* Kubernetes would refuse another size in the claim template only after Helm has changed other objects. Renders nothing. */ -}}
{{- $name := printf "%s-node" (include "rensa.fullname" .) }}
{{- /* Production asks for a missing size. */}}
{{- if and .Release.IsUpgrade (or .Values.node.persistence.size (not .Values.production)) }}
{{- $size := include "rensa.size" (list . "node") }}
{{- range lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "spec" "volumeClaimTemplates" list }}
{{- $present := toString .spec.resources.requests.storage }}
{{- if ne (include "rensa.bytes" $present) (include "rensa.bytes" $size) }}
{{- fail (printf "The StatefulSet %s has volumes of %s, and an upgrade cannot change that to %s. Set node.persistence.size=%[2]s, or follow docs/operate/kubernetes.md#a-larger-volume." $name $present $size) }}
{{- end }}
{{- end }}
{{- end }}
