# Lists the pods of a Deployment for Prometheus.
apiVersion: v1
kind: Service
metadata: {name: @component@-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: @component@}
  ports: [{name: management, port: 9000}]
