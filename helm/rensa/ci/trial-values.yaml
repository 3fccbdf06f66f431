# Values for a trial of your own genesis, with small volumes and no backups. docs/operate/production.md has those for real payments.
allowUnsafe:
  noLedgerBackup: true
  noWalletBackup: true
node:
  persistence:
    size: 10Gi
wallet:
  persistence:
    size: 1Gi
explorer:
  persistence:
    size: 5Gi
