now: 2026-11-29T03:00:20Z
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
        objects: []
        state: read
      - group: batch
        kind: Job
        objects: []
        state: read
      - group: etcd-operator.cozystack.io
        kind: EtcdDefrag
        objects:
          - object:
              apiVersion: etcd-operator.cozystack.io/v1alpha2
              kind: EtcdDefrag
              metadata:
                creationTimestamp: "2026-11-26T03:00:06Z"
                generation: 1
                labels:
                  etcd-operator.cozystack.io/cluster: kv
                  etcd-operator.cozystack.io/defrag-policy: nightly
                name: nightly-1795662000
                namespace: vault-a
                ownerReferences:
                  - apiVersion: etcd-operator.cozystack.io/v1alpha2
                    blockOwnerDeletion: true
                    controller: true
                    kind: EtcdDefragPolicy
                    name: nightly
                    uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01"
                resourceVersion: "0"
                uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c01"
              spec:
                clusterRef:
                  name: kv
                rule:
                  freeSpaceAbove: "500Mi"
                ttlSecondsAfterFinished: 604800
              status:
                completedAt: "2026-11-26T03:05:40Z"
                defragmented: 3
                phase: Complete
                startedAt: "2026-11-26T03:00:12Z"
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
                "/metadata/labels/etcd-operator.cozystack.io~1cluster": "9:5 | 9:41"
                "/metadata/labels/etcd-operator.cozystack.io~1defrag-policy": "10:5 | 10:47"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "5:3 | 5:14"
                /metadata/ownerReferences: "11:3 | 12:5"
                /metadata/ownerReferences/0: "12:7"
                /metadata/ownerReferences/0/apiVersion: "12:7 | 12:19"
                /metadata/ownerReferences/0/blockOwnerDeletion: "17:7 | 17:27"
                /metadata/ownerReferences/0/controller: "16:7 | 16:19"
                /metadata/ownerReferences/0/kind: "13:7 | 13:13"
                /metadata/ownerReferences/0/name: "14:7 | 14:13"
                /metadata/ownerReferences/0/uid: "15:7 | 15:12"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "6:3 | 6:8"
                /spec: "18:1 | 19:3"
                /spec/clusterRef: "19:3 | 20:5"
                /spec/clusterRef/name: "20:5 | 20:11"
                /spec/rule: "21:3 | 22:5"
                /spec/rule/freeSpaceAbove: "22:5 | 22:21"
                /spec/ttlSecondsAfterFinished: "23:3 | 23:28"
                /status: "24:1 | 25:3"
                /status/completedAt: "27:3 | 27:16"
                /status/defragmented: "28:3 | 28:17"
                /status/phase: "25:3 | 25:10"
                /status/startedAt: "26:3 | 26:14"
              file: manifests/runs.yaml
          - object:
              apiVersion: etcd-operator.cozystack.io/v1alpha2
              kind: EtcdDefrag
              metadata:
                creationTimestamp: "2026-11-27T03:00:05Z"
                generation: 1
                labels:
                  etcd-operator.cozystack.io/cluster: kv
                  etcd-operator.cozystack.io/defrag-policy: nightly
                name: nightly-1795748400
                namespace: vault-a
                ownerReferences:
                  - apiVersion: etcd-operator.cozystack.io/v1alpha2
                    blockOwnerDeletion: true
                    controller: true
                    kind: EtcdDefragPolicy
                    name: nightly
                    uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01"
                resourceVersion: "0"
                uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c02"
              spec:
                clusterRef:
                  name: kv
                rule:
                  freeSpaceAbove: "500Mi"
                ttlSecondsAfterFinished: 604800
              status:
                completedAt: "2026-11-27T03:02:30Z"
                defragmented: 1
                phase: Failed
                startedAt: "2026-11-27T03:00:11Z"
            places:
              document: 2
              fields:
                "": "30:1"
                /apiVersion: "30:1 | 30:13"
                /kind: "31:1 | 31:7"
                /metadata: "32:1 | 33:3"
                /metadata/creationTimestamp: "36:3 | 36:22"
                /metadata/generation: "32:1"
                /metadata/labels: "37:3 | 38:5"
                "/metadata/labels/etcd-operator.cozystack.io~1cluster": "38:5 | 38:41"
                "/metadata/labels/etcd-operator.cozystack.io~1defrag-policy": "39:5 | 39:47"
                /metadata/name: "33:3 | 33:9"
                /metadata/namespace: "34:3 | 34:14"
                /metadata/ownerReferences: "40:3 | 41:5"
                /metadata/ownerReferences/0: "41:7"
                /metadata/ownerReferences/0/apiVersion: "41:7 | 41:19"
                /metadata/ownerReferences/0/blockOwnerDeletion: "46:7 | 46:27"
                /metadata/ownerReferences/0/controller: "45:7 | 45:19"
                /metadata/ownerReferences/0/kind: "42:7 | 42:13"
                /metadata/ownerReferences/0/name: "43:7 | 43:13"
                /metadata/ownerReferences/0/uid: "44:7 | 44:12"
                /metadata/resourceVersion: "32:1"
                /metadata/uid: "35:3 | 35:8"
                /spec: "47:1 | 48:3"
                /spec/clusterRef: "48:3 | 49:5"
                /spec/clusterRef/name: "49:5 | 49:11"
                /spec/rule: "50:3 | 51:5"
                /spec/rule/freeSpaceAbove: "51:5 | 51:21"
                /spec/ttlSecondsAfterFinished: "52:3 | 52:28"
                /status: "53:1 | 54:3"
                /status/completedAt: "56:3 | 56:16"
                /status/defragmented: "57:3 | 57:17"
                /status/phase: "54:3 | 54:10"
                /status/startedAt: "55:3 | 55:14"
              file: manifests/runs.yaml
          - object:
              apiVersion: etcd-operator.cozystack.io/v1alpha2
              kind: EtcdDefrag
              metadata:
                creationTimestamp: "2026-11-28T03:00:07Z"
                generation: 1
                labels:
                  etcd-operator.cozystack.io/cluster: kv
                  etcd-operator.cozystack.io/defrag-policy: nightly
                name: nightly-1795834800
                namespace: vault-a
                ownerReferences:
                  - apiVersion: etcd-operator.cozystack.io/v1alpha2
                    blockOwnerDeletion: true
                    controller: true
                    kind: EtcdDefragPolicy
                    name: nightly
                    uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01"
                resourceVersion: "0"
                uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c03"
              spec:
                clusterRef:
                  name: kv
                rule:
                  freeSpaceAbove: "500Mi"
                ttlSecondsAfterFinished: 604800
              status:
                completedAt: "2026-11-28T03:06:12Z"
                defragmented: 3
                phase: Complete
                startedAt: "2026-11-28T03:00:15Z"
            places:
              document: 3
              fields:
                "": "59:1"
                /apiVersion: "59:1 | 59:13"
                /kind: "60:1 | 60:7"
                /metadata: "61:1 | 62:3"
                /metadata/creationTimestamp: "65:3 | 65:22"
                /metadata/generation: "61:1"
                /metadata/labels: "66:3 | 67:5"
                "/metadata/labels/etcd-operator.cozystack.io~1cluster": "67:5 | 67:41"
                "/metadata/labels/etcd-operator.cozystack.io~1defrag-policy": "68:5 | 68:47"
                /metadata/name: "62:3 | 62:9"
                /metadata/namespace: "63:3 | 63:14"
                /metadata/ownerReferences: "69:3 | 70:5"
                /metadata/ownerReferences/0: "70:7"
                /metadata/ownerReferences/0/apiVersion: "70:7 | 70:19"
                /metadata/ownerReferences/0/blockOwnerDeletion: "75:7 | 75:27"
                /metadata/ownerReferences/0/controller: "74:7 | 74:19"
                /metadata/ownerReferences/0/kind: "71:7 | 71:13"
                /metadata/ownerReferences/0/name: "72:7 | 72:13"
                /metadata/ownerReferences/0/uid: "73:7 | 73:12"
                /metadata/resourceVersion: "61:1"
                /metadata/uid: "64:3 | 64:8"
                /spec: "76:1 | 77:3"
                /spec/clusterRef: "77:3 | 78:5"
                /spec/clusterRef/name: "78:5 | 78:11"
                /spec/rule: "79:3 | 80:5"
                /spec/rule/freeSpaceAbove: "80:5 | 80:21"
                /spec/ttlSecondsAfterFinished: "81:3 | 81:28"
                /status: "82:1 | 83:3"
                /status/completedAt: "85:3 | 85:16"
                /status/defragmented: "86:3 | 86:17"
                /status/phase: "83:3 | 83:10"
                /status/startedAt: "84:3 | 84:14"
              file: manifests/runs.yaml
          - object:
              apiVersion: etcd-operator.cozystack.io/v1alpha2
              kind: EtcdDefrag
              metadata:
                creationTimestamp: "2026-11-29T02:45:06Z"
                generation: 1
                labels:
                  etcd-operator.cozystack.io/cluster: kv
                  etcd-operator.cozystack.io/defrag-policy: quota
                name: quota-1795920300
                namespace: vault-a
                ownerReferences:
                  - apiVersion: etcd-operator.cozystack.io/v1alpha2
                    blockOwnerDeletion: true
                    controller: true
                    kind: EtcdDefragPolicy
                    name: quota
                    uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b02"
                resourceVersion: "0"
                uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c04"
              spec:
                clusterRef:
                  name: kv
                rule:
                  minReclaim: "64Mi"
                  quotaUsageAbove: "80%"
              status:
                phase: Running
                startedAt: "2026-11-29T02:45:14Z"
            places:
              document: 4
              fields:
                "": "88:1"
                /apiVersion: "88:1 | 88:13"
                /kind: "89:1 | 89:7"
                /metadata: "90:1 | 91:3"
                /metadata/creationTimestamp: "94:3 | 94:22"
                /metadata/generation: "90:1"
                /metadata/labels: "95:3 | 96:5"
                "/metadata/labels/etcd-operator.cozystack.io~1cluster": "96:5 | 96:41"
                "/metadata/labels/etcd-operator.cozystack.io~1defrag-policy": "97:5 | 97:47"
                /metadata/name: "91:3 | 91:9"
                /metadata/namespace: "92:3 | 92:14"
                /metadata/ownerReferences: "98:3 | 99:5"
                /metadata/ownerReferences/0: "99:7"
                /metadata/ownerReferences/0/apiVersion: "99:7 | 99:19"
                /metadata/ownerReferences/0/blockOwnerDeletion: "104:7 | 104:27"
                /metadata/ownerReferences/0/controller: "103:7 | 103:19"
                /metadata/ownerReferences/0/kind: "100:7 | 100:13"
                /metadata/ownerReferences/0/name: "101:7 | 101:13"
                /metadata/ownerReferences/0/uid: "102:7 | 102:12"
                /metadata/resourceVersion: "90:1"
                /metadata/uid: "93:3 | 93:8"
                /spec: "105:1 | 106:3"
                /spec/clusterRef: "106:3 | 107:5"
                /spec/clusterRef/name: "107:5 | 107:11"
                /spec/rule: "108:3 | 109:5"
                /spec/rule/minReclaim: "110:5 | 110:17"
                /spec/rule/quotaUsageAbove: "109:5 | 109:22"
                /status: "111:1 | 112:3"
                /status/phase: "112:3 | 112:10"
                /status/startedAt: "113:3 | 113:14"
              file: manifests/runs.yaml
        state: read
      - group: etcd-operator.cozystack.io
        kind: EtcdDefragPolicy
        objects:
          - object:
              apiVersion: etcd-operator.cozystack.io/v1alpha2
              kind: EtcdDefragPolicy
              metadata:
                creationTimestamp: "2026-09-14T12:00:00Z"
                generation: 2
                name: monthly-full
                namespace: vault-a
                resourceVersion: "0"
                uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b03"
              spec:
                clusterRef:
                  name: archive
                rule:
                  all: true
                schedule: "30 2 1 * *"
                suspend: true
              status:
                conditions:
                  - lastTransitionTime: "2026-11-12T08:00:10Z"
                    message: spec.suspend is true
                    observedGeneration: 2
                    reason: Suspended
                    status: "False"
                    type: Active
                lastScheduleTime: "2026-11-01T02:30:00Z"
            places:
              document: 3
              fields:
                "": "58:1"
                /apiVersion: "58:1 | 58:13"
                /kind: "59:1 | 59:7"
                /metadata: "60:1 | 61:3"
                /metadata/creationTimestamp: "65:3 | 65:22"
                /metadata/generation: "64:3 | 64:15"
                /metadata/name: "61:3 | 61:9"
                /metadata/namespace: "62:3 | 62:14"
                /metadata/resourceVersion: "60:1"
                /metadata/uid: "63:3 | 63:8"
                /spec: "66:1 | 67:3"
                /spec/clusterRef: "67:3 | 68:5"
                /spec/clusterRef/name: "68:5 | 68:11"
                /spec/rule: "71:3 | 72:5"
                /spec/rule/all: "72:5 | 72:10"
                /spec/schedule: "69:3 | 69:13"
                /spec/suspend: "70:3 | 70:12"
                /status: "73:1 | 74:3"
                /status/conditions: "75:3 | 76:5"
                /status/conditions/0: "76:7"
                /status/conditions/0/lastTransitionTime: "81:7 | 81:27"
                /status/conditions/0/message: "79:7 | 79:16"
                /status/conditions/0/observedGeneration: "80:7 | 80:27"
                /status/conditions/0/reason: "78:7 | 78:15"
                /status/conditions/0/status: "77:7 | 77:15"
                /status/conditions/0/type: "76:7 | 76:13"
                /status/lastScheduleTime: "74:3 | 74:21"
              file: manifests/policies.yaml
          - object:
              apiVersion: etcd-operator.cozystack.io/v1alpha2
              kind: EtcdDefragPolicy
              metadata:
                creationTimestamp: "2026-11-01T09:00:00Z"
                generation: 1
                name: nightly
                namespace: vault-a
                resourceVersion: "0"
                uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01"
              spec:
                clusterRef:
                  name: kv
                concurrencyPolicy: Forbid
                historyLimit: 2
                rule:
                  freeSpaceAbove: "500Mi"
                schedule: "CRON_TZ=Europe/Berlin 0 4 * * *"
                startingDeadlineSeconds: 7200
                ttlSecondsAfterFinished: 604800
              status:
                conditions:
                  - lastTransitionTime: "2026-11-01T09:00:05Z"
                    message: the schedule is valid and not suspended
                    observedGeneration: 1
                    reason: Scheduled
                    status: "True"
                    type: Active
                lastScheduleTime: "2026-11-28T03:00:00Z"
                lastSuccessfulTime: "2026-11-28T03:06:12Z"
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
                /spec/clusterRef: "10:3 | 11:5"
                /spec/clusterRef/name: "11:5 | 11:11"
                /spec/concurrencyPolicy: "13:3 | 13:22"
                /spec/historyLimit: "15:3 | 15:17"
                /spec/rule: "16:3 | 17:5"
                /spec/rule/freeSpaceAbove: "17:5 | 17:21"
                /spec/schedule: "12:3 | 12:13"
                /spec/startingDeadlineSeconds: "14:3 | 14:28"
                /spec/ttlSecondsAfterFinished: "18:3 | 18:28"
                /status: "19:1 | 20:3"
                /status/conditions: "22:3 | 23:5"
                /status/conditions/0: "23:7"
                /status/conditions/0/lastTransitionTime: "28:7 | 28:27"
                /status/conditions/0/message: "26:7 | 26:16"
                /status/conditions/0/observedGeneration: "27:7 | 27:27"
                /status/conditions/0/reason: "25:7 | 25:15"
                /status/conditions/0/status: "24:7 | 24:15"
                /status/conditions/0/type: "23:7 | 23:13"
                /status/lastScheduleTime: "20:3 | 20:21"
                /status/lastSuccessfulTime: "21:3 | 21:23"
              file: manifests/policies.yaml
          - object:
              apiVersion: etcd-operator.cozystack.io/v1alpha2
              kind: EtcdDefragPolicy
              metadata:
                creationTimestamp: "2026-11-01T09:00:00Z"
                generation: 3
                name: quota
                namespace: vault-a
                resourceVersion: "0"
                uid: "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b02"
              spec:
                clusterRef:
                  name: kv
                historyLimit: 4
                rule:
                  minReclaim: "64Mi"
                  quotaUsageAbove: "80%"
                schedule: "*/15 * * * *"
              status:
                active:
                  - name: quota-1795920300
                conditions:
                  - lastTransitionTime: "2026-11-01T09:00:05Z"
                    message: the schedule is valid and not suspended
                    observedGeneration: 3
                    reason: Scheduled
                    status: "True"
                    type: Active
                lastScheduleTime: "2026-11-29T02:45:00Z"
            places:
              document: 2
              fields:
                "": "30:1"
                /apiVersion: "30:1 | 30:13"
                /kind: "31:1 | 31:7"
                /metadata: "32:1 | 33:3"
                /metadata/creationTimestamp: "37:3 | 37:22"
                /metadata/generation: "36:3 | 36:15"
                /metadata/name: "33:3 | 33:9"
                /metadata/namespace: "34:3 | 34:14"
                /metadata/resourceVersion: "32:1"
                /metadata/uid: "35:3 | 35:8"
                /spec: "38:1 | 39:3"
                /spec/clusterRef: "39:3 | 40:5"
                /spec/clusterRef/name: "40:5 | 40:11"
                /spec/historyLimit: "45:3 | 45:17"
                /spec/rule: "42:3 | 43:5"
                /spec/rule/minReclaim: "44:5 | 44:17"
                /spec/rule/quotaUsageAbove: "43:5 | 43:22"
                /spec/schedule: "41:3 | 41:13"
                /status: "46:1 | 47:3"
                /status/active: "48:3 | 49:5"
                /status/active/0: "49:7"
                /status/active/0/name: "49:7 | 49:13"
                /status/conditions: "50:3 | 51:5"
                /status/conditions/0: "51:7"
                /status/conditions/0/lastTransitionTime: "56:7 | 56:27"
                /status/conditions/0/message: "54:7 | 54:16"
                /status/conditions/0/observedGeneration: "55:7 | 55:27"
                /status/conditions/0/reason: "53:7 | 53:15"
                /status/conditions/0/status: "52:7 | 52:15"
                /status/conditions/0/type: "51:7 | 51:13"
                /status/lastScheduleTime: "47:3 | 47:21"
              file: manifests/policies.yaml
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
    now: "2026-11-29T03:00:20Z"
    origin: state
    program: "0.11.0"
  state/etcd-operator.cozystack.io/etcddefrag/vault-a/nightly-1795748400.json: |
    {
      "apiVersion": "etcd-operator.cozystack.io/v1alpha2",
      "kind": "EtcdDefrag",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest"
        },
        "creationTimestamp": "2026-11-27T03:00:05Z",
        "generation": 1,
        "labels": {
          "etcd-operator.cozystack.io/cluster": "kv",
          "etcd-operator.cozystack.io/defrag-policy": "nightly"
        },
        "name": "nightly-1795748400",
        "namespace": "vault-a",
        "ownerReferences": [
          {
            "apiVersion": "etcd-operator.cozystack.io/v1alpha2",
            "blockOwnerDeletion": true,
            "controller": true,
            "kind": "EtcdDefragPolicy",
            "name": "nightly",
            "uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01"
          }
        ],
        "resourceVersion": "2",
        "uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c02"
      },
      "spec": {
        "clusterRef": {
          "name": "kv"
        },
        "rule": {
          "freeSpaceAbove": "500Mi"
        },
        "ttlSecondsAfterFinished": 604800
      },
      "status": {
        "completedAt": "2026-11-27T03:02:30Z",
        "defragmented": 1,
        "phase": "Failed",
        "startedAt": "2026-11-27T03:00:11Z"
      }
    }
  state/etcd-operator.cozystack.io/etcddefrag/vault-a/nightly-1795834800.json: |
    {
      "apiVersion": "etcd-operator.cozystack.io/v1alpha2",
      "kind": "EtcdDefrag",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest"
        },
        "creationTimestamp": "2026-11-28T03:00:07Z",
        "generation": 1,
        "labels": {
          "etcd-operator.cozystack.io/cluster": "kv",
          "etcd-operator.cozystack.io/defrag-policy": "nightly"
        },
        "name": "nightly-1795834800",
        "namespace": "vault-a",
        "ownerReferences": [
          {
            "apiVersion": "etcd-operator.cozystack.io/v1alpha2",
            "blockOwnerDeletion": true,
            "controller": true,
            "kind": "EtcdDefragPolicy",
            "name": "nightly",
            "uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01"
          }
        ],
        "resourceVersion": "3",
        "uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c03"
      },
      "spec": {
        "clusterRef": {
          "name": "kv"
        },
        "rule": {
          "freeSpaceAbove": "500Mi"
        },
        "ttlSecondsAfterFinished": 604800
      },
      "status": {
        "completedAt": "2026-11-28T03:06:12Z",
        "defragmented": 3,
        "phase": "Complete",
        "startedAt": "2026-11-28T03:00:15Z"
      }
    }
  state/etcd-operator.cozystack.io/etcddefrag/vault-a/quota-1795920300.json: |
    {
      "apiVersion": "etcd-operator.cozystack.io/v1alpha2",
      "kind": "EtcdDefrag",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest"
        },
        "creationTimestamp": "2026-11-29T02:45:06Z",
        "generation": 1,
        "labels": {
          "etcd-operator.cozystack.io/cluster": "kv",
          "etcd-operator.cozystack.io/defrag-policy": "quota"
        },
        "name": "quota-1795920300",
        "namespace": "vault-a",
        "ownerReferences": [
          {
            "apiVersion": "etcd-operator.cozystack.io/v1alpha2",
            "blockOwnerDeletion": true,
            "controller": true,
            "kind": "EtcdDefragPolicy",
            "name": "quota",
            "uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b02"
          }
        ],
        "resourceVersion": "4",
        "uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c04"
      },
      "spec": {
        "clusterRef": {
          "name": "kv"
        },
        "rule": {
          "minReclaim": "64Mi",
          "quotaUsageAbove": "80%"
        }
      },
      "status": {
        "phase": "Running",
        "startedAt": "2026-11-29T02:45:14Z"
      }
    }
  state/etcd-operator.cozystack.io/etcddefragpolicy/vault-a/monthly-full.json: |
    {
      "apiVersion": "etcd-operator.cozystack.io/v1alpha2",
      "kind": "EtcdDefragPolicy",
      "metadata": {
        "annotations": {
          "minutehand.dev/origin": "manifest"
        },
        "creationTimestamp": "2026-09-14T12:00:00Z",
        "generation": 2,
        "name": "monthly-full",
        "namespace": "vault-a",
        "resourceVersion": "5",
        "uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b03"
      },
      "spec": {
        "clusterRef": {
          "name": "archive"
        },
        "rule": {
          "all": true
        },
        "schedule": "30 2 1 * *",
        "suspend": true
      },
      "status": {
        "conditions": [
          {
            "lastTransitionTime": "2026-11-12T08:00:10Z",
            "message": "spec.suspend is true",
            "observedGeneration": 2,
            "reason": "Suspended",
            "status": "False",
            "type": "Active"
          }
        ],
        "lastScheduleTime": "2026-11-01T02:30:00Z"
      }
    }
