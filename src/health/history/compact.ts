import { later } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { keepNewestLogs, RECORDS_WITH_LOGS } from './log-tails.ts';
import { isOfRun, RECENT_RECORDS, type SeriesHistory, type SlotRecord } from './records.ts';

const MAX_RECORDS = 100;

export function isAlike(a: SlotRecord, b: SlotRecord): boolean {
  return a.outcome === b.outcome && a.cause === b.cause && !a.isManual === !b.isManual;
}

export function joined(a: SlotRecord, b: SlotRecord): SlotRecord {
  const seconds = (a.seconds ?? -1) > (b.seconds ?? -1) ? a.seconds : b.seconds;
  return {
    ...a,
    last: b.last,
    count: a.count + b.count,
    seconds,
    width: undefined,
    logTail: b.logTail ?? a.logTail,
  };
}

/** Drops the oldest records. */
export function keepNewest(series: SeriesHistory, count: number): SeriesHistory {
  if (series.records.length <= count) return series;
  const records = series.records.slice(-count);
  return { ...series, records, since: later(series.since, records[0]?.slot) };
}

/** Merges like slots that had no run, and like runs of one UTC day that are no longer recent. */
export function compacted(series: SeriesHistory): SeriesHistory {
  const { records } = series;
  const lastSuccess = records.findLast(({ outcome }) => outcome === 'succeeded');
  const merged: SlotRecord[] = [];
  for (const [index, record] of records.entries()) {
    const before = merged.at(-1);
    const isOld = index < records.length - RECENT_RECORDS && record !== lastSuccess;
    const isOldRun = isOld && record.outcome !== 'running';
    const mayJoin =
      before !== undefined &&
      isAlike(before, record) &&
      before.slot < series.since === record.slot < series.since &&
      ((!isOfRun(before) && !isOfRun(record)) ||
        (isOldRun && Math.floor(before.slot / DAY) === Math.floor(record.last / DAY)));
    if (mayJoin) merged[merged.length - 1] = joined(before, record);
    else merged.push(record);
  }
  return keepNewestLogs(keepNewest({ ...series, records: merged }, MAX_RECORDS), RECORDS_WITH_LOGS);
}
