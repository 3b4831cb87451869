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
JobBackupStrategy /postgres-s3:
  - .planParameters[] = indexMemoryMB
JobBackupStrategy /postgres-volume:
  - .planParameters[] = indexMemoryMB
