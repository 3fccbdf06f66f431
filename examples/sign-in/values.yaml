# Sign-in with the chart. docs/operate/sign-in.md has the steps.
signIn:
  enabled: true
  issuer: https://login.example.com/realms/company
  signOutUrl: https://login.example.com/realms/company/protocol/openid-connect/logout
  existingSecret: rensa-sign-in
  hosts:
    wallet: wallet.example.com
    explorer: explorer.example.com
httpRoute:
  enabled: true
  parentRefs:
    - {name: public, namespace: gateway, sectionName: https}
