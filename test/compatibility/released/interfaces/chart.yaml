CustomResourceDefinition /backupclasses.backups.cozystack.io:
  - .kind = CustomResourceDefinition
CustomResourceDefinition /jobbackupstrategies.jobdriver.backups.cozystack.io:
  - .kind = CustomResourceDefinition
ServiceAccount minutehand/given-account:
  - .kind = ServiceAccount
  - .metadata.name = given-account
  - .metadata.annotations.role = given-role
Secret minutehand/minutehand-notifications:
  - .kind = Secret
  - .url = https://given.example/hook
  - .url = https://ntfy.invalid/given-topic
ConfigMap minutehand/minutehand:
  - .kind = ConfigMap
  - .data.workloadNamespaces = given-workloads
  - .config.backupPlan = manage
  - .config.budgets.cleanupTime = 30s
  - .config.budgets.healthTime = 45s
  - .config.budgets.maxCreates = 7
  - .config.budgets.maxDeletes = 8
  - .config.budgets.maxRunningBackups = 3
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
  - .config.namespaces[] = given-namespace
  - .config.namespaces[] = given-workloads
  - .config.notifications.cluster = given-cluster
  - .config.notifications.excludeNamespaces[] = given-pr-*
  - .config.notifications.remindAfter = 12h
  - .config.notifications.sinks[].alertAfter = 7m
  - .config.notifications.sinks[].body.message = given-message
  - .config.notifications.sinks[].body.text = given-body
  - .config.notifications.sinks[].name = default
  - .config.notifications.sinks[].name = given-discord
  - .config.notifications.sinks[].name = given-sink
  - .config.notifications.sinks[].name = given-teams
  - .config.notifications.sinks[].name = given-telegram
  - .config.notifications.sinks[].name = given-webhook
  - .config.notifications.sinks[].namespaces[] = given-namespace
  - .config.notifications.sinks[].selector = a=given
  - .config.notifications.sinks[].type = discord
  - .config.notifications.sinks[].type = teams
  - .config.notifications.sinks[].type = telegram
  - .config.notifications.sinks[].type = webhook
  - .config.notifications.sinks[].urlEnv = DISCORD
  - .config.notifications.sinks[].urlEnv = HOOK
  - .config.notifications.sinks[].urlEnv = TEAMS
  - .config.notifications.sinks[].urlEnv = TELEGRAM
  - .config.notifications.sinks[].urlFile = /notifications/url
  - .config.plan.concurrencyPolicy = Forbid
  - .config.plan.failedHistoryLimit = 1
  - .config.plan.restoreHistoryLimit = 1
  - .config.plan.retention = latest=3
  - .config.plan.successfulHistoryLimit = 1
  - .config.rejectedWrites = report
  - .config.repository.charts[].namespace = given-namespace
  - .config.repository.charts[].path = given-chart
  - .config.repository.charts[].releaseName = given-release
  - .config.repository.charts[].set[] = tag=given-tag
  - .config.repository.charts[].values[] = given-values.yaml
  - .config.snapshotSchedule = off
  - .config.telemetry.health = true
  - .config.telemetry.podLogs = true
  - .config.telemetry.tenantHistory = true
  - .config.notifications.sinks[].name = given-chat
  - .config.notifications.sinks[].name = given-pager
  - .config.notifications.sinks[].selector = tier=given
  - .config.notifications.sinks[].type = pagerduty
  - .config.notifications.sinks[].type = slack
  - .config.notifications.sinks[].urlEnv = CHAT
  - .config.notifications.sinks[].urlEnv = PAGER
  - .config.notifications.sinks[].type = ntfy
ConfigMap minutehand/minutehand-crds:
  - .kind = ConfigMap
ConfigMap minutehand/minutehand-dashboard:
  - .kind = ConfigMap
  - .metadata.labels.team = given-dashboard
ConfigMap given-monitoring/minutehand-kube-state-metrics:
  - .kind = ConfigMap
  - .metadata.namespace = given-monitoring
