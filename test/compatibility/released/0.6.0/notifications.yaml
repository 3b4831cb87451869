lease: |
  {
    "apiVersion": "coordination.k8s.io/v1",
    "kind": "Lease",
    "metadata": {
      "annotations": {
        "minutehand.dev/notifications": "{\"formatVersion\":1,\"incompleteSince\":1781064180,\"sinks\":[{\"name\":\"ops\",\"remindedAt\":1781064000,\"alerts\":[[\"batch/CronJob/shop/flapping\",\"invalid\",\"Invalid\",1781064120,\"sent\",true,null,null,null,1781064120],[\"batch/CronJob/shop/open\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/shop/deleted\",\"invalid\",\"Invalid\",1781064000,\"closed\",false,\"deleted\",1781064120,null,1781064000],[\"batch/CronJob/shop/muted\",\"invalid\",\"Invalid\",1781064000,\"closed\",false,\"muted\",1781064120,null,1781064000],[\"batch/CronJob/shop/recovered\",\"invalid\",\"Invalid\",1781064000,\"closed\",false,\"recovered\",1781064060,null,1781064000,1]]},{\"name\":\"down\",\"failingSince\":1781064000,\"retryAt\":1781064300,\"alerts\":[[\"batch/CronJob/shop/deleted\",\"invalid\",\"Invalid\",1781064000,\"new\",false,\"deleted\",1781064120,\"expected exactly 5 fields, found 2\"],[\"batch/CronJob/shop/flapping\",\"invalid\",\"Invalid\",1781064000,\"new\",true,null,null,\"expected exactly 5 fields, found 2\"],[\"batch/CronJob/shop/muted\",\"invalid\",\"Invalid\",1781064000,\"new\",false,\"muted\",1781064120,\"expected exactly 5 fields, found 2\"],[\"batch/CronJob/shop/open\",\"invalid\",\"Invalid\",1781064000,\"new\",false,null,null,\"expected exactly 5 fields, found 2\"],[\"batch/CronJob/shop/recovered\",\"invalid\",\"Invalid\",1781064000,\"new\",false,\"recovered\",1781064060,\"expected exactly 5 fields, found 2\",null,1]]},{\"name\":\"crowd\",\"remindedAt\":1781064000,\"overflow\":{\"count\":49,\"at\":1781064000},\"alerts\":[[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n0xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n10xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n11xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n12xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n13xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n14xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n15xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n16xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n17xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n18xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n19xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n1xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n20xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n21xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n22xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n23xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n24xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n25xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n26xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n27xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n28xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n29xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n2xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n30xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n31xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n32xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n33xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n34xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n35xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n36xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n37xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n38xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n39xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n3xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n40xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n41xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n42xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n43xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n44xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n45xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000],[\"batch/CronJob/crowddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd/n46xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"invalid\",\"Invalid\",1781064000,\"sent\",false,null,null,null,1781064000]]}]}"
      },
      "creationTimestamp": "2026-06-10T04:00:00Z",
      "generation": 1,
      "labels": {
        "app.kubernetes.io/managed-by": "minutehand"
      },
      "name": "minutehand-notifications",
      "namespace": "minutehand",
      "resourceVersion": "502",
      "uid": "e603d501-b6bb-596a-8d71-3d6428a5deb9"
    }
  }
ticks:
  - - exit 3
    - the state is kept
  - - "down: deleted deleted since=2026-06-10T04:00:00Z endedAt=2026-06-10T04:02:00Z flapping=false missed=true"
    - "down: firing flapping since=2026-06-10T04:00:00Z endedAt=null flapping=true missed=false"
    - "down: firing open since=2026-06-10T04:00:00Z endedAt=null flapping=false missed=false"
    - "down: muted muted since=2026-06-10T04:00:00Z endedAt=2026-06-10T04:02:00Z flapping=false missed=true"
    - "down: recovered recovered since=2026-06-10T04:00:00Z endedAt=2026-06-10T04:01:00Z flapping=false missed=true"
    - exit 3
    - the state is changed
  - - "crowd: 41 events, 0 untracked"
    - "down: firing recovered since=2026-06-10T04:14:00Z endedAt=null flapping=true missed=false"
    - "ops: firing recovered since=2026-06-10T04:14:00Z endedAt=null flapping=true missed=false"
    - exit 0
    - the state is changed
  - - "down: recovered flapping since=2026-06-10T04:00:00Z endedAt=2026-06-11T04:00:00Z flapping=true missed=false"
    - "ops: recovered flapping since=2026-06-10T04:02:00Z endedAt=2026-06-11T04:00:00Z flapping=true missed=false"
    - "ops: reminder open since=2026-06-10T04:00:00Z endedAt=null flapping=false missed=false"
    - "ops: reminder recovered since=2026-06-10T04:14:00Z endedAt=null flapping=true missed=false"
    - exit 0
    - the state is changed
payloads:
  webhook:
    - "[]"
    - "[].cluster string"
    - "[].events[]"
    - "[].events[].cause null"
    - "[].events[].cause string"
    - "[].events[].endedAt null"
    - "[].events[].endedAt string"
    - "[].events[].flapping boolean"
    - "[].events[].group string"
    - "[].events[].health string"
    - "[].events[].kind string"
    - "[].events[].logs null"
    - "[].events[].message null"
    - "[].events[].message string"
    - "[].events[].missed boolean"
    - "[].events[].name string"
    - "[].events[].namespace string"
    - "[].events[].reason = Invalid"
    - "[].events[].since string"
    - "[].events[].status string"
    - "[].formatVersion = 1"
    - "[].shard null"
    - "[].summary string"
    - "[].test boolean"
    - "[].time string"
    - "[].untracked number"
