# A comment that begins with "--" describes the value under it; the chart's README is made from them.

# -- Instead of the chart's name in names of resources
nameOverride: ""
# -- Instead of release and chart in names of resources
fullnameOverride: ""
# -- Labels for every resource
commonLabels: {}
# -- In earnest: the development network, whose faucet key everybody knows, and secrets that are made on the spot are refused
production: false

lab:
  # -- Whether links between nodes can be broken on purpose, through the explorer; refused with `production`. It wants `node.admin.existingSecret`, and `explorer.admin.existingSecret` where others reach the explorer
  enabled: false

genesis:
  # -- The network's genesis document, JSON; empty: the development network. It can never be changed afterwards
  document: ""
  # -- A ConfigMap that holds it under `genesis.json`, instead
  existingConfigMap: ""

image:
  # -- Registry in front of all repositories, without a slash at its end
  registry: ""
  # -- Tag of all images; empty: the chart's `appVersion`. `latest` is refused
  tag: ""
  # -- When nodes of the cluster pull
  pullPolicy: IfNotPresent
  # -- Secrets for the registry, as `[{name: …}]`
  pullSecrets: []

security:
  # -- User and group of all processes; `null` leaves the choice to the platform, as OpenShift wants it
  runAsUser: 10001

serviceAccount:
  # -- Whether to make one. Its token is mounted nowhere, because nothing here speaks to the cluster
  create: true
  # -- Its name, made or there already
  name: ""

node:
  # -- How many nodes. Scaling restarts nobody
  replicas: 3
  image:
    # -- Repository
    repository: rensa/node
    # -- Instead of `image.tag`
    tag: ""
    # -- `sha256:…`, instead of any tag
    digest: ""
  # -- Further settings of a node (docs/operations.md), such as `rensa.mempool.max-bytes: 134217728`
  config: {}
  mining:
    # -- Whether the miners run from the start
    enabled: true
    # -- `continuous`, `on-demand` or `manual`
    mode: continuous
    # -- The cap of each node, in hashes a second
    maxHashesPerSecond: 20000
    # -- Address that is paid; empty: each node's own
    address: ""
  admin:
    # -- Secret with the key that administrative calls must bring; without one they are answered inside the pod alone
    existingSecret: ""
    # -- Which of its entries
    key: admin-key
  tls:
    # -- Secret with `tls.crt`, `tls.key` (PKCS #8) and `ca.crt`, one for all nodes: encryption between nodes
    existingSecret: ""
    # -- Whether those who dial must show a certificate too
    mutual: true
  # -- Node keys, 64 hexadecimal digits each; if set, every other node is refused
  allowedKeys: []
  persistence:
    # -- Room for one node's chain. Enlarging it later: docs/operations.md
    size: 10Gi
    # -- Storage class; empty: the cluster's default
    storageClass: ""
    # -- What becomes of the claims when nodes or the release are deleted: `Retain` or `Delete`
    retention: Retain
  # -- No CPU limit: a node that is throttled answers and checks late, and its miner is capped anyway
  resources:
    requests:
      cpu: 250m
      memory: 1Gi
    limits:
      memory: 2Gi
  # -- Half of the limit is heap; the other half is the store's cache and the JVM's own
  jvmOptions: -XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders
  # -- Nodes are spread over this topology where that is possible
  topologyKey: kubernetes.io/hostname
  service:
    # -- Type of the service for clients
    type: ClusterIP
    # -- Its annotations
    annotations: {}
  # -- Annotations of the pods
  podAnnotations: {}
  # -- Labels of the pods
  podLabels: {}
  # -- Which nodes of the cluster
  nodeSelector: {}
  # -- Tolerations
  tolerations: []
  # -- Affinity
  affinity: {}
  # -- Priority class
  priorityClassName: ""
  # -- More environment variables
  extraEnv: []
  # -- More sources of environment variables
  extraEnvFrom: []
  # -- More volumes
  extraVolumes: []
  # -- Where they are mounted
  extraVolumeMounts: []

wallet:
  # -- Whether there is a wallet
  enabled: true
  # -- How many; more than one needs PostgreSQL
  replicas: 1
  image:
    # -- Repository
    repository: rensa/wallet
    # -- Instead of `image.tag`
    tag: ""
    # -- `sha256:…`, instead of any tag
    digest: ""
  # -- Further settings of the wallet, such as `rensa.wallet.confirmations: 12`
  config: {}
  admin:
    # -- Secret with an administrator's API key, 32 to 256 characters. Without one the wallet serves its own pod alone, which `kubectl port-forward` reaches and nothing else
    existingSecret: ""
    # -- Which of its entries
    key: admin-key
  masterSecret:
    # -- Secret with at least 32 bytes that seal the wallets' keys; without one a file is made beside the database
    existingSecret: ""
    # -- Which of its entries
    key: master-secret
  postgresql:
    # -- Whether the data lie in PostgreSQL; then there may be several wallets, and none has a volume
    enabled: false
    # -- Its JDBC address
    url: jdbc:postgresql://postgresql:5432/rensa_wallet
    # -- Port of that address, which the wallets may connect to
    port: 5432
    # -- User
    username: rensa_wallet
    # -- Secret with the password
    existingSecret: ""
    # -- Which of its entries
    key: password
  persistence:
    # -- Room for the database
    size: 1Gi
    # -- Storage class; empty: the cluster's default
    storageClass: ""
    # -- A claim that is there already
    existingClaim: ""
  # -- Limits on memory alone, as for the nodes
  resources:
    requests:
      cpu: 100m
      memory: 384Mi
    limits:
      memory: 768Mi
  # -- Flags of the JVM
  jvmOptions: -XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders -XX:+UseSerialGC
  service:
    # -- Type of the service
    type: ClusterIP
    # -- Its annotations
    annotations: {}
  # -- Annotations of the pods
  podAnnotations: {}
  # -- Labels of the pods
  podLabels: {}
  # -- Which nodes of the cluster
  nodeSelector: {}
  # -- Tolerations
  tolerations: []
  # -- Affinity
  affinity: {}
  # -- Priority class
  priorityClassName: ""
  # -- More environment variables
  extraEnv: []
  # -- More sources of environment variables
  extraEnvFrom: []
  # -- More volumes
  extraVolumes: []
  # -- Where they are mounted
  extraVolumeMounts: []

