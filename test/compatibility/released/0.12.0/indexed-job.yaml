now: 2026-11-30T12:01:05Z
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
        objects:
          - object:
              apiVersion: v1
              kind: Pod
              metadata:
                annotations:
                  batch.kubernetes.io/job-completion-index: "0"
                  minutehand.dev/owner-uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                creationTimestamp: "2026-11-30T12:00:01Z"
                finalizers:
                  - batch.kubernetes.io/job-tracking
                generation: 1
                labels:
                  batch.kubernetes.io/controller-uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                  batch.kubernetes.io/job-completion-index: "0"
                  batch.kubernetes.io/job-name: leader
                  controller-uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                  job-name: leader
                  minutehand.dev/managed-job: "true"
                name: leader-0-c24jn
                namespace: reports
                ownerReferences:
                  - apiVersion: batch/v1
                    blockOwnerDeletion: true
                    controller: true
                    kind: Job
                    name: leader
                    uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                resourceVersion: "0"
                uid: "00000010-1111-4222-8333-444455550000"
              spec:
                containers:
                  - image: "busybox:1.37"
                    name: worker
                hostname: leader-0
                nodeName: node-1
                restartPolicy: Never
              status:
                containerStatuses:
                  - name: worker
                    ready: false
                    restartCount: 0
                    state:
                      terminated:
                        exitCode: 0
                        finishedAt: "2026-11-30T12:00:14Z"
                phase: Succeeded
            places:
              document: 1
              fields:
                "": "1:1"
                /apiVersion: "1:1 | 1:13"
                /kind: "2:1 | 2:7"
                /metadata: "3:1 | 4:3"
                /metadata/annotations: "15:3 | 16:5"
                "/metadata/annotations/batch.kubernetes.io~1job-completion-index": "16:5 | 16:47"
                "/metadata/annotations/minutehand.dev~1owner-uid": "17:5 | 17:31"
                /metadata/creationTimestamp: "7:3 | 7:22"
                /metadata/finalizers: "18:3 | 18:15"
                /metadata/finalizers/0: "18:16"
                /metadata/generation: "3:1"
                /metadata/labels: "8:3 | 9:5"
                "/metadata/labels/batch.kubernetes.io~1controller-uid": "9:5 | 9:41"
                "/metadata/labels/batch.kubernetes.io~1job-completion-index": "10:5 | 10:47"
                "/metadata/labels/batch.kubernetes.io~1job-name": "11:5 | 11:35"
                /metadata/labels/controller-uid: "12:5 | 12:21"
                /metadata/labels/job-name: "13:5 | 13:15"
                "/metadata/labels/minutehand.dev~1managed-job": "14:5 | 14:33"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "5:3 | 5:14"
                /metadata/ownerReferences: "19:3 | 20:5"
                /metadata/ownerReferences/0: "20:7"
                /metadata/ownerReferences/0/apiVersion: "21:9 | 21:21"
                /metadata/ownerReferences/0/blockOwnerDeletion: "26:9 | 26:29"
                /metadata/ownerReferences/0/controller: "25:9 | 25:21"
                /metadata/ownerReferences/0/kind: "22:9 | 22:15"
                /metadata/ownerReferences/0/name: "23:9 | 23:15"
                /metadata/ownerReferences/0/uid: "24:9 | 24:14"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "6:3 | 6:8"
                /spec: "28:1 | 29:3"
                /spec/containers: "32:3 | 33:5"
                /spec/containers/0: "33:7"
                /spec/containers/0/image: "34:7 | 34:14"
                /spec/containers/0/name: "33:7 | 33:13"
                /spec/hostname: "31:3 | 31:13"
                /spec/nodeName: "30:3 | 30:13"
                /spec/restartPolicy: "29:3 | 29:18"
                /status: "35:1 | 36:3"
                /status/containerStatuses: "37:3 | 38:5"
                /status/containerStatuses/0: "38:7"
                /status/containerStatuses/0/name: "39:9 | 39:15"
                /status/containerStatuses/0/ready: "41:9 | 41:16"
                /status/containerStatuses/0/restartCount: "40:9 | 40:23"
                /status/containerStatuses/0/state: "42:9 | 42:16"
                /status/containerStatuses/0/state/terminated: "42:18 | 42:30"
                /status/containerStatuses/0/state/terminated/exitCode: "42:32 | 42:42"
                /status/containerStatuses/0/state/terminated/finishedAt: "42:45 | 42:57"
                /status/phase: "36:3 | 36:10"
              file: manifests/pods.yaml
          - object:
              apiVersion: v1
              kind: Pod
              metadata:
                annotations:
                  batch.kubernetes.io/job-completion-index: "1"
                  minutehand.dev/owner-uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                creationTimestamp: "2026-11-30T12:00:01Z"
                finalizers:
                  - batch.kubernetes.io/job-tracking
                generation: 1
                labels:
                  batch.kubernetes.io/controller-uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                  batch.kubernetes.io/job-completion-index: "1"
                  batch.kubernetes.io/job-name: leader
                  controller-uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                  job-name: leader
                  minutehand.dev/managed-job: "true"
                name: leader-1-phpo9
                namespace: reports
                ownerReferences:
                  - apiVersion: batch/v1
                    blockOwnerDeletion: true
                    controller: true
                    kind: Job
                    name: leader
                    uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                resourceVersion: "0"
                uid: "00000011-1111-4222-8333-444455550001"
              spec:
                containers:
                  - image: "busybox:1.37"
                    name: worker
                hostname: leader-1
                nodeName: node-2
                restartPolicy: Never
              status:
                conditions:
                  - lastTransitionTime: "2026-11-30T12:00:05Z"
                    status: "True"
                    type: Ready
                containerStatuses:
                  - name: worker
                    ready: true
                    restartCount: 0
                    state:
                      running:
                        startedAt: "2026-11-30T12:00:04Z"
                phase: Running
            places:
              document: 2
              fields:
                "": "45:1"
                /apiVersion: "45:1 | 45:13"
                /kind: "46:1 | 46:7"
                /metadata: "47:1 | 48:3"
                /metadata/annotations: "59:3 | 60:5"
                "/metadata/annotations/batch.kubernetes.io~1job-completion-index": "60:5 | 60:47"
                "/metadata/annotations/minutehand.dev~1owner-uid": "61:5 | 61:31"
                /metadata/creationTimestamp: "51:3 | 51:22"
                /metadata/finalizers: "62:3 | 62:15"
                /metadata/finalizers/0: "62:16"
                /metadata/generation: "47:1"
                /metadata/labels: "52:3 | 53:5"
                "/metadata/labels/batch.kubernetes.io~1controller-uid": "53:5 | 53:41"
                "/metadata/labels/batch.kubernetes.io~1job-completion-index": "54:5 | 54:47"
                "/metadata/labels/batch.kubernetes.io~1job-name": "55:5 | 55:35"
                /metadata/labels/controller-uid: "56:5 | 56:21"
                /metadata/labels/job-name: "57:5 | 57:15"
                "/metadata/labels/minutehand.dev~1managed-job": "58:5 | 58:33"
                /metadata/name: "48:3 | 48:9"
                /metadata/namespace: "49:3 | 49:14"
                /metadata/ownerReferences: "63:3 | 64:5"
                /metadata/ownerReferences/0: "64:7"
                /metadata/ownerReferences/0/apiVersion: "65:9 | 65:21"
                /metadata/ownerReferences/0/blockOwnerDeletion: "70:9 | 70:29"
                /metadata/ownerReferences/0/controller: "69:9 | 69:21"
                /metadata/ownerReferences/0/kind: "66:9 | 66:15"
                /metadata/ownerReferences/0/name: "67:9 | 67:15"
                /metadata/ownerReferences/0/uid: "68:9 | 68:14"
                /metadata/resourceVersion: "47:1"
                /metadata/uid: "50:3 | 50:8"
                /spec: "72:1 | 73:3"
                /spec/containers: "76:3 | 77:5"
                /spec/containers/0: "77:7"
                /spec/containers/0/image: "78:7 | 78:14"
                /spec/containers/0/name: "77:7 | 77:13"
                /spec/hostname: "75:3 | 75:13"
                /spec/nodeName: "74:3 | 74:13"
                /spec/restartPolicy: "73:3 | 73:18"
                /status: "79:1 | 80:3"
                /status/conditions: "81:3 | 82:5"
                /status/conditions/0: "82:7"
                /status/conditions/0/lastTransitionTime: "82:38 | 82:58"
                /status/conditions/0/status: "82:22 | 82:30"
                /status/conditions/0/type: "82:9 | 82:15"
                /status/containerStatuses: "83:3 | 84:5"
                /status/containerStatuses/0: "84:7"
                /status/containerStatuses/0/name: "85:9 | 85:15"
                /status/containerStatuses/0/ready: "87:9 | 87:16"
                /status/containerStatuses/0/restartCount: "86:9 | 86:23"
                /status/containerStatuses/0/state: "88:9 | 88:16"
                /status/containerStatuses/0/state/running: "88:18 | 88:27"
                /status/containerStatuses/0/state/running/startedAt: "88:29 | 88:40"
                /status/phase: "80:3 | 80:10"
              file: manifests/pods.yaml
          - object:
              apiVersion: v1
              kind: Pod
              metadata:
                annotations:
                  batch.kubernetes.io/job-completion-index: "2"
                  minutehand.dev/owner-uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                creationTimestamp: "2026-11-30T12:00:01Z"
                finalizers:
                  - batch.kubernetes.io/job-tracking
                generation: 1
                labels:
                  batch.kubernetes.io/controller-uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                  batch.kubernetes.io/job-completion-index: "2"
                  batch.kubernetes.io/job-name: leader
                  controller-uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                  job-name: leader
                  minutehand.dev/managed-job: "true"
                name: leader-2-luemi
                namespace: reports
                ownerReferences:
                  - apiVersion: batch/v1
                    blockOwnerDeletion: true
                    controller: true
                    kind: Job
                    name: leader
                    uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
                resourceVersion: "0"
                uid: "00000012-1111-4222-8333-444455550002"
              spec:
                containers:
                  - image: "busybox:1.37"
                    name: worker
                hostname: leader-2
                nodeName: node-1
                restartPolicy: Never
              status:
                conditions:
                  - lastTransitionTime: "2026-11-30T12:00:05Z"
                    status: "True"
                    type: Ready
                containerStatuses:
                  - name: worker
                    ready: true
                    restartCount: 0
                    state:
                      running:
                        startedAt: "2026-11-30T12:00:04Z"
                phase: Running
            places:
              document: 3
              fields:
                "": "91:1"
                /apiVersion: "91:1 | 91:13"
                /kind: "92:1 | 92:7"
                /metadata: "93:1 | 94:3"
                /metadata/annotations: "105:3 | 106:5"
                "/metadata/annotations/batch.kubernetes.io~1job-completion-index": "106:5 | 106:47"
                "/metadata/annotations/minutehand.dev~1owner-uid": "107:5 | 107:31"
                /metadata/creationTimestamp: "97:3 | 97:22"
                /metadata/finalizers: "108:3 | 108:15"
                /metadata/finalizers/0: "108:16"
                /metadata/generation: "93:1"
                /metadata/labels: "98:3 | 99:5"
                "/metadata/labels/batch.kubernetes.io~1controller-uid": "99:5 | 99:41"
                "/metadata/labels/batch.kubernetes.io~1job-completion-index": "100:5 | 100:47"
                "/metadata/labels/batch.kubernetes.io~1job-name": "101:5 | 101:35"
                /metadata/labels/controller-uid: "102:5 | 102:21"
                /metadata/labels/job-name: "103:5 | 103:15"
                "/metadata/labels/minutehand.dev~1managed-job": "104:5 | 104:33"
                /metadata/name: "94:3 | 94:9"
                /metadata/namespace: "95:3 | 95:14"
                /metadata/ownerReferences: "109:3 | 110:5"
                /metadata/ownerReferences/0: "110:7"
                /metadata/ownerReferences/0/apiVersion: "111:9 | 111:21"
                /metadata/ownerReferences/0/blockOwnerDeletion: "116:9 | 116:29"
                /metadata/ownerReferences/0/controller: "115:9 | 115:21"
                /metadata/ownerReferences/0/kind: "112:9 | 112:15"
                /metadata/ownerReferences/0/name: "113:9 | 113:15"
                /metadata/ownerReferences/0/uid: "114:9 | 114:14"
                /metadata/resourceVersion: "93:1"
                /metadata/uid: "96:3 | 96:8"
                /spec: "118:1 | 119:3"
                /spec/containers: "122:3 | 123:5"
                /spec/containers/0: "123:7"
                /spec/containers/0/image: "124:7 | 124:14"
                /spec/containers/0/name: "123:7 | 123:13"
                /spec/hostname: "121:3 | 121:13"
                /spec/nodeName: "120:3 | 120:13"
                /spec/restartPolicy: "119:3 | 119:18"
                /status: "125:1 | 126:3"
                /status/conditions: "127:3 | 128:5"
                /status/conditions/0: "128:7"
                /status/conditions/0/lastTransitionTime: "128:38 | 128:58"
                /status/conditions/0/status: "128:22 | 128:30"
                /status/conditions/0/type: "128:9 | 128:15"
                /status/containerStatuses: "129:3 | 130:5"
                /status/containerStatuses/0: "130:7"
                /status/containerStatuses/0/name: "131:9 | 131:15"
                /status/containerStatuses/0/ready: "133:9 | 133:16"
                /status/containerStatuses/0/restartCount: "132:9 | 132:23"
                /status/containerStatuses/0/state: "134:9 | 134:16"
                /status/containerStatuses/0/state/running: "134:18 | 134:27"
                /status/containerStatuses/0/state/running/startedAt: "134:29 | 134:40"
                /status/phase: "126:3 | 126:10"
              file: manifests/pods.yaml
          - object:
              apiVersion: v1
              kind: Pod
              metadata:
                annotations:
                  batch.kubernetes.io/job-completion-index: "0"
                  batch.kubernetes.io/job-index-failure-count: "0"
                  minutehand.dev/owner-uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                creationTimestamp: "2026-11-30T12:00:01Z"
                finalizers:
                  - batch.kubernetes.io/job-tracking
                generation: 1
                labels:
                  batch.kubernetes.io/controller-uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                  batch.kubernetes.io/job-completion-index: "0"
                  batch.kubernetes.io/job-name: shards
                  controller-uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                  job-name: shards
                  minutehand.dev/managed-job: "true"
                name: shards-0-i797u
                namespace: reports
                ownerReferences:
                  - apiVersion: batch/v1
                    blockOwnerDeletion: true
                    controller: true
                    kind: Job
                    name: shards
                    uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                resourceVersion: "0"
                uid: "00000000-1111-4222-8333-444455550000"
              spec:
                containers:
                  - image: "busybox:1.37"
                    name: worker
                hostname: shards-0
                nodeName: node-1
                restartPolicy: Never
              status:
                containerStatuses:
                  - name: worker
                    ready: false
                    restartCount: 0
                    state:
                      terminated:
                        exitCode: 0
                        finishedAt: "2026-11-30T12:00:21Z"
                phase: Succeeded
            places:
              document: 4
              fields:
                "": "137:1"
                /apiVersion: "137:1 | 137:13"
                /kind: "138:1 | 138:7"
                /metadata: "139:1 | 140:3"
                /metadata/annotations: "151:3 | 152:5"
                "/metadata/annotations/batch.kubernetes.io~1job-completion-index": "152:5 | 152:47"
                "/metadata/annotations/batch.kubernetes.io~1job-index-failure-count": "153:5 | 153:50"
                "/metadata/annotations/minutehand.dev~1owner-uid": "154:5 | 154:31"
                /metadata/creationTimestamp: "143:3 | 143:22"
                /metadata/finalizers: "155:3 | 155:15"
                /metadata/finalizers/0: "155:16"
                /metadata/generation: "139:1"
                /metadata/labels: "144:3 | 145:5"
                "/metadata/labels/batch.kubernetes.io~1controller-uid": "145:5 | 145:41"
                "/metadata/labels/batch.kubernetes.io~1job-completion-index": "146:5 | 146:47"
                "/metadata/labels/batch.kubernetes.io~1job-name": "147:5 | 147:35"
                /metadata/labels/controller-uid: "148:5 | 148:21"
                /metadata/labels/job-name: "149:5 | 149:15"
                "/metadata/labels/minutehand.dev~1managed-job": "150:5 | 150:33"
                /metadata/name: "140:3 | 140:9"
                /metadata/namespace: "141:3 | 141:14"
                /metadata/ownerReferences: "156:3 | 157:5"
                /metadata/ownerReferences/0: "157:7"
                /metadata/ownerReferences/0/apiVersion: "158:9 | 158:21"
                /metadata/ownerReferences/0/blockOwnerDeletion: "163:9 | 163:29"
                /metadata/ownerReferences/0/controller: "162:9 | 162:21"
                /metadata/ownerReferences/0/kind: "159:9 | 159:15"
                /metadata/ownerReferences/0/name: "160:9 | 160:15"
                /metadata/ownerReferences/0/uid: "161:9 | 161:14"
                /metadata/resourceVersion: "139:1"
                /metadata/uid: "142:3 | 142:8"
                /spec: "165:1 | 166:3"
                /spec/containers: "169:3 | 170:5"
                /spec/containers/0: "170:7"
                /spec/containers/0/image: "171:7 | 171:14"
                /spec/containers/0/name: "170:7 | 170:13"
                /spec/hostname: "168:3 | 168:13"
                /spec/nodeName: "167:3 | 167:13"
                /spec/restartPolicy: "166:3 | 166:18"
                /status: "172:1 | 173:3"
                /status/containerStatuses: "174:3 | 175:5"
                /status/containerStatuses/0: "175:7"
                /status/containerStatuses/0/name: "176:9 | 176:15"
                /status/containerStatuses/0/ready: "178:9 | 178:16"
                /status/containerStatuses/0/restartCount: "177:9 | 177:23"
                /status/containerStatuses/0/state: "179:9 | 179:16"
                /status/containerStatuses/0/state/terminated: "179:18 | 179:30"
                /status/containerStatuses/0/state/terminated/exitCode: "179:32 | 179:42"
                /status/containerStatuses/0/state/terminated/finishedAt: "179:45 | 179:57"
                /status/phase: "173:3 | 173:10"
              file: manifests/pods.yaml
          - object:
              apiVersion: v1
              kind: Pod
              metadata:
                annotations:
                  batch.kubernetes.io/job-completion-index: "1"
                  batch.kubernetes.io/job-index-failure-count: "0"
                  minutehand.dev/owner-uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                creationTimestamp: "2026-11-30T12:00:01Z"
                finalizers:
                  - batch.kubernetes.io/job-tracking
                generation: 1
                labels:
                  batch.kubernetes.io/controller-uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                  batch.kubernetes.io/job-completion-index: "1"
                  batch.kubernetes.io/job-name: shards
                  controller-uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                  job-name: shards
                  minutehand.dev/managed-job: "true"
                name: shards-1-ekqji
                namespace: reports
                ownerReferences:
                  - apiVersion: batch/v1
                    blockOwnerDeletion: true
                    controller: true
                    kind: Job
                    name: shards
                    uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
                resourceVersion: "0"
                uid: "00000001-1111-4222-8333-444455550001"
              spec:
                containers:
                  - image: "busybox:1.37"
                    name: worker
                hostname: shards-1
                nodeName: node-2
                restartPolicy: Never
              status:
                containerStatuses:
                  - name: worker
                    ready: false
                    restartCount: 0
                    state:
                      terminated:
                        exitCode: 1
                        finishedAt: "2026-11-30T12:00:24Z"
                phase: Failed
            places:
              document: 5
              fields:
                "": "182:1"
                /apiVersion: "182:1 | 182:13"
                /kind: "183:1 | 183:7"
                /metadata: "184:1 | 185:3"
                /metadata/annotations: "196:3 | 197:5"
                "/metadata/annotations/batch.kubernetes.io~1job-completion-index": "197:5 | 197:47"
                "/metadata/annotations/batch.kubernetes.io~1job-index-failure-count": "198:5 | 198:50"
                "/metadata/annotations/minutehand.dev~1owner-uid": "199:5 | 199:31"
                /metadata/creationTimestamp: "188:3 | 188:22"
                /metadata/finalizers: "200:3 | 200:15"
                /metadata/finalizers/0: "200:16"
                /metadata/generation: "184:1"
                /metadata/labels: "189:3 | 190:5"
                "/metadata/labels/batch.kubernetes.io~1controller-uid": "190:5 | 190:41"
                "/metadata/labels/batch.kubernetes.io~1job-completion-index": "191:5 | 191:47"
                "/metadata/labels/batch.kubernetes.io~1job-name": "192:5 | 192:35"
                /metadata/labels/controller-uid: "193:5 | 193:21"
                /metadata/labels/job-name: "194:5 | 194:15"
                "/metadata/labels/minutehand.dev~1managed-job": "195:5 | 195:33"
                /metadata/name: "185:3 | 185:9"
                /metadata/namespace: "186:3 | 186:14"
                /metadata/ownerReferences: "201:3 | 202:5"
                /metadata/ownerReferences/0: "202:7"
                /metadata/ownerReferences/0/apiVersion: "203:9 | 203:21"
                /metadata/ownerReferences/0/blockOwnerDeletion: "208:9 | 208:29"
                /metadata/ownerReferences/0/controller: "207:9 | 207:21"
                /metadata/ownerReferences/0/kind: "204:9 | 204:15"
                /metadata/ownerReferences/0/name: "205:9 | 205:15"
                /metadata/ownerReferences/0/uid: "206:9 | 206:14"
                /metadata/resourceVersion: "184:1"
                /metadata/uid: "187:3 | 187:8"
                /spec: "210:1 | 211:3"
                /spec/containers: "214:3 | 215:5"
                /spec/containers/0: "215:7"
                /spec/containers/0/image: "216:7 | 216:14"
                /spec/containers/0/name: "215:7 | 215:13"
                /spec/hostname: "213:3 | 213:13"
                /spec/nodeName: "212:3 | 212:13"
                /spec/restartPolicy: "211:3 | 211:18"
                /status: "217:1 | 218:3"
                /status/containerStatuses: "219:3 | 220:5"
                /status/containerStatuses/0: "220:7"
                /status/containerStatuses/0/name: "221:9 | 221:15"
                /status/containerStatuses/0/ready: "223:9 | 223:16"
                /status/containerStatuses/0/restartCount: "222:9 | 222:23"
                /status/containerStatuses/0/state: "224:9 | 224:16"
                /status/containerStatuses/0/state/terminated: "224:18 | 224:30"
                /status/containerStatuses/0/state/terminated/exitCode: "224:32 | 224:42"
                /status/containerStatuses/0/state/terminated/finishedAt: "224:45 | 224:57"
                /status/phase: "218:3 | 218:10"
              file: manifests/pods.yaml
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
        objects:
          - object:
              apiVersion: batch/v1
              kind: Job
              metadata:
                creationTimestamp: "2026-11-30T11:59:30Z"
                generation: 1
                name: leader
                namespace: reports
                resourceVersion: "0"
                uid: "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"
              spec:
                completionMode: Indexed
                completions: 3
                managedBy: minutehand.dev/job
                parallelism: 3
                successPolicy:
                  rules:
                    - succeededIndexes: "0"
                template:
                  spec:
                    containers:
                      - command:
                          - "(left out)"
                          - "(left out)"
                          - "(left out)"
                        image: "busybox:1.37"
                        name: worker
                    restartPolicy: Never
              status:
                active: 3
                ready: 3
                startTime: "2026-11-30T12:00:01Z"
                terminating: 0
                uncountedTerminatedPods: {}
            places:
              document: 2
              fields:
                "": "30:1"
                /apiVersion: "30:1 | 30:13"
                /kind: "31:1 | 31:7"
                /metadata: "32:1 | 33:3"
                /metadata/creationTimestamp: "36:3 | 36:22"
                /metadata/generation: "32:1"
                /metadata/name: "33:3 | 33:9"
                /metadata/namespace: "34:3 | 34:14"
                /metadata/resourceVersion: "32:1"
                /metadata/uid: "35:3 | 35:8"
                /spec: "37:1 | 38:3"
                /spec/completionMode: "39:3 | 39:19"
                /spec/completions: "40:3 | 40:16"
                /spec/managedBy: "38:3 | 38:14"
                /spec/parallelism: "41:3 | 41:16"
                /spec/successPolicy: "42:3 | 43:5"
                /spec/successPolicy/rules: "43:5 | 44:7"
                /spec/successPolicy/rules/0: "44:9"
                /spec/successPolicy/rules/0/succeededIndexes: "44:9 | 44:27"
                /spec/template: "45:3 | 46:5"
                /spec/template/spec: "46:5 | 47:7"
                /spec/template/spec/containers: "48:7 | 49:9"
                /spec/template/spec/containers/0: "49:11"
                /spec/template/spec/containers/0/command: "51:11 | 51:20"
                /spec/template/spec/containers/0/command/0: "51:21"
                /spec/template/spec/containers/0/command/1: "51:25"
                /spec/template/spec/containers/0/command/2: "51:29"
                /spec/template/spec/containers/0/image: "50:11 | 50:18"
                /spec/template/spec/containers/0/name: "49:11 | 49:17"
                /spec/template/spec/restartPolicy: "47:7 | 47:22"
                /status: "52:1 | 53:3"
                /status/active: "53:3 | 53:11"
                /status/ready: "54:3 | 54:10"
                /status/startTime: "55:3 | 55:14"
                /status/terminating: "56:3 | 56:16"
                /status/uncountedTerminatedPods: "57:3 | 57:28"
              file: manifests/jobs.yaml
          - object:
              apiVersion: batch/v1
              kind: Job
              metadata:
                creationTimestamp: "2026-11-30T11:59:30Z"
                generation: 1
                name: shards
                namespace: reports
                resourceVersion: "0"
                uid: "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"
              spec:
                backoffLimitPerIndex: 1
                completionMode: Indexed
                completions: 4
                managedBy: minutehand.dev/job
                parallelism: 2
                template:
                  spec:
                    containers:
                      - command:
                          - "(left out)"
                          - "(left out)"
                          - "(left out)"
                        image: "busybox:1.37"
                        name: worker
                    restartPolicy: Never
                ttlSecondsAfterFinished: 3600
              status:
                active: 2
                failedIndexes: ""
                ready: 0
                startTime: "2026-11-30T12:00:01Z"
                terminating: 0
                uncountedTerminatedPods: {}
            places:
              document: 1
              fields:
                "": "1:1"
                /apiVersion: "1:1 | 1:13"
                /kind: "2:1 | 2:7"
                /metadata: "3:1 | 4:3"
                /metadata/creationTimestamp: "7:3 | 7:22"
                /metadata/generation: "3:1"
                /metadata/name: "4:3 | 4:9"
                /metadata/namespace: "5:3 | 5:14"
                /metadata/resourceVersion: "3:1"
                /metadata/uid: "6:3 | 6:8"
                /spec: "8:1 | 9:3"
                /spec/backoffLimitPerIndex: "13:3 | 13:25"
                /spec/completionMode: "10:3 | 10:19"
                /spec/completions: "11:3 | 11:16"
                /spec/managedBy: "9:3 | 9:14"
                /spec/parallelism: "12:3 | 12:16"
                /spec/template: "15:3 | 16:5"
                /spec/template/spec: "16:5 | 17:7"
                /spec/template/spec/containers: "18:7 | 19:9"
                /spec/template/spec/containers/0: "19:11"
                /spec/template/spec/containers/0/command: "21:11 | 21:20"
                /spec/template/spec/containers/0/command/0: "21:21"
                /spec/template/spec/containers/0/command/1: "21:25"
                /spec/template/spec/containers/0/command/2: "21:29"
                /spec/template/spec/containers/0/image: "20:11 | 20:18"
                /spec/template/spec/containers/0/name: "19:11 | 19:17"
                /spec/template/spec/restartPolicy: "17:7 | 17:22"
                /spec/ttlSecondsAfterFinished: "14:3 | 14:28"
                /status: "22:1 | 23:3"
                /status/active: "23:3 | 23:11"
                /status/failedIndexes: "24:3 | 24:18"
                /status/ready: "25:3 | 25:10"
                /status/startTime: "26:3 | 26:14"
                /status/terminating: "27:3 | 27:16"
                /status/uncountedTerminatedPods: "28:3 | 28:28"
              file: manifests/jobs.yaml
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
    now: "2026-11-30T12:01:05Z"
    origin: state
    program: "0.12.0"
