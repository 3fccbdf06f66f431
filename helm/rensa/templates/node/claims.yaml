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
{{- fail (printf "The PersistentVolumeClaim %s has %s, but node.history.allBlocksSize is %s. Run the following, which keeps its data, and repeat this command. If the pod has lost its blocks, import the backup instead (docs/operate/restore.md).\nkubectl --namespace %s patch pvc %[1]s --patch '%[5]s'" $name $present $size $.Release.Namespace (toJson $patch)) }}
{{- end }}
{{- else }}
---
{{ include "rensa.nodeClaim" (dict "root" $ "pod" $pod "isHook" (include "rensa.seesCluster" $)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- /* The chart of 0.5 has these claims in the release, and lists them. They stay, because Helm could not roll back otherwise. */}}
{{- $list := printf "%s-node-claims" (include "rensa.fullname" .) }}
{{- $staying := list }}
{{- range $name := lookup "v1" "ConfigMap" .Release.Namespace $list | dig "data" "claims" "" | splitList " " | compact }}
{{- with lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $name }}
{{- $pod := splitList "-" $name | last }}
{{- if and (include "rensa.allBlocksSize" $) (has $pod (include "rensa.keepAll" $ | fromJsonArray)) }}
{{- $staying = append $staying $name }}
{{- $class := and $.Values.node.persistence.storageClass .spec.storageClassName }}
---
{{ include "rensa.nodeClaim" (dict "root" $ "pod" $pod "persistence" (dict "size" .spec.resources.requests.storage "storageClass" $class)) }}
{{- else if ne (dig "metadata" "annotations" "helm.sh/resource-policy" "" .) "keep" }}
{{- fail (printf "This upgrade would delete the PersistentVolumeClaim %s and its blocks. Run the following, which keeps it, and repeat this command.\nkubectl --namespace %s annotate pvc %[1]s helm.sh/resource-policy=keep --overwrite" $name $.Release.Namespace) }}
{{- end }}
{{- end }}
{{- end }}
{{- with $staying }}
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
