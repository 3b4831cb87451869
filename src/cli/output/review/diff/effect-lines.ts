import { labelled } from '#core/mask/mask.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { isPostponed } from '#core/model/undeployed.ts';
import { effectiveVerdict, type Verdict } from '#core/model/verdict.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { usesHash } from '#core/slot/calendar/hashed-fields.ts';
import { grouped, listed, plural } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { shortMomentText, utcText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { DayCount, MovedFiring } from '#review/diff/compare/firings/firing-changes.ts';
import type { Firing } from '#review/diff/compare/firings/firings.ts';
import type { FiresNow, FiresNowCause } from '#review/diff/compare/on-merge/fires-now.ts';
import type { RunGap } from '#review/diff/compare/on-merge/run-gap.ts';
import type { Diff, GuardName, LaterChange, ReferentDiff, ScheduleDiff } from '#review/diff/diff.ts';
import { gapSentence } from '#review/diff/documents/firing-sentence.ts';
import { nextBeyond } from '#review/diff/documents/next-beyond.ts';
import { worksInAnnotation } from '#review/diff/guards/acknowledgement.ts';
import { stopsFiring } from '#review/diff/guards/guard.ts';
import { isLikelyMistake } from '#review/diff/guards/likely-mistakes.ts';

/** One effect of a change. The text is escaped for a terminal but not for Markdown. */
export interface EffectLine {
  readonly label: string;
  readonly text: string;
  /** Runs to append to the text. Each renderer formats their names. */
  readonly runs?: readonly ObjectKey[];
  /** The guard that this line would trip. */
  readonly guard?: GuardName;
}

const MAX_NAMED = 5;
const MAX_SLOTS = 3;

const CAUSES: Readonly<Record<FiresNowCause, string>> = {
  added: 'the schedule is new',
  unsuspended: 'it is no longer suspended',
  deadline: 'its deadline changed',
  released: 'it is no longer held',
  zone: 'its time zone changed',
  expression: 'its expression changed',
  other: 'a referenced object changed',
};

function plainName({ kind, name }: ObjectKey): string {
  return `${escapeText(kind)} ${escapeText(name)}`;
}

/** Joins a line's text and run names. */
export function sentenceOf(
  { text, runs = [] }: EffectLine,
  wordsOf = (words: string): string => words,
  nameOf: (run: ObjectKey) => string = plainName,
): string {
  return runs.length === 0 ? wordsOf(text) : `${wordsOf(text)} ${listed(runs.map(nameOf), MAX_NAMED)}`;
}

function firingText({ slot, until }: Firing): string {
  if (until === undefined) return utcText(slot);
  return `between ${utcText(slot)} and ${utcText(until)}`;
}

function some(firings: readonly Firing[]): string {
  const texts = firings.slice(0, MAX_SLOTS).map(firingText);
  const rest = firings.length - texts.length;
  return `${texts.join(', ')}${rest > 0 ? `, and ${grouped(rest)} more` : ''}`;
}

function pruneLine(prunes: readonly ObjectKey[]): EffectLine {
  return { label: 'prunes', text: `${plural(prunes.length, 'run')}:`, runs: prunes, guard: 'prunes' };
}

function slotOutcome(verdict: Verdict | undefined): Partial<Verdict> {
  return verdict === undefined ? {} : effectiveVerdict(verdict);
}

/** Formats why a slot is held, with the reason code that the schedule's kind uses. */
function holdReason(after: Verdict | undefined): string {
  const { reason } = slotOutcome(after);
  return reason === undefined ? '' : ` (${escapeText(reason)})`;
}

function dueRunLines({
  slot,
  lateSeconds,
  cause,
  runs,
  startsBy,
  lapsesAt,
  prevention,
}: FiresNow): EffectLine[] {
  const due = `slot ${utcText(slot)}`;
  if (lapsesAt !== undefined) {
    const text = `${due} is due, but runs only if a write or a resync wakes the controller before ${utcText(lapsesAt)}`;
    return [{ label: 'may run', text }];
  }
  const why = `${CAUSES[cause]}${runs.length === 0 ? '' : '; creates'}`;
  const late = lateSeconds === 0 ? 'due now' : `${spanText(lateSeconds)} late`;
  const line: EffectLine =
    startsBy === undefined
      ? { label: 'fires now', text: `${due}, ${late}: ${why}`, runs, guard: 'fires-now' }
      : {
          label: 'extra run',
          text: `${due} starts by ${utcText(startsBy)}, when the controller next wakes: ${why}`,
          runs,
          guard: 'extra-run',
        };
  return prevention === undefined
    ? [line]
    : [line, { label: '', text: `to avoid this run, set ${escapeText(prevention)}` }];
}

function gapLines(gap: RunGap): EffectLine[] {
  const line = { label: 'gap', text: gapSentence(gap) };
  if (gap.mistake === undefined) return [line];
  return [
    { ...line, guard: 'run-gap' },
    { label: '', text: escapeText(gap.mistake.fix) },
  ];
}

function mergeLines({ merge, after }: ScheduleDiff): readonly EffectLine[] {
  const { firesNow, gap, noLongerFires, cancels, prunes, holds, releases } = merge;
  const lines = firesNow === undefined ? [] : dueRunLines(firesNow);
  if (gap !== undefined) lines.push(...gapLines(gap));
  if (noLongerFires !== undefined)
    lines.push({ label: 'not now', text: `slot ${utcText(noLongerFires)} is due but will no longer run` });
  if (cancels.length > 0)
    lines.push({
      label: 'cancels',
      text: `${plural(cancels.length, 'unfinished run')}:`,
      runs: cancels,
      guard: 'cancels',
    });
  if (prunes.length > 0) lines.push(pruneLine(prunes));
  if (holds !== undefined)
    lines.push({ label: 'held', text: `slot ${utcText(holds)} is held from now on${holdReason(after)}` });
  if (releases !== undefined)
    lines.push({ label: 'released', text: `slot ${utcText(releases)} is no longer held` });
  return lines;
}

/** Groups moved firings by their distance in seconds, largest group first. */
export function groupByTimeShift(
  moved: readonly MovedFiring[],
): readonly (readonly [number, readonly MovedFiring[]])[] {
  return [...Map.groupBy(moved, ({ from, to }) => to.slot - from.slot)].sort(
    ([distance, group], [otherDistance, otherGroup]) =>
      otherGroup.length - group.length || distance - otherDistance,
  );
}

export function timeShiftText(distance: number): string {
  return distance === 0 ? 'its range changes' : `${spanText(distance)} ${distance > 0 ? 'later' : 'earlier'}`;
}

function movedLines(moved: readonly MovedFiring[]): readonly EffectLine[] {
  const groups = groupByTimeShift(moved);
  const rest = groups.slice(MAX_SLOTS).reduce((sum, [, group]) => sum + group.length, 0);
  const shownItems = groups.slice(0, MAX_SLOTS).map(([distance, group]): EffectLine => {
    const [first] = group;
    const example =
      first === undefined
        ? ''
        : `: ${firingText(first.from)} → ${firingText(first.to)}${group.length > 1 ? ', …' : ''}`;
    return { label: 'moved', text: `${plural(group.length, 'firing')} ${timeShiftText(distance)}${example}` };
  });
  return rest === 0
    ? shownItems
    : [...shownItems, { label: 'moved', text: `${plural(rest, 'more firing')} by other amounts` }];
}

/** Returns `0 → 1 on each of 7 days` if all days agree, or else lists the first few. */
export function firingsPerDayText(days: readonly DayCount[]): string {
  const [first] = days;
  if (first === undefined) return '';
  const isAlike = days.every(({ before, after }) => before === first.before && after === first.after);
  if (isAlike && days.length > 1)
    return `${grouped(first.before)} → ${grouped(first.after)} on each of ${plural(days.length, 'day')}`;
  const shown = days.slice(0, MAX_NAMED).map(({ day, before, after }) => `${day} ${before} → ${after}`);
  return `${shown.join(', ')}${days.length > shown.length ? ', …' : ''}`;
}

/** Shows the next slot if it is beyond the window, where the change would otherwise be invisible. */
function nextLines(one: ScheduleDiff): readonly EffectLine[] {
  const { before, after } = nextBeyond(one) ?? {};
  const old = before === undefined ? '' : utcText(before);
  const guard = stopsFiring(one) ? { guard: 'stops' as const } : {};
  if (after === undefined) return old === '' ? [] : [{ label: 'next', text: `${old} → none`, ...guard }];
  return [{ label: 'next', text: `${old === '' ? '' : `${old} → `}${utcText(after)}, beyond the window` }];
}

function firingLines(one: ScheduleDiff): readonly EffectLine[] {
  const { firings } = one;
  const stops = stopsFiring(one);
  const { before, after, added, removed, moved } = firings;
  if (added.length + removed.length + moved.length === 0) return [];
  return [
    {
      label: 'firings',
      ...(stops ? { guard: 'stops' as const } : {}),
      text: `${grouped(before)} → ${grouped(after)} in the window${firingsPerDayText(firings.days) === '' ? '' : `; ${firingsPerDayText(firings.days)}`}`,
    },
    ...(added.length === 0
      ? []
      : [{ label: 'added', text: `${plural(added.length, 'firing')}: ${some(added)}` }]),
    ...(removed.length === 0
      ? []
      : [{ label: 'removed', text: `${plural(removed.length, 'firing')}: ${some(removed)}` }]),
    ...movedLines(moved),
    ...([...added, ...moved.map(({ to }) => to)].some(({ until }) => until !== undefined)
      ? [{ label: '', text: 'H and jitter are determined once the object has a uid' }]
      : []),
  ];
}

/** Whether the later slots only move, as the window or the next slot already shows. */
function isShownMove(one: ScheduleDiff, { slot, oppositeSlot, before, after }: LaterChange): boolean {
  if (before !== after) return false;
  const { added, removed, moved } = one.firings;
  if (moved.length > 0 || (added.length > 0 && removed.length > 0)) return true;
  const next = nextBeyond(one)?.after;
  return next !== undefined && (next === slot || next === oppositeSlot);
}

function laterLines(one: ScheduleDiff): readonly EffectLine[] {
  if (one.later === undefined || isShownMove(one, one.later)) return [];
  const { slot, oppositeSlot, zone, change, before, after } = one.later;
  // A holiday is a local date, which may differ from the date in UTC.
  const first = `slot ${shortMomentText(slot, zone)} is ${change}`;
  const opposite = change === 'added' ? 'removed' : 'added';
  const second =
    oppositeSlot === undefined ? '' : `, and slot ${shortMomentText(oppositeSlot, zone)} is ${opposite}`;
  const counts = `${grouped(before)} → ${plural(after, 'firing')} in the year from ${second ? 'the first' : 'then'}`;
  const guard = stopsFiring(one) ? { guard: 'stops' as const } : {};
  return [{ label: 'later', text: `${first}${second}; ${counts}`, ...guard }];
}

function handoverLines({ handover }: ScheduleDiff): readonly EffectLine[] {
  if (handover === undefined) return [];
  if (handover.direction === 'back')
    return [{ label: 'handover', text: 'handed back to its own controller' }];
  const doubt = handover.lacksInstallation ? ', but no installation was found in this repository' : '';
  return [{ label: 'handover', text: `handed over: only Minutehand starts its runs${doubt}` }];
}

function groupLines({ concurrencyGroup }: ScheduleDiff): readonly EffectLine[] {
  if (concurrencyGroup === undefined) return [];
  const { before, after, members } = concurrencyGroup;
  const left = before === undefined ? [] : [`leaves the group ${maskedText(before)}`];
  const joined = after === undefined ? [] : [`joins the group ${maskedText(after)}`];
  const others =
    members.length === 0 ? 'no other member was found' : `with ${listed(members.map(plainName), MAX_NAMED)}`;
  return [{ label: 'turns', text: `${listed([...left, ...joined])} (${others})` }];
}

function predecessorLines({ predecessor }: ScheduleDiff): readonly EffectLine[] {
  if (predecessor === undefined) return [];
  const { before, after } = predecessor;
  const ended = before === undefined ? [] : [`no longer waits for ${before.kind} ${before.name}`];
  const begun = after === undefined ? [] : [`waits for a success of ${after.kind} ${after.name}`];
  return [{ label: 'after', text: listed([...ended, ...begun]) }];
}

/** Says why a follower that was not edited gains or loses firings. */
function followerLines({ change, follower, broken }: ScheduleDiff): readonly EffectLine[] {
  if (change !== 'affected' || follower?.predecessor === undefined || broken.length > 0) return [];
  return [{ label: 'after', text: `follows ${escapeText(follower.predecessor)}` }];
}

/** Reports a change in the number of runs per firing. */
function startLines({ runsBefore, runsAfter, firings }: ScheduleDiff): readonly EffectLine[] {
  if (runsBefore === runsAfter || firings.before === 0 || firings.after === 0) return [];
  const after = runsAfter === 0 ? 'none: there is nothing to start' : grouped(runsAfter);
  const guard = runsAfter === 0 ? { guard: 'stops' as const } : {};
  return [{ label: 'starts', ...guard, text: `runs per firing: ${grouped(runsBefore)} → ${after}` }];
}

function clockLines({ clockChanges }: ScheduleDiff): readonly EffectLine[] {
  return clockChanges.map(({ at, before, after }) => ({
    label: 'clocks',
    text: `${utcText(at)}: ${escapeText(after ?? 'no slot is skipped or doubled any more')}${
      before === undefined ? '' : ` (before: ${escapeText(before)})`
    }`,
  }));
}

function problemText({ code, what, fix }: Diagnostic): string {
  const way = fix === undefined ? '' : `; ${maskedText(fix)}`;
  return `${code === 'Unresolved' ? '' : `${code}: `}${maskedText(what)}${way}`;
}

/** For a problem that is not listed under its object. */
export function looseProblemText(problem: Diagnostic): string {
  const { object, what } = problem;
  return problemText(
    object === undefined || what.includes(keyText(object))
      ? problem
      : { ...problem, what: labelled(keyText(object), what) },
  );
}

/** Returns the problems that belong to no listed object, without the warnings that repeat another problem. */
export function looseProblems({ schedules, referents, broken }: Diff): readonly Diagnostic[] {
  const specific = [...schedules, ...referents]
    .flatMap((one) => one.broken)
    .concat(broken)
    .filter(({ code }) => code !== 'Unresolved');
  // Overlays that share a file have the same problems.
  return distinctBy(broken, (one) => JSON.stringify(one)).filter(
    ({ code, what }) => code !== 'Unresolved' || !specific.some((one) => what.includes(one.what)),
  );
}

function problemLine(problem: Diagnostic): EffectLine {
  const { severity } = problem;
  return {
    label: severity === 'error' ? 'broken' : 'warning',
    text: problemText(problem),
    ...(severity === 'error' && { guard: 'invalid' }),
    ...(isLikelyMistake(problem) && { guard: 'likely-mistake' }),
  };
}

/** Describes a newly added slot whose deadline has already passed. */
function expiredText(after: Verdict | undefined): string {
  const { code, slot } = slotOutcome(after);
  return code === 'expired' && slot !== undefined
    ? `: its slot ${utcText(slot)} has passed, beyond the deadline`
    : '';
}

function verdictLines({ before, after, change, merge, unknown }: ScheduleDiff): readonly EffectLine[] {
  const [old, fresh] = [slotOutcome(before).code, slotOutcome(after).code];
  if (unknown !== undefined) return [];
  const isReported =
    merge.firesNow !== undefined || merge.holds !== undefined || merge.releases !== undefined;
  if (after?.reason === 'NotSelected') return [{ label: 'now', text: `not run: ${after.detail}` }];
  if (change === 'added' && fresh === 'suspended') return [{ label: 'now', text: fresh }];
  if (isReported || change === 'added' || fresh === undefined || old === fresh) return [];
  return [{ label: 'now', text: `${old ?? 'unknown'} → ${fresh}${expiredText(after)}` }];
}

const UNKNOWN: Readonly<Record<NonNullable<ScheduleDiff['unknown']>, string>> = {
  unreadable: 'one side cannot be read, so the effect on its firings and runs is unknown',
  unselected: '-l or -n excludes it on one side, so its firings and runs were not compared',
};

function unknownLines({ unknown }: ScheduleDiff): readonly EffectLine[] {
  return unknown === undefined ? [] : [{ label: 'unknown', text: UNKNOWN[unknown] }];
}

function neverLines({ neverFires, isManualOnly }: ScheduleDiff): readonly EffectLine[] {
  if (isManualOnly) return [{ label: 'manual', text: 'it never fires, and can only be started by hand' }];
  return neverFires ? [{ label: 'never', text: 'it has no future slots', guard: 'never-fires' }] : [];
}

function renameLines({ renamedFrom, timetables }: ScheduleDiff): readonly EffectLine[] {
  if (renamedFrom === undefined) return [];
  const isHashed = timetables.after?.triggers.some(({ expression }) => usesHash(expression));
  const effect = isHashed ? 'so H chooses new times' : 'with the same firings';
  return [{ label: 'renamed', text: `from ${objectText(renamedFrom)}, ${effect}` }];
}

function ackedLines({ acknowledged }: ScheduleDiff): readonly EffectLine[] {
  const guards = acknowledged.filter(worksInAnnotation);
  return guards.length === 0 ? [] : [{ label: 'acked', text: guards.join(', ') }];
}

/** Lists the effects on a schedule, most dangerous first. Field changes are listed separately. */
export function effectLines(one: ScheduleDiff): readonly EffectLine[] {
  return [
    ...renameLines(one),
    ...unknownLines(one),
    ...(one.undeployed === undefined
      ? []
      : [{ label: 'on merge', text: maskedText(one.undeployed.message) }]),
    ...(one.condition === undefined
      ? []
      : [{ label: 'on merge', text: maskedText(`the change is applied only if ${one.condition}`) }]),
    ...mergeLines(one),
    ...neverLines(one),
    ...one.broken.map(problemLine),
    ...(one.change === 'removed' ? [] : one.fixed).map(({ what }) => ({
      label: 'fixed',
      text: maskedText(what),
    })),
    ...handoverLines(one),
    ...(isPostponed(one.undeployed) ? [] : verdictLines(one)),
    ...startLines(one),
    ...nextLines(one),
    ...firingLines(one),
    ...laterLines(one),
    ...groupLines(one),
    ...predecessorLines(one),
    ...followerLines(one),
    ...clockLines(one),
    ...ackedLines(one),
  ];
}

export function referentEffectLines({ broken, fixed, prunes }: ReferentDiff): readonly EffectLine[] {
  return [
    ...(prunes.length === 0 ? [] : [pruneLine(prunes)]),
    ...broken.map(problemLine),
    ...fixed.map(({ what }) => ({ label: 'fixed', text: maskedText(what) })),
  ];
}
