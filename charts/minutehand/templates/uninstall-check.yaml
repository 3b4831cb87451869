{{- if .Values.handover }}
{{- /* Stops an uninstall that would leave schedules suspended. Helm prints the pod's log, which names them. */}}
{{- $pod := (include "minutehand.cronJobSpec" . | fromYaml).jobTemplate.spec.template }}
{{- $_ := set (first $pod.spec.containers) "args" (list "get" "handovers" "--detailed-exitcode" "--config" "/config/config.yaml") }}
{{- $hook := dict "helm.sh/hook" "pre-delete" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- /* Flux's helm-controller panics when it is asked for that log, and then reports nothing. */}}
{{- if not (.Capabilities.APIVersions.Has "helm.toolkit.fluxcd.io/v2") }}{{ $_ := set $hook "helm.sh/hook-output-log-policy" "hook-failed" }}{{ end }}
apiVersion: v1
kind: Pod
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand-hand-back-first" "namespace" .Release.Namespace "labels" $pod.metadata.labels) }}
  annotations: {{- merge $hook ($pod.metadata.annotations | default dict) | toYaml | nindent 4 }}
spec: {{- toYaml $pod.spec | nindent 2 }}
{{- end }}
