import {
  type BackupCaveat,
  type BackupRecord,
  type BackupRules,
  type BackupSource,
  type Inventory,
  isUncertain,
  KEEP_ALL,
} from '#core/kind/backup-rules.ts';
import { keyIn } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';
import { memberAt, textMember, textMembers } from '#core/object/value-at.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { fieldsAt, matchesAnyTest, readPath } from '#schedules/operators/forecast/paths.ts';
import { backupRulesOf } from '#schedules/operators/references/declaration.ts';
import { orDefault } from '#schedules/operators/references/keep-rule.ts';
import type { ReferenceRule } from '#schedules/operators/references/resolve.ts';
import { snapshotTargetsOf } from './fan-out.ts';
import { readRun } from './observe.ts';
import { findRepository, type Policy, type PolicyRepository, whyPolicyUnusable } from './policy.ts';
import { CLUSTER_REPOSITORY, POLICY, REPOSITORY, SNAPSHOT } from './resources.ts';
import { gfsRule, RetentionBlock } from './schema.ts';
import { type TargetPolicy, targetPoliciesOf } from './targets.ts';

const REPOSITORIES = [REPOSITORY.kind, CLUSTER_REPOSITORY.kind];
const IN_POLICY = { in: [POLICY.kind] };
const PROJECTED = [{ path: 'spec.credentialProjection.enabled', is: true }];
const COPIES_DIRECTLY = [{ path: 'spec.copyMethod', is: 'Direct' }];
const READ_ONLY = [{ path: 'spec.mode', is: 'ReadOnly' }];
const UNAVAILABLE = [
  { path: 'status.phase', is: ['Failed', 'Degraded'] },
  // With `health.probe.onFailure: Alert`, the phase stays Ready.
  { path: 'status.conditions[]', has: { type: 'BackendReachable', status: 'False' } },
];
/** The movers of such a ClusterRepository run in the operator's namespace. */
const CENTRAL = [{ path: 'spec.execution.mode', is: 'Central' }];

/** A central mover reads only the snapshot of a single claim, at a fixed path. */
function centralObstacle(
  { name, object }: Policy,
  repository: PolicyRepository,
  selectedClaims: number,
  { referents }: Inventory,
): BackupCaveat {
  const found = findRepository(referents, repository);
  if (found.state !== 'found' || !matchesAnyTest(found.object, CENTRAL)) return {};
  const { copyMethod = 'Snapshot', groupBy = 'VolumeGroupSnapshot' } = textMembers(object.spec);
  const setting = [
    ['Direct', 'Clone'].includes(copyMethod) && `copyMethod ${copyMethod}`,
    selectedClaims > 1 && groupBy === 'VolumeGroupSnapshot' && `groupBy ${groupBy}`,
    readPath(object, 'spec.sources[].sourcePathOverride') && 'a sourcePathOverride',
  ].find(Boolean);
  const mode = `the execution mode Central of ${repository.kind} ${repository.name}`;
  return setting ? { obstacle: `SnapshotPolicy ${name} has ${setting}, which ${mode} rejects` } : {};
}

