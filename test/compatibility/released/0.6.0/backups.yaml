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
  takenAt: 2027-01-01T16:00:02Z
status:
  artifact:
    checksum: sha256:6d4d3663dc18c5eedec295dbb0845bfb0dc239669c00347d8c0d823910dc65ee
    sizeBytes: 19796
    uri: s3://backups/shop/desk-29980320.4053ecbe.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:6d4d3663dc18c5eedec295dbb0845bfb0dc239669c00347d8c0d823910dc65ee","sizeBytes":19796,"uri":"s3://backups/shop/desk-29980320.4053ecbe.dump"}'
    minutehand.dev/contents: '{"databases":["desk"]}'
    minutehand.dev/data-bytes: "49152"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: 4053ecbe-40bd-4d21-ba1a-740b49553484
    minutehand.dev/verification: '{"completedAt":"2027-01-01T16:00:04Z","requestedAt":"2027-01-01T16:00:03Z","restoreSeconds":16,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-01T16:00:03Z
    minutehand.dev/writer: f5e2beff
  creationTimestamp: 2027-01-01T12:51:37Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: desk
    backups.cozystack.io/plan: desk
    jobdriver.backups.cozystack.io/backupjob: desk-29980320
  name: desk-29980320
  namespace: shop
  resourceVersion: "371"
  uid: 4ca4bd60-5cd5-455c-9a23-5b09d13798ae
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
  takenAt: 2027-01-01T20:00:02Z
status:
  artifact:
    checksum: sha256:c44bb325f7cf5fa053f407bdb09347d9a538ef2e4c6fa741b06446bf73ab0047
    sizeBytes: 132
    uri: s3://backups/shop/files-29980560.0b76e436.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:c44bb325f7cf5fa053f407bdb09347d9a538ef2e4c6fa741b06446bf73ab0047","sizeBytes":132,"uri":"s3://backups/shop/files-29980560.0b76e436.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored."
    minutehand.dev/owner-uid: 0b76e436-3f1f-4f4d-a3b5-41e512510dbb
    minutehand.dev/verification: '{"completedAt":"2027-01-01T20:00:04Z","requestedAt":"2027-01-01T20:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-01T20:00:03Z
    minutehand.dev/writer: f5e2beff
  creationTimestamp: 2027-01-01T12:52:07Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: files
    backups.cozystack.io/plan: files
    jobdriver.backups.cozystack.io/backupjob: files-29980560
  name: files-29980560
  namespace: shop
  resourceVersion: "514"
  uid: 6c3e379c-7734-463c-a2aa-5e67535df7ed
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
  takenAt: 2027-01-01T20:00:02Z
status:
  artifact:
    checksum: sha256:b76e674031fe094c5d16ed630da1dbc7ba9eb8f991a60894fcf5f0c4ceac55cd
    sizeBytes: 1863
    uri: s3://backups/shop/forum-29980560.97384337.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b76e674031fe094c5d16ed630da1dbc7ba9eb8f991a60894fcf5f0c4ceac55cd","sizeBytes":1863,"uri":"s3://backups/shop/forum-29980560.97384337.dump"}'
    minutehand.dev/contents: '{"databases":["forum","my blog"]}'
    minutehand.dev/data-bytes: "32768"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: 97384337-1f60-44cf-a757-0bf21c0f89b5
    minutehand.dev/verification: '{"completedAt":"2027-01-01T20:00:04Z","requestedAt":"2027-01-01T20:00:03Z","restoreSeconds":32,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-01T20:00:03Z
    minutehand.dev/writer: f5e2beff
  creationTimestamp: 2027-01-01T12:52:07Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: forum
    backups.cozystack.io/plan: forum
    jobdriver.backups.cozystack.io/backupjob: forum-29980560
  name: forum-29980560
  namespace: shop
  resourceVersion: "518"
  uid: cc2437c1-fe1b-4a32-8013-a6293517aa54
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
  takenAt: 2027-01-01T20:00:02Z
