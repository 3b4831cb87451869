{{- /* Renders the CRDs that the values need and nobody else provides. The subcharts install two more from crds/. */}}
{{- $backups := include "minutehand.destination" . }}
{{- $rendered := list }}
{{- $toApply := list }}
{{- $previous := lookup "v1" "ConfigMap" .Release.Namespace "minutehand-crds" | dig "data" "names" "" | splitList " " }}
{{- $oldVersion := lookup "v1" "ConfigMap" .Release.Namespace "minutehand" | dig "metadata" "labels" "app.kubernetes.io/version" "" }}
{{- /* Helm would leave the classes of those charts unchanged, and could delete a CRD with all its Backups. */}}
{{- if regexMatch "^0\\.[1-4]\\." $oldVersion }}{{ fail (printf "the release has version %s; upgrade it to 0.10.0 first, which keeps all Backups" $oldVersion) }}{{ end }}

{{- range include "minutehand.largeFile" (list . "crds.yaml") | fromYamlArray }}
{{- $name := .crd.metadata.name }}
{{- $isListed := and $.Values.crds.install (has .crd.spec.group $.Values.crds.groups) }}
{{- $isNeeded := or $isListed (and $backups .forBackups) }}
{{- /* Argo CD cannot look a CRD up, but it sees an API that only the operator serves. */}}
{{- $hasOperator := $.Capabilities.APIVersions.Has .operatorApi }}
{{- $isInSubchart := or (hasKey $.Subcharts .subchart) (hasKey $.Values.crds .condition) }}
{{- $live := dict }}
{{- if or $isNeeded (has $name $previous) (and .forBackups $.Values.rbac.create) }}{{ $live = lookup .crd.apiVersion .crd.kind "" $name }}{{ end }}
{{- $isOwned := include "minutehand.owns" (dict "root" $ "object" $live) }}

{{- /* An upgrade ignores crds/. Only a cluster lists subresources such as Scale: helm template and Argo CD do not. */}}
{{- if and $backups .subchart ($.Capabilities.APIVersions.Has "apps/v1/Scale") (not $isOwned) }}
{{- $isMissing := and (not $live) (or $.Release.IsUpgrade (not (hasKey $.Subcharts .subchart))) }}
{{- $isOld := and $live (hasPrefix "jobbackupstrategies" $name) (not (contains "planParameters" (toJson $live))) }}
{{- if or $isMissing $isOld }}{{ $toApply = append $toApply .file }}{{ end }}
{{- end }}

{{- /* A backup CRD stays in the release, because Helm 3 cannot roll back to an object that it no longer manages. */}}
{{- $stays := and $isOwned (or $isListed .forBackups) }}
{{- if and (not $hasOperator) (or $stays (and $isNeeded (not $live) (not $isInSubchart))) }}
{{- $rendered = append $rendered $name }}
---
{{ toYaml .crd }}
{{- else if $live }}
{{- /* Helm deletes a CRD that leaves the release unless the live object says "keep". Replacing a CRD removes that. */}}
{{- if and (has $name $previous) (ne (dig "annotations" "helm.sh/resource-policy" "" $live.metadata) "keep") }}
{{- fail (printf "the CRD %s was replaced, and this upgrade would delete it with all its objects; run kubectl annotate crd %s helm.sh/resource-policy=keep" $name $name) }}
{{- end }}
{{- end }}
{{- end }}

{{- with $toApply }}{{ fail (print "backups need CRDs that are missing or too old; in Minutehand's repository, run kubectl apply --server-side --force-conflicts -f " (join " -f " .)) }}{{ end }}
{{- with $rendered }}
---
apiVersion: v1
kind: ConfigMap
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand-crds" "namespace" $.Release.Namespace) }}
data:
  names: {{ join " " . | quote }}
{{- end }}