/** A Snapshot names its claim in its spec if a selector chose it, and in its status once it has run. */
function readSnapshot(snapshot: KubeObject, schedule: KubeObject): BackupRecord | undefined {
  const run = readRun(snapshot, schedule);
  const at = run?.finishedAt ?? run?.createdAt;
  if (run?.phase !== 'succeeded' || at === undefined) return undefined;
  const claims = ['spec.source.target.pvc.name', 'status.resolved.sources[].pvc']
    .flatMap((path) => fieldsAt(snapshot, path))
    .map(({ value }) => String(value).replace(/^.*\//, ''));
  // A Snapshot that names no claim may have saved any of them.
  return { at, includes: ({ metadata }) => claims.length === 0 || claims.includes(metadata.name) };
}

/** One usable repository is enough, so each gets its own copy of a source, which needs only that repository. */
function forEachRepository(
  sources: readonly BackupSource[],
  policy: Policy,
  inventory: Inventory,
): readonly BackupSource[] {
  const { name, repositories } = policy;
  if (repositories.length === 0)
    return sources.map((one) => ({ ...one, obstacle: `SnapshotPolicy ${name} has no repository` }));
  return repositories.flatMap((repository) => {
    const isOther = (key: ObjectKey | undefined): boolean =>
      key?.kind === POLICY.kind
        ? key.name !== name
        : REPOSITORIES.includes(key?.kind ?? '') &&
          (key?.kind !== repository.kind || key.name !== repository.name);
    const central = centralObstacle(
      policy,
      repository,
      sources.filter((one) => !one.isNamed).length,
      inventory,
    );
    return sources.map(
      (one): BackupSource => ({
        ...one,
        ...central,
        needs: ({ via, key }) => ![...via, key].some(isOther),
      }),
    );
  });
}

function policySources(policy: Policy, inventory: Inventory): readonly BackupSource[] {
  const { name, namespace, spec, object } = policy;
  const { sources = [] } = spec;
  const { omitted } = snapshotTargetsOf(inventory.referents, policy);
  const obstacle = spec.suspend
    ? `SnapshotPolicy ${name} is suspended`
    : omitted?.severity === 'error' && omitted.what;
  const shared = obstacle && { obstacle };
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
  if (found.state === 'found')
    return forEachRepository(policySources(found.policy, inventory), found.policy, inventory);
  if (found.state === 'missing') return [{ key: keyIn(POLICY, namespace, name), isNamed: true }];
  const spec = inventory.find(POLICY, namespace, name)?.spec;
  const problem = { [isUncertain(spec) ? 'doubt' : 'obstacle']: whyPolicyUnusable(name, found) };
  return [memberAt(spec, 'sources')].flat().flatMap((source) => {
    const claim = textMember(memberAt(source, 'pvc'), 'name');
    return claim ? { key: keyIn(CLAIM, namespace, claim), isNamed: true, ...problem } : [];
  });
}

/**
 * A mover reads a Secret in its own namespace. Kopiur copies it there only if the policy asks for that and a
 * ClusterRepository allows it.
 */
function secretReferences(path: string): readonly ReferenceRule[] {
  const isAllowed = [{ path: 'spec.credentialProjection.allowed', is: true }];
  return [
    { role: 'secret', path, in: REPOSITORIES },
    { role: 'secret', path, in: REPOSITORIES, isLocal: true, unless: [...PROJECTED, ...CENTRAL] },
    {
      role: 'secret',
      path,
      in: [CLUSTER_REPOSITORY.kind],
      isLocal: true,
      when: PROJECTED,
      unless: [...isAllowed, ...CENTRAL],
    },
  ];
}

function repositoryReference(path: string): ReferenceRule {
  return {
    role: 'repository',
    ...IN_POLICY,
    path,
    kind: REPOSITORY.kind,
    absence: 'always',
    allowedNamespaces: 'spec.allowedNamespaces',
    // `spec.suspend` stops only the connection checks and maintenance of a repository, not its backups.
    unusable: READ_ONLY,
    whyUnusable: 'is read-only',
    outage: { tests: UNAVAILABLE },
  };
}

export const SNAPSHOT_RULES: BackupRules = backupRulesOf(POLICY, {
  references: [
    { role: 'operator', program: 'kopiur' },
    { role: 'policy', kind: POLICY.kind, path: 'spec.policyRef.name' },
    { role: 'policy', kind: POLICY.kind, selector: 'spec.policySelector' },
    ...['spec.repository', 'spec.repositories[]'].map(repositoryReference),
    { role: 'snapshotClass', ...IN_POLICY, path: 'spec.volumeSnapshotClassName', unless: COPIES_DIRECTLY },
    { role: 'storageClass', ...IN_POLICY, path: 'spec.staging.storageClassName', unless: COPIES_DIRECTLY },
    { role: 'storageClass', ...IN_POLICY, path: 'spec.mover.cache.storageClassName' },
    ...['spec.encryption.passwordSecretRef', 'spec.backend[].auth.secretRef'].flatMap(secretReferences),
    { role: 'endpoint', in: REPOSITORIES, path: 'spec.backend.s3.endpoint' },
    {
      role: 'location',
      in: [REPOSITORY.kind],
      kind: CLAIM.kind,
      path: 'spec.backend.filesystem.volume.pvc.name',
    },
  ],
  keeps: ({ kind, spec }) => {
    const block = kind === POLICY.kind && RetentionBlock.safeParse(memberAt(spec, 'retention') ?? {}).data;
    return block ? orDefault(gfsRule(block), KEEP_ALL) : undefined;
  },
  types: [POLICY, REPOSITORY, CLUSTER_REPOSITORY],
  records: { type: SNAPSHOT, read: readSnapshot },
  storage: {
    types: [POLICY, REPOSITORY, CLUSTER_REPOSITORY],
    isSuspect: (object) => matchesAnyTest(object, [...READ_ONLY, ...UNAVAILABLE]),
  },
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
});
