/** Counts one schedule's slots in a week, from its run history. */

import { countBetween } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import type { SeriesHistory, SlotOutcome, SlotRecord } from '#health/history/records.ts';
import { HAD_NO_SUCCESS } from '#health/status/first-wait.ts';
import { WAS_SUSPENDED } from '#health/status/health.ts';
import { normalizedCause, splitLogs } from '#kubernetes/pods/pod-cause.ts';

const DAY = 86_400;
const MAX_CAUSES = 3;

/** From `from` up to, but not including, `to`. */
export interface Period {
  readonly from: Instant;
  readonly to: Instant;
}

/** The last seven whole UTC days. */
export function weekBefore(now: Instant): Period {
  const to = Math.floor(now / DAY) * DAY;
  return { from: instant(to - 7 * DAY), to: instant(to) };
}

/** `lost` is the missed slots, and those that a follower skipped because its first had not succeeded. */
export type WeekCounts = Record<SlotOutcome | 'lost' | 'manual' | 'manualFailed', number>;

export function noCounts(): WeekCounts {
  const slots = { succeeded: 0, failed: 0, running: 0, missed: 0, skipped: 0, unknown: 0 };
  return { ...slots, lost: 0, manual: 0, manualFailed: 0 };
}

export interface Tally {
  readonly counts: WeekCounts;
  /** The distinct causes, newest first. `skipped` leaves out the lost slots and those of a suspension. */
  readonly causes: Readonly<Record<'failed' | 'lost' | 'skipped', readonly string[]>>;
  /** Set if the week has earlier slots, which the history does not reach. */
  readonly recordedSince: Instant | undefined;
}

export interface TimedSeries extends SeriesHistory {
  /** Undefined if the schedule is invalid now. */
  readonly timing: Timing | undefined;
}

function slotsIn(timing: Timing, from: number, to: number, limit?: number): number {
  return countBetween(withoutLowerBound(timing), instant(from - 1), instant(to - 1), limit);
}

/** Slots without a run share a record across days. If an edit has moved them since, they count as evenly spaced. */
function countWithin({ slot, last, count }: SlotRecord, { from, to }: Period, timing?: Timing): number {
  if (last < from || slot >= to) return 0;
  if (slot >= from && last < to) return count;
  const start = Math.max(slot, from);
  const end = Math.min(last + 1, to);
  if (timing && slotsIn(timing, slot, last + 1) === count) return slotsIn(timing, start, end);
  const slotsBefore = (time: number): number => Math.ceil(((time - slot) * (count - 1)) / (last - slot));
  return Math.min(count, slotsBefore(end)) - slotsBefore(start);
}

function isLost({ outcome, cause }: SlotRecord): boolean {
  return outcome === 'missed' || (outcome === 'skipped' && cause?.includes(HAD_NO_SUCCESS) === true);
}

function isPlainSkip(record: SlotRecord): boolean {
  return record.outcome === 'skipped' && !isLost(record) && record.cause !== WAS_SUSPENDED;
}

function distinctCauses(records: readonly SlotRecord[]): readonly string[] {
  const newestFirst = records.toSorted((a, b) => b.last - a.last);
  // The pod that a logs command names is gone within days.
  const causes = newestFirst.flatMap(({ cause }) => (cause ? splitLogs(cause).text : []));
  const groups = Map.groupBy(causes, normalizedCause);
  return [...groups.values()].flatMap(([newest]) => newest ?? []).slice(0, MAX_CAUSES);
}

function countRecords(records: readonly SlotRecord[]): WeekCounts {
  const counts = noCounts();
  for (const record of records) {
    const { outcome, count, isManual } = record;
    counts[isManual ? 'manual' : outcome] += count;
    if (isManual && outcome === 'failed') counts.manualFailed += count;
    if (isLost(record)) counts.lost += count;
  }
  return counts;
}

function startsLate({ since, timing }: TimedSeries, { from, to }: Period): boolean {
  if (since <= from) return false;
  return timing === undefined || slotsIn(timing, from, Math.min(since, to), 1) > 0;
}

/** @param createdAt a schedule has no slots from before its creation */
export function tallyWeek(
  allSeries: readonly TimedSeries[],
  week: Period,
  createdAt: Instant | undefined,
): Tally {
  const records = allSeries
    .flatMap(({ records, timing }) =>
      records.map((one) => ({ ...one, count: countWithin(one, week, timing) })),
    )
    .filter(({ count }) => count > 0);
  const scheduled = records.filter(({ isManual }) => !isManual);
  const lifetime = { ...week, from: later(week.from, createdAt && instant(createdAt + 1)) };
  const late = allSeries.filter((series) => lifetime.from < week.to && startsLate(series, lifetime));
  return {
    counts: countRecords(records),
    causes: {
      failed: distinctCauses(scheduled.filter(({ outcome }) => outcome === 'failed')),
      lost: distinctCauses(scheduled.filter(isLost)),
      skipped: distinctCauses(scheduled.filter(isPlainSkip)),
    },
    recordedSince: late.length === 0 ? undefined : instant(Math.max(...late.map(({ since }) => since))),
  };
}