ConfigMap kube-public/minutehand:
  - .kind = ConfigMap
  - .config.backupPlan = manage
  - .config.budgets.cleanupTime = 30s
  - .config.budgets.healthTime = 45s
  - .config.budgets.maxCreates = 7
  - .config.budgets.maxDeletes = 8
  - .config.budgets.maxRunningBackups = 3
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
CustomResourceDefinition /backupjobs.backups.cozystack.io:
  - .kind = CustomResourceDefinition
CustomResourceDefinition /backups.backups.cozystack.io:
  - .kind = CustomResourceDefinition
CustomResourceDefinition /plans.backups.cozystack.io:
  - .kind = CustomResourceDefinition
CustomResourceDefinition /restorejobs.backups.cozystack.io:
  - .kind = CustomResourceDefinition
ClusterRole /minutehand.minutehand.backup-applications:
  - .kind = ClusterRole
  - .rules[].apiGroups[] = given.example
  - .rules[].resources[] = forgivens
ClusterRole /minutehand.minutehand.kube-state-metrics:
  - .kind = ClusterRole
ClusterRole /minutehand.minutehand.reconcile:
  - .kind = ClusterRole
  - .rules[].apiGroups[] = given.example
  - .rules[].resources[] = forgivens
ClusterRole /minutehand.minutehand.cluster-scoped:
  - .kind = ClusterRole
ClusterRole /minutehand.minutehand.workloads:
  - .kind = ClusterRole
ClusterRole /minutehand.minutehand.applications:
  - .kind = ClusterRole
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
ClusterRole /minutehand.minutehand.view:
  - .kind = ClusterRole
  - .metadata.labels.rbac.authorization.k8s.io/aggregate-to-view = true
ClusterRoleBinding /minutehand.minutehand.kube-state-metrics:
  - .kind = ClusterRoleBinding
  - .subjects[].name = given-metrics
  - .subjects[].namespace = given-monitoring
ClusterRoleBinding /minutehand.minutehand.cluster-scoped:
  - .kind = ClusterRoleBinding
  - .subjects[].name = given-account
ClusterRoleBinding /minutehand.minutehand.public:
  - .kind = ClusterRoleBinding
Role minutehand/minutehand-lease:
  - .kind = Role
Role kube-public/minutehand.minutehand.public:
  - .kind = Role
Role minutehand/minutehand.minutehand.public:
  - .kind = Role
RoleBinding given-namespace/minutehand.minutehand.backup-applications:
  - .kind = RoleBinding
  - .metadata.namespace = given-namespace
  - .subjects[].name = given-account
RoleBinding given-workloads/minutehand.minutehand.backup-applications:
  - .kind = RoleBinding
  - .metadata.namespace = given-workloads
  - .subjects[].name = given-account
RoleBinding given-namespace/minutehand.minutehand.reconcile:
  - .kind = RoleBinding
  - .metadata.namespace = given-namespace
  - .subjects[].name = given-account
RoleBinding given-workloads/minutehand.minutehand.reconcile:
  - .kind = RoleBinding
  - .metadata.namespace = given-workloads
  - .subjects[].name = given-account
RoleBinding given-workloads/minutehand.minutehand.workloads:
  - .kind = RoleBinding
  - .metadata.namespace = given-workloads
  - .subjects[].name = given-account
RoleBinding given-namespace/minutehand.minutehand.applications:
  - .kind = RoleBinding
  - .metadata.namespace = given-namespace
  - .subjects[].name = given-account
RoleBinding given-workloads/minutehand.minutehand.applications:
  - .kind = RoleBinding
  - .metadata.namespace = given-workloads
  - .subjects[].name = given-account
