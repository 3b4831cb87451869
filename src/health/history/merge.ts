import { keyOfRecord } from './recall.ts';
import { isMerged } from './record-runs.ts';
import { hasResult, type ScheduleHistory, type SeriesHistory, seriesNamed } from './records.ts';
import { withTests } from './restore-tests.ts';

function withResultsOf(theirs: SeriesHistory, own: SeriesHistory | undefined): SeriesHistory {
  const settled = new Set(theirs.records.filter(hasResult).map(keyOfRecord));
  // A record of several slots cannot give up one without the schedule's expression.
  const isCovered = (slot: number): boolean =>
    theirs.records.some((one) => one.count > 1 && one.slot <= slot && slot <= one.last);
  const added = (own?.records ?? []).filter((one) => {
    const key = keyOfRecord(one);
    const isNew = !settled.has(key) && !isMerged(theirs.records, key) && !isCovered(one.slot);
    return hasResult(one) && one.count === 1 && one.slot >= theirs.since && isNew;
  });
  const replaced = new Set(added.map(keyOfRecord));
  const kept = theirs.records.filter((one) => !replaced.has(keyOfRecord(one)));
  return { ...theirs, records: [...kept, ...added].sort((a, b) => a.slot - b.slot) };
}

/** Keeps what an overlapping tick has stored meanwhile, and adds the results that only this tick saw. */
export function mergeHistories(theirs: ScheduleHistory, own: ScheduleHistory): ScheduleHistory {
  if (theirs.uid !== own.uid) return theirs;
  const series = theirs.series.map((one) => withResultsOf(one, seriesNamed(own, one.name)));
  const tests = withTests(theirs.tests, own.tests ?? []);
  return { ...theirs, series, ...(tests && { tests }) };
}
