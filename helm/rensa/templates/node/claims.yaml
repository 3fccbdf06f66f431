{{- /*
A claim template has one size and cannot change, so the chart itself creates the claims of the pods that keep all blocks.
Helm gets a missing claim as a hook, which belongs to no revision. A rollback could delete a claim of the release, because the
StatefulSet creates a lost one again without the resource policy. The import creates the claim of a stopped pod.
*/ -}}
{{- with $size := include "rensa.allBlocksSize" . }}
{{- range $pod := include "rensa.keepAll" $ | fromJsonArray }}
{{- if lt (int $pod) (include "rensa.runningNodes" $ | int) }}
{{- $name := printf "data-%s-node-%s" (include "rensa.fullname" $) $pod }}
{{- with lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $name }}
{{- $present := toString .spec.resources.requests.storage }}
{{- if lt (include "rensa.bytes" $present | int64) (include "rensa.bytes" $size | int64) }}
{{- $patch := dict "spec" (dict "resources" (dict "requests" (dict "storage" $size))) }}
{{- fail (printf "The claim %s has %s, but node.history.allBlocksSize is %s. Run the following, which keeps its data, and repeat this command. If the pod has lost its blocks, import the backup instead (docs/kubernetes.md).\nkubectl --namespace %s patch pvc %[1]s --patch '%[5]s'" $name $present $size $.Release.Namespace (toJson $patch)) }}
{{- end }}
{{- else }}
---
{{ include "rensa.nodeClaim" (dict "root" $ "pod" $pod "isHook" (include "rensa.seesCluster" $)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- /* The chart of 0.5 has these claims in the release, and lists them. Helm deletes one that leaves it without the policy. */}}
{{- $list := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-node-claims" (include "rensa.fullname" .)) }}
{{- range $name := dig "data" "claims" "" $list | splitList " " | compact }}
{{- with lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $name }}
{{- if ne (dig "metadata" "annotations" "helm.sh/resource-policy" "" .) "keep" }}
{{- fail (printf "This upgrade would delete the claim %s and its blocks. Run the following, which keeps it, and repeat this command.\nkubectl --namespace %s annotate pvc %[1]s helm.sh/resource-policy=keep --overwrite" $name $.Release.Namespace) }}
{{- end }}
{{- end }}
{{- end }}
