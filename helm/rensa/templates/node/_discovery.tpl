{{/* Adds the sources of peers to the nodes' settings. Takes (dict "root" $ "set" …). */}}
{{- define "rensa.discoverySettings" -}}
{{- if .root.Values.node.discovery.dns.enabled }}
{{- $peers := printf "_peer._tcp.%s" (include "rensa.peersName" .root) }}
{{- $_ := set .set "rensa.discovery.dns.names" (printf "${chart.dns-names.${rensa.name}:%s,%s}" $peers (include "rensa.seedName" .root)) }}
{{- /* The first pod omits the seed, which is itself: some networks drop a pod's connections to its own Service. */}}
{{- $_ := set .set (printf "chart.dns-names.%s" (include "rensa.nodeName" (dict "root" .root "pod" "0"))) $peers }}
{{- end }}
{{- with .root.Values.node.discovery.probe.cidrs }}
{{- include "rensa.checkProbedAddresses" . }}
{{- $_ := set $.set "rensa.discovery.probe.hosts" (join "," .) }}
{{- include "rensa.checkProbeSettings" $.root }}
{{- else }}
{{- include "rensa.checkOtherSources" .root }}
{{- end }}
{{- end }}

{{- define "rensa.checkOtherSources" -}}
{{- $hasSource := or .Values.node.discovery.dns.enabled .Values.node.extraEnvFrom }}
{{- range list "static" "dns.names" "probe.hosts" "multicast.enabled" }}
{{- $source := include "rensa.override" (list $ "node" (printf "rensa.discovery.%s" .)) | fromJson }}
{{- $hasSource = or $hasSource $source.valueFrom (not (has (get $source "value") (list "" "false"))) }}
{{- end }}
{{- if and (gt (int .Values.node.replicas) 1) (not $hasSource) }}
{{- fail "node.discovery.dns.enabled is false, and the nodes have no other way to find each other: name the pod ranges in node.discovery.probe.cidrs, or enable DNS." }}
{{- end }}
{{- end }}

{{- define "rensa.checkProbeSettings" -}}
{{- $ports := include "rensa.override" (list $ "node" "rensa.discovery.probe.ports") | fromJson }}
{{- if not (has (get $ports "value") (list "" "7400")) }}
{{- fail (printf "%s contradicts node.discovery.probe.cidrs, which probes port 7400: remove it, or name the ranges in rensa.discovery.probe.hosts instead." $ports.where) }}
{{- end }}
{{- end }}

{{/* A node would not start with more addresses. Takes the list of ranges. */}}
{{- define "rensa.checkProbedAddresses" -}}
{{- $total := 0 }}
{{- range . }}
{{- $hostBits := sub (contains ":" . | ternary 128 32) (splitList "/" . | last | atoi) }}
{{- $size := 1 }}
{{- range until (min $hostBits 17 | int) }}{{ $size = mul $size 2 }}{{ end }}
{{- $total = add $total $size }}
{{- end }}
{{- if gt $total 65536 }}
{{- fail "node.discovery.probe.cidrs has more than the 65,536 addresses that a node probes: name only the IPv4 pod ranges of the machines (kubectl get nodes --output jsonpath='{.items[*].spec.podCIDR}'), or use DNS alone." }}
{{- end }}
{{- end }}
