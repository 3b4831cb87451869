{{- /* Lets the built-in role view read the kinds that the values install. An operator decides that for its own. */}}
{{- if and .Values.rbac.create (dig "aggregateToView" true .Values.rbac) }}
{{- $backups := include "minutehand.destination" . }}
{{- $rules := list }}
{{- if or $backups .Values.crds.install }}
{{- range include "minutehand.largeFile" (list . "crds.yaml") | fromYamlArray }}
{{- $isListed := and $.Values.crds.install (has .crd.spec.group $.Values.crds.groups) }}
{{- if and (or $isListed (and $backups .forBackups)) (not ($.Capabilities.APIVersions.Has .operatorApi)) }}
{{- $rule := dict "apiGroups" (list .crd.spec.group) "resources" (list .crd.spec.names.plural) "verbs" (list "get" "list" "watch") }}
{{- $rules = append $rules $rule }}
{{- end }}
{{- end }}
{{- end }}
{{- if $rules }}
{{- $labels := dict "rbac.authorization.k8s.io/aggregate-to-view" "true" }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "minutehand.metadata" (dict "root" $ "name" (print (include "minutehand.prefix" .) ".view") "labels" $labels) }}
rules: {{- toYaml $rules | nindent 2 }}
{{- end }}
{{- end }}
