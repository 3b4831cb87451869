now: 2026-11-29T16:20:20Z
files:
  plan.json: |
    {
      "counts": {
        "creates": 1,
        "deletes": 0,
        "events": 1,
        "schedules": 1,
        "statuses": 1,
        "unchanged": 0,
        "verdicts": {
          "fired": 1
        },
        "works": {
          "annotations": 1,
          "creates": 3,
          "events": 3,
          "orders": 3,
          "releases": 0,
          "states": {
            "started": 2,
            "succeeded": 1
          },
          "statuses": 6
        }
      },
      "diagnostics": [
        {
          "code": "RestoreUnsupported",
          "fix": "keep admissionPolicies.account on in the chart, or apply policies/admission/cozystack-restores.yaml",
          "object": {
            "group": "backups.cozystack.io",
            "kind": "BackupJob",
            "name": "sessions-before-upgrade",
            "namespace": "tenant-shop"
          },
          "path": [
            "spec",
            "backupClassName"
          ],
          "place": {
            "column": 20,
            "document": 4,
            "file": "manifests/backup-jobs.yaml",
            "line": 114
          },
          "severity": "note",
          "what": "on Cozystack, a restore needs the admission policy cozystack-restores",
          "why": "Cozystack's backupstrategy-controller fails the RestoreJobs of other drivers, unless that policy stops it"
        }
      ],
      "formatVersion": 1,
      "graceSeconds": 90,
      "now": "2026-11-29T16:20:20Z",
      "schedules": [
        {
          "apiVersion": "backups.cozystack.io/v1alpha1",
          "changes": [
            {
              "body": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "BackupJob",
                "metadata": {
                  "annotations": {
                    "minutehand.dev/owner-uid": "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70",
                    "minutehand.dev/slot": "2026-11-29T16:20:00Z"
                  },
                  "name": "sessions-redis-29932820",
                  "namespace": "tenant-shop",
                  "ownerReferences": [
                    {
                      "apiVersion": "backups.cozystack.io/v1alpha1",
                      "blockOwnerDeletion": true,
                      "controller": true,
                      "kind": "Plan",
                      "name": "sessions-redis",
                      "uid": "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                    }
                  ]
                },
                "spec": {
                  "applicationRef": {
                    "apiGroup": "apps.cozystack.io",
                    "kind": "Redis",
                    "name": "sessions"
                  },
                  "backupClassName": "silver",
                  "planRef": {
                    "name": "sessions-redis"
                  }
                }
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "BackupJob",
                "name": "sessions-redis-29932820",
                "namespace": "tenant-shop"
              },
              "reason": "SlotDue",
              "slot": "2026-11-29T16:20:00Z",
              "verb": "create"
            },
            {
              "diff": [
                {
                  "after": "2026-11-29T16:20:00Z",
                  "before": "2026-11-29T12:20:00Z",
                  "path": "/status/lastScheduleTime"
                }
              ],
              "fields": {
                "lastScheduleTime": "2026-11-29T16:20:00Z"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "Plan",
                "name": "sessions-redis",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "body": {
                "action": "Schedule",
                "apiVersion": "events.k8s.io/v1",
                "eventTime": "2026-11-29T16:20:20.000000Z",
                "kind": "Event",
                "metadata": {
                  "name": "sessions-redis.303ee11928fc8802",
                  "namespace": "tenant-shop"
                },
                "note": "created sessions-redis-29932820 for slot 2026-11-29T16:20:00Z",
                "reason": "BackupJobCreated",
                "regarding": {
                  "apiVersion": "backups.cozystack.io/v1alpha1",
                  "kind": "Plan",
                  "name": "sessions-redis",
                  "namespace": "tenant-shop",
                  "uid": "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                },
                "reportingController": "minutehand",
                "reportingInstance": "minutehand",
                "type": "Normal"
              },
              "object": {
                "apiVersion": "events.k8s.io/v1",
                "kind": "Event",
                "name": "sessions-redis.303ee11928fc8802",
                "namespace": "tenant-shop"
              },
              "reason": "Transition",
              "slot": "2026-11-29T16:20:00Z",
              "verb": "event"
            }
          ],
          "kind": "Plan",
          "name": "sessions-redis",
          "namespace": "tenant-shop",
          "resourceVersion": "0",
          "uid": "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70",
          "verdict": {
            "code": "fired",
            "lateSeconds": 20,
            "next": "2026-11-29T20:20:00Z",
            "reason": "BackupJobCreated",
            "runs": [
              "sessions-redis-29932820"
            ],
            "slot": "2026-11-29T16:20:00Z"
          }
        }
      ],
      "works": [
        {
          "apiVersion": "backups.cozystack.io/v1alpha1",
          "changes": [
            {
              "diff": [
                {
                  "after": [
                    {
                      "lastTransitionTime": "2026-11-29T16:20:20Z",
                      "message": "Job sessions-before-upgrade-backup is being created",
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
                  "after": "2026-11-29T16:20:20Z",
                  "path": "/status/startedAt"
                }
              ],
              "fields": {
                "conditions": [
                  {
                    "lastTransitionTime": "2026-11-29T16:20:20Z",
                    "message": "Job sessions-before-upgrade-backup is being created",
                    "observedGeneration": 1,
                    "reason": "JobStarting",
                    "status": "False",
                    "type": "Ready"
                  }
                ],
                "phase": "Running",
                "startedAt": "2026-11-29T16:20:20Z"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "BackupJob",
                "name": "sessions-before-upgrade",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "body": {
                "apiVersion": "batch/v1",
                "kind": "Job",
                "metadata": {
                  "annotations": {
                    "minutehand.dev/owner-uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51",
                    "minutehand.dev/pinned-strategy": "{\"artifact\":{\"uri\":\"s3://silver-backups/tenant-shop/sessions-before-upgrade.rdb\"},\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"}}"
                  },
                  "labels": {
                    "jobdriver.backups.cozystack.io/backupjob": "sessions-before-upgrade",
                    "jobdriver.backups.cozystack.io/mode": "backup",
                    "velero.io/exclude-from-backup": "true"
                  },
                  "name": "sessions-before-upgrade-backup",
                  "namespace": "tenant-shop",
                  "ownerReferences": [
                    {
                      "apiVersion": "backups.cozystack.io/v1alpha1",
                      "blockOwnerDeletion": true,
                      "controller": true,
                      "kind": "BackupJob",
                      "name": "sessions-before-upgrade",
                      "uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51"
                    }
                  ]
                },
                "spec": {
                  "activeDeadlineSeconds": 2700,
                  "backoffLimit": 2,
                  "template": {
                    "metadata": {
                      "labels": {
                        "jobdriver.backups.cozystack.io/backupjob": "sessions-before-upgrade",
                        "jobdriver.backups.cozystack.io/mode": "backup",
                        "velero.io/exclude-from-backup": "true"
                      }
                    },
                    "spec": {
                      "containers": [
                        {
                          "args": [
                            "--mode=backup",
                            "--host=sessions.tenant-shop.svc",
                            "--object=sessions-before-upgrade.rdb",
                            "--bucket=silver-backups",
                            "--storage-class=STANDARD_IA"
                          ],
                          "image": "registry.example.net/tools/rdb-mover:2.4.1",
                          "name": "mover",
                          "resources": {
                            "limits": {
                              "memory": "512Mi"
                            },
                            "requests": {
                              "cpu": "100m",
                              "memory": "128Mi"
                            }
                          }
                        }
                      ],
                      "restartPolicy": "Never",
                      "serviceAccountName": "backup-runner"
                    }
                  }
                }
              },
              "object": {
                "apiVersion": "batch/v1",
                "kind": "Job",
                "name": "sessions-before-upgrade-backup",
                "namespace": "tenant-shop"
              },
              "reason": "WorkStarted",
              "verb": "create"
            },
            {
              "diff": [
                {
                  "after": "Job sessions-before-upgrade-backup was created",
                  "before": "Job sessions-before-upgrade-backup is being created",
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
                    "lastTransitionTime": "2026-11-29T16:20:20Z",
                    "message": "Job sessions-before-upgrade-backup was created",
                    "observedGeneration": 1,
                    "reason": "JobCreated",
                    "status": "False",
                    "type": "Ready"
                  }
                ],
                "phase": "Running",
                "startedAt": "2026-11-29T16:20:20Z"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "BackupJob",
                "name": "sessions-before-upgrade",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "body": {
                "action": "Backup",
                "apiVersion": "events.k8s.io/v1",
                "eventTime": "2026-11-29T16:20:20.000000Z",
                "kind": "Event",
                "metadata": {
                  "name": "sessions-before-upgrade.899964fe6d79b503",
                  "namespace": "tenant-shop"
                },
                "note": "Job sessions-before-upgrade-backup was created",
                "reason": "BackupStarted",
                "regarding": {
                  "apiVersion": "backups.cozystack.io/v1alpha1",
                  "kind": "BackupJob",
                  "name": "sessions-before-upgrade",
                  "namespace": "tenant-shop",
                  "uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51"
                },
                "reportingController": "minutehand",
                "reportingInstance": "minutehand",
                "type": "Normal"
              },
              "object": {
                "apiVersion": "events.k8s.io/v1",
                "kind": "Event",
                "name": "sessions-before-upgrade.899964fe6d79b503",
                "namespace": "tenant-shop"
              },
              "reason": "Transition",
              "verb": "event"
            }
          ],
          "detail": "Job sessions-before-upgrade-backup was created",
          "driver": "job-driver",
          "kind": "BackupJob",
          "name": "sessions-before-upgrade",
          "namespace": "tenant-shop",
          "reason": "BackupStarted",
          "resourceVersion": "0",
          "state": "started",
          "uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51"
        },
        {
          "apiVersion": "backups.cozystack.io/v1alpha1",
          "changes": [
            {
              "body": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "Backup",
                "metadata": {
                  "annotations": {
                    "minutehand.dev/artifact": "{\"checksum\":\"sha256:9f2c6f0f0a2b7d1c5e8b3a4d6c7f8091a2b3c4d5e6f708192a3b4c5d6e7f8091\",\"sizeBytes\":734003200,\"uri\":\"s3://silver-backups/tenant-shop/sessions-redis-29932580.rdb\"}",
                    "minutehand.dev/owner-uid": "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"
                  },
                  "labels": {
                    "backups.cozystack.io/application-kind": "Redis",
                    "backups.cozystack.io/application-name": "sessions",
                    "backups.cozystack.io/plan": "sessions-redis",
                    "jobdriver.backups.cozystack.io/backupjob": "sessions-redis-29932580"
                  },
                  "name": "sessions-redis-29932580",
                  "namespace": "tenant-shop"
                },
                "spec": {
                  "applicationRef": {
                    "apiGroup": "apps.cozystack.io",
                    "kind": "Redis",
                    "name": "sessions"
                  },
                  "driverMetadata": {
                    "jobdriver.backups.cozystack.io/parameter/bucket": "silver-backups",
                    "jobdriver.backups.cozystack.io/parameter/storageClass": "STANDARD_IA"
                  },
                  "planRef": {
                    "name": "sessions-redis"
                  },
                  "strategyRef": {
                    "apiGroup": "jobdriver.backups.cozystack.io",
                    "kind": "JobBackupStrategy",
                    "name": "redis-rdb-to-s3"
                  },
                  "takenAt": "2026-11-29T16:19:58Z"
                },
                "status": {
                  "artifact": {
                    "checksum": "sha256:9f2c6f0f0a2b7d1c5e8b3a4d6c7f8091a2b3c4d5e6f708192a3b4c5d6e7f8091",
                    "sizeBytes": 734003200,
                    "uri": "s3://silver-backups/tenant-shop/sessions-redis-29932580.rdb"
                  },
                  "phase": "Ready"
                }
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "Backup",
                "name": "sessions-redis-29932580",
                "namespace": "tenant-shop"
              },
              "reason": "WorkDone",
              "verb": "create"
            },
            {
              "diff": [
                {
                  "after": {
                    "checksum": "sha256:9f2c6f0f0a2b7d1c5e8b3a4d6c7f8091a2b3c4d5e6f708192a3b4c5d6e7f8091",
                    "sizeBytes": 734003200,
                    "uri": "s3://silver-backups/tenant-shop/sessions-redis-29932580.rdb"
                  },
                  "path": "/status/artifact"
                },
                {
                  "after": "Ready",
                  "path": "/status/phase"
                }
              ],
              "fields": {
                "artifact": {
                  "checksum": "sha256:9f2c6f0f0a2b7d1c5e8b3a4d6c7f8091a2b3c4d5e6f708192a3b4c5d6e7f8091",
                  "sizeBytes": 734003200,
                  "uri": "s3://silver-backups/tenant-shop/sessions-redis-29932580.rdb"
                },
                "phase": "Ready"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "Backup",
                "name": "sessions-redis-29932580",
                "namespace": "tenant-shop"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "annotations": {
                "minutehand.dev/record": "{\"completedAt\":\"2026-11-29T16:19:58Z\",\"name\":\"sessions-redis-29932580\",\"phase\":\"Succeeded\",\"startedAt\":\"2026-11-29T12:21:20Z\",\"uid\":\"7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21\"}"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "BackupJob",
                "name": "sessions-redis-29932580",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"
              },
              "reason": "Recorded",
              "verb": "annotate"
            },
            {
              "diff": [
                {
                  "after": {
                    "name": "sessions-redis-29932580"
                  },
                  "path": "/status/backupRef"
                },
                {
                  "after": "2026-11-29T16:19:58Z",
                  "path": "/status/completedAt"
                },
                {
                  "after": "2026-11-29T16:20:20Z",
                  "before": "2026-11-29T12:21:20Z",
                  "path": "/status/conditions/0/lastTransitionTime"
                },
                {
                  "after": "Backup sessions-redis-29932580 was taken",
                  "before": "the Job sessions-redis-29932580-backup was created",
                  "path": "/status/conditions/0/message"
                },
                {
                  "after": "BackupCompleted",
                  "before": "JobCreated",
                  "path": "/status/conditions/0/reason"
                },
                {
                  "after": "True",
                  "before": "False",
                  "path": "/status/conditions/0/status"
                },
                {
                  "after": "Succeeded",
                  "before": "Running",
                  "path": "/status/phase"
                }
              ],
              "fields": {
                "backupRef": {
                  "name": "sessions-redis-29932580"
                },
                "completedAt": "2026-11-29T16:19:58Z",
                "conditions": [
                  {
                    "lastTransitionTime": "2026-11-29T16:20:20Z",
                    "message": "Backup sessions-redis-29932580 was taken",
                    "observedGeneration": 1,
                    "reason": "BackupCompleted",
                    "status": "True",
                    "type": "Ready"
                  }
                ],
                "phase": "Succeeded",
                "startedAt": "2026-11-29T12:21:20Z"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "BackupJob",
                "name": "sessions-redis-29932580",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "body": {
                "action": "Backup",
                "apiVersion": "events.k8s.io/v1",
                "eventTime": "2026-11-29T16:20:20.000000Z",
                "kind": "Event",
                "metadata": {
                  "name": "sessions-redis-29932580.9d17b547b45292b8",
                  "namespace": "tenant-shop"
                },
                "note": "Backup sessions-redis-29932580 was taken",
                "reason": "BackupCompleted",
                "regarding": {
                  "apiVersion": "backups.cozystack.io/v1alpha1",
                  "kind": "BackupJob",
                  "name": "sessions-redis-29932580",
                  "namespace": "tenant-shop",
                  "uid": "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"
                },
                "reportingController": "minutehand",
                "reportingInstance": "minutehand",
                "type": "Normal"
              },
              "object": {
                "apiVersion": "events.k8s.io/v1",
                "kind": "Event",
                "name": "sessions-redis-29932580.9d17b547b45292b8",
                "namespace": "tenant-shop"
              },
              "reason": "Transition",
              "verb": "event"
            }
          ],
          "detail": "Backup sessions-redis-29932580 was taken",
          "driver": "job-driver",
          "kind": "BackupJob",
          "name": "sessions-redis-29932580",
          "namespace": "tenant-shop",
          "reason": "BackupCompleted",
          "resourceVersion": "0",
          "state": "succeeded",
          "uid": "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"
        },
        {
          "apiVersion": "backups.cozystack.io/v1alpha1",
          "changes": [
            {
              "diff": [
                {
                  "after": [
                    {
                      "lastTransitionTime": "2026-11-29T16:20:20Z",
                      "message": "Job sessions-redis-29932820-backup is being created",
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
                  "after": "2026-11-29T16:20:20Z",
                  "path": "/status/startedAt"
                }
              ],
              "fields": {
                "conditions": [
                  {
                    "lastTransitionTime": "2026-11-29T16:20:20Z",
                    "message": "Job sessions-redis-29932820-backup is being created",
                    "reason": "JobStarting",
                    "status": "False",
                    "type": "Ready"
                  }
                ],
                "phase": "Running",
                "startedAt": "2026-11-29T16:20:20Z"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "BackupJob",
                "name": "sessions-redis-29932820",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "00000000-0000-0000-0000-000000000000"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "body": {
                "apiVersion": "batch/v1",
                "kind": "Job",
                "metadata": {
                  "annotations": {
                    "minutehand.dev/owner-uid": "00000000-0000-0000-0000-000000000000",
                    "minutehand.dev/pinned-strategy": "{\"artifact\":{\"uri\":\"s3://silver-backups/tenant-shop/sessions-redis-29932820.rdb\"},\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"}}",
                    "minutehand.dev/slot": "2026-11-29T16:20:00Z",
                    "minutehand.dev/spec-hash": "3ad41b14"
                  },
                  "labels": {
                    "jobdriver.backups.cozystack.io/backupjob": "sessions-redis-29932820",
                    "jobdriver.backups.cozystack.io/mode": "backup",
                    "velero.io/exclude-from-backup": "true"
                  },
                  "name": "sessions-redis-29932820-backup",
                  "namespace": "tenant-shop",
                  "ownerReferences": [
                    {
                      "apiVersion": "backups.cozystack.io/v1alpha1",
                      "blockOwnerDeletion": true,
                      "controller": true,
                      "kind": "BackupJob",
                      "name": "sessions-redis-29932820",
                      "uid": "00000000-0000-0000-0000-000000000000"
                    }
                  ]
                },
                "spec": {
                  "activeDeadlineSeconds": 2700,
                  "backoffLimit": 2,
                  "template": {
                    "metadata": {
                      "labels": {
                        "jobdriver.backups.cozystack.io/backupjob": "sessions-redis-29932820",
                        "jobdriver.backups.cozystack.io/mode": "backup",
                        "velero.io/exclude-from-backup": "true"
                      }
                    },
                    "spec": {
                      "containers": [
                        {
                          "args": [
                            "--mode=backup",
                            "--host=sessions.tenant-shop.svc",
                            "--object=sessions-redis-29932820.rdb",
                            "--bucket=silver-backups",
                            "--storage-class=STANDARD_IA"
                          ],
                          "image": "registry.example.net/tools/rdb-mover:2.4.1",
                          "name": "mover",
                          "resources": {
                            "limits": {
                              "memory": "512Mi"
                            },
                            "requests": {
                              "cpu": "100m",
                              "memory": "128Mi"
                            }
                          }
                        }
                      ],
                      "restartPolicy": "Never",
                      "serviceAccountName": "backup-runner"
                    }
                  }
                }
              },
              "object": {
                "apiVersion": "batch/v1",
                "kind": "Job",
                "name": "sessions-redis-29932820-backup",
                "namespace": "tenant-shop"
              },
              "reason": "WorkStarted",
              "verb": "create"
            },
            {
              "diff": [
                {
                  "after": "Job sessions-redis-29932820-backup was created",
                  "before": "Job sessions-redis-29932820-backup is being created",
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
                    "lastTransitionTime": "2026-11-29T16:20:20Z",
                    "message": "Job sessions-redis-29932820-backup was created",
                    "reason": "JobCreated",
                    "status": "False",
                    "type": "Ready"
                  }
                ],
                "phase": "Running",
                "startedAt": "2026-11-29T16:20:20Z"
              },
              "object": {
                "apiVersion": "backups.cozystack.io/v1alpha1",
                "kind": "BackupJob",
                "name": "sessions-redis-29932820",
                "namespace": "tenant-shop"
              },
              "precondition": {
                "resourceVersion": "0",
                "uid": "00000000-0000-0000-0000-000000000000"
              },
              "reason": "StatusChanged",
              "subresource": "status",
              "verb": "apply"
            },
            {
              "body": {
                "action": "Backup",
                "apiVersion": "events.k8s.io/v1",
                "eventTime": "2026-11-29T16:20:20.000000Z",
                "kind": "Event",
                "metadata": {
                  "name": "sessions-redis-29932820.48fe439c9b4492c9",
                  "namespace": "tenant-shop"
                },
                "note": "Job sessions-redis-29932820-backup was created",
                "reason": "BackupStarted",
                "regarding": {
                  "apiVersion": "backups.cozystack.io/v1alpha1",
                  "kind": "BackupJob",
                  "name": "sessions-redis-29932820",
                  "namespace": "tenant-shop",
                  "uid": "00000000-0000-0000-0000-000000000000"
                },
                "reportingController": "minutehand",
                "reportingInstance": "minutehand",
                "type": "Normal"
              },
              "object": {
                "apiVersion": "events.k8s.io/v1",
                "kind": "Event",
                "name": "sessions-redis-29932820.48fe439c9b4492c9",
                "namespace": "tenant-shop"
              },
              "reason": "Transition",
              "verb": "event"
            }
          ],
          "detail": "Job sessions-redis-29932820-backup was created",
          "driver": "job-driver",
          "followUp": true,
          "kind": "BackupJob",
          "name": "sessions-redis-29932820",
          "namespace": "tenant-shop",
          "reason": "BackupStarted",
          "resourceVersion": "0",
          "state": "started",
          "uid": "00000000-0000-0000-0000-000000000000"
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
        name: sessions
        namespace: tenant-shop
        object:
          apiVersion: apps.cozystack.io/v1alpha1
          kind: Redis
          metadata:
            creationTimestamp: "2026-11-29T16:20:20Z"
            generation: 1
            name: sessions
            namespace: tenant-shop
            resourceVersion: "0"
            uid: "4e9b5a40-77a0-4d4d-8f4c-0f8d0c1d7c11"
          spec:
            replicas: 3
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
      - group: ""
        kind: Pod
        labels:
          batch.kubernetes.io/job-name: sessions-redis-29932580-backup
        namespace: tenant-shop
        objects:
          - assumedCreation: true
            object:
              apiVersion: v1
              kind: Pod
              metadata:
                creationTimestamp: "2026-11-29T16:20:20Z"
                generation: 1
                labels:
                  batch.kubernetes.io/job-name: sessions-redis-29932580-backup
                name: sessions-redis-29932580-backup-x7k2p
                namespace: tenant-shop
                ownerReferences:
                  - apiVersion: batch/v1
                    blockOwnerDeletion: true
                    controller: true
                    kind: Job
                    name: sessions-redis-29932580-backup
                    uid: "2c7d1e90-6b8f-4c3a-8e5d-0a9b8c7d6e31"
                resourceVersion: "0"
                uid: "5d8e2fa1-1c9a-4e4b-9f6e-1b0c9d8e7f41"
              spec:
                containers:
                  - image: "registry.example.net/tools/rdb-mover:2.4.1"
                    name: mover
              status:
                containerStatuses:
                  - name: mover
                    state:
                      terminated:
                        exitCode: 0
                        message: "{\"sizeBytes\": 734003200, \"checksum\": \"sha256:9f2c6f0f0a2b7d1c5e8b3a4d6c7f8091a2b3c4d5e6f708192a3b4c5d6e7f8091\"}"
                phase: Succeeded
            places:
              document: 3
              fields:
                "": "74:1"
                /apiVersion: "74:1 | 74:13"
                /kind: "75:1 | 75:7"
                /metadata: "76:1 | 77:3"
                /metadata/creationTimestamp: "76:1"
                /metadata/generation: "76:1"
                /metadata/labels: "80:3 | 81:5"
                "/metadata/labels/batch.kubernetes.io~1job-name": "81:5 | 81:35"
                /metadata/name: "77:3 | 77:9"
                /metadata/namespace: "78:3 | 78:14"
                /metadata/ownerReferences: "82:3 | 83:5"
                /metadata/ownerReferences/0: "83:7"
                /metadata/ownerReferences/0/apiVersion: "83:7 | 83:19"
                /metadata/ownerReferences/0/blockOwnerDeletion: "88:7 | 88:27"
                /metadata/ownerReferences/0/controller: "87:7 | 87:19"
                /metadata/ownerReferences/0/kind: "84:7 | 84:13"
                /metadata/ownerReferences/0/name: "85:7 | 85:13"
                /metadata/ownerReferences/0/uid: "86:7 | 86:12"
                /metadata/resourceVersion: "76:1"
                /metadata/uid: "79:3 | 79:8"
                /spec: "89:1 | 90:3"
                /spec/containers: "90:3 | 91:5"
                /spec/containers/0: "91:7"
                /spec/containers/0/image: "92:7 | 92:14"
                /spec/containers/0/name: "91:7 | 91:13"
                /status: "93:1 | 94:3"
                /status/containerStatuses: "95:3 | 96:5"
                /status/containerStatuses/0: "96:7"
                /status/containerStatuses/0/name: "96:7 | 96:13"
                /status/containerStatuses/0/state: "97:7 | 98:9"
                /status/containerStatuses/0/state/terminated: "98:9 | 99:11"
                /status/containerStatuses/0/state/terminated/exitCode: "99:11 | 99:21"
                /status/containerStatuses/0/state/terminated/message: "100:11 | 100:20"
                /status/phase: "94:3 | 94:10"
              file: manifests/backup-jobs.yaml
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
        objects:
          - assumedCreation: true
            object:
              apiVersion: backups.cozystack.io/v1alpha1
              kind: BackupClass
              metadata:
                creationTimestamp: "2026-11-29T16:20:20Z"
                generation: 1
                name: silver
                resourceVersion: "0"
                uid: "9a1f7c52-0b2e-4d0a-8a8e-1b5d0e0f3c01"
              spec:
                strategies:
                  - application:
                      kind: Redis
                    parameters:
                      bucket: silver-backups
                      storageClass: STANDARD_IA
                    strategyRef:
                      apiGroup: jobdriver.backups.cozystack.io
                      kind: JobBackupStrategy
                      name: redis-rdb-to-s3
                  - application:
                      kind: VMInstance
                    strategyRef:
                      apiGroup: strategy.backups.cozystack.io
                      kind: Velero
                      name: vm-nightly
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
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "5:3 | 5:8"
                /spec: "6:1 | 7:3"
                /spec/strategies: "7:3 | 8:5"
                /spec/strategies/0: "8:7"
                /spec/strategies/0/application: "8:7 | 9:9"
                /spec/strategies/0/application/kind: "9:9 | 9:15"
                /spec/strategies/0/parameters: "14:7 | 15:9"
                /spec/strategies/0/parameters/bucket: "15:9 | 15:17"
                /spec/strategies/0/parameters/storageClass: "16:9 | 16:23"
                /spec/strategies/0/strategyRef: "10:7 | 11:9"
                /spec/strategies/0/strategyRef/apiGroup: "11:9 | 11:19"
                /spec/strategies/0/strategyRef/kind: "12:9 | 12:15"
                /spec/strategies/0/strategyRef/name: "13:9 | 13:15"
                /spec/strategies/1: "17:7"
                /spec/strategies/1/application: "17:7 | 18:9"
                /spec/strategies/1/application/kind: "18:9 | 18:15"
                /spec/strategies/1/strategyRef: "19:7 | 20:9"
                /spec/strategies/1/strategyRef/apiGroup: "20:9 | 20:19"
                /spec/strategies/1/strategyRef/kind: "21:9 | 21:15"
                /spec/strategies/1/strategyRef/name: "22:9 | 22:15"
              file: manifests/class.yaml
        state: read
      - group: backups.cozystack.io
        kind: BackupJob
        objects:
          - object:
              apiVersion: backups.cozystack.io/v1alpha1
              kind: BackupJob
              metadata:
                creationTimestamp: "2026-11-29T16:20:05Z"
                generation: 1
                name: sessions-before-upgrade
                namespace: tenant-shop
                resourceVersion: "0"
                uid: "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51"
              spec:
                applicationRef:
                  kind: Redis
                  name: sessions
                backupClassName: silver
            places:
              document: 4
              fields:
                "": "102:1"
                /apiVersion: "102:1 | 102:13"
                /kind: "103:1 | 103:7"
                /metadata: "104:1 | 105:3"
                /metadata/creationTimestamp: "109:3 | 109:22"
                /metadata/generation: "108:3 | 108:15"
                /metadata/name: "105:3 | 105:9"
                /metadata/namespace: "106:3 | 106:14"
                /metadata/resourceVersion: "104:1"
                /metadata/uid: "107:3 | 107:8"
                /spec: "110:1 | 111:3"
                /spec/applicationRef: "111:3 | 112:5"
                /spec/applicationRef/kind: "112:5 | 112:11"
                /spec/applicationRef/name: "113:5 | 113:11"
                /spec/backupClassName: "114:3 | 114:20"
              file: manifests/backup-jobs.yaml
          - object:
              apiVersion: backups.cozystack.io/v1alpha1
              kind: BackupJob
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                  minutehand.dev/slot: "2026-11-29T12:20:00Z"
                creationTimestamp: "2026-11-29T12:20:20Z"
                generation: 1
                name: sessions-redis-29932580
                namespace: tenant-shop
                ownerReferences:
                  - apiVersion: backups.cozystack.io/v1alpha1
                    blockOwnerDeletion: true
                    controller: true
                    kind: Plan
                    name: sessions-redis
                    uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                resourceVersion: "0"
                uid: "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"
              spec:
                applicationRef:
                  apiGroup: apps.cozystack.io
                  kind: Redis
                  name: sessions
                backupClassName: silver
                planRef:
                  name: sessions-redis
              status:
                conditions:
                  - lastTransitionTime: "2026-11-29T12:21:20Z"
                    message: the Job sessions-redis-29932580-backup was created
                    observedGeneration: 1
                    reason: JobCreated
                    status: "False"
                    type: Ready
                phase: Running
                startedAt: "2026-11-29T12:21:20Z"
            places:
              document: 1
              fields:
                "": "1:1"
                /apiVersion: "1:1 | 1:13"
                /kind: "2:1 | 2:7"
                /metadata: "3:1 | 4:3"
                /metadata/annotations: "9:3 | 10:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "11:5 | 11:31"
                "/metadata/annotations/minutehand.dev~1slot": "10:5 | 10:26"
                /metadata/creationTimestamp: "8:3 | 8:22"
                /metadata/generation: "7:3 | 7:15"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "5:3 | 5:14"
                /metadata/ownerReferences: "12:3 | 13:5"
                /metadata/ownerReferences/0: "13:7"
                /metadata/ownerReferences/0/apiVersion: "13:7 | 13:19"
                /metadata/ownerReferences/0/blockOwnerDeletion: "18:7 | 18:27"
                /metadata/ownerReferences/0/controller: "17:7 | 17:19"
                /metadata/ownerReferences/0/kind: "14:7 | 14:13"
                /metadata/ownerReferences/0/name: "15:7 | 15:13"
                /metadata/ownerReferences/0/uid: "16:7 | 16:12"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "6:3 | 6:8"
                /spec: "19:1 | 20:3"
                /spec/applicationRef: "22:3 | 23:5"
                /spec/applicationRef/apiGroup: "23:5 | 23:15"
                /spec/applicationRef/kind: "24:5 | 24:11"
                /spec/applicationRef/name: "25:5 | 25:11"
                /spec/backupClassName: "26:3 | 26:20"
                /spec/planRef: "20:3 | 21:5"
                /spec/planRef/name: "21:5 | 21:11"
                /status: "27:1 | 28:3"
                /status/conditions: "30:3 | 31:5"
                /status/conditions/0: "31:7"
                /status/conditions/0/lastTransitionTime: "36:7 | 36:27"
                /status/conditions/0/message: "34:7 | 34:16"
                /status/conditions/0/observedGeneration: "35:7 | 35:27"
                /status/conditions/0/reason: "33:7 | 33:15"
                /status/conditions/0/status: "32:7 | 32:15"
                /status/conditions/0/type: "31:7 | 31:13"
                /status/phase: "28:3 | 28:10"
                /status/startedAt: "29:3 | 29:14"
              file: manifests/backup-jobs.yaml
        state: read
      - group: backups.cozystack.io
        kind: Plan
        objects:
          - object:
              apiVersion: backups.cozystack.io/v1alpha1
              kind: Plan
              metadata:
                creationTimestamp: "2026-11-01T09:00:00Z"
                generation: 1
                name: sessions-redis
                namespace: tenant-shop
                resourceVersion: "0"
                uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
              spec:
                applicationRef:
                  kind: Redis
                  name: sessions
                backupClassName: silver
                schedule:
                  cron: "20 */4 * * *"
                  type: cron
              status:
                lastScheduleTime: "2026-11-29T12:20:00Z"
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
                /spec/applicationRef: "10:3 | 11:5"
                /spec/applicationRef/kind: "11:5 | 11:11"
                /spec/applicationRef/name: "12:5 | 12:11"
                /spec/backupClassName: "13:3 | 13:20"
                /spec/schedule: "14:3 | 15:5"
                /spec/schedule/cron: "16:5 | 16:11"
                /spec/schedule/type: "15:5 | 15:11"
                /status: "17:1 | 18:3"
                /status/lastScheduleTime: "18:3 | 18:21"
              file: manifests/plan.yaml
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
        objects:
          - object:
              apiVersion: batch/v1
              kind: Job
              metadata:
                annotations:
                  minutehand.dev/owner-uid: "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"
                  minutehand.dev/pinned-strategy: "{\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"},\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"artifact\":{\"uri\":\"s3://silver-backups/tenant-shop/sessions-redis-29932580.rdb\"}}"
                creationTimestamp: "2026-11-29T12:21:20Z"
                generation: 1
                labels:
                  jobdriver.backups.cozystack.io/backupjob: sessions-redis-29932580
                  jobdriver.backups.cozystack.io/mode: backup
                name: sessions-redis-29932580-backup
                namespace: tenant-shop
                ownerReferences:
                  - apiVersion: backups.cozystack.io/v1alpha1
                    blockOwnerDeletion: true
                    controller: true
                    kind: BackupJob
                    name: sessions-redis-29932580
                    uid: "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"
                resourceVersion: "0"
                uid: "2c7d1e90-6b8f-4c3a-8e5d-0a9b8c7d6e31"
              spec:
                backoffLimit: 2
                template:
                  spec:
                    containers:
                      - image: "registry.example.net/tools/rdb-mover:2.4.1"
                        name: mover
                    restartPolicy: Never
              status:
                completionTime: "2026-11-29T16:19:58Z"
                conditions:
                  - lastTransitionTime: "2026-11-29T16:19:58Z"
                    status: "True"
                    type: Complete
                startTime: "2026-11-29T12:21:20Z"
            places:
              document: 2
              fields:
                "": "38:1"
                /apiVersion: "38:1 | 38:13"
                /kind: "39:1 | 39:7"
                /metadata: "40:1 | 41:3"
                /metadata/annotations: "48:3 | 49:5"
                "/metadata/annotations/minutehand.dev~1owner-uid": "49:5 | 49:31"
                "/metadata/annotations/minutehand.dev~1pinned-strategy": "50:5 | 50:37"
                /metadata/creationTimestamp: "44:3 | 44:22"
                /metadata/generation: "40:1"
                /metadata/labels: "45:3 | 46:5"
                "/metadata/labels/jobdriver.backups.cozystack.io~1backupjob": "47:5 | 47:47"
                "/metadata/labels/jobdriver.backups.cozystack.io~1mode": "46:5 | 46:42"
                /metadata/name: "41:3 | 41:9"
                /metadata/namespace: "42:3 | 42:14"
                /metadata/ownerReferences: "51:3 | 52:5"
                /metadata/ownerReferences/0: "52:7"
                /metadata/ownerReferences/0/apiVersion: "52:7 | 52:19"
                /metadata/ownerReferences/0/blockOwnerDeletion: "57:7 | 57:27"
                /metadata/ownerReferences/0/controller: "56:7 | 56:19"
                /metadata/ownerReferences/0/kind: "53:7 | 53:13"
                /metadata/ownerReferences/0/name: "54:7 | 54:13"
                /metadata/ownerReferences/0/uid: "55:7 | 55:12"
                /metadata/resourceVersion: "40:1"
                /metadata/uid: "43:3 | 43:8"
                /spec: "58:1 | 59:3"
                /spec/backoffLimit: "59:3 | 59:17"
                /spec/template: "60:3 | 61:5"
                /spec/template/spec: "61:5 | 62:7"
                /spec/template/spec/containers: "63:7 | 64:9"
                /spec/template/spec/containers/0: "64:11"
                /spec/template/spec/containers/0/image: "65:11 | 65:18"
                /spec/template/spec/containers/0/name: "64:11 | 64:17"
                /spec/template/spec/restartPolicy: "62:7 | 62:22"
                /status: "66:1 | 67:3"
                /status/completionTime: "68:3 | 68:19"
                /status/conditions: "69:3 | 70:5"
                /status/conditions/0: "70:7"
                /status/conditions/0/lastTransitionTime: "72:7 | 72:27"
                /status/conditions/0/status: "71:7 | 71:15"
                /status/conditions/0/type: "70:7 | 70:13"
                /status/startTime: "67:3 | 67:14"
              file: manifests/backup-jobs.yaml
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
                creationTimestamp: "2026-11-29T16:20:20Z"
                generation: 1
                name: redis-rdb-to-s3
                resourceVersion: "0"
                uid: "1f0c8d63-7a53-4f0c-9d51-3b0e6a7c2d02"
              spec:
                activeDeadlineSeconds: 2700
                artifact:
                  uri: "s3://{{ Parameters.bucket }}/{{ Release.Namespace }}/{{ BackupJob.Name }}.rdb"
                backoffLimit: 2
                template:
                  spec:
                    containers:
                      - args:
                          - "--mode={{ Mode }}"
                          - "--host={{ Release.Name }}.{{ Release.Namespace }}.svc"
                          - "--object={% if Backup %}{{ Backup.Name }}{% else %}{{ BackupJob.Name }}{% endif %}.rdb"
                          - "--bucket={{ Parameters.bucket }}"
                          - "--storage-class={{ Parameters.storageClass }}"
                        image: "registry.example.net/tools/rdb-mover:2.4.1"
                        name: mover
                        resources:
                          limits:
                            memory: "512Mi"
                          requests:
                            cpu: "100m"
                            memory: "128Mi"
                    restartPolicy: Never
                    serviceAccountName: backup-runner
            places:
              document: 2
              fields:
                "": "24:1"
                /apiVersion: "24:1 | 24:13"
                /kind: "25:1 | 25:7"
                /metadata: "26:1 | 27:3"
                /metadata/creationTimestamp: "26:1"
                /metadata/generation: "26:1"
                /metadata/name: "27:3 | 27:9"
                /metadata/resourceVersion: "26:1"
                /metadata/uid: "28:3 | 28:8"
                /spec: "29:1 | 30:3"
                /spec/activeDeadlineSeconds: "31:3 | 31:26"
                /spec/artifact: "48:3 | 49:5"
                /spec/artifact/uri: "49:5 | 49:10"
                /spec/backoffLimit: "30:3 | 30:17"
                /spec/template: "32:3 | 33:5"
                /spec/template/spec: "33:5 | 34:7"
                /spec/template/spec/containers: "36:7 | 37:9"
                /spec/template/spec/containers/0: "37:11"
                /spec/template/spec/containers/0/args: "39:11 | 40:13"
                /spec/template/spec/containers/0/args/0: "40:15"
                /spec/template/spec/containers/0/args/1: "41:15"
                /spec/template/spec/containers/0/args/2: "42:15"
                /spec/template/spec/containers/0/args/3: "43:15"
                /spec/template/spec/containers/0/args/4: "44:15"
                /spec/template/spec/containers/0/image: "38:11 | 38:18"
                /spec/template/spec/containers/0/name: "37:11 | 37:17"
                /spec/template/spec/containers/0/resources: "45:11 | 46:13"
                /spec/template/spec/containers/0/resources/limits: "47:13 | 47:21"
                /spec/template/spec/containers/0/resources/limits/memory: "47:23 | 47:31"
                /spec/template/spec/containers/0/resources/requests: "46:13 | 46:23"
                /spec/template/spec/containers/0/resources/requests/cpu: "46:25 | 46:30"
                /spec/template/spec/containers/0/resources/requests/memory: "46:36 | 46:44"
                /spec/template/spec/restartPolicy: "34:7 | 34:22"
                /spec/template/spec/serviceAccountName: "35:7 | 35:27"
              file: manifests/class.yaml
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
    now: "2026-11-29T16:20:20Z"
    origin: state
    program: "0.12.0"
  state/batch/job/tenant-shop/sessions-before-upgrade-backup.json: |
    {
      "apiVersion": "batch/v1",
      "kind": "Job",
      "metadata": {
        "annotations": {
          "minutehand.dev/owner-uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51",
          "minutehand.dev/pinned-strategy": "{\"artifact\":{\"uri\":\"s3://silver-backups/tenant-shop/sessions-before-upgrade.rdb\"},\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"}}"
        },
        "creationTimestamp": "2026-11-29T16:20:20Z",
        "generation": 1,
        "labels": {
          "jobdriver.backups.cozystack.io/backupjob": "sessions-before-upgrade",
          "jobdriver.backups.cozystack.io/mode": "backup",
          "velero.io/exclude-from-backup": "true"
        },
        "name": "sessions-before-upgrade-backup",
        "namespace": "tenant-shop",
        "ownerReferences": [
          {
            "apiVersion": "backups.cozystack.io/v1alpha1",
            "blockOwnerDeletion": true,
            "controller": true,
            "kind": "BackupJob",
            "name": "sessions-before-upgrade",
            "uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51"
          }
        ],
        "resourceVersion": "16",
        "uid": "3250aa4c-12e7-504b-81c9-57fb74db932e"
      },
      "spec": {
        "activeDeadlineSeconds": 2700,
        "backoffLimit": 2,
        "template": {
          "metadata": {
            "labels": {
              "jobdriver.backups.cozystack.io/backupjob": "sessions-before-upgrade",
              "jobdriver.backups.cozystack.io/mode": "backup",
              "velero.io/exclude-from-backup": "true"
            }
          },
          "spec": {
            "containers": [
              {
                "args": [
                  "--mode=backup",
                  "--host=sessions.tenant-shop.svc",
                  "--object=sessions-before-upgrade.rdb",
                  "--bucket=silver-backups",
                  "--storage-class=STANDARD_IA"
                ],
                "image": "registry.example.net/tools/rdb-mover:2.4.1",
                "name": "mover",
                "resources": {
                  "limits": {
                    "memory": "512Mi"
                  },
                  "requests": {
                    "cpu": "100m",
                    "memory": "128Mi"
                  }
                }
              }
            ],
            "restartPolicy": "Never",
            "serviceAccountName": "backup-runner"
          }
        }
      }
    }
  state/batch/job/tenant-shop/sessions-redis-29932820-backup.json: |
    {
      "apiVersion": "batch/v1",
      "kind": "Job",
      "metadata": {
        "annotations": {
          "minutehand.dev/owner-uid": "607d37d2-57fb-57dc-a5b6-edfac9e24af5",
          "minutehand.dev/pinned-strategy": "{\"artifact\":{\"uri\":\"s3://silver-backups/tenant-shop/sessions-redis-29932820.rdb\"},\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"}}",
          "minutehand.dev/slot": "2026-11-29T16:20:00Z",
          "minutehand.dev/spec-hash": "3ad41b14"
        },
        "creationTimestamp": "2026-11-29T16:20:20Z",
        "generation": 1,
        "labels": {
          "jobdriver.backups.cozystack.io/backupjob": "sessions-redis-29932820",
          "jobdriver.backups.cozystack.io/mode": "backup",
          "velero.io/exclude-from-backup": "true"
        },
        "name": "sessions-redis-29932820-backup",
        "namespace": "tenant-shop",
        "ownerReferences": [
          {
            "apiVersion": "backups.cozystack.io/v1alpha1",
            "blockOwnerDeletion": true,
            "controller": true,
            "kind": "BackupJob",
            "name": "sessions-redis-29932820",
            "uid": "607d37d2-57fb-57dc-a5b6-edfac9e24af5"
          }
        ],
        "resourceVersion": "29",
        "uid": "968cae6a-30df-5e12-8bbe-cdc9f25387b3"
      },
      "spec": {
        "activeDeadlineSeconds": 2700,
        "backoffLimit": 2,
        "template": {
          "metadata": {
            "labels": {
              "jobdriver.backups.cozystack.io/backupjob": "sessions-redis-29932820",
              "jobdriver.backups.cozystack.io/mode": "backup",
              "velero.io/exclude-from-backup": "true"
            }
          },
          "spec": {
            "containers": [
              {
                "args": [
                  "--mode=backup",
                  "--host=sessions.tenant-shop.svc",
                  "--object=sessions-redis-29932820.rdb",
                  "--bucket=silver-backups",
                  "--storage-class=STANDARD_IA"
                ],
                "image": "registry.example.net/tools/rdb-mover:2.4.1",
                "name": "mover",
                "resources": {
                  "limits": {
                    "memory": "512Mi"
                  },
                  "requests": {
                    "cpu": "100m",
                    "memory": "128Mi"
                  }
                }
              }
            ],
            "restartPolicy": "Never",
            "serviceAccountName": "backup-runner"
          }
        }
      }
    }
unchanged:
  - config.yaml
  - manifests/backup-jobs.yaml
  - base/backup-jobs.yaml
  - manifests/class.yaml
  - base/class.yaml
  - manifests/plan.yaml
  - base/plan.yaml
  - state/meta.json
  - state/backups.cozystack.io/backup/tenant-shop/sessions-redis-29932580.json
  - state/backups.cozystack.io/backupclass/_/silver.json
  - state/backups.cozystack.io/backupjob/tenant-shop/sessions-before-upgrade.json
  - state/backups.cozystack.io/backupjob/tenant-shop/sessions-redis-29932580.json
  - state/backups.cozystack.io/backupjob/tenant-shop/sessions-redis-29932820.json
  - state/backups.cozystack.io/plan/tenant-shop/sessions-redis.json
  - state/batch/job/tenant-shop/sessions-redis-29932580-backup.json
  - state/core/pod/tenant-shop/sessions-redis-29932580-backup-x7k2p.json
  - state/events.k8s.io/event/tenant-shop/sessions-before-upgrade.899964fe6d79b503.json
  - state/events.k8s.io/event/tenant-shop/sessions-redis-29932580.9d17b547b45292b8.json
  - state/events.k8s.io/event/tenant-shop/sessions-redis-29932820.b5672f1dc36f4bb6.json
  - state/events.k8s.io/event/tenant-shop/sessions-redis.303ee11928fc8802.json
  - state/jobdriver.backups.cozystack.io/jobbackupstrategy/_/redis-rdb-to-s3.json
stored:
  plan --from capture.yaml:
    - Plan/sessions-redis 0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70 fired
    - BackupJob/sessions-before-upgrade 8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51 started
    - BackupJob/sessions-redis-29932580 7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21 succeeded
    - BackupJob/sessions-redis-29932820 00000000-0000-0000-0000-000000000000 started
  plan -f manifests --config config.yaml --state state --now 2026-11-29T16:20:20Z:
    - Plan/sessions-redis 0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70 waiting
    - BackupJob/sessions-before-upgrade 8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51 running
    - BackupJob/sessions-redis-29932820 607d37d2-57fb-57dc-a5b6-edfac9e24af5 running
  stored values:
    - '"completionTime": "2026-11-29T16:19:58Z"'
    - '"eventTime": "2026-11-29T16:20:20.000000Z"'
    - '"lastScheduleTime": "2026-11-29T16:20:00Z"'
    - '"lastTransitionTime": "2026-11-29T16:19:58Z"'
    - '"lastTransitionTime": "2026-11-29T16:20:20Z"'
    - '"minutehand.dev/artifact": "{\"checksum\":\"sha256:9f2c6f0f0a2b7d1c5e8b3a4d6c7f8091a2b3c4d5e6f708192a3b4c5d6e7f8091\",\"sizeBytes\":734003200,\"uri\":\"s3://silver-backups/tenant-shop/sessions-redis-29932580.rdb\"}"'
    - '"minutehand.dev/managed-job": "true"'
    - '"minutehand.dev/owner-uid": "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"'
    - '"minutehand.dev/owner-uid": "607d37d2-57fb-57dc-a5b6-edfac9e24af5"'
    - '"minutehand.dev/owner-uid": "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"'
    - '"minutehand.dev/owner-uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51"'
    - '"minutehand.dev/pinned-strategy": "{\"artifact\":{\"uri\":\"s3://silver-backups/tenant-shop/sessions-before-upgrade.rdb\"},\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"}}"'
    - '"minutehand.dev/pinned-strategy": "{\"artifact\":{\"uri\":\"s3://silver-backups/tenant-shop/sessions-redis-29932820.rdb\"},\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"}}"'
    - '"minutehand.dev/pinned-strategy": "{\"strategyRef\":{\"apiGroup\":\"jobdriver.backups.cozystack.io\",\"kind\":\"JobBackupStrategy\",\"name\":\"redis-rdb-to-s3\"},\"parameters\":{\"bucket\":\"silver-backups\",\"storageClass\":\"STANDARD_IA\"},\"artifact\":{\"uri\":\"s3://silver-backups/tenant-shop/sessions-redis-29932580.rdb\"}}"'
    - '"minutehand.dev/record": "{\"completedAt\":\"2026-11-29T16:19:58Z\",\"name\":\"sessions-redis-29932580\",\"phase\":\"Succeeded\",\"startedAt\":\"2026-11-29T12:21:20Z\",\"uid\":\"7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21\"}"'
    - '"minutehand.dev/slot": "2026-11-29T12:20:00Z"'
    - '"minutehand.dev/slot": "2026-11-29T16:20:00Z"'
    - '"minutehand.dev/spec-hash": "3ad41b14"'
    - '"startTime": "2026-11-29T12:21:20Z"'
    - '"uid": "03ee5f92-1512-5da2-a640-c9f0bb293e0a"'
    - '"uid": "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"'
    - '"uid": "1d879b66-8e66-5c20-98fc-0af70ab065ca"'
    - '"uid": "1f0c8d63-7a53-4f0c-9d51-3b0e6a7c2d02"'
    - '"uid": "2c7d1e90-6b8f-4c3a-8e5d-0a9b8c7d6e31"'
    - '"uid": "3250aa4c-12e7-504b-81c9-57fb74db932e"'
    - '"uid": "607d37d2-57fb-57dc-a5b6-edfac9e24af5"'
    - '"uid": "6e7bedd5-924b-599d-9067-d52cb97d7627"'
    - '"uid": "7be0c9b8-5a0e-4a7b-9d0b-6f1f2a3b4c21"'
    - '"uid": "830f953b-26dc-53dd-91cb-de55ff677ecc"'
    - '"uid": "8cf1dac9-6b1f-4b8c-8e1c-7f2f3b4c5d51"'
    - '"uid": "968cae6a-30df-5e12-8bbe-cdc9f25387b3"'
    - '"uid": "9a1f7c52-0b2e-4d0a-8a8e-1b5d0e0f3c01"'
    - '"uid": "a63e674e-a27b-5ee0-9ac2-c429286642f9"'
