apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:f4d9f1df03abb837819fe9b4900feadde66c5e4b79f16bf64be1afab53861c3a","sizeBytes":2855,"uri":"s3://backups/shop/orders-29970000.pgdump"}'
    minutehand.dev/owner-uid: f5b6b197-9f62-4d51-acb9-433e067fccb9
  creationTimestamp: 2026-12-25T10:28:22Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29970000
  name: orders-29970000
  namespace: shop
  resourceVersion: "310"
  uid: a0f5500f-5f71-4ee0-afaa-da83edb1a685
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: orders
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
  planRef:
    name: orders
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: postgres-s3
  takenAt: 2026-12-25T12:00:02Z
status:
  artifact:
    checksum: sha256:f4d9f1df03abb837819fe9b4900feadde66c5e4b79f16bf64be1afab53861c3a
    sizeBytes: 2855
    uri: s3://backups/shop/orders-29970000.pgdump
  phase: Ready
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:e32b77d9468e8e67a8c3b47573f577b68c07df209eb55218edd64c360b3720bd","sizeBytes":2862,"uri":"s3://backups/shop/orders-29970240.pgdump"}'
    minutehand.dev/owner-uid: 69e7d9b5-470a-48d1-a39d-aec4161c46ad
  creationTimestamp: 2026-12-25T10:28:23Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29970240
  name: orders-29970240
  namespace: shop
  resourceVersion: "340"
  uid: ea9afe92-e546-4112-818c-906d8af4ed94
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: orders
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
  planRef:
    name: orders
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: postgres-s3
  takenAt: 2026-12-25T16:00:02Z
status:
  artifact:
    checksum: sha256:e32b77d9468e8e67a8c3b47573f577b68c07df209eb55218edd64c360b3720bd
    sizeBytes: 2862
    uri: s3://backups/shop/orders-29970240.pgdump
  phase: Ready
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:ad7091a7db9e887936c73e658bf5544d6d801d09e6caf16651106043533a4e80","sizeBytes":217,"uri":"s3://backups/shop/sessions-29970000.rdb"}'
    minutehand.dev/owner-uid: 33da4e0a-37c3-4b3a-8b7d-ee9b50ecd407
  creationTimestamp: 2026-12-25T10:28:22Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29970000
  name: sessions-29970000
  namespace: shop
  resourceVersion: "315"
  uid: eb9878d1-83a8-4383-8780-f636363ec190
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: sessions
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
  planRef:
    name: sessions
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: redis-s3
  takenAt: 2026-12-25T12:00:02Z
status:
  artifact:
    checksum: sha256:ad7091a7db9e887936c73e658bf5544d6d801d09e6caf16651106043533a4e80
    sizeBytes: 217
    uri: s3://backups/shop/sessions-29970000.rdb
  phase: Ready
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:59d625406dbeb671964d19ffc790594ccba38d283820c5316856c823516d117a","sizeBytes":220,"uri":"s3://backups/shop/sessions-29970240.rdb"}'
    minutehand.dev/owner-uid: 4c4f0c3f-9f7b-401a-a733-f2a95049ad5d
  creationTimestamp: 2026-12-25T10:28:23Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29970240
  name: sessions-29970240
  namespace: shop
  resourceVersion: "345"
  uid: e6632f09-5937-47aa-83ce-522efe0477a3
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: sessions
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
  planRef:
    name: sessions
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: redis-s3
  takenAt: 2026-12-25T16:00:02Z
status:
  artifact:
    checksum: sha256:59d625406dbeb671964d19ffc790594ccba38d283820c5316856c823516d117a
    sizeBytes: 220
    uri: s3://backups/shop/sessions-29970240.rdb
  phase: Ready
