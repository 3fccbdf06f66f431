# What the settings quarkus.kubernetes.* cannot express. The build merges it into target/kubernetes/kubernetes.yml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: rensa-wallet
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rensa-wallet
spec:
  template:
    spec:
      automountServiceAccountToken: false
      # Kubernetes would create variables for services, such as RENSA_NODE_PORT, which look like settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      containers:
        - name: rensa-wallet
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
            seccompProfile:
              type: RuntimeDefault
