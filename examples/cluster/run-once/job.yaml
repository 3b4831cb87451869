apiVersion: batch/v1
kind: Job
metadata:
  name: minutehand-once
  namespace: minutehand
  labels:
    app.kubernetes.io/name: minutehand
spec:
  # Long enough to read the log.
  ttlSecondsAfterFinished: 3600
  activeDeadlineSeconds: 110
  backoffLimit: 0
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
            status: "True"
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
