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
  planRef:
    name: desk
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2026-12-29T20:00:02Z
status:
  artifact:
    checksum: sha256:0abbcfc61d08ea52faf4894d085911e93e44c9e3b7321daea1d148315c5a66ec
    sizeBytes: 19463
    uri: s3://backups/shop/desk-29976240.5858db14.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:0abbcfc61d08ea52faf4894d085911e93e44c9e3b7321daea1d148315c5a66ec","sizeBytes":19463,"uri":"s3://backups/shop/desk-29976240.5858db14.dump"}'
    minutehand.dev/contents: '{"databases":["desk"]}'
    minutehand.dev/data-bytes: "49152"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: 5858db14-66f1-4378-adc2-e60ede595ae3
    minutehand.dev/verification: '{"completedAt":"2026-12-29T20:00:04Z","requestedAt":"2026-12-29T20:00:04Z","restoreSeconds":13,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-29T20:00:04Z
  creationTimestamp: 2026-12-29T19:15:17Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: desk
    backups.cozystack.io/plan: desk
    jobdriver.backups.cozystack.io/backupjob: desk-29976240
  name: desk-29976240
  namespace: shop
  resourceVersion: "379"
  uid: 8c58d9e6-36fb-465e-96f8-4aca9f113f4b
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
  takenAt: 2026-12-30T00:00:02Z
status:
  artifact:
    checksum: sha256:234189ac0790e5a0b65976efb352149e5c6e773094c4e511a270cf4a5f7bada6
    sizeBytes: 132
    uri: s3://backups/shop/files-29976480.d1453452.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:234189ac0790e5a0b65976efb352149e5c6e773094c4e511a270cf4a5f7bada6","sizeBytes":132,"uri":"s3://backups/shop/files-29976480.d1453452.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored."
    minutehand.dev/owner-uid: d1453452-b681-4241-9d91-68bfff1b70d1
    minutehand.dev/verification: '{"completedAt":"2026-12-30T00:00:04Z","requestedAt":"2026-12-30T00:00:04Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-30T00:00:04Z
  creationTimestamp: 2026-12-29T19:16:11Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: files
    backups.cozystack.io/plan: files
    jobdriver.backups.cozystack.io/backupjob: files-29976480
  name: files-29976480
  namespace: shop
  resourceVersion: "525"
  uid: e4d0bb42-a3dc-4b86-96df-f0c611dbad8b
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
  planRef:
    name: forum
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2026-12-30T00:00:02Z
status:
  artifact:
    checksum: sha256:9c99aaabd31404688cb531b322c1696f3d783c0dced3cb898e3086982d8c624b
    sizeBytes: 1717
    uri: s3://backups/shop/forum-29976480.df9c1017.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:9c99aaabd31404688cb531b322c1696f3d783c0dced3cb898e3086982d8c624b","sizeBytes":1717,"uri":"s3://backups/shop/forum-29976480.df9c1017.dump"}'
    minutehand.dev/contents: '{"databases":["forum","my blog"]}'
    minutehand.dev/data-bytes: "32768"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: df9c1017-7bbd-4ef2-a873-88bd56291b4d
    minutehand.dev/verification: '{"completedAt":"2026-12-30T00:00:04Z","requestedAt":"2026-12-30T00:00:04Z","restoreSeconds":36,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-30T00:00:04Z
  creationTimestamp: 2026-12-29T19:16:11Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: forum
    backups.cozystack.io/plan: forum
    jobdriver.backups.cozystack.io/backupjob: forum-29976480
  name: forum-29976480
  namespace: shop
  resourceVersion: "527"
  uid: dc7ad279-9912-42ab-ab91-572aa8812935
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
    jobdriver.backups.cozystack.io/parameter/preloadLibraries: auto_explain
    jobdriver.backups.cozystack.io/parameter/restoreMode: exact
  planRef:
    name: ledger
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: postgres-s3
  takenAt: 2026-12-30T00:00:02Z
status:
  artifact:
    checksum: sha256:6d8df9a427a69867424ae3e050a06b6734347a25a282e2a71cecac637474dae3
    sizeBytes: 10288
    uri: s3://backups/shop/ledger-29976480.cdc24592.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:6d8df9a427a69867424ae3e050a06b6734347a25a282e2a71cecac637474dae3","sizeBytes":10288,"uri":"s3://backups/shop/ledger-29976480.cdc24592.pgdump"}'
    minutehand.dev/contents: '{"databases":["ledger"],"excluded":["database my billing","database orders","table public.cache_a in ledger","rows of public.log in ledger"]}'
    minutehand.dev/data-bytes: "7355789"
    minutehand.dev/notes: "The Backup has the databases ledger. To restore one alone, pass --parameter database=NAME. ledger: The Backup leaves out the tables public.cache_a and the rows of public.log. ledger: A restore needs about 30 MB of free space (7183 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: cdc24592-316e-4b69-a023-5f0632a3b139
    minutehand.dev/verification: '{"completedAt":"2026-12-30T00:00:04Z","requestedAt":"2026-12-30T00:00:04Z","restoreSeconds":14,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-30T00:00:04Z
  creationTimestamp: 2026-12-29T19:16:11Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: ledger
    backups.cozystack.io/plan: ledger
    jobdriver.backups.cozystack.io/backupjob: ledger-29976480
  name: ledger-29976480
  namespace: shop
  resourceVersion: "529"
  uid: 610f9345-66d8-473d-b7c2-0e2a9551b145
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
  takenAt: 2026-12-30T00:00:02Z
