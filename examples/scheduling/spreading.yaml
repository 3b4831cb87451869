apiVersion: batch/v1
kind: CronJob
metadata:
  name: carts
  namespace: shop
  annotations:
    minutehand.dev/scheduler: minutehand
    minutehand.dev/cron: "H H(0-5) * * *"
spec:
  suspend: true # stops Kubernetes' own controller
  schedule: "0 0 * * *"
  timeZone: Europe/Berlin
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/carts:1.0
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: search
  namespace: shop
  annotations:
    minutehand.dev/scheduler: minutehand
    minutehand.dev/cron: "H H(0-5) * * *"
spec:
  suspend: true # stops Kubernetes' own controller
  schedule: "0 0 * * *"
  timeZone: Europe/Berlin
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/search:1.0
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: sitemap
  namespace: shop
  annotations:
    minutehand.dev/scheduler: minutehand
    minutehand.dev/cron: "H H(0-5) * * *"
spec:
  suspend: true # stops Kubernetes' own controller
  schedule: "0 0 * * *"
  timeZone: Europe/Berlin
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/sitemap:1.0
