{{- $classes := dict }}
{{- $strategies := dict }}
{{- with $destination := include "minutehand.destination" . }}
{{- $source := include "minutehand.largeFile" (list $ "backups.yaml") | fromYaml }}
{{- $backups := deepCopy $.Values.backups }}

{{- $placeholder := "[{](version|newerVersion)[}]" }}
{{- range $name, $class := $backups.classes }}
{{- if and $class (dig "enabled" true $class) (or $backups.bucket $backups.claim ($class.parameters).bucket) }}
{{- $type := get $source.types $class.type }}
{{- if not $class.image }}
{{- /* The class named after the type may have the user's mirror, or may have been removed. */}}
{{- $model := get $backups.classes $class.type | default dict }}
{{- if not (and $model.image (eq (toString $model.type) $class.type)) }}{{ $model = get $source.images $class.type | default dict }}{{ end }}
{{- $class = mergeOverwrite (pick $model "image" "defaultVersion") (omit $class "image") }}
{{- end }}
{{- $parameters := mergeOverwrite dict $type.parameters (pick $backups (eq $destination "s3" | ternary "bucket" "claim")) ($backups.parameters | default dict) (pick $class "image") ($class.parameters | default dict) }}
{{- if not $parameters.image }}{{ fail (printf "the class %s in backups.classes has no image, and the chart has none for the type %s; set its image" $name $class.type) }}{{ end }}
{{- $ownDestination := $destination }}
{{- with $parameters.bucket }}
{{- include "minutehand.checkBucket" (dict "class" $name "bucket" . "patterns" $source.buckets) }}
{{- $ownDestination = "s3" }}
{{- $_ := unset $parameters "claim" }}
{{- end }}
{{- range $key, $image := pick $parameters "image" "imagePattern" }}
{{- $_ := set $parameters $key (include "minutehand.image" (dict "root" $ "image" $image)) }}
{{- end }}
{{- if regexMatch $placeholder $parameters.image }}
{{- $_ := set $parameters "imagePattern" $parameters.image }}
{{- $_ := set $parameters "image" (regexReplaceAllLiteral $placeholder $parameters.image (toString ($class.defaultVersion | default "latest"))) }}
{{- end }}
{{- $pods := mergeOverwrite dict (deepCopy ($backups.pods | default dict)) (deepCopy ($class.pods | default dict)) }}
{{- $context := $pods.securityContext | default dict }}
{{- if and (include "minutehand.assignsUsers" $) (kindIs "invalid" $context.runAsUser) }}
{{- /* null removes the strategy's default. */}}
{{- $_ := set $pods "securityContext" (set (set $context "runAsUser" nil) "fsGroup" $context.fsGroup) }}
{{- end }}
{{- with $pods }}{{ $_ := set $parameters "minutehand.dev/job" (include "minutehand.jobSettings" .) }}{{ end }}
{{- $strategy := dict "apiGroup" "jobdriver.backups.cozystack.io" "kind" "JobBackupStrategy" "name" (printf "%s-%s" $type.strategy $ownDestination) }}
{{- $entries := list }}
{{- range $backups.applications }}
{{- $entries = append $entries (dict "application" (pick . "apiGroup" "kind") "strategyRef" $strategy "parameters" $parameters) }}
{{- end }}
{{- $_ := set $classes $name (dict "strategies" $entries) }}
{{- end }}
{{- end }}

{{- $storageImage := include "minutehand.image" (dict "root" $ "image" (required "backups.storageImage is empty; in place of --reuse-values, use --reset-then-reuse-values" $backups.storageImage)) }}
{{- $officialImages := include "minutehand.image" (dict "root" $ "image" "docker.io/library/") }}
{{- /* Older Backups need their strategy also after a change of the classes or the destination. */}}
{{- range $name, $spec := $source.strategies }}
{{- if include "minutehand.assignsUsers" $ }}{{ include "minutehand.removePasswd" $spec }}{{ end }}
{{- /* The strategies have default images for a class that names none. */}}
{{- $text := toYaml $spec | replace "docker.io/library/" $officialImages | replace $source.storageImage $storageImage }}
{{- $_ := set $strategies $name (fromYaml $text) }}
{{- end }}

{{- if $.Values.rbac.create }}
{{- $rules := list }}
{{- range $backups.applications }}
{{- $rules = append $rules (dict "apiGroups" (list .apiGroup) "resources" (list .resource) "verbs" (list "get")) }}
{{- end }}
{{ include "minutehand.grant" (dict "root" $ "name" (print (include "minutehand.prefix" $) ".backup-applications") "rules" $rules "namespaces" $.Values.config.namespaces) }}
{{- end }}
{{- end }}

{{- $specs := dict "backups.cozystack.io/v1alpha1/BackupClass" $classes "jobdriver.backups.cozystack.io/v1alpha1/JobBackupStrategy" $strategies }}
{{- include "minutehand.checkCozystack" . }}
{{- /* Without rbac.create, Helm may be limited to a namespace. */}}
{{- if or $strategies .Values.rbac.create }}{{ include "minutehand.checkUpdates" (dict "root" $ "specs" $specs) }}{{ end }}
{{- range $api, $byName := $specs }}
{{- range $name, $spec := $byName }}
---
apiVersion: {{ dir $api }}
kind: {{ base $api }}
{{ include "minutehand.metadata" (dict "root" $ "name" $name "labels" (dict "app.kubernetes.io/component" "backups")) }}
  annotations:
    {{- if eq (base $api) "BackupClass" }}
    {{ include "minutehand.tickWave" $ }}
    {{- else }}
    {{- /* Old ticks lack the scripts of a new strategy, and their backups would wait, so it follows their CronJob. */}}
    argocd.argoproj.io/sync-wave: "2"
    {{- end }}
    kustomize.toolkit.fluxcd.io/substitute: disabled
spec: {{- toYaml $spec | nindent 2 }}
{{- end }}
{{- end }}
