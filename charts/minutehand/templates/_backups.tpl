{{/* Turns the value backups.pods into the BackupClass parameter minutehand.dev/job. */}}
{{- define "minutehand.jobSettings" -}}
{{- $pod := pick . "serviceAccountName" "nodeSelector" "tolerations" "affinity" "priorityClassName" "imagePullSecrets" "securityContext" }}
{{- if and (include "minutehand.namesOs" .) (not (hasKey (.nodeSelector | default dict) "kubernetes.io/os")) }}
{{- /* null removes the strategy's default. */}}
{{- $_ := set $pod "nodeSelector" (set (.nodeSelector | default dict) "kubernetes.io/os" nil) }}
{{- end }}
{{- $container := pick . "resources" "env" }}
{{- $metadata := pick . "labels" "annotations" }}
{{- $volumes := list }}
{{- with .workVolume }}
{{- $volumes = append $volumes (merge (dict "name" "work") .) }}
{{- if not .emptyDir }}
{{- $requests := set (dig "resources" "requests" dict $container) "ephemeral-storage" nil }}
{{- $_ := set $container "resources" (set ($container.resources | default dict) "requests" $requests) }}
{{- end }}
{{- end }}
{{- with .caBundle }}
{{- $items := list (dict "key" (.key | default "ca.crt") "path" "ca.crt") }}
{{- $volumes = append $volumes (dict "name" "ca" "configMap" (dict "name" .configMap "items" $items)) }}
{{- $_ := set $container "volumeMounts" (list (dict "name" "ca" "mountPath" "/ca" "readOnly" true)) }}
{{- $_ := set $container "env" (append ($container.env | default list) (dict "name" "RCLONE_CA_CERT" "value" "/ca/ca.crt")) }}
{{- end }}
{{- if $volumes }}{{ $_ := set $pod "volumes" $volumes }}{{ end }}
{{- if and (eq (toString (.securityContext).runAsUser) "0") (not (hasKey .securityContext "runAsNonRoot")) }}
{{- $_ := set .securityContext "runAsNonRoot" false }}
{{- end }}
{{- with (.securityContext).runAsUser }}
{{- /* A restore test's server needs a name for its user. */}}
{{- $passwd := printf "root:x:0:0::/root:/bin/false\npostgres:x:%d:%d::/tmp:/bin/false\n" (int64 .) (int64 .) }}
{{- $_ := set $metadata "annotations" (set ($metadata.annotations | default dict) "minutehand.dev/passwd" $passwd) }}
{{- end }}
{{- merge (pick . "activeDeadlineSeconds" "workStorageClass") (dict "metadata" $metadata "pod" $pod) | merge (dict "container" $container) | toJson }}
{{- end }}

{{/* Changes a strategy's spec. OpenShift's runtime adds a pod's user to /etc/passwd only if the pod does not mount that file. */}}
{{- define "minutehand.removePasswd" -}}
{{- range $container := .verifyTemplate.spec.containers }}
{{- range $mount := $container.volumeMounts }}
{{- if eq (get $mount "mountPath") "/etc/passwd" }}
{{- $_ := set $container "volumeMounts" (without $container.volumeMounts $mount) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Fails for a class's bucket that is a misspelled TYPE-NAME:PATH. */}}
{{- define "minutehand.checkBucket" -}}
{{- $bucket := .bucket }}
{{- if regexMatch "^[^:]*[^a-z0-9:][^:]*:" $bucket }}
{{- if not (regexMatch .patterns.syntax $bucket) }}
{{- fail (printf "the bucket of the class %s in backups.classes is invalid; write TYPE-NAME:PATH, such as s3-offsite:backups, with only lower-case letters, digits and hyphens before the colon, and without //, a port or a login" .class) }}
{{- end }}
{{- if regexMatch .patterns.rejectedType $bucket }}
{{- fail (printf "the bucket of the class %s in backups.classes has the type %s, which is no remote storage; use a type such as s3, azureblob or sftp" .class (regexFind "^[a-z0-9]+" $bucket)) }}
{{- end }}
{{- end }}
{{- end }}
