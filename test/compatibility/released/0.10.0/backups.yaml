apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: desk
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/format: mariadb
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/mariadb:11.4
    jobdriver.backups.cozystack.io/parameter/imagePattern: docker.io/library/mariadb:{newerVersion}
    jobdriver.backups.cozystack.io/parameter/imageVersion: "11.4"
  planRef:
    name: desk
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2027-01-05T16:00:02Z
status:
  artifact:
    checksum: sha256:b767a8f6aef2db3ea5c010a361b10e8b83fabc10ba477811f4df10274a95da76
    sizeBytes: 50388
    uri: s3://backups/shop/desk-29986080.47cad505.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b767a8f6aef2db3ea5c010a361b10e8b83fabc10ba477811f4df10274a95da76","sizeBytes":50388,"uri":"s3://backups/shop/desk-29986080.47cad505.dump"}'
    minutehand.dev/contents: '{"databases":["desk"],"identity":"1799158582"}'
    minutehand.dev/data-bytes: "49152"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: 47cad505-ecb1-48e6-bef7-ba7b786bfd8e
    minutehand.dev/verification: '{"completedAt":"2027-01-05T16:00:04Z","requestedAt":"2027-01-05T16:00:03Z","restoreSeconds":5,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T16:00:03Z
    minutehand.dev/writer: 55d614b4
  creationTimestamp: 2027-01-05T14:16:37Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: desk
    backups.cozystack.io/plan: desk
    jobdriver.backups.cozystack.io/backupjob: desk-29986080
  name: desk-29986080
  namespace: shop
  resourceVersion: "373"
  uid: df6250fd-c941-4bf5-9e74-424587cf5de8
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: Deployment
    name: files
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/dataClaim: files-data
    jobdriver.backups.cozystack.io/parameter/dump: tar -czC "$DATA_PATH" notes
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/busybox:1.37
    jobdriver.backups.cozystack.io/parameter/restore: test "$DB_USER:$DB_PASSWORD" = 'clerk:open $esame' && tar -xzC "$DATA_PATH"
    jobdriver.backups.cozystack.io/parameter/test: tar -tzf "$DUMP" | grep -x "$CHECK"
    jobdriver.backups.cozystack.io/parameter/user: clerk
  planRef:
    name: files
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2027-01-05T20:00:02Z
status:
  artifact:
    checksum: sha256:18a61aa5af38a6f5b09f81b58c02e8a38d644de4bab2cdedc17984b0a32353c2
    sizeBytes: 132
    uri: s3://backups/shop/files-29986320.c7fa75ea.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:18a61aa5af38a6f5b09f81b58c02e8a38d644de4bab2cdedc17984b0a32353c2","sizeBytes":132,"uri":"s3://backups/shop/files-29986320.c7fa75ea.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored."
    minutehand.dev/owner-uid: c7fa75ea-1724-42b8-898e-7415cc45314a
    minutehand.dev/verification: '{"completedAt":"2027-01-05T20:00:04Z","requestedAt":"2027-01-05T20:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T20:00:03Z
    minutehand.dev/writer: 55d614b4
  creationTimestamp: 2027-01-05T14:17:04Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: files
    backups.cozystack.io/plan: files
    jobdriver.backups.cozystack.io/backupjob: files-29986320
  name: files-29986320
  namespace: shop
  resourceVersion: "515"
  uid: 81fac63b-3e0e-4362-9aff-c8175a82dd2a
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: forum
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/format: mariadb
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/mariadb:11.4
    jobdriver.backups.cozystack.io/parameter/imagePattern: docker.io/library/mariadb:{newerVersion}
    jobdriver.backups.cozystack.io/parameter/imageVersion: "11.4"
  planRef:
    name: forum
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2027-01-05T20:00:02Z
status:
  artifact:
    checksum: sha256:9bfcc88d43a81d3c1ea68273cbb6d00104e7cdff29f716791248c1549d4fa301
    sizeBytes: 2090
    uri: s3://backups/shop/forum-29986320.9175399d.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:9bfcc88d43a81d3c1ea68273cbb6d00104e7cdff29f716791248c1549d4fa301","sizeBytes":2090,"uri":"s3://backups/shop/forum-29986320.9175399d.dump"}'
    minutehand.dev/contents: '{"databases":["forum","my blog"],"identity":"1799158582"}'
    minutehand.dev/data-bytes: "32768"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: 9175399d-47c5-4519-909f-d2f3857a62eb
    minutehand.dev/verification: '{"completedAt":"2027-01-05T20:00:04Z","requestedAt":"2027-01-05T20:00:03Z","restoreSeconds":13,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T20:00:03Z
    minutehand.dev/writer: 55d614b4
  creationTimestamp: 2027-01-05T14:17:04Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: forum
    backups.cozystack.io/plan: forum
    jobdriver.backups.cozystack.io/backupjob: forum-29986320
  name: forum-29986320
  namespace: shop
  resourceVersion: "517"
  uid: faed1b61-2cc1-4193-9a81-f90083faa441
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: ledger
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/databases: ledger
    jobdriver.backups.cozystack.io/parameter/encryptionSecret: shop-passphrase
    jobdriver.backups.cozystack.io/parameter/excludeRows: public.log
    jobdriver.backups.cozystack.io/parameter/excludeTables: public.cache_*
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/postgres:15
    jobdriver.backups.cozystack.io/parameter/imageVersion: "15"
    jobdriver.backups.cozystack.io/parameter/preloadLibraries: auto_explain
    jobdriver.backups.cozystack.io/parameter/restoreMode: exact
  planRef:
    name: ledger
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: postgres-s3
  takenAt: 2027-01-05T20:00:02Z
