{{- /* Rejects additions to a pod that collide with what the chart has put there. Renders nothing. */ -}}
{{- range $component, $file := dict "node" "statefulset" "wallet" "deployment" "explorer" "deployment" }}
{{- $pod := include (printf "%s/%s/%s.yaml" $.Template.BasePath $component $file) $ | fromYaml | dig "spec" "template" "spec" dict }}
{{- $volumes := list }}
{{- range $pod.volumes }}
{{- if has .name $volumes }}
{{- fail (printf "The pod already has a volume %s: rename the one in %s.extraVolumes." .name $component) }}
{{- end }}
{{- $volumes = append $volumes .name }}
{{- end }}
{{- range $pod.containers }}

{{- /* Helm 4 fails on a variable that is set twice, and with Helm 3 the second one replaces the first without a word. */}}
{{- $names := list }}
{{- range .env }}
{{- if has .name $names }}
{{- $instead := eq .name "JAVA_TOOL_OPTIONS" | ternary (printf "add its options to %s.jvmOptions" $component) "use the chart's own value" }}
{{- fail (printf "%s in %s.extraEnv is already set: remove it, and %s." .name $component $instead) }}
{{- end }}
{{- $names = append $names .name }}
{{- end }}

{{- /* The chart's variables would override config, and jvmOptions would override them. rensa.newNetworkEnv explains the exception. */}}
{{- $own := without $names "RENSA_NEW_NETWORK" }}
{{- range (index $.Values $component).extraEnv }}{{ $own = without $own .name }}{{ end }}
{{- range include "rensa.givenSettings" (list $ $component) | fromJsonArray }}
{{- if has .variable $own }}
{{- fail (printf "%s collides with the variable %s, which the chart sets: remove it." .where .variable) }}
{{- end }}
{{- end }}

{{- $paths := list }}
{{- range .volumeMounts }}
{{- if has .mountPath $paths }}
{{- fail (printf "The pod already has a volume at %s: remove that entry of %s.extraVolumeMounts, or choose another path." .mountPath $component) }}
{{- end }}
{{- /* A node's data comes from the claim template. */}}
{{- if not (has .name (append $volumes "data")) }}
{{- fail (printf "%s.extraVolumeMounts names the volume %s, which the pod lacks: add it to %s.extraVolumes." $component .name $component) }}
{{- end }}
{{- $paths = append $paths .mountPath }}
{{- end }}

{{- $setting := eq $component "node" | ternary "rensa.data-dir" (printf "rensa.%s.data-dir" $component) }}
{{- $folder := include "rensa.override" (list $ $component $setting) | fromJson }}
{{- if hasPrefix "/" (get $folder "value") }}
{{- $isMounted := false }}
{{- range $paths }}{{ if hasPrefix (printf "%s/" (clean .)) (printf "%s/" $folder.value) }}{{ $isMounted = true }}{{ end }}{{ end }}
{{- if not $isMounted }}
{{- fail (printf "%s names a folder outside the pod's volumes, where nothing can be written: remove it." $folder.where) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
