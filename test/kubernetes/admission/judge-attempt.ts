import { EVENT } from '#core/object/resource.ts';
import { type AdmissionChecker, createAdmission } from '#kubernetes/admission/admission.ts';
import type { AdmissionRequest } from '#kubernetes/admission/request.ts';
import { readRuleSet } from '#kubernetes/admission/rule-set.ts';
import type { Violation } from '#kubernetes/admission/tally.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { policyFiles } from '#test/system/policies/read-policies.ts';
import { type Account, type Attempt, NAMESPACE, usernameOf } from '#test/system/policies/rule-case.ts';
import { CUSTOM_RESOURCES } from '#tools/gen/crd/files.ts';

export const TYPES = [...CUSTOM_RESOURCES.map(({ resource }) => resource), JOB, EVENT];
const OWN = readRuleSet(
  [...policyFiles('crd'), ...policyFiles('admission')].flatMap(({ documents }) => documents),
);
/** The administrator of the cases, who is not a ServiceAccount. */
const ADMINISTRATOR = { username: 'admin', groups: ['system:masters', 'system:authenticated'] };

/** Returns the user name and groups that the API server gives a ServiceAccount. */
function userOf(account: Account | undefined): {
  readonly username: string;
  readonly groups: readonly string[];
} {
  if (account === undefined) return ADMINISTRATOR;
  return {
    username: usernameOf(account),
    groups: ['system:serviceaccounts', `system:serviceaccounts:${NAMESPACE}`, 'system:authenticated'],
  };
}

function judgedOf(attempt: Attempt): AdmissionRequest {
  const common = { user: userOf(attempt.as), dryRun: attempt.dryRun === true };
  switch (attempt.verb) {
    case 'create':
      return { ...common, operation: 'CREATE', object: attempt.object };
    case 'update':
      return { ...common, operation: 'UPDATE', object: attempt.object, old: attempt.given };
    case 'status': {
      const metadata = { ...Object(attempt.given['metadata']), ...attempt.metadata };
      const object = { ...attempt.given, metadata, status: attempt.status };
      return { ...common, operation: 'UPDATE', subresource: 'status', object, old: attempt.given };
    }
    case 'delete':
      return { ...common, operation: 'DELETE', old: attempt.given };
  }
}

/** Returns an evaluator for the files in `policies/`. */
export function ownAdmission(): AdmissionChecker {
  return createAdmission(OWN, { types: TYPES, objects: [] });
}

export function judgeAttempt(admission: AdmissionChecker, attempt: Attempt): readonly Violation[] {
  return admission.check(judgedOf(attempt));
}