RoleBinding minutehand/minutehand-lease:
  - .kind = RoleBinding
  - .subjects[].name = given-account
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
CronJob minutehand/minutehand:
  - .kind = CronJob
  - .spec.jobTemplate.spec.activeDeadlineSeconds = 270
  - .spec.jobTemplate.spec.completions = 3
  - .spec.jobTemplate.spec.template.metadata.annotations.team = given-annotation
  - .spec.jobTemplate.spec.template.metadata.labels.team = given-label
  - .spec.jobTemplate.spec.template.spec.activeDeadlineSeconds = 170
  - .spec.jobTemplate.spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[].topologyKey = given-zone
  - .spec.jobTemplate.spec.template.spec.containers[].args[] = --selector=given
  - .spec.jobTemplate.spec.template.spec.containers[].env[].value = given-env
  - .spec.jobTemplate.spec.template.spec.containers[].image = given-mirror.example/hub/given:given-tag
  - .spec.jobTemplate.spec.template.spec.containers[].imagePullPolicy = Always
  - .spec.jobTemplate.spec.template.spec.containers[].resources.limits.memory = 1Gi
  - .spec.jobTemplate.spec.template.spec.containers[].resources.requests.cpu = 70m
  - .spec.jobTemplate.spec.template.spec.containers[].resources.requests.memory = 100Mi
  - .spec.jobTemplate.spec.template.spec.imagePullSecrets[].name = given-secret
  - .spec.jobTemplate.spec.template.spec.nodeSelector.pool = given-pool
  - .spec.jobTemplate.spec.template.spec.priorityClassName = given-priority
  - .spec.jobTemplate.spec.template.spec.serviceAccountName = given-account
  - .spec.jobTemplate.spec.template.spec.tolerations[].key = given-taint
  - .spec.jobTemplate.spec.template.spec.volumes[].configMap.items[].key = given-ca.crt
  - .spec.jobTemplate.spec.template.spec.volumes[].configMap.name = given-ca
  - .spec.startingDeadlineSeconds = 370
  - .spec.suspend = true
  - .spec.jobTemplate.spec.template.spec.containers[].env[].name = MINUTEHAND_PING_URL
  - .spec.jobTemplate.spec.template.spec.containers[].env[].valueFrom.secretKeyRef.name = given-heartbeat-secret
  - .spec.jobTemplate.spec.template.spec.volumes[].secret.secretName = given-sink-secret
  - .spec.jobTemplate.spec.template.spec.volumes[].secret.secretName = given-sinks-secret
  - .spec.jobTemplate.spec.template.spec.containers[].env[].valueFrom.secretKeyRef.name = minutehand-heartbeat
CronJob minutehand/minutehand-summary:
  - .kind = CronJob
  - .spec.schedule = 0 8 * * 1
  - .spec.jobTemplate.spec.activeDeadlineSeconds = 3600
  - .spec.jobTemplate.spec.template.metadata.annotations.team = given-annotation
  - .spec.jobTemplate.spec.template.metadata.labels.team = given-label
  - .spec.jobTemplate.spec.template.spec.activeDeadlineSeconds = 600
  - .spec.jobTemplate.spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[].topologyKey = given-zone
  - .spec.jobTemplate.spec.template.spec.containers[].env[].value = given-env
  - .spec.jobTemplate.spec.template.spec.containers[].image = given-mirror.example/hub/given:given-tag
  - .spec.jobTemplate.spec.template.spec.containers[].imagePullPolicy = Always
  - .spec.jobTemplate.spec.template.spec.containers[].resources.limits.memory = 1Gi
  - .spec.jobTemplate.spec.template.spec.containers[].resources.requests.cpu = 70m
  - .spec.jobTemplate.spec.template.spec.containers[].resources.requests.memory = 100Mi
  - .spec.jobTemplate.spec.template.spec.imagePullSecrets[].name = given-secret
  - .spec.jobTemplate.spec.template.spec.nodeSelector.pool = given-pool
  - .spec.jobTemplate.spec.template.spec.priorityClassName = given-priority
  - .spec.jobTemplate.spec.template.spec.serviceAccountName = given-account
  - .spec.jobTemplate.spec.template.spec.tolerations[].key = given-taint
  - .spec.jobTemplate.spec.template.spec.volumes[].configMap.items[].key = given-ca.crt
  - .spec.jobTemplate.spec.template.spec.volumes[].configMap.name = given-ca
  - .spec.jobTemplate.spec.template.spec.containers[].env[].name = MINUTEHAND_PING_URL
  - .spec.jobTemplate.spec.template.spec.containers[].env[].valueFrom.secretKeyRef.name = given-heartbeat-secret
  - .spec.jobTemplate.spec.template.spec.volumes[].secret.secretName = given-sink-secret
  - .spec.jobTemplate.spec.template.spec.volumes[].secret.secretName = given-sinks-secret
  - .spec.jobTemplate.spec.template.spec.containers[].env[].valueFrom.secretKeyRef.name = minutehand-heartbeat
