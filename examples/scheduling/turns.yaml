apiVersion: batch/v1
kind: CronJob
metadata:
  name: import
  namespace: shop
  annotations:
    minutehand.dev/scheduler: minutehand
    minutehand.dev/concurrency-group: orders-db
spec:
  suspend: true # stops Kubernetes' own controller
  schedule: "0 3 * * *"
  timeZone: Europe/Berlin
  jobTemplate:
    spec:
      activeDeadlineSeconds: 7200
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/import:1.0
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: reindex
  namespace: shop
  annotations:
    minutehand.dev/scheduler: minutehand
    minutehand.dev/concurrency-group: orders-db
spec:
  suspend: true # stops Kubernetes' own controller
  schedule: "15 3 * * *"
  timeZone: Europe/Berlin
  jobTemplate:
    spec:
      activeDeadlineSeconds: 7200
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/reindex:1.0