explorer:
  # -- Whether there is an explorer
  enabled: true
  # -- How many; more than one needs PostgreSQL, and goes with no lab
  replicas: 1
  image:
    # -- Repository
    repository: rensa/explorer
    # -- Instead of `image.tag`
    tag: ""
    # -- `sha256:…`, instead of any tag
    digest: ""
  # -- Further settings of the explorer, such as `rensa.explorer.poll-interval: 2s`
  config: {}
  admin:
    # -- Secret with the key that administrative calls must bring: those of the lab, and to build the index anew. Without one they are answered inside the pod alone, which `kubectl port-forward` reaches
    existingSecret: ""
    # -- Which of its entries
    key: admin-key
  postgresql:
    # -- Whether the index lies in PostgreSQL; then there may be several explorers, of which one writes, and none has a volume
    enabled: false
    # -- Its JDBC address
    url: jdbc:postgresql://postgresql:5432/rensa_explorer
    # -- Port of that address, which the explorers may connect to
    port: 5432
    # -- User
    username: rensa_explorer
    # -- Secret with the password
    existingSecret: ""
    # -- Which of its entries
    key: password
  persistence:
    # -- Whether the index is kept; it can be rebuilt from the nodes at any time
    enabled: true
    # -- Room for the index
    size: 5Gi
    # -- Storage class; empty: the cluster's default
    storageClass: ""
    # -- A claim that is there already
    existingClaim: ""
  # -- Limits on memory alone, as for the nodes
  resources:
    requests:
      cpu: 100m
      memory: 384Mi
    limits:
      memory: 768Mi
  # -- Flags of the JVM
  jvmOptions: -XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders -XX:+UseSerialGC
  service:
    # -- Type of the service
    type: ClusterIP
    # -- Its annotations
    annotations: {}
  # -- Annotations of the pods
  podAnnotations: {}
  # -- Labels of the pods
  podLabels: {}
  # -- Which nodes of the cluster
  nodeSelector: {}
  # -- Tolerations
  tolerations: []
  # -- Affinity
  affinity: {}
  # -- Priority class
  priorityClassName: ""
  # -- More environment variables
  extraEnv: []
  # -- More sources of environment variables
  extraEnvFrom: []
  # -- More volumes
  extraVolumes: []
  # -- Where they are mounted
  extraVolumeMounts: []

networkPolicy:
  # -- Whether everything is closed but what the services need. `kubectl port-forward` is never affected
  enabled: true
  # -- Who else may call the nodes' REST, as the `from` of a NetworkPolicy
  nodeClients: []
  # -- Who may call the wallet; each call needs a key besides
  walletClients: []
  # -- Who may open the explorer
  explorerClients: []
  # -- Nodes outside of this release, as the `from` and `to` of the peer port
  outsidePeers: []
  # -- Who may read metrics
  monitoring:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  # -- More egress rules of the wallet, such as for an issuer of tokens
  walletEgress: []

ingress:
  # -- Whether to make an Ingress, a rule for each host that is named
  enabled: false
  # -- Ingress class; empty: the cluster's default
  className: ""
  # -- Its annotations
  annotations: {}
  # -- Secret of TLS for all hosts
  tlsSecret: ""
  hosts:
    # -- Host of the explorer
    explorer: ""
    # -- Host of the wallet
    wallet: ""
    # -- Host of the nodes' REST
    node: ""

httpRoute:
  # -- Whether to make an HTTPRoute for each host that is named
  enabled: false
  # -- Gateways that it belongs to
  parentRefs: []
  hosts:
    # -- Host of the explorer
    explorer: ""
    # -- Host of the wallet
    wallet: ""
    # -- Host of the nodes' REST
    node: ""

monitoring:
  serviceMonitor:
    # -- Whether Prometheus is told of the services, where the cluster knows ServiceMonitors
    enabled: true
    # -- How often they are asked
    interval: 15s
    # -- Labels that your Prometheus selects by
    labels: {}
  rules:
    # -- Whether the alerts are installed, where the cluster knows PrometheusRules
    enabled: true
    # -- Labels that your Prometheus selects by
    labels: {}
    # -- Names of alerts to leave out
    disabled: []
  dashboards:
    # -- Whether ConfigMaps with Grafana's dashboards are made
    enabled: true
    # -- Labels that Grafana's sidecar selects by
    labels:
      grafana_dashboard: "1"

tests:
  # -- Whether `helm test` can be run: it sends a coin and sees it mined on every node. It needs `wallet.admin.existingSecret`
  enabled: true
