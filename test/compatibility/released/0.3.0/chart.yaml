CustomResourceDefinition /jobbackupstrategies.jobdriver.backups.cozystack.io:
  - .kind = CustomResourceDefinition
ClusterRole /minutehand.minutehand.backup-applications:
  - .kind = ClusterRole
  - .rules[].apiGroups[] = given.example
  - .rules[].resources[] = forgivens
RoleBinding given-namespace/minutehand.minutehand.backup-applications:
  - .kind = RoleBinding
  - .metadata.namespace = given-namespace
  - .subjects[].name = given-account
RoleBinding given-workloads/minutehand.minutehand.backup-applications:
  - .kind = RoleBinding
  - .metadata.namespace = given-workloads
  - .subjects[].name = given-account
ValidatingAdmissionPolicy /minutehand.minutehand.cozystack-restores:
  - .kind = ValidatingAdmissionPolicy
  - .spec.matchConditions[].expression = !(request.userInfo.username == 'system:serviceaccount:minutehand:given-account')
ValidatingAdmissionPolicyBinding /minutehand.minutehand.cozystack-restores:
  - .kind = ValidatingAdmissionPolicyBinding
BackupClass /mariadb:
  - .kind = BackupClass
  - .spec.parameters.claim = given-claim
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
BackupClass /postgres-14:
  - .kind = BackupClass
  - .spec.parameters.claim = given-claim
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
BackupClass /postgres-15:
  - .kind = BackupClass
  - .spec.parameters.claim = given-claim
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
BackupClass /postgres-16:
  - .kind = BackupClass
  - .spec.parameters.claim = given-claim
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
BackupClass /postgres-17:
  - .kind = BackupClass
  - .spec.parameters.claim = given-claim
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
BackupClass /postgres-18:
  - .kind = BackupClass
  - .spec.parameters.claim = given-claim
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
BackupClass /redis-7:
  - .kind = BackupClass
  - .spec.parameters.claim = given-claim
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
BackupClass /redis-8:
  - .kind = BackupClass
  - .spec.parameters.claim = given-claim
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
BackupClass /valkey-9:
  - .kind = BackupClass
  - .spec.parameters.claim = given-claim
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
JobBackupStrategy /command-s3:
  - .planParameters[] = dataClaim
  - .planParameters[] = databases
  - .planParameters[] = passwordKey
  - .planParameters[] = path
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = database
  - .overridableParameters[] = encryptionSecret
  - .given[] = given-rclone
JobBackupStrategy /command-volume:
  - .planParameters[] = dataClaim
  - .planParameters[] = databases
  - .planParameters[] = passwordKey
  - .planParameters[] = path
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = database
  - .overridableParameters[] = encryptionSecret
  - .given[] = given-rclone
JobBackupStrategy /postgres-s3:
  - .planParameters[] = databases
  - .planParameters[] = excludeDatabases
  - .planParameters[] = excludeRows
  - .planParameters[] = excludeTables
  - .planParameters[] = passwordKey
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = capacity
  - .overridableParameters[] = database
  - .overridableParameters[] = discardExcluded
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = into
  - .overridableParameters[] = preloadLibraries
  - .overridableParameters[] = restoreMode
  - .given[] = given-rclone
JobBackupStrategy /postgres-volume:
  - .planParameters[] = databases
  - .planParameters[] = excludeDatabases
  - .planParameters[] = excludeRows
  - .planParameters[] = excludeTables
  - .planParameters[] = passwordKey
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = capacity
  - .overridableParameters[] = database
  - .overridableParameters[] = discardExcluded
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = into
  - .overridableParameters[] = preloadLibraries
  - .overridableParameters[] = restoreMode
  - .given[] = given-rclone
JobBackupStrategy /redis-s3:
  - .planParameters[] = passwordKey
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = restoreMode
  - .given[] = given-rclone
JobBackupStrategy /redis-volume:
  - .planParameters[] = passwordKey
  - .planParameters[] = port
  - .planParameters[] = secret
  - .planParameters[] = service
  - .planParameters[] = user
  - .overridableParameters[] = encryptionSecret
  - .overridableParameters[] = restoreMode
  - .given[] = given-rclone
BackupClass /given-class:
  - .kind = BackupClass
  - .metadata.name = given-class
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.dump = given-dump
  - .spec.parameters.encryptionSecret = given-passphrase
  - .spec.parameters.image = registry.example/given-image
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
BackupClass /sqlite:
  - .kind = BackupClass
  - .spec.application.apiGroup = given.example
  - .spec.application.kind = Forgiven
  - .spec.parameters.bucket = given-bucket
  - .spec.parameters.encryptionSecret = given-passphrase
  - .job.pod.priorityClassName = given-backup-priority
