now: 2026-11-29T16:30:20Z
files:
  plan.json: |
    {
      "counts": {
        "creates": 0,
        "deletes": 0,
        "events": 0,
        "schedules": 0,
        "statuses": 0,
        "unchanged": 0,
        "verdicts": {},
        "works": {
          "annotations": 2,
          "creates": 1,
          "events": 2,
          "orders": 2,
          "releases": 0,
          "states": {
            "pending": 1,
            "started": 1
          },
          "statuses": 3
        }
      },
      "diagnostics": [
        {
          "code": "PlanGone",
          "fix": "if the Plan was renamed, run minutehand import backups -n tenant-shop --own; otherwise re-create it, annotate the Backups with minutehand.dev/pinned=true, or run minutehand delete backups --plan sessions-redis -n tenant-shop",
          "object": {
            "group": "backups.cozystack.io",
            "kind": "Backup",
            "name": "sessions-redis-29932580",
            "namespace": "tenant-shop"
          },
          "path": [
            "spec",
            "planRef",
            "name"
          ],
          "place": {
            "column": 11,
            "document": 2,
            "file": "manifests/backups.yaml",
            "line": 46
          },
          "severity": "warning",
          "what": "Plan sessions-redis does not exist, so no retention applies to its 1 Backup"
        }
      ],
      "formatVersion": 1,
      "graceSeconds": 90,
      "now": "2026-11-29T16:30:20Z",
      "schedules": [],
      "works": [
        {
          "apiVersion": "backups.cozystack.io/v1alpha1",
          "changes": [
            {
              "diff": [
                {
                  "after": [
                    {
                      "lastTransitionTime": "2026-11-29T16:30:20Z",
                      "message": "Job sessions-into-staging-restore is being created",
                      "observedGeneration": 1,
                      "reason": "JobStarting",
                      "status": "False",
                      "type": "Ready"
                    }
                  ],
                  "path": "/status/conditions"
                },
                {
                  "after": "Running",
                  "path": "/status/phase"
                },
                {
                  "after": "2026-11-29T16:30:20Z",
                  "path": "/status/startedAt"
                }
              ],
              "fields": {
                "conditions": [
                  {
                    "lastTransitionTime": "2026-11-29T16:30:20Z",
                    "message": "Job sessions-into-staging-restore is being created",
                    "observedGeneration": 1,
                    "reason": "JobStarting",
                    "status": "False",
                    "type": "Ready"
                  }
                ],
                "phase": "Running",
                "startedAt": "2026-11-29T16:30:20Z"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "RestoreJob",
                "name": "sessions-into-staging",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "annotations": {
                "minutehand.dev/restore.sessions-into-staging": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "Backup",
                "name": "sessions-before-upgrade",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "7e9a1bc5-6b8d-4fae-9a4c-3d5e6f7a8b91"
              },
              "reason": "Recorded",
              "verb": "annotate"
            },
            {
              "annotations": {
                "minutehand.dev/record": "{\"name\":\"sessions-into-staging\",\"phase\":\"Running\",\"startedAt\":\"2026-11-29T16:30:20Z\",\"uid\":\"3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61\"}"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "RestoreJob",
                "name": "sessions-into-staging",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"
              },
              "reason": "Recorded",
              "verb": "annotate"
            },
            {
              "body": {
                "apiVersion": "batch/v1",
                "kind": "Job",
                "metadata": {
                  "annotations": {
                    "minutehand.dev/owner-uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61",
                    "minutehand.dev/pinned-strategy": "{\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"}}"
                  },
                  "labels": {
                    "jobdriver.backups.cozystack.io/mode": "restore",
                    "jobdriver.backups.cozystack.io/restorejob": "sessions-into-staging",
                    "velero.io/exclude-from-backup": "true"
                  },
                  "name": "sessions-into-staging-restore",
                  "namespace": "tenant-shop",
                  "ownerReferences": [
                    {
                      "apiVersion": "backups.cozystack.io/v1alpha1",
                      "blockOwnerDeletion": true,
                      "controller": true,
                      "kind": "RestoreJob",
                      "name": "sessions-into-staging",
                      "uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"
                    }
                  ]
                },
                "spec": {
                  "backoffLimit": 2,
                  "template": {
                    "metadata": {
                      "labels": {
                        "jobdriver.backups.cozystack.io/mode": "restore",
                        "jobdriver.backups.cozystack.io/restorejob": "sessions-into-staging",
                        "velero.io/exclude-from-backup": "true"
                      }
                    },
                    "spec": {
                      "containers": [
                        {
                          "args": [
                            "--mode=restore",
                            "--object=sessions-before-upgrade.rdb",
                            "--into=sessions-staging.tenant-shop.svc",
                            "--bucket=silver-backups"
                          ],
                          "image": "registry.example.net/tools/rdb-mover:2.4.1",
                          "name": "mover"
                        }
                      ],
                      "restartPolicy": "Never"
                    }
                  }
                }
              },
              "object": {
                "apiVersion": "batch/v1",
                "kind": "Job",
                "name": "sessions-into-staging-restore",
                "namespace": "tenant-shop"
              },
              "reason": "WorkStarted",
              "verb": "create"
            },
            {
              "diff": [
                {
                  "after": "Job sessions-into-staging-restore was created",
                  "before": "Job sessions-into-staging-restore is being created",
                  "path": "/status/conditions/0/message"
                },
                {
                  "after": "JobCreated",
                  "before": "JobStarting",
                  "path": "/status/conditions/0/reason"
                }
              ],
              "fields": {
                "conditions": [
                  {
                    "lastTransitionTime": "2026-11-29T16:30:20Z",
                    "message": "Job sessions-into-staging-restore was created",
                    "observedGeneration": 1,
                    "reason": "JobCreated",
                    "status": "False",
                    "type": "Ready"
                  }
                ],
                "phase": "Running",
                "startedAt": "2026-11-29T16:30:20Z"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "RestoreJob",
                "name": "sessions-into-staging",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "body": {
                "action": "Restore",
                "apiVersion": "events.k8s.io/v1",
                "eventTime": "2026-11-29T16:30:20.000000Z",
                "kind": "Event",
                "metadata": {
                  "name": "sessions-into-staging.4368a67775bddc88",
                  "namespace": "tenant-shop"
                },
                "note": "Job sessions-into-staging-restore was created",
                "reason": "RestoreStarted",
                "regarding": {
                  "apiVersion": "backups.cozystack.io/v1alpha1",
                  "kind": "RestoreJob",
                  "name": "sessions-into-staging",
                  "namespace": "tenant-shop",
                  "uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"
                },
                "reportingController": "minutehand",
                "reportingInstance": "minutehand",
                "type": "Normal"
              },
              "object": {
                "apiVersion": "events.k8s.io/v1",
                "kind": "Event",
                "name": "sessions-into-staging.4368a67775bddc88",
                "namespace": "tenant-shop"
              },
              "reason": "Transition",
              "verb": "event"
            }
          ],
          "detail": "Job sessions-into-staging-restore was created",
          "driver": "job-driver",
          "kind": "RestoreJob",
          "name": "sessions-into-staging",
          "namespace": "tenant-shop",
          "reason": "RestoreStarted",
          "resourceVersion": "0",
          "state": "started",
          "uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"
        },
        {
          "apiVersion": "backups.cozystack.io/v1alpha1",
          "changes": [
            {
              "diff": [
                {
                  "after": [
                    {
                      "lastTransitionTime": "2026-11-29T16:30:20Z",
                      "message": "Backup sessions-redis-29932820 does not exist",
                      "observedGeneration": 1,
                      "reason": "BackupNotReady",
                      "status": "False",
                      "type": "Ready"
                    }
                  ],
                  "path": "/status/conditions"
                },
                {
                  "after": "Pending",
                  "path": "/status/phase"
                }
              ],
              "fields": {
                "conditions": [
                  {
                    "lastTransitionTime": "2026-11-29T16:30:20Z",
                    "message": "Backup sessions-redis-29932820 does not exist",
                    "observedGeneration": 1,
                    "reason": "BackupNotReady",
                    "status": "False",
                    "type": "Ready"
                  }
                ],
                "phase": "Pending"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "RestoreJob",
                "name": "sessions-too-early",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "4b6d8fa2-3e5a-4c7b-9d1f-0a2b3c4d5e71"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "body": {
                "action": "Restore",
                "apiVersion": "events.k8s.io/v1",
                "eventTime": "2026-11-29T16:30:20.000000Z",
                "kind": "Event",
                "metadata": {
                  "name": "sessions-too-early.36d889c73ee11838",
                  "namespace": "tenant-shop"
                },
                "note": "Backup sessions-redis-29932820 does not exist",
                "reason": "BackupNotReady",
                "regarding": {
                  "apiVersion": "backups.cozystack.io/v1alpha1",
                  "kind": "RestoreJob",
                  "name": "sessions-too-early",
                  "namespace": "tenant-shop",
                  "uid": "4b6d8fa2-3e5a-4c7b-9d1f-0a2b3c4d5e71"
                },
                "reportingController": "minutehand",
                "reportingInstance": "minutehand",
                "type": "Warning"
              },
              "object": {
                "apiVersion": "events.k8s.io/v1",
                "kind": "Event",
                "name": "sessions-too-early.36d889c73ee11838",
                "namespace": "tenant-shop"
              },
              "reason": "Transition",
              "verb": "event"
            }
          ],
          "detail": "Backup sessions-redis-29932820 does not exist",
          "driver": "job-driver",
          "kind": "RestoreJob",
          "name": "sessions-too-early",
          "namespace": "tenant-shop",
          "reason": "BackupNotReady",
          "resourceVersion": "0",
          "state": "pending",
          "uid": "4b6d8fa2-3e5a-4c7b-9d1f-0a2b3c4d5e71"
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
    found:
      - group: apps.cozystack.io
        kind: Redis
        name: sessions-staging
        namespace: tenant-shop
        object:
          apiVersion: apps.cozystack.io/v1alpha1
          kind: Redis
          metadata:
            creationTimestamp: "2026-11-29T16:30:20Z"
            generation: 1
            name: sessions-staging
            namespace: tenant-shop
            resourceVersion: "0"
            uid: "6d8f0ab4-5a7c-4e9d-8f3b-2c4d5e6f7a81"
          spec:
            replicas: 1
        state: found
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
        objects:
          - object:
              apiVersion: backups.cozystack.io/v1alpha1
              kind: Backup
              metadata:
                creationTimestamp: "2026-11-29T16:24:20Z"
                generation: 1
                labels:
                  backups.cozystack.io/application-kind: Redis
                  backups.cozystack.io/application-name: sessions
                name: sessions-before-upgrade
                namespace: tenant-shop
                resourceVersion: "0"
                uid: "7e9a1bc5-6b8d-4fae-9a4c-3d5e6f7a8b91"
              spec:
                applicationRef:
                  kind: Redis
                  name: sessions
                driverMetadata:
                  jobdriver.backups.cozystack.io/parameter/bucket: silver-backups
                  jobdriver.backups.cozystack.io/parameter/storageClass: STANDARD_IA
                strategyRef:
                  apiGroup: jobdriver.backups.cozystack.io
                  kind: JobBackupStrategy
                  name: redis-rdb-to-s3
                takenAt: "2026-11-29T16:23:41Z"
              status:
                artifact:
                  sizeBytes: 735051776
                  uri: "s3://silver-backups/tenant-shop/sessions-before-upgrade.rdb"
                phase: Ready
            places:
              document: 1
              fields:
                "": "1:1"
                /apiVersion: "1:1 | 1:13"
                /kind: "2:1 | 2:7"
                /metadata: "3:1 | 4:3"
                /metadata/creationTimestamp: "7:3 | 7:22"
                /metadata/generation: "3:1"
                /metadata/labels: "8:3 | 9:5"
                "/metadata/labels/backups.cozystack.io~1application-kind": "9:5 | 9:44"
                "/metadata/labels/backups.cozystack.io~1application-name": "10:5 | 10:44"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "5:3 | 5:14"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "6:3 | 6:8"
                /spec: "11:1 | 12:3"
                /spec/applicationRef: "12:3 | 13:5"
                /spec/applicationRef/kind: "13:5 | 13:11"
                /spec/applicationRef/name: "14:5 | 14:11"
                /spec/driverMetadata: "20:3 | 21:5"
                "/spec/driverMetadata/jobdriver.backups.cozystack.io~1parameter~1bucket": "21:5 | 21:54"
                "/spec/driverMetadata/jobdriver.backups.cozystack.io~1parameter~1storageClass": "22:5 | 22:60"
                /spec/strategyRef: "15:3 | 16:5"
                /spec/strategyRef/apiGroup: "16:5 | 16:15"
                /spec/strategyRef/kind: "17:5 | 17:11"
                /spec/strategyRef/name: "18:5 | 18:11"
                /spec/takenAt: "19:3 | 19:12"
                /status: "23:1 | 24:3"
                /status/artifact: "25:3 | 26:5"
                /status/artifact/sizeBytes: "27:5 | 27:16"
                /status/artifact/uri: "26:5 | 26:10"
                /status/phase: "24:3 | 24:10"
              file: manifests/backups.yaml
          - object:
              apiVersion: backups.cozystack.io/v1alpha1
              kind: Backup
              metadata:
                creationTimestamp: "2026-11-29T12:26:20Z"
                generation: 1
                labels:
                  backups.cozystack.io/application-kind: Redis
                  backups.cozystack.io/application-name: sessions
                  backups.cozystack.io/plan: sessions-redis
                name: sessions-redis-29932580
                namespace: tenant-shop
                resourceVersion: "0"
                uid: "8fab2cd6-7c9e-40bf-8b5d-4e6f7a8b9ca1"
              spec:
                applicationRef:
                  apiGroup: apps.cozystack.io
                  kind: Redis
                  name: sessions
                driverMetadata:
                  jobdriver.backups.cozystack.io/parameter/bucket: silver-backups
                planRef:
                  name: sessions-redis
                strategyRef:
                  apiGroup: jobdriver.backups.cozystack.io
                  kind: JobBackupStrategy
                  name: redis-rdb-to-s3
                takenAt: "2026-11-29T12:25:02Z"
              status:
                phase: Ready
            places:
              document: 2
              fields:
                "": "29:1"
                /apiVersion: "29:1 | 29:13"
                /kind: "30:1 | 30:7"
                /metadata: "31:1 | 32:3"
                /metadata/creationTimestamp: "35:3 | 35:22"
                /metadata/generation: "31:1"
                /metadata/labels: "36:3 | 37:5"
                "/metadata/labels/backups.cozystack.io~1application-kind": "38:5 | 38:44"
                "/metadata/labels/backups.cozystack.io~1application-name": "39:5 | 39:44"
                "/metadata/labels/backups.cozystack.io~1plan": "37:5 | 37:32"
                /metadata/name: "32:3 | 32:9"
                /metadata/namespace: "33:3 | 33:14"
                /metadata/resourceVersion: "31:1"
                /metadata/uid: "34:3 | 34:8"
                /spec: "40:1 | 41:3"
                /spec/applicationRef: "41:3 | 42:5"
                /spec/applicationRef/apiGroup: "42:5 | 42:15"
                /spec/applicationRef/kind: "43:5 | 43:11"
                /spec/applicationRef/name: "44:5 | 44:11"
                /spec/driverMetadata: "52:3 | 53:5"
                "/spec/driverMetadata/jobdriver.backups.cozystack.io~1parameter~1bucket": "53:5 | 53:54"
                /spec/planRef: "45:3 | 46:5"
                /spec/planRef/name: "46:5 | 46:11"
                /spec/strategyRef: "47:3 | 48:5"
                /spec/strategyRef/apiGroup: "48:5 | 48:15"
                /spec/strategyRef/kind: "49:5 | 49:11"
                /spec/strategyRef/name: "50:5 | 50:11"
                /spec/takenAt: "51:3 | 51:12"
                /status: "54:1 | 55:3"
                /status/phase: "55:3 | 55:10"
              file: manifests/backups.yaml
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
        objects:
          - object:
              apiVersion: backups.cozystack.io/v1alpha1
              kind: RestoreJob
              metadata:
                creationTimestamp: "2026-11-29T16:29:40Z"
                generation: 1
                name: sessions-into-staging
                namespace: tenant-shop
                resourceVersion: "0"
                uid: "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"
              spec:
                backupRef:
                  name: sessions-before-upgrade
                targetApplicationRef:
                  kind: Redis
                  name: sessions-staging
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
                /spec/backupRef: "10:3 | 11:5"
                /spec/backupRef/name: "11:5 | 11:11"
                /spec/targetApplicationRef: "12:3 | 13:5"
                /spec/targetApplicationRef/kind: "13:5 | 13:11"
                /spec/targetApplicationRef/name: "14:5 | 14:11"
              file: manifests/restore.yaml
          - object:
              apiVersion: backups.cozystack.io/v1alpha1
              kind: RestoreJob
              metadata:
                creationTimestamp: "2026-11-29T16:29:45Z"
                generation: 1
                name: sessions-too-early
                namespace: tenant-shop
                resourceVersion: "0"
                uid: "4b6d8fa2-3e5a-4c7b-9d1f-0a2b3c4d5e71"
              spec:
                backupRef:
                  name: sessions-redis-29932820
            places:
              document: 2
              fields:
                "": "16:1"
                /apiVersion: "16:1 | 16:13"
                /kind: "17:1 | 17:7"
                /metadata: "18:1 | 19:3"
                /metadata/creationTimestamp: "23:3 | 23:22"
                /metadata/generation: "22:3 | 22:15"
                /metadata/name: "19:3 | 19:9"
                /metadata/namespace: "20:3 | 20:14"
                /metadata/resourceVersion: "18:1"
                /metadata/uid: "21:3 | 21:8"
                /spec: "24:1 | 25:3"
                /spec/backupRef: "25:3 | 26:5"
                /spec/backupRef/name: "26:5 | 26:11"
              file: manifests/restore.yaml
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
        objects:
          - assumedCreation: true
            object:
              apiVersion: jobdriver.backups.cozystack.io/v1alpha1
              kind: JobBackupStrategy
              metadata:
                creationTimestamp: "2026-11-29T16:30:20Z"
                generation: 1
                name: redis-rdb-to-s3
                resourceVersion: "0"
                uid: "1f0c8d63-7a53-4f0c-9d51-3b0e6a7c2d02"
              spec:
                restoreTemplate:
                  spec:
                    containers:
                      - args:
                          - "--mode=restore"
                          - "--object={{ Backup.Name }}.rdb"
                          - "--into={{ Release.Name }}.{{ Release.Namespace }}.svc"
                          - "--bucket={{ Parameters.bucket }}"
                        image: "registry.example.net/tools/rdb-mover:2.4.1"
                        name: mover
                    restartPolicy: Never
                template:
                  spec:
                    containers:
                      - args:
                          - "--mode=backup"
                          - "--bucket={{ Parameters.bucket }}"
                        image: "registry.example.net/tools/rdb-mover:2.4.1"
                        name: mover
                    restartPolicy: Never
            places:
              document: 3
              fields:
                "": "57:1"
                /apiVersion: "57:1 | 57:13"
                /kind: "58:1 | 58:7"
                /metadata: "59:1 | 60:3"
                /metadata/creationTimestamp: "59:1"
                /metadata/generation: "59:1"
                /metadata/name: "60:3 | 60:9"
                /metadata/resourceVersion: "59:1"
                /metadata/uid: "61:3 | 61:8"
                /spec: "62:1 | 63:3"
                /spec/restoreTemplate: "70:3 | 71:5"
                /spec/restoreTemplate/spec: "71:5 | 72:7"
                /spec/restoreTemplate/spec/containers: "73:7 | 74:9"
                /spec/restoreTemplate/spec/containers/0: "74:11"
                /spec/restoreTemplate/spec/containers/0/args: "76:11 | 77:13"
                /spec/restoreTemplate/spec/containers/0/args/0: "77:15"
                /spec/restoreTemplate/spec/containers/0/args/1: "78:15"
                /spec/restoreTemplate/spec/containers/0/args/2: "79:15"
                /spec/restoreTemplate/spec/containers/0/args/3: "80:15"
                /spec/restoreTemplate/spec/containers/0/image: "75:11 | 75:18"
                /spec/restoreTemplate/spec/containers/0/name: "74:11 | 74:17"
                /spec/restoreTemplate/spec/restartPolicy: "72:7 | 72:22"
                /spec/template: "63:3 | 64:5"
                /spec/template/spec: "64:5 | 65:7"
                /spec/template/spec/containers: "66:7 | 67:9"
                /spec/template/spec/containers/0: "67:11"
                /spec/template/spec/containers/0/args: "69:11 | 69:17"
                /spec/template/spec/containers/0/args/0: "69:18"
                /spec/template/spec/containers/0/args/1: "69:35"
                /spec/template/spec/containers/0/image: "68:11 | 68:18"
                /spec/template/spec/containers/0/name: "67:11 | 67:17"
                /spec/template/spec/restartPolicy: "65:7 | 65:22"
              file: manifests/backups.yaml
        state: read
      - group: kopiur.home-operations.com
        kind: ClusterRepository
        objects: []
        state: read
      - group: kopiur.home-operations.com
        kind: Repository
        objects: []
        state: read
      - group: kopiur.home-operations.com
        kind: Snapshot
        objects: []
        state: read
      - group: kopiur.home-operations.com
        kind: SnapshotPolicy
        objects: []
        state: read
      - group: kopiur.home-operations.com
        kind: SnapshotSchedule
        objects: []
        state: read
    now: "2026-11-29T16:30:20Z"
    origin: state
    program: "0.12.0"
  state/batch/job/tenant-shop/sessions-into-staging-restore.json: |
    {
      "apiVersion": "batch/v1",
      "kind": "Job",
      "metadata": {
        "annotations": {
          "minutehand.dev/owner-uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61",
          "minutehand.dev/pinned-strategy": "{\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"}}"
        },
        "creationTimestamp": "2026-11-29T16:30:20Z",
        "generation": 1,
        "labels": {
          "jobdriver.backups.cozystack.io/mode": "restore",
          "jobdriver.backups.cozystack.io/restorejob": "sessions-into-staging",
          "velero.io/exclude-from-backup": "true"
        },
        "name": "sessions-into-staging-restore",
        "namespace": "tenant-shop",
        "ownerReferences": [
          {
            "apiVersion": "backups.cozystack.io/v1alpha1",
            "blockOwnerDeletion": true,
            "controller": true,
            "kind": "RestoreJob",
            "name": "sessions-into-staging",
            "uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"
          }
        ],
        "resourceVersion": "13",
        "uid": "008dbbd4-364f-58f5-96a9-a241801cc50c"
      },
      "spec": {
        "backoffLimit": 2,
        "template": {
          "metadata": {
            "labels": {
              "jobdriver.backups.cozystack.io/mode": "restore",
              "jobdriver.backups.cozystack.io/restorejob": "sessions-into-staging",
              "velero.io/exclude-from-backup": "true"
            }
          },
          "spec": {
            "containers": [
              {
                "args": [
                  "--mode=restore",
                  "--object=sessions-before-upgrade.rdb",
                  "--into=sessions-staging.tenant-shop.svc",
                  "--bucket=silver-backups"
                ],
                "image": "registry.example.net/tools/rdb-mover:2.4.1",
                "name": "mover"
              }
            ],
            "restartPolicy": "Never"
          }
        }
      }
    }
unchanged:
  - config.yaml
  - manifests/backups.yaml
  - base/backups.yaml
  - manifests/restore.yaml
  - base/restore.yaml
  - state/meta.json
  - state/backups.cozystack.io/backup/tenant-shop/sessions-before-upgrade.json
  - state/backups.cozystack.io/backup/tenant-shop/sessions-redis-29932580.json
  - state/backups.cozystack.io/restorejob/tenant-shop/sessions-into-staging.json
  - state/backups.cozystack.io/restorejob/tenant-shop/sessions-too-early.json
  - state/events.k8s.io/event/tenant-shop/sessions-into-staging.4368a67775bddc88.json
  - state/events.k8s.io/event/tenant-shop/sessions-too-early.36d889c73ee11838.json
  - state/jobdriver.backups.cozystack.io/jobbackupstrategy/_/redis-rdb-to-s3.json
stored:
  plan --from capture.yaml:
    - RestoreJob/sessions-into-staging 3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61 started
    - RestoreJob/sessions-too-early 4b6d8fa2-3e5a-4c7b-9d1f-0a2b3c4d5e71 pending
  plan -f manifests --config config.yaml --state state --now 2026-11-29T16:30:20Z:
    - RestoreJob/sessions-into-staging 3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61 running
    - RestoreJob/sessions-too-early 4b6d8fa2-3e5a-4c7b-9d1f-0a2b3c4d5e71 pending
  stored values:
    - '"eventTime": "2026-11-29T16:30:20.000000Z"'
    - '"lastTransitionTime": "2026-11-29T16:30:20Z"'
    - '"minutehand.dev/managed-job": "true"'
    - '"minutehand.dev/owner-uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"'
    - '"minutehand.dev/pinned-strategy": "{\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"}}"'
    - '"minutehand.dev/record": "{\"name\":\"sessions-into-staging\",\"phase\":\"Running\",\"startedAt\":\"2026-11-29T16:30:20Z\",\"uid\":\"3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61\"}"'
    - '"uid": "008dbbd4-364f-58f5-96a9-a241801cc50c"'
    - '"uid": "00d7c506-faf4-5bac-958b-4b96333c158e"'
    - '"uid": "1f0c8d63-7a53-4f0c-9d51-3b0e6a7c2d02"'
    - '"uid": "3a5c7e91-2d4f-4b6a-8c0e-9f1a2b3c4d61"'
    - '"uid": "4b6d8fa2-3e5a-4c7b-9d1f-0a2b3c4d5e71"'
    - '"uid": "720104ad-74a6-5016-94ae-701413715f51"'
    - '"uid": "7e9a1bc5-6b8d-4fae-9a4c-3d5e6f7a8b91"'
    - '"uid": "8fab2cd6-7c9e-40bf-8b5d-4e6f7a8b9ca1"'
