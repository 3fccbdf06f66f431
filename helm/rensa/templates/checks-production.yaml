{{- /*
Refuses what is unsafe in production, unless allowUnsafe names it. One message lists everything. Renders nothing.
Helm renders the files of a folder in reverse order, so values that cannot work at all are reported first.
*/ -}}
{{- $v := .Values }}
{{- if $v.production }}
{{- $name := include "rensa.fullname" . }}

{{- /* Each risk is (list "its name in allowUnsafe" "what is wrong, and the remedy"). */}}
{{- $risks := list }}

{{- $document := $v.genesis.document }}
{{- if and $v.genesis.existingConfigMap (not $v.genesis.parts) }}
{{- $document = lookup "v1" "ConfigMap" .Release.Namespace $v.genesis.existingConfigMap | dig "data" "genesis.json" "" }}
{{- end }}
{{- $mines := false }}
{{- if $document }}
{{- $mines = not (fromJson $document).quorum }}
{{- if $mines }}
{{- $risks = append $risks (list "mining" "The genesis has no validators, so whoever has one CPU core in the network can rewrite payments. Create a network with ./rensa genesis") }}
{{- end }}
{{- else if and $v.node.mining.enabled (not (include "rensa.validatorsSecret" .)) }}
{{- $mines = true }}
{{- $risks = append $risks (list "mining" "The chart cannot read the genesis, and the nodes have no validator keys, so they may mine. Set node.validators.existingSecret, or node.mining.enabled=false for followers") }}
{{- end }}

{{- /* Only a quorum network has a backup of its ledger. */}}
{{- if not (or $mines (include "rensa.backupClaim" .)) }}
{{- $risks = append $risks (list "noLedgerBackup" "The ledger has no backup. Name a PersistentVolumeClaim in backup.existingClaim") }}
{{- end }}
{{- if and $v.wallet.enabled (not $v.wallet.backup.existingClaim) }}
{{- $risks = append $risks (list "noWalletBackup" "The wallets' keys have no backup. Set wallet.backup.existingClaim and wallet.backup.existingSecret") }}
{{- else if and $v.wallet.enabled (not $v.wallet.postgresql.enabled) (eq $v.wallet.backup.existingClaim (default (printf "%s-wallet" $name) $v.wallet.persistence.existingClaim)) }}
{{- $risks = append $risks (list "noWalletBackup" "The wallet and its backups would be lost together. Name another volume in wallet.backup.existingClaim") }}
{{- end }}

{{- if and $v.ingress.enabled (not $v.ingress.tlsSecret) }}
{{- $risks = append $risks (list "routeWithoutTls" "The Ingress has no TLS. Set ingress.tlsSecret") }}
{{- end }}
{{- if $v.httpRoute.enabled }}
{{- range $v.httpRoute.parentRefs }}
{{- /* A route without a listener gets all listeners of its gateway. Traefik calls its own web and websecure. */}}
{{- $listener := toString .sectionName }}
{{- $isNamedSecure := and (regexMatch "https|^websecure$" $listener) (not (regexMatch "redirect|^http-" $listener)) (ne (int .port) 80) }}
{{- if not (or (eq (int .port) 443) $isNamedSecure) }}
{{- $risks = append $risks (list "routeWithoutTls" (printf "The gateway %s may serve the routes without TLS. In httpRoute.parentRefs, set port: 443, or a sectionName that contains https" .name)) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $component, $_ := include "rensa.signIn.hosts" . | fromJson }}
{{- if and (include "rensa.tlsSecret" (index $v $component)) (not $v.signIn.tlsSecret) }}
{{- $risks = append $risks (list "routeWithoutTls" (printf "The %s has TLS, but its sign-in proxy would get the sessions' cookies unencrypted. Set signIn.tlsSecret" $component)) }}
{{- end }}
{{- end }}

{{- $sizes := list }}
{{- range $component := list "node" "wallet" "explorer" }}
{{- $c := index $v $component }}
{{- $isNode := eq $component "node" }}
{{- if or $isNode $c.enabled }}

