import type { ScheduleChanges } from '#core/change/change-set.ts';
import { timingOf } from '#core/decide/entry-timing.ts';
import { isIntendedWait } from '#core/decide/intended-wait.ts';
import { type AnyEntry, asDecidedEntry } from '#core/forecast/entries.ts';
import { effectiveVerdict, nextSlotOfVerdict, type Verdict } from '#core/model/verdict.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { isFinished } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import { forecastCatchUp } from './catch-up.ts';
import { type FiresNow, type FiresNowCause, firesNowOf } from './fires-now.ts';
import { editOf, isStandIn, type RunGap, runGapOf } from './run-gap.ts';

/** The effects of the change on the first tick after the merge. */
export interface MergeEffects {
  readonly firesNow?: FiresNow;
  readonly gap?: RunGap;
  /** A due slot that no longer runs. */
  readonly noLongerFires?: Instant;
  /** Unfinished runs that are replaced, or deleted with their schedule. */
  readonly cancels: readonly ObjectKey[];
  /** Finished runs that exceed a limit, or are deleted with their schedule. */
  readonly prunes: readonly ObjectKey[];
  /** The slot that becomes held or released. */
  readonly holds?: Instant;
  readonly releases?: Instant;
}

/** A schedule's decision in the base or the head of a diff. */
export interface DiffedSchedule {
  readonly changes: ScheduleChanges;
  readonly entry: AnyEntry | undefined;
}

function verdictOn({ changes }: DiffedSchedule): Verdict {
  return effectiveVerdict(changes.verdict);
}

function deletesOf(side: DiffedSchedule | undefined, isCancel: boolean): readonly ObjectKey[] {
  return (side?.changes.changes ?? [])
    .filter((change) => change.verb === 'delete' && (change.reason === 'Replaced') === isCancel)
    .map(({ key }) => key);
}

function without(keys: readonly ObjectKey[], others: readonly ObjectKey[]): readonly ObjectKey[] {
  const known = new Set(others.map(keyId));
  return keys.filter((key) => !known.has(keyId(key)));
}

/** Returns the runs that are garbage-collected with the schedule: only those that have an owner reference to it. */
function garbageCollectedRuns({ entry }: DiffedSchedule, isDone: boolean): readonly ObjectKey[] {
  if (entry?.decision === undefined || entry.kind.rules.ownedBy !== 'controller') return [];
  return entry.runs
    .filter((run) => isFinished(run) === isDone && run.phase !== 'unknown')
    .map(({ object }) => keyOf(object));
}

function causeOf(before: DiffedSchedule | undefined, after: DiffedSchedule): FiresNowCause {
  if (before === undefined) return 'added';
  if (before.entry?.schedule.suspended === true) return 'unsuspended';
  const old = timingOf(before.entry?.decision);
  const fresh = timingOf(after.entry?.decision);
  if (old?.calendar && heldSlot(before) === verdictOn(after).slot) return 'released';
  if (old?.zone.name !== fresh?.zone.name) return 'zone';
  if (old?.resolved !== fresh?.resolved) return 'expression';
  if (verdictOn(before).code === 'held') return 'released';
  return asDecidedEntry(before.entry)?.schedule.deadlineSeconds ===
    asDecidedEntry(after.entry)?.schedule.deadlineSeconds
    ? 'other'
    : 'deadline';
}

function createsOf({ changes }: DiffedSchedule): readonly ObjectKey[] {
  return changes.changes.flatMap((change) => (change.verb === 'create' ? [change.key] : []));
}

/** Whether the schedule works, and has no slot that is about to run or is waiting to. */
function isIdle({ code, next }: Verdict): boolean {
  return (
    code === 'suspended' || (next !== undefined && !['fired', 'held', 'blocked', 'deferred'].includes(code))
  );
}

function firesNow(
  before: DiffedSchedule | undefined,
  after: DiffedSchedule,
  now: Instant,
  replacesNext: boolean,
): FiresNow | undefined {
  const old = before?.entry;
  if (after.entry && !after.entry.decision && !old?.decision) return forecastCatchUp(old, after.entry, now);
  const { code, slot, lateSeconds = 0 } = verdictOn(after);
  if (code !== 'fired' || slot === undefined) return undefined;
  const isDue = before !== undefined && verdictOn(before).code === 'fired' && verdictOn(before).slot === slot;
  const runs = without(createsOf(after), isDue ? createsOf(before) : []);
  // If the slot also runs without the change, only additional runs count.
  if (isDue && runs.length === 0) return undefined;
  const { kind, schedule } = asDecidedEntry(after.entry) ?? {};
  const oldTiming = asDecidedEntry(old)?.schedule.timing;
  // The other controller had no timer for a calendar, so a hand-back starts the run at once.
  const isEdited =
    oldTiming !== undefined &&
    oldTiming.calendar === undefined &&
    (oldTiming.expression !== schedule?.timing.expression || oldTiming.zone !== schedule.timing.zone);
  return firesNowOf(
    { slot, lateSeconds, cause: causeOf(before, after), runs },
    {
      isAdditional: before !== undefined && isIdle(verdictOn(before)) && !replacesNext,
      timer: isEdited && after.changes.verdict.code === 'observed' ? kind?.rules.otherWriterTimer : undefined,
      oldNext: nextSlotOfVerdict(before?.changes.verdict),
      newNext: nextSlotOfVerdict(after.changes.verdict),
      deadlineSeconds: schedule?.deadlineSeconds,
      prevention: kind?.rules.catchUpPrevention,
    },
  );
}

function heldSlot(side: DiffedSchedule | undefined): Instant | undefined {
  if (side === undefined) return undefined;
  const { code, slot } = verdictOn(side);
  return code === 'held' ? slot : undefined;
}

function stoppedSlot(
  before: DiffedSchedule | undefined,
  after: DiffedSchedule | undefined,
): Instant | undefined {
  if (before === undefined || verdictOn(before).code !== 'fired') return undefined;
  const verdict = after && verdictOn(after);
  const isPostponed = verdict !== undefined && isIntendedWait(verdict);
  return verdict?.code === 'fired' || isPostponed ? undefined : verdictOn(before).slot;
}

export function mergeEffects(
  before: DiffedSchedule | undefined,
  after: DiffedSchedule | undefined,
  now: Instant,
): MergeEffects {
  const pruned = (side: DiffedSchedule | undefined): readonly ObjectKey[] => [
    ...deletesOf(side, false),
    ...(asDecidedEntry(side?.entry)?.schedule.backups?.forecastRetention?.([]).deletedExisting ?? []),
  ];
  const isGone = before !== undefined && after === undefined;
  const going = (isDone: boolean): readonly ObjectKey[] =>
    isGone ? garbageCollectedRuns(before, isDone) : [];
  const [heldBefore, heldAfter] = [heldSlot(before), heldSlot(after)];
  const [base, head] = [asDecidedEntry(before?.entry), asDecidedEntry(after?.entry)];
  const edit =
    base && head && after?.changes.verdict.code !== 'observed' ? editOf(base, head, now) : undefined;
  return omitUndefined({
    firesNow: after && firesNow(before, after, now, edit !== undefined && isStandIn(edit)),
    gap: edit && runGapOf(edit),
    noLongerFires: stoppedSlot(before, after),
    cancels: [...without(deletesOf(after, true), deletesOf(before, true)), ...going(false)],
    prunes: [...without(pruned(after), pruned(before)), ...going(true)],
    ...(heldAfter !== heldBefore && { holds: heldAfter, releases: heldBefore }),
  });
}
