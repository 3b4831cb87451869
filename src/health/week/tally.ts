/** Counts one schedule's slots in a week, from its run history. */

import type { Period } from '#core/model/period.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import type { SeriesHistory, SlotOutcome, SlotRecord } from '#health/history/records.ts';
import { reasonOf } from '#health/history/stored-causes.ts';
import { normalizedCause, splitLogs } from '#kubernetes/pods/pod-cause.ts';
import { findIncidents, type Incident, isLost, isStuckSuccess } from './incidents.ts';
import { partWithin, slotsIn } from './period.ts';
import { withRoutineStops } from './routine-stops.ts';

const MAX_CAUSES = 3;

/**
 * The number of scheduled slots with each outcome. `lost` (see `isLost`) is a part of `missed` and `skipped`, and
 * `stuck` is the part of `succeeded` that ended far too late. Manual runs count only in `manual` and `manualFailed`.
 */
export type WeekCounts = Record<SlotOutcome | 'lost' | 'stuck' | 'manual' | 'manualFailed', number>;

export function noCounts(): WeekCounts {
  const slots = { succeeded: 0, failed: 0, running: 0, missed: 0, skipped: 0, unknown: 0 };
  return { ...slots, lost: 0, stuck: 0, manual: 0, manualFailed: 0 };
}

export interface Tally {
  readonly counts: WeekCounts;
  /** The distinct causes, newest first. `skipped` leaves out the lost slots, and those of a suspension or a routine stop. */
  readonly causes: Readonly<Record<'failed' | 'lost' | 'skipped', readonly string[]>>;
  readonly incidents: readonly Incident[];
  /** Set if the week has earlier slots, which the history does not reach. */
  readonly recordedSince: Instant | undefined;
}

/** The history of one series of runs, with the timing that gives its slots. */
export interface TimedSeries extends SeriesHistory {
  /** Undefined if the schedule is invalid now. */
  readonly timing: Timing | undefined;
}

function isPlainSkip(record: SlotRecord): boolean {
  if (record.outcome !== 'skipped' || isLost(record)) return false;
  const reason = reasonOf(record);
  return reason !== 'suspended' && reason !== 'routineStop';
}

function distinctCauses(records: readonly SlotRecord[]): readonly string[] {
  const newestFirst = records.toSorted((a, b) => b.last - a.last);
  // A cause can end with a `kubectl logs` command. It is dropped, because its pod is gone within days.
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
    if (isStuckSuccess(record)) counts.stuck += count;
  }
  return counts;
}

/** Whether the period has slots from before the history began. Without a timing, it is assumed to have some. */
function lacksEarlySlots({ since, timing }: TimedSeries, { from, to }: Period): boolean {
  if (since <= from) return false;
  return timing === undefined || slotsIn(timing, from, Math.min(since, to), 1) > 0;
}

function recordsIn({ records, timing }: TimedSeries, week: Period, stops: readonly Period[]): SlotRecord[] {
  const ofWeek = records.flatMap((record) => partWithin(record, week, timing));
  return ofWeek.flatMap((record) => withRoutineStops(record, stops, timing));
}

function isScheduled({ isManual }: SlotRecord): boolean {
  return !isManual;
}

/**
 * @param createdAt a schedule has no slots from before its creation
 * @param stops the routine stops of the cluster
 */
export function tallyWeek(
  allSeries: readonly TimedSeries[],
  week: Period,
  createdAt: Instant | undefined,
  stops: readonly Period[] = [],
): Tally {
  const bySeries = allSeries.map((series) => recordsIn(series, week, stops));
  const records = bySeries.flat();
  const scheduled = records.filter(isScheduled);
  const sinceCreation = { ...week, from: later(week.from, createdAt && instant(createdAt + 1)) };
  const existedInWeek = sinceCreation.from < week.to;
  const lateSeries = existedInWeek
    ? allSeries.filter((series) => lacksEarlySlots(series, sinceCreation))
    : [];
  const lateStarts = lateSeries.map(({ since }) => since);
  return {
    counts: countRecords(records),
    causes: {
      failed: distinctCauses(scheduled.filter(({ outcome }) => outcome === 'failed')),
      lost: distinctCauses(scheduled.filter(isLost)),
      skipped: distinctCauses(scheduled.filter(isPlainSkip)),
    },
    incidents: bySeries.flatMap((ofSeries) => findIncidents(ofSeries.filter(isScheduled))),
    recordedSince: lateStarts.length === 0 ? undefined : instant(Math.max(...lateStarts)),
  };
}
