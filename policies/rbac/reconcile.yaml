# For reconcile. Bind it to a ServiceAccount of the same name, which admission/reconcile-account.yaml
# restricts.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: minutehand-reconcile
rules:
  - apiGroups: [etcd-operator.cozystack.io]
    resources: [etcddefragpolicies]
    verbs: [get, list]
  - apiGroups: [etcd-operator.cozystack.io]
    resources: [etcddefragpolicies/status]
    verbs: [patch]
  # Needed to set blockOwnerDeletion in owner references.
  - apiGroups: [etcd-operator.cozystack.io]
    resources: [etcddefragpolicies/finalizers]
    verbs: [update]
  # patch completes the run of a handed-over policy once its slot is recorded.
  - apiGroups: [etcd-operator.cozystack.io]
    resources: [etcddefrags]
    verbs: [create, delete, get, list, patch]
  - apiGroups: [kopiur.home-operations.com]
    resources: [snapshotschedules]
    verbs: [get, list]
  - apiGroups: [kopiur.home-operations.com]
    resources: [snapshotschedules/status]
    verbs: [patch]
  # patch records the reason before a delete.
  - apiGroups: [kopiur.home-operations.com]
    resources: [snapshots]
    verbs: [create, delete, get, list, patch]
  - apiGroups: [kopiur.home-operations.com]
    resources: [clusterrepositories, repositories, snapshotpolicies]
    verbs: [list]
  # patch stores a calendar's next slot in an annotation, and the last slot if the CRD has no status field for it.
  - apiGroups: [backups.cozystack.io]
    resources: [plans]
    verbs: [get, list, patch]
  - apiGroups: [backups.cozystack.io]
    resources: [plans/status]
    verbs: [patch]
  - apiGroups: [backups.cozystack.io]
    resources: [plans/finalizers]
    verbs: [update]
  - apiGroups: [backups.cozystack.io]
    resources: [backupjobs]
    verbs: [create, delete, get, list]
  # The inputs and results of BackupJobs, for forecasts.
  - apiGroups: [backups.cozystack.io]
    resources: [backupclasses, backups, restorejobs]
    verbs: [list]
  - apiGroups: [jobdriver.backups.cozystack.io]
    resources: [jobbackupstrategies]
    verbs: [list]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list]
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [list]
  # delete stops the Job of a replaced Snapshot.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [delete, get, list]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, list]
