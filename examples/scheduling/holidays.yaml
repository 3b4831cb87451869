apiVersion: batch/v1
kind: CronJob
metadata:
  name: payouts
  namespace: shop
  annotations:
    minutehand.dev/scheduler: minutehand
    minutehand.dev/except: |
      * * 25-26 12 *           # every year
      2027-03-26..2027-03-29   # Easter
spec:
  suspend: true # stops Kubernetes' own controller
  schedule: "0 9 * * 1-5"
  timeZone: Europe/Berlin
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/payouts:1.0
