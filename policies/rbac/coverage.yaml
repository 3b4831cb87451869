# Bind this in addition to minutehand-read for coverage: the data and its workloads, the storage that Velero and Longhorn select, and
# K8up's records of what it saved.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: minutehand-coverage
rules:
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    verbs: [list]
  - apiGroups: [postgresql.cnpg.io]
    resources: [clusters]
    verbs: [list]
  - apiGroups: [k8up.io]
    resources: [snapshots]
    verbs: [list]
  - apiGroups: [""]
    resources: [namespaces, persistentvolumes]
    verbs: [list]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list]
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshotclasses]
    verbs: [list]
