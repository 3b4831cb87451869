now: 2026-11-29T03:10:20Z
files:
  config.yaml: |
    cronJob: manage
    snapshotPolicy: {retention: manage}
  manifests/recipe.yaml: |
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Repository
    metadata:
      name: nas
      namespace: shop
    spec:
      scheduleDefaults:
        timezone: Europe/Berlin
        jitter: 30m
      backend:
        filesystem:
          path: /backups
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: SnapshotPolicy
    metadata:
      name: orders-db
      namespace: shop
    spec:
      repository:
        kind: Repository
        name: nas
      sources:
        - pvc:
            name: orders-db
      defaultDeletionPolicy: Delete
      retention:
        keepDaily: 3
        keepWeekly: 2
  base/recipe.yaml: |
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Repository
    metadata:
      name: nas
      namespace: shop
    spec:
      scheduleDefaults:
        timezone: Europe/Berlin
        jitter: 30m
      backend:
        filesystem:
          path: /backups
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: SnapshotPolicy
    metadata:
      name: orders-db
      namespace: shop
    spec:
      repository:
        kind: Repository
        name: nas
      sources:
        - pvc:
            name: orders-db
      defaultDeletionPolicy: Delete
      retention:
        keepDaily: 3
        keepWeekly: 2
  manifests/schedule.yaml: |
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: SnapshotSchedule
    metadata:
      name: nightly
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
      generation: 2
      creationTimestamp: "2026-10-05T14:20:31Z"
    spec:
      policyRef:
        name: orders-db
      schedule:
        cron: "H 3 * * *"
        concurrencyPolicy: Forbid
        startingDeadlineSeconds: 7200
      failedJobsHistoryLimit: 2
    status:
      observedGeneration: 2
      lastSchedule:
        at: "2026-11-28T02:20:01Z"
        snapshotRef:
          name: nightly-20261128022001
      nextSchedule:
        at: "2026-11-29T02:27:46Z"
        cron: "H 3 * * *"
        timezone: Europe/Berlin
        jitter: 30m
      lastSuccessfulSchedule:
        at: "2026-11-26T02:15:47Z"
        snapshotRef:
          name: nightly-20261126021547
      lastFailedSchedule:
        at: "2026-11-27T02:27:50Z"
      consecutiveFailures: 1
      conditions:
        - {
            type: Ready,
            status: "True",
            reason: Scheduled,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: the next slot is computed,
          }
        - {
            type: Reconciling,
            status: "False",
            reason: Scheduled,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: the next slot is computed,
          }
        - {
            type: Stalled,
            status: "False",
            reason: Scheduled,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: the next slot is computed,
          }
        - {
            type: TimezoneDefaultAmbiguous,
            status: "False",
            reason: TimezoneResolved,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: the time zone is not ambiguous,
          }
        - {
            type: ScheduleRunnable,
            status: "True",
            reason: Runnable,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: no run at an unknown phase is in the way,
          }
        - {
            type: ReplacementHeld,
            status: "False",
            reason: ReplacementNotHeld,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: no replacement waits,
          }
        - {
            type: HeldByOtherRun,
            status: "False",
            reason: NoOtherRunActive,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: no run that this schedule did not start is in the way,
          }
        - {
            type: FanoutCapped,
            status: "False",
            reason: FanoutWithinCap,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: every policy is within the cap,
          }
  base/schedule.yaml: |
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: SnapshotSchedule
    metadata:
      name: nightly
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
      generation: 2
      creationTimestamp: "2026-10-05T14:20:31Z"
    spec:
      policyRef:
        name: orders-db
      schedule:
        cron: "5 5 * * *"
        concurrencyPolicy: Forbid
        startingDeadlineSeconds: 7200
      failedJobsHistoryLimit: 2
    status:
      observedGeneration: 2
      lastSchedule:
        at: "2026-11-28T02:20:01Z"
        snapshotRef:
          name: nightly-20261128022001
      nextSchedule:
        at: "2026-11-29T02:27:46Z"
        cron: "H 3 * * *"
        timezone: Europe/Berlin
        jitter: 30m
      lastSuccessfulSchedule:
        at: "2026-11-26T02:15:47Z"
        snapshotRef:
          name: nightly-20261126021547
      lastFailedSchedule:
        at: "2026-11-27T02:27:50Z"
      consecutiveFailures: 1
      conditions:
        - {
            type: Ready,
            status: "True",
            reason: Scheduled,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: the next slot is computed,
          }
        - {
            type: Reconciling,
            status: "False",
            reason: Scheduled,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: the next slot is computed,
          }
        - {
            type: Stalled,
            status: "False",
            reason: Scheduled,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: the next slot is computed,
          }
        - {
            type: TimezoneDefaultAmbiguous,
            status: "False",
            reason: TimezoneResolved,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: the time zone is not ambiguous,
          }
        - {
            type: ScheduleRunnable,
            status: "True",
            reason: Runnable,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: no run at an unknown phase is in the way,
          }
        - {
            type: ReplacementHeld,
            status: "False",
            reason: ReplacementNotHeld,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: no replacement waits,
          }
        - {
            type: HeldByOtherRun,
            status: "False",
            reason: NoOtherRunActive,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: no run that this schedule did not start is in the way,
          }
        - {
            type: FanoutCapped,
            status: "False",
            reason: FanoutWithinCap,
            observedGeneration: 2,
            lastTransitionTime: "2026-10-05T14:20:45Z",
            message: every policy is within the cap,
          }
  manifests/snapshots.yaml: |
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261120022947
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e01
      creationTimestamp: "2026-11-20T02:30:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-20T02:29:47Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Failed
      origin: scheduled
      timing:
        startTime: "2026-11-20T02:30:11Z"
        endTime: "2026-11-20T02:34:40Z"
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261121022737
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02
      creationTimestamp: "2026-11-21T02:28:06Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-21T02:27:37Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-21T02:28:12Z"
        endTime: "2026-11-21T02:33:51Z"
      snapshot:
        kopiaSnapshotID: k3a91c0
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: before-upgrade
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e03
      creationTimestamp: "2026-11-21T16:04:10Z"
      labels:
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: manual
    spec:
      policyRef:
        name: orders-db
      pin: true
    status:
      phase: Succeeded
      origin: manual
      timing:
        startTime: "2026-11-21T16:04:15Z"
        endTime: "2026-11-21T16:09:33Z"
      snapshot:
        kopiaSnapshotID: k3b02d7
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261122023632
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e04
      creationTimestamp: "2026-11-22T02:37:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-22T02:36:32Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-22T02:37:10Z"
        endTime: "2026-11-22T02:42:58Z"
      snapshot:
        kopiaSnapshotID: k3b7e11
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261123023523
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e05
      creationTimestamp: "2026-11-23T02:36:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-23T02:35:23Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-23T02:36:12Z"
        endTime: "2026-11-23T02:41:40Z"
      snapshot:
        kopiaSnapshotID: k3c4f08
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261124023305
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e06
      creationTimestamp: "2026-11-24T02:33:06Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-24T02:33:05Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-24T02:33:12Z"
        endTime: "2026-11-24T02:38:44Z"
      snapshot:
        kopiaSnapshotID: k3d19a5
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261125023529
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e07
      creationTimestamp: "2026-11-25T02:36:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-25T02:35:29Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-25T02:36:11Z"
        endTime: "2026-11-25T02:41:52Z"
      snapshot:
        kopiaSnapshotID: k3e60b2
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261126021547
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e08
      creationTimestamp: "2026-11-26T02:16:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-26T02:15:47Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-26T02:16:11Z"
        endTime: "2026-11-26T02:21:30Z"
      snapshot:
        kopiaSnapshotID: k3f33c9
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261127022750
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e09
      creationTimestamp: "2026-11-27T02:28:06Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-27T02:27:50Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Failed
      origin: scheduled
      timing:
        startTime: "2026-11-27T02:28:13Z"
        endTime: "2026-11-27T02:31:02Z"
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261128022001
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e10
      creationTimestamp: "2026-11-28T02:20:06Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-28T02:20:01Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Failed
      origin: scheduled
      timing:
        startTime: "2026-11-28T02:20:12Z"
        endTime: "2026-11-29T03:10:02Z"
  base/snapshots.yaml: |
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261120022947
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e01
      creationTimestamp: "2026-11-20T02:30:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: "5 5 * * *"
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-20T02:29:47Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Failed
      origin: scheduled
      timing:
        startTime: "2026-11-20T02:30:11Z"
        endTime: "2026-11-20T02:34:40Z"
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261121022737
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02
      creationTimestamp: "2026-11-21T02:28:06Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-21T02:27:37Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-21T02:28:12Z"
        endTime: "2026-11-21T02:33:51Z"
      snapshot:
        kopiaSnapshotID: k3a91c0
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: before-upgrade
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e03
      creationTimestamp: "2026-11-21T16:04:10Z"
      labels:
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: manual
    spec:
      policyRef:
        name: orders-db
      pin: true
    status:
      phase: Succeeded
      origin: manual
      timing:
        startTime: "2026-11-21T16:04:15Z"
        endTime: "2026-11-21T16:09:33Z"
      snapshot:
        kopiaSnapshotID: k3b02d7
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261122023632
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e04
      creationTimestamp: "2026-11-22T02:37:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-22T02:36:32Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-22T02:37:10Z"
        endTime: "2026-11-22T02:42:58Z"
      snapshot:
        kopiaSnapshotID: k3b7e11
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261123023523
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e05
      creationTimestamp: "2026-11-23T02:36:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-23T02:35:23Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-23T02:36:12Z"
        endTime: "2026-11-23T02:41:40Z"
      snapshot:
        kopiaSnapshotID: k3c4f08
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261124023305
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e06
      creationTimestamp: "2026-11-24T02:33:06Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-24T02:33:05Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-24T02:33:12Z"
        endTime: "2026-11-24T02:38:44Z"
      snapshot:
        kopiaSnapshotID: k3d19a5
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261125023529
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e07
      creationTimestamp: "2026-11-25T02:36:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-25T02:35:29Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-25T02:36:11Z"
        endTime: "2026-11-25T02:41:52Z"
      snapshot:
        kopiaSnapshotID: k3e60b2
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261126021547
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e08
      creationTimestamp: "2026-11-26T02:16:05Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-26T02:15:47Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Succeeded
      origin: scheduled
      timing:
        startTime: "2026-11-26T02:16:11Z"
        endTime: "2026-11-26T02:21:30Z"
      snapshot:
        kopiaSnapshotID: k3f33c9
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261127022750
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e09
      creationTimestamp: "2026-11-27T02:28:06Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-27T02:27:50Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Failed
      origin: scheduled
      timing:
        startTime: "2026-11-27T02:28:13Z"
        endTime: "2026-11-27T02:31:02Z"
    ---
    apiVersion: kopiur.home-operations.com/v1alpha1
    kind: Snapshot
    metadata:
      name: nightly-20261128022001
      namespace: shop
      uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e10
      creationTimestamp: "2026-11-28T02:20:06Z"
      labels:
        app.kubernetes.io/managed-by: kopiur
        kopiur.home-operations.com/config: orders-db
        kopiur.home-operations.com/origin: scheduled
        kopiur.home-operations.com/schedule: nightly
      annotations:
        minutehand.dev/owner-uid: 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01
        minutehand.dev/slot: "2026-11-28T02:20:01Z"
    spec:
      policyRef:
        name: orders-db
      deletionPolicy: Delete
    status:
      phase: Failed
      origin: scheduled
      timing:
        startTime: "2026-11-28T02:20:12Z"
        endTime: "2026-11-29T03:10:02Z"
  plan.json: |
    {
      "counts": {
        "creates": 1,
        "deletes": 3,
        "events": 0,
        "schedules": 1,
        "statuses": 1,
        "unchanged": 0,
        "verdicts": {
          "fired": 1
        }
      },
      "diagnostics": [],
      "formatVersion": 1,
      "graceSeconds": 90,
      "now": "2026-11-29T03:10:20Z",
      "retention": [
        {
          "apiVersion": "kopiur.home-operations.com/v1alpha1",
          "changes": [
            {
              "marks": {
                "kopiur.home-operations.com/pruned-by": "retention"
              },
              "object": {
                "apiVersion": "kopiur.home-operations.com/v1alpha1",
                "kind": "Snapshot",
                "name": "nightly-20261121022737",
                "namespace": "shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
              },
              "reason": "Retention",
              "slot": "2026-11-21T02:27:37Z",
              "verb": "delete"
            },
            {
              "marks": {
                "kopiur.home-operations.com/pruned-by": "retention"
              },
              "object": {
                "apiVersion": "kopiur.home-operations.com/v1alpha1",
                "kind": "Snapshot",
                "name": "nightly-20261123023523",
                "namespace": "shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e05"
              },
              "reason": "Retention",
              "slot": "2026-11-23T02:35:23Z",
              "verb": "delete"
            }
          ],
          "kind": "SnapshotPolicy",
          "name": "orders-db",
          "namespace": "shop",
          "resourceVersion": "0",
          "uid": "2e2ad9af-19b9-5352-ba1b-69bd8171f44e"
        }
      ],
      "schedules": [
        {
          "apiVersion": "kopiur.home-operations.com/v1alpha1",
          "changes": [
            {
              "body": {
                "apiVersion": "kopiur.home-operations.com/v1alpha1",
                "kind": "Snapshot",
                "metadata": {
                  "annotations": {
                    "minutehand.dev/owner-uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01",
                    "minutehand.dev/slot": "2026-11-29T02:27:46Z"
                  },
                  "labels": {
                    "app.kubernetes.io/managed-by": "kopiur",
                    "kopiur.home-operations.com/config": "orders-db",
                    "kopiur.home-operations.com/origin": "scheduled",
                    "kopiur.home-operations.com/schedule": "nightly"
                  },
                  "name": "nightly-20261129022746",
                  "namespace": "shop"
                },
                "spec": {
                  "deletionPolicy": "Delete",
                  "policyRef": {
                    "name": "orders-db"
                  }
                }
              },
              "object": {
                "apiVersion": "kopiur.home-operations.com/v1alpha1",
                "kind": "Snapshot",
                "name": "nightly-20261129022746",
                "namespace": "shop"
              },
              "reason": "SlotDue",
              "slot": "2026-11-29T02:27:46Z",
              "verb": "create"
            },
            {
              "diff": [
                {
                  "after": 2,
                  "before": 1,
                  "path": "/status/consecutiveFailures"
                },
                {
                  "after": "2026-11-28T02:20:01Z",
                  "before": "2026-11-27T02:27:50Z",
                  "path": "/status/lastFailedSchedule/at"
                },
                {
                  "after": "2026-11-29T02:27:46Z",
                  "before": "2026-11-28T02:20:01Z",
                  "path": "/status/lastSchedule/at"
                },
                {
                  "after": "nightly-20261129022746",
                  "before": "nightly-20261128022001",
                  "path": "/status/lastSchedule/snapshotRef/name"
                },
                {
                  "after": "2026-11-30T02:43:50Z",
                  "before": "2026-11-29T02:27:46Z",
                  "path": "/status/nextSchedule/at"
                }
              ],
              "fields": {
                "conditions": [
                  {
                    "lastTransitionTime": "2026-10-05T14:20:45Z",
                    "message": "the next slot is computed",
                    "observedGeneration": 2,
                    "reason": "Scheduled",
                    "status": "True",
                    "type": "Ready"
                  },
                  {
                    "lastTransitionTime": "2026-10-05T14:20:45Z",
                    "message": "the next slot is computed",
                    "observedGeneration": 2,
                    "reason": "Scheduled",
                    "status": "False",
                    "type": "Reconciling"
                  },
                  {
                    "lastTransitionTime": "2026-10-05T14:20:45Z",
                    "message": "the next slot is computed",
                    "observedGeneration": 2,
                    "reason": "Scheduled",
                    "status": "False",
                    "type": "Stalled"
                  },
                  {
                    "lastTransitionTime": "2026-10-05T14:20:45Z",
                    "message": "the time zone is not ambiguous",
                    "observedGeneration": 2,
                    "reason": "TimezoneResolved",
                    "status": "False",
                    "type": "TimezoneDefaultAmbiguous"
                  },
                  {
                    "lastTransitionTime": "2026-10-05T14:20:45Z",
                    "message": "no run at an unknown phase is in the way",
                    "observedGeneration": 2,
                    "reason": "Runnable",
                    "status": "True",
                    "type": "ScheduleRunnable"
                  },
                  {
                    "lastTransitionTime": "2026-10-05T14:20:45Z",
                    "message": "no replacement waits",
                    "observedGeneration": 2,
                    "reason": "ReplacementNotHeld",
                    "status": "False",
                    "type": "ReplacementHeld"
                  },
                  {
                    "lastTransitionTime": "2026-10-05T14:20:45Z",
                    "message": "no run that this schedule did not start is in the way",
                    "observedGeneration": 2,
                    "reason": "NoOtherRunActive",
                    "status": "False",
                    "type": "HeldByOtherRun"
                  },
                  {
                    "lastTransitionTime": "2026-10-05T14:20:45Z",
                    "message": "every policy is within the cap",
                    "observedGeneration": 2,
                    "reason": "FanoutWithinCap",
                    "status": "False",
                    "type": "FanoutCapped"
                  }
                ],
                "consecutiveFailures": 2,
                "lastFailedSchedule": {
                  "at": "2026-11-28T02:20:01Z"
                },
                "lastSchedule": {
                  "at": "2026-11-29T02:27:46Z",
                  "snapshotRef": {
                    "name": "nightly-20261129022746"
                  }
                },
                "lastSuccessfulSchedule": {
                  "at": "2026-11-26T02:15:47Z",
                  "snapshotRef": {
                    "name": "nightly-20261126021547"
                  }
                },
                "nextSchedule": {
                  "at": "2026-11-30T02:43:50Z",
                  "cron": "H 3 * * *",
                  "jitter": "30m",
                  "timezone": "Europe/Berlin"
                },
                "observedGeneration": 2
              },
              "object": {
                "apiVersion": "kopiur.home-operations.com/v1alpha1",
                "kind": "SnapshotSchedule",
                "name": "nightly",
                "namespace": "shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "marks": {
                "kopiur.home-operations.com/pruned-by": "failed-history"
              },
              "object": {
                "apiVersion": "kopiur.home-operations.com/v1alpha1",
                "kind": "Snapshot",
                "name": "nightly-20261120022947",
                "namespace": "shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e01"
              },
              "reason": "HistoryLimit",
              "slot": "2026-11-20T02:29:47Z",
              "verb": "delete"
            }
          ],
          "kind": "SnapshotSchedule",
          "name": "nightly",
          "namespace": "shop",
          "resourceVersion": "0",
          "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01",
          "verdict": {
            "code": "fired",
            "lateSeconds": 2554,
            "next": "2026-11-30T02:43:50Z",
            "runs": [
              "nightly-20261129022746"
            ],
            "slot": "2026-11-29T02:27:46Z"
          }
        }
      ]
    }
  capture.yaml: |
    config:
      cronJob: manage
      snapshotPolicy:
        retention: manage
    failedReads: false
    findings:
      input: []
      store: []
    formatVersion: 1
    found: []
    kind: MinutehandCapture
    labelled:
      - group: ""
        kind: Pod
        labels:
          minutehand.dev/managed-job: "true"
        namespace: ""
        objects: []
        state: read
    lists:
      - group: ""
        kind: PersistentVolumeClaim
        objects: []
        state: read
      - group: backups.cozystack.io
        kind: Backup
        objects: []
        state: read
      - group: backups.cozystack.io
        kind: BackupClass
        objects: []
        state: read
      - group: backups.cozystack.io
        kind: BackupJob
        objects: []
        state: read
      - group: backups.cozystack.io
        kind: Plan
        objects: []
        state: read
      - group: backups.cozystack.io
        kind: RestoreJob
        objects: []
        state: read
      - group: batch
        kind: CronJob
        objects: []
        state: read
      - group: batch
        kind: Job
        objects: []
        state: read
      - group: etcd-operator.cozystack.io
        kind: EtcdDefrag
        objects: []
        state: read
      - group: etcd-operator.cozystack.io
        kind: EtcdDefragPolicy
        objects: []
        state: read
      - group: events.k8s.io
        kind: Event
        objects: []
        state: read
      - group: jobdriver.backups.cozystack.io
        kind: JobBackupStrategy
        objects: []
        state: read
      - group: kopiur.home-operations.com
        kind: ClusterRepository
        objects: []
        state: read
      - group: kopiur.home-operations.com
        kind: Repository
        objects:
          - assumedCreation: true
            object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Repository
              metadata:
                creationTimestamp: "2026-11-29T03:10:20Z"
                generation: 1
                name: nas
                namespace: shop
                resourceVersion: "0"
                uid: "2a344d3a-5341-5991-b7b3-606b2ee6bc80"
              spec:
                backend:
                  filesystem:
                    path: /backups
                scheduleDefaults:
                  jitter: "30m"
                  timezone: Europe/Berlin
            places:
              document: 1
              fields:
                "": "1:1"
                /apiVersion: "1:1 | 1:13"
                /kind: "2:1 | 2:7"
                /metadata: "3:1 | 4:3"
                /metadata/creationTimestamp: "3:1"
                /metadata/generation: "3:1"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "5:3 | 5:14"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "3:1"
                /spec: "6:1 | 7:3"
                /spec/backend: "10:3 | 11:5"
                /spec/backend/filesystem: "11:5 | 12:7"
                /spec/backend/filesystem/path: "12:7 | 12:13"
                /spec/scheduleDefaults: "7:3 | 8:5"
                /spec/scheduleDefaults/jitter: "9:5 | 9:13"
                /spec/scheduleDefaults/timezone: "8:5 | 8:15"
              file: manifests/recipe.yaml
            provisional: true
        state: read
      - group: kopiur.home-operations.com
        kind: Snapshot
        objects:
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                creationTimestamp: "2026-11-21T16:04:10Z"
                generation: 1
                labels:
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: manual
                name: before-upgrade
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e03"
              spec:
                pin: true
                policyRef:
                  name: orders-db
              status:
                origin: manual
                phase: Succeeded
                snapshot:
                  kopiaSnapshotID: k3b02d7
                timing:
                  endTime: "2026-11-21T16:09:33Z"
                  startTime: "2026-11-21T16:04:15Z"
            places:
              document: 3
              fields:
                "": "55:1"
                /apiVersion: "55:1 | 55:13"
                /kind: "56:1 | 56:7"
                /metadata: "57:1 | 58:3"
                /metadata/creationTimestamp: "61:3 | 61:22"
                /metadata/generation: "57:1"
                /metadata/labels: "62:3 | 63:5"
                "/metadata/labels/kopiur.home-operations.com~1config": "63:5 | 63:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "64:5 | 64:40"
                /metadata/name: "58:3 | 58:9"
                /metadata/namespace: "59:3 | 59:14"
                /metadata/resourceVersion: "57:1"
                /metadata/uid: "60:3 | 60:8"
                /spec: "65:1 | 66:3"
                /spec/pin: "68:3 | 68:8"
                /spec/policyRef: "66:3 | 67:5"
                /spec/policyRef/name: "67:5 | 67:11"
                /status: "69:1 | 70:3"
                /status/origin: "71:3 | 71:11"
                /status/phase: "70:3 | 70:10"
                /status/snapshot: "75:3 | 76:5"
                /status/snapshot/kopiaSnapshotID: "76:5 | 76:22"
                /status/timing: "72:3 | 73:5"
                /status/timing/endTime: "74:5 | 74:14"
                /status/timing/startTime: "73:5 | 73:16"
              file: manifests/snapshots.yaml
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
                  minutehand.dev/slot: "2026-11-20T02:29:47Z"
                creationTimestamp: "2026-11-20T02:30:05Z"
                generation: 1
                labels:
                  app.kubernetes.io/managed-by: kopiur
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: scheduled
                  kopiur.home-operations.com/schedule: nightly
                name: nightly-20261120022947
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e01"
              spec:
                deletionPolicy: Delete
                policyRef:
                  name: orders-db
              status:
                origin: scheduled
                phase: Failed
                timing:
                  endTime: "2026-11-20T02:34:40Z"
                  startTime: "2026-11-20T02:30:11Z"
            places:
              document: 1
              fields:
                "": "1:1"
                /apiVersion: "1:1 | 1:13"
                /kind: "2:1 | 2:7"
                /metadata: "3:1 | 4:3"
                /metadata/annotations: "13:3 | 14:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "14:5 | 14:31"
                "/metadata/annotations/minutehand.dev~1slot": "15:5 | 15:26"
                /metadata/creationTimestamp: "7:3 | 7:22"
                /metadata/generation: "3:1"
                /metadata/labels: "8:3 | 9:5"
                "/metadata/labels/app.kubernetes.io~1managed-by": "9:5 | 9:35"
                "/metadata/labels/kopiur.home-operations.com~1config": "10:5 | 10:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "11:5 | 11:40"
                "/metadata/labels/kopiur.home-operations.com~1schedule": "12:5 | 12:42"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "5:3 | 5:14"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "6:3 | 6:8"
                /spec: "16:1 | 17:3"
                /spec/deletionPolicy: "19:3 | 19:19"
                /spec/policyRef: "17:3 | 18:5"
                /spec/policyRef/name: "18:5 | 18:11"
                /status: "20:1 | 21:3"
                /status/origin: "22:3 | 22:11"
                /status/phase: "21:3 | 21:10"
                /status/timing: "23:3 | 24:5"
                /status/timing/endTime: "25:5 | 25:14"
                /status/timing/startTime: "24:5 | 24:16"
              file: manifests/snapshots.yaml
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
                  minutehand.dev/slot: "2026-11-21T02:27:37Z"
                creationTimestamp: "2026-11-21T02:28:06Z"
                generation: 1
                labels:
                  app.kubernetes.io/managed-by: kopiur
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: scheduled
                  kopiur.home-operations.com/schedule: nightly
                name: nightly-20261121022737
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
              spec:
                deletionPolicy: Delete
                policyRef:
                  name: orders-db
              status:
                origin: scheduled
                phase: Succeeded
                snapshot:
                  kopiaSnapshotID: k3a91c0
                timing:
                  endTime: "2026-11-21T02:33:51Z"
                  startTime: "2026-11-21T02:28:12Z"
            places:
              document: 2
              fields:
                "": "27:1"
                /apiVersion: "27:1 | 27:13"
                /kind: "28:1 | 28:7"
                /metadata: "29:1 | 30:3"
                /metadata/annotations: "39:3 | 40:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "40:5 | 40:31"
                "/metadata/annotations/minutehand.dev~1slot": "41:5 | 41:26"
                /metadata/creationTimestamp: "33:3 | 33:22"
                /metadata/generation: "29:1"
                /metadata/labels: "34:3 | 35:5"
                "/metadata/labels/app.kubernetes.io~1managed-by": "35:5 | 35:35"
                "/metadata/labels/kopiur.home-operations.com~1config": "36:5 | 36:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "37:5 | 37:40"
                "/metadata/labels/kopiur.home-operations.com~1schedule": "38:5 | 38:42"
                /metadata/name: "30:3 | 30:9"
                /metadata/namespace: "31:3 | 31:14"
                /metadata/resourceVersion: "29:1"
                /metadata/uid: "32:3 | 32:8"
                /spec: "42:1 | 43:3"
                /spec/deletionPolicy: "45:3 | 45:19"
                /spec/policyRef: "43:3 | 44:5"
                /spec/policyRef/name: "44:5 | 44:11"
                /status: "46:1 | 47:3"
                /status/origin: "48:3 | 48:11"
                /status/phase: "47:3 | 47:10"
                /status/snapshot: "52:3 | 53:5"
                /status/snapshot/kopiaSnapshotID: "53:5 | 53:22"
                /status/timing: "49:3 | 50:5"
                /status/timing/endTime: "51:5 | 51:14"
                /status/timing/startTime: "50:5 | 50:16"
              file: manifests/snapshots.yaml
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
                  minutehand.dev/slot: "2026-11-22T02:36:32Z"
                creationTimestamp: "2026-11-22T02:37:05Z"
                generation: 1
                labels:
                  app.kubernetes.io/managed-by: kopiur
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: scheduled
                  kopiur.home-operations.com/schedule: nightly
                name: nightly-20261122023632
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e04"
              spec:
                deletionPolicy: Delete
                policyRef:
                  name: orders-db
              status:
                origin: scheduled
                phase: Succeeded
                snapshot:
                  kopiaSnapshotID: k3b7e11
                timing:
                  endTime: "2026-11-22T02:42:58Z"
                  startTime: "2026-11-22T02:37:10Z"
            places:
              document: 4
              fields:
                "": "78:1"
                /apiVersion: "78:1 | 78:13"
                /kind: "79:1 | 79:7"
                /metadata: "80:1 | 81:3"
                /metadata/annotations: "90:3 | 91:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "91:5 | 91:31"
                "/metadata/annotations/minutehand.dev~1slot": "92:5 | 92:26"
                /metadata/creationTimestamp: "84:3 | 84:22"
                /metadata/generation: "80:1"
                /metadata/labels: "85:3 | 86:5"
                "/metadata/labels/app.kubernetes.io~1managed-by": "86:5 | 86:35"
                "/metadata/labels/kopiur.home-operations.com~1config": "87:5 | 87:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "88:5 | 88:40"
                "/metadata/labels/kopiur.home-operations.com~1schedule": "89:5 | 89:42"
                /metadata/name: "81:3 | 81:9"
                /metadata/namespace: "82:3 | 82:14"
                /metadata/resourceVersion: "80:1"
                /metadata/uid: "83:3 | 83:8"
                /spec: "93:1 | 94:3"
                /spec/deletionPolicy: "96:3 | 96:19"
                /spec/policyRef: "94:3 | 95:5"
                /spec/policyRef/name: "95:5 | 95:11"
                /status: "97:1 | 98:3"
                /status/origin: "99:3 | 99:11"
                /status/phase: "98:3 | 98:10"
                /status/snapshot: "103:3 | 104:5"
                /status/snapshot/kopiaSnapshotID: "104:5 | 104:22"
                /status/timing: "100:3 | 101:5"
                /status/timing/endTime: "102:5 | 102:14"
                /status/timing/startTime: "101:5 | 101:16"
              file: manifests/snapshots.yaml
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
                  minutehand.dev/slot: "2026-11-23T02:35:23Z"
                creationTimestamp: "2026-11-23T02:36:05Z"
                generation: 1
                labels:
                  app.kubernetes.io/managed-by: kopiur
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: scheduled
                  kopiur.home-operations.com/schedule: nightly
                name: nightly-20261123023523
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e05"
              spec:
                deletionPolicy: Delete
                policyRef:
                  name: orders-db
              status:
                origin: scheduled
                phase: Succeeded
                snapshot:
                  kopiaSnapshotID: k3c4f08
                timing:
                  endTime: "2026-11-23T02:41:40Z"
                  startTime: "2026-11-23T02:36:12Z"
            places:
              document: 5
              fields:
                "": "106:1"
                /apiVersion: "106:1 | 106:13"
                /kind: "107:1 | 107:7"
                /metadata: "108:1 | 109:3"
                /metadata/annotations: "118:3 | 119:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "119:5 | 119:31"
                "/metadata/annotations/minutehand.dev~1slot": "120:5 | 120:26"
                /metadata/creationTimestamp: "112:3 | 112:22"
                /metadata/generation: "108:1"
                /metadata/labels: "113:3 | 114:5"
                "/metadata/labels/app.kubernetes.io~1managed-by": "114:5 | 114:35"
                "/metadata/labels/kopiur.home-operations.com~1config": "115:5 | 115:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "116:5 | 116:40"
                "/metadata/labels/kopiur.home-operations.com~1schedule": "117:5 | 117:42"
                /metadata/name: "109:3 | 109:9"
                /metadata/namespace: "110:3 | 110:14"
                /metadata/resourceVersion: "108:1"
                /metadata/uid: "111:3 | 111:8"
                /spec: "121:1 | 122:3"
                /spec/deletionPolicy: "124:3 | 124:19"
                /spec/policyRef: "122:3 | 123:5"
                /spec/policyRef/name: "123:5 | 123:11"
                /status: "125:1 | 126:3"
                /status/origin: "127:3 | 127:11"
                /status/phase: "126:3 | 126:10"
                /status/snapshot: "131:3 | 132:5"
                /status/snapshot/kopiaSnapshotID: "132:5 | 132:22"
                /status/timing: "128:3 | 129:5"
                /status/timing/endTime: "130:5 | 130:14"
                /status/timing/startTime: "129:5 | 129:16"
              file: manifests/snapshots.yaml
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
                  minutehand.dev/slot: "2026-11-24T02:33:05Z"
                creationTimestamp: "2026-11-24T02:33:06Z"
                generation: 1
                labels:
                  app.kubernetes.io/managed-by: kopiur
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: scheduled
                  kopiur.home-operations.com/schedule: nightly
                name: nightly-20261124023305
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e06"
              spec:
                deletionPolicy: Delete
                policyRef:
                  name: orders-db
              status:
                origin: scheduled
                phase: Succeeded
                snapshot:
                  kopiaSnapshotID: k3d19a5
                timing:
                  endTime: "2026-11-24T02:38:44Z"
                  startTime: "2026-11-24T02:33:12Z"
            places:
              document: 6
              fields:
                "": "134:1"
                /apiVersion: "134:1 | 134:13"
                /kind: "135:1 | 135:7"
                /metadata: "136:1 | 137:3"
                /metadata/annotations: "146:3 | 147:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "147:5 | 147:31"
                "/metadata/annotations/minutehand.dev~1slot": "148:5 | 148:26"
                /metadata/creationTimestamp: "140:3 | 140:22"
                /metadata/generation: "136:1"
                /metadata/labels: "141:3 | 142:5"
                "/metadata/labels/app.kubernetes.io~1managed-by": "142:5 | 142:35"
                "/metadata/labels/kopiur.home-operations.com~1config": "143:5 | 143:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "144:5 | 144:40"
                "/metadata/labels/kopiur.home-operations.com~1schedule": "145:5 | 145:42"
                /metadata/name: "137:3 | 137:9"
                /metadata/namespace: "138:3 | 138:14"
                /metadata/resourceVersion: "136:1"
                /metadata/uid: "139:3 | 139:8"
                /spec: "149:1 | 150:3"
                /spec/deletionPolicy: "152:3 | 152:19"
                /spec/policyRef: "150:3 | 151:5"
                /spec/policyRef/name: "151:5 | 151:11"
                /status: "153:1 | 154:3"
                /status/origin: "155:3 | 155:11"
                /status/phase: "154:3 | 154:10"
                /status/snapshot: "159:3 | 160:5"
                /status/snapshot/kopiaSnapshotID: "160:5 | 160:22"
                /status/timing: "156:3 | 157:5"
                /status/timing/endTime: "158:5 | 158:14"
                /status/timing/startTime: "157:5 | 157:16"
              file: manifests/snapshots.yaml
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
                  minutehand.dev/slot: "2026-11-25T02:35:29Z"
                creationTimestamp: "2026-11-25T02:36:05Z"
                generation: 1
                labels:
                  app.kubernetes.io/managed-by: kopiur
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: scheduled
                  kopiur.home-operations.com/schedule: nightly
                name: nightly-20261125023529
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e07"
              spec:
                deletionPolicy: Delete
                policyRef:
                  name: orders-db
              status:
                origin: scheduled
                phase: Succeeded
                snapshot:
                  kopiaSnapshotID: k3e60b2
                timing:
                  endTime: "2026-11-25T02:41:52Z"
                  startTime: "2026-11-25T02:36:11Z"
            places:
              document: 7
              fields:
                "": "162:1"
                /apiVersion: "162:1 | 162:13"
                /kind: "163:1 | 163:7"
                /metadata: "164:1 | 165:3"
                /metadata/annotations: "174:3 | 175:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "175:5 | 175:31"
                "/metadata/annotations/minutehand.dev~1slot": "176:5 | 176:26"
                /metadata/creationTimestamp: "168:3 | 168:22"
                /metadata/generation: "164:1"
                /metadata/labels: "169:3 | 170:5"
                "/metadata/labels/app.kubernetes.io~1managed-by": "170:5 | 170:35"
                "/metadata/labels/kopiur.home-operations.com~1config": "171:5 | 171:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "172:5 | 172:40"
                "/metadata/labels/kopiur.home-operations.com~1schedule": "173:5 | 173:42"
                /metadata/name: "165:3 | 165:9"
                /metadata/namespace: "166:3 | 166:14"
                /metadata/resourceVersion: "164:1"
                /metadata/uid: "167:3 | 167:8"
                /spec: "177:1 | 178:3"
                /spec/deletionPolicy: "180:3 | 180:19"
                /spec/policyRef: "178:3 | 179:5"
                /spec/policyRef/name: "179:5 | 179:11"
                /status: "181:1 | 182:3"
                /status/origin: "183:3 | 183:11"
                /status/phase: "182:3 | 182:10"
                /status/snapshot: "187:3 | 188:5"
                /status/snapshot/kopiaSnapshotID: "188:5 | 188:22"
                /status/timing: "184:3 | 185:5"
                /status/timing/endTime: "186:5 | 186:14"
                /status/timing/startTime: "185:5 | 185:16"
              file: manifests/snapshots.yaml
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
                  minutehand.dev/slot: "2026-11-26T02:15:47Z"
                creationTimestamp: "2026-11-26T02:16:05Z"
                generation: 1
                labels:
                  app.kubernetes.io/managed-by: kopiur
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: scheduled
                  kopiur.home-operations.com/schedule: nightly
                name: nightly-20261126021547
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e08"
              spec:
                deletionPolicy: Delete
                policyRef:
                  name: orders-db
              status:
                origin: scheduled
                phase: Succeeded
                snapshot:
                  kopiaSnapshotID: k3f33c9
                timing:
                  endTime: "2026-11-26T02:21:30Z"
                  startTime: "2026-11-26T02:16:11Z"
            places:
              document: 8
              fields:
                "": "190:1"
                /apiVersion: "190:1 | 190:13"
                /kind: "191:1 | 191:7"
                /metadata: "192:1 | 193:3"
                /metadata/annotations: "202:3 | 203:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "203:5 | 203:31"
                "/metadata/annotations/minutehand.dev~1slot": "204:5 | 204:26"
                /metadata/creationTimestamp: "196:3 | 196:22"
                /metadata/generation: "192:1"
                /metadata/labels: "197:3 | 198:5"
                "/metadata/labels/app.kubernetes.io~1managed-by": "198:5 | 198:35"
                "/metadata/labels/kopiur.home-operations.com~1config": "199:5 | 199:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "200:5 | 200:40"
                "/metadata/labels/kopiur.home-operations.com~1schedule": "201:5 | 201:42"
                /metadata/name: "193:3 | 193:9"
                /metadata/namespace: "194:3 | 194:14"
                /metadata/resourceVersion: "192:1"
                /metadata/uid: "195:3 | 195:8"
                /spec: "205:1 | 206:3"
                /spec/deletionPolicy: "208:3 | 208:19"
                /spec/policyRef: "206:3 | 207:5"
                /spec/policyRef/name: "207:5 | 207:11"
                /status: "209:1 | 210:3"
                /status/origin: "211:3 | 211:11"
                /status/phase: "210:3 | 210:10"
                /status/snapshot: "215:3 | 216:5"
                /status/snapshot/kopiaSnapshotID: "216:5 | 216:22"
                /status/timing: "212:3 | 213:5"
                /status/timing/endTime: "214:5 | 214:14"
                /status/timing/startTime: "213:5 | 213:16"
              file: manifests/snapshots.yaml
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
                  minutehand.dev/slot: "2026-11-27T02:27:50Z"
                creationTimestamp: "2026-11-27T02:28:06Z"
                generation: 1
                labels:
                  app.kubernetes.io/managed-by: kopiur
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: scheduled
                  kopiur.home-operations.com/schedule: nightly
                name: nightly-20261127022750
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e09"
              spec:
                deletionPolicy: Delete
                policyRef:
                  name: orders-db
              status:
                origin: scheduled
                phase: Failed
                timing:
                  endTime: "2026-11-27T02:31:02Z"
                  startTime: "2026-11-27T02:28:13Z"
            places:
              document: 9
              fields:
                "": "218:1"
                /apiVersion: "218:1 | 218:13"
                /kind: "219:1 | 219:7"
                /metadata: "220:1 | 221:3"
                /metadata/annotations: "230:3 | 231:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "231:5 | 231:31"
                "/metadata/annotations/minutehand.dev~1slot": "232:5 | 232:26"
                /metadata/creationTimestamp: "224:3 | 224:22"
                /metadata/generation: "220:1"
                /metadata/labels: "225:3 | 226:5"
                "/metadata/labels/app.kubernetes.io~1managed-by": "226:5 | 226:35"
                "/metadata/labels/kopiur.home-operations.com~1config": "227:5 | 227:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "228:5 | 228:40"
                "/metadata/labels/kopiur.home-operations.com~1schedule": "229:5 | 229:42"
                /metadata/name: "221:3 | 221:9"
                /metadata/namespace: "222:3 | 222:14"
                /metadata/resourceVersion: "220:1"
                /metadata/uid: "223:3 | 223:8"
                /spec: "233:1 | 234:3"
                /spec/deletionPolicy: "236:3 | 236:19"
                /spec/policyRef: "234:3 | 235:5"
                /spec/policyRef/name: "235:5 | 235:11"
                /status: "237:1 | 238:3"
                /status/origin: "239:3 | 239:11"
                /status/phase: "238:3 | 238:10"
                /status/timing: "240:3 | 241:5"
                /status/timing/endTime: "242:5 | 242:14"
                /status/timing/startTime: "241:5 | 241:16"
              file: manifests/snapshots.yaml
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: Snapshot
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
                  minutehand.dev/slot: "2026-11-28T02:20:01Z"
                creationTimestamp: "2026-11-28T02:20:06Z"
                generation: 1
                labels:
                  app.kubernetes.io/managed-by: kopiur
                  kopiur.home-operations.com/config: orders-db
                  kopiur.home-operations.com/origin: scheduled
                  kopiur.home-operations.com/schedule: nightly
                name: nightly-20261128022001
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e10"
              spec:
                deletionPolicy: Delete
                policyRef:
                  name: orders-db
              status:
                origin: scheduled
                phase: Failed
                timing:
                  endTime: "2026-11-29T03:10:02Z"
                  startTime: "2026-11-28T02:20:12Z"
            places:
              document: 10
              fields:
                "": "244:1"
                /apiVersion: "244:1 | 244:13"
                /kind: "245:1 | 245:7"
                /metadata: "246:1 | 247:3"
                /metadata/annotations: "256:3 | 257:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "257:5 | 257:31"
                "/metadata/annotations/minutehand.dev~1slot": "258:5 | 258:26"
                /metadata/creationTimestamp: "250:3 | 250:22"
                /metadata/generation: "246:1"
                /metadata/labels: "251:3 | 252:5"
                "/metadata/labels/app.kubernetes.io~1managed-by": "252:5 | 252:35"
                "/metadata/labels/kopiur.home-operations.com~1config": "253:5 | 253:40"
                "/metadata/labels/kopiur.home-operations.com~1origin": "254:5 | 254:40"
                "/metadata/labels/kopiur.home-operations.com~1schedule": "255:5 | 255:42"
                /metadata/name: "247:3 | 247:9"
                /metadata/namespace: "248:3 | 248:14"
                /metadata/resourceVersion: "246:1"
                /metadata/uid: "249:3 | 249:8"
                /spec: "259:1 | 260:3"
                /spec/deletionPolicy: "262:3 | 262:19"
                /spec/policyRef: "260:3 | 261:5"
                /spec/policyRef/name: "261:5 | 261:11"
                /status: "263:1 | 264:3"
                /status/origin: "265:3 | 265:11"
                /status/phase: "264:3 | 264:10"
                /status/timing: "266:3 | 267:5"
                /status/timing/endTime: "268:5 | 268:14"
                /status/timing/startTime: "267:5 | 267:16"
              file: manifests/snapshots.yaml
        state: read
      - group: kopiur.home-operations.com
        kind: SnapshotPolicy
        objects:
          - assumedCreation: true
            object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: SnapshotPolicy
              metadata:
                creationTimestamp: "2026-11-29T03:10:20Z"
                generation: 1
                name: orders-db
                namespace: shop
                resourceVersion: "0"
                uid: "2e2ad9af-19b9-5352-ba1b-69bd8171f44e"
              spec:
                defaultDeletionPolicy: Delete
                repository:
                  kind: Repository
                  name: nas
                retention:
                  keepDaily: 3
                  keepWeekly: 2
                sources:
                  - pvc:
                      name: orders-db
            places:
              document: 2
              fields:
                "": "14:1"
                /apiVersion: "14:1 | 14:13"
                /kind: "15:1 | 15:7"
                /metadata: "16:1 | 17:3"
                /metadata/creationTimestamp: "16:1"
                /metadata/generation: "16:1"
                /metadata/name: "17:3 | 17:9"
                /metadata/namespace: "18:3 | 18:14"
                /metadata/resourceVersion: "16:1"
                /metadata/uid: "16:1"
                /spec: "19:1 | 20:3"
                /spec/defaultDeletionPolicy: "26:3 | 26:26"
                /spec/repository: "20:3 | 21:5"
                /spec/repository/kind: "21:5 | 21:11"
                /spec/repository/name: "22:5 | 22:11"
                /spec/retention: "27:3 | 28:5"
                /spec/retention/keepDaily: "28:5 | 28:16"
                /spec/retention/keepWeekly: "29:5 | 29:17"
                /spec/sources: "23:3 | 24:5"
                /spec/sources/0: "24:7"
                /spec/sources/0/pvc: "24:7 | 25:9"
                /spec/sources/0/pvc/name: "25:9 | 25:15"
              file: manifests/recipe.yaml
            provisional: true
        state: read
      - group: kopiur.home-operations.com
        kind: SnapshotSchedule
        objects:
          - object:
              apiVersion: kopiur.home-operations.com/v1alpha1
              kind: SnapshotSchedule
              metadata:
                creationTimestamp: "2026-10-05T14:20:31Z"
                generation: 2
                name: nightly
                namespace: shop
                resourceVersion: "0"
                uid: "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
              spec:
                failedJobsHistoryLimit: 2
                policyRef:
                  name: orders-db
                schedule:
                  concurrencyPolicy: Forbid
                  cron: "H 3 * * *"
                  startingDeadlineSeconds: 7200
              status:
                conditions:
                  - lastTransitionTime: "2026-10-05T14:20:45Z"
                    message: the next slot is computed
                    observedGeneration: 2
                    reason: Scheduled
                    status: "True"
                    type: Ready
                  - lastTransitionTime: "2026-10-05T14:20:45Z"
                    message: the next slot is computed
                    observedGeneration: 2
                    reason: Scheduled
                    status: "False"
                    type: Reconciling
                  - lastTransitionTime: "2026-10-05T14:20:45Z"
                    message: the next slot is computed
                    observedGeneration: 2
                    reason: Scheduled
                    status: "False"
                    type: Stalled
                  - lastTransitionTime: "2026-10-05T14:20:45Z"
                    message: the time zone is not ambiguous
                    observedGeneration: 2
                    reason: TimezoneResolved
                    status: "False"
                    type: TimezoneDefaultAmbiguous
                  - lastTransitionTime: "2026-10-05T14:20:45Z"
                    message: no run at an unknown phase is in the way
                    observedGeneration: 2
                    reason: Runnable
                    status: "True"
                    type: ScheduleRunnable
                  - lastTransitionTime: "2026-10-05T14:20:45Z"
                    message: no replacement waits
                    observedGeneration: 2
                    reason: ReplacementNotHeld
                    status: "False"
                    type: ReplacementHeld
                  - lastTransitionTime: "2026-10-05T14:20:45Z"
                    message: no run that this schedule did not start is in the way
                    observedGeneration: 2
                    reason: NoOtherRunActive
                    status: "False"
                    type: HeldByOtherRun
                  - lastTransitionTime: "2026-10-05T14:20:45Z"
                    message: every policy is within the cap
                    observedGeneration: 2
                    reason: FanoutWithinCap
                    status: "False"
                    type: FanoutCapped
                consecutiveFailures: 1
                lastFailedSchedule:
                  at: "2026-11-27T02:27:50Z"
                lastSchedule:
                  at: "2026-11-28T02:20:01Z"
                  snapshotRef:
                    name: nightly-20261128022001
                lastSuccessfulSchedule:
                  at: "2026-11-26T02:15:47Z"
                  snapshotRef:
                    name: nightly-20261126021547
                nextSchedule:
                  at: "2026-11-29T02:27:46Z"
                  cron: "H 3 * * *"
                  jitter: "30m"
                  timezone: Europe/Berlin
                observedGeneration: 2
            places:
              document: 1
              fields:
                "": "1:1"
                /apiVersion: "1:1 | 1:13"
                /kind: "2:1 | 2:7"
                /metadata: "3:1 | 4:3"
                /metadata/creationTimestamp: "8:3 | 8:22"
                /metadata/generation: "7:3 | 7:15"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "5:3 | 5:14"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "6:3 | 6:8"
                /spec: "9:1 | 10:3"
                /spec/failedJobsHistoryLimit: "16:3 | 16:27"
                /spec/policyRef: "10:3 | 11:5"
                /spec/policyRef/name: "11:5 | 11:11"
                /spec/schedule: "12:3 | 13:5"
                /spec/schedule/concurrencyPolicy: "14:5 | 14:24"
                /spec/schedule/cron: "13:5 | 13:11"
                /spec/schedule/startingDeadlineSeconds: "15:5 | 15:30"
                /status: "17:1 | 18:3"
                /status/conditions: "35:3 | 36:5"
                /status/conditions/0: "36:7"
                /status/conditions/0/lastTransitionTime: "41:9 | 41:29"
                /status/conditions/0/message: "42:9 | 42:18"
                /status/conditions/0/observedGeneration: "40:9 | 40:29"
                /status/conditions/0/reason: "39:9 | 39:17"
                /status/conditions/0/status: "38:9 | 38:17"
                /status/conditions/0/type: "37:9 | 37:15"
                /status/conditions/1: "44:7"
                /status/conditions/1/lastTransitionTime: "49:9 | 49:29"
                /status/conditions/1/message: "50:9 | 50:18"
                /status/conditions/1/observedGeneration: "48:9 | 48:29"
                /status/conditions/1/reason: "47:9 | 47:17"
                /status/conditions/1/status: "46:9 | 46:17"
                /status/conditions/1/type: "45:9 | 45:15"
                /status/conditions/2: "52:7"
                /status/conditions/2/lastTransitionTime: "57:9 | 57:29"
                /status/conditions/2/message: "58:9 | 58:18"
                /status/conditions/2/observedGeneration: "56:9 | 56:29"
                /status/conditions/2/reason: "55:9 | 55:17"
                /status/conditions/2/status: "54:9 | 54:17"
                /status/conditions/2/type: "53:9 | 53:15"
                /status/conditions/3: "60:7"
                /status/conditions/3/lastTransitionTime: "65:9 | 65:29"
                /status/conditions/3/message: "66:9 | 66:18"
                /status/conditions/3/observedGeneration: "64:9 | 64:29"
                /status/conditions/3/reason: "63:9 | 63:17"
                /status/conditions/3/status: "62:9 | 62:17"
                /status/conditions/3/type: "61:9 | 61:15"
                /status/conditions/4: "68:7"
                /status/conditions/4/lastTransitionTime: "73:9 | 73:29"
                /status/conditions/4/message: "74:9 | 74:18"
                /status/conditions/4/observedGeneration: "72:9 | 72:29"
                /status/conditions/4/reason: "71:9 | 71:17"
                /status/conditions/4/status: "70:9 | 70:17"
                /status/conditions/4/type: "69:9 | 69:15"
                /status/conditions/5: "76:7"
                /status/conditions/5/lastTransitionTime: "81:9 | 81:29"
                /status/conditions/5/message: "82:9 | 82:18"
                /status/conditions/5/observedGeneration: "80:9 | 80:29"
                /status/conditions/5/reason: "79:9 | 79:17"
                /status/conditions/5/status: "78:9 | 78:17"
                /status/conditions/5/type: "77:9 | 77:15"
                /status/conditions/6: "84:7"
                /status/conditions/6/lastTransitionTime: "89:9 | 89:29"
                /status/conditions/6/message: "90:9 | 90:18"
                /status/conditions/6/observedGeneration: "88:9 | 88:29"
                /status/conditions/6/reason: "87:9 | 87:17"
                /status/conditions/6/status: "86:9 | 86:17"
                /status/conditions/6/type: "85:9 | 85:15"
                /status/conditions/7: "92:7"
                /status/conditions/7/lastTransitionTime: "97:9 | 97:29"
                /status/conditions/7/message: "98:9 | 98:18"
                /status/conditions/7/observedGeneration: "96:9 | 96:29"
                /status/conditions/7/reason: "95:9 | 95:17"
                /status/conditions/7/status: "94:9 | 94:17"
                /status/conditions/7/type: "93:9 | 93:15"
                /status/consecutiveFailures: "34:3 | 34:24"
                /status/lastFailedSchedule: "32:3 | 33:5"
                /status/lastFailedSchedule/at: "33:5 | 33:9"
                /status/lastSchedule: "19:3 | 20:5"
                /status/lastSchedule/at: "20:5 | 20:9"
                /status/lastSchedule/snapshotRef: "21:5 | 22:7"
                /status/lastSchedule/snapshotRef/name: "22:7 | 22:13"
                /status/lastSuccessfulSchedule: "28:3 | 29:5"
                /status/lastSuccessfulSchedule/at: "29:5 | 29:9"
                /status/lastSuccessfulSchedule/snapshotRef: "30:5 | 31:7"
                /status/lastSuccessfulSchedule/snapshotRef/name: "31:7 | 31:13"
                /status/nextSchedule: "23:3 | 24:5"
                /status/nextSchedule/at: "24:5 | 24:9"
                /status/nextSchedule/cron: "25:5 | 25:11"
                /status/nextSchedule/jitter: "27:5 | 27:13"
                /status/nextSchedule/timezone: "26:5 | 26:15"
                /status/observedGeneration: "18:3 | 18:23"
              file: manifests/schedule.yaml
        state: read
    now: "2026-11-29T03:10:20Z"
    origin: state
    program: "0.1.0"
  state/meta.json: |
    {
      "formatVersion": 1,
      "resourceVersion": "100"
    }
  state/kopiur.home-operations.com/repository/shop/nas.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "Repository",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest"
        },
        "creationTimestamp": "2026-11-29T03:10:20Z",
        "generation": 1,
        "name": "nas",
        "namespace": "shop",
        "resourceVersion": "13",
        "uid": "2a344d3a-5341-5991-b7b3-606b2ee6bc80"
      },
      "spec": {
        "backend": {
          "filesystem": {
            "path": "/backups"
          }
        },
        "scheduleDefaults": {
          "jitter": "30m",
          "timezone": "Europe/Berlin"
        }
      }
    }
  state/kopiur.home-operations.com/snapshot/shop/before-upgrade.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "Snapshot",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest"
        },
        "creationTimestamp": "2026-11-21T16:04:10Z",
        "generation": 1,
        "labels": {
          "kopiur.home-operations.com/config": "orders-db",
          "kopiur.home-operations.com/origin": "manual"
        },
        "name": "before-upgrade",
        "namespace": "shop",
        "resourceVersion": "2",
        "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e03"
      },
      "spec": {
        "pin": true,
        "policyRef": {
          "name": "orders-db"
        }
      },
      "status": {
        "origin": "manual",
        "phase": "Succeeded",
        "snapshot": {
          "kopiaSnapshotID": "k3b02d7"
        },
        "timing": {
          "endTime": "2026-11-21T16:09:33Z",
          "startTime": "2026-11-21T16:04:15Z"
        }
      }
    }
  state/kopiur.home-operations.com/snapshot/shop/nightly-20261122023632.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "Snapshot",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest",
          "minutehand.dev/owner-uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01",
          "minutehand.dev/slot": "2026-11-22T02:36:32Z"
        },
        "creationTimestamp": "2026-11-22T02:37:05Z",
        "generation": 1,
        "labels": {
          "app.kubernetes.io/managed-by": "kopiur",
          "kopiur.home-operations.com/config": "orders-db",
          "kopiur.home-operations.com/origin": "scheduled",
          "kopiur.home-operations.com/schedule": "nightly"
        },
        "name": "nightly-20261122023632",
        "namespace": "shop",
        "resourceVersion": "5",
        "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e04"
      },
      "spec": {
        "deletionPolicy": "Delete",
        "policyRef": {
          "name": "orders-db"
        }
      },
      "status": {
        "origin": "scheduled",
        "phase": "Succeeded",
        "snapshot": {
          "kopiaSnapshotID": "k3b7e11"
        },
        "timing": {
          "endTime": "2026-11-22T02:42:58Z",
          "startTime": "2026-11-22T02:37:10Z"
        }
      }
    }
  state/kopiur.home-operations.com/snapshot/shop/nightly-20261124023305.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "Snapshot",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest",
          "minutehand.dev/owner-uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01",
          "minutehand.dev/slot": "2026-11-24T02:33:05Z"
        },
        "creationTimestamp": "2026-11-24T02:33:06Z",
        "generation": 1,
        "labels": {
          "app.kubernetes.io/managed-by": "kopiur",
          "kopiur.home-operations.com/config": "orders-db",
          "kopiur.home-operations.com/origin": "scheduled",
          "kopiur.home-operations.com/schedule": "nightly"
        },
        "name": "nightly-20261124023305",
        "namespace": "shop",
        "resourceVersion": "7",
        "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e06"
      },
      "spec": {
        "deletionPolicy": "Delete",
        "policyRef": {
          "name": "orders-db"
        }
      },
      "status": {
        "origin": "scheduled",
        "phase": "Succeeded",
        "snapshot": {
          "kopiaSnapshotID": "k3d19a5"
        },
        "timing": {
          "endTime": "2026-11-24T02:38:44Z",
          "startTime": "2026-11-24T02:33:12Z"
        }
      }
    }
  state/kopiur.home-operations.com/snapshot/shop/nightly-20261125023529.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "Snapshot",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest",
          "minutehand.dev/owner-uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01",
          "minutehand.dev/slot": "2026-11-25T02:35:29Z"
        },
        "creationTimestamp": "2026-11-25T02:36:05Z",
        "generation": 1,
        "labels": {
          "app.kubernetes.io/managed-by": "kopiur",
          "kopiur.home-operations.com/config": "orders-db",
          "kopiur.home-operations.com/origin": "scheduled",
          "kopiur.home-operations.com/schedule": "nightly"
        },
        "name": "nightly-20261125023529",
        "namespace": "shop",
        "resourceVersion": "8",
        "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e07"
      },
      "spec": {
        "deletionPolicy": "Delete",
        "policyRef": {
          "name": "orders-db"
        }
      },
      "status": {
        "origin": "scheduled",
        "phase": "Succeeded",
        "snapshot": {
          "kopiaSnapshotID": "k3e60b2"
        },
        "timing": {
          "endTime": "2026-11-25T02:41:52Z",
          "startTime": "2026-11-25T02:36:11Z"
        }
      }
    }
  state/kopiur.home-operations.com/snapshot/shop/nightly-20261126021547.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "Snapshot",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest",
          "minutehand.dev/owner-uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01",
          "minutehand.dev/slot": "2026-11-26T02:15:47Z"
        },
        "creationTimestamp": "2026-11-26T02:16:05Z",
        "generation": 1,
        "labels": {
          "app.kubernetes.io/managed-by": "kopiur",
          "kopiur.home-operations.com/config": "orders-db",
          "kopiur.home-operations.com/origin": "scheduled",
          "kopiur.home-operations.com/schedule": "nightly"
        },
        "name": "nightly-20261126021547",
        "namespace": "shop",
        "resourceVersion": "9",
        "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e08"
      },
      "spec": {
        "deletionPolicy": "Delete",
        "policyRef": {
          "name": "orders-db"
        }
      },
      "status": {
        "origin": "scheduled",
        "phase": "Succeeded",
        "snapshot": {
          "kopiaSnapshotID": "k3f33c9"
        },
        "timing": {
          "endTime": "2026-11-26T02:21:30Z",
          "startTime": "2026-11-26T02:16:11Z"
        }
      }
    }
  state/kopiur.home-operations.com/snapshot/shop/nightly-20261127022750.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "Snapshot",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest",
          "minutehand.dev/owner-uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01",
          "minutehand.dev/slot": "2026-11-27T02:27:50Z"
        },
        "creationTimestamp": "2026-11-27T02:28:06Z",
        "generation": 1,
        "labels": {
          "app.kubernetes.io/managed-by": "kopiur",
          "kopiur.home-operations.com/config": "orders-db",
          "kopiur.home-operations.com/origin": "scheduled",
          "kopiur.home-operations.com/schedule": "nightly"
        },
        "name": "nightly-20261127022750",
        "namespace": "shop",
        "resourceVersion": "10",
        "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e09"
      },
      "spec": {
        "deletionPolicy": "Delete",
        "policyRef": {
          "name": "orders-db"
        }
      },
      "status": {
        "origin": "scheduled",
        "phase": "Failed",
        "timing": {
          "endTime": "2026-11-27T02:31:02Z",
          "startTime": "2026-11-27T02:28:13Z"
        }
      }
    }
  state/kopiur.home-operations.com/snapshot/shop/nightly-20261128022001.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "Snapshot",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest",
          "minutehand.dev/owner-uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01",
          "minutehand.dev/slot": "2026-11-28T02:20:01Z"
        },
        "creationTimestamp": "2026-11-28T02:20:06Z",
        "generation": 1,
        "labels": {
          "app.kubernetes.io/managed-by": "kopiur",
          "kopiur.home-operations.com/config": "orders-db",
          "kopiur.home-operations.com/origin": "scheduled",
          "kopiur.home-operations.com/schedule": "nightly"
        },
        "name": "nightly-20261128022001",
        "namespace": "shop",
        "resourceVersion": "11",
        "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e10"
      },
      "spec": {
        "deletionPolicy": "Delete",
        "policyRef": {
          "name": "orders-db"
        }
      },
      "status": {
        "origin": "scheduled",
        "phase": "Failed",
        "timing": {
          "endTime": "2026-11-29T03:10:02Z",
          "startTime": "2026-11-28T02:20:12Z"
        }
      }
    }
  state/kopiur.home-operations.com/snapshot/shop/nightly-20261129022746.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "Snapshot",
      "metadata": {
        "annotations": {
          "minutehand.dev/owner-uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01",
          "minutehand.dev/slot": "2026-11-29T02:27:46Z"
        },
        "creationTimestamp": "2026-11-29T03:10:20Z",
        "generation": 1,
        "labels": {
          "app.kubernetes.io/managed-by": "kopiur",
          "kopiur.home-operations.com/config": "orders-db",
          "kopiur.home-operations.com/origin": "scheduled",
          "kopiur.home-operations.com/schedule": "nightly"
        },
        "name": "nightly-20261129022746",
        "namespace": "shop",
        "resourceVersion": "15",
        "uid": "c6b673fc-f89c-5486-b769-ad6605efb61d"
      },
      "spec": {
        "deletionPolicy": "Delete",
        "policyRef": {
          "name": "orders-db"
        }
      }
    }
  state/kopiur.home-operations.com/snapshotpolicy/shop/orders-db.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "SnapshotPolicy",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest"
        },
        "creationTimestamp": "2026-11-29T03:10:20Z",
        "generation": 1,
        "name": "orders-db",
        "namespace": "shop",
        "resourceVersion": "12",
        "uid": "2e2ad9af-19b9-5352-ba1b-69bd8171f44e"
      },
      "spec": {
        "defaultDeletionPolicy": "Delete",
        "repository": {
          "kind": "Repository",
          "name": "nas"
        },
        "retention": {
          "keepDaily": 3,
          "keepWeekly": 2
        },
        "sources": [
          {
            "pvc": {
              "name": "orders-db"
            }
          }
        ]
      }
    }
  state/kopiur.home-operations.com/snapshotschedule/shop/nightly.json: |
    {
      "apiVersion": "kopiur.home-operations.com/v1alpha1",
      "kind": "SnapshotSchedule",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest"
        },
        "creationTimestamp": "2026-10-05T14:20:31Z",
        "generation": 2,
        "managedFields": [
          {
            "fieldsV1": {
              "f:status": {
                "f:conditions": {},
                "f:consecutiveFailures": {},
                "f:lastFailedSchedule": {},
                "f:lastSchedule": {},
                "f:lastSuccessfulSchedule": {},
                "f:nextSchedule": {},
                "f:observedGeneration": {}
              }
            },
            "manager": "minutehand",
            "operation": "Apply",
            "subresource": "status"
          }
        ],
        "name": "nightly",
        "namespace": "shop",
        "resourceVersion": "16",
        "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"
      },
      "spec": {
        "failedJobsHistoryLimit": 2,
        "policyRef": {
          "name": "orders-db"
        },
        "schedule": {
          "concurrencyPolicy": "Forbid",
          "cron": "H 3 * * *",
          "startingDeadlineSeconds": 7200
        }
      },
      "status": {
        "conditions": [
          {
            "lastTransitionTime": "2026-10-05T14:20:45Z",
            "message": "the next slot is computed",
            "observedGeneration": 2,
            "reason": "Scheduled",
            "status": "True",
            "type": "Ready"
          },
          {
            "lastTransitionTime": "2026-10-05T14:20:45Z",
            "message": "the next slot is computed",
            "observedGeneration": 2,
            "reason": "Scheduled",
            "status": "False",
            "type": "Reconciling"
          },
          {
            "lastTransitionTime": "2026-10-05T14:20:45Z",
            "message": "the next slot is computed",
            "observedGeneration": 2,
            "reason": "Scheduled",
            "status": "False",
            "type": "Stalled"
          },
          {
            "lastTransitionTime": "2026-10-05T14:20:45Z",
            "message": "the time zone is not ambiguous",
            "observedGeneration": 2,
            "reason": "TimezoneResolved",
            "status": "False",
            "type": "TimezoneDefaultAmbiguous"
          },
          {
            "lastTransitionTime": "2026-10-05T14:20:45Z",
            "message": "no run at an unknown phase is in the way",
            "observedGeneration": 2,
            "reason": "Runnable",
            "status": "True",
            "type": "ScheduleRunnable"
          },
          {
            "lastTransitionTime": "2026-10-05T14:20:45Z",
            "message": "no replacement waits",
            "observedGeneration": 2,
            "reason": "ReplacementNotHeld",
            "status": "False",
            "type": "ReplacementHeld"
          },
          {
            "lastTransitionTime": "2026-10-05T14:20:45Z",
            "message": "no run that this schedule did not start is in the way",
            "observedGeneration": 2,
            "reason": "NoOtherRunActive",
            "status": "False",
            "type": "HeldByOtherRun"
          },
          {
            "lastTransitionTime": "2026-10-05T14:20:45Z",
            "message": "every policy is within the cap",
            "observedGeneration": 2,
            "reason": "FanoutWithinCap",
            "status": "False",
            "type": "FanoutCapped"
          }
        ],
        "consecutiveFailures": 2,
        "lastFailedSchedule": {
          "at": "2026-11-28T02:20:01Z"
        },
        "lastSchedule": {
          "at": "2026-11-29T02:27:46Z",
          "snapshotRef": {
            "name": "nightly-20261129022746"
          }
        },
        "lastSuccessfulSchedule": {
          "at": "2026-11-26T02:15:47Z",
          "snapshotRef": {
            "name": "nightly-20261126021547"
          }
        },
        "nextSchedule": {
          "at": "2026-11-30T02:43:50Z",
          "cron": "H 3 * * *",
          "jitter": "30m",
          "timezone": "Europe/Berlin"
        },
        "observedGeneration": 2
      }
    }
  state/.deleted/kopiur.home-operations.com/snapshot/shop/nightly-20261120022947.json: |
    {
      "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e01"
    }
  state/.deleted/kopiur.home-operations.com/snapshot/shop/nightly-20261121022737.json: |
    {
      "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
    }
  state/.deleted/kopiur.home-operations.com/snapshot/shop/nightly-20261123023523.json: |
    {
      "uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e05"
    }
