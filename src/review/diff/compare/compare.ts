import { newMask } from '#core/mask/mask.ts';
import type { DeleteChange } from '#core/model/change.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { typeId } from '#core/model/observed.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { compareKeys, compareText, keyId, keyOf } from '#core/object/key.ts';
import type { ObjectKey, Place } from '#core/object/object.ts';
import { groupOf, type ResourceType, versionOf } from '#core/object/resource.ts';
import { declaredEdit, type ValueEquivalence } from '#review/diff/compare/fields/declared-fields.ts';
import { usedConfigMaps } from '#review/diff/compare/fields/used-config-maps.ts';
import { imageUpdates, isVersionBump } from '#review/diff/compare/fields/version-bumps.ts';
import { dayChanges } from '#review/diff/compare/firings/firing-changes.ts';
import { firingsFinder, type Window } from '#review/diff/compare/firings/firings.ts';
import { type PeakChange, peakChanges } from '#review/diff/compare/firings/peaks.ts';
import { type StartTotals, totalStarts } from '#review/diff/compare/firings/starts.ts';
import { followerFinder } from '#review/diff/compare/followers/follower-starts.ts';
import type { DiffedSchedule } from '#review/diff/compare/on-merge/merge-effects.ts';
import type { Diff, ObjectChange, ReferentDiff, ScheduleDiff, StatusBasis } from '#review/diff/diff.ts';
import { type ComparedKind, compareSchedule, type DiffContext } from './compare-schedule.ts';
import { type ComparedSide, indexDiffSide, type Lookup, problemChanges } from './lookup.ts';
import { withRenames } from './renames.ts';

interface TargetSides {
  readonly base: ComparedSide;
  readonly head: ComparedSide;
  readonly target?: string | undefined;
  readonly merge?:
    | {
        readonly outcomes: DiffContext['outcomes'];
        readonly rejections: readonly Diagnostic[];
        readonly placeOf: (object: Manifest) => Place | undefined;
      }
    | undefined;
}

export interface CompareInput {
  /** One pair of sides per cluster or overlay. */
  readonly targets: readonly TargetSides[];
  /** Counts an object as unchanged if only the tags of its images or its version labels differ. */
  readonly hidesVersionBumps: boolean;
  readonly lacksInstallation: DiffContext['lacksInstallation'];
  readonly kinds: readonly ComparedKind[];
  /** The referent types to compare. */
  readonly types: readonly ResourceType[];
  readonly window: Window;
  readonly basis: StatusBasis;
  readonly sameMeaning: ValueEquivalence;
  readonly unresolved: Diff['unresolved'];
}

/** Returns the runs that retention deletes only because of the change, by policy id. */
function retentionPrunes(base: ComparedSide, head: ComparedSide): ReadonlyMap<string, readonly ObjectKey[]> {
  const deletesOf = ({ reconciliation }: ComparedSide): readonly DeleteChange[] =>
    reconciliation.changeSet.retention.flatMap(({ changes }) => changes);
  const known = new Set(deletesOf(base).map(({ key }) => keyId(key)));
  const found = new Map<string, readonly ObjectKey[]>();
  for (const { key, changes } of head.reconciliation.changeSet.retention) {
    const gone = changes.map((change) => change.key).filter((run) => !known.has(keyId(run)));
    if (gone.length > 0) found.set(keyId(key), gone);
  }
  return found;
}

function changeOf(id: string, { before, after }: DiffContext): ReferentDiff['change'] {
  if (!before.mayHold(id)) return 'added';
  return after.mayHold(id) ? 'changed' : 'removed';
}

/** @param type undefined for an object that is no referent, of which only the new and fixed problems are reported */
function compareReferent(
  id: string,
  type: ReferentDiff['type'] | undefined,
  context: DiffContext,
  prunes: readonly ObjectKey[] = [],
): ReferentDiff | undefined {
  const [old, fresh] = [context.before.sources.get(id), context.after.sources.get(id)];
  const side = fresh ?? old;
  if (side === undefined) return undefined;
  const found = problemChanges(id, context.before, context.after);
  const rules = { ...context.rules, defaults: {} };
  const edited = type ? declaredEdit(old?.object, fresh?.object, rules) : { fields: [] };
  const isEdited = edited.fields.length + found.broken.length + found.fixed.length > 0;
  const isSame = !isEdited && (type === undefined || (old !== undefined && fresh !== undefined));
  if (isSame && prunes.length === 0) return undefined;
  const { apiVersion } = side.object;
  return {
    type: type ?? { group: groupOf(apiVersion), version: versionOf(apiVersion) },
    key: keyOf(side.object),
    change: isSame ? 'affected' : changeOf(id, context),
    place: side.placeOf?.([]),
    ...found,
    ...edited,
    prunes,
  };
}

