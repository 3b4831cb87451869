/** The part of `diff` that predicts what Flux or Argo CD does with the merge. */

import { problemDiagnostics } from '#app/review/validate/rendered-findings.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Manifest } from '#core/model/manifest.ts';
import type { UnresolvedReason } from '#core/model/unresolved.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey, Place } from '#core/object/object.ts';
import { type Inventory, indexManifests } from '#review/merge/inventory.ts';
import { type MergeInput, type ObjectOutcome, predictMerge } from '#review/merge/outcomes.ts';
import type { Problem } from '#review/merge/problem.ts';
import { contentsKey, contentsOf, isContents, mayDeclare } from '#review/merge/unrendered.ts';
import type { Target } from '#review/repository/targets/targets.ts';
import { ownerChainIds, type RenderedObject } from '#review/repository/walk/rendered-object.ts';
import { incidentalProblems } from './incidental-problems.ts';
import { type AllTargets, referenceContext } from './reference-context.ts';

export type TargetPair = readonly [base: Target, head: Target];

/** One side's target, followed by the targets that hold the owners of its objects. */
type Cluster = readonly Target[];

interface TargetInput extends MergeInput {
  /** The schedules and data of all targets, because an Application can deploy to another cluster. */
  readonly guarded: () => readonly Manifest[];
}

export interface TargetMerge {
  /** By `keyId`. Unchanged objects are left out. */
  readonly outcomes: ReadonlyMap<string, ObjectOutcome>;
  readonly blocked: readonly ObjectKey[];
  /** The problems of added and changed objects. */
  readonly rejections: readonly Diagnostic[];
  /** Those among them that are about neither a schedule nor data. */
  readonly incidental: readonly Diagnostic[];
  /** The objects that exist after the merge. */
  readonly head: Target;
  readonly placeOf: (object: Manifest) => Place | undefined;
  /** Predicts the merge again, knowing that the API server rejects the objects with these IDs too. */
  readonly rejecting: (ids: ReadonlySet<string>) => TargetMerge;
}

function unresolvedIn(cluster: Cluster): Target['unresolved'] {
  return cluster.flatMap(({ unresolved }) => unresolved);
}

/** The inputs that only the first side could not render. */
function onlyUnresolvedIn(side: Cluster, other: Cluster): Target['unresolved'] {
  const known = new Set(unresolvedIn(other).map(({ id }) => id));
  return unresolvedIn(side).filter(({ id }) => !known.has(id));
}

function comesFrom(inputs: Target['unresolved']): (object: Manifest) => boolean {
  const ids = new Set(inputs.map(({ id }) => id));
  return (object) =>
    ids.size > 0 &&
    !isContents(object.key) &&
    ownerChainIds(object as RenderedObject).some((id, index) => index > 0 && ids.has(id));
}

function inventoryOf(cluster: Cluster, unrendered: ReadonlySet<string>): Inventory {
  const manifests = cluster.flatMap((target) => target.manifests);
  const owners = unrendered.size === 0 ? [] : manifests.filter(({ key }) => unrendered.has(keyId(key)));
  const values = new Map(unresolvedIn(cluster).map(({ id, content }) => [id, content]));
  const contents = owners.map((owner) => contentsOf(owner, values.get(keyId(owner.key))));
  return indexManifests([...manifests, ...contents]);
}

/** The head without the objects that a cascade deletes, and with those that stay although they left Git. */
function afterMerge([base, head]: TargetPair, outcomes: TargetMerge['outcomes']): Target {
  const outcomeOf = (key: ObjectKey): ObjectOutcome | undefined => outcomes.get(keyId(key));
  const exists = (key: ObjectKey): boolean => {
    const { deletion, results } = outcomeOf(key) ?? {};
    return deletion?.container === undefined || results?.[0] !== 'deleted';
  };
  const left = base.objects.filter(({ rendered }) => outcomeOf(rendered.key)?.results[0] === 'kept');
  const parents = new Set(left.filter((one) => one.isSchedule).map((one) => one.rendered.parent));
  // An object that awaits pruning counts as deleted, because no later commit shows its deletion.
  const stays = (key: ObjectKey): boolean => outcomeOf(key)?.undeployed?.reason === 'not-pruned';
  const collected = [
    ...head.collected().filter(({ key }) => exists(key)),
    ...base.collected().filter(({ key }) => stays(key)),
  ];
  return {
    ...head,
    objects: [
      ...head.objects.filter(({ rendered }) => exists(rendered.key)),
      ...left.filter((one) => parents.has(one.rendered.parent)),
    ],
    collected: () => collected,
    leftInstalled: base.unresolved.filter(({ object }) => object && stays(contentsKey(object))),
  };
}

