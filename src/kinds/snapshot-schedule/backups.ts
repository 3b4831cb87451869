import { readLabelSelector } from '#api/label-selector.ts';
import {
  type BackupCaveat,
  type BackupRules,
  type BackupSource,
  CLAIM,
  type Inventory,
  isUncertain,
  keyIn,
  type ManifestLookup,
  missingObjectCaveat,
  type Requirements,
  toDependency,
} from '#core/kind/backup-rules.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import { textMember } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { snapshotTargetsOf } from './fan-out.ts';
import { findRepository, type Policy, whyPolicyUnusable } from './policy.ts';
import { CLUSTER_REPOSITORY, POLICY, REPOSITORY } from './resources.ts';
import { type TargetPolicy, targetPoliciesOf } from './targets.ts';

/** Checks the policy's repositories. One usable repository is enough. */
function repositoryCaveat({ name, repositories }: Policy, inventory: Inventory): BackupCaveat {
  const all = repositories.map((repository): BackupCaveat => {
    const found = findRepository(inventory.referents, repository);
    const what = `${repository.kind} ${repository.name}`;
    if (found.state !== 'found') return missingObjectCaveat(what, inventory);
    const { spec } = found.object;
    return memberAt(spec, 'suspend') === true || memberAt(spec, 'mode') === 'ReadOnly'
      ? { obstacle: `${what} is suspended or read-only` }
      : {};
  });
  const usable = all.find(({ obstacle, doubt }) => (obstacle ?? doubt) === undefined);
  return usable ?? all[0] ?? { obstacle: `SnapshotPolicy ${name} has no repository` };
}

function policySources(policy: Policy, inventory: Inventory): readonly BackupSource[] {
  const { name, namespace, spec, object } = policy;
  const { sources = [] } = spec;
  const { omitted } = snapshotTargetsOf(inventory.referents, policy);
  const obstacle = spec.suspend
    ? `SnapshotPolicy ${name} is suspended`
    : omitted?.severity === 'error' && omitted.what;
  const shared = obstacle ? { obstacle } : repositoryCaveat(policy, inventory);
  const hasSelector = sources.some(({ pvcSelector }) => pvcSelector !== undefined);
  const unused: BackupCaveat = hasSelector
    ? { doubt: 'the Kopiur operator skips a pvc source next to a pvcSelector' }
    : { obstacle: `SnapshotPolicy ${name} backs up only its first source` };
  const named = sources.flatMap(({ pvc }, index) =>
    pvc
      ? {
          key: keyIn(CLAIM, namespace, pvc.name),
          isNamed: true,
          ...((hasSelector || index > 0) && unused),
          ...shared,
        }
      : [],
  );
  if (hasSelector && isUncertain(memberAt(object.spec, 'sources'))) {
    const doubt = `the selector of SnapshotPolicy ${name} has an unknown variable`;
    return inventory
      .list(CLAIM, namespace)
      .map(({ metadata }) => ({ key: keyIn(CLAIM, namespace, metadata.name), doubt, ...shared }));
  }
  const selectors = sources.flatMap(({ pvcSelector }) =>
    pvcSelector ? readLabelSelector(pvcSelector.labelSelector ?? {}, []).matches : [],
  );
  const selected = inventory
    .list(CLAIM, namespace)
    .filter(({ metadata }) => selectors.some((matches) => matches(metadata.labels ?? {})));
  return [
    ...selected.map(({ metadata }) => ({ key: keyIn(CLAIM, namespace, metadata.name), ...shared })),
    ...named,
  ];
}

function targetSources(
  { name, found }: TargetPolicy,
  namespace: string,
  inventory: Inventory,
): readonly BackupSource[] {
  if (found.state === 'found') return policySources(found.policy, inventory);
  if (found.state === 'missing') return [{ key: keyIn(POLICY, namespace, name), isNamed: true }];
  const spec = inventory.find(POLICY, namespace, name)?.spec;
  const problem = { [isUncertain(spec) ? 'doubt' : 'obstacle']: whyPolicyUnusable(name, found) };
  return [memberAt(spec, 'sources')].flat().flatMap((source) => {
    const claim = textMember(memberAt(source, 'pvc'), 'name');
    return claim ? { key: keyIn(CLAIM, namespace, claim), isNamed: true, ...problem } : [];
  });
}

/** `sources` reports a missing policy or repository, so only the repositories' Secrets are checked here. */
function requirements(
  { metadata: { namespace }, spec }: KubeObject,
  { ofKind }: ManifestLookup,
): Requirements {
  const policy = textMember(memberAt(spec, 'policyRef'), 'name');
  const policies = ofKind(POLICY.kind).filter(
    ({ metadata }) => metadata.namespace === namespace && metadata.name === (policy ?? metadata.name),
  );
  const values = new Set(policies.flatMap((one) => leavesOf(one.spec ?? null)).map(({ value }) => value));
  const repositories = [
    ...ofKind(REPOSITORY.kind).filter(
      ({ metadata }) => metadata.namespace === namespace || values.has(metadata.namespace ?? ''),
    ),
    ...ofKind(CLUSTER_REPOSITORY.kind),
  ].filter(({ metadata }) => values.has(metadata.name));
  return { repositories: { parts: repositories.map((one) => toDependency(one)) } };
}

export const SNAPSHOT_RULES: BackupRules = {
  operator: 'kopiur',
  needs: { kinds: [], of: requirements },
  types: [POLICY, REPOSITORY, CLUSTER_REPOSITORY],
  sources: ({ metadata: { namespace = '' }, spec }, inventory) => {
    const policy = textMember(memberAt(spec, 'policyRef'), 'name');
    const selector = memberAt(spec, 'policySelector');
    const isVague = isUncertain(selector);
    const aim = policy === undefined ? readLabelSelector(isVague ? {} : selector, []) : { policy };
    const targets = targetPoliciesOf(inventory.referents, namespace, aim);
    return (targets.form === 'unknown' ? [] : targets.targets)
      .flatMap((target) => targetSources(target, namespace, inventory))
      .map((source) => (isVague ? { ...source, doubt: 'its selector has an unknown variable' } : source));
  },
};
