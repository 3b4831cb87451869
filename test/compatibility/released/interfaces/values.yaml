# Sets the chart's values. Strings contain "given", so that they can be found in the output.
image:
  repository: registry.example/given
  tag: given-tag
  digest: ""
  pullPolicy: Always
imagePullSecrets:
  - name: given-secret
config:
  etcdDefragPolicy: observe
  snapshotSchedule: off
  backupPlan: manage
  cronJob: observe
  jobDriver: manage
  managedJobs: manage
  namespaces:
    - given-namespace
    - given-workloads
  plan:
    retention: latest=3
    concurrencyPolicy: Forbid
    successfulHistoryLimit: 1
    failedHistoryLimit: 1
    restoreHistoryLimit: 1
  budgets:
    maxCreates: 7
    maxDeletes: 8
    cleanupTime: 30s
    healthTime: 45s
    maxRunningBackups: 3
  notifications:
    cluster: given-cluster
    remindAfter: 12h
    sinks:
      - name: given-sink
        type: webhook
        urlEnv: HOOK
        namespaces:
          - given-namespace
        selector: a=given
      - name: given-teams
        type: teams
        urlEnv: TEAMS
      - name: given-telegram
        type: telegram
        urlEnv: TELEGRAM
      - name: given-discord
        type: discord
        urlEnv: DISCORD
      - name: given-webhook
        type: webhook
        urlEnv: HOOK
        body:
          message: given-message
  repository:
    charts:
      - path: given-chart
        values:
          - given-values.yaml
        set:
          - tag=given-tag
        releaseName: given-release
        namespace: given-namespace
  forecastKinds:
    - group: given.example
      version: v1
      kind: Forgiven
      plural: forgivens
      expressions:
        - cron: spec.given.schedule
      backups:
        references:
          - role: source
            path: spec.given.claim
        retention:
          latest: spec.given.latest
          hourly: spec.given.hourly
          daily: spec.given.daily
          weekly: spec.given.weekly
          monthly: spec.given.monthly
          yearly: spec.given.yearly
          age: spec.given.age
handover:
  - cronJob
shards: 3
suspend: true
extraArgs:
  - --selector=given
env:
  - name: TEAM
    value: given-env
resources:
  requests:
    cpu: 70m
    memory: 100Mi
  limits:
    memory: 1Gi
podLabels:
  team: given-label
podAnnotations:
  team: given-annotation
nodeSelector:
  pool: given-pool
tolerations:
  - key: given-taint
    operator: Exists
affinity:
  podAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: given-zone
priorityClassName: given-priority
serviceAccount:
  create: true
  name: given-account
  annotations:
    role: given-role
rbac:
  create: true
  aggregateToView: true
admissionPolicies:
  account: true
  objects: true
crds:
  install: true
  groups:
    - backups.cozystack.io
  backupClass: true
  jobBackupStrategy: true
monitoring:
  prometheusRule:
    enabled: true
    labels:
      team: given-rules
  dashboard:
    enabled: true
    labels:
      team: given-dashboard
  kubeStateMetrics:
    enabled: true
    namespace: given-monitoring
    serviceAccount: given-metrics
workloadNamespaces:
  - given-workloads
health:
  enabled: true
  podLogs: true
backups:
  bucket: azureblob:given-container
  storageImage: registry.example/given-rclone
  parameters:
    encryptionSecret: given-passphrase
  pods:
    priorityClassName: given-backup-priority
    workStorageClass: given-work-class
  applications:
    - apiGroup: given.example
      kind: Forgiven
      resource: forgivens
  classes:
    given-class:
      type: command
      image: registry.example/given-image
      parameters:
        dump: given-dump
        restore: given-restore
        test: given-test
      pods:
        resources:
          limits:
            memory: 3Gi
        serviceAccountName: given-backup-account
        nodeSelector:
          pool: given-pool
        tolerations:
          - key: given-taint
            operator: Exists
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: given-zone
        imagePullSecrets:
          - name: given-secret
        securityContext:
          seLinuxOptions:
            type: given-type
        labels:
          team: given-label
        annotations:
          team: given-annotation
        env:
          - name: TEAM
            value: given-env
        caBundle:
          configMap: given-ca
          key: given-key
        workVolume:
          persistentVolumeClaim:
            claimName: given-work
        activeDeadlineSeconds: 777
    given-mysql:
      type: mysql
      image: registry.example/given-mysql
    given-files:
      type: files
      image: registry.example/given-node
    given-follower:
      enabled: true
      type: postgres
      image: registry.example/given-postgres:{version}
      defaultVersion: 16
    redis-7:
      enabled: false
    mongodb:
      image: given-mongo:{version}
    given-offsite:
      type: postgres
      image: registry.example/given-postgres:17
      parameters:
        bucket: s3-offsite:given-second-bucket
tenants:
  enabled: true
notifications:
  alertAfter: 7m
  summary: 0 8 * * 1
  excludeNamespaces:
    - given-pr-*
global:
  imageRegistry: given-mirror.example/hub
deadlines:
  podSeconds: 170
  jobSeconds: 270
  startingSeconds: 370
caBundle:
  configMap: given-ca
  key: given-ca.crt
