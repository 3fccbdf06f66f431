# Comments that begin with "--" describe the value below them. ./rensa chart copies them to the chart's README.

# -- Replaces the chart's name in resource names
nameOverride: ""
# -- Replaces the whole prefix of resource names
fullnameOverride: ""
# -- Labels for every resource
commonLabels: {}
# -- Refuses settings that are unsafe in production: the development network, whose faucet key is public, generated secrets, the lab, and those of `allowUnsafe`. It also asks for the volumes' sizes
production: false
allowUnsafe:
  # -- Permits a network that mines in production. Whoever has one CPU core in it can rewrite confirmed payments
  mining: false
  # -- Permits production without `backup.existingClaim`, for example if another member backs the ledger up
  noLedgerBackup: false
  # -- Permits production without `wallet.backup.existingClaim`, for example if PostgreSQL has its own backups
  noWalletBackup: false
  # -- Permits an Ingress, an HTTPRoute or an outside Service without TLS in production, for example behind a load balancer that ends TLS
  routeWithoutTls: false
  # -- Permits an Ingress, an HTTPRoute or an outside Service for the explorer or the nodes in production. Everybody who reaches it reads all payments
  ledgerWithoutSignIn: false
# -- Format of the logs of nodes, wallet and explorer: `text` or `json`
logFormat: text

lab:
  # -- Whether the explorer can disturb connections between nodes on purpose. Needs `node.admin.existingSecret`, and `explorer.admin.existingSecret` if others can reach the explorer
  enabled: false

genesis:
  # -- The network's genesis document in JSON; empty for the development network. It cannot be changed later
  document: ""
  # -- Existing ConfigMap that contains the document as `genesis.json`
  existingConfigMap: ""
  # -- For a large document: the number of ConfigMaps that contain it. Their names are `existingConfigMap` with `-0`, `-1` and so on. `./rensa genesis` writes them
  parts: 0
  # -- The network's hash. If set, nodes refuse any other genesis document
  networkHash: ""

members:
  # -- The list of members, from `--set-file members.list=members.txt`. It closes the network to all others. A change restarts no pod (docs/operate/members.md#on-kubernetes)
  list: ""
  # -- This member's name in the list, which is that of pod 0. Further pods are `NAME-1`, `NAME-2` and so on
  name: ""
  # -- `HOST:PORT` at which the other members reach pod 0. A Service opens that port; empty for a member that only dials out
  address: ""
  service:
    # -- Type of that Service. With `NodePort`, the port of `members.address` is the node port
    type: LoadBalancer
    # -- Annotations
    annotations: {}

image:
  # -- Registry of all images, without a trailing slash
  registry: ""
  # -- Tag of all images; by default the chart's `appVersion`. `latest` is refused
  tag: ""
  # -- Pull policy
  pullPolicy: IfNotPresent
  # -- Pull secrets, as `[{name: …}]`
  pullSecrets: []

security:
  # -- User and group of all processes; `null` lets the platform choose. `auto` means `null` on OpenShift, and 10001 elsewhere
  runAsUser: auto

serviceAccount:
  # -- Whether to create a service account. Its token is not mounted, because no pod uses the Kubernetes API
  create: true
  # -- Name of the service account, new or existing
  name: ""

