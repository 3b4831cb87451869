{{/*
Not empty if Helm itself talks to a cluster, also under Flux and in a dry run. Only discovery lists subresources:
helm template and Argo CD do not.
*/}}
{{- define "minutehand.onCluster" -}}
{{- if .Capabilities.APIVersions.Has "apps/v1/Scale" }}true{{ end }}
{{- end }}

{{/* Not empty if this release has or may have had backups. Without rbac.create, Helm may be limited to a namespace. */}}
{{- define "minutehand.looksUpBackups" -}}
{{- if or (include "minutehand.destination" .) (and .Values.rbac.create (.Capabilities.APIVersions.Has "jobdriver.backups.cozystack.io/v1alpha1")) }}true{{ end }}
{{- end }}

{{/* Takes root and a live object. Not empty if the object belongs to this release. */}}
{{- define "minutehand.owns" -}}
{{- $annotations := dig "metadata" "annotations" dict .object }}
{{- if and (eq (get $annotations "meta.helm.sh/release-name") .root.Release.Name) (eq (get $annotations "meta.helm.sh/release-namespace") .root.Release.Namespace) }}true{{ end }}
{{- end }}

{{/* Takes type (root, apiVersion and kind), name, spec as YAML, and the annotations of a hook. */}}
{{- define "minutehand.customResource" }}
{{- $root := .type.root }}
{{- $annotations := dict "kustomize.toolkit.fluxcd.io/substitute" "disabled" }}
{{- with .hook }}
{{- $_ := merge $annotations . (dict "meta.helm.sh/release-name" $root.Release.Name "meta.helm.sh/release-namespace" $root.Release.Namespace) }}
{{- end }}
---
apiVersion: {{ .type.apiVersion }}
kind: {{ .type.kind }}
{{ include "minutehand.metadata" (dict "root" $root "name" .name "labels" (dict "app.kubernetes.io/component" "backups")) }}
  annotations: {{- toYaml $annotations | nindent 4 }}
spec: {{- .spec | nindent 2 }}
{{- end }}

{{/*
The release's objects of one kind. Takes root, apiVersion, kind, specs by name, and optionally a placeholder spec.

They are ordinary objects, except in a revision in which Helm also creates their CRD. Helm rejects a manifest with an
unknown kind, so that revision creates them in a hook. The directory crds/ cannot help: an upgrade ignores it, and
Helm 4 and Argo CD apply it over another operator's CRDs.

Helm must never adopt an object, because Helm 3 then leaves its content as it is. So an object that is not an ordinary
one of this chart is deleted first, by a hook of the same name that deletes itself. A tick can read that hook, so it
has the object's spec or the placeholder. A backup waits while its class or strategy is missing.
*/}}
{{- define "minutehand.customResources" }}
{{- $isServed := .root.Capabilities.APIVersions.Has (print .apiVersion "/" .kind) }}
{{- $isFirst := and (include "minutehand.onCluster" .root) (not $isServed) }}
{{- $record := printf "minutehand-first-%s" (lower .kind) }}
{{- $first := list }}
{{- $deletions := dict }}

{{- if $isFirst }}
{{- $first = keys .specs | sortAlpha }}
{{- $deletions = dict "post-delete" .specs }}
{{- else if and $isServed (include "minutehand.looksUpBackups" .root) }}
{{- $first = lookup "v1" "ConfigMap" .root.Release.Namespace $record | dig "data" "names" "" | splitList " " | compact }}
{{- $replaced := dict }}
{{- range (lookup .apiVersion .kind "" "").items }}
{{- $isOwned := include "minutehand.owns" (dict "root" $.root "object" .) }}
{{- /* Objects of 0.3.0 lack the label, and can differ from their release's manifest. */}}
{{- $isOrdinary := and $isOwned $.root.Release.IsUpgrade (dig "labels" "app.kubernetes.io/component" "" .metadata) (not (dig "annotations" "helm.sh/hook" "" .metadata)) }}
{{- /* A parent chart's objects have the same owner. */}}
{{- $isOurs := and $isOwned (eq (dig "labels" "app.kubernetes.io/name" "" .metadata) "minutehand") }}
{{- /* For another owner's object in specs, Helm stops before any hook unless it has --take-ownership. */}}
{{- if not (or $isOurs (hasKey $.specs .metadata.name)) }}{{ $first = without $first .metadata.name }}
{{- else if not $isOrdinary }}{{ $_ := set $replaced .metadata.name (toYaml .spec) }}
{{- end }}
{{- end }}
{{- /* A rollback to this revision can start from the first one. */}}
{{- $ofFirst := dict }}
{{- range $first }}{{ $_ := set $ofFirst . (get $.specs . | default "strategies: []") }}{{ end }}
{{- $deletions = dict "pre-install,pre-upgrade" $replaced "pre-rollback" $ofFirst }}
{{- end }}

{{- range $name, $spec := .specs }}
{{- $hook := and $isFirst (dict "helm.sh/hook" "post-install,post-upgrade,post-rollback") }}
{{- include "minutehand.customResource" (dict "type" $ "name" $name "spec" $spec "hook" $hook) }}
{{- end }}
{{- range $events, $specs := $deletions }}
{{- $hook := dict "helm.sh/hook" $events "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- range $name, $spec := $specs }}
{{- include "minutehand.customResource" (dict "type" $ "name" $name "spec" ($.placeholder | default $spec) "hook" $hook) }}
{{- end }}
{{- end }}
{{- with $first }}
---
apiVersion: v1
kind: ConfigMap
{{ include "minutehand.metadata" (dict "root" $.root "name" $record "namespace" $.root.Release.Namespace) }}
data:
  names: {{ join " " . | quote }}
{{- end }}
{{- end }}
