# Values of ./rensa kind and ./rensa minikube.
image:
  # The images were loaded into the cluster. A public registry may have a stranger's images of the same names.
  pullPolicy: Never
# All pods share one computer, so each node gets less of it.
node:
  resources:
    limits:
      memory: 1Gi
  persistence:
    size: 1Gi
wallet:
  admin:
    existingSecret: rensa-wallet-admin
