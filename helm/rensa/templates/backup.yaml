{{- /*
A Job that runs one command of the node's program. Only --hold gets a key. Takes (dict "root" $ "args" … "data" a volume).
With "isAgreed", the trusted block is another member's restore. The backup may end below that block.
*/}}
{{- define "rensa.backupJob" -}}
{{- $v := .root.Values }}
{{- $writes := eq (first .args) "backup" }}
{{- $tls := and $writes (include "rensa.nodeApiSecret" .root) }}
{{- $genesis := and (not $writes) (include "rensa.genesisConfigMap" .root) -}}
backoffLimit: {{ ternary 2 0 $writes }}
template:
  metadata:
    labels:
      {{- include "rensa.podLabels" (dict "root" .root "component" "backup") | nindent 6 }}
    {{- with $v.backup.podAnnotations }}
    annotations:
      {{- toYaml . | nindent 6 }}
    {{- end }}
  spec:
    {{- /* A restored volume must be where a node may run. The nodes' rules about other pods do not apply. */}}
    {{- $affinity := pick (default dict $v.node.affinity) "nodeAffinity" }}
    {{- $_ := set $affinity "podAffinity" (include "rensa.besideBackupJobs" .root | fromYaml) }}
    {{- include "rensa.podBase" (dict "root" .root "values" (set (omit $v.node "affinity") "affinity" $affinity)) | nindent 4 }}
    restartPolicy: Never
    containers:
      - name: {{ first .args }}
        image: {{ include "rensa.image" (dict "root" .root "image" $v.node.image) }}
        imagePullPolicy: {{ $v.image.pullPolicy }}
        securityContext:
          {{- include "rensa.containerSecurity" .root | nindent 10 }}
        args: {{ toJson .args }}
        env:
          - name: RENSA_DATA_DIR
            value: /var/lib/rensa
          {{- if $genesis }}
          - name: RENSA_GENESIS_FILE
            value: {{ include "rensa.genesisFile" .root }}
          {{- end }}
          {{- with include "rensa.override" (list .root "node" "rensa.trusted-block") | fromJson }}
          - name: {{ if $.isAgreed }}AGREED_RESTORE{{ else }}RENSA_TRUSTED_BLOCK{{ end }}
            {{- omit . "where" | toYaml | nindent 12 }}
          {{- end }}
          {{- if not .isAgreed }}
          {{- include "rensa.factEnv" (list .root "backup" "rensa.trusted-block") | nindent 10 }}
          {{- end }}
          {{- if and (has "restore" .args) (not (has "--all" .args)) }}
          # With any window, a restore begins at the newest state.
          - name: RENSA_HISTORY_WINDOW
            value: P30D
          {{- end }}
          {{- if has "--hold" .args }}
          - name: RENSA_ADMIN_KEY
            valueFrom:
              secretKeyRef:
                {{- with include "rensa.holdKey" .root }}
                {{- . | nindent 16 }}
                {{- else }}
                name: {{ $v.node.admin.existingSecret }}
                key: {{ $v.node.admin.key }}
                {{- end }}
          {{- end }}
          {{- if $tls }}
          - name: SSL_CERT_FILE
            value: /etc/rensa/nodes/ca.crt
          {{- end }}
          - name: JAVA_TOOL_OPTIONS
            value: {{ $v.node.jvmOptions | quote }}
        resources:
          {{- toYaml $v.node.resources | nindent 10 }}
        volumeMounts:
          - name: backup
            mountPath: /backup
            readOnly: {{ not $writes }}
          - name: data
            mountPath: /var/lib/rensa
          {{- if $genesis }}
          - name: genesis
            mountPath: /etc/rensa/genesis
            readOnly: true
          {{- end }}
          {{- if $tls }}
          {{- include "rensa.nodeAuthorityMount" .root | nindent 10 }}
          {{- end }}
          - name: tmp
            mountPath: /tmp
    volumes:
      - name: backup
        persistentVolumeClaim:
          claimName: {{ include "rensa.backupClaim" .root }}
      - name: data
        {{- toYaml .data | nindent 8 }}
      {{- if $genesis }}
      {{- include "rensa.genesisVolume" .root | nindent 6 }}
      {{- end }}
      {{- if $tls }}
      {{- include "rensa.nodeAuthorityVolume" .root | nindent 6 }}
      {{- end }}
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
{{- end }}
{{- /* The claim of a node, and a Job that fills it from the backup. Takes (dict "root" $ "pod" "0" "job" its name "args" …). */}}
{{- define "rensa.fillNode" -}}
{{- $name := include "rensa.fullname" .root }}
{{- $claim := printf "data-%s-node-%s" $name .pod -}}
{{ include "rensa.nodeClaim" . }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ .job }}
  annotations:
    {{- include "rensa.notPruned" . | nindent 4 }}
