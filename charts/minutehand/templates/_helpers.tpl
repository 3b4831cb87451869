{{/* The prefix for objects outside the release's namespace. Each namespace can hold one release. */}}
{{- define "minutehand.prefix" -}}
minutehand.{{ .Release.Namespace }}
{{- end }}

{{- define "minutehand.labels" -}}
app.kubernetes.io/name: minutehand
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* Takes root and name, and optionally namespace and labels. */}}
{{- define "minutehand.metadata" -}}
metadata:
  name: {{ .name | quote }}
  {{- with .namespace }}
  namespace: {{ . | quote }}
  {{- end }}
  labels: {{- merge (include "minutehand.labels" .root | fromYaml) (.labels | default dict) | toYaml | nindent 4 }}
{{- end }}

{{/*
The annotation of the CronJobs and their settings. Argo CD stops a failed sync only between waves, so a rejected CRD,
role or policy leaves these as they are. They share one wave, because Argo CD starts no further wave while the ticks
fail, and the fix could be in it.
*/}}
{{- define "minutehand.tickWave" -}}
argocd.argoproj.io/sync-wave: "1"
{{- end }}

{{/* Takes root and image. Puts global.imageRegistry in the place of the image's registry, and keeps its path. */}}
{{- define "minutehand.image" -}}
{{- $registry := (.root.Values.global).imageRegistry | default "" | trimSuffix "/" }}
{{- if or (not $registry) (hasPrefix (print $registry "/") .image) }}
{{- .image }}
{{- else }}
{{- $registry }}/{{ regexReplaceAll "^(localhost|[^/]*[.:][^/]*)/" .image "" }}
{{- end }}
{{- end }}

