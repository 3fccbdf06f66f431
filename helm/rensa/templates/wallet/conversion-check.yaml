{{- /* The wallet's ConfigMap of a chart before 0.7 lacks this annotation. A rollback removes it again. */}}
{{- if and .Values.wallet.enabled (not .Values.wallet.convertPayments) }}
{{- with lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-wallet" (include "rensa.fullname" .)) }}
{{- if not (dig "metadata" "annotations" "rensa/payments" "" .) }}
{{- fail (join "\n" (list
  "This upgrade converts the wallet's database. The wallet is unavailable meanwhile, and older releases cannot use the database afterwards. Nothing was changed yet."
  "1. Back up the wallet with its present release, and keep that backup apart from the scheduled ones. A rollback needs it."
  "2. Check that the database's disk has 2.4 GB free for each million payments."
  "3. Repeat the command with --set wallet.convertPayments=true, and without --atomic or --rollback-on-failure."
  "See docs/operate/upgrades.md#convert-the-wallets-payments")) }}
{{- end }}
{{- end }}
{{- end }}
