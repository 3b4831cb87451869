apiVersion: batch/v1
kind: CronJob
metadata:
  name: invoices
  namespace: shop
  annotations:
    minutehand.dev/scheduler: minutehand
    minutehand.dev/cron: "0 18 LW * *" # the last Monday to Friday of the month
spec:
  suspend: true # stops Kubernetes' own controller
  schedule: "0 18 28 * *" # required, but replaced by the annotation
  timeZone: Europe/Berlin
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/invoices:1.0
