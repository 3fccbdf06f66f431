---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rensa-wallet
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: wallet
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
  annotations:
    # Tells later charts that the upgrade needs no wallet.convertPayments.
    rensa/payments: compact
data:
  application.properties: |
    config_ordinal=290
    quarkus.http.host=0.0.0.0
    quarkus.http.port=8090
    quarkus.management.host=0.0.0.0
    quarkus.management.port=9000
    rensa.production=false
    rensa.wallet.data-dir=/var/lib/rensa/data
    rensa.wallet.dns-names=rensa-peers:8080
