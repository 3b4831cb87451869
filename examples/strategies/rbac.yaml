# Lets the Job driver read StatefulSets and Deployments as applications.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: minutehand-applications-statefulsets
  labels:
    minutehand.dev/aggregate-to-applications: "true"
rules:
  - apiGroups: [apps]
    resources: [statefulsets, deployments]
    verbs: [get]
