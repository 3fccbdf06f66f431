# A quorum network with four validators and one follower. ./rensa genesis creates such values and the Secrets.
# Take the names of the Secrets from its secrets.yaml.
production: true
genesis:
  existingConfigMap: points-genesis
node:
  replicas: 5
  validators:
    existingSecret: points-validators
  admin:
    existingSecret: points-validators
wallet:
  admin:
    existingSecret: points-wallet
  masterSecret:
    existingSecret: points-wallet