function referentsOf(input: CompareInput & TargetSides, context: DiffContext): readonly ReferentDiff[] {
  const { before, after, kinds } = context;
  const prunes = retentionPrunes(input.base, input.head);
  const schedules = new Set(kinds.map(({ resource }) => typeId(resource)));
  const byId = new Map(input.types.map((type) => [typeId(type), type]));
  const ids = new Set([...before.sources.keys(), ...after.sources.keys()]);
  const configurations = [input.base, input.head]
    .flatMap((side) => side.configurations ?? [])
    .map(({ object }) => keyId(keyOf(object)));
  return [...ids].sort(compareText).flatMap((id) => {
    if (configurations.includes(id)) return compareReferent(id, { group: '', version: 'v1' }, context) ?? [];
    const object = (after.sources.get(id) ?? before.sources.get(id))?.object;
    const type = object === undefined ? undefined : byId.get(typeId(keyOf(object)));
    if (type === undefined ? before.sides.has(id) || after.sides.has(id) : schedules.has(typeId(type)))
      return [];
    return compareReferent(id, type, context, type && prunes.get(id)) ?? [];
  });
}

/** If a schedule is unknown on one side, the other side's result is used for both. */
function sidesOf(own: Lookup, other: Lookup): readonly DiffedSchedule[] {
  const silent = [...other.sides].filter(([id]) => ['unreadable', 'unselected'].includes(own.presenceOf(id)));
  return [...own.sides.values(), ...silent.map(([, side]) => side)];
}

/** Schedules that were evaluated on neither side. Identical manifests are unchanged, and the rest are unknown. */
function unseenSchedules(context: DiffContext): readonly ScheduleDiff[] {
  const { before, after } = context;
  const ids = [...new Set([...before.unseen, ...after.unseen])].sort(compareText);
  return ids.flatMap((id) => {
    if (before.sides.has(id) || after.sides.has(id)) return [];
    const one = compareSchedule(id, context);
    if (one === undefined) return [];
    const isOnBoth = before.sources.has(id) && after.sources.has(id);
    const changeCount = one.fields.length + one.broken.length + one.fixed.length;
    return isOnBoth && changeCount === 0 ? [] : [one];
  });
}

/** Returns new problems that belong to no compared object. */
function unattributedProblems({ before, after }: DiffContext): readonly Diagnostic[] {
  const isShown = ({ sides, sources, unseen }: Lookup, id: string): boolean =>
    sides.has(id) || sources.has(id) || unseen.has(id);
  const ids = [...after.problems.keys()].filter((id) => !isShown(before, id) && !isShown(after, id));
  return ids.sort(compareText).flatMap((id) => problemChanges(id, before, after).broken);
}

function compareTarget(sides: TargetSides, input: CompareInput) {
  const { window, sameMeaning, hidesVersionBumps } = input;
  const { base, head, target } = sides;
  const followerOf = followerFinder(window.now);
  const context: DiffContext = {
    ...input,
    outcomes: sides.merge?.outcomes,
    before: indexDiffSide(base),
    after: indexDiffSide(head),
    firingsOf: firingsFinder(window, followerOf),
    followerOf,
    rules: { mask: newMask(), sameMeaning },
  };
  const listed = <T extends ScheduleDiff | ReferentDiff>(all: readonly T[]): T[] =>
    all
      .filter((one) => !(hidesVersionBumps && isVersionBump(one)))
      .map((one) => (target === undefined ? one : { ...one, target }));
  const ids = [...new Set([...context.before.sides.keys(), ...context.after.sides.keys()])].sort(compareText);
  // The sides share the decision of a schedule that the change cannot reach.
  const compared = ids
    .filter((id) => context.before.sides.get(id)?.changes !== context.after.sides.get(id)?.changes)
    .flatMap((id) => compareSchedule(id, context) ?? []);
  const seen = listed(withRenames(compared, context));
  const starts = (own: Lookup, other: Lookup): StartTotals =>
    totalStarts(sidesOf(own, other), context.firingsOf, window);
  const [before, after] = [starts(context.before, context.after), starts(context.after, context.before)];
  const configMaps = sides.merge ? usedConfigMaps(context, sides.merge.placeOf) : [];
  const referents = [...referentsOf({ ...input, ...sides }, context), ...configMaps];
  return {
    schedules: [...seen, ...listed(unseenSchedules(context))].sort((a, b) => compareKeys(a.key, b.key)),
    referents: listed(distinctBy(referents, ({ key }) => keyId(key))),
    loose: [...unattributedProblems(context), ...(sides.merge?.rejections ?? [])],
    bumps: hidesVersionBumps ? compared.filter(isVersionBump) : [],
    unchanged: ids.length - seen.length,
    before,
    after,
    peaks: peakChanges(before.counts, after.counts),
  };
}

