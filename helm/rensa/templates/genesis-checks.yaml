{{- /*
Rejects an upgrade that would replace the installed network with the development network. Renders nothing.
It reads the nodes' ConfigMap, because the StatefulSet is absent while volumes are enlarged.
*/ -}}
{{- $mayHaveGenesis := or (include "rensa.genesisConfigMap" .) (include "rensa.overriddenAt" (list $ "node" "rensa.genesis-file")) .Values.node.extraEnvFrom }}
{{- if and .Release.IsUpgrade (not $mayHaveGenesis) }}
{{- $namespace := .Release.Namespace }}
{{- $installed := lookup "v1" "ConfigMap" $namespace (printf "%s-node" (include "rensa.fullname" .)) | list | compact }}
{{- if not $installed }}
{{- /* The forgotten values may have set the names too. */}}
{{- range lookup "v1" "ConfigMap" $namespace "" | dig "items" list }}
{{- $labels := dig "metadata" "labels" dict . }}
{{- if and (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (regexMatch (printf `^%s-\d+\.` $.Chart.Name) (get $labels "helm.sh/chart")) }}
{{- $installed = append $installed . }}
{{- end }}
{{- end }}
{{- end }}
{{- range $installed }}
{{- $settings := dig "data" "application.properties" "" . }}
{{- if regexMatch `(?m)^rensa\.genesis-file=` $settings }}
{{- /* A test network ends with its claims. A production network without claims is waiting for its restore. */}}
{{- if or (regexMatch `(?m)^rensa\.production=true$` $settings) (lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-0" .metadata.name)) }}
{{- fail (printf "The release %s has its own genesis, but these values have none, so they would switch it to the development network. Add --values with your file, or --reset-then-reuse-values. This prints the installed values:\nhelm --namespace %s get values %[1]s --output yaml\nIf you want the development network, install it under another release name." $.Release.Name $namespace) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
