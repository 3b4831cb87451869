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
  takenAt: 2027-01-02T08:00:02Z
status:
  artifact:
    checksum: sha256:ac49774b1d9e2d6e25d42487cbc8b7f5b407b27caa09a17d2ea62bab7d37f335
    sizeBytes: 50386
    uri: s3://backups/shop/desk-29981280.746b49f0.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:ac49774b1d9e2d6e25d42487cbc8b7f5b407b27caa09a17d2ea62bab7d37f335","sizeBytes":50386,"uri":"s3://backups/shop/desk-29981280.746b49f0.dump"}'
    minutehand.dev/contents: '{"databases":["desk"]}'
    minutehand.dev/data-bytes: "49152"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: 746b49f0-d6cb-4fad-8c3e-7942ea63d09d
    minutehand.dev/verification: '{"completedAt":"2027-01-02T08:00:04Z","requestedAt":"2027-01-02T08:00:03Z","restoreSeconds":10,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-02T08:00:03Z
    minutehand.dev/writer: 10c0d10b
  creationTimestamp: 2027-01-02T07:50:17Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: desk
    backups.cozystack.io/plan: desk
    jobdriver.backups.cozystack.io/backupjob: desk-29981280
  name: desk-29981280
  namespace: shop
  resourceVersion: "371"
  uid: 07f033de-e7ff-4ed5-83b1-fb37c6fd69a6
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
  takenAt: 2027-01-02T12:00:02Z
status:
  artifact:
    checksum: sha256:fde8a37adbd4728a0d6847f0b637b095a88551e2a2763251ebc080064402420b
    sizeBytes: 132
    uri: s3://backups/shop/files-29981520.e66aec7c.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:fde8a37adbd4728a0d6847f0b637b095a88551e2a2763251ebc080064402420b","sizeBytes":132,"uri":"s3://backups/shop/files-29981520.e66aec7c.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored."
    minutehand.dev/owner-uid: e66aec7c-d954-447e-abaa-dc121fa22dd0
    minutehand.dev/verification: '{"completedAt":"2027-01-02T12:00:04Z","requestedAt":"2027-01-02T12:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-02T12:00:03Z
    minutehand.dev/writer: 10c0d10b
  creationTimestamp: 2027-01-02T07:50:51Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: files
    backups.cozystack.io/plan: files
    jobdriver.backups.cozystack.io/backupjob: files-29981520
  name: files-29981520
  namespace: shop
  resourceVersion: "513"
  uid: bd13d8d8-de29-4bcf-83da-b7c33d0f4ab0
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
  takenAt: 2027-01-02T12:00:02Z
status:
  artifact:
    checksum: sha256:b12a28ec289c14730501c1c128942a7302c5811da0e095d87d213be77ef5766c
    sizeBytes: 2088
    uri: s3://backups/shop/forum-29981520.bfa034e8.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b12a28ec289c14730501c1c128942a7302c5811da0e095d87d213be77ef5766c","sizeBytes":2088,"uri":"s3://backups/shop/forum-29981520.bfa034e8.dump"}'
    minutehand.dev/contents: '{"databases":["forum","my blog"]}'
    minutehand.dev/data-bytes: "32768"
    minutehand.dev/notes: Users and grants are not included.
    minutehand.dev/owner-uid: bfa034e8-c572-408c-ab7a-69a202e84412
    minutehand.dev/verification: '{"completedAt":"2027-01-02T12:00:04Z","requestedAt":"2027-01-02T12:00:03Z","restoreSeconds":11,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-02T12:00:03Z
    minutehand.dev/writer: 10c0d10b
  creationTimestamp: 2027-01-02T07:50:51Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: forum
    backups.cozystack.io/plan: forum
    jobdriver.backups.cozystack.io/backupjob: forum-29981520
  name: forum-29981520
  namespace: shop
  resourceVersion: "515"
  uid: eeae9fb0-eaa0-4620-b86f-04b56e5f35a0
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
  takenAt: 2027-01-02T12:00:02Z
