# PostgreSQL and Redis as plain StatefulSets, each with a BackupClass and a Plan.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: orders, namespace: shop }
spec:
  serviceName: orders
  selector: { matchLabels: { app: orders } }
  template:
    metadata: { labels: { app: orders } }
    spec:
      containers:
        - name: server
          image: docker.io/library/postgres:17
          env:
            - name: POSTGRES_PASSWORD
              valueFrom: { secretKeyRef: { name: orders-backup, key: PGPASSWORD } }
          volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data, subPath: data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: orders, namespace: shop }
spec: { clusterIP: None, selector: { app: orders }, ports: [{ port: 5432 }] }
---
apiVersion: backups.cozystack.io/v1alpha1
kind: BackupClass
metadata: { name: postgres-s3 }
spec:
  strategies:
    - application: { apiGroup: apps, kind: StatefulSet }
      strategyRef: { apiGroup: jobdriver.backups.cozystack.io, kind: JobBackupStrategy, name: postgres-s3 }
      parameters: { bucket: backups }
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Plan
metadata:
  name: orders
  namespace: shop
  annotations:
    minutehand.dev/concurrency-policy: Forbid
    minutehand.dev/retention: latest=6,daily=7,weekly=4,monthly=12
    minutehand.dev/successful-history-limit: "3"
    minutehand.dev/failed-history-limit: "3"
    minutehand.dev/restore-history-limit: "3"
spec:
  applicationRef: { apiGroup: apps, kind: StatefulSet, name: orders }
  backupClassName: postgres-s3
  schedule: { cron: "0 */4 * * *" }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: sessions, namespace: shop }
spec:
  serviceName: sessions
  selector: { matchLabels: { app: sessions } }
  template:
    metadata: { labels: { app: sessions } }
    spec:
      containers:
        - name: server
          image: docker.io/library/redis:7.4
          args: [--appendonly, "yes", --requirepass, $(PASSWORD)]
          env:
            - name: PASSWORD
              valueFrom: { secretKeyRef: { name: sessions-backup, key: REDISCLI_AUTH } }
          volumeMounts: [{ name: data, mountPath: /data, subPath: data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: sessions, namespace: shop }
spec: { clusterIP: None, selector: { app: sessions }, ports: [{ port: 6379 }] }
---
apiVersion: backups.cozystack.io/v1alpha1
kind: BackupClass
metadata: { name: redis-s3 }
spec:
  strategies:
    - application: { apiGroup: apps, kind: StatefulSet }
      strategyRef: { apiGroup: jobdriver.backups.cozystack.io, kind: JobBackupStrategy, name: redis-s3 }
      parameters: { bucket: backups }
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Plan
metadata:
  name: sessions
  namespace: shop
  annotations:
    minutehand.dev/concurrency-policy: Forbid
    minutehand.dev/retention: latest=6,daily=7,weekly=4,monthly=12
    minutehand.dev/successful-history-limit: "3"
    minutehand.dev/failed-history-limit: "3"
    minutehand.dev/restore-history-limit: "3"
spec:
  applicationRef: { apiGroup: apps, kind: StatefulSet, name: sessions }
  backupClassName: redis-s3
  schedule: { cron: "0 */4 * * *" }
