# The chart of the last release has no values for the TLS of wallet and explorer, so settings and volumes take their place.
wallet:
  config:
    quarkus.http.ssl-port: 8090
    <<: &tls
      quarkus.http.insecure-requests: disabled
      quarkus.http.tls-configuration-name: server
      quarkus.tls.server.key-store.pem.0.cert: /etc/rensa/tls/tls.crt
      quarkus.tls.server.key-store.pem.0.key: /etc/rensa/tls/tls.key
  extraVolumes: [{name: tls, secret: {secretName: wallet-tls}}]
  extraVolumeMounts: [{name: tls, mountPath: /etc/rensa/tls}]
explorer:
  config:
    quarkus.http.ssl-port: 8070
    <<: *tls
  extraVolumes: [{name: tls, secret: {secretName: explorer-tls}}]
  extraVolumeMounts: [{name: tls, mountPath: /etc/rensa/tls}]
