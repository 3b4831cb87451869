# The changes from which diffs.yaml was recorded. Each shows a field or a guard that this release added.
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