spec:
  {{- $data := dict "persistentVolumeClaim" (dict "claimName" $claim) }}
  {{- include "rensa.backupJob" (dict "root" .root "args" .args "data" $data "isAgreed" .isAgreed) | nindent 2 }}
{{- end }}
{{- /* Takes (dict "root" $ "pod" "4"). */}}
{{- define "rensa.importNode" -}}
{{- include "rensa.fillNode" (dict "root" .root "pod" .pod "job" (printf "import-%s" .pod) "args" (list "import" "/backup/chain") "isAgreed" .isAgreed) }}
{{- end }}
{{- /* All claims and Jobs of a restore. Takes (dict "root" $), and optionally "isAgreed". */}}
{{- define "rensa.restoreNodes" -}}
{{- $keepAll := include "rensa.keepAll" .root | fromJsonArray }}
{{- /* The first node begins at a saved state only if it needs no older blocks, or gets them from another pod. */}}
{{- $needsAll := or (has "0" $keepAll) (not (or $keepAll (include "rensa.window" .root))) }}
{{- $args := list "restore" "/backup/chain" }}
{{- if .isAgreed }}{{ $args = append $args "--to=$(AGREED_RESTORE)" }}{{ end }}
{{- if $needsAll }}{{ $args = append $args "--all" }}{{ end }}
{{- include "rensa.fillNode" (dict "root" .root "pod" "0" "job" "restore" "args" $args "isAgreed" .isAgreed) }}
{{- range without $keepAll "0" }}
---
{{ include "rensa.importNode" (dict "root" $.root "pod" . "isAgreed" $.isAgreed) }}
{{- end }}
{{- end }}
{{- if include "rensa.backupClaim" . }}
{{- $name := include "rensa.fullname" . }}
{{- $labels := include "rensa.labels" (dict "root" $ "component" "backup") }}
{{- $scratch := dict "emptyDir" (dict "sizeLimit" (include "rensa.size" (list $ "node"))) }}
{{- $allBlocks := $scratch }}
{{- /* A machine's own disk is rarely that large. */}}
{{- with include "rensa.allBlocksSize" . }}
{{- $spec := include "rensa.claim" (dict "size" . "storageClass" $.Values.node.persistence.storageClass) | fromYaml }}
{{- $allBlocks = dict "ephemeral" (dict "volumeClaimTemplate" (dict "spec" $spec)) }}
{{- end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  labels:
    {{- $labels | nindent 4 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  {{- if .Values.node.stopped }}
  suspend: true
  {{- end }}
  jobTemplate:
    spec:
      # A run that cannot start or end would block all later ones.
      activeDeadlineSeconds: 21600
      {{- $args := list "backup" "/backup/chain" "--from" (include "rensa.backupSources" .) }}
      {{- if .Values.backup.hold }}{{ $args = append $args "--hold" }}{{ end }}
      {{- include "rensa.backupJob" (dict "root" $ "args" $args "data" $scratch) | nindent 6 }}
{{- with .Values.backup.verifySchedule }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-verify
  labels:
    {{- $labels | nindent 4 }}
spec:
  schedule: {{ quote . }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A week. A large ledger takes long, but a run that never ends would block all later ones.
      activeDeadlineSeconds: 604800
      {{- if $allBlocks.ephemeral }}
      # The temporary volume exists as long as the Job. Three days leave time to read the log.
      ttlSecondsAfterFinished: 259200
      {{- end }}
      {{- include "rensa.backupJob" (dict "root" $ "args" (list "verify" "/backup/chain") "data" $allBlocks) | nindent 6 }}
{{- end }}
---
# Manifests for kubectl create; see docs/operate/restore.md. No value starts a restore, because a value stays set.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-backup
  labels:
    {{- $labels | nindent 4 }}
data:
  verify: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: {{ $name }}-verify
      annotations:
        {{- include "rensa.notPruned" . | nindent 8 }}
    spec:
      {{- include "rensa.backupJob" (dict "root" $ "args" (list "verify" "/backup/chain") "data" $allBlocks) | nindent 6 }}
  restore: |
    {{- include "rensa.restoreNodes" (dict "root" $) | nindent 4 }}
  {{- $trusted := include "rensa.override" (list $ "node" "rensa.trusted-block") | fromJson }}
  {{- if or $trusted.valueFrom (regexMatch `^\d+:[[:xdigit:]]{64}:\d+$` (get $trusted "value")) }}
  restore-agreed: |
    {{- include "rensa.restoreNodes" (dict "root" $ "isAgreed" true) | nindent 4 }}
  {{- end }}
  {{- range include "rensa.keepAll" . | fromJsonArray }}
  import-{{ . }}: |
    {{- include "rensa.importNode" (dict "root" $ "pod" .) | nindent 4 }}
  {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-backup
  labels:
    {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "rensa.selector" (dict "root" $ "component" "backup") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "rensa.nodesEgress" . | nindent 4 }}
    {{- include "rensa.dnsEgress" . | nindent 4 }}
{{- end }}
{{- end }}
