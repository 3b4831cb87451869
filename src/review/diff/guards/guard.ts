import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { nextSlotOfVerdict } from '#core/model/verdict.ts';
import { AFTER_ANNOTATION } from '#core/object/annotations.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { compareKeys, keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { isLoss } from '#review/coverage/changes.ts';
import type { DeletedObject } from '#review/diff/compare/data-loss/deleted-objects.ts';
import type { UnresolvedChange } from '#review/diff/compare/unresolved/unresolved-changes.ts';
import {
  type Accepted,
  type Diff,
  type Guard,
  type GuardName,
  type GuardPreset,
  RECOMMENDED_GUARDS,
  type ReferentDiff,
  type ScheduleDiff,
  type Tripped,
} from '#review/diff/diff.ts';
import { type Acknowledgement, coversGuard, coversObject, trailersFor } from './acknowledgement.ts';
import { isLikelyMistake } from './likely-mistakes.ts';
import type { TrailerAcknowledgement } from './trailers.ts';

/** One finding of a guard. */
interface Match {
  /** Undefined if the finding belongs to no object. */
  readonly key?: ObjectKey | undefined;
  /** The guards that the object's annotation acknowledges. */
  readonly acknowledged?: readonly string[] | undefined;
}

/** Whether the schedule starts runs, within the window or later. */
function fires(firings: number, runs: number, verdict: Verdict | undefined): boolean {
  return firings > 0 ? runs > 0 : nextSlotOfVerdict(verdict) !== undefined;
}

function isBrokenLink(problem: Diagnostic): boolean {
  return isError(problem) && problem.path?.[2] === AFTER_ANNOTATION;
}

/** A missing predecessor has its own warning, and may be in a chart that was not rendered. */
function isHeldForGood({ follower }: ScheduleDiff): boolean {
  return follower?.before !== undefined && follower.after === undefined && !follower.isCutOff;
}

/** Whether the schedule had future firings and now has none, or none after the window. */
export function stopsFiring(one: ScheduleDiff): boolean {
  const { firings, runsBefore, runsAfter, before, after, unknown } = one;
  if (unknown !== undefined || one.isRejected || !fires(firings.before, runsBefore, before)) return false;
  // A last date and a pending deletion count now, because no later commit will show them.
  if (one.later?.isEnd || one.undeployed?.reason === 'awaits-prune') return true;
  // A follower in a cycle or behind a paused predecessor still has a next slot, which it would wait for.
  if (firings.after === 0 && (one.broken.some(isBrokenLink) || isHeldForGood(one))) return true;
  return !fires(firings.after, runsAfter, after);
}

export function turnsBackupsOff({ code }: Diagnostic): boolean {
  return code === 'BackupsOff';
}

function problemMatches(
  { schedules, referents, broken }: Diff,
  test: (one: Diagnostic) => boolean,
): readonly Match[] {
  const objects: readonly (ScheduleDiff | ReferentDiff)[] = [...schedules, ...referents];
  const loose = broken
    .filter(test)
    .map(
      ({ object }) => objects.find(({ key }) => object && keyId(key) === keyId(object)) ?? { key: object },
    );
  return [...new Set([...objects.filter((one) => one.broken.some(test)), ...loose])];
}

function unresolvedMatches({ unresolved }: Diff, test: (one: UnresolvedChange) => boolean): readonly Match[] {
  return unresolved.filter(test).map(({ object }) => ({ key: object }));
}

const MATCHES: Readonly<Record<Exclude<GuardName, 'peak'>, (diff: Diff) => readonly Match[]>> = {
  'fires-now': ({ schedules }) => schedules.filter(({ merge }) => merge.firesNow !== undefined),
  'extra-run': ({ schedules }) => schedules.filter(({ merge }) => merge.firesNow?.extra),
  'run-gap': ({ schedules }) => schedules.filter(({ merge }) => merge.gap?.mistake),
  cancels: ({ schedules }) => schedules.filter(({ merge }) => merge.cancels.length > 0),
  prunes: ({ schedules, referents }) => [
    ...schedules.filter(({ merge }) => merge.prunes.length > 0),
    ...referents.filter(({ prunes }) => prunes.length > 0),
  ],
  invalid: (diff) => {
    const manualOnly = diff.schedules.filter(({ isManualOnly }) => isManualOnly);
    return [...new Set([...problemMatches(diff, isError), ...manualOnly])];
  },
  'likely-mistake': (diff) => problemMatches(diff, isLikelyMistake),
  'never-fires': ({ schedules }) => schedules.filter(({ neverFires }) => neverFires),
  stops: (diff) => [...diff.schedules.filter(stopsFiring), ...problemMatches(diff, turnsBackupsOff)],
  unresolved: (diff) => unresolvedMatches(diff, ({ isOnlyListed }) => !isOnlyListed),
  'unresolved-schedule': (diff) => unresolvedMatches(diff, ({ touchesSchedule }) => touchesSchedule),
  'loses-data': ({ deletions = [] }) => deletions.filter(({ isDeclared }) => isDeclared),
  'deletes-data': ({ deletions = [] }) => deletions.filter(({ effect }) => effect === 'deletes-data'),
  'shortens-retention': ({ deletions = [] }) =>
    deletions.filter(({ effect }) => effect === 'shortens-retention'),
  'overwrites-data': ({ deletions = [] }) => deletions.filter(({ effect }) => effect === 'overwrites-data'),
  'left-behind': ({ coverage = [] }) => coverage.filter(({ change }) => change === 'left-behind'),
  unprotected: ({ coverage = [] }) => coverage.filter(isLoss).map(({ key }) => ({ key })),
};

