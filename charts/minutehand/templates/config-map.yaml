apiVersion: v1
kind: ConfigMap
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand" "namespace" .Release.Namespace) }}
  annotations:
    {{ include "minutehand.tickWave" $ }}
data:
  config.yaml: |
    {{- include "minutehand.config" . | nindent 4 }}
  {{- if include "minutehand.usesInstall" . }}
  {{- /* With this, messages name the command that sets a value. */}}
  installer: {{ if .Values.program.exported }}export{{ else }}minutehand{{ end }}
  {{- end }}
  {{- if .Values.rbac.create }}
  {{- /* With these, status knows which handed-over schedules the account may run. */}}
  handover: {{ include "minutehand.handover" . | quote }}
  workloadNamespaces: {{ .Values.workloadNamespaces | default list | join " " | quote }}
  {{- end }}
