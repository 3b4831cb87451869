/** The history of a deleted schedule stays for as long as a weekly summary can cover one of its runs. */

import type { Period } from '#core/model/period.ts';
import type { Instant } from '#core/time/instant.ts';
import { DAY, WEEK } from '#core/time/units.ts';
import { isOfRun, type ScheduleHistory, type SlotRecord } from './records.ts';

/** Takes the place of the resource version. */
const GONE = 'gone';
/** A summary covers the seven whole days before the present one. */
const KEPT_SECONDS = WEEK + DAY;

export function isGone({ version }: ScheduleHistory): boolean {
  return version === GONE;
}

/** Whether a scheduled run is recorded in the period. */
export function hasRunIn(
  { series }: ScheduleHistory,
  { from, to }: Readonly<Record<keyof Period, number>>,
): boolean {
  const isInPeriod = (one: SlotRecord): boolean => one.last >= from && one.slot < to;
  return series.some(({ records }) =>
    records.some((one) => isOfRun(one) && !one.isManual && isInPeriod(one)),
  );
}

/** One run of each UTC day, without its cause and log, so that short-lived schedules leave the space to the others. */
function onePerDay(records: readonly SlotRecord[], from: number): readonly SlotRecord[] {
  const runs = records.filter((one) => isOfRun(one) && !one.isManual && one.last >= from);
  const byDay = new Map(runs.map((one) => [Math.floor(one.last / DAY), one]));
  return [...byDay.values()].map(({ outcome, last }) => ({
    outcome,
    slot: last,
    last,
    startedAt: last,
    count: 1,
  }));
}

/** What is left of a deleted schedule's history, if anything. It is the same object if nothing changes. */
export function goneHistory(history: ScheduleHistory, now: Instant): ScheduleHistory | undefined {
  const from = now - KEPT_SECONDS;
  if (!hasRunIn(history, { from, to: Infinity })) return undefined;
  if (isGone(history)) return history;
  const series = history.series.map((one) => ({ ...one, records: onePerDay(one.records, from) }));
  return { uid: history.uid, version: GONE, unknownSince: undefined, series };
}
