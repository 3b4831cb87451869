apiVersion: batch/v1
kind: CronJob
metadata:
  name: minutehand
  namespace: minutehand
  labels:
    app.kubernetes.io/name: minutehand
spec:
  schedule: "* * * * *"
  timeZone: Etc/UTC
  # The Lease keeps ticks apart. Forbid would wait for a pod on a lost node, which never finishes terminating.
  concurrencyPolicy: Allow
  # After an outage, only the latest tick is needed.
  startingDeadlineSeconds: 90
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      # Ends a Job whose pod never reaches a node. This deadline deletes the pod.
      activeDeadlineSeconds: 110
      # Alerts on failed Jobs, such as KubeJobFailed, fire for as long as the Job exists, after 15 minutes.
      ttlSecondsAfterFinished: 600
      # The next tick serves as the retry.
      backoffLimit: 0
      podFailurePolicy:
        rules:
          # A node drain is not a tick failure.
          - action: Ignore
            onPodConditions:
              - type: DisruptionTarget
                status: "True"
          # Exit code 64 means invalid arguments or configuration, so a retry cannot help.
          - action: FailJob
            onExitCodes:
              containerName: tick
              operator: In
              values: [64]
      template:
        metadata:
          labels:
            app.kubernetes.io/name: minutehand
        spec:
          serviceAccountName: minutehand-reconcile
          automountServiceAccountToken: true
          enableServiceLinks: false
          nodeSelector:
            kubernetes.io/os: linux
          restartPolicy: Never
          # A hung tick ends before the next one is due. The kubelet keeps the pod and its log.
          activeDeadlineSeconds: 50
          terminationGracePeriodSeconds: 3
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            seccompProfile:
              type: RuntimeDefault
          containers:
            - name: tick
              image: minutehand:0.13.0
              args: [reconcile, --config, /config/config.yaml]
              # Also show the error in the pod's status.
              terminationMessagePolicy: FallbackToLogsOnError
              resources:
                requests:
                  cpu: 50m
                  memory: 96Mi
                limits:
                  memory: 512Mi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              volumeMounts:
                - name: config
                  mountPath: /config
                  readOnly: true
          volumes:
            - name: config
              configMap:
                name: minutehand
