# What the settings quarkus.kubernetes.* cannot express. The build merges it into target/kubernetes/kubernetes.yml.
apiVersion: v1
kind: Service
metadata:
  name: rensa-peers
spec:
  clusterIP: None
  # Nodes must find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: rensa-node
  ports:
    - name: peer
      port: 7400
      targetPort: peer
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rensa-node
spec:
  serviceName: rensa-peers
  podManagementPolicy: Parallel
  template:
    spec:
      automountServiceAccountToken: false
      # Kubernetes would create variables for services, such as RENSA_NODE_PORT, which look like settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      containers:
        - name: rensa-node
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
            seccompProfile:
              type: RuntimeDefault
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
