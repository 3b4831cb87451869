/** Finds the objects and keys that a change leaves a schedule or a workload without. Its pods then never start. */

import type { Manifest } from '#core/model/manifest.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { misspelledName } from '#core/text/nearest-name.ts';
import { findMistake, type Mistake } from '#review/references/absence.ts';
import {
  type Declarations,
  declaredBy,
  indexDeclarations,
  keysOf,
  type ReferenceRules,
} from '#review/references/declarations.ts';
import {
  type Gap,
  type GapReport,
  gapsOf,
  mayBeCreatedByPod,
  reportMissingKey,
  reportMissingObject,
} from '#review/references/gaps.ts';
import { absenceIn, type Surroundings } from '#review/references/manifest-absence.ts';
import { takesOver } from '#review/references/other-creators.ts';
import { CLAIM } from '#review/references/workload-needs.ts';
import type { Fate } from './deletions.ts';
import { hasSameContent, type Inventory, type Sides } from './inventory.ts';
import { buildProblem, type Problem } from './problem.ts';

export interface ReferenceContext extends ReferenceRules, Surroundings {
  /** Whether an object that left this overlay is now in another one. */
  readonly isMoved: (user: Manifest, key: ObjectKey) => boolean;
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

function judgeKey(gap: Gap, comparison: Comparison): GapReport | undefined {
  const { user, key, missingKey = '' } = gap;
  const { before, after, references } = comparison;
  const wasDeclared = keysOf(before.find(user, key))?.includes(missingKey) === true;
  const mayBeAdded = mayBeCreatedByPod(gap) || (references.mayLackValues && key.kind === 'Secret');
  if (!wasDeclared && (mayBeAdded || isOldGap(gap, comparison))) return undefined;
  return reportMissingKey(gap, after);
}

/** An object that awaits pruning counts as deleted, because no later commit shows its deletion. */
function isGone(old: Manifest, { head, fateOf }: Comparison): boolean {
  if (head.get(old)) return true;
  const { deletion, kept } = fateOf(old);
  return deletion !== undefined || kept?.reason === 'awaits-prune';
}

function judgeRemoval({ user, key }: Gap, comparison: Comparison): Mistake | undefined {
  const { before, after, references } = comparison;
  if (!before.find(user, key).every(({ source }) => isGone(source, comparison))) return undefined;
  if (references.isMoved(user, key)) return undefined;
  if (references.unrendered().some((one) => takesOver(one, key))) return undefined;
  const names = after.visible(user, key).map((one) => one.key.name);
  const nearest = misspelledName(key.name, names);
  const fix = nearest ? `did you mean ${nearest}?` : `keep the ${key.kind}, or correct the name`;
  return { clause: 'this change removes', fix };
}

function judgeObject(gap: Gap, comparison: Comparison): Mistake | undefined {
  const { user, key } = gap;
  const { base, head, before, after, references } = comparison;
  if (before.find(user, key).length > 0) return judgeRemoval(gap, comparison);
  if (mayBeCreatedByPod(gap) || isOldGap(gap, comparison)) return undefined;
  const former = { inventory: base, declarations: before };
  const set = { ...references, inventory: head, declarations: after, base: former };
  const purpose = references.scheduleNeeds.has(user.key.kind) ? 'run' : 'workload';
  return findMistake(absenceIn(set, user, key, purpose));
}

function reportGap(gap: Gap, comparison: Comparison): GapReport | undefined {
  if (gap.missingKey !== undefined) return judgeKey(gap, comparison);
  const mistake = judgeObject(gap, comparison);
  return mistake && reportMissingObject(gap, mistake);
}

function judge(gap: Gap, comparison: Comparison): Problem | undefined {
  const report = reportGap(gap, comparison);
  if (report === undefined) return undefined;
  const { what, fix, path } = report;
  return buildProblem(gap.user, what, fix, { code: 'MissingReference', severity: 'warning', path });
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
