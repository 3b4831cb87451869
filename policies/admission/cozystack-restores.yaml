# Cozystack's backupstrategy-controller fails every RestoreJob whose Backup belongs to another driver. This policy
# rejects that write for the Job driver's Backups, so that a tick can run them. Elsewhere it has no effect.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: minutehand-cozystack-restores
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [backups.cozystack.io]
        apiVersions: [v1alpha1]
        operations: [UPDATE]
        resources: [restorejobs/status]
  matchConditions:
    - name: other-account
      expression: >-
        !(request.userInfo.username.matches('^system:serviceaccount:[^:]+:minutehand-reconcile$'))
    - name: new-failure
      expression: >-
        has(object.status) && has(object.status.phase) && object.status.phase == 'Failed' &&
        has(object.status.message) &&
        !(has(oldObject.status) && has(oldObject.status.phase) && oldObject.status.phase == 'Failed')
  validations:
    - expression: >-
        !(object.status.message.startsWith('StrategyRef.') &&
        object.status.message.endsWith(' jobdriver.backups.cozystack.io'))
      message: the Backup belongs to Minutehand's Job driver; leave this RestoreJob to it
    # A Job that has started goes on writing to the target, even if its Backup is deleted.
    - expression: >-
        !(object.status.message.startsWith('failed to get Backup') &&
        has(oldObject.status) && has(oldObject.status.conditions) &&
        oldObject.status.conditions.exists(one, one.reason in ['JobStarting', 'JobCreated', 'JobSuspended']))
      message: Minutehand's Job driver has started this restore; leave its result to that driver
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: minutehand-cozystack-restores
spec:
  policyName: minutehand-cozystack-restores
  validationActions: [Deny]
