ServiceAccount minutehand/given-account:
  - .kind = ServiceAccount
  - .metadata.name = given-account
  - .metadata.annotations.role = given-role
ConfigMap minutehand/minutehand:
  - .kind = ConfigMap
  - .config.backupPlan = manage
  - .config.budgets.maxCreates = 7
  - .config.budgets.maxDeletes = 8
  - .config.cronJob = observe
  - .config.etcdDefragPolicy = observe
  - .config.jobDriver = manage
  - .config.lease = minutehand/minutehand
  - .config.managedJobs = manage
  - .config.namespaces[] = given-namespace
  - .config.plan.concurrencyPolicy = Forbid
  - .config.plan.failedHistoryLimit = 1
  - .config.plan.restoreHistoryLimit = 1
  - .config.plan.retention = latest=3
  - .config.plan.successfulHistoryLimit = 1
  - .config.snapshotSchedule = off
ConfigMap minutehand/minutehand-dashboard:
  - .kind = ConfigMap
  - .metadata.labels.team = given-dashboard
ConfigMap given-monitoring/minutehand-kube-state-metrics:
  - .kind = ConfigMap
  - .metadata.namespace = given-monitoring
CustomResourceDefinition /backupclasses.backups.cozystack.io:
  - .kind = CustomResourceDefinition
CustomResourceDefinition /backupjobs.backups.cozystack.io:
  - .kind = CustomResourceDefinition
CustomResourceDefinition /backups.backups.cozystack.io:
  - .kind = CustomResourceDefinition
CustomResourceDefinition /plans.backups.cozystack.io:
  - .kind = CustomResourceDefinition
CustomResourceDefinition /restorejobs.backups.cozystack.io:
  - .kind = CustomResourceDefinition
ClusterRole /minutehand.minutehand.kube-state-metrics:
  - .kind = ClusterRole
ClusterRole /minutehand.minutehand.reconcile:
  - .kind = ClusterRole
ClusterRole /minutehand.minutehand.cluster-scoped:
  - .kind = ClusterRole
ClusterRole /minutehand.minutehand.applications:
  - .kind = ClusterRole
ClusterRoleBinding /minutehand.minutehand.kube-state-metrics:
  - .kind = ClusterRoleBinding
  - .subjects[].name = given-metrics
  - .subjects[].namespace = given-monitoring
ClusterRoleBinding /minutehand.minutehand.cluster-scoped:
  - .kind = ClusterRoleBinding
  - .subjects[].name = given-account
Role minutehand/minutehand-lease:
  - .kind = Role
RoleBinding given-namespace/minutehand.minutehand.reconcile:
  - .kind = RoleBinding
  - .metadata.namespace = given-namespace
  - .subjects[].name = given-account
RoleBinding given-namespace/minutehand.minutehand.applications:
  - .kind = RoleBinding
  - .metadata.namespace = given-namespace
  - .subjects[].name = given-account
RoleBinding minutehand/minutehand-lease:
  - .kind = RoleBinding
  - .subjects[].name = given-account
CronJob minutehand/minutehand:
  - .kind = CronJob
  - .spec.jobTemplate.spec.completions = 3
  - .spec.jobTemplate.spec.template.metadata.annotations.team = given-annotation
  - .spec.jobTemplate.spec.template.metadata.labels.team = given-label
  - .spec.jobTemplate.spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[].topologyKey = given-zone
  - .spec.jobTemplate.spec.template.spec.containers[].args[] = --selector=given
  - .spec.jobTemplate.spec.template.spec.containers[].env[].value = given-env
  - .spec.jobTemplate.spec.template.spec.containers[].image = registry.example/given:given-tag
  - .spec.jobTemplate.spec.template.spec.containers[].imagePullPolicy = Always
  - .spec.jobTemplate.spec.template.spec.containers[].resources.limits.memory = 1Gi
  - .spec.jobTemplate.spec.template.spec.containers[].resources.requests.cpu = 70m
  - .spec.jobTemplate.spec.template.spec.containers[].resources.requests.memory = 100Mi
  - .spec.jobTemplate.spec.template.spec.imagePullSecrets[].name = given-secret
  - .spec.jobTemplate.spec.template.spec.nodeSelector.pool = given-pool
  - .spec.jobTemplate.spec.template.spec.priorityClassName = given-priority
  - .spec.jobTemplate.spec.template.spec.serviceAccountName = given-account
  - .spec.jobTemplate.spec.template.spec.tolerations[].key = given-taint
  - .spec.suspend = true
PrometheusRule minutehand/minutehand:
  - .kind = PrometheusRule
  - .metadata.labels.team = given-rules
ValidatingAdmissionPolicy /minutehand.minutehand.handover:
  - .kind = ValidatingAdmissionPolicy
ValidatingAdmissionPolicy /minutehand.minutehand.managed-job-pods:
  - .kind = ValidatingAdmissionPolicy
  - .spec.matchConditions[].expression = request.userInfo.username == 'system:serviceaccount:minutehand:given-account'
ValidatingAdmissionPolicy /minutehand.minutehand.reconcile-account:
  - .kind = ValidatingAdmissionPolicy
  - .spec.matchConditions[].expression = request.userInfo.username == 'system:serviceaccount:minutehand:given-account'
ValidatingAdmissionPolicy /minutehand.minutehand.backup-drivers:
  - .kind = ValidatingAdmissionPolicy
ValidatingAdmissionPolicy /minutehand.minutehand.backup-names:
  - .kind = ValidatingAdmissionPolicy
ValidatingAdmissionPolicy /minutehand.minutehand.backup-specs:
  - .kind = ValidatingAdmissionPolicy
ValidatingAdmissionPolicy /minutehand.minutehand.etcd-defrag-policies:
  - .kind = ValidatingAdmissionPolicy
ValidatingAdmissionPolicy /minutehand.minutehand.run-marks:
  - .kind = ValidatingAdmissionPolicy
ValidatingAdmissionPolicy /minutehand.minutehand.snapshot-schedules-often:
  - .kind = ValidatingAdmissionPolicy
ValidatingAdmissionPolicy /minutehand.minutehand.snapshot-schedules:
  - .kind = ValidatingAdmissionPolicy
ValidatingAdmissionPolicyBinding /minutehand.minutehand.handover:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.managed-job-pods:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.reconcile-account:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.backup-drivers:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.backup-names:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.backup-specs:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.etcd-defrag-policies:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.run-marks:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.snapshot-schedules-often:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.snapshot-schedules:
  - .kind = ValidatingAdmissionPolicyBinding
