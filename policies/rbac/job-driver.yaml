# Bind this in addition to minutehand-reconcile or minutehand-plan, and only with `jobDriver: manage`.
# Permission to create Jobs allows running any pod in their namespaces. Access to applications is in
# applications.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: minutehand-job-driver
rules:
  # patch: the recovery annotations, and the finalizers of terminating objects.
  # delete: history limits and retention.
  - apiGroups: [backups.cozystack.io]
    resources: [backupjobs]
    verbs: [get, patch]
  - apiGroups: [backups.cozystack.io]
    resources: [restorejobs]
    verbs: [delete, get, patch]
  - apiGroups: [backups.cozystack.io]
    resources: [backups]
    verbs: [create, delete, get, patch]
  - apiGroups: [backups.cozystack.io]
    resources: [backupjobs/status, backups/status, restorejobs/status]
    verbs: [patch]
  # Needed to set blockOwnerDeletion in owner references.
  - apiGroups: [backups.cozystack.io]
    resources: [backupjobs/finalizers, backups/finalizers, restorejobs/finalizers]
    verbs: [update]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [create]
  # A pod's termination message describes its artifact.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  # Their selectors show which one leads to an application's server.
  - apiGroups: [""]
    resources: [services]
    verbs: [list]
