# The changes from which diffs.yaml was recorded. Each shows a field or a guard that this release added.
a new RestoreJob:
  replace: ["name: drill", "name: undo"]
  base: |
    apiVersion: backups.cozystack.io/v1alpha1
    kind: RestoreJob
    metadata: { name: drill, namespace: shop }
    spec:
      backupRef: { name: orders-29971680 }
      targetApplicationRef: { apiGroup: apps, kind: StatefulSet, name: orders }
