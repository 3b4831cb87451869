/** Limits the log lines in a history. They are several times as large as the rest of a record, and rarely repeat. */

import type { SeriesHistory, SlotRecord } from './records.ts';

export const RECORDS_WITH_LOGS = 5;

/** Keeps the lines of the newest `count` runs that have not succeeded. */
export function keepNewestLogs(series: SeriesHistory, count: number): SeriesHistory {
  const withLogs = series.records.filter(({ logTail }) => logTail !== undefined);
  if (withLogs.length === 0) return series;
  const unsuccessful = withLogs.filter(({ outcome }) => outcome !== 'succeeded');
  const kept = new Set(unsuccessful.toReversed().slice(0, count));
  const trimmed = (one: SlotRecord): SlotRecord =>
    one.logTail === undefined || kept.has(one) ? one : { ...one, logTail: undefined };
  return { ...series, records: series.records.map(trimmed) };
}
