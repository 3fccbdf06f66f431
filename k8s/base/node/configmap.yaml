---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rensa-node
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: node
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
data:
  application.properties: |
    config_ordinal=290
    chart.dns-names.rensa-node-0=_peer._tcp.rensa-peers
    quarkus.http.host=0.0.0.0
    quarkus.http.port=8080
    quarkus.management.host=0.0.0.0
    quarkus.management.port=9000
    rensa.data-dir=/var/lib/rensa
    rensa.discovery.dns.names=${chart.dns-names.${rensa.name}:_peer._tcp.rensa-peers,rensa-seed}
    rensa.mining.enabled=true
    rensa.mining.max-hashes-per-second=20000
    rensa.mining.mode=continuous
    rensa.peer.host=0.0.0.0
    rensa.peer.port=7400
    rensa.production=false
