import { absentReferent } from '#core/checks/absent-referent.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referents } from '#core/model/referents.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { LabelMatcher } from '#kubernetes/api/label-selector.ts';
import { findPolicy, type PolicyState, readPolicy, whyPolicyUnusable } from './policy.ts';
import { POLICY } from './resources.ts';

export interface TargetPolicy {
  readonly name: string;
  readonly found: PolicyState;
}

/** The policies selected by policyRef or policySelector. */
export type Targets =
  | { readonly form: 'ref' | 'selector'; readonly targets: readonly TargetPolicy[] }
  /** The policies could not be listed. */
  | { readonly form: 'unknown'; readonly reason: string };

type PolicySelection = { readonly policy: string } | { readonly matches: LabelMatcher };

function selected(referents: Referents, namespace: string, matches: LabelMatcher): Targets {
  const policies = referents.inNamespace(POLICY, namespace);
  if (policies.state === 'unreadable') return { form: 'unknown', reason: policies.reason };
  const targets = policies.objects
    .filter(({ metadata }) => matches(metadata.labels ?? {}))
    .map((object): TargetPolicy => ({ name: object.metadata.name, found: readPolicy(object) }))
    .sort((a, b) => compareText(a.name, b.name));
  return { form: 'selector', targets };
}

/** Returns the policies sorted by name, including suspended ones. */
export function targetPoliciesOf(referents: Referents, namespace: string, aim: PolicySelection): Targets {
  if ('matches' in aim) return selected(referents, namespace, aim.matches);
  const found = findPolicy(referents, namespace, aim.policy);
  return { form: 'ref', targets: [{ name: aim.policy, found }] };
}

export function isSuspended({ found }: TargetPolicy): boolean {
  return found.state === 'found' && found.policy.spec.suspend === true;
}

export function unmatchedSelector(targets: Targets): string | undefined {
  return targets.form === 'selector' && targets.targets.length === 0
    ? 'no SnapshotPolicy matches spec.policySelector'
    : undefined;
}

/** Describes the targets that are missing, terminating or unreadable. */
export function missingTargets(targets: Targets): string | undefined {
  if (targets.form === 'unknown') return `snapshotpolicies cannot be read: ${targets.reason}`;
  const reasons = targets.targets.flatMap(({ name, found }) =>
    found.state === 'found' ? [] : whyPolicyUnusable(name, found),
  );
  return reasons.length === 0 ? undefined : reasons.join('; ');
}

export function absentPolicies(
  { metadata: { namespace = '' } }: KubeObject,
  targets: Targets,
  referents: Referents,
): readonly Finding[] {
  if (targets.form !== 'ref') return [];
  const path = ['spec', 'policyRef', 'name'];
  const why = 'backups cannot start until the policy exists';
  return targets.targets.flatMap(({ name }) =>
    absentReferent({ type: POLICY, namespace, name, path, why }, referents),
  );
}
