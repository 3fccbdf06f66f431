{{- /* Rejects combinations of values that cannot work, and says what to change. Renders nothing. */ -}}
{{- $v := .Values }}
{{- if eq (toString $v.enabled) "false" }}
{{- fail (printf "enabled is false, but Helm would install this chart: add \"condition: %s.enabled\" to the dependency in the parent's Chart.yaml, or remove the value." .Chart.Name) }}
{{- end }}
{{- if and $v.genesis.document $v.genesis.existingConfigMap }}
{{- fail "genesis.document and genesis.existingConfigMap are both set: choose one." }}
{{- end }}
{{- if and $v.genesis.parts (not (and $v.genesis.existingConfigMap $v.genesis.networkHash)) }}
{{- fail "genesis.parts needs genesis.existingConfigMap and genesis.networkHash: use the values.yaml that ./rensa genesis has written." }}
{{- end }}
{{- if include "rensa.ownAdminKeys" . }}
{{- if not (include "rensa.validatorsSecret" .) }}
{{- fail "node.validators.ownAdminKeys takes the keys from the validators' Secret: name it in node.validators.existingSecret." }}
{{- end }}
{{- if $v.lab.enabled }}
{{- fail "lab.enabled gives the explorer one admin key for all nodes: set node.validators.ownAdminKeys=false, and name that key's Secret in node.admin.existingSecret." }}
{{- end }}
{{- if $v.node.admin.existingSecret }}
{{- fail "node.admin.existingSecret is one admin key for all nodes, and node.validators.ownAdminKeys is one for each: choose one." }}
{{- end }}
{{- end }}
{{- if and (include "rensa.armRules" .) (not (include "rensa.genesisConfigMap" .)) }}
{{- fail "node.validators.armRules is only for quorum networks, and the development network mines: set it to 0." }}
{{- end }}
{{- if and (include "rensa.window" .) (not (include "rensa.genesisConfigMap" .)) }}
{{- fail "node.history.window is only for quorum networks, and the development network mines: leave it empty." }}
{{- end }}
{{- range include "rensa.keepAll" . | fromJsonArray }}
{{- with include "rensa.overriddenAt" (list $ "node" "rensa.history.window") }}
{{- fail (printf "%s would also delete the blocks of the pods in node.history.keepAll: use node.history.window instead." .) }}
{{- end }}
{{- if ge (int .) (int $v.node.replicas) }}
{{- fail (printf "node.history.keepAll names pod %s, but the numbers of the %d pods begin with 0: correct it, or raise node.replicas." . (int $v.node.replicas)) }}
{{- end }}
{{- end }}
{{- if and $v.node.stoppedFrom (ge (int $v.node.stoppedFrom) (int $v.node.replicas)) }}
{{- fail (printf "node.stoppedFrom names no pod, because the numbers of the %d pods begin with 0: correct it." (int $v.node.replicas)) }}
{{- end }}
{{- if and (include "rensa.allBlocksSize" .) (not (or $v.node.history.keepAll (include "rensa.backupClaim" .))) }}
{{- fail "node.history.allBlocksSize is for the pods in node.history.keepAll and for verifying the backup, and there are neither: use node.persistence.size." }}
{{- end }}
{{- if and $v.backup.hold (not (and (include "rensa.backupClaim" .) (or (include "rensa.validatorsSecret" .) $v.node.admin.existingSecret))) }}
{{- fail "backup.hold needs backup.existingClaim, and a key: name the Secret with hold-key in node.validators.existingSecret, as the values of ./rensa genesis do." }}
{{- end }}
{{- if include "rensa.holdKey" . }}
{{- with lookup "v1" "Secret" .Release.Namespace (include "rensa.validatorsSecret" .) }}
{{- if not (dig "data" "hold-key" "" .) }}
{{- fail (printf "backup.hold needs hold-key in the Secret %s. Add it, also to your copy of that Secret:\nkubectl --namespace %s patch secret %[1]s --patch \"stringData: {hold-key: '$(openssl rand -hex 32)'}\"" .metadata.name $.Release.Namespace) }}
{{- end }}
{{- end }}
{{- end }}
{{- if and $v.production (not (include "rensa.genesisConfigMap" .)) }}
{{- fail "production=true refuses the development network, because its faucet key is public: set your own genesis in genesis.document or genesis.existingConfigMap (see docs/operate/quorum.md#a-network-of-your-own)." }}
{{- end }}
{{- if and $v.production $v.lab.enabled }}
{{- fail "lab.enabled and production exclude each other, because the lab disturbs connections on purpose: set one of them to false." }}
{{- end }}
{{- if and $v.lab.enabled (not $v.node.admin.existingSecret) }}
{{- fail "lab.enabled=true needs a key with which the explorer commands the nodes: create a Secret (kubectl create secret generic NAME --from-literal=admin-key=$(openssl rand -hex 32)) and name it in node.admin.existingSecret." }}
{{- end }}
{{- if and $v.lab.enabled $v.explorer.enabled (gt (int $v.explorer.replicas) 1) }}
{{- fail "lab.enabled=true needs explorer.replicas=1, because replicas do not share the state of the lab." }}
{{- end }}
{{- $explorerHost := or (and $v.ingress.enabled $v.ingress.hosts.explorer) (and $v.httpRoute.enabled $v.httpRoute.hosts.explorer) (include "rensa.signIn.host" (dict "root" . "component" "explorer")) }}
{{- if and $v.lab.enabled $v.explorer.enabled (or $explorerHost $v.networkPolicy.explorerClients) (not $v.explorer.admin.existingSecret) }}
{{- fail "lab.enabled=true lets everyone who reaches the explorer split the network, so the explorer needs a key: create a Secret (kubectl create secret generic NAME --from-literal=admin-key=$(openssl rand -hex 32)) and name it in explorer.admin.existingSecret." }}
{{- end }}
{{- if and $v.production $v.wallet.enabled (not $v.wallet.masterSecret.existingSecret) }}
{{- fail "production=true needs a master secret that is not stored beside the wallet's database: create a Secret (kubectl create secret generic NAME --from-literal=master-secret=$(openssl rand -hex 32)) and name it in wallet.masterSecret.existingSecret." }}
{{- end }}
{{- range $component, $lies := dict "wallet" "the wallet's database" "explorer" "the explorer's index" }}
{{- $c := index $v $component }}
{{- if and $c.enabled (gt (int $c.replicas) 1) (not $c.postgresql.enabled) }}
{{- fail (printf "%s.replicas is above 1: without PostgreSQL %s is one SQLite file, and only one process can use it. Set %s.postgresql.enabled, or %s.replicas to 1." $component $lies $component $component) }}
{{- end }}
{{- if and $c.enabled $c.postgresql.enabled (not $c.postgresql.existingSecret) }}
{{- fail (printf "%s.postgresql.enabled is true: name the Secret with the database's password in %s.postgresql.existingSecret." $component $component) }}
{{- end }}
{{- end }}
{{- if and $v.wallet.enabled $v.wallet.postgresql.enabled (not $v.wallet.masterSecret.existingSecret) }}
{{- fail "wallet.postgresql.enabled is true: all replicas need the same master secret. Name its Secret in wallet.masterSecret.existingSecret." }}
{{- end }}
{{- $tokens := include "rensa.override" (list $ "wallet" "quarkus.oidc.tenant-enabled") | fromJson }}
{{- $hasTokens := or (and $tokens (ne (get $tokens "value") "false")) (include "rensa.signIn.host" (dict "root" . "component" "wallet")) }}
{{- if and $v.wallet.enabled $v.networkPolicy.walletClients (not $v.wallet.admin.existingSecret) (not $hasTokens) }}
{{- fail "networkPolicy.walletClients is set, but a wallet without a key refuses all these clients: create a Secret (kubectl create secret generic NAME --from-literal=admin-key=$(openssl rand -hex 32)) and name it in wallet.admin.existingSecret, or configure tokens (quarkus.oidc.… in wallet.config)." }}
{{- end }}
{{- range $kind := list "ingress" "httpRoute" }}
{{- $entry := index $v $kind }}
{{- if $entry.enabled }}
{{- if not (or $entry.hosts.explorer $entry.hosts.wallet $entry.hosts.node $v.signIn.enabled) }}
{{- fail (printf "%s.enabled is true, but there is no host: set %s.hosts.explorer, .wallet or .node." $kind $kind) }}
{{- end }}
{{- $hosts := values $entry.hosts | compact }}
{{- if ne (len $hosts) (len (uniq $hosts)) }}
{{- fail (printf "%s.hosts has one host for two services, so only one of them could be reached: give each its own." $kind) }}
{{- end }}
{{- range $component := list "explorer" "wallet" "node" }}
{{- if and (index $entry.hosts $component) $v.networkPolicy.enabled (not (index $v.networkPolicy (printf "%sClients" $component))) }}
{{- fail (printf "%s.hosts.%s is set, but networkPolicy.%sClients is empty: add the namespace of your controller, for example [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress-nginx}}}]." $kind $component $component) }}
{{- end }}
{{- if and (index $entry.hosts $component) (ne $component "node") (not (index $v $component).enabled) }}
{{- fail (printf "%s.hosts.%s is set, but %s.enabled is false." $kind $component $component) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if and $v.httpRoute.enabled (not $v.httpRoute.parentRefs) }}
{{- fail "httpRoute.enabled is true, but httpRoute.parentRefs is empty: name a gateway." }}
{{- end }}
{{- if and $v.httpRoute.enabled (not (.Capabilities.APIVersions.Has "gateway.networking.k8s.io/v1")) }}
{{- fail "httpRoute.enabled is true, but the cluster does not support gateway.networking.k8s.io/v1: install the Gateway API, or use ingress (with helm template: --api-versions gateway.networking.k8s.io/v1)." }}
{{- end }}
{{- /* A service does not start with two sources of one secret. */}}
{{- range list
  (list "node" "rensa.admin-key-file" "node.admin.existingSecret" $v.node.admin.existingSecret)
  (list "node" "rensa.admin-key" "node.validators.ownAdminKeys" (include "rensa.ownAdminKeys" .))
  (list "wallet" "rensa.wallet.passphrase" "wallet.masterSecret.existingSecret" (and $v.wallet.enabled $v.wallet.masterSecret.existingSecret))
  (list "wallet" "rensa.wallet.access.admin-key-file" "wallet.admin.existingSecret" (and $v.wallet.enabled $v.wallet.admin.existingSecret)) }}
{{- $where := include "rensa.overriddenAt" (list $ (index . 0) (index . 1)) }}
{{- if and $where (last .) }}
{{- fail (printf "%s and %s provide the same secret: choose one." $where (index . 2)) }}
{{- end }}
{{- end }}
{{- $lab := include "rensa.override" (list $ "node" "rensa.lab.enabled") | fromJson }}
{{- if and $v.production (eq (get $lab "value") "true") }}
{{- fail (printf "%s and production exclude each other: remove the setting." $lab.where) }}
{{- end }}
