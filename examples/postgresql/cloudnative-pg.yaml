# UNTESTED: no test of Rensa runs CloudNativePG. Rehearse a failover before you rely on this manifest.
# The URL is jdbc:postgresql://rensa-database-rw:5432/rensa_wallet. The Secret rensa-database-app has the password.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: rensa-database
spec:
  instances: 3
  # A stopping primary waits this many seconds for open connections, and refuses new ones. The services keep theirs open,
  # so the default would delay the failover by 180 s.
  smartShutdownTimeout: 10
  postgresql:
    synchronous:
      # Each commit waits for either standby, so one of them can reboot.
      method: any
      number: 1
      dataDurability: required
      # Promotes a standby only if it certainly has all commits. This field needs CloudNativePG 1.28.
      failoverQuorum: true
    parameters:
      max_connections: "200"
  bootstrap:
    initdb:
      database: rensa_wallet
      owner: rensa_wallet
  storage:
    size: 20Gi
