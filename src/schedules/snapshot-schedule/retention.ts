import { SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { readTime, readTimeValue, timeOf } from '#core/object/time-field.ts';
import { itemsAt, memberAt, textMember, valueAt } from '#core/object/value-at.ts';
import { type GfsItem, type GfsRule, keepsNothing, keptByGfs } from '#core/run/gfs.ts';
import type { Retention, RetentionRule } from '#core/run/history.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import { hasStoredData, phaseOf, policyOf } from './observe.ts';
import { type Policy, readPolicy, repositoryOf } from './policy.ts';
import { ORIGIN_LABEL, POLICY } from './resources.ts';
import { gfsRule, RepositoryRef } from './schema.ts';
import type { Targets } from './targets.ts';

const ORIGINS: readonly (string | undefined)[] = ['scheduled', 'manual'];

/** Invalid values count as true, so that they never cause a deletion. */
function isSet(value: Json | undefined): boolean {
  return value !== undefined && value !== null && value !== false;
}

/** Retention applies only to successful, unpinned Snapshots that are scheduled or manual. */
export function isRetentionCandidate(run: KubeObject): boolean {
  const { labels, deletionTimestamp } = run.metadata;
  const status = isObject(run.status) ? run.status : {};
  const origin = textMember(status, 'origin') ?? labels?.[ORIGIN_LABEL];
  const pinned = isSet(status.pinned) || (isObject(run.spec) && isSet(run.spec.pin));
  return (
    phaseOf(run) === 'succeeded' && ORIGINS.includes(origin) && !pinned && deletionTimestamp === undefined
  );
}

function endOf(run: KubeObject): Instant | undefined {
  const timing = isObject(run.status) ? run.status.timing : undefined;
  return timeOf(readTime(timing, 'endTime')) ?? timeOf(readTimeValue(run.metadata.creationTimestamp));
}

/** Normalizes a PVC reference, given as a string or object. The namespace defaults to the run's. */
function claimText(pvc: Json | undefined, namespace: string): string | undefined {
  if (typeof pvc === 'string' && pvc !== '') return `pvc ${pvc.includes('/') ? pvc : `${namespace}/${pvc}`}`;
  const name = textMember(pvc, 'name');
  return name === undefined ? undefined : `pvc ${textMember(pvc, 'namespace') ?? namespace}/${name}`;
}

/** Identifies the data that a Snapshot backs up: the PVC in its spec, or else the sources in its status. */
function sourceOf({ metadata: { namespace = '' }, spec, status }: KubeObject): string {
  const own = claimText(valueAt(spec, ['source', 'target', 'pvc']), namespace);
  if (own !== undefined) return own;
  return itemsAt(status, 'resolved', 'sources')
    .map((one) => claimText(memberAt(one, 'pvc'), namespace) ?? `path ${textMember(one, 'sourcePath') ?? ''}`)
    .sort(compareText)
    .join(' ');
}

/** Takes the repository from the spec, then the status, then the current policy. */
function repositoryKey({ spec, status }: KubeObject, policy: Policy): string {
  const resolved = isObject(status) && isObject(status.resolved) ? status.resolved.repository : undefined;
  for (const ref of [isObject(spec) ? spec.repository : undefined, resolved]) {
    if (typeof ref === 'string' && ref !== '') return ref;
    const parsed = isObject(ref) ? RepositoryRef.safeParse(withoutNulls(ref)) : undefined;
    if (parsed?.success === true) return repositoryOf(parsed.data, policy.namespace).key;
  }
  return policy.repositories[0]?.key ?? '';
}

function historyOf(run: KubeObject, policy: Policy): string {
  return `${repositoryKey(run, policy)} ${sourceOf(run)}`;
}

/** Kopiur keeps this many Unchanged records per repository and source. */
const UNCHANGED_RULE: GfsRule = { keepLatest: 10 };

function isUnchanged({ status }: KubeObject): boolean {
  return textMember(status, 'phase') === 'Unchanged';
}

/**
 * Applies the rule per repository and source. A record without data (Unchanged, or without `status.snapshot`) competes
 * only with others of its type, so it never displaces a restorable Snapshot.
 */
function surplus(owner: KubeObject, runs: readonly KubeObject[]): readonly KubeObject[] {
  const read = readPolicy(owner);
  if (read.state !== 'found' || read.policy.spec.retention === undefined) return [];
  const rule = gfsRule(read.policy.spec.retention);
  if (keepsNothing(rule)) return [];
  const groups = Map.groupBy(
    runs.filter(isRetentionCandidate),
    (run) => `${historyOf(run, read.policy)} ${isUnchanged(run) ? 'unchanged' : hasStoredData(run)}`,
  );
  return [...groups.values()]
    .flatMap((members) => outdated(members.some(isUnchanged) ? UNCHANGED_RULE : rule, members))
    .sort((a, b) => a.endedAt - b.endedAt || compareText(a.id, b.id))
    .map(({ run }) => run);
}

interface Dated extends GfsItem {
  readonly run: KubeObject;
}

/** Runs without an end time are kept. */
function outdated(rule: GfsRule, members: readonly KubeObject[]): readonly Dated[] {
  const dated = members.flatMap((run): Dated[] => {
    const endedAt = endOf(run);
    return endedAt === undefined ? [] : [{ run, id: run.metadata.name, endedAt }];
  });
  const kept = keptByGfs(rule, dated);
  return dated.filter(({ id }) => !kept.has(id));
}

/** Grandfather-father-son retention of a SnapshotPolicy's successful Snapshots. */
export const retention: Retention = {
  id: 'snapshot-policy',
  resource: POLICY,
  governs: (run) => {
    const policy = policyOf(run);
    return policy === undefined ? undefined : `${run.metadata.namespace ?? ''}/${policy}`;
  },
  surplus,
  restorePoint: (owner, run) => {
    const read = readPolicy(owner);
    if (textMember(run.status, 'phase') !== 'Succeeded' || !hasStoredData(run)) return undefined;
    return {
      source: read.state === 'found' ? historyOf(run, read.policy) : sourceOf(run),
      takenAt: endOf(run),
    };
  },
  slotOf: ({ metadata }) => parseInstant(metadata.annotations?.[SLOT_ANNOTATION] ?? ''),
  per: 'repository and each PVC or path',
};

/** Returns the retention rules of the readable target policies. */
export function retainedBy(targets: Targets): readonly RetentionRule[] {
  if (targets.form === 'unknown') return [];
  return targets.targets.flatMap(({ found }): readonly RetentionRule[] => {
    if (found.state !== 'found') return [];
    const { object, spec } = found.policy;
    if (spec.retention === undefined) return [{ owner: object, keeps: undefined }];
    const kept = Object.entries(gfsRule(spec.retention)).filter(([, count]) => count > 0);
    return [{ owner: object, keeps: Object.fromEntries(kept) }];
  });
}
