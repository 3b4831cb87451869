about: "A run of nine hours holds the slot; Replace would end it."
now: 2026-06-10T12:00:00Z
args: ["--fail-on", "fires-now,cancels,prunes,invalid,never-fires", "--config", "config.yaml"]
base: |
  apiVersion: batch/v1
  kind: CronJob
  metadata: { name: nightly, namespace: harbor }
  spec:
    schedule: "0 * * * *"
    concurrencyPolicy: Forbid
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: main, image: "busybox:1.37" }]

head: |
  apiVersion: batch/v1
  kind: CronJob
  metadata: { name: nightly, namespace: harbor }
  spec:
    schedule: "0 * * * *"
    concurrencyPolicy: Replace
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: main, image: "busybox:1.37" }]

state: |
  apiVersion: batch/v1
  kind: CronJob
  metadata: { name: nightly, namespace: harbor, uid: uid-nightly }
  spec:
    schedule: "0 * * * *"
    concurrencyPolicy: Forbid
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: main, image: "busybox:1.37" }]
  status: { lastScheduleTime: "2026-06-10T03:00:00Z" }
  ---
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: nightly-29684340
    namespace: harbor
    uid: uid-nightly-29684340
    annotations: { batch.kubernetes.io/cronjob-scheduled-timestamp: "2026-06-10T03:00:00Z" }
    ownerReferences: [{ apiVersion: batch/v1, kind: CronJob, name: nightly, uid: uid-nightly, controller: true }]
  status: { active: 1, startTime: "2026-06-10T03:00:01Z" }
code: 3
stderr: |
  guard fires-now: CronJob harbor/nightly
  guard cancels: CronJob harbor/nightly
  To accept this, use --acknowledge GUARD[=NAMESPACE/NAME] or the minutehand.dev/acknowledge annotation.
want: |
  base → head, as of Wed 2026-06-10 12:00 UTC, over 7 d

  On merge: 1 schedule fires now and 1 run is cancelled.
  Schedules: 1 changed.
  Starts: 168 → 168, and 1 on merge.
  Most starts in one minute: 1 at Wed 2026-06-10 13:00 UTC.

  changed  CronJob harbor/nightly  head/all.yaml:1
      fires now slot Wed 2026-06-10 12:00 UTC, due now: it is no longer held; creates Job
                nightly-29684880
      cancels   1 unfinished run: Job nightly-29684340
      released  slot Wed 2026-06-10 12:00 UTC is no longer held
      fixed     Job nightly-29684340 has been unfinished for 8 h 59 min and blocks new runs
      fields    spec.concurrencyPolicy: Forbid → Replace

  guard  fires-now: CronJob harbor/nightly
  guard  cancels: CronJob harbor/nightly
