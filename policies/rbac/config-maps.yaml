# Bind this in addition to minutehand-read, so that health finds a missing ConfigMap or key before the next run.
# RBAC cannot limit a read to the keys, so the account can read the values of any ConfigMap whose name it knows.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: minutehand-config-maps
rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get]
