ConfigMap minutehand/minutehand:
  - .config.budgets.maxRunningBackups = 3
  - .config.notifications.sinks[].alertAfter = 7m
  - .config.notifications.sinks[].labels[] = given-team
ConfigMap kube-public/minutehand:
  - .config.budgets.maxRunningBackups = 3
ClusterRole /minutehand.minutehand.view:
  - .kind = ClusterRole
  - .metadata.labels.rbac.authorization.k8s.io/aggregate-to-view = true
CronJob minutehand/minutehand:
  - .spec.jobTemplate.spec.activeDeadlineSeconds = 270
  - .spec.jobTemplate.spec.template.spec.activeDeadlineSeconds = 170
  - .spec.jobTemplate.spec.template.spec.containers[].image = given-mirror.example/hub/given:given-tag
  - .spec.jobTemplate.spec.template.spec.volumes[].configMap.items[].key = given-ca.crt
  - .spec.jobTemplate.spec.template.spec.volumes[].configMap.name = given-ca
  - .spec.startingDeadlineSeconds = 370
BackupClass /given-class:
  - .spec.parameters.image = given-mirror.example/hub/given-image
  - .job.workStorageClass = given-work-class
BackupClass /given-follower:
  - .spec.parameters.image = given-mirror.example/hub/given-postgres:16
  - .spec.parameters.imagePattern = given-mirror.example/hub/given-postgres:{version}
  - .job.workStorageClass = given-work-class
BackupClass /given-mysql:
  - .spec.parameters.image = given-mirror.example/hub/given-mysql
  - .job.workStorageClass = given-work-class
BackupClass /mariadb:
  - .spec.parameters.image = given-mirror.example/hub/library/mariadb:11.4
  - .spec.parameters.imagePattern = given-mirror.example/hub/library/mariadb:{newerVersion}
  - .job.workStorageClass = given-work-class
BackupClass /mysql:
  - .spec.parameters.image = given-mirror.example/hub/library/mysql:8.4
  - .spec.parameters.imagePattern = given-mirror.example/hub/library/mysql:{newerVersion}
  - .job.workStorageClass = given-work-class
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
BackupClass /postgres:
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:18
  - .spec.parameters.imagePattern = given-mirror.example/hub/library/postgres:{version}
  - .job.workStorageClass = given-work-class
BackupClass /postgres-14:
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:14
  - .job.workStorageClass = given-work-class
BackupClass /postgres-15:
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:15
  - .job.workStorageClass = given-work-class
BackupClass /postgres-16:
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:16
  - .job.workStorageClass = given-work-class
BackupClass /postgres-17:
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:17
  - .job.workStorageClass = given-work-class
BackupClass /postgres-18:
  - .spec.parameters.image = given-mirror.example/hub/library/postgres:18
  - .job.workStorageClass = given-work-class
BackupClass /redis:
  - .spec.parameters.image = given-mirror.example/hub/library/redis:8
  - .spec.parameters.imagePattern = given-mirror.example/hub/library/redis:{version}
  - .job.workStorageClass = given-work-class
BackupClass /redis-8:
  - .spec.parameters.image = given-mirror.example/hub/library/redis:8
  - .job.workStorageClass = given-work-class
BackupClass /sqlite:
  - .spec.parameters.image = given-mirror.example/hub/keinos/sqlite3:3.53.4
  - .job.workStorageClass = given-work-class
BackupClass /valkey:
  - .spec.parameters.image = given-mirror.example/hub/valkey/valkey:9
  - .spec.parameters.imagePattern = given-mirror.example/hub/valkey/valkey:{version}
  - .job.workStorageClass = given-work-class
BackupClass /valkey-9:
  - .spec.parameters.image = given-mirror.example/hub/valkey/valkey:9
  - .job.workStorageClass = given-work-class
JobBackupStrategy /command-s3:
  - .planParameters[] = serverVersion
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
JobBackupStrategy /command-volume:
  - .planParameters[] = serverVersion
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
JobBackupStrategy /postgres-s3:
  - .planParameters[] = serverVersion
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
JobBackupStrategy /postgres-volume:
  - .planParameters[] = serverVersion
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
JobBackupStrategy /redis-s3:
  - .planParameters[] = serverVersion
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
JobBackupStrategy /redis-volume:
  - .planParameters[] = serverVersion
  - .overridableParameters[] = serverVersion
  - .given[] = given-mirror
Pod minutehand/minutehand-notify-test:
  - .spec.activeDeadlineSeconds = 170
  - .spec.containers[].image = given-mirror.example/hub/given:given-tag
  - .spec.volumes[].configMap.items[].key = given-ca.crt
  - .spec.volumes[].configMap.name = given-ca
Pod minutehand/minutehand-hand-back-first:
  - .spec.activeDeadlineSeconds = 170
  - .spec.containers[].image = given-mirror.example/hub/given:given-tag
  - .spec.volumes[].configMap.items[].key = given-ca.crt
  - .spec.volumes[].configMap.name = given-ca