BackupClass /files:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/node:26-trixie-slim
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /given-class:
  - .kind = BackupClass
  - .metadata.name = given-class
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.dump = given-dump
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/given-image
  - .spec.parameters.restore = given-restore
  - .spec.parameters.test = given-test
  - .job.activeDeadlineSeconds = 777
  - .job.container.env[].value = given-env
  - .job.container.resources.limits.memory = 3Gi
  - .job.metadata.annotations.team = given-annotation
  - .job.metadata.labels.team = given-label
  - .job.pod.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[].topologyKey = given-zone
  - .job.pod.imagePullSecrets[].name = given-secret
  - .job.pod.nodeSelector.pool = given-pool
  - .job.pod.priorityClassName = given-backup-priority
  - .job.pod.securityContext.seLinuxOptions.type = given-type
  - .job.pod.serviceAccountName = given-backup-account
  - .job.pod.tolerations[].key = given-taint
  - .job.pod.volumes[].configMap.items[].key = given-key
  - .job.pod.volumes[].configMap.name = given-ca
  - .job.pod.volumes[].persistentVolumeClaim.claimName = given-work
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /given-files:
  - .kind = BackupClass
  - .metadata.name = given-files
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/given-node
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /given-follower:
  - .kind = BackupClass
  - .metadata.name = given-follower
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/given-postgres:16
  - .spec.parameters.imagePattern = given-mirror.example/hub/given-postgres:{version}
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /given-mysql:
  - .kind = BackupClass
  - .metadata.name = given-mysql
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/given-mysql
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /given-offsite:
  - .kind = BackupClass
  - .metadata.name = given-offsite
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = s3-offsite:given-second-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/given-postgres:17
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
BackupClass /mariadb:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/mariadb:11.4
  - .spec.parameters.imagePattern = given-mirror.example/hub/library/mariadb:{newerVersion}
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /mongodb:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/given-mongo:8
  - .spec.parameters.imagePattern = given-mirror.example/hub/given-mongo:{version}
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /mysql:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/mysql:8.4
  - .spec.parameters.imagePattern = given-mirror.example/hub/library/mysql:{newerVersion}
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /pgvector:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/pgvector/pgvector:pg18
  - .spec.parameters.imagePattern = given-mirror.example/hub/pgvector/pgvector:pg{version}
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /postgis:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/cloudnative-pg/postgis:18-3-standard-trixie
  - .spec.parameters.imagePattern = given-mirror.example/hub/cloudnative-pg/postgis:{version}-3-standard-trixie
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /postgres:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:18
  - .spec.parameters.imagePattern = given-mirror.example/hub/library/postgres:{version}
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /postgres-14:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:14
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /postgres-15:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:15
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /postgres-16:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:16
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /postgres-17:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:17
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /postgres-18:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:18
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /redis:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/redis:8
  - .spec.parameters.imagePattern = given-mirror.example/hub/library/redis:{version}
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /redis-8:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/library/redis:8
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /sqlite:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/keinos/sqlite3:3.53.4
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
BackupClass /valkey:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/valkey/valkey:9
  - .spec.parameters.imagePattern = given-mirror.example/hub/valkey/valkey:{version}
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
BackupClass /valkey-9:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = azureblob:given-container
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = given-mirror.example/hub/valkey/valkey:9
  - .job.pod.priorityClassName = given-backup-priority
  - .job.workStorageClass = given-work-class
  - .spec.parameters.claim = given-claim
