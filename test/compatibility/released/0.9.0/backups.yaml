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
  takenAt: 2027-01-04T20:00:02Z
status:
  artifact:
    checksum: sha256:5c045e8e7a4018de47568e70ab37a2cd1fc700b59dec1a724a51cc503745267d
    sizeBytes: 50385
    uri: s3://backups/shop/desk-29984880.9e303cf1.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:5c045e8e7a4018de47568e70ab37a2cd1fc700b59dec1a724a51cc503745267d","sizeBytes":50385,"uri":"s3://backups/shop/desk-29984880.9e303cf1.dump"}'
    minutehand.dev/contents: '{"databases":["desk"],"identity":"1799091152"}'
    minutehand.dev/data-bytes: "49152"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: 9e303cf1-130b-47ca-90ab-36d7be52488e
    minutehand.dev/verification: '{"completedAt":"2027-01-04T20:00:04Z","requestedAt":"2027-01-04T20:00:03Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-04T20:00:03Z
    minutehand.dev/writer: 323b587e
  creationTimestamp: 2027-01-04T19:32:40Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: desk
    backups.cozystack.io/plan: desk
    jobdriver.backups.cozystack.io/backupjob: desk-29984880
  name: desk-29984880
  namespace: shop
  resourceVersion: "368"
  uid: 969c9365-7d5e-45a3-8929-6f7d555626c6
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
  takenAt: 2027-01-05T00:00:02Z
status:
  artifact:
    checksum: sha256:4613e55083fcd554f569333b17e4dae032e2c440e48a098865f1f7cf5925bcb9
    sizeBytes: 132
    uri: s3://backups/shop/files-29985120.95aa2743.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:4613e55083fcd554f569333b17e4dae032e2c440e48a098865f1f7cf5925bcb9","sizeBytes":132,"uri":"s3://backups/shop/files-29985120.95aa2743.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored."
    minutehand.dev/owner-uid: 95aa2743-05d5-43f3-b207-06a90a267dec
    minutehand.dev/verification: '{"completedAt":"2027-01-05T00:00:04Z","requestedAt":"2027-01-05T00:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T00:00:03Z
    minutehand.dev/writer: 323b587e
  creationTimestamp: 2027-01-04T19:32:46Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: files
    backups.cozystack.io/plan: files
    jobdriver.backups.cozystack.io/backupjob: files-29985120
  name: files-29985120
  namespace: shop
  resourceVersion: "510"
  uid: 874505af-2719-4067-9bb0-a65ad48d85bc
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
  takenAt: 2027-01-05T00:00:02Z
status:
  artifact:
    checksum: sha256:3cddeac0507223f167561401293075e3c5f4e112d1dce03af78171ba5f9ab7b1
    sizeBytes: 2088
    uri: s3://backups/shop/forum-29985120.37b9cf74.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:3cddeac0507223f167561401293075e3c5f4e112d1dce03af78171ba5f9ab7b1","sizeBytes":2088,"uri":"s3://backups/shop/forum-29985120.37b9cf74.dump"}'
    minutehand.dev/contents: '{"databases":["forum","my blog"],"identity":"1799091152"}'
    minutehand.dev/data-bytes: "32768"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: 37b9cf74-196c-4df7-9acd-f1bd2d90a0cd
    minutehand.dev/verification: '{"completedAt":"2027-01-05T00:00:04Z","requestedAt":"2027-01-05T00:00:03Z","restoreSeconds":3,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T00:00:03Z
    minutehand.dev/writer: 323b587e
  creationTimestamp: 2027-01-04T19:32:46Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: forum
    backups.cozystack.io/plan: forum
    jobdriver.backups.cozystack.io/backupjob: forum-29985120
  name: forum-29985120
  namespace: shop
  resourceVersion: "506"
  uid: 0c395ae3-8707-4f9d-8dad-4a4b4020fb32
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
  takenAt: 2027-01-05T00:00:02Z
