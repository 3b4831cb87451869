{{/* Not empty if the ticks run the program that "minutehand install" has stored. An own image takes precedence. */}}
{{- define "minutehand.storedProgram" -}}
{{- if and (.Values.program).sha256 (not .Values.image.repository) }}true{{ end }}
{{- end }}

{{/* Not empty if "minutehand install" has made the release, also with an own image. */}}
{{- define "minutehand.usesInstall" -}}
{{- if eq (toString (.Values.program).version) .Chart.AppVersion }}true{{ end }}
{{- end }}

{{/* Takes root and the spec of the tick's pod, which it changes. */}}
{{- define "minutehand.useStoredProgram" -}}
{{- $program := .root.Values.program }}
{{- if not (include "minutehand.usesInstall" .root) }}
{{- fail (printf "the stored program is %s, but this chart is %s; upgrade with minutehand install, or set image.repository" $program.version .root.Chart.AppVersion) }}
{{- end }}
{{- /* An upgrade keeps a pinned or mirrored image. On an older Node, every tick would fail. */}}
{{- if regexMatch "^node(js|:)2[2-5]([^0-9]|$)" (base (toString $program.image)) }}
{{- fail (printf "program.image is %s, but the ticks need Node 26; set it to gcr.io/distroless/nodejs26-debian13:nonroot, or to your copy of that image" $program.image) }}
{{- end }}
{{- $sources := list }}
{{- range until (int $program.parts) }}
{{- /* If one is missing, the loader says so at once. A tick with health would also download each required ConfigMap. */}}
{{- $sources = append $sources (dict "configMap" (dict "name" (printf "minutehand-program-%s-%d" (trunc 12 $program.sha256) .) "optional" true)) }}
{{- end }}
{{- $volumes := list (dict "name" "program" "projected" (dict "sources" $sources)) (dict "name" "app" "emptyDir" (dict "medium" "Memory" "sizeLimit" "32Mi")) }}
{{- $_ := set .pod "volumes" (concat .pod.volumes $volumes) }}

{{- $tick := first .pod.containers }}
{{- $mounts := list (dict "name" "program" "mountPath" "/program" "readOnly" true) (dict "name" "app" "mountPath" "/app") }}
{{- $_ = set $tick "volumeMounts" (concat $tick.volumeMounts $mounts) }}
{{- $_ = set $tick "workingDir" "/app" }}
{{- $_ = set $tick "image" (include "minutehand.image" (dict "root" .root "image" (required "program.image is not set; name an image with Node" $program.image))) }}
{{- $_ = set $tick "imagePullPolicy" .root.Values.image.pullPolicy }}
{{- /* The loader and its checksum are in the pod's spec, so that the right to write ConfigMaps cannot change the code. */}}
{{- /* It must contain no dollar sign, because the kubelet and Flux expand variables. */}}
{{- $loader := .root.Files.Get "files/loader.cjs" | replace "PROGRAM_SHA256" $program.sha256 }}
{{- if $program.exported }}{{ $loader = replace "run minutehand install" "apply the whole export again" $loader }}{{ end }}
{{- /* The last word takes the place of the script's path. Commands check args only after this word. */}}
{{- $_ = set $tick "command" (list "/nodejs/bin/node" "--max-semi-space-size=4" "--eval" $loader "minutehand") }}
{{- end }}
