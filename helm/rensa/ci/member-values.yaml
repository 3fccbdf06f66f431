# One of several organisations, with a validator and a follower. ./rensa validator-key creates such values and the Secrets.
# The private keys of this list are public. Pass your own list with --set-file members.list=members.txt.
# The sizes are those of docs/operate/sizing.md for a year at one payment per second.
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
  persistence:
    size: 16Gi
wallet:
  admin:
    existingSecret: bank-wallet
  masterSecret:
    existingSecret: bank-wallet
  backup:
    existingClaim: bank-wallet-backup
    existingSecret: bank-passphrase
  persistence:
    size: 96Gi
explorer:
  persistence:
    size: 63Gi
backup:
  existingClaim: bank-backup