status:
  artifact:
    checksum: sha256:c20a92830863f8984df8ae9da21eaea3d70dd5093bfff0ef74292559ae57daff
    sizeBytes: 10288
    uri: s3://backups/shop/ledger-29985120.063bd88e.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:c20a92830863f8984df8ae9da21eaea3d70dd5093bfff0ef74292559ae57daff","sizeBytes":10288,"uri":"s3://backups/shop/ledger-29985120.063bd88e.pgdump"}'
    minutehand.dev/contents: '{"databases":["ledger"],"excluded":["database my billing","database orders","table public.cache_a in ledger","rows of public.log in ledger"],"identity":"7727037659585543310"}'
    minutehand.dev/data-bytes: "7355789"
    minutehand.dev/notes: "The Backup has the databases ledger. To restore one alone, pass --parameter database=NAME. ledger: The Backup leaves out the tables public.cache_a and the rows of public.log. ledger: A restore needs about 30 MB of free space (7183 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 063bd88e-a526-420c-8959-48fe87b2e83f
    minutehand.dev/verification: '{"completedAt":"2027-01-05T00:00:04Z","requestedAt":"2027-01-05T00:00:03Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T00:00:03Z
    minutehand.dev/writer: 323b587e
  creationTimestamp: 2027-01-04T19:32:46Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: ledger
    backups.cozystack.io/plan: ledger
    jobdriver.backups.cozystack.io/backupjob: ledger-29985120
  name: ledger-29985120
  namespace: shop
  resourceVersion: "509"
  uid: 5cd102d0-31b5-4351-85b4-d86b0c8f157e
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
  takenAt: 2027-01-05T00:00:02Z
status:
  artifact:
    checksum: sha256:c77744d145b9fcffc33ad1ce0204128382e97939b91ad8fb442e5b4ca7868065
    sizeBytes: 20480
    uri: s3://backups/shop/orders-29985120.a6ba20da.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:c77744d145b9fcffc33ad1ce0204128382e97939b91ad8fb442e5b4ca7868065","sizeBytes":20480,"uri":"s3://backups/shop/orders-29985120.a6ba20da.pgdump"}'
    minutehand.dev/contents: '{"databases":["my billing","orders"],"excluded":["database ledger"],"identity":"7727037659585543310"}'
    minutehand.dev/data-bytes: "7331213"
    minutehand.dev/notes: "The Backup has the databases my billing, orders. To restore one alone, pass --parameter database=NAME. my billing: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server. orders: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: a6ba20da-8f18-4889-980f-0a1d69b748ce
    minutehand.dev/verification: '{"completedAt":"2027-01-05T00:00:04Z","requestedAt":"2027-01-05T00:00:03Z","restoreSeconds":2,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T00:00:03Z
    minutehand.dev/writer: 323b587e
  creationTimestamp: 2027-01-04T19:32:46Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29985120
  name: orders-29985120
  namespace: shop
  resourceVersion: "507"
  uid: 232106c7-8b1a-4c3a-a6ae-755f89e49941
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
  takenAt: 2027-01-05T00:00:02Z
status:
  artifact:
    checksum: sha256:222f8c1688711dd57812d8ad6bda98b5d688d6a2fdcf437253f01a5e0b5ded04
    sizeBytes: 188
    uri: s3://backups/shop/sessions-29985120.e993d299.rdb
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:222f8c1688711dd57812d8ad6bda98b5d688d6a2fdcf437253f01a5e0b5ded04","sizeBytes":188,"uri":"s3://backups/shop/sessions-29985120.e993d299.rdb"}'
    minutehand.dev/contents: '{"databases":["0"]}'
    minutehand.dev/data-bytes: "189132"
    minutehand.dev/owner-uid: e993d299-c586-4de6-9211-83642a066aca
    minutehand.dev/verification: '{"completedAt":"2027-01-05T00:00:04Z","requestedAt":"2027-01-05T00:00:03Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T00:00:03Z
    minutehand.dev/writer: 323b587e
  creationTimestamp: 2027-01-04T19:32:46Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29985120
  name: sessions-29985120
  namespace: shop
  resourceVersion: "508"
  uid: c3aa2566-5e7d-4107-87a9-6da45720c743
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
  takenAt: 2027-01-05T00:00:02Z
status:
  artifact:
    checksum: sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e
    sizeBytes: 8192
    uri: s3://backups/shop/wiki-29985120.16f63aff.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e","sizeBytes":8192,"uri":"s3://backups/shop/wiki-29985120.16f63aff.dump"}'
    minutehand.dev/contents: '{"databases":["wiki.db"]}'
    minutehand.dev/data-bytes: "8192"
    minutehand.dev/owner-uid: 16f63aff-9bcb-49f3-9a7c-384a5c74079e
    minutehand.dev/verification: '{"completedAt":"2027-01-05T00:00:04Z","requestedAt":"2027-01-05T00:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-05T00:00:03Z
    minutehand.dev/writer: 323b587e
  creationTimestamp: 2027-01-04T19:32:46Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: wiki
    backups.cozystack.io/plan: wiki
    jobdriver.backups.cozystack.io/backupjob: wiki-29985120
  name: wiki-29985120
  namespace: shop
  resourceVersion: "511"
  uid: 180600bc-5ad9-41ed-a703-09d54f1d5d6c
