/**
 * Sums up one schedule's run history for the weekly summary: the number of slots with each outcome, their causes, and
 * the incidents. `scheduleWeek` calls `tallyWeek` once for each schedule.
 *
 * The history consists of series, and a series of records. Most schedules have one series, but K8up's Schedule has one
 * for its backups, one for its checks, and so on. A record stands for one slot or manual run, or for several in a row
 * with the same outcome.
 */

import type { Period } from '#core/model/period.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import type { SeriesHistory, SlotOutcome, SlotRecord } from '#health/history/records.ts';
import { reasonOf } from '#health/history/stored-causes.ts';
import { type Cause, withoutLogs } from '#kubernetes/pods/cause.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import { causeKey } from '#kubernetes/pods/same-cause.ts';
import { findIncidents, type Incident, isLost, isStuckSuccess } from './incidents.ts';
import { partWithin, slotsIn } from './period.ts';
import { withRoutineStops } from './routine-stops.ts';

/** The most causes of each sort that are kept, because the summary must fit into a chat message. */
const MAX_CAUSES = 3;

/**
 * Each scheduled slot counts under its outcome, such as `succeeded` or `missed`. Two numbers count some of them again:
 * - `lost`: the missed slots, and those that were skipped behind a predecessor without a success, or behind a stuck
 *   member of their concurrency group.
 * - `stuck`: the successful runs that ended long after their next slot.
 *
 * Manual runs have no slot. `manual` counts all of them, and `manualFailed` those that failed.
 */
export type WeekCounts = Record<SlotOutcome | 'lost' | 'stuck' | 'manual' | 'manualFailed', number>;

export function noCounts(): WeekCounts {
  const slots = { succeeded: 0, failed: 0, running: 0, missed: 0, skipped: 0, unknown: 0 };
  return { ...slots, lost: 0, stuck: 0, manual: 0, manualFailed: 0 };
}

export interface Tally {
  readonly counts: WeekCounts;
  /** The distinct causes of the failed, the lost and the skipped slots (see `isSkipWorthListing`), newest first. */
  readonly causes: Readonly<Record<'failed' | 'lost' | 'skipped', readonly Cause[]>>;
  /** An incident is all failed, lost and stuck slots between two normal successes. */
  readonly incidents: readonly Incident[];
  /** The time at which the history begins. Set only if the week has slots before it, which the counts then lack. */
  readonly recordedSince: Instant | undefined;
}

/** The history of one series of runs, with the timing that gives its slots. */
export interface TimedSeries extends SeriesHistory {
  /** Undefined if the schedule is invalid now. */
  readonly timing: Timing | undefined;
}

/**
 * Whether the summary lists this cause under the skips. Lost slots, suspensions and routine stops have their own lines.
 */
function isSkipWorthListing(record: SlotRecord): boolean {
  if (record.outcome !== 'skipped' || isLost(record)) return false;
  const reason = reasonOf(record);
  return reason !== 'suspended' && reason !== 'routineStop';
}

/** Returns the causes, newest first. Of several that differ only in details such as pod names, it keeps the newest. */
function distinctCauses(records: readonly SlotRecord[]): readonly Cause[] {
  const newestFirst = records.toSorted((a, b) => b.last - a.last);
  // A cause can end with a `kubectl logs` command. It is dropped, because its pod is gone within days.
  const causes = newestFirst
    .map(({ cause }) => withoutLogs(parseCause(cause)))
    .filter((one) => one !== undefined);
  const sameCauses = Map.groupBy(causes, (cause) => causeKey(cause));
  const newestOfEach = [...sameCauses.values()].flatMap((same) => same.slice(0, 1));
  return newestOfEach.slice(0, MAX_CAUSES);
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
  if (timing === undefined) return true;
  const unrecordedUntil = Math.min(since, to);
  const countLimit = 1;
  return slotsIn(timing, from, unrecordedUntil, countLimit) > 0;
}

/**
 * Returns the time from which every series is recorded, or undefined if no slot of the week is lacking. Suppose that
 * the week begins on Monday, and the history of a daily job on Thursday. If the job was created on Thursday, nothing
 * is lacking. If it is a month old, the result is Thursday.
 */
function lateHistoryStart(
  allSeries: readonly TimedSeries[],
  week: Period,
  createdAt: Instant | undefined,
): Instant | undefined {
  // A schedule's first slot is after the second of its creation.
  const afterCreation = createdAt && instant(createdAt + 1);
  const from = later(week.from, afterCreation);
  const isCreatedAfterWeek = from >= week.to;
  if (isCreatedAfterWeek) return undefined;
  const lateSeries = allSeries.filter((series) => lacksEarlySlots(series, { from, to: week.to }));
  if (lateSeries.length === 0) return undefined;
  return instant(Math.max(...lateSeries.map(({ since }) => since)));
}

/** Cuts the records to the week, and turns the slots that a routine stop has cost into skipped ones. */
function recordsInWeek(
  { records, timing }: TimedSeries,
  week: Period,
  stops: readonly Period[],
): SlotRecord[] {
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
  const recordsBySeries = allSeries.map((series) => recordsInWeek(series, week, stops));
  const records = recordsBySeries.flat();
  const scheduled = records.filter(isScheduled);
  return {
    counts: countRecords(records),
    causes: {
      failed: distinctCauses(scheduled.filter(({ outcome }) => outcome === 'failed')),
      lost: distinctCauses(scheduled.filter(isLost)),
      skipped: distinctCauses(scheduled.filter(isSkipWorthListing)),
    },
    incidents: recordsBySeries.flatMap((ofSeries) => findIncidents(ofSeries.filter(isScheduled))),
    recordedSince: lateHistoryStart(allSeries, week, createdAt),
  };
}
