{{- with (.Values.heartbeat).url }}
{{- if not (regexMatch "^https?://[^#]+$" .) }}{{ fail "heartbeat.url is not valid; use an http or https URL without a fragment" }}{{ end }}
apiVersion: v1
kind: Secret
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand-heartbeat" "namespace" $.Release.Namespace) }}
data:
  url: {{ b64enc . }}
{{- end }}
