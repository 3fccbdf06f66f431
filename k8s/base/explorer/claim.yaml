---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: rensa-explorer
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: explorer
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 5Gi
