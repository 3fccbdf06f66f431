# What the operator adds when a rollback is no longer planned.
node:
  replicas: 5
  apiTls:
    existingSecret: node-tls
  history:
    # Longer than a restart of the follower, and short enough for the validators to delete blocks during the rehearsal.
    window: 90s
    keepAll: [4]
  extraEnv:
    - {name: RENSA_HISTORY_ALLOW_SHORT_WINDOW, value: "true"}
wallet:
  config:
    rensa.wallet.shared-earnings: true
  backup:
    existingClaim: wallet-backup
    existingSecret: operator
    key: password
    schedule: "*/2 * * * *"
explorer:
  window: 30d
