# One of several organisations, with a validator and a follower. ./rensa validator-key creates such values and the Secrets.
# The private keys of this list are public. Pass your own list with --set-file members.list=members.txt.
production: true
genesis:
  existingConfigMap: points-genesis
members:
  name: bank
  address: ledger.bank.example:7400
  list: |
    bank=validator1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqn0fa2f@ledger.bank.example:7400
    bank-1=validator1pccz8l9zpa47k6vz9gphftsrumpw80rjt3nhnefat4symjhrsnmjsr76h5f
    shop=validator1plycg5qvjtrp3qjf5f7zl382j9x6nrjz9sdhenvyxq8c3808qxmusg3pw27@ledger.shop.example:7500
node:
  replicas: 2
  validators:
    existingSecret: bank-validators
    ownAdminKeys: true
wallet:
  admin:
    existingSecret: bank-wallet
  masterSecret:
    existingSecret: bank-wallet
backup:
  existingClaim: bank-backup