status:
  artifact:
    checksum: sha256:f4dab35c6608ece2f4309a8197ff51ce0149451d7e628183e7c3502ca65d0647
    sizeBytes: 10288
    uri: s3://backups/shop/ledger-29986320.60d5f01f.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:f4dab35c6608ece2f4309a8197ff51ce0149451d7e628183e7c3502ca65d0647","sizeBytes":10288,"uri":"s3://backups/shop/ledger-29986320.60d5f01f.pgdump"}'
    minutehand.dev/contents: '{"databases":["ledger"],"excluded":["database my billing","database orders","table public.cache_a in ledger","rows of public.log in ledger"],"identity":"7727327262262254206"}'
    minutehand.dev/data-bytes: "7355789"
    minutehand.dev/notes: "The Backup has the databases ledger. To restore one alone, pass --parameter database=NAME. ledger: The Backup leaves out the tables public.cache_a and the rows of public.log. ledger: A restore needs about 30 MB of free space (7183 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 60d5f01f-0a97-4886-98a4-1463bde9d749
    minutehand.dev/verification: '{"completedAt":"2027-01-05T20:00:04Z","requestedAt":"2027-01-05T20:00:03Z","restoreSeconds":3,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T20:00:03Z
    minutehand.dev/writer: 55d614b4
  creationTimestamp: 2027-01-05T14:17:04Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: ledger
    backups.cozystack.io/plan: ledger
    jobdriver.backups.cozystack.io/backupjob: ledger-29986320
  name: ledger-29986320
  namespace: shop
  resourceVersion: "516"
  uid: 96b59484-837f-4e02-9401-a48fee517d9c
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: orders
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/excludeDatabases: ledger
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/postgres:15
    jobdriver.backups.cozystack.io/parameter/imageVersion: "15"
    jobdriver.backups.cozystack.io/parameter/passwordKey: adminpass
    jobdriver.backups.cozystack.io/parameter/restoreMode: exact
    jobdriver.backups.cozystack.io/parameter/secret: postgres-login
    jobdriver.backups.cozystack.io/parameter/user: postgres
  planRef:
    name: orders
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: postgres-s3
  takenAt: 2027-01-05T20:00:02Z
