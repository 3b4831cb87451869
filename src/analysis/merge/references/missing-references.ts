/** Finds the objects and keys that a change leaves a schedule or a workload without. Its pods then never start. */

import type { Fate } from '#analysis/merge/deletions.ts';
import { hasSameContent, type Inventory, type Sides } from '#analysis/merge/inventory.ts';
import { buildProblem, type Problem } from '#analysis/merge/problem.ts';
import { unmetNeeds } from '#analysis/next-run/needs.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Need } from '#core/run/start-problem.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { listed } from '#core/text/plural.ts';
import { type Absence, type Evidence, evidenceOfAbsence } from './absence.ts';
import {
  type Declarations,
  declaredBy,
  indexDeclarations,
  keysOf,
  lookupFor,
  type ReferenceRules,
} from './declarations.ts';
import { CLAIM } from './workload-needs.ts';

export interface ReferenceContext extends ReferenceRules, Pick<Absence, 'findUnused' | 'isUsedByChart'> {
  /** Whether a chart or another input that was not rendered may create an object that left Git. */
  readonly mayTakeOver: (user: Manifest, key: ObjectKey) => boolean;
  /** Whether such an input, or another overlay, may create an object that was never declared here. */
  readonly mayCreate: (user: Manifest, key: ObjectKey) => boolean;
  /** A pipeline may pass more values to the chart, which often add keys to its Secrets. */
  readonly mayLackValues: boolean;
}

export interface ReferenceInput extends Sides {
  readonly references: ReferenceContext;
  readonly fateOf: (old: Manifest) => Fate;
  /** Whether the base could not render the place that an object of the head comes from. */
  readonly wasHidden: (fresh: Manifest) => boolean;
}

interface Comparison extends ReferenceInput {
  readonly before: Declarations;
  readonly after: Declarations;
}

/** An object or a key that a user needs, and that its side does not declare. */
interface Gap {
  readonly user: Manifest;
  readonly need: Need;
  readonly key: ObjectKey;
  readonly missingKey: string | undefined;
}

/** The kinds other than Secrets that a run can need. */
const NEEDED_KINDS = [
  CLAIM,
  'ConfigMap',
  'ServiceAccount',
  'PriorityClass',
  'RuntimeClass',
  'StorageClass',
  'WorkflowTemplate',
  'ClusterWorkflowTemplate',
];
const MAX_KEYS_SHOWN = 5;

function gapsOf(user: Manifest, side: Declarations): readonly Gap[] {
  const lookUp = lookupFor(user, side);
  return side.needsOf(user).flatMap((need) => {
    const { group = '', kind, namespace = '', names } = need;
    const key = { group, kind, namespace, name: names[0] ?? '' };
    return unmetNeeds([need], namespace, lookUp).map(({ missingKey }) => ({ user, need, key, missingKey }));
  });
}

function problemOf({ user, key, missingKey }: Gap, what: string, fix: string): Problem {
  const leaves = leavesOf(user.value['spec'] ?? null, ['spec']);
  const path = leaves.findLast(({ value }) => value === (missingKey ?? key.name))?.path ?? [];
  return buildProblem(user, what, fix, { code: 'MissingReference', severity: 'warning', path });
}

/** An init container may create the object. */
function isDoubtful({ need }: Gap): boolean {
  return need.effect === 'doubt' && !need.isLikely;
}

function keyProblem(gap: Gap, side: Declarations): Problem {
  const { user, need, key, missingKey = '' } = gap;
  const keys = keysOf(side.find(user, key)) ?? [];
  const nearest = nearestName(missingKey, keys);
  const consequence = need.isLikely ? `, so ${need.fix}` : '';
  const what = `it needs the key ${missingKey}, which the ${key.kind} ${key.name} does not have${consequence}`;
  const fix = nearest
    ? `did you mean ${nearest}?`
    : `add the key, or use one of ${listed(keys, MAX_KEYS_SHOWN)}`;
  return problemOf(gap, what, fix);
}

/** What the base uses without declaring it is created outside of the repository. */
function isOldGap({ user, key, missingKey }: Gap, { before }: Comparison): boolean {
  const isSame = (old: Gap): boolean =>
    old.key.kind === key.kind &&
    old.key.namespace === key.namespace &&
    old.key.name === key.name &&
    old.missingKey === missingKey;
  // A release may spell the name with its own.
  const candidates = before.users.filter(
    (one) => one.cluster === user.cluster && (one.text.includes(key.name) || key.name.includes(one.key.name)),
  );
  return candidates.some((one) => gapsOf(one, before).some(isSame));
}

