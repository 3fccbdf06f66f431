---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rensa-wallet
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: wallet
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
spec:
  replicas: 1
  # Longer than the startup probe. Helm would otherwise report a failure while a pod still migrates.
  progressDeadlineSeconds: 4200
  strategy:
    # Only one process can use the database file.
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: rensa
      app.kubernetes.io/instance: rensa
      app.kubernetes.io/component: wallet
  template:
    metadata:
      labels:
        app.kubernetes.io/component: wallet
        app.kubernetes.io/instance: rensa
        app.kubernetes.io/managed-by: kustomize
        app.kubernetes.io/name: rensa
        app.kubernetes.io/part-of: rensa
        app.kubernetes.io/version: 0.9.0-SNAPSHOT
      annotations:
        checksum/config: 2055b87eee401b7f5f6a6b79a6b7162b5f7c2db6a6735ddaa20b8effdf8f0269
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
      # Enough time to drain the pod and to finish running requests.
      terminationGracePeriodSeconds: 30
      containers:
        - name: wallet
          image: rensa/wallet:0.9.0-SNAPSHOT
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: RENSA_WALLET_FALLBACK_DNS_NAMES
              value: rensa-seed:8080
            - name: RENSA_WALLET_OWN_NODES
              value: dns
            - name: RENSA_WALLET_TEMPORARY_SPACE
              value: 200M
            - name: SMALLRYE_CONFIG_LOCATIONS
              value: /etc/rensa/config/application.properties
            - name: JAVA_TOOL_OPTIONS
              value: "-XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders -XX:+UseSerialGC"
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 25m
              memory: 256Mi
          volumeMounts:
            - name: data
              mountPath: /var/lib/rensa
            - name: config
              mountPath: /etc/rensa/config
              readOnly: true
            - name: tmp
              mountPath: /tmp
          ports:
            - name: http
              containerPort: 8090
            - name: management
              containerPort: 9000
          # Long enough to migrate a large database, which an end would begin again.
          startupProbe:
            httpGet:
              path: /q/health/started
              port: management
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 3600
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
      volumes:
        - name: config
          configMap:
            name: rensa-wallet
        - name: data
          persistentVolumeClaim:
            claimName: rensa-wallet
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
