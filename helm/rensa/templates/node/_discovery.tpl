{{/* helm upgrade --reuse-values brings the values of an older chart, in which node.discovery is missing. */}}
{{- define "rensa.node.usesDns" -}}
{{- if ne (toString ((.Values.node.discovery).dns).enabled) "false" }}true{{ end }}
{{- end }}

{{/* Adds the sources of peers to the nodes' settings. Takes (dict "root" $ "set" …). */}}
{{- define "rensa.discoverySettings" -}}
{{- if include "rensa.node.usesDns" .root }}
{{- $peers := printf "_peer._tcp.%s" (include "rensa.peersName" .root) }}
{{- $_ := set .set "rensa.discovery.dns.names" (printf "${chart.dns-names.${rensa.name}:%s,%s}" $peers (include "rensa.seedName" .root)) }}
{{- /* The first pod omits the seed, which is itself: some networks drop a pod's connections to its own Service. */}}
{{- $_ := set .set (printf "chart.dns-names.%s-node-0" (include "rensa.fullname" .root)) $peers }}
{{- end }}
{{- with ((.root.Values.node.discovery).probe).cidrs }}
{{- include "rensa.checkProbedAddresses" . }}
{{- $_ := set $.set "rensa.discovery.probe.hosts" (join "," .) }}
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
