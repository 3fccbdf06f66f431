# A network of permitted miners with a certificate authority.
production: true
allowUnsafe:
  mining: true
genesis:
  existingConfigMap: company-genesis
image:
  registry: registry.example.com/platform
node:
  replicas: 5
  admin:
    existingSecret: rensa-admin
  tls:
    existingSecret: rensa-peers-tls
  allowedKeys:
    - 79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798
    - c6047f9441ed7d6d3045406e95c07cd85c778e4b8cef3ca7abac09b95c709ee5
    - f9308a019258c31049344f85f89d5229b531c845836f99b08601f113bce036f9
    - e493dbf1c10d80f3581e4904930b1404cc6c13900ee0758474fa94abe8c4cd13
    - 2f8bde4d1a07209355b4a7250a5c5128e88b84bddc619ab7cba8d569b240efe4
  config:
    rensa.discovery.exchange-enabled: false
  persistence:
    size: 16Gi
wallet:
  admin:
    existingSecret: rensa-wallet-admin
  masterSecret:
    existingSecret: rensa-wallet
  backup:
    existingClaim: rensa-wallet-backup
    existingSecret: rensa-passphrase
  persistence:
    size: 96Gi
explorer:
  persistence:
    size: 63Gi
networkPolicy:
  outsidePeers:
    - ipBlock:
        cidr: 192.0.2.0/24
