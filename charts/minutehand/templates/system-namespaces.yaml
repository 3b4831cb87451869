{{- if eq (include "minutehand.workloadReach" .) "non-system" }}
{{- $fix := "set the chart's value allowSystemNamespaces=true, or list the namespaces in workloadNamespaces" }}

{{- /* An upgrade must not stop a schedule that already runs there. Without a cluster, lookup returns nothing. */}}
{{- $schedules := list }}
{{- range (lookup "batch/v1" "CronJob" "kube-system" "").items }}
{{- if dig "metadata" "annotations" "minutehand.dev/scheduler" "" . }}{{ $schedules = append $schedules (print "CronJob " .metadata.name) }}{{ end }}
{{- end }}
{{- if and (has "manage" (list .Values.config.jobDriver)) (.Capabilities.APIVersions.Has "backups.cozystack.io/v1alpha1/Plan") }}
{{- range (lookup "backups.cozystack.io/v1alpha1" "Plan" "kube-system" "").items }}{{ $schedules = append $schedules (print "Plan " .metadata.name) }}{{ end }}
{{- end }}
{{- with $schedules }}{{ fail (printf "Minutehand could not create Jobs in kube-system for %s; %s" (join ", " .) $fix) }}{{ end }}

{{- $name := print (include "minutehand.prefix" .) ".system-namespaces" }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
{{ include "minutehand.metadata" (dict "root" $ "name" $name) }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [batch, ""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [jobs, pods]
  matchConditions:
    - name: reconcile-account
      expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ .Values.serviceAccount.name }}'
  validations:
    - expression: "!request.namespace.startsWith('kube-')"
      message: Minutehand may not create Jobs or pods in a system namespace; {{ $fix }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
{{ include "minutehand.metadata" (dict "root" $ "name" $name) }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