JobBackupStrategy /command-s3:
  - .planParameters[] = capacity
  - .planParameters[] = dataClaim
  - .planParameters[] = databases
  - .planParameters[] = exclude
  - .planParameters[] = passwordKey
  - .planParameters[] = path
  - .planParameters[] = port
  - .planParameters[] = runAsUser
  - .planParameters[] = secret
  - .planParameters[] = serverVersion
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = capacity
  - .overridableParameters[] = database
  - .overridableParameters[] = discardExcluded
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = eraseFirst
  - .overridableParameters[] = runAsUser
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
  - .given[] = given-rclone
JobBackupStrategy /command-volume:
  - .planParameters[] = capacity
  - .planParameters[] = dataClaim
  - .planParameters[] = databases
  - .planParameters[] = exclude
  - .planParameters[] = passwordKey
  - .planParameters[] = path
  - .planParameters[] = port
  - .planParameters[] = runAsUser
  - .planParameters[] = secret
  - .planParameters[] = serverVersion
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = capacity
  - .overridableParameters[] = database
  - .overridableParameters[] = discardExcluded
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = eraseFirst
  - .overridableParameters[] = runAsUser
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
  - .given[] = given-rclone
JobBackupStrategy /postgres-s3:
  - .planParameters[] = capacity
  - .planParameters[] = databases
  - .planParameters[] = excludeDatabases
  - .planParameters[] = excludeRows
  - .planParameters[] = excludeTables
  - .planParameters[] = indexMemoryMB
  - .planParameters[] = passwordKey
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = serverVersion
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = capacity
  - .overridableParameters[] = database
  - .overridableParameters[] = discardExcluded
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = into
  - .overridableParameters[] = preloadLibraries
  - .overridableParameters[] = restoreMode
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
  - .given[] = given-rclone
JobBackupStrategy /postgres-volume:
  - .planParameters[] = capacity
  - .planParameters[] = databases
  - .planParameters[] = excludeDatabases
  - .planParameters[] = excludeRows
  - .planParameters[] = excludeTables
  - .planParameters[] = indexMemoryMB
  - .planParameters[] = passwordKey
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = serverVersion
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = capacity
  - .overridableParameters[] = database
  - .overridableParameters[] = discardExcluded
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = into
  - .overridableParameters[] = preloadLibraries
  - .overridableParameters[] = restoreMode
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
  - .given[] = given-rclone
JobBackupStrategy /redis-s3:
  - .planParameters[] = capacity
  - .planParameters[] = passwordKey
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = serverVersion
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = capacity
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = eraseFirst
  - .overridableParameters[] = restoreMode
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
  - .given[] = given-rclone
JobBackupStrategy /redis-volume:
  - .planParameters[] = capacity
  - .planParameters[] = passwordKey
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = serverVersion
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = capacity
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = eraseFirst
  - .overridableParameters[] = restoreMode
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
  - .given[] = given-rclone
PrometheusRule minutehand/minutehand:
  - .kind = PrometheusRule
  - .metadata.labels.team = given-rules
ValidatingAdmissionPolicy /minutehand.minutehand.cozystack-restores:
  - .kind = ValidatingAdmissionPolicy
  - .spec.matchConditions[].expression = !(request.userInfo.username == 'system:serviceaccount:minutehand:given-account')
ValidatingAdmissionPolicy /minutehand.minutehand.cron-job-deletes:
  - .kind = ValidatingAdmissionPolicy
  - .spec.matchConditions[].expression = request.userInfo.username == 'system:serviceaccount:minutehand:given-account'