node:
  # -- Number of nodes. Scaling restarts no running node
  replicas: 3
  # -- Stops all nodes and the backup of the chain, and changes no other pod. A restore needs it
  stopped: false
  # -- Stops the pod with this number and all higher ones, and changes no other pod; 0 for none. An import from the backup needs it
  stoppedFrom: 0
  image:
    # -- Repository
    repository: rensa/node
    # -- Tag for this image, instead of `image.tag`
    tag: ""
    # -- Digest (`sha256:…`), instead of a tag
    digest: ""
  # -- Further settings of a node (docs/reference/settings.md), such as `rensa.mempool.max-bytes: 134217728`
  config: {}
  discovery:
    dns:
      # -- Whether nodes find each other by the DNS records of the headless Service (docs/start/discovery.md)
      enabled: true
    probe:
      # -- Pod ranges in which nodes look for each other by TCP probes of port 7400, such as `[10.244.0.0/24]`; empty for no probing. Ask the cluster's owners first, because it looks like a port scan
      cidrs: []
  history:
    # -- How long the nodes of a quorum network keep blocks, in days such as `30d`; empty for ever. Older blocks are deleted under rules 3 (docs/operate/sizing.md)
    window: ""
    # -- Numbers of the pods that keep all blocks, such as `[4]`. They apply every block, and the backup asks them first
    keepAll: []
    # -- Size of a volume with all blocks: that of each pod in `keepAll`, and a temporary one that verifies the backup. By default `node.persistence.size`
    allBlocksSize: ""
  sync:
    # -- How the other pods fill an empty volume: `auto`, `full` or `snapshot`
    mode: auto
  mining:
    # -- Whether miners run after a start
    enabled: true
    # -- `continuous`, `on-demand` or `manual`
    mode: continuous
    # -- Limit for each node, in hashes per second
    maxHashesPerSecond: 20000
    # -- Address that receives the rewards; by default each node's own
    address: ""
  admin:
    # -- Secret with one key for administrative calls to all nodes. Without it they work only inside the pod, and only on a test network. Validators should use `node.validators.ownAdminKeys` instead
    existingSecret: ""
    # -- Key within the Secret
    key: admin-key
  tls:
    # -- Secret with `tls.crt`, `tls.key` (PKCS #8) and `ca.crt`, the same for all nodes. Nodes then also check certificates
    existingSecret: ""
    # -- Whether connecting nodes must present a certificate
    mutual: true
  apiTls:
    # -- Secret with `tls.crt`, `tls.key` and `ca.crt` for `*.rensa-peers.NAMESPACE.svc` and `rensa-node.NAMESPACE.svc`. The nodes' API then also has TLS on port 8443, which wallet, explorer, backup and Ingress use
    existingSecret: ""
  validators:
    # -- Secret with the keys of a quorum network's validators (`node-0.key`, `node-1.key` and so on), which `./rensa genesis` creates. A container sees only the key with its pod's number. Pods without a key are followers
    existingSecret: ""
    # -- Whether each node has its own admin key in that Secret (`node-0.admin-key` and so on). A node without one refuses administrative calls
    ownAdminKeys: false
    # -- Arms the validators for this version of the rules; 0 for none. The network switches when all are armed, and no rollback undoes that (docs/operate/upgrades.md)
    armRules: 0
  # -- Permitted node keys, as `validator1p…` or 64 hexadecimal digits. If set, all other nodes are refused. A change restarts the nodes, unlike one of `members.list`
  allowedKeys: []
  persistence:
    # -- Size of each node's volume (docs/operate/sizing.md). Production needs it, and other networks get 10Gi. A change needs the steps in docs/operate/kubernetes.md
    size: ""
    # -- Storage class; by default the cluster's
    storageClass: ""
    # -- What happens to the PersistentVolumeClaims when nodes or the release are deleted: `Retain` or `Delete`
    retention: Retain
  # -- Resources. The requests are what a small network uses, so that it fits on a laptop; request more for a busy one. There is no CPU limit, because throttling delays responses and checks, and the miner has its own limit
  resources:
    requests:
      cpu: 50m
      memory: 256Mi
    limits:
      memory: 2Gi
  # -- JVM options. Half of the memory limit is heap; the store's cache and the JVM itself use the other half
  jvmOptions: -XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders
  # -- Nodes are spread over this topology if possible
  topologyKey: kubernetes.io/hostname
  service:
    # -- Type of the service for clients
    type: ClusterIP
    # -- Annotations
    annotations: {}
  # -- Annotations of the pods
  podAnnotations: {}
  # -- Labels of the pods
  podLabels: {}
  # -- Node selector
  nodeSelector: {}
  # -- Tolerations
  tolerations: []
  # -- Affinity
  affinity: {}
  # -- Priority class
  priorityClassName: ""
  # -- Additional environment variables. They override `config`. Variables that the chart sets are refused
  extraEnv: []
  # -- Additional sources of environment variables
  extraEnvFrom: []
  # -- Additional volumes
  extraVolumes: []
  # -- Mounts of these volumes
  extraVolumeMounts: []

