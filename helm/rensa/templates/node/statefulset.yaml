{{- $name := printf "%s-node" (include "rensa.fullname" .) }}
{{- $genesis := include "rensa.genesisConfigMap" . }}
{{- $validators := include "rensa.validatorsSecret" . }}
{{- $ownAdminKeys := include "rensa.ownAdminKeys" . }}
{{- $member := include "rensa.memberName" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "rensa.labels" (dict "root" $ "component" "node") | nindent 4 }}
spec:
  replicas: {{ include "rensa.runningNodes" . }}
  serviceName: {{ include "rensa.peersName" . }}
  # Nodes start in parallel. Each can start the network alone.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $ "component" "node") | nindent 6 }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: {{ .Values.node.persistence.retention }}
    whenScaled: {{ if or .Values.node.stopped .Values.node.stoppedFrom }}Retain{{ else }}{{ .Values.node.persistence.retention }}{{ end }}
  template:
    metadata:
      labels:
        {{- include "rensa.podLabels" (dict "root" $ "component" "node" "below" .Values.node.podLabels) | nindent 8 }}
      annotations:
        checksum/config: {{ include "rensa.node.properties" . | sha256sum }}
        checksum/genesis: {{ .Values.genesis.document | sha256sum }}
        {{- with .Values.node.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "rensa.podBase" (dict "root" $ "values" .Values.node) | nindent 6 }}
      # 5 s until services stop using the pod, at most 10 s for the node to stop, and a reserve for slow disks.
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: {{ .Values.node.topologyKey }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "rensa.selector" (dict "root" $ "component" "node") | nindent 14 }}
      containers:
        - name: node
          image: {{ include "rensa.image" (dict "root" $ "image" .Values.node.image) }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext:
            {{- include "rensa.containerSecurity" . | nindent 12 }}
          ports:
            - name: http
              containerPort: 8080
            {{- if include "rensa.nodeApiSecret" . }}
            - name: https
              containerPort: 8443
            {{- end }}
            - name: peer
              containerPort: 7400
            - name: management
              containerPort: 9000
          env:
            {{- if not $member }}
            - name: RENSA_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            {{- end }}
            # RocksDB then unpacks its library under a fixed name, so killed containers do not fill /tmp with copies.
            - name: ROCKSDB_SHAREDLIB_DIR
              value: /tmp
            {{- with .Values.node.admin.existingSecret }}
            - name: RENSA_ADMIN_KEY
              valueFrom:
                secretKeyRef:
                  name: {{ . }}
                  key: {{ $.Values.node.admin.key }}
            {{- end }}
            {{- if $validators }}
            - name: POD_INDEX
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            # A pod without this file is a follower, and has its key in its volume.
            - name: RENSA_KEY_FILE
              value: /etc/rensa/validators/node-$(POD_INDEX).key
            {{- include "rensa.newNetworkEnv" . | nindent 12 }}
            {{- end }}
            {{- include "rensa.factEnv" (list . "node" "rensa.peer.allowed-keys") | nindent 12 }}
            {{- include "rensa.factEnv" (list . "node" "rensa.trusted-block") | nindent 12 }}
            {{- if and $member (not (include "rensa.override" (list $ "node" "rensa.members-stay-removed") | fromJson)) }}
            # Old values bring an earlier list.
            - name: RENSA_MEMBERS_STAY_REMOVED
              value: "true"
            {{- end }}
            {{- if $ownAdminKeys }}
            - name: RENSA_ADMIN_KEY_FILE
              value: /etc/rensa/validators/node-$(POD_INDEX).admin-key
            {{- end }}
            {{- with include "rensa.holdKey" . }}
            - name: RENSA_HISTORY_HOLD_KEY
              valueFrom:
                secretKeyRef:
                  {{- . | nindent 18 }}
            {{- end }}
            {{- include "rensa.env" .Values.node | nindent 12 }}
          {{- with .Values.node.extraEnvFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- include "rensa.probes" (dict "minutes" 15 "reason" "Long enough to recover a damaged store.") | nindent 10 }}
          {{- include "rensa.drain" . | nindent 10 }}
          resources:
            {{- toYaml .Values.node.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/rensa
            - name: config
              mountPath: /etc/rensa/config
              readOnly: true
            {{- if $member }}
            # The whole folder, because Kubernetes does not update a file that is mounted alone.
            - name: members
              mountPath: /etc/rensa/members
              readOnly: true
            {{- end }}
            {{- if $genesis }}
            - name: genesis
              mountPath: /etc/rensa/genesis
              readOnly: true
            {{- end }}
            {{- if .Values.node.tls.existingSecret }}
            - name: tls
              mountPath: /etc/rensa/tls
              readOnly: true
            {{- end }}
            {{- if include "rensa.nodeApiSecret" . }}
            - name: api-tls
              mountPath: /etc/rensa/api-tls
              readOnly: true
            {{- end }}
            {{- if $validators }}
            # The container gets only the folder of its own pod. The kubelet creates an empty one for a follower.
            - name: validators
              mountPath: /etc/rensa/validators
              subPathExpr: $(POD_INDEX)
              readOnly: true
            {{- end }}
            - name: tmp
              mountPath: /tmp
            {{- with .Values.node.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ $name }}
        {{- if $member }}
        - name: members
          {{- if include "rensa.seesCluster" . }}
          # The later source wins.
          projected:
            sources:
              - configMap:
                  name: {{ include "rensa.fullname" . }}-members
              - configMap:
                  name: {{ include "rensa.fullname" . }}-facts
                  optional: true
                  items:
                    - {key: members.txt, path: members.txt}
          {{- else }}
          configMap:
            name: {{ include "rensa.fullname" . }}-members
          {{- end }}
        {{- end }}
        {{- if $genesis }}
        {{- include "rensa.genesisVolume" . | nindent 8 }}
        {{- end }}
        {{- with .Values.node.tls.existingSecret }}
        - name: tls
          secret:
            secretName: {{ . }}
            defaultMode: 0440
        {{- end }}
        {{- with include "rensa.nodeApiSecret" . }}
        - name: api-tls
          secret:
            secretName: {{ . }}
            defaultMode: 0440
        {{- end }}
        {{- if $validators }}
        - name: validators
          projected:
            defaultMode: 0440
            sources:
              # No container sees these files. They make the pod wait for a missing Secret, instead of starting as a follower.
              - secret:
                  name: {{ $validators }}
              # One folder per pod. The list is longer than the number of pods, so that scaling restarts none.
              - secret:
                  name: {{ $validators }}
                  optional: true
                  items:
                    {{- range $pod := until (max 64 .Values.node.replicas | int) }}
                    - {key: node-{{ $pod }}.key, path: {{ $pod }}/node-{{ $pod }}.key}
                    {{- if $ownAdminKeys }}
                    - {key: node-{{ $pod }}.admin-key, path: {{ $pod }}/node-{{ $pod }}.admin-key}
                    {{- end }}
                    {{- end }}
        {{- end }}
        # For native libraries and the cache of Vert.x.
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
        {{- with .Values.node.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  # Kubernetes does not permit changes of a claim template, so it contains no version and no labels of the user.
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels:
          {{- include "rensa.selector" (dict "root" $ "component" "node") | nindent 10 }}
      spec:
        {{- include "rensa.claim" (include "rensa.persistence" (list . "node") | fromJson) | nindent 8 }}