{{/* Not empty on OpenShift, which gives each pod a user from its namespace's range and rejects all others. */}}
{{- define "minutehand.assignsUsers" -}}
{{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}true{{ end }}
{{- end }}

{{/* Takes values with nodeSelector and affinity. Not empty if they name an operating system, which replaces the default of Linux. */}}
{{- define "minutehand.namesOs" -}}
{{- $affinity := toJson (.affinity).nodeAffinity }}
{{- range $label := list "kubernetes.io/os" "beta.kubernetes.io/os" }}
{{- if or (hasKey ($.nodeSelector | default dict) $label) (contains (printf `"key":%q` $label) $affinity) }}true{{ end }}
{{- end }}
{{- end }}

{{/* The kinds whose handed-over schedules the account may run. */}}
{{- define "minutehand.handover" -}}
{{- $kinds := list }}
{{- range list "cronJob" "etcdDefragPolicy" "snapshotSchedule" }}
{{- if or (has . $.Values.handover) (has (get $.Values.config .) (list "manage")) }}{{ $kinds = append $kinds . }}{{ end }}
{{- end }}
{{- join " " $kinds }}
{{- end }}

{{/* Not empty if workloadNamespaces names the namespaces for Jobs and pods. Otherwise, they are the watched ones. */}}
{{- define "minutehand.listsWorkloads" -}}
{{- $names := .Values.workloadNamespaces | default list | uniq }}
{{- if and (has "*" $names) (gt (len $names) 1) }}{{ fail `workloadNamespaces has "*" beside other names; write either ["*"] or the names` }}{{ end }}
{{- if without $names "*" }}true{{ end }}
{{- end }}

{{/* The name of the Secret with the URLs, or nothing. */}}
{{- define "minutehand.secret" -}}
{{- with .Values.notifications }}
{{- if and .url .existingSecret }}{{ fail "notifications.url and notifications.existingSecret are both set; keep one" }}{{ end }}
{{- if .url }}minutehand-notifications{{ else }}{{ .existingSecret | default "" }}{{ end }}
{{- end }}
{{- end }}

{{/* The name of the Secret with the heartbeat's URL, or nothing. */}}
{{- define "minutehand.heartbeatSecret" -}}
{{- with .Values.heartbeat }}
{{- if and .url .existingSecret }}{{ fail "heartbeat.url and heartbeat.existingSecret are both set; keep one" }}{{ end }}
{{- if .url }}minutehand-heartbeat{{ else }}{{ .existingSecret | default "" }}{{ end }}
{{- end }}
{{- end }}

{{/* Not empty if the values set a heartbeat in any way. */}}
{{- define "minutehand.hasHeartbeat" -}}
{{- if or (include "minutehand.heartbeatSecret" .) (.Values.config.telemetry).ping }}true{{ end }}
{{- range .Values.extraArgs }}{{ if regexMatch "^--ping(=|$)" . }}true{{ end }}{{ end }}
{{- range .Values.env }}{{ if eq .name "MINUTEHAND_PING_URL" }}true{{ end }}{{ end }}
{{- end }}

{{/* Not empty if the tick reads health. */}}
{{- define "minutehand.health" -}}
{{- if or (.Values.health).enabled (.Values.health).podLogs (.Values.tenants).enabled (include "minutehand.secret" .) (.Values.config.notifications).sinks (.Values.notifications).sinks }}true{{ end }}
{{- end }}

{{/* The destination of the shipped strategies, or nothing. */}}
{{- define "minutehand.destination" -}}
{{- with .Values.backups }}
{{- if and .bucket .claim }}{{ fail "backups.bucket and backups.claim are both set; keep one" }}{{ end }}
{{- $hasBucket := .bucket }}
{{- range .classes }}
{{- if and . (dig "enabled" true .) (.parameters).bucket }}{{ $hasBucket = true }}{{ end }}
{{- end }}
{{- if .claim }}volume{{ else if $hasBucket }}s3{{ end }}
{{- end }}
{{- end }}

{{- define "minutehand.config" -}}
{{- $config := deepCopy .Values.config }}
{{- /* Helm reads an unquoted on or off as a boolean. */}}
{{- range $key, $value := $config }}
{{- if kindIs "bool" $value }}{{ $_ := set $config $key (ternary "on" "off" $value) }}{{ end }}
{{- end }}
{{- if include "minutehand.destination" . }}
{{- if eq $config.jobDriver "off" }}{{ fail "backups need the Job driver; remove config.jobDriver" }}{{ end }}
{{- $_ := set $config "jobDriver" "manage" }}
{{- end }}
{{- if not $config.namespaces }}{{ $_ := unset $config "namespaces" }}{{ end }}
{{- $sinks := list }}
{{- range (.Values.notifications).sinks }}
{{- $sinks = append $sinks (merge (deepCopy .) (empty $.Values.notifications.alertAfter | ternary dict (dict "alertAfter" $.Values.notifications.alertAfter))) }}
{{- end }}
{{- $sinks = concat $sinks (($config.notifications).sinks | default list) }}
{{- with $sinks }}{{ $_ := set $config "notifications" (set ($config.notifications | default dict) "sinks" .) }}{{ end }}
{{- with (.Values.notifications).cluster }}
{{- if ne . (($config.notifications).cluster | default .) }}{{ fail "notifications.cluster and config.notifications.cluster differ; keep one" }}{{ end }}
{{- $_ := set $config "notifications" (set ($config.notifications | default dict) "cluster" .) }}
{{- end }}
{{- /* A Secret for other sinks needs no key url if one of them gets every alert, or has taken the default's name or key. */}}
{{- $isReplaced := false }}
{{- range $sinks }}
{{- if or (not (or .namespaces .selector .excludeNamespaces)) (eq .name "default") (eq (.urlFile | default "") "/notifications/url") }}{{ $isReplaced = true }}{{ end }}
{{- end }}
{{- $isRemoved := eq (toString (.Values.notifications).defaultSink) "false" }}
{{- if and (not $isRemoved) (or (.Values.notifications).url (and (include "minutehand.secret" .) (not $isReplaced))) }}
{{- $sink := dict "name" "default" "type" (.Values.notifications.type | default "slack") "urlFile" "/notifications/url" }}
{{- with .Values.notifications.body }}
{{- if ne $sink.type "webhook" }}{{ fail "notifications.body needs notifications.type: webhook" }}{{ end }}
{{- $_ := set $sink "body" . }}
{{- end }}
{{- with .Values.notifications.alertAfter }}{{ $_ := set $sink "alertAfter" . }}{{ end }}
{{- with .Values.notifications.labels }}
{{- if ne $sink.type "alertmanager" }}{{ fail "notifications.labels needs notifications.type: alertmanager" }}{{ end }}
{{- $_ := set $sink "labels" . }}
{{- end }}
{{- $_ := set $config "notifications" (set ($config.notifications | default dict) "sinks" (prepend $sinks $sink)) }}
{{- end }}
{{- with (.Values.notifications).excludeNamespaces }}
{{- $fix := "write a list of names, with * for any characters, such as [pr-*] in a file or '{pr-*}' with --set" }}
{{- if kindIs "string" . }}{{ fail (printf "notifications.excludeNamespaces is not a list; %s" $fix) }}{{ end }}
{{- /* Helm reads {} in --set as a list with one empty name. */}}
{{- with compact . }}
{{- range . }}
{{- if not (regexMatch "^[a-z0-9*]([-a-z0-9*]{0,61}[a-z0-9*])?$" .) }}{{ fail (printf "notifications.excludeNamespaces has %q, which matches no namespace; %s" . $fix) }}{{ end }}
{{- end }}
{{- $notifications := $config.notifications | default dict }}
{{- $_ := set $notifications "excludeNamespaces" (concat . ($notifications.excludeNamespaces | default list)) }}
{{- $_ = set $config "notifications" $notifications }}
{{- end }}
{{- end }}
{{- range $sinks }}
{{- if and .body (ne .type "webhook") }}{{ fail (printf "the sink %s has a body, so it needs type: webhook" .name) }}{{ end }}
{{- end }}
{{- range ($config.notifications).sinks }}
{{- if and (eq .type "pagerduty") (not $config.notifications.cluster) }}{{ fail (printf "the sink %s pages, and its incidents need the cluster's name; set notifications.cluster" .name) }}{{ end }}
{{- end }}
{{- if include "minutehand.health" . }}
{{- /* healthTime leaves two seconds for metrics and pings before the pod's deadline of 50s. */}}
{{- $config = mergeOverwrite (dict "rejectedWrites" "report" "telemetry" (dict "health" true) "budgets" (dict "healthTime" "46s")) $config }}
{{- end }}
{{- if (.Values.tenants).enabled }}{{ $_ := set $config.telemetry "tenantHistory" true }}{{ end }}
{{- if (.Values.health).podLogs }}{{ $_ := set $config.telemetry "podLogs" true }}{{ end }}
{{- set $config "lease" (printf "%s/minutehand" .Release.Namespace) | toYaml }}
{{- end }}

{{/* The rules for config.forecastKinds, in the form of files/rbac.yaml. An override of a built-in kind may have no plural. */}}
{{- define "minutehand.forecastRules" -}}
{{- range $kind := .Values.config.forecastKinds }}
{{- range concat (list $kind) ($kind.runs | default list) }}
{{- if and .plural (dig "enabled" true $kind) }}
- apiGroups: [{{ dig "group" $kind.group . | quote }}]
  resources: [{{ quote .plural }}]
  verbs: [list]
  scope: {{ dig "namespaced" true $kind | ternary "Namespaced" "Cluster" }}
  when: [health=true]
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Binds a role in each of the namespaces, or cluster-wide if there are none. */}}
{{- define "minutehand.bindings" -}}
{{- range .namespaces | default (list "") | uniq }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ if not . }}Cluster{{ end }}RoleBinding
{{ include "minutehand.metadata" (dict "root" $.root "name" $.name "namespace" .) }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $.kind | default "ClusterRole" }}
  name: {{ $.name }}
subjects:
  - kind: ServiceAccount
    name: {{ ($.subject).serviceAccount | default $.root.Values.serviceAccount.name | quote }}
    namespace: {{ ($.subject).namespace | default $.root.Release.Namespace | quote }}
{{- end }}
{{- end }}

{{/* A ClusterRole with its bindings, if it has rules. */}}
{{- define "minutehand.grant" -}}
{{- if .rules }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "minutehand.metadata" . }}
rules: {{- toYaml .rules | nindent 2 }}
{{ include "minutehand.bindings" . }}
{{- end }}
{{- end }}

{{/* Takes root and a name. These files are in a subchart, because Helm leaves its files out of the release's record. */}}
{{- define "minutehand.largeFile" -}}
{{- (index (first .).Subcharts "backup-scripts").Files.Get (last .) }}
{{- end }}
