import type { Referents } from '#core/model/referents.ts';
import { FULL_NAME_ANNOTATION } from '#core/object/annotations.ts';
import { compareText } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { type NamedRun, runAnnotations } from '#core/run/marks.ts';
import type { BlockedTarget, OmittedTarget, PlannedRun, RunPlan } from '#core/run/plan.ts';
import { formatInstant } from '#core/time/instant.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { PERSISTENT_VOLUME_CLAIM } from '#kubernetes/api/resources.ts';
import { ADVICE } from './advice.ts';
import { groupName, nameLabel, type RunNameParts, snapshotName } from './names.ts';
import {
  foreignNamespace,
  type Policy,
  type PolicyRepository,
  type PolicyState,
  whyPolicyUnusable,
} from './policy.ts';
import {
  GROUP_LABEL,
  KOPIUR_SLOT,
  MANAGED_BY_LABEL,
  ORIGIN_LABEL,
  POLICY_LABEL,
  SCHEDULE_LABEL,
  SNAPSHOT,
} from './resources.ts';
import type { Source } from './schema.ts';
import { type Targets, unmatchedSelector } from './targets.ts';

function repositorySpec({ kind, name, namespace }: PolicyRepository): JsonObject {
  return { kind, name, ...(namespace === '' ? {} : { namespace }) };
}

function specOf(
  policy: Policy,
  { claim, repository }: SnapshotTarget,
  group: string | undefined,
): JsonObject {
  const source = claim && {
    sourceIndex: claim.sourceIndex,
    target: { pvc: { namespace: policy.namespace, name: claim.name } },
    ...(group && { group: { namespace: policy.namespace, volumeGroupSnapshotName: group } }),
  };
  return omitUndefined({
    policyRef: { name: policy.name },
    repository: repository && repositorySpec(repository),
    source,
    deletionPolicy: policy.spec.defaultDeletionPolicy,
  });
}

/** Records the full form of names that were truncated in labels. */
function fullNames(names: readonly string[]): Readonly<Record<string, string>> {
  const cut = names.filter((name) => nameLabel(name) !== name);
  return cut.length === 0 ? {} : { [FULL_NAME_ANNOTATION]: cut.join(',') };
}

/** Kopiur counts a Snapshot's result by its slot, which it cannot read from a shortened name. */
function slotForKopiur(schedule: string, { name, slot }: NamedRun): Readonly<Record<string, string>> {
  return slot === undefined || name.startsWith(`${schedule}-`) ? {} : { [KOPIUR_SLOT]: formatInstant(slot) };
}

/**
 * The Snapshot has no owner reference, so it survives the deletion of its schedule. A manual Snapshot has
 * neither a slot nor the schedule's label.
 */
function buildSnapshot(
  schedule: KubeObject,
  policy: Policy,
  target: SnapshotTarget,
  run: NamedRun & { readonly group: string | undefined },
): KubeObject {
  const { name, namespace } = schedule.metadata;
  return {
    apiVersion: apiVersionOf(SNAPSHOT),
    kind: SNAPSHOT.kind,
    metadata: {
      name: run.name,
      ...(namespace === undefined ? {} : { namespace }),
      labels: {
        [MANAGED_BY_LABEL]: 'kopiur',
        [ORIGIN_LABEL]: run.slot === undefined ? 'manual' : 'scheduled',
        [POLICY_LABEL]: nameLabel(policy.name),
        ...(run.slot === undefined ? {} : { [SCHEDULE_LABEL]: nameLabel(name) }),
        ...(run.group === undefined ? {} : { [GROUP_LABEL]: run.group }),
      },
      annotations: {
        ...runAnnotations(schedule, run.slot),
        ...slotForKopiur(name, run),
        ...fullNames(run.slot === undefined ? [policy.name] : [name, policy.name]),
      },
    },
    spec: specOf(policy, target, run.group),
  };
}

/** One Snapshot of a policy. */
interface SnapshotTarget {
  readonly claim: SelectedClaim | undefined;
  /** Set if the policy uses `repositories`, even with one entry. */
  readonly repository: PolicyRepository | undefined;
}

interface SelectedClaim {
  readonly sourceIndex: number;
  readonly namespace: string;
  readonly name: string;
  /** Snapshotted as a group with the other PVCs of its source and namespace. */
  readonly grouped: boolean;
}

/** A policy that needs more Snapshots than this per slot gets none. */
const FANOUT_CAP = 400;

type Claims = { readonly claims: readonly SelectedClaim[] } | { readonly unreadable: string };

