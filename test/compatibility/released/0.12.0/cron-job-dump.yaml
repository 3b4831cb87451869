now: 2026-10-29T00:30:20Z
files:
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
        objects:
          - object:
              apiVersion: batch/v1
              kind: CronJob
              metadata:
                creationTimestamp: "2026-10-20T10:00:00Z"
                generation: 1
                name: pg-backup
                namespace: default
                resourceVersion: "0"
                uid: "1f6f4f36-6f0c-4a1f-8f0e-5f6f1c2d3e01"
              spec:
                concurrencyPolicy: Forbid
                failedJobsHistoryLimit: 3
                jobTemplate:
                  spec:
                    activeDeadlineSeconds: 3600
                    backoffLimit: 2
                    podFailurePolicy:
                      rules:
                        - action: Ignore
                          onPodConditions:
                            - status: "True"
                              type: DisruptionTarget
                    template:
                      spec:
                        containers:
                          - command:
                              - "(left out)"
                              - "(left out)"
                              - "(left out)"
                            env:
                              - name: PGHOST
                                value: "(left out)"
                              - name: PGUSER
                                value: "(left out)"
                              - name: PGDATABASE
                                value: "(left out)"
                              - name: PGPASSWORD
                                valueFrom:
                                  secretKeyRef:
                                    key: password
                                    name: pg-credentials
                              - name: JOB_NAME
                                valueFrom:
                                  fieldRef:
                                    fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"
                            image: "postgres:18.6-alpine"
                            name: dump
                            resources:
                              limits:
                                memory: "512Mi"
                              requests:
                                cpu: "100m"
                                memory: "128Mi"
                            volumeMounts:
                              - mountPath: /backups
                                name: backups
                        restartPolicy: Never
                        securityContext:
                          fsGroup: 70
                          runAsGroup: 70
                          runAsNonRoot: true
                          runAsUser: 70
                        volumes:
                          - name: backups
                            persistentVolumeClaim:
                              claimName: pg-backups
                schedule: "30 1 * * *"
                startingDeadlineSeconds: 1800
                successfulJobsHistoryLimit: 3
                timeZone: Europe/Berlin
              status:
                lastScheduleTime: "2026-10-28T00:30:00Z"
                lastSuccessfulTime: "2026-10-28T00:31:05Z"
            places:
              document: 1
              fields:
                "": "1:1"
                /apiVersion: "1:1 | 1:13"
                /kind: "2:1 | 2:7"
                /metadata: "3:1 | 4:3"
                /metadata/creationTimestamp: "7:3 | 7:22"
                /metadata/generation: "6:3 | 6:15"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "3:1"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "5:3 | 5:8"
                /spec: "8:1 | 9:3"
                /spec/concurrencyPolicy: "11:3 | 11:22"
                /spec/failedJobsHistoryLimit: "14:3 | 14:27"
                /spec/jobTemplate: "15:3 | 16:5"
                /spec/jobTemplate/spec: "16:5 | 17:7"
                /spec/jobTemplate/spec/activeDeadlineSeconds: "18:7 | 18:30"
                /spec/jobTemplate/spec/backoffLimit: "17:7 | 17:21"
                /spec/jobTemplate/spec/podFailurePolicy: "19:7 | 20:9"
                /spec/jobTemplate/spec/podFailurePolicy/rules: "20:9 | 21:11"
                /spec/jobTemplate/spec/podFailurePolicy/rules/0: "21:13"
                /spec/jobTemplate/spec/podFailurePolicy/rules/0/action: "21:13 | 21:21"
                /spec/jobTemplate/spec/podFailurePolicy/rules/0/onPodConditions: "22:13 | 23:15"
                /spec/jobTemplate/spec/podFailurePolicy/rules/0/onPodConditions/0: "23:17"
                /spec/jobTemplate/spec/podFailurePolicy/rules/0/onPodConditions/0/status: "23:43 | 23:51"
                /spec/jobTemplate/spec/podFailurePolicy/rules/0/onPodConditions/0/type: "23:19 | 23:25"
                /spec/jobTemplate/spec/template: "24:7 | 25:9"
                /spec/jobTemplate/spec/template/spec: "25:9 | 26:11"
                /spec/jobTemplate/spec/template/spec/containers: "32:11 | 33:13"
                /spec/jobTemplate/spec/template/spec/containers/0: "33:15"
                /spec/jobTemplate/spec/template/spec/containers/0/command: "51:15 | 52:17"
                /spec/jobTemplate/spec/template/spec/containers/0/command/0: "52:19"
                /spec/jobTemplate/spec/template/spec/containers/0/command/1: "53:19"
                /spec/jobTemplate/spec/template/spec/containers/0/command/2: "54:19"
                /spec/jobTemplate/spec/template/spec/containers/0/env: "35:15 | 36:17"
                /spec/jobTemplate/spec/template/spec/containers/0/env/0: "36:19"
                /spec/jobTemplate/spec/template/spec/containers/0/env/0/name: "36:19 | 36:25"
                /spec/jobTemplate/spec/template/spec/containers/0/env/0/value: "37:19 | 37:26"
                /spec/jobTemplate/spec/template/spec/containers/0/env/1: "38:19"
                /spec/jobTemplate/spec/template/spec/containers/0/env/1/name: "38:19 | 38:25"
                /spec/jobTemplate/spec/template/spec/containers/0/env/1/value: "39:19 | 39:26"
                /spec/jobTemplate/spec/template/spec/containers/0/env/2: "40:19"
                /spec/jobTemplate/spec/template/spec/containers/0/env/2/name: "40:19 | 40:25"
                /spec/jobTemplate/spec/template/spec/containers/0/env/2/value: "41:19 | 41:26"
                /spec/jobTemplate/spec/template/spec/containers/0/env/3: "42:19"
                /spec/jobTemplate/spec/template/spec/containers/0/env/3/name: "42:19 | 42:25"
                /spec/jobTemplate/spec/template/spec/containers/0/env/3/valueFrom: "43:19 | 44:21"
                /spec/jobTemplate/spec/template/spec/containers/0/env/3/valueFrom/secretKeyRef: "44:21 | 45:23"
                /spec/jobTemplate/spec/template/spec/containers/0/env/3/valueFrom/secretKeyRef/key: "46:23 | 46:28"
                /spec/jobTemplate/spec/template/spec/containers/0/env/3/valueFrom/secretKeyRef/name: "45:23 | 45:29"
                /spec/jobTemplate/spec/template/spec/containers/0/env/4: "47:19"
                /spec/jobTemplate/spec/template/spec/containers/0/env/4/name: "47:19 | 47:25"
                /spec/jobTemplate/spec/template/spec/containers/0/env/4/valueFrom: "48:19 | 49:21"
                /spec/jobTemplate/spec/template/spec/containers/0/env/4/valueFrom/fieldRef: "49:21 | 50:23"
                /spec/jobTemplate/spec/template/spec/containers/0/env/4/valueFrom/fieldRef/fieldPath: "50:23 | 50:34"
                /spec/jobTemplate/spec/template/spec/containers/0/image: "34:15 | 34:22"
                /spec/jobTemplate/spec/template/spec/containers/0/name: "33:15 | 33:21"
                /spec/jobTemplate/spec/template/spec/containers/0/resources: "62:15 | 63:17"
                /spec/jobTemplate/spec/template/spec/containers/0/resources/limits: "66:17 | 67:19"
                /spec/jobTemplate/spec/template/spec/containers/0/resources/limits/memory: "67:19 | 67:27"
                /spec/jobTemplate/spec/template/spec/containers/0/resources/requests: "63:17 | 64:19"
                /spec/jobTemplate/spec/template/spec/containers/0/resources/requests/cpu: "64:19 | 64:24"
                /spec/jobTemplate/spec/template/spec/containers/0/resources/requests/memory: "65:19 | 65:27"
                /spec/jobTemplate/spec/template/spec/containers/0/volumeMounts: "68:15 | 69:17"
                /spec/jobTemplate/spec/template/spec/containers/0/volumeMounts/0: "69:19"
                /spec/jobTemplate/spec/template/spec/containers/0/volumeMounts/0/mountPath: "70:19 | 70:30"
                /spec/jobTemplate/spec/template/spec/containers/0/volumeMounts/0/name: "69:19 | 69:25"
                /spec/jobTemplate/spec/template/spec/restartPolicy: "26:11 | 26:26"
                /spec/jobTemplate/spec/template/spec/securityContext: "27:11 | 28:13"
                /spec/jobTemplate/spec/template/spec/securityContext/fsGroup: "31:13 | 31:22"
                /spec/jobTemplate/spec/template/spec/securityContext/runAsGroup: "30:13 | 30:25"
                /spec/jobTemplate/spec/template/spec/securityContext/runAsNonRoot: "28:13 | 28:27"
                /spec/jobTemplate/spec/template/spec/securityContext/runAsUser: "29:13 | 29:24"
                /spec/jobTemplate/spec/template/spec/volumes: "71:11 | 72:13"
                /spec/jobTemplate/spec/template/spec/volumes/0: "72:15"
                /spec/jobTemplate/spec/template/spec/volumes/0/name: "72:15 | 72:21"
                /spec/jobTemplate/spec/template/spec/volumes/0/persistentVolumeClaim: "73:15 | 74:17"
                /spec/jobTemplate/spec/template/spec/volumes/0/persistentVolumeClaim/claimName: "74:17 | 74:28"
                /spec/schedule: "9:3 | 9:13"
                /spec/startingDeadlineSeconds: "12:3 | 12:28"
                /spec/successfulJobsHistoryLimit: "13:3 | 13:31"
                /spec/timeZone: "10:3 | 10:13"
                /status: "75:1 | 76:3"
                /status/lastScheduleTime: "76:3 | 76:21"
                /status/lastSuccessfulTime: "77:3 | 77:23"
              file: manifests/pg-backup.yaml
        state: read
      - group: batch
        kind: Job
        objects:
          - object:
              apiVersion: batch/v1
              kind: Job
              metadata:
                annotations:
                  batch.kubernetes.io/cronjob-scheduled-timestamp: "2026-10-28T01:30:00+01:00"
                creationTimestamp: "2026-10-28T00:30:00Z"
                generation: 1
                name: pg-backup-29885790
                namespace: default
                ownerReferences:
                  - apiVersion: batch/v1
                    blockOwnerDeletion: true
                    controller: true
                    kind: CronJob
                    name: pg-backup
                    uid: "1f6f4f36-6f0c-4a1f-8f0e-5f6f1c2d3e01"
                resourceVersion: "0"
                uid: "1f6f4f36-6f0c-4a1f-8f0e-5f6f1c2d3e02"
              spec:
                backoffLimit: 2
                template:
                  spec:
                    containers:
                      - image: "postgres:18.6-alpine"
                        name: dump
                    restartPolicy: Never
              status:
                completionTime: "2026-10-28T00:31:05Z"
                conditions:
                  - lastTransitionTime: "2026-10-28T00:31:05Z"
                    status: "True"
                    type: SuccessCriteriaMet
                  - lastTransitionTime: "2026-10-28T00:31:05Z"
                    status: "True"
                    type: Complete
                startTime: "2026-10-28T00:30:00Z"
                succeeded: 1
            places:
              document: 1
              fields:
                "": "1:1"
                /apiVersion: "1:1 | 1:13"
                /kind: "2:1 | 2:7"
                /metadata: "3:1 | 4:3"
                /metadata/annotations: "7:3 | 8:5"
                "/metadata/annotations/batch.kubernetes.io~1cronjob-scheduled-timestamp": "8:5 | 8:54"
                /metadata/creationTimestamp: "6:3 | 6:22"
                /metadata/generation: "3:1"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "3:1"
                /metadata/ownerReferences: "9:3 | 10:5"
                /metadata/ownerReferences/0: "10:7"
                /metadata/ownerReferences/0/apiVersion: "10:7 | 10:19"
                /metadata/ownerReferences/0/blockOwnerDeletion: "15:7 | 15:27"
                /metadata/ownerReferences/0/controller: "14:7 | 14:19"
                /metadata/ownerReferences/0/kind: "11:7 | 11:13"
                /metadata/ownerReferences/0/name: "12:7 | 12:13"
                /metadata/ownerReferences/0/uid: "13:7 | 13:12"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "5:3 | 5:8"
                /spec: "16:1 | 17:3"
                /spec/backoffLimit: "17:3 | 17:17"
                /spec/template: "18:3 | 19:5"
                /spec/template/spec: "19:5 | 20:7"
                /spec/template/spec/containers: "21:7 | 22:9"
                /spec/template/spec/containers/0: "22:11"
                /spec/template/spec/containers/0/image: "23:11 | 23:18"
                /spec/template/spec/containers/0/name: "22:11 | 22:17"
                /spec/template/spec/restartPolicy: "20:7 | 20:22"
                /status: "24:1 | 25:3"
                /status/completionTime: "26:3 | 26:19"
                /status/conditions: "28:3 | 29:5"
                /status/conditions/0: "29:7"
                /status/conditions/0/lastTransitionTime: "31:7 | 31:27"
                /status/conditions/0/status: "30:7 | 30:15"
                /status/conditions/0/type: "29:7 | 29:13"
                /status/conditions/1: "32:7"
                /status/conditions/1/lastTransitionTime: "34:7 | 34:27"
                /status/conditions/1/status: "33:7 | 33:15"
                /status/conditions/1/type: "32:7 | 32:13"
                /status/startTime: "25:3 | 25:14"
                /status/succeeded: "27:3 | 27:14"
              file: manifests/job-of-last-night.yaml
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
    now: "2026-10-29T00:30:20Z"
    origin: state
    program: "0.12.0"
