# The changes from which diffs.yaml was recorded. Each shows a field or a guard that this release added.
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
