import { expect, test } from 'vitest';
import type { AppliedChange } from '#core/change/applied.ts';
import { isOnlyRejected } from '#core/change/rejections.ts';

const failed = (verb: string, message: string) =>
  ({ change: { verb }, state: 'failed', message }) as AppliedChange;
const FORBIDDEN = 'jobs.batch "a" is forbidden: ';
const QUOTA = failed('create', `${FORBIDDEN}exceeded quota: jobs`);

test.each([
  [true, 'create', `${FORBIDDEN}exceeded quota: jobs, requested: count/jobs.batch=1`],
  [
    true,
    'create',
    `${FORBIDDEN}unable to create new content in namespace shop because it is being terminated`,
  ],
  [true, 'delete', 'admission webhook "validate.kyverno.svc" denied the request: no'],
  [true, 'create', `${FORBIDDEN}ValidatingAdmissionPolicy 'labels' with binding 'labels' denied request: no`],
  [true, 'create', 'Job.batch "a" is invalid: spec.template.spec.containers: Required value'],
  [
    false,
    'create',
    'jobs.batch is forbidden: User "tick" cannot create resource "jobs" in API group "batch"',
  ],
  [false, 'create', `${FORBIDDEN}cannot set blockOwnerDeletion if an ownerReference refers to a resource`],
  [false, 'create', `${FORBIDDEN}ValidatingAdmissionPolicy 'minutehand.ops.reconcile-account' with binding`],
  [false, 'create', 'Unauthorized'],
  [false, 'create', 'Internal error occurred: failed calling webhook "a.example"'],
  [false, 'apply', 'Plan.backups.cozystack.io "a" is invalid: status.conditions: Required value'],
  [false, 'event', 'events.events.k8s.io "a" is forbidden: exceeded quota'],
])('isOnlyRejected returns %s for a failed %s with the message: %s', (expected, verb, message) =>
  expect(isOnlyRejected([failed(verb, message)])).toBe(expected),
);

test('a rejected create does not hide a failed status write, but a failed event is ignored', () => {
  expect(isOnlyRejected([QUOTA, failed('apply', 'Unauthorized')])).toBe(false);
  expect(isOnlyRejected([QUOTA, failed('event', 'Unauthorized')])).toBe(true);
});

test('a create whose name is taken is a rejection, whatever its message', () => {
  expect(isOnlyRejected([{ ...failed('create', 'any'), cause: 'nameTaken' }])).toBe(true);
});
