{{- with (.Values.notifications).summary }}
{{- $hasChat := false }}
{{- range ((include "minutehand.config" $ | fromYaml).notifications).sinks }}
{{- if not (has .type (list "alertmanager" "webhook" "pagerduty")) }}{{ $hasChat = true }}{{ end }}
{{- end }}
{{- if not $hasChat }}
{{- fail "notifications.summary needs a chat sink; set notifications.url or notifications.existingSecret, with the type slack, teams, telegram, discord or ntfy" }}
{{- end }}
{{- /* The pod is the tick's with another command, so that it has the same account, program and network path. */}}
{{- $pod := (include "minutehand.cronJobSpec" $ | fromYaml).jobTemplate.spec.template }}
{{- $_ := set (first $pod.spec.containers) "args" (list "notify" "summary" "--config" "/config/config.yaml") }}
{{- $_ = set $pod.spec "activeDeadlineSeconds" 600 }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: minutehand-summary
  namespace: {{ $.Release.Namespace | quote }}
  {{- /* The commands of every release take a CronJob with the name label minutehand for an installation. */}}
  labels: {{- set (include "minutehand.labels" $ | fromYaml) "app.kubernetes.io/name" "minutehand-summary" | toYaml | nindent 4 }}
  annotations:
    {{ include "minutehand.tickWave" $ }}
spec:
  schedule: {{ quote . }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      activeDeadlineSeconds: 3600
      {{- /* A retry would repeat the message in the sinks that have accepted it. */}}
      backoffLimit: 0
      ttlSecondsAfterFinished: 86400
      template: {{- toYaml $pod | nindent 8 }}
{{- end }}
