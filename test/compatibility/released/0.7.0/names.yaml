comparison schema:
  - = target-not-found
notification schema:
  - warnings
status schema:
  - firstCompletedAt
  - restoreTests
chart defaults:
  - .backups.storageImage = docker.io/rclone/rclone:1.75
  - .backups.classes.mongodb.type = mongodb
  - .backups.classes.mongodb.image = docker.io/library/mongo:{version}
  - .backups.classes.mongodb.defaultVersion = 8
chart schema:
  - = mongodb
annotations:
  - minutehand.dev/chosen-backup
  - minutehand.dev/manual-delete
  - minutehand.dev/spec-hash
known keys:
  - chosen-backup
  - manual-delete
  - spec-hash
