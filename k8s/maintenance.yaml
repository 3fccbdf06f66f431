# Runs one command of the node's program on a node's volume: verify, export or import. The node must be stopped:
#
#   kubectl scale statefulset rensa-node --namespace rensa --replicas=0
#   kubectl wait --namespace rensa --for=delete pod/rensa-node-0 --timeout=2m
#   kubectl apply --namespace rensa --filename k8s/maintenance.yaml
#   kubectl wait --namespace rensa --for=jsonpath='{.status.containerStatuses[0].containerID}' pod/rensa-maintenance --timeout=2m
#   kubectl logs --namespace rensa --follow rensa-maintenance
#   kubectl delete pod --namespace rensa rensa-maintenance
#   kubectl scale statefulset rensa-node --namespace rensa --replicas=3
apiVersion: v1
kind: Pod
metadata:
  name: rensa-maintenance
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: node
      image: rensa/node:0.9.0-SNAPSHOT
      # Or [export, /var/lib/rensa/chain.rensa], or [import, /var/lib/rensa/chain.rensa].
      args: [verify]
      env:
        - name: RENSA_DATA_DIR
          value: /var/lib/rensa
        # For your own network, mount its ConfigMap as the node does, and name the file in RENSA_GENESIS_FILE.
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
      resources:
        requests:
          cpu: 50m
          memory: 256Mi
        limits:
          memory: 2Gi
      volumeMounts:
        - name: data
          mountPath: /var/lib/rensa
        - name: tmp
          mountPath: /tmp
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-rensa-node-0
    - name: tmp
      emptyDir:
        sizeLimit: 256Mi
