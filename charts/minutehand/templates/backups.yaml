{{- $classes := dict }}
{{- $strategies := dict }}
{{- with $destination := include "minutehand.destination" . }}
{{- $source := $.Files.Get "files/backups.yaml" | fromYaml }}
{{- $backups := deepCopy $.Values.backups }}
{{- if not (and $backups.storageImage $backups.applications) }}
{{- /* --reuse-values replaces this chart's defaults with those of the earlier chart, and 0.2.0 had none for backups. */}}
{{- range $name, $class := $backups.classes }}{{ $_ := set $source.defaults.classes $name $class }}{{ end }}
{{- $backups = merge (omit $backups "classes") $source.defaults }}
{{- end }}

{{- /* Up to 0.6.0, users wrote this class themselves. One that they have applied without the chart stays theirs. */}}
{{- if and (eq (dig "type" "" (($backups.classes).mongodb | default dict)) "mongodb") ($.Capabilities.APIVersions.Has "backups.cozystack.io/v1alpha1/BackupClass") }}
{{- with lookup "backups.cozystack.io/v1alpha1" "BackupClass" "" "mongodb" }}
{{- if not (include "minutehand.owns" (dict "root" $ "object" .)) }}{{ $_ := unset $backups.classes "mongodb" }}{{ end }}
{{- end }}
{{- end }}

{{- $placeholder := "[{](version|newerVersion)[}]" }}
{{- range $name, $class := $backups.classes }}
{{- if and $class (dig "enabled" true $class) }}
{{- $type := get $source.types $class.type }}
{{- $parameters := mergeOverwrite dict $type.parameters (pick $backups (eq $destination "s3" | ternary "bucket" "claim")) ($backups.parameters | default dict) (pick $class "image") ($class.parameters | default dict) }}
{{- $ownDestination := $destination }}
{{- /* Beside a claim, a bucket without a store's name has no effect, as in the releases up to 0.9.0. */}}
{{- if include "minutehand.namesStore" (dict "class" $name "bucket" $parameters.bucket "patterns" $source.buckets) }}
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

{{- $allScripts := (index $.Subcharts "backup-scripts").Files.Get "scripts.yaml" | fromYaml }}
{{- $storageImage := include "minutehand.image" (dict "root" $ "image" $backups.storageImage) }}
{{- $officialImages := include "minutehand.image" (dict "root" $ "image" "docker.io/library/") }}
{{- /* Older Backups need their strategy also after a change of the classes or the destination. */}}
{{- range $name, $spec := $source.strategies }}
{{- $scripts := dict }}
{{- range $spec.scripts }}
{{- $_ := set $scripts . (get $allScripts .) }}
{{- end }}
{{- if include "minutehand.assignsUsers" $ }}{{ include "minutehand.removePasswd" $spec }}{{ end }}
{{- /* The strategies have default images for a class that names none. */}}
{{- $text := toYaml $spec | replace "docker.io/library/" $officialImages | replace $source.defaults.storageImage $storageImage }}
{{- $_ := set $strategies $name (set (fromYaml $text) "scripts" $scripts) }}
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
    kustomize.toolkit.fluxcd.io/substitute: disabled
spec: {{- toYaml $spec | nindent 2 }}
{{- end }}
{{- end }}
