# Restricts the content of a tick's writes, which RBAC cannot do.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: minutehand-reconcile-account
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd-operator.cozystack.io]
        apiVersions: [v1alpha2]
        operations: [CREATE, UPDATE, DELETE]
        resources: [etcddefrags]
      - apiGroups: [kopiur.home-operations.com]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE, DELETE]
        resources: [snapshots]
      - apiGroups: [batch]
        apiVersions: [v1]
        operations: [CREATE, UPDATE, DELETE]
        resources: [jobs]
      - apiGroups: [backups.cozystack.io]
        apiVersions: [v1alpha1]
        operations: [DELETE]
        resources: [backupjobs, backups, restorejobs]
  matchConditions:
    - name: reconcile-account
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:minutehand-reconcile$')
  variables:
    - name: run
      expression: "request.operation == 'DELETE' ? oldObject : object"
    - name: marks
      expression: "has(variables.run.metadata.annotations) ? variables.run.metadata.annotations : {}"
    # Until its slot is recorded, a run can lack its time to live, a label or the controller flag.
    - name: unrecorded
      expression: >-
        request.operation == 'CREATE' ? 'minutehand.dev/unrecorded' in variables.marks
        : has(oldObject.metadata.annotations) && 'minutehand.dev/unrecorded' in oldObject.metadata.annotations
    - name: controllers
      expression: >-
        has(variables.run.metadata.ownerReferences)
        ? variables.run.metadata.ownerReferences.filter(owner,
        variables.unrecorded || (has(owner.controller) && owner.controller))
        : []
    - name: phase
      expression: "has(variables.run.status) && has(variables.run.status.phase) ? variables.run.status.phase : ''"
    - name: mark
      expression: >-
        'kopiur.home-operations.com/pruned-by' in variables.marks
        ? variables.marks['kopiur.home-operations.com/pruned-by'] : ''
    - name: ordered
      expression: >-
        request.resource.resource == 'jobs' &&
        variables.controllers.exists(owner, owner.kind in ['Backup', 'BackupJob', 'RestoreJob'] &&
        owner.apiVersion.startsWith('backups.cozystack.io/'))
  validations:
    - expression: >-
        request.operation != 'CREATE' || variables.ordered ||
        ('minutehand.dev/slot' in variables.marks && 'minutehand.dev/owner-uid' in variables.marks)
      message: a run must have slot and owner annotations; set minutehand.dev/slot and minutehand.dev/owner-uid
    - expression: >-
        request.operation != 'CREATE' || request.resource.resource != 'jobs' || variables.ordered ||
        variables.controllers.exists(owner, owner.kind == 'CronJob' && owner.apiVersion.startsWith('batch/'))
      message: a Job must belong to a CronJob, Backup, BackupJob or RestoreJob; set that as its controller
    - expression: >-
        request.operation != 'UPDATE' || variables.unrecorded ||
        (request.resource.resource == 'snapshots' && !('minutehand.dev/unrecorded' in variables.marks))
      message: only a run that was created with minutehand.dev/unrecorded may change; use another account
    - expression: >-
        request.operation != 'UPDATE' || variables.unrecorded ||
        ((has(object.spec) ? object.spec : {}) == (has(oldObject.spec) ? oldObject.spec : {}) &&
        ['labels', 'finalizers', 'ownerReferences'].all(field,
        (field in object.metadata) == (field in oldObject.metadata) &&
        (!(field in object.metadata) || object.metadata[field] == oldObject.metadata[field])))
      message: only the annotations of a run may change; use another account for the rest
    - expression: >-
        request.operation != 'DELETE' || request.resource.resource != 'etcddefrags' ||
        (variables.phase in ['Complete', 'Failed'] &&
        variables.controllers.exists(owner, owner.kind == 'EtcdDefragPolicy'))
      message: only finished runs of an EtcdDefragPolicy may be deleted; wait for it to finish, or use another account
    # A dry run does not store the annotation before the delete.
    - expression: >-
        request.operation != 'DELETE' || request.resource.resource != 'snapshots' ||
        (has(request.dryRun) && request.dryRun) ||
        (variables.mark == 'replaced-run' && variables.phase in ['', 'Pending', 'Running']) ||
        (variables.mark in ['failed-history', 'retention'] &&
        variables.phase in ['Succeeded', 'Unchanged', 'Failed'])
      message: >-
        deleting a Snapshot needs a reason, and an unfinished one may only be replaced;
        set kopiur.home-operations.com/pruned-by, or use another account
    - expression: >-
        request.operation != 'DELETE' || request.resource.resource != 'jobs' ||
        variables.controllers.exists(owner,
        (owner.kind == 'CronJob' && owner.apiVersion.startsWith('batch/')) ||
        (owner.kind == 'Backup' && owner.apiVersion.startsWith('backups.cozystack.io/')) ||
        (owner.kind == 'Snapshot' && owner.apiVersion.startsWith('kopiur.home-operations.com/'))) ||
        ((variables.ordered || (has(oldObject.spec.managedBy) && oldObject.spec.managedBy == 'minutehand.dev/job' &&
        has(oldObject.spec.ttlSecondsAfterFinished))) && has(oldObject.status) && has(oldObject.status.conditions) &&
        oldObject.status.conditions.exists(one, one.type in ['Complete', 'Failed'] && one.status == 'True'))
      message: >-
        only Jobs of a CronJob, Snapshot or Backup, finished Jobs of a backup or restore, and finished managed Jobs
        with a time to live may be deleted; use another account
    - expression: >-
        !(request.resource.resource in ['backupjobs', 'restorejobs']) || variables.phase in ['Succeeded', 'Failed']
      message: only finished BackupJobs and RestoreJobs may be deleted; wait for it to finish, or use another account
    - expression: >-
        request.resource.resource != 'backups' ||
        ('minutehand.dev/deleting' in variables.marks && has(oldObject.spec.strategyRef.apiGroup) &&
        oldObject.spec.strategyRef.apiGroup == 'jobdriver.backups.cozystack.io')
      message: only expired Backups of the Job driver may be deleted; use another account
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: minutehand-reconcile-account
spec:
  policyName: minutehand-reconcile-account
  validationActions: [Deny]