{{- $routes := list }}
{{- if has $c.service.type (list "NodePort" "LoadBalancer") }}
{{- $routes = append $routes (printf "%s.service.type" $component) }}
{{- /* The nodes' Service keeps its port without TLS. */}}
{{- if or $isNode (not (include "rensa.tlsSecret" $c)) }}
{{- $remedy := ternary "Set it to ClusterIP" (printf "Set %s.tls.existingSecret" $component) $isNode }}
{{- $risks = append $risks (list "routeWithoutTls" (printf "%s.service.type opens a port without TLS. %s" $component $remedy)) }}
{{- end }}
{{- end }}
{{- range $kind := list "ingress" "httpRoute" }}
{{- if and (index $v $kind).enabled (get (index $v $kind).hosts $component) }}{{ $routes = append $routes (printf "%s.hosts.%s" $kind $component) }}{{ end }}
{{- end }}
{{- if ne $component "wallet" }}
{{- range $routes }}
{{- $risks = append $risks (list "ledgerWithoutSignIn" (printf "%s shows all payments to everybody who reaches it. Remove it, and let people sign in (docs/operate/sign-in.md)" .)) }}
{{- end }}
{{- end }}

{{- /* An explorer without a volume has an emptyDir of this size. */}}
{{- $needsSize := or $isNode (not (or $c.postgresql.enabled $c.persistence.existingClaim)) }}
{{- if and $needsSize (not $c.persistence.size) }}
{{- $object := printf "%s-%s" $name $component }}
{{- $claim := dict }}
{{- if $isNode }}
{{- /* An archive node's own claim is larger than this value. */}}
{{- range lookup "apps/v1" "StatefulSet" $.Release.Namespace $object | dig "spec" "volumeClaimTemplates" list }}{{ $claim = . }}{{ end }}
{{- else }}
{{- $claim = lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $object }}
{{- end }}
{{- $present := $claim | dig "spec" "resources" "requests" "storage" "" }}
{{- $advice := printf "Choose it with docs/operate/sizing.md. To upgrade an installation that has never set it, use %s, and enlarge the volume afterwards." (include "rensa.size" (list $ $component)) }}
{{- if $present }}
{{- $advice = printf "Set it to %v, which the volume has now. To enlarge it afterwards, see docs/operate/kubernetes.md#a-larger-volume." $present }}
{{- end }}
{{- $sizes = append $sizes (printf "%s.persistence.size is missing. %s" $component $advice) }}
{{- end }}
{{- end }}
{{- end }}

{{- $faults := $sizes }}
{{- $hasKey := or $v.wallet.admin.existingSecret $v.wallet.extraEnvFrom (include "rensa.signIn.host" (dict "root" . "component" "wallet")) }}
{{- range list "rensa.wallet.access.admin-key" "rensa.wallet.access.admin-key-file" "quarkus.oidc.auth-server-url" }}
{{- $hasKey = or $hasKey (include "rensa.overriddenAt" (list $ "wallet" .)) }}
{{- end }}
{{- if and $v.wallet.enabled (not $hasKey) }}
{{- $faults = append $faults "The wallet admits nobody without a key. Create a Secret (kubectl create secret generic NAME --from-literal=admin-key=$(openssl rand -hex 32)), and name it in wallet.admin.existingSecret." }}
{{- end }}
{{- $hasNodeKey := or (include "rensa.ownAdminKeys" .) $v.node.admin.existingSecret $v.node.extraEnvFrom }}
{{- range list "rensa.admin-key" "rensa.admin-key-file" }}
{{- $hasNodeKey = or $hasNodeKey (include "rensa.overriddenAt" (list $ "node" .)) }}
{{- end }}
{{- if and (include "rensa.validatorsSecret" .) (not $hasNodeKey) }}
{{- $faults = append $faults "Without an admin key, nobody can end a standstill or change the validators. Set node.validators.ownAdminKeys=true, and add the keys to their Secret (docs/operate/kubernetes.md#keys-of-validators)." }}
{{- end }}
{{- range $risks }}
{{- if not (get $v.allowUnsafe (first .)) }}
{{- $faults = append $faults (printf "%s, or accept the risk with allowUnsafe.%s=true." (last .) (first .)) }}
{{- end }}
{{- end }}
{{- with $faults }}
{{- fail (printf "production=true refuses these values. See docs/operate/production.md#5-install-the-chart.\n- %s" (join "\n- " .)) }}
{{- end }}
{{- end }}