unchanged:
  - config.yaml
  - manifests/job-of-last-night.yaml
  - base/job-of-last-night.yaml
  - manifests/pg-backup.yaml
  - base/pg-backup.yaml
  - plan.json
  - state/meta.json
  - state/batch/cronjob/default/pg-backup.json
  - state/batch/job/default/pg-backup-29885790.json
  - state/batch/job/default/pg-backup-29887230.json
  - state/events.k8s.io/event/default/pg-backup.c776d6efc0141040.json
stored:
  plan --from capture.yaml:
    - CronJob/pg-backup 1f6f4f36-6f0c-4a1f-8f0e-5f6f1c2d3e01 fired
  plan -f manifests --config config.yaml --state state --now 2026-10-29T00:30:20Z:
    - CronJob/pg-backup 1f6f4f36-6f0c-4a1f-8f0e-5f6f1c2d3e01 waiting
  stored values:
    - '"completionTime": "2026-10-28T00:31:05Z"'
    - '"eventTime": "2026-10-29T00:30:20.000000Z"'
    - '"lastScheduleTime": "2026-10-29T00:30:00Z"'
    - '"lastSuccessfulTime": "2026-10-28T00:31:05Z"'
    - '"lastTransitionTime": "2026-10-28T00:31:05Z"'
    - '"minutehand.dev/managed-job": "true"'
    - '"minutehand.dev/owner-uid": "1f6f4f36-6f0c-4a1f-8f0e-5f6f1c2d3e01"'
    - '"minutehand.dev/slot": "2026-10-29T00:30:00Z"'
    - '"startTime": "2026-10-28T00:30:00Z"'
    - '"uid": "1f6f4f36-6f0c-4a1f-8f0e-5f6f1c2d3e01"'
    - '"uid": "1f6f4f36-6f0c-4a1f-8f0e-5f6f1c2d3e02"'
    - '"uid": "2ac85a19-a945-5051-9415-21e16bf39bfb"'
    - '"uid": "4e04321f-fec5-5752-8598-0ee08a5683d8"'
