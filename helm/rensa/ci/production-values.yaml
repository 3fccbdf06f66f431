# Production: your own genesis, wallets and explorers on PostgreSQL, and the wallet behind a gateway.
production: true
genesis:
  existingConfigMap: company-genesis
image:
  registry: registry.example.com/platform
  pullSecrets:
    - name: registry
node:
  replicas: 5
  validators:
    existingSecret: rensa-validators
    ownAdminKeys: true
  persistence:
    size: 100Gi
    storageClass: fast
  resources:
    requests:
      cpu: 500m
      memory: 2Gi
    limits:
      memory: 4Gi
  topologyKey: topology.kubernetes.io/zone
wallet:
  replicas: 3
  admin:
    existingSecret: rensa-wallet-admin
  masterSecret:
    existingSecret: rensa-wallet
  backup:
    existingClaim: rensa-wallet-backup
    existingSecret: rensa-passphrase
  postgresql:
    enabled: true
    url: jdbc:postgresql://postgresql.databases:5432/rensa_wallet
    existingSecret: rensa-wallet-database
explorer:
  replicas: 2
  postgresql:
    enabled: true
    url: jdbc:postgresql://postgresql.databases:5432/rensa_explorer
    existingSecret: rensa-explorer-database
backup:
  existingClaim: rensa-backup
networkPolicy:
  walletClients:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: gateway
httpRoute:
  enabled: true
  parentRefs:
    - name: public
      namespace: gateway
      sectionName: https
  hosts:
    wallet: pay.example.com
monitoring:
  serviceMonitor:
    labels:
      release: kube-prometheus-stack
  rules:
    labels:
      release: kube-prometheus-stack
