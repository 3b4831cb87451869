import { readLabelSelector } from '#api/label-selector.ts';
import { PERSISTENT_VOLUME_CLAIM } from '#api/resources.ts';
import type { Referents } from '#core/model/referents.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { BlockedTarget, OmittedTarget, PlannedRun, RunPlan } from '#core/run/plan.ts';
import type { Instant } from '#core/time/instant.ts';
import { ADVICE } from './advice.ts';
import { buildSnapshot, type SelectedClaim, type SnapshotTarget } from './build.ts';
import { groupName, snapshotName } from './names.ts';
import { foreignNamespace, type Policy, whyPolicyUnusable } from './policy.ts';
import type { Source } from './schema.ts';
import { isSuspended, type TargetPolicy, type Targets, unmatchedSelector } from './targets.ts';

/** A policy that needs more Snapshots than this per slot gets none. */
const FANOUT_CAP = 400;

type Claims = { readonly claims: readonly SelectedClaim[] } | { readonly unreadable: string };

type Selector = NonNullable<Source['pvcSelector']>;

function matchedClaims(
  referents: Referents,
  policy: Policy,
  { labelSelector }: Selector,
  sourceIndex: number,
): Claims {
  const { matches } = readLabelSelector(labelSelector ?? {}, ['spec', 'sources', sourceIndex]);
  const { namespace } = policy;
  const found = referents.inNamespace(PERSISTENT_VOLUME_CLAIM, namespace);
  if (found.state === 'unreadable') return { unreadable: found.reason };
  const matched = found.objects.filter(({ metadata }) => matches(metadata.labels ?? {}));
  // Kopiur does not create a group for a single PVC.
  const grouped = policy.spec.groupBy === 'VolumeGroupSnapshot' && matched.length > 1;
  return { claims: matched.map(({ metadata: { name } }) => ({ sourceIndex, namespace, name, grouped })) };
}

/** Only `pvc` and `pvcSelector` sources have PVCs. */
function claimsOfSource(referents: Referents, policy: Policy, source: Source, sourceIndex: number): Claims {
  const { pvc, pvcSelector } = source;
  if (pvcSelector !== undefined) return matchedClaims(referents, policy, pvcSelector, sourceIndex);
  if (pvc === undefined) return { claims: [] };
  return { claims: [{ sourceIndex, namespace: policy.namespace, name: pvc.name, grouped: false }] };
}

/** Returns the policy's distinct PVCs, or undefined if it has no pvcSelector. */
function claimsOf(referents: Referents, policy: Policy): Claims | undefined {
  const { sources = [] } = policy.spec;
  if (!sources.some(({ pvcSelector }) => pvcSelector !== undefined)) return undefined;
  const claims = new Map<string, SelectedClaim>();
  for (const [sourceIndex, source] of sources.entries()) {
    const found = claimsOfSource(referents, policy, source, sourceIndex);
    if ('unreadable' in found) return found;
    for (const claim of found.claims) {
      const id = `${claim.namespace}/${claim.name}`;
      if (!claims.has(id)) claims.set(id, claim);
    }
  }
  const sorted = [...claims.values()].sort(
    (a, b) => compareText(a.namespace, b.namespace) || compareText(a.name, b.name),
  );
  return { claims: sorted };
}

type Pair = Pick<SnapshotTarget, 'claim' | 'repository'>;

interface Fanout {
  readonly members: readonly Pair[];
  readonly blocked?: BlockedTarget;
  readonly omitted?: OmittedTarget;
}

/** The path under which kopia stores the history of a PVC. */
function kopiaPath({ spec }: Policy, { sourceIndex, namespace, name }: SelectedClaim): string {
  const { sourcePathOverride, sourcePathStrategy, pvcSelector } = spec.sources?.[sourceIndex] ?? {};
  if (typeof sourcePathOverride === 'string') return sourcePathOverride;
  return pvcSelector !== undefined && sourcePathStrategy === 'PvcNamespacedName'
    ? `/pvc/${namespace}/${name}`
    : `/pvc/${name}`;
}

/** PVCs that share a path would share one history and prune each other's snapshots. */
function pathConflict(policy: Policy, claims: readonly SelectedClaim[]): string | undefined {
  for (const [path, [first, second]] of Map.groupBy(claims, (claim) => kopiaPath(policy, claim))) {
    if (first !== undefined && second !== undefined)
      return `stores the PVCs ${first.name} and ${second.name} under the same path ${path}; remove sourcePathOverride`;
  }
  return undefined;
}

function rejected({ name }: Policy, reason: string, problem: string): Fanout {
  return {
    members: [],
    omitted: { reason, severity: 'error', target: name, what: `SnapshotPolicy ${name} ${problem}` },
  };
}

