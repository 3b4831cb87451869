# Rules for new or changed specs. Metadata and status updates, and terminating schedules, are always
# allowed.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: minutehand-snapshot-schedules
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [kopiur.home-operations.com]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [snapshotschedules]
  matchConditions:
    - name: new-spec
      expression: >-
        request.operation == 'CREATE' ||
        (object.spec != oldObject.spec && !has(object.metadata.deletionTimestamp))
  variables:
    - name: jitter
      expression: >-
        has(object.spec.schedule.jitter) && object.spec.schedule.jitter != null
        ? object.spec.schedule.jitter : '0'
    # An invalid duration is rejected by the CRD or reported by a tick.
    - name: readable
      expression: >-
        variables.jitter.trim().matches('^([0-9]+|[+]0|[+]?(([0-9]+[.]?[0-9]*|[.][0-9]+)(ns|us|µs|μs|ms|s|m|h))+)$')
    - name: units
      expression: >-
        {'': 1.0, 'h': 3600.0, 'm': 60.0, 's': 1.0, 'ms': 0.001,
        'us': 0.000001, 'µs': 0.000001, 'μs': 0.000001, 'ns': 0.000000001}
    - name: seconds
      expression: >-
        variables.jitter.trim().findAll('[0-9.]+[^0-9.]*').map(part,
        double(part.find('[0-9.]+')) * variables.units[part.find('[^0-9.]+')]).sum()
  validations:
    - expression: "!variables.readable || variables.seconds < 86401.0"
      message: jitter exceeds the 24h maximum; use 24h or less
      messageExpression: "'jitter of ' + variables.jitter + ' exceeds the 24h maximum; use 24h or less'"
    - expression: >-
        !has(object.spec.schedule.startingDeadlineSeconds) ||
        object.spec.schedule.startingDeadlineSeconds == null ||
        object.spec.schedule.startingDeadlineSeconds >= 0
      message: a negative startingDeadlineSeconds skips every run; use 0 or more, or remove it for no deadline
    - expression: >-
        !has(object.spec.policyRef) || object.spec.policyRef == null ||
        !has(object.spec.policyRef.namespace) || object.spec.policyRef.namespace == null ||
        object.spec.policyRef.namespace == object.metadata.namespace
      message: policyRef.namespace must be the namespace of the schedule; remove it
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: minutehand-snapshot-schedules
spec:
  policyName: minutehand-snapshot-schedules
  validationActions: [Deny]
