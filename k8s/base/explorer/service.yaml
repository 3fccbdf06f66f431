---
apiVersion: v1
kind: Service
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
  type: ClusterIP
  selector:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: explorer
  ports:
    - name: http
      port: 8070
      targetPort: http
      appProtocol: http
    - name: management
      port: 9000
      targetPort: management
      appProtocol: http
