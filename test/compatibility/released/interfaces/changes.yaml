# The changes from which diffs.yaml is recorded. Each shows a field or a guard that no example has.
a renamed CronJob:
  replace: ["name: digest", "name: shop-digest"]
  base: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: { name: digest, namespace: shop }
    spec:
      schedule: 0 3 * * *
      jobTemplate: { spec: { template: { spec: { restartPolicy: Never, containers: [{ name: send, image: mailer }] } } } }
a shorter retention:
  replace: [720h, 48h]
  base: |
    apiVersion: velero.io/v1
    kind: Schedule
    metadata: { name: nightly, namespace: velero }
    spec: { schedule: 0 3 * * *, template: { includedNamespaces: [shop], ttl: 720h } }
a renamed claim whose volume is retained:
  replace: ["name: uploads", "name: files"]
  base: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: { name: kept }
    provisioner: disk.example.com
    reclaimPolicy: Retain
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: uploads, namespace: shop }
    spec: { storageClassName: kept, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
a workload that moves to another claim without its CronJob:
  replace: ["{ claimName: old }", "{ claimName: new }"]
  base: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: old, namespace: shop }
    spec: { accessModes: [ReadWriteMany], resources: { requests: { storage: 1Gi } } }
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: new, namespace: shop }
    spec: { accessModes: [ReadWriteMany], resources: { requests: { storage: 9Gi } } }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: wiki, namespace: shop }
    spec:
      selector: { matchLabels: { app: wiki } }
      template:
        metadata: { labels: { app: wiki } }
        spec:
          containers: [{ name: wiki, image: wiki, volumeMounts: [{ name: data, mountPath: /data }] }]
          volumes: [{ name: data, persistentVolumeClaim: { claimName: old } }]
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: { name: copy, namespace: shop }
    spec:
      schedule: 0 3 * * *
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{ name: copy, image: restic, volumeMounts: [{ name: data, mountPath: /data }] }]
              volumes: [{ name: data, persistentVolumeClaim: { claimName: old, readOnly: true } }]
a new RestoreJob:
  replace: ["name: drill", "name: undo"]
  base: |
    apiVersion: backups.cozystack.io/v1alpha1
    kind: RestoreJob
    metadata: { name: drill, namespace: shop }
    spec:
      backupRef: { name: orders-29971680 }
      targetApplicationRef: { apiGroup: apps, kind: StatefulSet, name: orders }
an exclusion after the window:
  replace: ["2027-05-01", "2027-06-01"]
  base: |
    apiVersion: backups.cozystack.io/v1alpha1
    kind: Plan
    metadata: { name: orders, namespace: shop, annotations: { minutehand.dev/except: "2027-05-01" } }
    spec:
      applicationRef: { apiGroup: apps, kind: StatefulSet, name: orders }
      backupClassName: postgres
      schedule: { cron: "0 3 * * *" }
another concurrency group:
  replace: ["group: orders-db", "group: reports"]
  base: |
    apiVersion: backups.cozystack.io/v1alpha1
    kind: Plan
    metadata: { name: orders, namespace: shop, annotations: { minutehand.dev/concurrency-group: orders-db } }
    spec:
      applicationRef: { apiGroup: apps, kind: StatefulSet, name: orders }
      backupClassName: postgres
      schedule: { cron: "0 3 * * *" }
    ---
    apiVersion: backups.cozystack.io/v1alpha1
    kind: Plan
    metadata: { name: reports, namespace: shop, annotations: { minutehand.dev/concurrency-group: reports } }
    spec:
      applicationRef: { apiGroup: apps, kind: StatefulSet, name: reports }
      backupClassName: postgres
      schedule: { cron: "0 4 * * *" }
another first:
  replace: ["after: orders }", "after: plan/orders }"]
  base: |
    apiVersion: backups.cozystack.io/v1alpha1
    kind: Plan
    metadata: { name: orders, namespace: shop }
    spec:
      applicationRef: { apiGroup: apps, kind: StatefulSet, name: orders }
      backupClassName: postgres
      schedule: { cron: "0 3 * * *" }
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: { name: orders, namespace: shop }
    spec:
      schedule: "0 3 * * *"
      timeZone: Etc/UTC
      jobTemplate: { spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: a }] } } } }
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: { name: cleanup, namespace: shop, annotations: { minutehand.dev/scheduler: minutehand, minutehand.dev/after: orders } }
    spec:
      schedule: "0 4 * * *"
      timeZone: Etc/UTC
      suspend: true
      jobTemplate: { spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: a }] } } } }
a handover:
  replace:
    ["{} }\nspec:\n  suspend: false", "{ minutehand.dev/scheduler: minutehand } }\nspec:\n  suspend: true"]
  base: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: { name: report, namespace: shop, annotations: {} }
    spec:
      suspend: false
      schedule: "0 4 * * *"
      timeZone: Etc/UTC
      jobTemplate: { spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: a }] } } } }
a holiday that moves a business day into the past:
  replace: ["2027-05-01", "2026-11-30"]
  base: |
    apiVersion: backups.cozystack.io/v1alpha1
    kind: Plan
    metadata:
      name: orders
      namespace: shop
      annotations: { minutehand.dev/cron: "0 18 B#-1 * *", minutehand.dev/except: "2027-05-01" }
    spec:
      applicationRef: { apiGroup: apps, kind: StatefulSet, name: orders }
      backupClassName: postgres
      schedule: { cron: "0 3 * * *" }
a moved time that halves the gap:
  replace: ["0 9 * * *", "0 15 * * *"]
  base: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: { name: report, namespace: shop, annotations: { minutehand.dev/scheduler: minutehand } }
    spec:
      suspend: true
      schedule: "0 9 * * *"
      timeZone: Etc/UTC
      jobTemplate: { spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: a }] } } } }
