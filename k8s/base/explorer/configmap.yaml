---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rensa-explorer
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: explorer
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
data:
  application.properties: |
    config_ordinal=290
    quarkus.http.host=0.0.0.0
    quarkus.http.port=8070
    quarkus.management.host=0.0.0.0
    quarkus.management.port=9000
    rensa.explorer.allowed-hosts=rensa-explorer,rensa-explorer.rensa,rensa-explorer.rensa.svc,rensa-explorer.rensa.svc.cluster.local
    rensa.explorer.data-dir=/var/lib/rensa/data
    rensa.explorer.dns-names=rensa-peers:8080
    rensa.explorer.nodes=
