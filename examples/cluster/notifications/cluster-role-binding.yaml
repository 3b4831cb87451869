apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: minutehand-health
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: minutehand-read
subjects:
  - kind: ServiceAccount
    name: minutehand-reconcile
    namespace: minutehand