stored:
  plan --from capture.yaml:
    - SnapshotSchedule/nightly 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01 fired
  plan -f manifests --config config.yaml --state state --now 2026-11-29T03:10:20Z:
    - SnapshotSchedule/nightly 3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01 waiting
  stored values:
    - '"endTime": "2026-11-21T16:09:33Z"'
    - '"endTime": "2026-11-22T02:42:58Z"'
    - '"endTime": "2026-11-24T02:38:44Z"'
    - '"endTime": "2026-11-25T02:41:52Z"'
    - '"endTime": "2026-11-26T02:21:30Z"'
    - '"endTime": "2026-11-27T02:31:02Z"'
    - '"endTime": "2026-11-29T03:10:02Z"'
    - '"lastTransitionTime": "2026-10-05T14:20:45Z"'
    - '"minutehand.dev/managed-job": "true"'
    - '"minutehand.dev/owner-uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"'
    - '"minutehand.dev/slot": "2026-11-22T02:36:32Z"'
    - '"minutehand.dev/slot": "2026-11-24T02:33:05Z"'
    - '"minutehand.dev/slot": "2026-11-25T02:35:29Z"'
    - '"minutehand.dev/slot": "2026-11-26T02:15:47Z"'
    - '"minutehand.dev/slot": "2026-11-27T02:27:50Z"'
    - '"minutehand.dev/slot": "2026-11-28T02:20:01Z"'
    - '"minutehand.dev/slot": "2026-11-29T02:27:46Z"'
    - '"startTime": "2026-11-21T16:04:15Z"'
    - '"startTime": "2026-11-22T02:37:10Z"'
    - '"startTime": "2026-11-24T02:33:12Z"'
    - '"startTime": "2026-11-25T02:36:11Z"'
    - '"startTime": "2026-11-26T02:16:11Z"'
    - '"startTime": "2026-11-27T02:28:13Z"'
    - '"startTime": "2026-11-28T02:20:12Z"'
    - '"uid": "2a344d3a-5341-5991-b7b3-606b2ee6bc80"'
    - '"uid": "2e2ad9af-19b9-5352-ba1b-69bd8171f44e"'
    - '"uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e2d01"'
    - '"uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e03"'
    - '"uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e04"'
    - '"uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e06"'
    - '"uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e07"'
    - '"uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e08"'
    - '"uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e09"'
    - '"uid": "3b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e10"'
    - '"uid": "c6b673fc-f89c-5486-b769-ad6605efb61d"'