export function snapshotTargetsOf(referents: Referents, policy: Policy): Fanout {
  const [foreign] = (policy.spec.sources ?? []).flatMap(
    (source) => foreignNamespace(source, policy.namespace) ?? [],
  );
  if (foreign !== undefined) {
    const problem = `selects PVCs in ${foreign}, but a backup can only mount PVCs in ${policy.namespace}`;
    return rejected(policy, 'CrossNamespaceSource', `${problem}; ${ADVICE.claimNamespace}`);
  }
  const found = claimsOf(referents, policy);
  const { name: target } = policy;
  if (found !== undefined && 'unreadable' in found) {
    const what = `the PersistentVolumeClaims of SnapshotPolicy ${target} cannot be read: ${found.unreadable}`;
    return { members: [], blocked: { code: 'unreadable', target, what } };
  }
  const claims = found === undefined ? [undefined] : found.claims;
  if (claims.length === 0) {
    const what = `no PersistentVolumeClaim matches SnapshotPolicy ${target}`;
    return { members: [], omitted: { reason: 'NoClaimMatches', severity: 'warning', target, what } };
  }
  const conflict = pathConflict(policy, found?.claims ?? []);
  if (conflict !== undefined) return rejected(policy, 'SourcePathConflict', conflict);
  const repositories = policy.spec.repositories === undefined ? [undefined] : policy.repositories;
  const size = claims.length * repositories.length;
  if (size > FANOUT_CAP) {
    const problem = `needs ${size} Snapshots, but the limit is ${FANOUT_CAP} per policy`;
    return rejected(policy, 'FanoutTooLarge', problem);
  }
  return { members: claims.flatMap((claim) => repositories.map((repository) => ({ claim, repository }))) };
}

/** Returns the reason why a policy cannot run in this tick. */
function blockerOf({ name, found }: TargetPolicy): BlockedTarget | undefined {
  const what = whyPolicyUnusable(name, found);
  if (what === undefined) return undefined;
  return { code: found.state === 'unreadable' ? 'unreadable' : 'held', target: name, what };
}

function nameOf(target: string, { claim, repository }: Pair): string {
  const parts = [target];
  if (claim !== undefined) parts.push(`pvc ${claim.namespace}/${claim.name}`);
  if (repository !== undefined) parts.push(repository.key);
  return parts.join(' ');
}

/** The time of a scheduled or manual run. */
interface Start {
  readonly at: Instant;
  readonly byHand?: true;
}

export function planSnapshots(
  schedule: KubeObject,
  targets: Targets,
  referents: Referents,
  start: Start,
): RunPlan {
  if (targets.form === 'unknown') {
    const what = `snapshotpolicies cannot be read: ${targets.reason}`;
    return { runs: [], blocked: [{ code: 'unreadable', target: '', what }], omitted: [] };
  }
  const runs: PlannedRun[] = [];
  const blocked: BlockedTarget[] = [];
  const omitted: OmittedTarget[] = [];
  for (const target of targets.targets) {
    const blocker = blockerOf(target);
    if (blocker !== undefined) blocked.push(blocker);
    if (target.found.state !== 'found') continue;
    if (isSuspended(target)) {
      omitted.push({
        reason: 'PolicySuspended',
        severity: 'note',
        target: target.name,
        what: `SnapshotPolicy ${target.name} is suspended and is skipped`,
      });
      continue;
    }
    const { policy } = target.found;
    const fanout = snapshotTargetsOf(referents, policy);
    if (fanout.blocked !== undefined) blocked.push(fanout.blocked);
    if (fanout.omitted !== undefined) omitted.push(fanout.omitted);
    runs.push(...fanout.members.map((member) => planned(schedule, targets.form, policy, { member, start })));
  }
  const unmatched = unmatchedSelector(targets);
  if (unmatched !== undefined) {
    omitted.push({ reason: 'NoPolicyMatches', severity: 'warning', target: '', what: unmatched });
  }
  return { runs, blocked, omitted };
}

function planned(
  schedule: KubeObject,
  form: 'ref' | 'selector',
  policy: Policy,
  { member, start }: { readonly member: Pair; readonly start: Start },
): PlannedRun {
  const { claim, repository } = member;
  const slot = start.byHand === true ? undefined : start.at;
  const parts = {
    schedule: schedule.metadata.name,
    slot: start.at,
    byHand: start.byHand === true,
    policyNamespace: policy.namespace,
    ...(form === 'selector' ? { policy: policy.name } : {}),
    ...(claim === undefined ? {} : { claim }),
    ...(repository === undefined ? {} : { repository }),
  };
  const name = snapshotName(parts);
  const group = claim?.grouped === true ? groupName(parts, claim) : undefined;
  return {
    target: nameOf(policy.name, member),
    name,
    build: () => buildSnapshot(schedule, policy, { name, slot, member: { ...member, group } }),
  };
}
