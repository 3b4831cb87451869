apiVersion: batch/v1
kind: CronJob
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand" "namespace" .Release.Namespace) }}
spec: {{- include "minutehand.cronJobSpec" . | nindent 2 }}
