# A quorum network with four validators and one follower. ./rensa genesis creates such values and the Secrets.
# Take the names of the Secrets from its secrets.yaml, and create the claim for the backup.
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
  existingClaim: points-backup
