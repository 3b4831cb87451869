comparison schema:
  - = overwrites-data
  - relevant
config schema:
  - alertAfter
  - labels
  - maxRunningBackups
action inputs:
  - ".renderer.default = "
action inputs in use:
  - renderer
chart defaults:
  - ".global.imageRegistry = "
  - ".notifications.alertAfter = "
  - .backups.classes.pgvector.type = postgres
  - .backups.classes.pgvector.image = docker.io/pgvector/pgvector:pg{version}
  - .backups.classes.pgvector.defaultVersion = 18
  - .backups.classes.postgis.type = postgres
  - .backups.classes.postgis.image = ghcr.io/cloudnative-pg/postgis:{version}-3-standard-trixie
  - .backups.classes.postgis.defaultVersion = 18
  - .backups.classes.mariadb.image = docker.io/library/mariadb:{newerVersion}
  - .backups.classes.mariadb.defaultVersion = 11.4
  - .backups.classes.mysql.image = docker.io/library/mysql:{newerVersion}
  - .backups.classes.mysql.defaultVersion = 8.4
  - ".backups.applications[].apiGroup = "
  - .backups.applications[].kind = Service
  - .backups.applications[].resource = services
  - .deadlines.podSeconds = 50
  - .deadlines.jobSeconds = 110
  - .deadlines.startingSeconds = 90
  - .rbac.aggregateToView = true
chart schema:
  - aggregateToView
  - alertAfter
  - deadlines
  - imageRegistry
  - jobSeconds
  - maxRunningBackups
  - podSeconds
  - startingSeconds
  - workStorageClass
codes:
  - NamespaceCycle
  - BackupLostDatabase
  - BackupNotRestored
  - DataOverwritten
annotations:
  - minutehand.dev/alert-after
  - minutehand.dev/backfill
  - minutehand.dev/dismiss-earlier-backups
  - minutehand.dev/earlier-backups
  - minutehand.dev/moving
  - minutehand.dev/other-writer
  - minutehand.dev/recovered
  - minutehand.dev/restored-at
  - minutehand.dev/verify-queue
  - minutehand.dev/writer
  - minutehand.dev/writer-name
known keys:
  - alert-after
  - backfill
  - disk-advice
  - dismiss-earlier-backups
  - earlier-backups
  - moving
  - other-writer
  - recovered
  - restored-at
  - verify-queue
  - writer
  - writer-name
