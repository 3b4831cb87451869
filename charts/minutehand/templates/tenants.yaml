{{- if (.Values.tenants).enabled }}
{{- if not .Values.rbac.create }}{{ fail "tenants.enabled creates roles, but rbac.create is false; change one of them" }}{{ end }}
{{- $config := include "minutehand.config" . | fromYaml }}
{{- $prefix := include "minutehand.prefix" . }}
{{- $source := .Files.Get "files/rbac.yaml" | fromYaml }}
{{- $args := .Values.extraArgs | default list | join " " }}
{{- $lease := gt (int .Values.shards) 1 | ternary "minutehand-0" "minutehand" }}
{{- /* Every user can read this, so it takes only settings that hold no URL and no other namespace. */}}
{{- $public := pick $config "defaults" "plan" "snapshotPolicy" "selector" "forecastKinds" "budgets" "events" "lease" }}
{{- range $source.settings }}{{ $_ := set $public . (get $config .) }}{{ end }}
apiVersion: v1
kind: ConfigMap
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand" "namespace" "kube-public") }}
data:
  config.yaml: |
    {{- toYaml $public | nindent 4 }}
  args: {{ regexFindAll "--(grace|dst)[= ]\\w+" $args -1 | join " " | quote }}
  handover: {{ include "minutehand.handover" . | quote }}
  suspended: {{ or .Values.suspend (contains "--dry-run" $args) | quote }}
  tickLease: {{ $lease }}
  {{- /* A namespace is in one of the lists if it has the RoleBinding. */}}
  {{- if $config.namespaces }}
  namespacesBinding: {{ $prefix }}.reconcile
  {{- end }}
  {{- if include "minutehand.listsWorkloads" . }}
  workloadNamespacesBinding: {{ $prefix }}.workloads
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "minutehand.metadata" (dict "root" $ "name" (print $prefix ".tenant") "labels" (dict "rbac.authorization.k8s.io/aggregate-to-admin" "true" "rbac.authorization.k8s.io/aggregate-to-edit" "true")) }}
rules:
  - apiGroups: [backups.cozystack.io]
    resources: [plans, backupjobs, restorejobs]
    verbs: [get, list, watch, create, update, patch, delete]
  {{- /* A Backup tells its driver which data to read and delete, so tenants cannot write it. */}}
  - apiGroups: [backups.cozystack.io]
    resources: [backups]
    verbs: [get, list, watch]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [minutehand-history]
    verbs: [get]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: [{{ $prefix }}.reconcile, {{ $prefix }}.workloads]
    verbs: [get]
  {{- range concat $source.rules (include "minutehand.forecastRules" . | fromYamlArray) }}
  {{- if and (has "health=true" .when) (eq .scope "Namespaced") }}
  - {{ omit . "when" "scope" | toJson }}
  {{- end }}
  {{- end }}

{{- /* A RoleBinding in a tenant's namespace grants nothing outside it, so these are for all users. */}}
{{- $classes := dict "apiGroups" (list "backups.cozystack.io" "jobdriver.backups.cozystack.io") "resources" (list "backupclasses" "jobbackupstrategies") "verbs" (list "get" "list") }}
{{- $settings := dict "apiGroups" (list "") "resources" (list "configmaps") "resourceNames" (list "minutehand") "verbs" (list "get") }}
{{- $lastTick := dict "apiGroups" (list "coordination.k8s.io") "resources" (list "leases") "resourceNames" (list $lease) "verbs" (list "get") }}
{{- range $namespace, $rule := dict "" $classes "kube-public" $settings .Release.Namespace $lastTick }}
{{- $kind := empty $namespace | ternary "ClusterRole" "Role" }}
{{- $metadata := include "minutehand.metadata" (dict "root" $ "name" (print $prefix ".public") "namespace" $namespace) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
{{ $metadata }}
rules: [{{ toJson $rule }}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
{{ $metadata }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ $prefix }}.public }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:authenticated" }]
{{- end }}

{{- $copies := dict "root" $ "name" (print $prefix ".tenant-history") "namespaces" $config.namespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "minutehand.metadata" $copies }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [minutehand-history]
    verbs: [get, list, patch]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
{{ include "minutehand.bindings" $copies }}

{{- if (.Values.admissionPolicies).account }}
{{- /* RBAC cannot restrict create by name, and a Lease can stop another controller. */}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
{{ include "minutehand.metadata" $copies }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - { apiGroups: [coordination.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [leases] }
  matchConditions:
    - name: reconcile-account
      expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ .Values.serviceAccount.name }}'
  validations:
    - expression: request.namespace == '{{ .Release.Namespace }}' || object.metadata.name == 'minutehand-history'
      message: outside its namespace, the account may create only the Lease minutehand-history; use another account
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
{{ include "minutehand.metadata" $copies }}
spec:
  policyName: {{ $copies.name }}
  validationActions: [Deny]
{{- end }}
{{- end }}