/** The guards that match less in the preset than when they are named. */
const LENIENT: readonly GuardName[] = ['invalid', 'likely-mistake', 'loses-data', 'never-fires', 'stops'];

/** Leaves out retained volumes, the old names of renamed schedules, and the impossible dates of manual CronJobs. */
function withoutHarmless(diff: Diff): Diff {
  const schedules = diff.schedules
    .filter(({ renamedTo }) => renamedTo === undefined)
    .map(({ isManualOnly, ...one }) => (isManualOnly ? { ...one, neverFires: false } : one));
  const deletions = (diff.deletions ?? []).filter(({ effect }) => effect !== 'releases-volume');
  return { ...diff, schedules, deletions };
}

/** Turns the incidental problems into notes if only the preset asks for their guard. */
export function withIncidentalNotes(diff: Diff, chosen: readonly Guard[]): Diff {
  const becomesNote = (problem: Diagnostic): boolean => {
    const name = isError(problem) ? 'invalid' : 'likely-mistake';
    return chosen.some((guard) => guard.name === name && guard.sparesNew);
  };
  const notes = new Map(
    diff.incidental?.filter(becomesNote).map((one) => [one, { ...one, severity: 'note' } as const]),
  );
  const asShown = (one: Diagnostic): Diagnostic => notes.get(one) ?? one;
  const invalid = diff.totals.invalid - [...notes.keys()].filter(isError).length;
  return {
    ...diff,
    broken: diff.broken.map(asShown),
    incidental: (diff.incidental ?? []).map(asShown),
    totals: { ...diff.totals, invalid },
  };
}

function matchesOf(guard: Guard, diff: Diff): readonly Match[] {
  if (guard.name !== 'peak') return MATCHES[guard.name](guard.sparesNew ? withoutHarmless(diff) : diff);
  const [peak] = diff.peaks;
  return (peak?.after?.starts ?? 0) > Math.max(guard.above, peak?.before?.starts ?? 0) ? [{}] : [];
}

/** The deleted or overwritten data that a guard matches. */
export function matchingDeletions(guard: Guard, diff: Diff): readonly DeletedObject[] {
  const matches = new Set(matchesOf(guard, diff));
  return (diff.deletions ?? []).filter((one) => matches.has(one));
}

export function isAcknowledged(
  { key, acknowledged = [] }: Match,
  guard: GuardName,
  given: readonly Acknowledgement[],
): boolean {
  return (
    acknowledged.some((name) => coversGuard(name, guard)) ||
    given.some((one) => coversGuard(one.name, guard) && coversObject(one, key))
  );
}

/** Replaces the preset with its guards, and removes duplicates. */
export function expandGuards(chosen: readonly (Guard | GuardPreset)[]): readonly Guard[] {
  const guards = chosen.flatMap((one): readonly Guard[] =>
    one.name === 'recommended' ? RECOMMENDED_GUARDS.map((name) => ({ name })) : [one],
  );
  const named = new Set(chosen.map(({ name }) => name));
  return distinctBy(guards, (guard) => (guard.name === 'peak' ? guard.above : guard.name)).map((guard) =>
    LENIENT.includes(guard.name) && !named.has(guard.name) ? { ...guard, sparesNew: true } : guard,
  );
}

function keysOf(matches: readonly Match[]): readonly ObjectKey[] {
  return matches.flatMap(({ key }) => key ?? []).sort(compareKeys);
}

export function trippedGuards(
  guards: readonly Guard[],
  diff: Diff,
  acknowledgements: readonly Acknowledgement[],
): readonly Tripped[] {
  return guards.flatMap((guard) => {
    const open = matchesOf(guard, diff).filter((one) => !isAcknowledged(one, guard.name, acknowledgements));
    const trailers = trailersFor(
      guard.name,
      open.map(({ key }) => key),
    );
    return open.length === 0 ? [] : { guard, schedules: keysOf(open), findings: open.length, trailers };
  });
}

/** Lists the findings that commit trailers acknowledge, by guard and commit. */
export function acceptedFindings(
  guards: readonly Guard[],
  diff: Diff,
  trailers: readonly TrailerAcknowledgement[],
): readonly Accepted[] {
  const byCommit = [...Map.groupBy(trailers, ({ commit }) => commit)];
  return guards.flatMap((guard) =>
    byCommit.flatMap(([commit, given]) => {
      const found = matchesOf(guard, diff).filter(({ key }) => isAcknowledged({ key }, guard.name, given));
      return found.length === 0 ? [] : { guard, schedules: keysOf(found), commit };
    }),
  );
}