function judgeKey(gap: Gap, comparison: Comparison): Problem | undefined {
  const { user, key, missingKey = '' } = gap;
  const { before, after, references } = comparison;
  const wasDeclared = keysOf(before.find(user, key))?.includes(missingKey) === true;
  const mayBeAdded = isDoubtful(gap) || (references.mayLackValues && key.kind === 'Secret');
  if (!wasDeclared && (mayBeAdded || isOldGap(gap, comparison))) return undefined;
  return keyProblem(gap, after);
}

/** An object that awaits pruning counts as deleted, because no later commit shows its deletion. */
function isGone(old: Manifest, { head, fateOf }: Comparison): boolean {
  if (head.get(old)) return true;
  const { deletion, kept } = fateOf(old);
  return deletion !== undefined || kept?.reason === 'awaits-prune';
}

function evidenceOfRemoval({ user, key }: Gap, comparison: Comparison): Evidence | undefined {
  const { before, after, references } = comparison;
  if (!before.find(user, key).every(({ source }) => isGone(source, comparison))) return undefined;
  if (references.mayTakeOver(user, key)) return undefined;
  const names = after.visible(user, key).map((one) => one.key.name);
  const nearest = nearestName(key.name, names, 5);
  const fix = nearest ? `did you mean ${nearest}?` : `keep the ${key.kind}, or correct the name`;
  return { clause: 'this change removes', fix };
}

function evidenceFor(gap: Gap, comparison: Comparison): Evidence | undefined {
  const { user, key } = gap;
  const { before, references } = comparison;
  if (before.find(user, key).length > 0) return evidenceOfRemoval(gap, comparison);
  if (isDoubtful(gap) || isOldGap(gap, comparison)) return undefined;
  const { findUnused, isUsedByChart } = references;
  const absence = { ...comparison, user, key, findUnused, isUsedByChart };
  const evidence = evidenceOfAbsence(absence, references.scheduleNeeds.has(user.key.kind));
  if (evidence === undefined) return undefined;
  const mayExist = evidence.isStrong ? references.mayTakeOver : references.mayCreate;
  return mayExist(user, key) ? undefined : evidence;
}

function judge(gap: Gap, comparison: Comparison): Problem | undefined {
  if (gap.missingKey !== undefined) return judgeKey(gap, comparison);
  const evidence = evidenceFor(gap, comparison);
  if (evidence === undefined) return undefined;
  return problemOf(
    gap,
    `it needs the ${gap.key.kind} ${gap.key.name}, which ${evidence.clause}`,
    evidence.fix,
  );
}

/** The names that the objects of one side declare, if the other side lacks those objects or has other content. */
function changedNames(side: Inventory, other: Inventory, rules: ReferenceRules): readonly string[] {
  return side.all
    .filter(({ key }) => NEEDED_KINDS.includes(key.kind) || rules.secretKinds.includes(key.kind))
    .filter((one) => !hasSameContent(other.get(one), one))
    .flatMap((one) => declaredBy(one, rules).map(({ key }) => key.name));
}

function distinct(problems: readonly Problem[]): readonly Problem[] {
  // A release and the workloads of its chart name the same object.
  return distinctBy(problems, (one) => `${one.object.key.namespace} ${one.what}`);
}

export function missingReferences(input: ReferenceInput): readonly Problem[] {
  const { base, head, references, wasHidden } = input;
  const before = indexDeclarations(base, references);
  const after = indexDeclarations(head, references);
  const comparison = { ...input, before, after };
  const names = [
    ...new Set([...changedNames(base, head, references), ...changedNames(head, base, references)]),
  ];
  const isConcerned = (user: Manifest): boolean => {
    const old = base.get(user);
    if (old === undefined) return !wasHidden(user);
    return !hasSameContent(old, user) || names.some((name) => user.text.includes(name));
  };
  const gaps = after.users.filter(isConcerned).flatMap((user) => gapsOf(user, after));
  return distinct(gaps.flatMap((gap) => judge(gap, comparison) ?? []));
}

/** Without a base, only a missing key is certain: an undeclared object may be created elsewhere. */
export function missingKeys(
  side: Inventory,
  rules: ReferenceRules,
  mayLackValues: boolean,
): readonly Problem[] {
  const declarations = indexDeclarations(side, rules);
  const gaps = declarations.users
    .filter(({ key }) => rules.scheduleNeeds.has(key.kind))
    .flatMap((user) => gapsOf(user, declarations))
    .filter((gap) => gap.missingKey !== undefined && !isDoubtful(gap))
    .filter(({ key }) => !(mayLackValues && key.kind === 'Secret'));
  return distinct(gaps.map((gap) => keyProblem(gap, declarations)));
}
