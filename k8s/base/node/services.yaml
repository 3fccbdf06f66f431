---
# For peers and Prometheus. It includes pods that are not ready, because nodes must find each other before they are ready, and
# Prometheus must read nodes that catch up.
apiVersion: v1
kind: Service
metadata:
  name: rensa-peers
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: node
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: node
  ports:
    - name: peer
      port: 7400
      targetPort: peer
      appProtocol: tcp
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
    - name: management
      port: 9000
      targetPort: management
      appProtocol: http
---
# A fixed address of the first node. Pods meet there while DNS caches still hold old pod addresses, or none.
apiVersion: v1
kind: Service
metadata:
  name: rensa-seed
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: node
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
spec:
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: node
    apps.kubernetes.io/pod-index: "0"
  ports:
    - name: peer
      port: 7400
      targetPort: peer
      appProtocol: tcp
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
---
# For clients. It includes only nodes that have caught up.
apiVersion: v1
kind: Service
metadata:
  name: rensa-node
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: node
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: node
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
