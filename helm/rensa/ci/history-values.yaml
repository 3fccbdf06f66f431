# Four validators that keep a month of blocks, and one follower that keeps all. With the values of ./rensa genesis, leave out the
# genesis and the names of the Secrets. The sizes are those of docs/operate/sizing.md for a year: at 20 payments per second for the nodes,
# and at one for wallet and explorer. Set them before the first installation.
production: true
genesis:
  existingConfigMap: points-genesis
node:
  replicas: 5
  validators:
    existingSecret: points-validators
    ownAdminKeys: true
  history:
    window: 30d
    keepAll: [4]
    allBlocksSize: 320Gi
  persistence:
    size: 30Gi
wallet:
  admin:
    existingSecret: points-wallet
  masterSecret:
    existingSecret: points-wallet
  backup:
    existingClaim: points-wallet-backup
    existingSecret: points-passphrase
  persistence:
    size: 110Gi
explorer:
  window: 30d
  persistence:
    size: 10Gi
backup:
  existingClaim: points-backup
