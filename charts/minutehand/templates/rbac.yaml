{{- if .Values.rbac.create }}
{{- include "minutehand.checkNamespaces" . }}
{{- $config := include "minutehand.config" . | fromYaml }}
{{- $prefix := include "minutehand.prefix" . }}
{{- $source := .Files.Get "files/rbac.yaml" | fromYaml }}
{{- $listsWorkloads := include "minutehand.listsWorkloads" . }}

{{- $modes := list (printf "retention=%s" (dig "snapshotPolicy" "retention" "observe" $config)) (printf "health=%s" (include "minutehand.health" .)) }}
{{- range $source.settings }}
{{- $mode := get $config . }}
{{- if has . $.Values.handover }}
{{- if eq $mode "off" }}{{ fail (printf "handover lists %s, which is off; set config.%s to observe" . .) }}{{ end }}
{{- if eq $mode "observe" }}{{ $mode = "handover" }}{{ end }}
{{- end }}
{{- $modes = append $modes (printf "%s=%s" . $mode) }}
{{- end }}

{{- $rules := dict "Namespaced" list "Cluster" list "Workload" list }}
{{- range concat $source.rules (include "minutehand.forecastRules" . | fromYamlArray) }}
{{- $needed := false }}
{{- range .when }}{{ $needed = or $needed (has . $modes) }}{{ end }}
{{- if and $needed (eq .scope "Workload") }}{{ include "minutehand.checkWorkloads" $ }}{{ end }}
{{- $scope := and (eq .scope "Workload") (not $listsWorkloads) | ternary "Namespaced" .scope }}
{{- if $needed }}{{ $_ := set $rules $scope (append (get $rules $scope) (omit . "when" "scope")) }}{{ end }}
{{- end }}
{{- if (.Values.health).podLogs }}
{{- $logs := dict "apiGroups" (list "") "resources" (list "pods/log") "verbs" (list "get") }}
{{- $_ := set $rules "Namespaced" (append $rules.Namespaced $logs) }}
{{- end }}
{{- if and (include "minutehand.health" .) $listsWorkloads }}
{{- /* A namespace that is deleted and created again has lost this binding. */}}
{{- $binding := dict "apiGroups" (list "rbac.authorization.k8s.io") "resources" (list "rolebindings") "verbs" (list "get") }}
{{- $_ := set $binding "resourceNames" (list (print $prefix ".workloads")) }}
{{- $_ := set $rules "Namespaced" (append $rules.Namespaced $binding) }}
{{- end }}
{{ include "minutehand.grant" (dict "root" $ "name" (print $prefix ".reconcile") "rules" (uniq $rules.Namespaced) "namespaces" $config.namespaces) }}
{{ include "minutehand.grant" (dict "root" $ "name" (print $prefix ".cluster-scoped") "rules" (uniq $rules.Cluster)) }}
{{- range .Values.workloadNamespaces }}
{{- if and $listsWorkloads $config.namespaces (not (has . $config.namespaces)) }}{{ fail (printf "workloadNamespaces lists %s, which ticks ignore; add it to config.namespaces" .) }}{{ end }}
{{- end }}
{{ include "minutehand.grant" (dict "root" $ "name" (print $prefix ".workloads") "rules" (uniq $rules.Workload) "namespaces" .Values.workloadNamespaces) }}

{{- if eq $config.jobDriver "manage" }}
{{- $role := dict "root" $ "name" (print $prefix ".applications") "namespaces" $config.namespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "minutehand.metadata" $role }}
aggregationRule: {{- toYaml $source.applications | nindent 2 }}
{{ include "minutehand.bindings" $role }}
{{- end }}

{{- $leaseRules := (.Files.Get "files/lease-role.yaml" | fromYaml).rules }}
{{- $names := list }}
{{- range $name := empty ($config.notifications).sinks | ternary (list "minutehand") (list "minutehand" "minutehand-notifications") }}
{{- range until (int $.Values.shards | max 1 | int) }}
{{- $names = append $names (gt (int $.Values.shards) 1 | ternary (printf "%s-%d" $name .) $name) }}
{{- end }}
{{- end }}
{{- $_ := set (first $leaseRules) "resourceNames" $names }}
{{- /* The other rules are for the run history. */}}
{{- if not (include "minutehand.health" .) }}{{ $leaseRules = slice $leaseRules 0 2 }}{{ end }}
{{- /* Ticks read handover and workloadNamespaces from their ConfigMap. */}}
{{- $leaseRules = append $leaseRules (dict "apiGroups" (list "") "resources" (list "configmaps") "resourceNames" (list "minutehand") "verbs" (list "get")) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand-lease" "namespace" .Release.Namespace) }}
rules: {{- toYaml $leaseRules | nindent 2 }}
{{ include "minutehand.bindings" (dict "root" $ "name" "minutehand-lease" "kind" "Role" "namespaces" (list .Release.Namespace)) }}
{{- end }}
