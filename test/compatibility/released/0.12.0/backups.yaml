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
  takenAt: 2027-01-10T00:00:02Z
status:
  artifact:
    checksum: sha256:d01ab3b88c69426725a2336a13ec8360e6f9ae8d8ad96b2213b647bdd0caae4f
    sizeBytes: 50402
    uri: s3://backups/shop/desk-29992320.fd096512.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:d01ab3b88c69426725a2336a13ec8360e6f9ae8d8ad96b2213b647bdd0caae4f","sizeBytes":50402,"uri":"s3://backups/shop/desk-29992320.fd096512.dump"}'
    minutehand.dev/contents: '{"databases":["desk"],"identity":"1799527981","tallies":["desk=1x1 10x1 100x1"]}'
    minutehand.dev/data-bytes: "49152"
    minutehand.dev/owner-uid: fd096512-e6c3-47f4-be06-1512853b47f4
    minutehand.dev/verification: '{"completedAt":"2027-01-10T00:00:04Z","requestedAt":"2027-01-10T00:00:03Z","restoreSeconds":18,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-10T00:00:03Z
    minutehand.dev/writer: 5706165e
  creationTimestamp: 2027-01-09T20:55:00Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: desk
    backups.cozystack.io/plan: desk
    jobdriver.backups.cozystack.io/backupjob: desk-29992320
  name: desk-29992320
  namespace: shop
  resourceVersion: "389"
  uid: 02c9679e-be57-4287-b71b-616e4f51020d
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
  takenAt: 2027-01-10T04:00:02Z
status:
  artifact:
    checksum: sha256:2e5e1e2017ae14a06d124b47bf50f4f7893fc659b94ed7a9ce9df6464d96e32a
    sizeBytes: 132
    uri: s3://backups/shop/files-29992560.fcf31def.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:2e5e1e2017ae14a06d124b47bf50f4f7893fc659b94ed7a9ce9df6464d96e32a","sizeBytes":132,"uri":"s3://backups/shop/files-29992560.fcf31def.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored."
    minutehand.dev/owner-uid: fcf31def-851a-425e-abbb-e2cf9eb9ffc7
    minutehand.dev/verification: '{"completedAt":"2027-01-10T04:00:04Z","requestedAt":"2027-01-10T04:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-10T04:00:03Z
    minutehand.dev/writer: 5706165e
  creationTimestamp: 2027-01-09T20:56:24Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: files
    backups.cozystack.io/plan: files
    jobdriver.backups.cozystack.io/backupjob: files-29992560
  name: files-29992560
  namespace: shop
  resourceVersion: "537"
  uid: 8db3d4ad-031f-4394-8cac-07dbb08cd226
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
  takenAt: 2027-01-10T04:00:02Z
status:
  artifact:
    checksum: sha256:6ab4167661fe7c78c23987bff8afee556ca4a25a99705b886f67fe0d92477a34
    sizeBytes: 2103
    uri: s3://backups/shop/forum-29992560.5fd4af94.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:6ab4167661fe7c78c23987bff8afee556ca4a25a99705b886f67fe0d92477a34","sizeBytes":2103,"uri":"s3://backups/shop/forum-29992560.5fd4af94.dump"}'
    minutehand.dev/contents: '{"databases":["forum","my blog"],"identity":"1799527981","tallies":["forum=1x1","my blog=1x1"]}'
    minutehand.dev/data-bytes: "32768"
    minutehand.dev/owner-uid: 5fd4af94-8511-45c8-be51-caaaaf451aef
    minutehand.dev/verification: '{"completedAt":"2027-01-10T04:00:04Z","requestedAt":"2027-01-10T04:00:03Z","restoreSeconds":39,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-10T04:00:03Z
    minutehand.dev/writer: 5706165e
  creationTimestamp: 2027-01-09T20:56:24Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: forum
    backups.cozystack.io/plan: forum
    jobdriver.backups.cozystack.io/backupjob: forum-29992560
  name: forum-29992560
  namespace: shop
  resourceVersion: "541"
  uid: 25aeb8c2-c948-4f1d-97ac-cc84cbbfe7f4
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
  takenAt: 2027-01-10T04:00:02Z
