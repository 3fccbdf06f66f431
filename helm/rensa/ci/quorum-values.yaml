# A quorum network with four validators and one follower. ./rensa genesis creates such values and the Secrets.
# Take the names of the Secrets from its secrets.yaml, and create the PVCs and the passphrase for the backups.
production: true
genesis:
  existingConfigMap: points-genesis
node:
  replicas: 5
  validators:
    existingSecret: points-validators
    ownAdminKeys: true
wallet:
  admin:
    existingSecret: points-wallet
  masterSecret:
    existingSecret: points-wallet
  backup:
    existingClaim: points-wallet-backup
    existingSecret: points-passphrase
backup:
  existingClaim: points-backup
  verifySchedule: 0 3 * * 0
