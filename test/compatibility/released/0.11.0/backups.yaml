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
  takenAt: 2027-01-08T16:00:02Z
status:
  artifact:
    checksum: sha256:5d2104eeecef5b82d6231349d5321a6b972523312a13def2a44cecd2f32e12e4
    sizeBytes: 50387
    uri: s3://backups/shop/desk-29990400.ed44168e.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:5d2104eeecef5b82d6231349d5321a6b972523312a13def2a44cecd2f32e12e4","sizeBytes":50387,"uri":"s3://backups/shop/desk-29990400.ed44168e.dump"}'
    minutehand.dev/contents: '{"databases":["desk"],"identity":"1799421504","tallies":["desk=1x1 10x1 100x1"]}'
    minutehand.dev/data-bytes: "49152"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: ed44168e-bd03-4cab-9c6f-4013ba3108b1
    minutehand.dev/verification: '{"completedAt":"2027-01-08T16:00:04Z","requestedAt":"2027-01-08T16:00:03Z","restoreSeconds":4,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-08T16:00:03Z
    minutehand.dev/writer: 056da783
  creationTimestamp: 2027-01-08T15:18:38Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: desk
    backups.cozystack.io/plan: desk
    jobdriver.backups.cozystack.io/backupjob: desk-29990400
  name: desk-29990400
  namespace: shop
  resourceVersion: "373"
  uid: f30bce67-79ca-4a41-84ea-f32782401fba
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
  takenAt: 2027-01-08T20:00:02Z
status:
  artifact:
    checksum: sha256:94ce83ef5245a9871029e9a5b49a8fb86f8ab6644972424260592dd31b7e32e2
    sizeBytes: 131
    uri: s3://backups/shop/files-29990640.a64f3f5f.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:94ce83ef5245a9871029e9a5b49a8fb86f8ab6644972424260592dd31b7e32e2","sizeBytes":131,"uri":"s3://backups/shop/files-29990640.a64f3f5f.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored."
    minutehand.dev/owner-uid: a64f3f5f-b41f-4953-8a28-db0ed37f86eb
    minutehand.dev/verification: '{"completedAt":"2027-01-08T20:00:04Z","requestedAt":"2027-01-08T20:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-08T20:00:03Z
    minutehand.dev/writer: 056da783
  creationTimestamp: 2027-01-08T15:18:50Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: files
    backups.cozystack.io/plan: files
    jobdriver.backups.cozystack.io/backupjob: files-29990640
  name: files-29990640
  namespace: shop
  resourceVersion: "511"
  uid: 2c1b452b-9379-4b2f-b54b-91dfe4ab4313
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
  takenAt: 2027-01-08T20:00:02Z
status:
  artifact:
    checksum: sha256:66e25d82b7f51705517f16a5efa3cebe49162e0e0129e55b0f1d55e350eccff6
    sizeBytes: 2089
    uri: s3://backups/shop/forum-29990640.35c7f0d2.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:66e25d82b7f51705517f16a5efa3cebe49162e0e0129e55b0f1d55e350eccff6","sizeBytes":2089,"uri":"s3://backups/shop/forum-29990640.35c7f0d2.dump"}'
    minutehand.dev/contents: '{"databases":["forum","my blog"],"identity":"1799421504","tallies":["forum=1x1","my blog=1x1"]}'
    minutehand.dev/data-bytes: "32768"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: 35c7f0d2-3de0-43b8-a37c-c754889a250e
    minutehand.dev/verification: '{"completedAt":"2027-01-08T20:00:04Z","requestedAt":"2027-01-08T20:00:03Z","restoreSeconds":5,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-08T20:00:03Z
    minutehand.dev/writer: 056da783
  creationTimestamp: 2027-01-08T15:18:50Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: forum
    backups.cozystack.io/plan: forum
    jobdriver.backups.cozystack.io/backupjob: forum-29990640
  name: forum-29990640
  namespace: shop
  resourceVersion: "519"
  uid: 3c4de62d-2d4a-446a-8109-70eef329eb05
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
  takenAt: 2027-01-08T20:00:02Z