ValidatingAdmissionPolicy /minutehand.minutehand.hand-back:
  - .kind = ValidatingAdmissionPolicy
  - .spec.matchConditions[].expression = !(request.userInfo.username == 'system:serviceaccount:minutehand:given-account')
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
ValidatingAdmissionPolicy /minutehand.minutehand.tenant-history:
  - .kind = ValidatingAdmissionPolicy
  - .spec.matchConditions[].expression = request.userInfo.username == 'system:serviceaccount:minutehand:given-account'
ValidatingAdmissionPolicyBinding /minutehand.minutehand.cozystack-restores:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.cron-job-deletes:
  - .kind = ValidatingAdmissionPolicyBinding
ValidatingAdmissionPolicyBinding /minutehand.minutehand.hand-back:
  - .kind = ValidatingAdmissionPolicyBinding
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
ValidatingAdmissionPolicyBinding /minutehand.minutehand.tenant-history:
  - .kind = ValidatingAdmissionPolicyBinding
Pod minutehand/minutehand-notify-test:
  - .kind = Pod
  - .metadata.labels.team = given-label
  - .metadata.annotations.team = given-annotation
  - .spec.activeDeadlineSeconds = 170
  - .spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[].topologyKey = given-zone
  - .spec.containers[].env[].value = given-env
  - .spec.containers[].image = given-mirror.example/hub/given:given-tag
  - .spec.containers[].imagePullPolicy = Always
  - .spec.containers[].resources.limits.memory = 1Gi
  - .spec.containers[].resources.requests.cpu = 70m
  - .spec.containers[].resources.requests.memory = 100Mi
  - .spec.imagePullSecrets[].name = given-secret
  - .spec.nodeSelector.pool = given-pool
  - .spec.priorityClassName = given-priority
  - .spec.serviceAccountName = given-account
  - .spec.tolerations[].key = given-taint
  - .spec.volumes[].configMap.items[].key = given-ca.crt
  - .spec.volumes[].configMap.name = given-ca
  - .spec.containers[].env[].name = MINUTEHAND_PING_URL
  - .spec.containers[].env[].valueFrom.secretKeyRef.name = given-heartbeat-secret
  - .spec.volumes[].secret.secretName = given-sink-secret
  - .spec.volumes[].secret.secretName = given-sinks-secret
  - .spec.containers[].env[].valueFrom.secretKeyRef.name = minutehand-heartbeat
Pod minutehand/minutehand-hand-back-first:
  - .kind = Pod
  - .metadata.labels.team = given-label
  - .metadata.annotations.team = given-annotation
  - .spec.activeDeadlineSeconds = 170
  - .spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[].topologyKey = given-zone
  - .spec.containers[].env[].value = given-env
  - .spec.containers[].image = given-mirror.example/hub/given:given-tag
  - .spec.containers[].imagePullPolicy = Always
  - .spec.containers[].resources.limits.memory = 1Gi
  - .spec.containers[].resources.requests.cpu = 70m
  - .spec.containers[].resources.requests.memory = 100Mi
  - .spec.imagePullSecrets[].name = given-secret
  - .spec.nodeSelector.pool = given-pool
  - .spec.priorityClassName = given-priority
  - .spec.serviceAccountName = given-account
  - .spec.tolerations[].key = given-taint
  - .spec.volumes[].configMap.items[].key = given-ca.crt
  - .spec.volumes[].configMap.name = given-ca
  - .spec.containers[].env[].name = MINUTEHAND_PING_URL
  - .spec.containers[].env[].valueFrom.secretKeyRef.name = given-heartbeat-secret
  - .spec.volumes[].secret.secretName = given-sink-secret
  - .spec.volumes[].secret.secretName = given-sinks-secret
  - .spec.containers[].env[].valueFrom.secretKeyRef.name = minutehand-heartbeat
Secret minutehand/minutehand-heartbeat:
  - .kind = Secret
  - .metadata.name = minutehand-heartbeat
  - .url = https://ping.invalid/given-check
