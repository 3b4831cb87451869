{{- $backups := include "minutehand.destination" . }}
{{- if or .Values.crds.install $backups }}
{{- range .Files.Get "files/crds.yaml" | fromYamlArray }}
{{- $wanted := and $.Values.crds.install (has .spec.group $.Values.crds.groups) }}
{{- if and $backups (not $wanted) (hasSuffix "backups.cozystack.io" .spec.group) }}
{{- /* Backups install the CRDs that nobody else provides. A rendering without a cluster sees only the API groups. */}}
{{- $existing := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" .metadata.name }}
{{- $owner := list (dig "metadata" "annotations" "meta.helm.sh/release-namespace" "" $existing) (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $existing) }}
{{- $ofCozystack := and (eq .spec.group "backups.cozystack.io") ($.Capabilities.APIVersions.Has "strategy.backups.cozystack.io/v1alpha1") }}
{{- $wanted = or (deepEqual $owner (list $.Release.Namespace $.Release.Name)) (not (or $existing $ofCozystack)) }}
{{- if and (not $wanted) (eq .spec.names.kind "JobBackupStrategy") (not (contains "planParameters" (toJson $existing))) }}
{{- fail (printf "the CRD %s is too old for these backups; run kubectl apply --server-side -f policies/crd/jobdriver.backups.cozystack.io_jobbackupstrategies.yaml" .metadata.name) }}
{{- end }}
{{- end }}
{{- if $wanted }}
{{- /* Deleting a CRD deletes all of its objects. */}}
{{- $_ := set .metadata "annotations" (dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Delete=false,Prune=false") }}
---
{{ toYaml . }}
{{- end }}
{{- end }}
{{- end }}