unchanged:
  - config.yaml
  - every-setting.yaml
  - manifests/policies.yaml
  - base/policies.yaml
  - manifests/runs.yaml
  - base/runs.yaml
  - plan.json
  - state/meta.json
  - state/etcd-operator.cozystack.io/etcddefrag/vault-a/nightly-1795921200.json
  - state/etcd-operator.cozystack.io/etcddefragpolicy/vault-a/nightly.json
  - state/etcd-operator.cozystack.io/etcddefragpolicy/vault-a/quota.json
  - state/events.k8s.io/event/vault-a/nightly.937f46459b5bd8de.json
  - state/events.k8s.io/event/vault-a/quota.dd6aa99d40e92336.json
  - state/.deleted/etcd-operator.cozystack.io/etcddefrag/vault-a/nightly-1795662000.json
stored:
  plan --from capture.yaml:
    - EtcdDefragPolicy/monthly-full 6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b03 suspended
    - EtcdDefragPolicy/nightly 6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01 fired
    - EtcdDefragPolicy/quota 6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b02 held
  plan -f manifests --config config.yaml --state state --now 2026-11-29T03:00:20Z:
    - EtcdDefragPolicy/monthly-full 6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b03 suspended
    - EtcdDefragPolicy/nightly 6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01 waiting
    - EtcdDefragPolicy/quota 6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b02 waiting
  stored values:
    - '"eventTime": "2026-11-29T03:00:20.000000Z"'
    - '"lastScheduleTime": "2026-11-01T02:30:00Z"'
    - '"lastScheduleTime": "2026-11-29T03:00:00Z"'
    - '"lastSuccessfulTime": "2026-11-28T03:06:12Z"'
    - '"lastTransitionTime": "2026-11-01T09:00:05Z"'
    - '"lastTransitionTime": "2026-11-12T08:00:10Z"'
    - '"minutehand.dev/managed-job": "true"'
    - '"minutehand.dev/owner-uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01"'
    - '"minutehand.dev/slot": "2026-11-29T03:00:00Z"'
    - '"uid": "08abb0b6-924b-52f3-8a21-4833f6ebbfec"'
    - '"uid": "2fe38c2b-5e48-5dd9-bbc4-529ee57f1dd4"'
    - '"uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b01"'
    - '"uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b02"'
    - '"uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1b03"'
    - '"uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c02"'
    - '"uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c03"'
    - '"uid": "6d8c2f0e-2f4b-4d0c-9a53-0d6a4a3c1c04"'
    - '"uid": "d7f0afce-791a-51c8-8bde-a4de17f9ef60"'
