# This is not a CRD rule, because that would also block status writes to existing objects.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: minutehand-backup-names
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [backups.cozystack.io]
        apiVersions: [v1alpha1]
        operations: [CREATE]
        resources: [plans, backupjobs, restorejobs]
  validations:
    - expression: request.resource.resource != 'plans' || size(object.metadata.name) <= 47
      message: the name has more than 47 characters, so the names of its Jobs would be too long; shorten the name
    # Cozystack's controller must be able to create the BackupJobs of an existing Plan with a longer name.
    - expression: >-
        request.resource.resource != 'backupjobs' || size(object.metadata.name) <= 56 ||
        (has(object.metadata.ownerReferences) && object.metadata.ownerReferences.exists(owner, owner.kind == 'Plan'))
      message: the name has more than 56 characters, so the name of its Job would be too long; shorten the name
    - expression: request.resource.resource != 'restorejobs' || size(object.metadata.name) <= 55
      message: the name has more than 55 characters, so the name of its Job would be too long; shorten the name
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: minutehand-backup-names
spec:
  policyName: minutehand-backup-names
  validationActions: [Deny]