status:
  artifact:
    checksum: sha256:caa37a1fa8e3d389138aa820a5ebed6a656a807668cdd2395daaf7211da70451
    sizeBytes: 10288
    uri: s3://backups/shop/ledger-29992560.27b691e9.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:caa37a1fa8e3d389138aa820a5ebed6a656a807668cdd2395daaf7211da70451","sizeBytes":10288,"uri":"s3://backups/shop/ledger-29992560.27b691e9.pgdump"}'
    minutehand.dev/contents: '{"databases":["ledger"],"excluded":["database my billing","database orders","table public.cache_a in ledger","rows of public.log in ledger"],"identity":"7728913777582620118","tallies":["ledger=1x1"]}'
    minutehand.dev/data-bytes: "7355789"
    minutehand.dev/notes: "The Backup has the databases ledger. To restore one alone, pass --parameter database=NAME. ledger: The Backup leaves out the tables public.cache_a and the rows of public.log. ledger: A restore needs about 30 MB of free space (7183 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 27b691e9-2573-4e01-8d9d-5094c87faf3d
    minutehand.dev/verification: '{"completedAt":"2027-01-10T04:00:04Z","requestedAt":"2027-01-10T04:00:03Z","restoreSeconds":7,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-10T04:00:03Z
    minutehand.dev/writer: 5706165e
  creationTimestamp: 2027-01-09T20:56:24Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: ledger
    backups.cozystack.io/plan: ledger
    jobdriver.backups.cozystack.io/backupjob: ledger-29992560
  name: ledger-29992560
  namespace: shop
  resourceVersion: "539"
  uid: 7636139a-0373-4426-ba83-ddd426c74249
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
  takenAt: 2027-01-10T04:00:02Z
status:
  artifact:
    checksum: sha256:9d8e34a6305f8cbe0c16588c69697b2739b71140cc1d95ec89c982dd292c4226
    sizeBytes: 20480
    uri: s3://backups/shop/orders-29992560.f77a5b65.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:9d8e34a6305f8cbe0c16588c69697b2739b71140cc1d95ec89c982dd292c4226","sizeBytes":20480,"uri":"s3://backups/shop/orders-29992560.f77a5b65.pgdump"}'
    minutehand.dev/contents: '{"databases":["my billing","orders"],"excluded":["database ledger"],"identity":"7728913777582620118","tallies":["my billing=1x1","orders=1x1"]}'
    minutehand.dev/data-bytes: "7331213"
    minutehand.dev/notes: "The Backup has the databases my billing, orders. To restore one alone, pass --parameter database=NAME. my billing: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server. orders: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: f77a5b65-5281-4318-ad7b-bfb8256b24cb
    minutehand.dev/verification: '{"completedAt":"2027-01-10T04:00:04Z","requestedAt":"2027-01-10T04:00:03Z","restoreSeconds":11,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-10T04:00:03Z
    minutehand.dev/writer: 5706165e
  creationTimestamp: 2027-01-09T20:56:25Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29992560
  name: orders-29992560
  namespace: shop
  resourceVersion: "542"
  uid: f97106ad-b0e6-4bc2-b755-133d82b3e030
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
  takenAt: 2027-01-10T04:00:02Z
status:
  artifact:
    checksum: sha256:c5c8dec45da2ccbb805c9b4210ff364d373da60fc98bf7dd95a358131626b73e
    sizeBytes: 188
    uri: s3://backups/shop/sessions-29992560.81504e04.rdb
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:c5c8dec45da2ccbb805c9b4210ff364d373da60fc98bf7dd95a358131626b73e","sizeBytes":188,"uri":"s3://backups/shop/sessions-29992560.81504e04.rdb"}'
    minutehand.dev/contents: '{"databases":["0"]}'
    minutehand.dev/data-bytes: "189132"
    minutehand.dev/owner-uid: 81504e04-e3e7-42fe-a8a4-716b62e4074a
    minutehand.dev/verification: '{"completedAt":"2027-01-10T04:00:04Z","requestedAt":"2027-01-10T04:00:03Z","restoreSeconds":13,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-10T04:00:03Z
    minutehand.dev/writer: 5706165e
  creationTimestamp: 2027-01-09T20:56:25Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29992560
  name: sessions-29992560
  namespace: shop
  resourceVersion: "540"
  uid: bc49a072-3990-4e22-95e7-ee593094b843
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
  takenAt: 2027-01-10T04:00:02Z
status:
  artifact:
    checksum: sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e
    sizeBytes: 8192
    uri: s3://backups/shop/wiki-29992560.efcc3211.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e","sizeBytes":8192,"uri":"s3://backups/shop/wiki-29992560.efcc3211.dump"}'
    minutehand.dev/contents: '{"databases":["wiki.db"],"liveBytes":3,"tallies":["wiki.db=1x1"]}'
    minutehand.dev/data-bytes: "8192"
    minutehand.dev/owner-uid: efcc3211-8618-4468-b420-a4b131a8e5d2
    minutehand.dev/verification: '{"completedAt":"2027-01-10T04:00:04Z","requestedAt":"2027-01-10T04:00:03Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2027-01-10T04:00:03Z
    minutehand.dev/writer: 5706165e
  creationTimestamp: 2027-01-09T20:56:24Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: wiki
    backups.cozystack.io/plan: wiki
    jobdriver.backups.cozystack.io/backupjob: wiki-29992560
  name: wiki-29992560
  namespace: shop
  resourceVersion: "538"
  uid: 76c928b9-73a7-47d4-afd4-4bb4587da398
