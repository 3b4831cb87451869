apiVersion: batch/v1
kind: CronJob
metadata:
  name: rollup
  namespace: shop
  annotations:
    minutehand.dev/scheduler: minutehand
spec:
  suspend: true # stops Kubernetes' own controller
  schedule: "0 4 * * *"
  timeZone: Europe/Berlin
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/rollup:1.0
              env:
                - name: SLOT
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.annotations['minutehand.dev/slot']
