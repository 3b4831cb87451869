/** Fix suggestions shared by `validate` and the CRD's validation rules. */
export const ADVICE = {
  aim: 'set exactly one of spec.policyRef and spec.policySelector',
  namespace: 'remove it',
  selector: 'use In or NotIn with values, or Exists or DoesNotExist without',
  duration: 'use a duration that is not negative, such as 2h, 90m or 45s',
  window: 'use 24h or less',
  deadline: 'use 0 or more, or remove it for no deadline',
  source: 'keep exactly one of pvc, pvcSelector, nfs and stream',
  claimNamespace: 'create one SnapshotPolicy in each namespace',
  ownPolicy: 'move the source to its own SnapshotPolicy',
  repositories: 'set exactly one of repository and repositories',
  double: 'remove it',
  retention: 'set at least one bucket above 0, or remove the block',
} as const;
