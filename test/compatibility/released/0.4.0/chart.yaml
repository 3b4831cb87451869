ConfigMap minutehand/minutehand:
  - .config.forecastKinds[].backups.references[].path = spec.given.claim
  - .config.forecastKinds[].backups.references[].role = source
  - .config.forecastKinds[].backups.retention.age = spec.given.age
  - .config.forecastKinds[].backups.retention.daily = spec.given.daily
  - .config.forecastKinds[].backups.retention.hourly = spec.given.hourly
  - .config.forecastKinds[].backups.retention.latest = spec.given.latest
  - .config.forecastKinds[].backups.retention.monthly = spec.given.monthly
  - .config.forecastKinds[].backups.retention.weekly = spec.given.weekly
  - .config.forecastKinds[].backups.retention.yearly = spec.given.yearly
  - .config.forecastKinds[].expressions[].cron = spec.given.schedule
  - .config.forecastKinds[].group = given.example
  - .config.forecastKinds[].kind = Forgiven
  - .config.forecastKinds[].plural = forgivens
  - .config.forecastKinds[].version = v1
  - .config.repository.charts[].namespace = given-namespace
  - .config.repository.charts[].path = given-chart
  - .config.repository.charts[].releaseName = given-release
  - .config.repository.charts[].set[] = tag=given-tag
  - .config.repository.charts[].values[] = given-values.yaml
  - .config.telemetry.tenantHistory = true
ConfigMap kube-public/minutehand:
  - .kind = ConfigMap
  - .config.backupPlan = manage
  - .config.budgets.cleanupTime = 30s
  - .config.budgets.healthTime = 45s
  - .config.budgets.maxCreates = 7
  - .config.budgets.maxDeletes = 8
  - .config.cronJob = observe
  - .config.etcdDefragPolicy = observe
  - .config.forecastKinds[].backups.references[].path = spec.given.claim
  - .config.forecastKinds[].backups.references[].role = source
  - .config.forecastKinds[].backups.retention.age = spec.given.age
  - .config.forecastKinds[].backups.retention.daily = spec.given.daily
  - .config.forecastKinds[].backups.retention.hourly = spec.given.hourly
  - .config.forecastKinds[].backups.retention.latest = spec.given.latest
  - .config.forecastKinds[].backups.retention.monthly = spec.given.monthly
  - .config.forecastKinds[].backups.retention.weekly = spec.given.weekly
  - .config.forecastKinds[].backups.retention.yearly = spec.given.yearly
  - .config.forecastKinds[].expressions[].cron = spec.given.schedule
  - .config.forecastKinds[].group = given.example
  - .config.forecastKinds[].kind = Forgiven
  - .config.forecastKinds[].plural = forgivens
  - .config.forecastKinds[].version = v1
  - .config.jobDriver = manage
  - .config.lease = minutehand/minutehand
  - .config.managedJobs = manage
  - .config.plan.concurrencyPolicy = Forbid
  - .config.plan.failedHistoryLimit = 1
  - .config.plan.restoreHistoryLimit = 1
  - .config.plan.retention = latest=3
  - .config.plan.successfulHistoryLimit = 1
  - .config.snapshotSchedule = off
ClusterRole /minutehand.minutehand.reconcile:
  - .rules[].apiGroups[] = given.example
  - .rules[].resources[] = forgivens
ClusterRole /minutehand.minutehand.applications:
  - .aggregationRule.clusterRoleSelectors[].matchLabels.minutehand.dev/aggregate-to-applications = true
ClusterRole /minutehand.minutehand.tenant:
  - .kind = ClusterRole
  - .metadata.labels.rbac.authorization.k8s.io/aggregate-to-admin = true
  - .metadata.labels.rbac.authorization.k8s.io/aggregate-to-edit = true
  - .rules[].apiGroups[] = given.example
  - .rules[].resources[] = forgivens
ClusterRole /minutehand.minutehand.public:
  - .kind = ClusterRole
ClusterRole /minutehand.minutehand.tenant-history:
  - .kind = ClusterRole
ClusterRoleBinding /minutehand.minutehand.public:
  - .kind = ClusterRoleBinding
Role kube-public/minutehand.minutehand.public:
  - .kind = Role
Role minutehand/minutehand.minutehand.public:
  - .kind = Role
RoleBinding kube-public/minutehand.minutehand.public:
  - .kind = RoleBinding
RoleBinding minutehand/minutehand.minutehand.public:
  - .kind = RoleBinding
RoleBinding given-namespace/minutehand.minutehand.tenant-history:
  - .kind = RoleBinding
  - .metadata.namespace = given-namespace
  - .subjects[].name = given-account
RoleBinding given-workloads/minutehand.minutehand.tenant-history:
  - .kind = RoleBinding
  - .metadata.namespace = given-workloads
  - .subjects[].name = given-account
BackupClass /given-mysql:
  - .kind = BackupClass
  - .metadata.name = given-mysql
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = registry.example/given-mysql
  - .job.pod.priorityClassName = given-backup-priority
BackupClass /mysql:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
JobBackupStrategy /command-s3:
  - .planParameters[] = capacity
  - .overridableParameters[] = capacity
  - .overridableParameters[] = discardExcluded
JobBackupStrategy /command-volume:
  - .planParameters[] = capacity
  - .overridableParameters[] = capacity
  - .overridableParameters[] = discardExcluded
JobBackupStrategy /postgres-s3:
  - .planParameters[] = capacity
JobBackupStrategy /postgres-volume:
  - .planParameters[] = capacity
JobBackupStrategy /redis-s3:
  - .planParameters[] = capacity
  - .overridableParameters[] = capacity
  - .overridableParameters[] = eraseFirst
JobBackupStrategy /redis-volume:
  - .planParameters[] = capacity
  - .overridableParameters[] = capacity
  - .overridableParameters[] = eraseFirst
ValidatingAdmissionPolicy /minutehand.minutehand.tenant-history:
  - .kind = ValidatingAdmissionPolicy
  - .spec.matchConditions[].expression = request.userInfo.username == 'system:serviceaccount:minutehand:given-account'
ValidatingAdmissionPolicyBinding /minutehand.minutehand.tenant-history:
  - .kind = ValidatingAdmissionPolicyBinding
