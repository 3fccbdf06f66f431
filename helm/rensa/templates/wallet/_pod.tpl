{{/* What the wallet shares with the Jobs that back it up and restore it. The mounts come last, so that a Job can add its own. */}}
{{- define "rensa.wallet.container" -}}
image: {{ include "rensa.image" (dict "root" $ "image" .Values.wallet.image) }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  {{- include "rensa.containerSecurity" . | nindent 2 }}
env:
  {{- with .Values.wallet.admin.existingSecret }}
  - name: RENSA_WALLET_ACCESS_ADMIN_KEY
    valueFrom:
      secretKeyRef:
        name: {{ . }}
        key: {{ $.Values.wallet.admin.key }}
  {{- end }}
  {{- include "rensa.postgresqlEnv" (dict "component" "wallet" "values" .Values.wallet) | nindent 2 }}
  {{- include "rensa.seedEnv" (dict "root" $ "component" "wallet") | nindent 2 }}
  {{- include "rensa.wallet.ownNodesEnv" . | nindent 2 }}
  {{- /* It stays below the limit of the volume tmp. Release 0.8 would refuse this setting in its file. */}}
  {{- if not (include "rensa.override" (list . "wallet" "rensa.wallet.temporary-space") | fromJson) }}
  - name: RENSA_WALLET_TEMPORARY_SPACE
    value: 200M
  {{- end }}
  {{- include "rensa.trustedBlockEnv" (dict "root" $ "component" "wallet") | nindent 2 }}
  {{- include "rensa.factEnv" (list . "wallet" "rensa.wallet.trusted-block") | nindent 2 }}
  {{- include "rensa.env" .Values.wallet | nindent 2 }}
{{- with .Values.wallet.extraEnvFrom }}
envFrom:
  {{- toYaml . | nindent 2 }}
{{- end }}
resources:
  {{- toYaml .Values.wallet.resources | nindent 2 }}
volumeMounts:
  - name: data
    mountPath: /var/lib/rensa
  - name: config
    mountPath: /etc/rensa/config
    readOnly: true
  {{- if .Values.wallet.masterSecret.existingSecret }}
  - name: secret
    mountPath: /etc/rensa/secret
    readOnly: true
  {{- end }}
  {{- if include "rensa.tlsSecret" .Values.wallet }}
  - name: rensa-tls
    mountPath: /etc/rensa/tls
    readOnly: true
  {{- end }}
  {{- if include "rensa.nodeApiSecret" . }}
  {{- include "rensa.nodeAuthorityMount" . | nindent 2 }}
  {{- end }}
  {{- if include "rensa.signIn.walletAuthority" . }}
  - name: rensa-provider
    mountPath: /etc/rensa/provider
    readOnly: true
  {{- end }}
  - name: tmp
    mountPath: /tmp
  {{- with .Values.wallet.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/*
Names the release's nodes as the wallet's own, unless the user replaces their source: that may lead to other organisations.
*/}}
{{- define "rensa.wallet.ownNodesEnv" -}}
{{- $sources := dict }}
{{- include "rensa.nodeSources" (dict "root" . "set" $sources "component" "wallet") }}
{{- $urls := get $sources "rensa.wallet.nodes" }}
{{- $named := false }}
{{- range empty $urls | ternary (list "own-nodes" "dns-names" "fallback-dns-names") (list "own-nodes" "nodes") }}
{{- if include "rensa.override" (list $ "wallet" (printf "rensa.wallet.%s" .)) | fromJson }}{{ $named = true }}{{ end }}
{{- end }}
{{- if not $named -}}
- name: RENSA_WALLET_OWN_NODES
  value: {{ default "dns" $urls }}
{{- end }}
{{- end }}

{{- define "rensa.wallet.volumes" -}}
volumes:
  - name: config
    configMap:
      name: {{ include "rensa.fullname" . }}-wallet
  - name: data
    {{- if .Values.wallet.postgresql.enabled }}
    emptyDir:
      sizeLimit: 64Mi
    {{- else }}
    persistentVolumeClaim:
      claimName: {{ default (printf "%s-wallet" (include "rensa.fullname" .)) .Values.wallet.persistence.existingClaim }}
    {{- end }}
  {{- with .Values.wallet.masterSecret.existingSecret }}
  - name: secret
    projected:
      defaultMode: 0440
      sources:
        - secret:
            name: {{ . }}
            items:
              - key: {{ $.Values.wallet.masterSecret.key }}
                path: master-secret
        # Present only while the secret is being replaced.
        - secret:
            name: {{ . }}
            optional: true
            items:
              - key: {{ $.Values.wallet.masterSecret.key }}.former
                path: master-secret.former
  {{- end }}
  {{- with include "rensa.tlsSecret" .Values.wallet }}
  - name: rensa-tls
    secret:
      secretName: {{ . }}
      defaultMode: 0440
  {{- end }}
  {{- if include "rensa.nodeApiSecret" . }}
  {{- include "rensa.nodeAuthorityVolume" . | nindent 2 }}
  {{- end }}
  {{- with include "rensa.signIn.walletAuthority" . }}
  - name: rensa-provider
    secret:
      secretName: {{ . }}
      items:
        - {key: ca.crt, path: ca.crt}
  {{- end }}
  - name: tmp
    emptyDir:
      sizeLimit: 256Mi
  {{- with .Values.wallet.extraVolumes }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{- define "rensa.wallet.backupClaim" -}}
{{- if .Values.wallet.enabled }}{{ .Values.wallet.backup.existingClaim }}{{ end }}
{{- end }}
