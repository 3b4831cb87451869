{{- with $destination := include "minutehand.destination" . }}
{{- $backups := $.Values.backups }}
{{- $source := $.Files.Get "files/backups.yaml" | fromYaml }}
{{- range $name, $class := $backups.classes }}
{{- if $class }}
{{- $type := get $source.types $class.type }}
{{- $strategy := printf "%s-%s" $type.strategy $destination }}
{{- $parameters := mergeOverwrite dict $type.parameters (pick $backups (eq $destination "s3" | ternary "bucket" "claim")) ($backups.parameters | default dict) (pick $class "image") ($class.parameters | default dict) }}
{{- with mergeOverwrite dict (deepCopy ($backups.pods | default dict)) (deepCopy ($class.pods | default dict)) }}
{{- $_ := set $parameters "minutehand.dev/job" (include "minutehand.jobSettings" .) }}
{{- end }}
---
apiVersion: backups.cozystack.io/v1alpha1
kind: BackupClass
{{ include "minutehand.backupMetadata" (dict "root" $ "name" $name "api" "backups.cozystack.io/v1alpha1/BackupClass") }}
spec:
  strategies:
    {{- range $backups.applications }}
    - application: {{ pick . "apiGroup" "kind" | toJson }}
      strategyRef: { apiGroup: jobdriver.backups.cozystack.io, kind: JobBackupStrategy, name: {{ $strategy }} }
      parameters: {{- toYaml $parameters | nindent 8 }}
    {{- end }}
{{- end }}
{{- end }}

{{- /* Older Backups need their strategy also after a change of the classes or the destination. */}}
{{- range $name, $spec := $source.strategies }}
{{- $scripts := dict }}
{{- range $spec.scripts }}{{ $_ := set $scripts . ($.Files.Get (print "scripts/" .)) }}{{ end }}
---
apiVersion: jobdriver.backups.cozystack.io/v1alpha1
kind: JobBackupStrategy
{{ include "minutehand.backupMetadata" (dict "root" $ "name" $name "api" "jobdriver.backups.cozystack.io/v1alpha1/JobBackupStrategy") }}
spec: {{- set $spec "scripts" $scripts | toYaml | replace $source.storageImage $backups.storageImage | nindent 2 }}
{{- end }}

{{- if $.Values.rbac.create }}
{{- $rules := list }}
{{- range $backups.applications }}
{{- $rules = append $rules (dict "apiGroups" (list .apiGroup) "resources" (list .resource) "verbs" (list "get")) }}
{{- end }}
{{ include "minutehand.grant" (dict "root" $ "name" (print (include "minutehand.prefix" $) ".backup-applications") "rules" $rules "namespaces" $.Values.config.namespaces) }}
{{- end }}
{{- end }}