function startsPerDay(all: readonly StartTotals[]): ReadonlyMap<string, number> {
  const sums = new Map<string, number>();
  for (const [day, count] of all.flatMap(({ days }) => [...days]))
    sums.set(day, (sums.get(day) ?? 0) + count);
  return sums;
}

/** Combines the peaks of several clusters. The overall peak is the highest one that rose, or else the highest. */
function joinPeaks(peaks: readonly PeakChange[]): readonly PeakChange[] {
  const height = ({ after }: PeakChange): number => after?.starts ?? 0;
  const rose = (one: PeakChange): number => Number(height(one) > (one.before?.starts ?? 0));
  const overall = peaks
    .filter(({ lane }) => lane === undefined)
    .sort((a, b) => rose(b) - rose(a) || height(b) - height(a));
  return [...overall.slice(0, 1), ...peaks.filter(({ lane }) => lane !== undefined)];
}

function sum<T>(items: readonly T[], of: (item: T) => number): number {
  return items.reduce((total, item) => total + of(item), 0);
}

function countByChange(schedules: readonly ScheduleDiff[]): Record<ObjectChange, number> {
  const counts = { added: 0, removed: 0, changed: 0, affected: 0 };
  for (const { change } of schedules) counts[change] += 1;
  return counts;
}

/** Compares the base and the head: the first tick after the merge, and the firings in the window. */
export function compareSides(input: CompareInput): Diff {
  const { window, basis, targets, unresolved } = input;
  const parts = targets.map((sides) => compareTarget(sides, input));
  const schedules = parts.flatMap((part) => part.schedules);
  const referents = parts.flatMap((part) => part.referents);
  const loose = parts.flatMap((part) => part.loose);
  const invalid = [...schedules, ...referents].filter(({ broken }) => broken.some(isError));
  return {
    formatVersion: 1,
    now: window.now,
    until: window.until,
    basis,
    base: targets[0]?.base.name ?? '',
    head: targets[0]?.head.name ?? '',
    totals: {
      ...countByChange(schedules),
      unchanged: sum(parts, (part) => part.unchanged),
      firingsBefore: sum(parts, (part) => part.before.total),
      firingsAfter: sum(parts, (part) => part.after.total),
      firingsAdded: sum(schedules, ({ firings }) => firings.added.length),
      firingsRemoved: sum(schedules, ({ firings }) => firings.removed.length),
      firingsMoved: sum(schedules, ({ firings }) => firings.moved.length),
      firesNow: sum(schedules, ({ merge }) => (merge.firesNow ? 1 : 0)),
      cancels: sum(schedules, ({ merge }) => merge.cancels.length),
      prunes:
        sum(schedules, ({ merge }) => merge.prunes.length) + sum(referents, ({ prunes }) => prunes.length),
      invalid: invalid.length + loose.filter(isError).length,
      neverFires: sum(schedules, ({ neverFires }) => Number(neverFires)),
    },
    days: dayChanges(
      startsPerDay(parts.map((part) => part.before)),
      startsPerDay(parts.map((part) => part.after)),
    ),
    peaks: joinPeaks(parts.flatMap((part) => part.peaks)),
    schedules,
    referents,
    imageUpdates: imageUpdates(parts.flatMap((part) => part.bumps)),
    broken: loose,
    unresolved,
  };
}