/** Only `pvc` and `pvcSelector` sources have PVCs. */
function claimsOfSource(referents: Referents, policy: Policy, source: Source, sourceIndex: number): Claims {
  const { pvc, pvcSelector } = source;
  const { namespace } = policy;
  if (pvcSelector === undefined)
    return { claims: pvc ? [{ sourceIndex, namespace, name: pvc.name, grouped: false }] : [] };
  const { matches } = readLabelSelector(pvcSelector.labelSelector ?? {}, []);
  const found = referents.inNamespace(PERSISTENT_VOLUME_CLAIM, namespace);
  if (found.state === 'unreadable') return { unreadable: found.reason };
  const matched = found.objects.filter(({ metadata }) => matches(metadata.labels ?? {}));
  // Kopiur does not create a group for a single PVC.
  const grouped = policy.spec.groupBy === 'VolumeGroupSnapshot' && matched.length > 1;
  return { claims: matched.map(({ metadata: { name } }) => ({ sourceIndex, namespace, name, grouped })) };
}

/** Returns the policy's distinct PVCs, or undefined if it has no pvcSelector. */
function claimsOf(referents: Referents, policy: Policy): Claims | undefined {
  const { sources = [] } = policy.spec;
  if (!sources.some(({ pvcSelector }) => pvcSelector !== undefined)) return undefined;
  const claims = new Map<string, SelectedClaim>();
  for (const [sourceIndex, source] of sources.entries()) {
    const found = claimsOfSource(referents, policy, source, sourceIndex);
    if ('unreadable' in found) return found;
    for (const claim of found.claims) if (!claims.has(claim.name)) claims.set(claim.name, claim);
  }
  return { claims: [...claims.values()].sort((a, b) => compareText(a.name, b.name)) };
}

interface Fanout {
  readonly members: readonly SnapshotTarget[];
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

/** Like `snapshotTargetsOf`, for a policy that may be unusable or suspended. */
function fanoutOf(referents: Referents, target: string, found: PolicyState): Fanout {
  if (found.state !== 'found') {
    const code = found.state === 'unreadable' ? 'unreadable' : 'held';
    return { members: [], blocked: { code, target, what: whyPolicyUnusable(target, found) } };
  }
  if (!found.policy.spec.suspend) return snapshotTargetsOf(referents, found.policy);
  const what = `SnapshotPolicy ${target} is suspended and is skipped`;
  return { members: [], omitted: { reason: 'PolicySuspended', severity: 'note', target, what } };
}

function nameOf(target: string, { claim, repository }: SnapshotTarget): string {
  const parts = [target];
  if (claim !== undefined) parts.push(`pvc ${claim.namespace}/${claim.name}`);
  if (repository !== undefined) parts.push(repository.key);
  return parts.join(' ');
}

export function planSnapshots(
  schedule: KubeObject,
  targets: Targets,
  referents: Referents,
  start: Pick<RunNameParts, 'slot' | 'byHand'>,
): RunPlan {
  if (targets.form === 'unknown') {
    const what = `snapshotpolicies cannot be read: ${targets.reason}`;
    return { runs: [], blocked: [{ code: 'unreadable', target: '', what }], omitted: [] };
  }
  const runs: PlannedRun[] = [];
  const blocked: BlockedTarget[] = [];
  const omitted: OmittedTarget[] = [];
  for (const { name: target, found } of targets.targets) {
    const fanout = fanoutOf(referents, target, found);
    if (fanout.blocked !== undefined) blocked.push(fanout.blocked);
    if (fanout.omitted !== undefined) omitted.push(fanout.omitted);
    if (found.state !== 'found') continue;
    const parts = {
      ...start,
      schedule: schedule.metadata.name,
      policy: targets.form === 'selector' ? found.policy.name : undefined,
      policyNamespace: found.policy.namespace,
    };
    runs.push(...fanout.members.map((member) => planned(schedule, found.policy, { ...parts, ...member })));
  }
  const what = unmatchedSelector(targets);
  if (what !== undefined) omitted.push({ reason: 'NoPolicyMatches', severity: 'warning', target: '', what });
  return { runs, blocked, omitted };
}

function planned(schedule: KubeObject, policy: Policy, parts: RunNameParts & SnapshotTarget): PlannedRun {
  const name = snapshotName(parts);
  const slot = parts.byHand ? undefined : parts.slot;
  const group = parts.claim?.grouped ? groupName(parts, parts.claim) : undefined;
  const build = () => buildSnapshot(schedule, policy, parts, { name, slot, group });
  return { target: nameOf(policy.name, parts), name, build };
}