status:
  artifact:
    checksum: sha256:af3e4b58cbc848e601c7d0f21338199850c1463698af447763e36daddfe0f4d3
    sizeBytes: 10288
    uri: s3://backups/shop/ledger-29990640.e38e2dd3.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:af3e4b58cbc848e601c7d0f21338199850c1463698af447763e36daddfe0f4d3","sizeBytes":10288,"uri":"s3://backups/shop/ledger-29990640.e38e2dd3.pgdump"}'
    minutehand.dev/contents: '{"databases":["ledger"],"excluded":["database my billing","database orders","table public.cache_a in ledger","rows of public.log in ledger"],"identity":"7728456506181994113","tallies":["ledger=1x1"]}'
    minutehand.dev/data-bytes: "7355789"
    minutehand.dev/notes: "The Backup has the databases ledger. To restore one alone, pass --parameter database=NAME. ledger: The Backup leaves out the tables public.cache_a and the rows of public.log. ledger: A restore needs about 30 MB of free space (7183 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: e38e2dd3-36c0-41ed-b778-7a3f900d88bd
    minutehand.dev/verification: '{"completedAt":"2027-01-08T20:00:04Z","requestedAt":"2027-01-08T20:00:03Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-08T20:00:03Z
    minutehand.dev/writer: 056da783
  creationTimestamp: 2027-01-08T15:18:50Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: ledger
    backups.cozystack.io/plan: ledger
    jobdriver.backups.cozystack.io/backupjob: ledger-29990640
  name: ledger-29990640
  namespace: shop
  resourceVersion: "518"
  uid: a789d911-c687-4c44-a952-fae39080a7a6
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
  takenAt: 2027-01-08T20:00:02Z
status:
  artifact:
    checksum: sha256:5f7812e54a0006c072d1f7f5aaedc7834127ee5a572c991a392fad49735e693b
    sizeBytes: 20480
    uri: s3://backups/shop/orders-29990640.359a6350.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:5f7812e54a0006c072d1f7f5aaedc7834127ee5a572c991a392fad49735e693b","sizeBytes":20480,"uri":"s3://backups/shop/orders-29990640.359a6350.pgdump"}'
    minutehand.dev/contents: '{"databases":["my billing","orders"],"excluded":["database ledger"],"identity":"7728456506181994113","tallies":["my billing=1x1","orders=1x1"]}'
    minutehand.dev/data-bytes: "7331213"
    minutehand.dev/notes: "The Backup has the databases my billing, orders. To restore one alone, pass --parameter database=NAME. my billing: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server. orders: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 359a6350-43a3-402d-a6ac-6e0586dd595c
    minutehand.dev/verification: '{"completedAt":"2027-01-08T20:00:04Z","requestedAt":"2027-01-08T20:00:03Z","restoreSeconds":2,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-08T20:00:03Z
    minutehand.dev/writer: 056da783
  creationTimestamp: 2027-01-08T15:18:50Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29990640
  name: orders-29990640
  namespace: shop
  resourceVersion: "514"
  uid: e3d5b044-6eb9-471b-9d3b-fa5f1d1021d6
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
  takenAt: 2027-01-08T20:00:02Z
status:
  artifact:
    checksum: sha256:e678d35ddb67adf27021866a728fa418f991f6b6530b7ec7fbe14af0f0f0a4b1
    sizeBytes: 188
    uri: s3://backups/shop/sessions-29990640.993ab3ed.rdb
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:e678d35ddb67adf27021866a728fa418f991f6b6530b7ec7fbe14af0f0f0a4b1","sizeBytes":188,"uri":"s3://backups/shop/sessions-29990640.993ab3ed.rdb"}'
    minutehand.dev/contents: '{"databases":["0"]}'
    minutehand.dev/data-bytes: "189132"
    minutehand.dev/owner-uid: 993ab3ed-c106-4c4b-acaa-e0f87678de85
    minutehand.dev/verification: '{"completedAt":"2027-01-08T20:00:04Z","requestedAt":"2027-01-08T20:00:03Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-08T20:00:03Z
    minutehand.dev/writer: 056da783
  creationTimestamp: 2027-01-08T15:18:50Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29990640
  name: sessions-29990640
  namespace: shop
  resourceVersion: "512"
  uid: a2ce3de9-2d69-4fbe-9348-abab92df9863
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
  takenAt: 2027-01-08T20:00:02Z
status:
  artifact:
    checksum: sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e
    sizeBytes: 8192
    uri: s3://backups/shop/wiki-29990640.5f8b456f.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e","sizeBytes":8192,"uri":"s3://backups/shop/wiki-29990640.5f8b456f.dump"}'
    minutehand.dev/contents: '{"databases":["wiki.db"],"tallies":["wiki.db=1x1"]}'
    minutehand.dev/data-bytes: "8192"
    minutehand.dev/owner-uid: 5f8b456f-768d-4e74-a40f-5ed5d0224880
    minutehand.dev/verification: '{"completedAt":"2027-01-08T20:00:04Z","requestedAt":"2027-01-08T20:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-08T20:00:03Z
    minutehand.dev/writer: 056da783
  creationTimestamp: 2027-01-08T15:18:50Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: wiki
    backups.cozystack.io/plan: wiki
    jobdriver.backups.cozystack.io/backupjob: wiki-29990640
  name: wiki-29990640
  namespace: shop
  resourceVersion: "513"
  uid: 47d7db90-39af-436b-943f-31f782c3a777
