import { type Instant, instant, later } from '#core/time/instant.ts';
import { RECENT_RECORDS, type ScheduleHistory, type SlotRecord } from './records.ts';

export type HistorySummary = NonNullable<ReturnType<typeof summarize>>;

const SHOWN_SLOTS = 10;

/** The records of the last ten slots or manual runs, oldest first. One of several slots is repeated. */
function lastSlots(records: readonly SlotRecord[]): readonly SlotRecord[] {
  const last = records.slice(-SHOWN_SLOTS);
  if (last.every(({ count }) => count === 1)) return last;
  return last
    .flatMap((one) => Array<SlotRecord>(Math.min(one.count, SHOWN_SLOTS)).fill(one))
    .slice(-SHOWN_SLOTS);
}

/** Describes the schedule's main series. Manual runs do not count as slots. */
export function summarize(history: ScheduleHistory | undefined) {
  if (history?.series[0] === undefined) return undefined;
  const { records, since } = history.series[0];
  const counts = { succeeded: 0, failed: 0, running: 0, missed: 0, skipped: 0, unknown: 0 };
  const durations: number[] = [];
  for (const { outcome, slot, count, isManual, seconds } of records) {
    if (!isManual && slot >= since) counts[outcome] += count;
    if (outcome === 'succeeded' && seconds !== undefined) durations.push(seconds);
  }
  const sorted = durations.slice(-RECENT_RECORDS).sort((a, b) => a - b);
  const expected = counts.succeeded + counts.failed + counts.missed;
  return {
    /** The counts cover the slots from this time on. */
    since: records.find(({ slot }) => slot >= since)?.slot ?? since,
    counts,
    successRate: expected === 0 ? undefined : counts.succeeded / expected,
    /** The median duration of the recent successes. */
    usualSeconds: sorted[Math.floor(sorted.length / 2)],
    // Before `since`, the slots whose runs were deleted have no record, and those are often the failed ones.
    slots: lastSlots(records.filter(({ slot, isManual }) => isManual || slot >= since)),
  };
}

/** The end of the last success in the records or the status. */
export function lastSuccessOf({ series: [series] }: ScheduleHistory): Instant | undefined {
  const record = series?.records.findLast(({ outcome }) => outcome === 'succeeded');
  return later(series?.success, record && instant((record.startedAt ?? record.slot) + (record.seconds ?? 0)));
}