wallet:
  # -- Whether to install the wallet
  enabled: true
  # -- Number of replicas. More than one needs PostgreSQL. A restore needs 0, which also suspends the wallet's backup
  replicas: 1
  # -- Confirms the one upgrade from 0.6 or earlier, which converts the database and needs a backup for its rollback (docs/operate/upgrades.md). The old pods stop first, and the new ones get a week to start
  convertPayments: false
  image:
    # -- Repository
    repository: rensa/wallet
    # -- Tag for this image, instead of `image.tag`
    tag: ""
    # -- Digest (`sha256:…`), instead of a tag
    digest: ""
  # -- Further settings of the wallet, such as `rensa.wallet.confirmations: 12`
  config: {}
  admin:
    # -- Secret with an administrator's API key, 32 to 256 characters. Without it only `kubectl port-forward` reaches the wallet, and only on a test network
    existingSecret: ""
    # -- Key within the Secret
    key: admin-key
  tls:
    # -- Secret with `tls.crt` and `tls.key`. The wallet's port then accepts only TLS. All files of the Secret are in `/etc/rensa/tls`, so settings can name its `ca.crt`
    existingSecret: ""
  masterSecret:
    # -- Secret with at least 32 bytes that encrypt the wallets' keys. Without it the wallet creates a file beside its database
    existingSecret: ""
    # -- Key within the Secret
    key: master-secret
  backup:
    # -- Existing PersistentVolumeClaim to which a CronJob writes the wallet's backups. Use other storage than the wallet does
    existingClaim: ""
    # -- Secret with the passphrase that encrypts them. Keep a copy outside the cluster
    existingSecret: ""
    # -- Key within the Secret
    key: backup-passphrase
    # -- Schedule of the backup. A restore loses the cards, API keys and imported wallets that were added after the last run
    schedule: "5 * * * *"
    # -- Number of backups to keep
    keep: 24
  postgresql:
    # -- Whether to store the data in PostgreSQL. This permits several replicas, and none has a volume
    enabled: false
    # -- JDBC address
    url: jdbc:postgresql://postgresql:5432/rensa_wallet
    # -- Port of the database's pods. The NetworkPolicy opens it, and the ports in the address
    port: 5432
    # -- User
    username: rensa_wallet
    # -- Secret with the password
    existingSecret: ""
    # -- Key within the Secret
    key: password
  persistence:
    # -- Size of the volume (docs/operate/sizing.md). Production needs it, and other networks get 1Gi
    size: ""
    # -- Storage class; by default the cluster's
    storageClass: ""
    # -- Existing PersistentVolumeClaim to use instead
    existingClaim: ""
  # -- Resources, without a CPU limit as for the nodes
  resources:
    requests:
      cpu: 25m
      memory: 256Mi
    limits:
      memory: 768Mi
  # -- JVM options
  jvmOptions: -XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders -XX:+UseSerialGC
  service:
    # -- Type of the service
    type: ClusterIP
    # -- Annotations
    annotations: {}
  # -- Annotations of the pods
  podAnnotations: {}
  # -- Labels of the pods
  podLabels: {}
  # -- Node selector
  nodeSelector: {}
  # -- Tolerations
  tolerations: []
  # -- Affinity
  affinity: {}
  # -- Priority class
  priorityClassName: ""
  # -- Additional environment variables. They override `config`. Variables that the chart sets are refused
  extraEnv: []
  # -- Additional sources of environment variables
  extraEnvFrom: []
  # -- Additional volumes
  extraVolumes: []
  # -- Mounts of these volumes
  extraVolumeMounts: []

