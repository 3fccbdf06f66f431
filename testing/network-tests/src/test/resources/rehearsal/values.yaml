# The values of this cluster, for both releases. ./rensa genesis adds the genesis, the Secrets and production: true.
node:
  persistence:
    size: 10Gi
  tls:
    existingSecret: peers-tls
  # All pods share a few cores here, on which the optimising compiler would delay every start.
  jvmOptions: -XX:MaxRAMPercentage=50 -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - {key: kubernetes.io/hostname, operator: In, values: [@machines@]}
wallet:
  replicas: 2
  tls:
    existingSecret: wallet-tls
  jvmOptions: >-
    -XX:MaxRAMPercentage=50 -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
    -Djavax.net.ssl.trustStore=/etc/rensa/tls/trust.p12 -Djavax.net.ssl.trustStorePassword=rehearsal
  postgresql:
    enabled: true
    url: jdbc:postgresql://database.surroundings:5432/rensa_wallet?sslmode=verify-full&sslrootcert=/etc/rensa/tls/ca.crt
    existingSecret: wallet-passwords
  config:
    quarkus.oidc.tenant-enabled: true
    quarkus.oidc.auth-server-url: https://identity.surroundings:8443/realms/rensa
    quarkus.oidc.client-id: rensa-wallet
    quarkus.oidc.token.audience: rensa-wallet
    quarkus.oidc.roles.role-claim-path: groups
    quarkus.oidc.tls.tls-configuration-name: identity
    quarkus.tls.identity.trust-store.pem.certs: /etc/rensa/tls/ca.crt
    quarkus.http.proxy.proxy-address-forwarding: true
    quarkus.http.proxy.trusted-proxies: @proxy@
    rensa.wallet.webhooks.allowed-hosts: @operator@
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - {key: kubernetes.io/hostname, operator: In, values: [@walletMachines@]}
explorer:
  tls:
    existingSecret: explorer-tls
  jvmOptions: -XX:MaxRAMPercentage=50 -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
  postgresql:
    enabled: true
    url: jdbc:postgresql://database.surroundings:5432/rensa_explorer?sslmode=verify-full&sslrootcert=/etc/rensa/tls/ca.crt
    existingSecret: operator
  nodeSelector:
    kubernetes.io/hostname: @explorerMachine@
backup:
  existingClaim: ledger-backup
  schedule: "*/2 * * * *"
networkPolicy:
  walletClients: &proxy
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: surroundings}
      podSelector:
        matchLabels: {role: proxy}
  explorerClients: *proxy
  walletEgress:
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: surroundings}
          podSelector:
            matchLabels: {role: identity}
    - to:
        - ipBlock: {cidr: @operator@/32}
      ports:
        - port: @webhookPort@
