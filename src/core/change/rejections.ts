import type { AppliedChange } from './applied.ts';

/** Matches errors caused by Minutehand's installation: its RBAC permissions or its admission policies. */
const OWN_FAULT =
  / cannot \S+ resource "|cannot set (blockOwnerDeletion|an ownerRef)|AdmissionPolicy 'minutehand[-.]/;
/** A quota, an admission plugin, policy or webhook, or a terminating namespace. */
const DENIED = / is forbidden: |denied the request/;
/** A template that the API server does not accept, or a name that another object has. */
const NOT_CREATED = / is invalid: | already exists and /;

/** Whether a write failed because of the namespace or the object, so that other tenants are not affected. */
export function isRejection({ change, state, message = '' }: AppliedChange): boolean {
  if (state !== 'failed' || change.verb === 'event' || OWN_FAULT.test(message)) return false;
  return DENIED.test(message) || (change.verb === 'create' && NOT_CREATED.test(message));
}

/** Whether at least one write failed and every failure is a rejection (see `isRejection`). */
export function isOnlyRejected(applied: readonly AppliedChange[], test = isRejection): boolean {
  const failed = applied.filter(({ change, state }) => state === 'failed' && change.verb !== 'event');
  return failed.length > 0 && failed.every(test);
}

export function lacksJobPermission({ state, message = '' }: AppliedChange): boolean {
  return state === 'failed' && / cannot \S+ resource "jobs"/.test(message);
}
