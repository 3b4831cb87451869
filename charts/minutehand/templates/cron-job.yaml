apiVersion: batch/v1
kind: CronJob
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand" "namespace" .Release.Namespace) }}
  annotations:
    {{ include "minutehand.tickWave" $ }}
spec: {{- include "minutehand.cronJobSpec" . | nindent 2 }}