status:
  artifact:
    checksum: sha256:67f56e8b43ce4e540b6ab6635557b546089b15859218eee86a7eaf20d7838f44
    sizeBytes: 10288
    uri: s3://backups/shop/ledger-29980560.8d176965.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:67f56e8b43ce4e540b6ab6635557b546089b15859218eee86a7eaf20d7838f44","sizeBytes":10288,"uri":"s3://backups/shop/ledger-29980560.8d176965.pgdump"}'
    minutehand.dev/contents: '{"databases":["ledger"],"excluded":["database my billing","database orders","table public.cache_a in ledger","rows of public.log in ledger"]}'
    minutehand.dev/data-bytes: "7355789"
    minutehand.dev/notes: "The Backup has the databases ledger. To restore one alone, pass --parameter database=NAME. ledger: The Backup leaves out the tables public.cache_a and the rows of public.log. ledger: A restore needs about 30 MB of free space (7183 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 8d176965-689a-4dc1-b6fb-0d7ba764d396
    minutehand.dev/verification: '{"completedAt":"2027-01-01T20:00:04Z","requestedAt":"2027-01-01T20:00:03Z","restoreSeconds":9,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-01T20:00:03Z
    minutehand.dev/writer: f5e2beff
  creationTimestamp: 2027-01-01T12:52:07Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: ledger
    backups.cozystack.io/plan: ledger
    jobdriver.backups.cozystack.io/backupjob: ledger-29980560
  name: ledger-29980560
  namespace: shop
  resourceVersion: "516"
  uid: 7d4c8aee-7043-4c2d-861a-905cf598f4a2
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
  takenAt: 2027-01-01T20:00:02Z
status:
  artifact:
    checksum: sha256:8d017b7a5add09b73a2dfeee01bb9ef2ce4a4066ddcf34ea171b2be07e85ed13
    sizeBytes: 20480
    uri: s3://backups/shop/orders-29980560.183171c6.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:8d017b7a5add09b73a2dfeee01bb9ef2ce4a4066ddcf34ea171b2be07e85ed13","sizeBytes":20480,"uri":"s3://backups/shop/orders-29980560.183171c6.pgdump"}'
    minutehand.dev/contents: '{"databases":["my billing","orders"],"excluded":["database ledger"]}'
    minutehand.dev/data-bytes: "7331213"
    minutehand.dev/notes: "The Backup has the databases my billing, orders. To restore one alone, pass --parameter database=NAME. my billing: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server. orders: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 183171c6-ca17-4acb-ba05-6c36c0019360
    minutehand.dev/verification: '{"completedAt":"2027-01-01T20:00:04Z","requestedAt":"2027-01-01T20:00:03Z","restoreSeconds":11,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-01T20:00:03Z
    minutehand.dev/writer: f5e2beff
  creationTimestamp: 2027-01-01T12:52:07Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29980560
  name: orders-29980560
  namespace: shop
  resourceVersion: "517"
  uid: a307b91c-36c8-4408-847b-7a966e6fda37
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
  takenAt: 2027-01-01T20:00:02Z
status:
  artifact:
    checksum: sha256:35245d967e76a036baf77c87d5fe6fb28f4a8d220ec7f25933e955079f6e0a72
    sizeBytes: 188
    uri: s3://backups/shop/sessions-29980560.a3ad7dd7.rdb
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:35245d967e76a036baf77c87d5fe6fb28f4a8d220ec7f25933e955079f6e0a72","sizeBytes":188,"uri":"s3://backups/shop/sessions-29980560.a3ad7dd7.rdb"}'
    minutehand.dev/contents: '{"databases":["0"]}'
    minutehand.dev/data-bytes: "189132"
    minutehand.dev/owner-uid: a3ad7dd7-d24f-4522-beb2-e62df886962a
    minutehand.dev/verification: '{"completedAt":"2027-01-01T20:00:04Z","requestedAt":"2027-01-01T20:00:03Z","restoreSeconds":8,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-01T20:00:03Z
    minutehand.dev/writer: f5e2beff
  creationTimestamp: 2027-01-01T12:52:07Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29980560
  name: sessions-29980560
  namespace: shop
  resourceVersion: "519"
  uid: 8bcbecd4-ef3f-4bb0-9b7e-65200485ae67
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
  takenAt: 2027-01-01T20:00:02Z
status:
  artifact:
    checksum: sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e
    sizeBytes: 8192
    uri: s3://backups/shop/wiki-29980560.6f2788c2.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e","sizeBytes":8192,"uri":"s3://backups/shop/wiki-29980560.6f2788c2.dump"}'
    minutehand.dev/contents: '{"databases":["wiki.db"]}'
    minutehand.dev/data-bytes: "8192"
    minutehand.dev/owner-uid: 6f2788c2-79d8-487b-8565-7f8fef365029
    minutehand.dev/verification: '{"completedAt":"2027-01-01T20:00:04Z","requestedAt":"2027-01-01T20:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-01T20:00:03Z
    minutehand.dev/writer: f5e2beff
  creationTimestamp: 2027-01-01T12:52:07Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: wiki
    backups.cozystack.io/plan: wiki
    jobdriver.backups.cozystack.io/backupjob: wiki-29980560
  name: wiki-29980560
  namespace: shop
  resourceVersion: "515"
  uid: cf7cd3f0-2d1d-4d4f-8797-0c7f84eb5e22