/** The IDs of the objects that are unresolved for one of these reasons. */
function idsUnresolvedFor(
  reasons: readonly UnresolvedReason[],
  inputs: Target['unresolved'],
): ReadonlySet<string> {
  const matching = inputs.filter(({ reason }) => reasons.includes(reason));
  return new Set(matching.flatMap(({ object }) => (object ? keyId(object) : [])));
}

function objectsWithIds(ids: ReadonlySet<string>, { all }: Inventory): readonly Manifest[] {
  return ids.size === 0 ? [] : all.filter(({ key }) => ids.has(keyId(key)));
}

function mayHideFrom(unresolved: Target['unresolved']): MergeInput['mayHide'] {
  return (kind, { key }) => {
    // ConfigMaps are often created by the installer of the cluster.
    if (kind === 'ConfigMap') return true;
    if (kind === 'CustomResourceDefinition' || kind === 'AppProject') return unresolved.length > 0;
    return unresolved.some(({ id, reason }) => id !== keyId(key) && mayDeclare(reason, kind));
  };
}

/** Finds each problem's place in the head, or in the base if the change removes its object. */
function locate(
  problems: readonly Problem[],
  [base, head]: TargetPair,
  after: Inventory,
): readonly Diagnostic[] {
  const removed = problems.filter(({ object }) => !after.get(object));
  const present = problems.filter(({ object }) => after.get(object));
  return [
    ...problemDiagnostics(removed, base, { keepsUnset: true }),
    ...problemDiagnostics(present, head, { keepsUnset: true }),
  ];
}

/** Keeps the results for the target's own clusters, because the input also has the cluster of Argo CD. */
function predict(pair: TargetPair, input: TargetInput): TargetMerge {
  const [, head] = pair;
  const merge = predictMerge(input);
  const clusters = new Set(pair.flatMap(({ manifests }) => manifests.map(({ cluster }) => cluster)));
  const outcomes = new Map(
    merge.outcomes.filter(({ cluster }) => clusters.has(cluster)).map((one) => [keyId(one.key), one]),
  );
  const problems = merge.problems.filter(({ object }) => clusters.has(object.cluster));
  const minor = new Set(problems.length === 0 ? [] : incidentalProblems(merge, input.base, input.guarded()));
  const groups = Object.groupBy(problems, (one) => (minor.has(one) ? 'incidental' : 'others'));
  const incidental = locate(groups.incidental ?? [], pair, input.head);
  return {
    outcomes,
    rejections: [...locate(groups.others ?? [], pair, input.head), ...incidental],
    incidental,
    blocked: merge.blocked.filter(({ cluster }) => clusters.has(cluster)).map(({ key }) => key),
    head: afterMerge(pair, outcomes),
    placeOf: (object) => head.locate(object as RenderedObject, []),
    rejecting: (ids) => predict(pair, { ...input, rejected: objectsWithIds(ids, input.head) }),
  };
}

/** Predicts what the merge does to the objects of one cluster or overlay. */
export function mergeTarget(
  pair: TargetPair,
  [bases, heads]: readonly [Cluster, Cluster],
  given: Pick<TargetInput, 'checks' | 'interim' | 'guarded'>,
  all: AllTargets,
): TargetMerge {
  const unresolved = unresolvedIn(heads);
  const newlyUnresolved = onlyUnresolvedIn(heads, bases);
  const charts = idsUnresolvedFor(
    ['remote-chart', 'unknown-values'],
    [...unresolvedIn(bases), ...unresolved],
  );
  const head = inventoryOf(heads, charts);
  return predict(pair, {
    ...given,
    base: inventoryOf(bases, charts),
    head,
    isHidden: comesFrom(newlyUnresolved),
    wasHidden: comesFrom(onlyUnresolvedIn(bases, heads)),
    mayHide: mayHideFrom(unresolved),
    references: referenceContext(pair[1], unresolved, all),
    failing: objectsWithIds(idsUnresolvedFor(['build-failed', 'missing-path'], newlyUnresolved), head),
    rejected: [],
  });
}
