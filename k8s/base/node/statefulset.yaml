---
apiVersion: apps/v1
kind: StatefulSet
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
  replicas: 3
  serviceName: rensa-peers
  # Nodes start in parallel. Each can start the network alone.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: rensa
      app.kubernetes.io/instance: rensa
      app.kubernetes.io/component: node
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  template:
    metadata:
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/instance: rensa
        app.kubernetes.io/managed-by: kustomize
        app.kubernetes.io/name: rensa
        app.kubernetes.io/part-of: rensa
        app.kubernetes.io/version: 0.9.0-SNAPSHOT
      annotations:
        checksum/config: e645d966e9fc107ccf00355cd08e37b14b4b281b346e56254ff4832eb8e94942
        checksum/genesis: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
    spec:
      serviceAccountName: rensa
      automountServiceAccountToken: false
      # Kubernetes would create variables for services, such as RENSA_NODE_PORT, which look like settings.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      # 5 s until services stop using the pod, at most 10 s for the node to stop, and a reserve for slow disks.
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: rensa
              app.kubernetes.io/instance: rensa
              app.kubernetes.io/component: node
      containers:
        - name: node
          image: rensa/node:0.9.0-SNAPSHOT
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          ports:
            - name: http
              containerPort: 8080
            - name: peer
              containerPort: 7400
            - name: management
              containerPort: 9000
          env:
            - name: RENSA_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # RocksDB then unpacks its library under a fixed name, so killed containers do not fill /tmp with copies.
            - name: ROCKSDB_SHAREDLIB_DIR
              value: /tmp
            - name: SMALLRYE_CONFIG_LOCATIONS
              value: /etc/rensa/config/application.properties
            - name: JAVA_TOOL_OPTIONS
              value: "-XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders"
          # Long enough to recover a damaged store.
          startupProbe:
            httpGet:
              path: /q/health/started
              port: management
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 900
          # Decides about requests of clients, not of peers. A pod loses its clients after 10 s, or after 20 s if it hangs.
          readinessProbe:
            httpGet:
              path: /q/health/ready
              port: management
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 10
          # Patient, and independent of other pods: a restart helps only a process that hangs.
          livenessProbe:
            httpGet:
              path: /q/health/live
              port: management
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 50m
              memory: 256Mi
          volumeMounts:
            - name: data
              mountPath: /var/lib/rensa
            - name: config
              mountPath: /etc/rensa/config
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          configMap:
            name: rensa-node
        # For native libraries and the cache of Vert.x.
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
  # Kubernetes does not permit changes of a claim template, so it contains no version and no labels of the user.
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels:
          app.kubernetes.io/name: rensa
          app.kubernetes.io/instance: rensa
          app.kubernetes.io/component: node
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
