# A quorum network with four validators and one follower. ./rensa genesis creates such values and the Secrets.
# Take the names of the Secrets from its secrets.yaml, and create the PVCs and the passphrase for the backups.
# The sizes are those of docs/operate/sizing.md for a year at one payment per second.
production: true
genesis:
  existingConfigMap: points-genesis
node:
  replicas: 5
  validators:
    existingSecret: points-validators
    ownAdminKeys: true
  persistence:
    size: 16Gi
wallet:
  admin:
    existingSecret: points-wallet
  masterSecret:
    existingSecret: points-wallet
  backup:
    existingClaim: points-wallet-backup
    existingSecret: points-passphrase
  persistence:
    size: 96Gi
explorer:
  persistence:
    size: 63Gi
backup:
  existingClaim: points-backup
  verifySchedule: 0 3 * * 0
