# Sets the chart's values. Strings contain "given", so that they can be found in the output.
image: { repository: registry.example/given, tag: given-tag, digest: "", pullPolicy: Always }
imagePullSecrets: [{ name: given-secret }]
config:
  etcdDefragPolicy: observe
  snapshotSchedule: "off"
  backupPlan: manage
  cronJob: observe
  jobDriver: manage
  managedJobs: manage
  namespaces: [given-namespace]
  plan:
    {
      retention: latest=3,
      concurrencyPolicy: Forbid,
      successfulHistoryLimit: 1,
      failedHistoryLimit: 1,
      restoreHistoryLimit: 1,
    }
  budgets: { maxCreates: 7, maxDeletes: 8 }
handover: [cronJob]
shards: 3
suspend: true
extraArgs: [--selector=given]
env: [{ name: TEAM, value: given-env }]
resources: { requests: { cpu: 70m, memory: 100Mi }, limits: { memory: 1Gi } }
podLabels: { team: given-label }
podAnnotations: { team: given-annotation }
nodeSelector: { pool: given-pool }
tolerations: [{ key: given-taint, operator: Exists }]
affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: given-zone }] } }
priorityClassName: given-priority
serviceAccount: { create: true, name: given-account, annotations: { role: given-role } }
rbac: { create: true }
admissionPolicies: { account: true, objects: true }
crds: { install: true, groups: [backups.cozystack.io] }
monitoring:
  prometheusRule: { enabled: true, labels: { team: given-rules } }
  dashboard: { enabled: true, labels: { team: given-dashboard } }
  kubeStateMetrics: { enabled: true, namespace: given-monitoring, serviceAccount: given-metrics }