unchanged:
  - config.yaml
  - manifests/jobs.yaml
  - base/jobs.yaml
  - manifests/pods.yaml
  - base/pods.yaml
  - plan.json
  - state/meta.json
  - state/batch/job/reports/leader.json
  - state/batch/job/reports/shards.json
  - state/core/pod/reports/leader-0-c24jn.json
  - state/core/pod/reports/shards-0-i797u.json
  - state/core/pod/reports/shards-1-ekqji.json
  - state/core/pod/reports/shards-1-ukq60.json
  - state/core/pod/reports/shards-2-n46rb.json
  - state/events.k8s.io/event/reports/leader.73fa96c0827b9a3d.json
  - state/events.k8s.io/event/reports/leader.84e005419aa88c2a.json
  - state/events.k8s.io/event/reports/shards.192e7a5b182ac49c.json
  - state/events.k8s.io/event/reports/shards.b13cb6d3fe940eb4.json
  - state/.deleted/core/pod/reports/leader-1-phpo9.json
  - state/.deleted/core/pod/reports/leader-2-luemi.json
stored:
  plan --from capture.yaml:
    - Job/leader 5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02 running
    - Job/shards 0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70 running
  plan -f manifests --config config.yaml --state state --now 2026-11-30T12:01:05Z:
    - Job/leader 5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02 succeeded
    - Job/shards 0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70 running
  stored values:
    - '"eventTime": "2026-11-30T12:01:05.000000Z"'
    - '"lastProbeTime": "2026-11-30T12:01:05Z"'
    - '"lastTransitionTime": "2026-11-30T12:01:05Z"'
    - '"minutehand.dev/managed-job": "true"'
    - '"minutehand.dev/owner-uid": "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"'
    - '"minutehand.dev/owner-uid": "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"'
    - '"startTime": "2026-11-30T12:00:01Z"'
    - '"uid": "00000000-1111-4222-8333-444455550000"'
    - '"uid": "00000001-1111-4222-8333-444455550001"'
    - '"uid": "00000010-1111-4222-8333-444455550000"'
    - '"uid": "0d9a4a86-8f1f-4a5c-a2a0-1f4d3a1f9b70"'
    - '"uid": "3cf88c88-dd3d-521d-9c77-bcbadcd41cea"'
    - '"uid": "5b0f5e9a-71c4-4e0b-9d2e-5a8c1f6e3e02"'
    - '"uid": "62f0ab98-b2cb-59bb-bba4-c98799e18fbc"'
    - '"uid": "c1f8967a-ce59-5bdb-9d65-3ebabe4084ea"'
    - '"uid": "c521287f-2d10-5bcb-ba58-becc746b877e"'
    - '"uid": "d6f059c0-8864-583d-9ae9-384d168f0201"'
    - '"uid": "ec01731d-6339-5f2c-ac46-16a78f0e96af"'