explorer:
  # -- Whether to install the explorer
  enabled: true
  # -- Number of replicas. More than one needs PostgreSQL and excludes the lab
  replicas: 1
  image:
    # -- Repository
    repository: rensa/explorer
    # -- Tag for this image, instead of `image.tag`
    tag: ""
    # -- Digest (`sha256:…`), instead of a tag
    digest: ""
  # -- Further settings of the explorer, such as `rensa.explorer.poll-interval: 2s`
  config: {}
  # -- How long the index keeps blocks and transactions, in days such as `90d`; empty for ever
  window: ""
  admin:
    # -- Secret with the key for administrative calls: the lab, and rebuilding the index. Without it they work only through `kubectl port-forward`
    existingSecret: ""
    # -- Key within the Secret
    key: admin-key
  tls:
    # -- Secret with `tls.crt` and `tls.key`, as for the wallet
    existingSecret: ""
  postgresql:
    # -- Whether to store the index in PostgreSQL. This permits several replicas, of which one writes, and none has a volume
    enabled: false
    # -- JDBC address
    url: jdbc:postgresql://postgresql:5432/rensa_explorer
    # -- Port of the database's pods. The NetworkPolicy opens it, and the ports in the address
    port: 5432
    # -- User
    username: rensa_explorer
    # -- Secret with the password
    existingSecret: ""
    # -- Key within the Secret
    key: password
  persistence:
    # -- Whether the index has a volume. It can be rebuilt from the nodes. While `node.history.window` is set, Helm keeps the volume, because they may lack old blocks
    enabled: true
    # -- Size of the volume (docs/operate/sizing.md). Production needs it, and other networks get 5Gi
    size: ""
    # -- Storage class; by default the cluster's
    storageClass: ""
    # -- Existing PersistentVolumeClaim to use instead
    existingClaim: ""
  # -- Resources, without a CPU limit as for the nodes
  resources:
    requests:
      cpu: 25m
      memory: 256Mi
    limits:
      memory: 768Mi
  # -- JVM options
  jvmOptions: -XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders -XX:+UseSerialGC
  service:
    # -- Type of the service
    type: ClusterIP
    # -- Annotations
    annotations: {}
  # -- Annotations of the pods
  podAnnotations: {}
  # -- Labels of the pods
  podLabels: {}
  # -- Node selector
  nodeSelector: {}
  # -- Tolerations
  tolerations: []
  # -- Affinity
  affinity: {}
  # -- Priority class
  priorityClassName: ""
  # -- Additional environment variables. They override `config`. Variables that the chart sets are refused
  extraEnv: []
  # -- Additional sources of environment variables
  extraEnvFrom: []
  # -- Additional volumes
  extraVolumes: []
  # -- Mounts of these volumes
  extraVolumeMounts: []

backup:
  # -- Existing PersistentVolumeClaim to which a CronJob writes the backup of a quorum network's chain. Use other storage than the nodes do
  existingClaim: ""
  # -- Schedule of the backup. A restore loses the payments after the last run
  schedule: "*/10 * * * *"
  # -- Whether nodes with a window keep the blocks that the backup lacks. The backup then gets `hold-key` from the validators' Secret, which permits nothing else, or the key in `node.admin.existingSecret` if that is set
  hold: false
  # -- Schedule on which a CronJob verifies the whole backup, such as `0 3 * * 0`. It needs temporary space for all blocks: a volume of `node.history.allBlocksSize`, or else the machine's disk
  verifySchedule: ""
  # -- Annotations of the pods that back up, verify and restore. Use them to switch off a sidecar that would keep these Jobs running
  podAnnotations: {}

networkPolicy:
  # -- Whether to block all connections that the services do not need. `kubectl port-forward` is not affected
  enabled: true
  # -- Additional clients of the nodes' API, as `from` of a NetworkPolicy
  nodeClients: []
  # -- Clients of the wallet. Every call also needs an API key
  walletClients: []
  # -- Clients of the explorer
  explorerClients: []
  # -- Nodes outside of this release, as `from` and `to` for the peer port. If it is empty, a member accepts connections from any address, and dials the ports in its list
  outsidePeers: []
  # -- Clients that may read metrics
  monitoring:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  # -- Additional egress rules of the wallet, for example to an identity provider
  walletEgress: []

