/**
 * Says what is known of each slot in the range of `minutehand backfill`, and what the backfill does with it. The
 * outcome comes from the slot's runs if they still exist, or else from the run history, or else from the schedule's
 * status.
 */

import type { Entry } from '#core/decide/settle.ts';
import { type Backfill, createdSlots } from '#core/manual/backfill.ts';
import { keyOf } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ScheduleHistory, SlotOutcome, SlotRecord } from '#health/history/records.ts';

export interface BackfillSlot {
  readonly slot: Instant;
  /** The outcome before the backfill. */
  readonly outcome: SlotOutcome;
  readonly cause?: string | undefined;
  /** The runs that the slot already has. If it has failed, only the failed ones. */
  readonly runs: readonly ObjectKey[];
  /**
   * `create`: the backfill creates a run. `left`: a run is missing, but a limit such as the budget leaves it for
   * another backfill. `none`: the slot gets no run.
   */
  readonly action: 'create' | 'left' | 'none';
}

type Known = Pick<BackfillSlot, 'outcome' | 'cause' | 'runs'>;

function knownFromRuns(runs: readonly Run[]): Known {
  const keysOf = (some: readonly Run[]): readonly ObjectKey[] => some.map(({ object }) => keyOf(object));
  const failed = runs.filter(({ phase }) => phase === 'failed');
  if (failed.length > 0) return { outcome: 'failed', runs: keysOf(failed) };
  if (!runs.every(isFinished)) return { outcome: 'running', runs: keysOf(runs) };
  const hasSucceeded = runs.some(({ phase }) => phase === 'succeeded');
  return { outcome: hasSucceeded ? 'succeeded' : 'skipped', runs: keysOf(runs) };
}

/**
 * Whether the schedule's status shows that the slot has succeeded. The status has only the last slot (the anchor) and
 * the time of the last success. A last slot of 03:00 and a success at 03:05 suggest that this slot has succeeded. But
 * if a run that still exists ended at 03:05, such as a manual one, the success belongs to that run.
 */
function hasSucceededByStatus({ schedule, runs }: Entry, slot: Instant): boolean {
  const { anchor, anchorFrom, recordedSuccess = 0 } = schedule;
  // An anchor from elsewhere, such as the time of creation, is no slot that has run.
  if (anchorFrom !== 'status' || slot !== anchor || recordedSuccess < slot) return false;
  return !runs.some(({ phase, finishedAt }) => phase === 'succeeded' && finishedAt === recordedSuccess);
}

function recordOf(history: ScheduleHistory | undefined, slot: Instant): SlotRecord | undefined {
  // A kind that can be backfilled has one series of records. A record covers the slots from `slot` to `last`.
  const records = history?.series[0]?.records ?? [];
  return records.findLast((one) => !one.isManual && one.slot <= slot && slot <= one.last);
}

function knownFromRecords(entry: Entry, history: ScheduleHistory | undefined, slot: Instant): Known {
  const record = recordOf(history, slot);
  // The run is gone, so a record of it as running is out of date.
  if (record !== undefined && record.outcome !== 'running' && record.outcome !== 'unknown')
    return { outcome: record.outcome, cause: record.cause, runs: [] };
  return { outcome: hasSucceededByStatus(entry, slot) ? 'succeeded' : 'unknown', runs: [] };
}

/** The number of runs with which the slot has succeeded, according to the run history or the status. */
export function succeededRunsOf(entry: Entry, history: ScheduleHistory | undefined, slot: Instant): number {
  if (knownFromRecords(entry, history, slot).outcome !== 'succeeded') return 0;
  const { count = 1, width = 1 } = recordOf(history, slot) ?? {};
  // A record of several slots does not keep the number of their runs.
  return count > 1 ? Number.POSITIVE_INFINITY : width;
}

export function backfillSlots(
  backfill: Backfill,
  entry: Entry,
  history: ScheduleHistory | undefined,
): readonly BackfillSlot[] {
  const runsBySlot = Map.groupBy(backfill.existing, ({ slot }) => slot);
  const created = new Set(createdSlots(backfill));
  const left = new Set(backfill.leftSlots);
  return backfill.times.map((slot): BackfillSlot => {
    const runs = runsBySlot.get(slot);
    const known = runs === undefined ? knownFromRecords(entry, history, slot) : knownFromRuns(runs);
    if (created.has(slot)) return { slot, ...known, action: 'create' };
    return { slot, ...known, action: left.has(slot) ? 'left' : 'none' };
  });
}
