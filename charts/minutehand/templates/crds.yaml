{{- $backups := include "minutehand.destination" . }}
{{- $looksUp := include "minutehand.looksUpBackups" . }}
{{- $installed := list }}
{{- $previous := lookup "v1" "ConfigMap" .Release.Namespace "minutehand-crds" | dig "data" "names" "" | splitList " " | compact }}
{{- if or .Values.crds.install $looksUp }}
{{- range .Files.Get "files/crds.yaml" | fromYamlArray }}
{{- $wanted := and $.Values.crds.install (has .spec.group $.Values.crds.groups) }}
{{- if and $looksUp (not $wanted) (hasSuffix "backups.cozystack.io" .spec.group) }}
{{- /* Backups install the CRDs that nobody else provides. A rendering without a cluster sees only the API groups. */}}
{{- $existing := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" .metadata.name }}
{{- $ofCozystack := and (eq .spec.group "backups.cozystack.io") ($.Capabilities.APIVersions.Has "strategy.backups.cozystack.io/v1alpha1") }}
{{- /* They stay in the release without backups too, because Helm 3 cannot roll back to an object that it has let go. */}}
{{- $wanted = and (not $ofCozystack) (or (include "minutehand.owns" (dict "root" $ "object" $existing)) (and $backups (not $existing))) }}
{{- /* Earlier charts kept no list. A CRD that was replaced has lost its owner, but still names Helm as a field manager. */}}
{{- if and $.Release.IsUpgrade (not $ofCozystack) (not (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $existing)) }}
{{- range dig "metadata" "managedFields" list $existing }}
{{- if hasPrefix "helm" .manager }}{{ $previous = append $previous $existing.metadata.name }}{{ end }}
{{- end }}
{{- end }}
{{- if and $backups (not $wanted) (eq .spec.names.kind "JobBackupStrategy") (not (contains "planParameters" (toJson $existing))) }}
{{- fail (printf "the CRD %s is too old for these backups; run kubectl apply --server-side -f policies/crd/jobdriver.backups.cozystack.io_jobbackupstrategies.yaml" .metadata.name) }}
{{- end }}
{{- end }}
{{- if $wanted }}
{{- $installed = append $installed .metadata.name }}
{{- /* Deleting a CRD deletes all of its objects. */}}
{{- $_ := set .metadata "annotations" (dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Delete=false,Prune=false") }}
---
{{ toYaml . }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Helm deletes a CRD that leaves the release unless the live object says "keep". Replacing a CRD removes that. */}}
{{- range $previous }}
{{- $leaving := and (not (has . $installed)) (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" .) }}
{{- if and $leaving (ne (dig "metadata" "annotations" "helm.sh/resource-policy" "" $leaving) "keep") }}
{{- fail (printf "the CRD %s was replaced, and this upgrade would delete it with all its objects; run kubectl annotate crd %s helm.sh/resource-policy=keep" . .) }}
{{- end }}
{{- end }}
{{- if and $installed (include "minutehand.onCluster" .) }}
---
apiVersion: v1
kind: ConfigMap
{{ include "minutehand.metadata" (dict "root" $ "name" "minutehand-crds" "namespace" .Release.Namespace) }}
data:
  names: {{ join " " $installed | quote }}
{{- end }}