ingress:
  # -- Whether to create an Ingress with a rule for each host below
  enabled: false
  # -- Ingress class; by default the cluster's
  className: ""
  # -- Annotations. Payouts and batches need bodies of 6 MiB, and restores up to 4 GiB and ten minutes; the chart permits that for ingress-nginx
  annotations: {}
  # -- TLS Secret for all hosts
  tlsSecret: ""
  hosts:
    # -- Host of the explorer
    explorer: ""
    # -- Host of the wallet
    wallet: ""
    # -- Host of the nodes' API
    node: ""

httpRoute:
  # -- Whether to create an HTTPRoute for each host below
  enabled: false
  # -- Gateways of the routes. In production each needs `port: 443`, or a `sectionName` that contains `https`
  parentRefs: []
  # -- Longest time for a response. `0s` sets no limit, which event streams and backups need. Leave it empty for GKE's gateway, or if the Gateway API is older than 1.2
  requestTimeout: 0s
  hosts:
    # -- Host of the explorer
    explorer: ""
    # -- Host of the wallet
    wallet: ""
    # -- Host of the nodes' API
    node: ""

signIn:
  # -- Whether people sign in to the pages of wallet and explorer at your OpenID Connect provider (docs/operate/sign-in.md)
  enabled: false
  # -- URL of the provider, as in the claim `iss`
  issuer: ""
  # -- The provider's `end_session_endpoint`
  signOutUrl: ""
  # -- ID of the client at the provider
  clientId: rensa
  # -- Secret with `client-secret` and `cookie-secret`
  existingSecret: ""
  # -- Secret with `ca.crt`, if the provider's certificate is from a private authority
  authoritySecret: ""
  # -- Secret with `tls.crt` and `tls.key`. The proxies then accept only TLS. Restart them after a renewal
  tlsSecret: ""
  # -- Claim of the ID token that lists a person's roles
  rolesClaim: rensa_roles
  hosts:
    # -- Host at which people open the wallet, with HTTPS. `ingress` and `httpRoute` add a route for it
    wallet: ""
    # -- The same for the explorer
    explorer: ""
  groups:
    # -- Entries of that claim that admit a person to the wallet
    wallet: [reader, spender, approver, admin, enroller]
    # -- The same for the explorer
    explorer: [reader, spender, approver, admin]
  # -- Egress rules with which proxies and wallet reach the provider. By default they may call any address at the issuer's port
  providerEgress: []
  # -- Image of oauth2-proxy, with its tag or digest
  proxyImage: quay.io/oauth2-proxy/oauth2-proxy:v7.15.6
  # -- Number of replicas of each proxy
  replicas: 2
  # -- Resources of a proxy
  resources:
    requests:
      cpu: 10m
      memory: 32Mi
    limits:
      memory: 128Mi
  # -- Further variables of oauth2-proxy, such as `OAUTH2_PROXY_SCOPE`
  extraEnv: []

monitoring:
  serviceMonitor:
    # -- Whether to create a ServiceMonitor, if the cluster supports it
    enabled: true
    # -- Interval between two readings
    interval: 15s
    # -- Labels by which your Prometheus selects resources
    labels: {}
  rules:
    # -- Whether to install the alerts, if the cluster supports PrometheusRules
    enabled: true
    # -- Labels by which your Prometheus selects resources
    labels: {}
    # -- Alerts to leave out
    disabled: []
  dashboards:
    # -- Whether to create ConfigMaps with Grafana dashboards
    enabled: true
    # -- Labels by which Grafana's sidecar selects them
    labels:
      grafana_dashboard: "1"

tests:
  # -- Whether to install `helm test`, which checks a payment, or a new final block, on every node. Needs `wallet.admin.existingSecret`
  enabled: true