status:
  artifact:
    checksum: sha256:74692ab2d79f089f21e1abed0c68961cb01622967834b88b568e669f6c9ae854
    sizeBytes: 10288
    uri: s3://backups/shop/ledger-29981520.8f6cdf65.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:74692ab2d79f089f21e1abed0c68961cb01622967834b88b568e669f6c9ae854","sizeBytes":10288,"uri":"s3://backups/shop/ledger-29981520.8f6cdf65.pgdump"}'
    minutehand.dev/contents: '{"databases":["ledger"],"excluded":["database my billing","database orders","table public.cache_a in ledger","rows of public.log in ledger"]}'
    minutehand.dev/data-bytes: "7355789"
    minutehand.dev/notes: "The Backup has the databases ledger. To restore one alone, pass --parameter database=NAME. ledger: The Backup leaves out the tables public.cache_a and the rows of public.log. ledger: A restore needs about 30 MB of free space (7183 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 8f6cdf65-a6bf-4135-927c-c4e03eaf7864
    minutehand.dev/verification: '{"completedAt":"2027-01-02T12:00:04Z","requestedAt":"2027-01-02T12:00:03Z","restoreSeconds":2,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-02T12:00:03Z
    minutehand.dev/writer: 10c0d10b
  creationTimestamp: 2027-01-02T07:50:51Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: ledger
    backups.cozystack.io/plan: ledger
    jobdriver.backups.cozystack.io/backupjob: ledger-29981520
  name: ledger-29981520
  namespace: shop
  resourceVersion: "518"
  uid: 2ae9d40d-c162-4ff3-9120-49760ce7d9e7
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
  takenAt: 2027-01-02T12:00:02Z
status:
  artifact:
    checksum: sha256:317dda679cafebaf827e03615a006267343f2e1b79fe13313ef0a180f430d2d9
    sizeBytes: 20480
    uri: s3://backups/shop/orders-29981520.f1dc9445.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:317dda679cafebaf827e03615a006267343f2e1b79fe13313ef0a180f430d2d9","sizeBytes":20480,"uri":"s3://backups/shop/orders-29981520.f1dc9445.pgdump"}'
    minutehand.dev/contents: '{"databases":["my billing","orders"],"excluded":["database ledger"]}'
    minutehand.dev/data-bytes: "7331213"
    minutehand.dev/notes: "The Backup has the databases my billing, orders. To restore one alone, pass --parameter database=NAME. my billing: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server. orders: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: f1dc9445-b900-4128-9b1b-31f598155cd8
    minutehand.dev/verification: '{"completedAt":"2027-01-02T12:00:04Z","requestedAt":"2027-01-02T12:00:03Z","restoreSeconds":3,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-02T12:00:03Z
    minutehand.dev/writer: 10c0d10b
  creationTimestamp: 2027-01-02T07:50:51Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29981520
  name: orders-29981520
  namespace: shop
  resourceVersion: "521"
  uid: 1af8f00f-7769-45f8-8a2a-e5789d73491d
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
  takenAt: 2027-01-02T12:00:02Z
status:
  artifact:
    checksum: sha256:fd879408605bd76a40b2d0b93c905459c3ce4f6f17dc674b9825f86000b84ada
    sizeBytes: 188
    uri: s3://backups/shop/sessions-29981520.d9673b88.rdb
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:fd879408605bd76a40b2d0b93c905459c3ce4f6f17dc674b9825f86000b84ada","sizeBytes":188,"uri":"s3://backups/shop/sessions-29981520.d9673b88.rdb"}'
    minutehand.dev/contents: '{"databases":["0"]}'
    minutehand.dev/data-bytes: "189140"
    minutehand.dev/owner-uid: d9673b88-0995-49f0-b371-5023c82e0692
    minutehand.dev/verification: '{"completedAt":"2027-01-02T12:00:04Z","requestedAt":"2027-01-02T12:00:03Z","restoreSeconds":5,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-02T12:00:03Z
    minutehand.dev/writer: 10c0d10b
  creationTimestamp: 2027-01-02T07:50:51Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29981520
  name: sessions-29981520
  namespace: shop
  resourceVersion: "514"
  uid: 118d97ab-b1d1-4b8f-9d84-da2a37988921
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
  takenAt: 2027-01-02T12:00:02Z
status:
  artifact:
    checksum: sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e
    sizeBytes: 8192
    uri: s3://backups/shop/wiki-29981520.e293045d.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e","sizeBytes":8192,"uri":"s3://backups/shop/wiki-29981520.e293045d.dump"}'
    minutehand.dev/contents: '{"databases":["wiki.db"]}'
    minutehand.dev/data-bytes: "8192"
    minutehand.dev/owner-uid: e293045d-74f3-40dc-b216-c63e0ba719c6
    minutehand.dev/verification: '{"completedAt":"2027-01-02T12:00:04Z","requestedAt":"2027-01-02T12:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-02T12:00:03Z
    minutehand.dev/writer: 10c0d10b
  creationTimestamp: 2027-01-02T07:50:51Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: wiki
    backups.cozystack.io/plan: wiki
    jobdriver.backups.cozystack.io/backupjob: wiki-29981520
  name: wiki-29981520
  namespace: shop
  resourceVersion: "512"
  uid: 242bd7b9-1821-4731-ae86-f74739b51551
