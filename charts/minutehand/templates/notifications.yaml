{{- with (.Values.notifications).url }}
{{- if not (regexMatch "^https?://[^#]+$" .) }}{{ fail "notifications.url is not valid; use an http or https URL without a fragment" }}{{ end }}
apiVersion: v1
kind: Secret
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand-notifications" "namespace" $.Release.Namespace) }}
data:
  url: {{ b64enc . }}
{{- end }}
{{- if ((include "minutehand.config" . | fromYaml).notifications).sinks }}
{{- /* helm test runs the tick's pod with another command, so that it tests the same network path. */}}
{{- $pod := (include "minutehand.cronJobSpec" . | fromYaml).jobTemplate.spec.template }}
{{- $_ := set (first $pod.spec.containers) "args" (list "notify" "test" "--config" "/config/config.yaml") }}
{{- $_ = set $pod.spec "automountServiceAccountToken" false }}
---
apiVersion: v1
kind: Pod
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand-notify-test" "namespace" .Release.Namespace "labels" $pod.metadata.labels) }}
  annotations: {{- merge (dict "helm.sh/hook" "test") ($pod.metadata.annotations | default dict) | toYaml | nindent 4 }}
spec: {{- toYaml $pod.spec | nindent 2 }}
{{- end }}
