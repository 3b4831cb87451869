# yaml-language-server: $schema=../../config.schema.json
# manage runs a kind unless another controller writes its status; observe only forecasts it; off ignores it.
etcdDefragPolicy: manage
snapshotSchedule: manage
backupPlan: manage
# manage runs BackupJobs and RestoreJobs as Jobs. It also needs the roles minutehand-job-driver and
# minutehand-applications.
jobDriver: observe
# manage runs Jobs with spec.managedBy: minutehand.dev/job and needs the role minutehand-managed-jobs.
# Unless this is off, every tick lists all Jobs, because the API cannot select by managedBy.
managedJobs: off
# kube-controller-manager runs CronJobs. Use manage only if its CronJob controller is disabled. That also
# needs the role minutehand-cron-jobs.
cronJob: observe
# This Lease prevents concurrent ticks and records the last one. Its RBAC is in examples/cluster/lease.
lease: minutehand/minutehand
defaults:
  timeZone: Etc/UTC
  grace: 90s
budgets:
  maxCreates: 200
  maxDeletes: 500
  # Leaves time to finish before the pod's deadline of 50s.
  cleanupTime: 40s
retries:
  budget: 20s
  timeout: 10s