status:
  artifact:
    checksum: sha256:1dbd1df40fb037143a88309431feda22797251555a3a9b132857e84c9d4952c3
    sizeBytes: 20480
    uri: s3://backups/shop/orders-29986320.5a1b6a01.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:1dbd1df40fb037143a88309431feda22797251555a3a9b132857e84c9d4952c3","sizeBytes":20480,"uri":"s3://backups/shop/orders-29986320.5a1b6a01.pgdump"}'
    minutehand.dev/contents: '{"databases":["my billing","orders"],"excluded":["database ledger"],"identity":"7727327262262254206"}'
    minutehand.dev/data-bytes: "7331213"
    minutehand.dev/notes: "The Backup has the databases my billing, orders. To restore one alone, pass --parameter database=NAME. my billing: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server. orders: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 5a1b6a01-7d32-49da-a79a-8272bff0e55b
    minutehand.dev/verification: '{"completedAt":"2027-01-05T20:00:04Z","requestedAt":"2027-01-05T20:00:03Z","restoreSeconds":5,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T20:00:03Z
    minutehand.dev/writer: 55d614b4
  creationTimestamp: 2027-01-05T14:17:04Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29986320
  name: orders-29986320
  namespace: shop
  resourceVersion: "520"
  uid: eb682e3e-9b45-4877-bfa5-c230d8b9e2d9
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: sessions
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/redis:7.4
    jobdriver.backups.cozystack.io/parameter/imageVersion: "7.4"
    jobdriver.backups.cozystack.io/parameter/restoreMode: exact
  planRef:
    name: sessions
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: redis-s3
  takenAt: 2027-01-05T20:00:02Z
status:
  artifact:
    checksum: sha256:580eba1a4524993a1c321a0953c314c8d0be1de6bb01d9322903ac36cb8fd21a
    sizeBytes: 188
    uri: s3://backups/shop/sessions-29986320.cfb5e0fa.rdb
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:580eba1a4524993a1c321a0953c314c8d0be1de6bb01d9322903ac36cb8fd21a","sizeBytes":188,"uri":"s3://backups/shop/sessions-29986320.cfb5e0fa.rdb"}'
    minutehand.dev/contents: '{"databases":["0"]}'
    minutehand.dev/data-bytes: "189132"
    minutehand.dev/owner-uid: cfb5e0fa-297a-4aff-9354-c4c91e24bd59
    minutehand.dev/verification: '{"completedAt":"2027-01-05T20:00:04Z","requestedAt":"2027-01-05T20:00:03Z","restoreSeconds":6,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T20:00:03Z
    minutehand.dev/writer: 55d614b4
  creationTimestamp: 2027-01-05T14:17:04Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29986320
  name: sessions-29986320
  namespace: shop
  resourceVersion: "519"
  uid: ae8eac51-7f94-43cf-974a-d81cee1cef60
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: Deployment
    name: wiki
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/dataClaim: wiki-data
    jobdriver.backups.cozystack.io/parameter/format: sqlite
    jobdriver.backups.cozystack.io/parameter/image: docker.io/keinos/sqlite3:3.53.4@sha256:6addaf450aea7e098e7d6f059d43501c317ec70494c1ace3cc94bfe1631cbfa5
    jobdriver.backups.cozystack.io/parameter/path: wiki.db
  planRef:
    name: wiki
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2027-01-05T20:00:02Z
status:
  artifact:
    checksum: sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e
    sizeBytes: 8192
    uri: s3://backups/shop/wiki-29986320.fd4d6425.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e","sizeBytes":8192,"uri":"s3://backups/shop/wiki-29986320.fd4d6425.dump"}'
    minutehand.dev/contents: '{"databases":["wiki.db"]}'
    minutehand.dev/data-bytes: "8192"
    minutehand.dev/owner-uid: fd4d6425-9e79-43a2-a27d-0c28cfbbeef1
    minutehand.dev/verification: '{"completedAt":"2027-01-05T20:00:04Z","requestedAt":"2027-01-05T20:00:03Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T20:00:03Z
    minutehand.dev/writer: 55d614b4
  creationTimestamp: 2027-01-05T14:17:04Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: wiki
    backups.cozystack.io/plan: wiki
    jobdriver.backups.cozystack.io/backupjob: wiki-29986320
  name: wiki-29986320
  namespace: shop
  resourceVersion: "514"
  uid: f8961261-6865-473b-9d5c-ede8102882d8
