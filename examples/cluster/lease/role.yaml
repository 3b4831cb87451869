apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: minutehand-lease
  namespace: minutehand
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [minutehand]
    verbs: [get, patch]
  # The first tick creates the Lease. RBAC cannot restrict create by name.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  # The pages of the run history, which a tick with health keeps.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [list]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames:
      [
        minutehand-history-0,
        minutehand-history-1,
        minutehand-history-2,
        minutehand-history-3,
        minutehand-history-4,
        minutehand-history-5,
        minutehand-history-6,
        minutehand-history-7,
        minutehand-history-8,
        minutehand-history-9,
        minutehand-history-10,
        minutehand-history-11,
        minutehand-history-12,
        minutehand-history-13,
        minutehand-history-14,
        minutehand-history-15,
        minutehand-history-16,
        minutehand-history-17,
        minutehand-history-18,
        minutehand-history-19,
        minutehand-history-20,
        minutehand-history-21,
        minutehand-history-22,
        minutehand-history-23,
        minutehand-history-24,
        minutehand-history-25,
        minutehand-history-26,
        minutehand-history-27,
        minutehand-history-28,
        minutehand-history-29,
        minutehand-history-30,
        minutehand-history-31,
      ]
    verbs: [get, patch]
