# yaml-language-server: $schema=../../config.schema.json
namespaces: [team-a]
etcdDefragPolicy: manage
snapshotSchedule: manage
backupPlan: manage
jobDriver: observe
managedJobs: off
cronJob: observe
lease: team-a/minutehand
defaults:
  timeZone: Etc/UTC
  grace: 90s
budgets:
  maxCreates: 50
  maxDeletes: 100
  cleanupTime: 40s
retries:
  budget: 20s
  timeout: 10s