status:
  artifact:
    checksum: sha256:4d810d2aa9631cf82353d8f1dd306f1e527d24d684d8452062002b14a7c2eede
    sizeBytes: 20480
    uri: s3://backups/shop/orders-29976480.cc005e69.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:4d810d2aa9631cf82353d8f1dd306f1e527d24d684d8452062002b14a7c2eede","sizeBytes":20480,"uri":"s3://backups/shop/orders-29976480.cc005e69.pgdump"}'
    minutehand.dev/contents: '{"databases":["my billing","orders"],"excluded":["database ledger"]}'
    minutehand.dev/data-bytes: "7331213"
    minutehand.dev/notes: "The Backup has the databases my billing, orders. To restore one alone, pass --parameter database=NAME. my billing: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server. orders: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: cc005e69-b3c1-4b47-af0c-95991a8286cc
    minutehand.dev/verification: '{"completedAt":"2026-12-30T00:00:04Z","requestedAt":"2026-12-30T00:00:04Z","restoreSeconds":19,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-30T00:00:04Z
  creationTimestamp: 2026-12-29T19:16:11Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29976480
  name: orders-29976480
  namespace: shop
  resourceVersion: "531"
  uid: 7b35794c-61cf-466e-b6db-0b4f8ce2e932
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
    jobdriver.backups.cozystack.io/parameter/restoreMode: exact
  planRef:
    name: sessions
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: redis-s3
  takenAt: 2026-12-30T00:00:02Z
status:
  artifact:
    checksum: sha256:0df6f3607d03515019b029cc638c7c2c6ebe47c855deaf5106428b29df32f25b
    sizeBytes: 188
    uri: s3://backups/shop/sessions-29976480.f767d56a.rdb
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:0df6f3607d03515019b029cc638c7c2c6ebe47c855deaf5106428b29df32f25b","sizeBytes":188,"uri":"s3://backups/shop/sessions-29976480.f767d56a.rdb"}'
    minutehand.dev/contents: '{"databases":["0"]}'
    minutehand.dev/data-bytes: "164396"
    minutehand.dev/owner-uid: f767d56a-dea8-4c21-9356-cd6b6833efaa
    minutehand.dev/verification: '{"completedAt":"2026-12-30T00:00:04Z","requestedAt":"2026-12-30T00:00:04Z","restoreSeconds":4,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-30T00:00:04Z
  creationTimestamp: 2026-12-29T19:16:11Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29976480
  name: sessions-29976480
  namespace: shop
  resourceVersion: "533"
  uid: c1c2fcec-7ab3-4a1c-aa42-5628fab1177b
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
    jobdriver.backups.cozystack.io/parameter/image: docker.io/keinos/sqlite3:3.50.4@sha256:7ea29f0c7e91a8c3f315e831459d07000f34e9e9b25fbc30be2e0481b3e0450f
    jobdriver.backups.cozystack.io/parameter/path: wiki.db
  planRef:
    name: wiki
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2026-12-30T00:00:02Z
status:
  artifact:
    checksum: sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e
    sizeBytes: 8192
    uri: s3://backups/shop/wiki-29976480.6eeed681.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e","sizeBytes":8192,"uri":"s3://backups/shop/wiki-29976480.6eeed681.dump"}'
    minutehand.dev/contents: '{"databases":["wiki.db"]}'
    minutehand.dev/data-bytes: "8192"
    minutehand.dev/owner-uid: 6eeed681-349c-47d1-b196-130032e78535
    minutehand.dev/verification: '{"completedAt":"2026-12-30T00:00:04Z","requestedAt":"2026-12-30T00:00:04Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-30T00:00:04Z
  creationTimestamp: 2026-12-29T19:16:11Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: wiki
    backups.cozystack.io/plan: wiki
    jobdriver.backups.cozystack.io/backupjob: wiki-29976480
  name: wiki-29976480
  namespace: shop
  resourceVersion: "535"
  uid: 0d4cc427-7d04-4fc4-a376-52a38af6a469
