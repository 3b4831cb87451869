/** A page holds the histories of some schedules, and fits into one annotation. */

import { isObject } from '#core/object/canonical.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { keepNewest } from './compact.ts';
import { packHistory, packTests, unpackHistory } from './encoding.ts';
import { keepNewestLogs, RECORDS_WITH_LOGS } from './log-tails.ts';
import { RECENT_RECORDS, type ScheduleHistory, type SlotRecord } from './records.ts';
import { fitTests } from './restore-tests.ts';

/** Packed histories by `keyId`, oldest first. */
export type Page = ReadonlyMap<string, unknown>;

export const MAX_PAGES = 32;
/** An object's annotations are limited to 256 KiB. */
export const PAGE_BYTES = 240 * 1024;
const SCHEDULE_BYTES = 8 * 1024;
/** A page takes new schedules up to this number, unless all pages have as many. */
const SCHEDULES_PER_PAGE = 100;
/** Health needs the newest records, so a history with fewer is dropped instead. */
const MIN_RECORDS = 3;
const MIN_BYTES = 256;
/** If space is short, restore tests get this share of what remains after the newest runs. */
const TESTS_SHARE = 0.7;
const NEWEST_RUNS_BYTES = 400;

/** `newer`: a later release wrote it, so it must not be overwritten. */
export function parsePage(text: string | undefined): Page | 'damaged' | 'newer' {
  const value = parseJson(text ?? '');
  if (!isObject(value)) return 'damaged';
  const { formatVersion, schedules } = value;
  if (typeof formatVersion === 'number' && formatVersion > 1) return 'newer';
  return formatVersion === 1 && isObject(schedules) ? new Map(Object.entries(schedules)) : 'damaged';
}

export function pageText(page: Page): string {
  return JSON.stringify({ formatVersion: 1, schedules: Object.fromEntries(page) });
}

/** An upper bound for the entry's UTF-8 bytes in the page. */
function bytesOf([id, packed]: readonly [string, unknown]): number {
  return JSON.stringify([id, packed]).replace(/[^ -~]/g, '...').length;
}

/** The largest share with which the total fits, if no one gets more than they need. */
function fairShare(needs: readonly number[], total: number): number {
  let left = total;
  for (const [index, need] of needs.toSorted((a, b) => a - b).entries()) {
    const share = left / (needs.length - index);
    if (need > share) return share;
    left -= need;
  }
  return Number.POSITIVE_INFINITY;
}

function shrunk(id: string, packed: unknown, bytes: number): unknown {
  const history = unpackHistory(packed);
  if (history?.tests === undefined) return history && withFewerLogs(id, history, bytes);
  const share = (bytes - NEWEST_RUNS_BYTES) * TESTS_SHARE;
  const tests = fitTests(history.tests, (some) => bytesOf(['', packTests(some)]) <= share);
  const smaller = packHistory({ ...history, tests });
  return bytesOf([id, smaller]) <= bytes ? smaller : withFewerLogs(id, { ...history, tests }, bytes);
}

/** Drops log lines, the oldest first, until the history fits. The newest outlast all but the recent records. */
function withFewerLogs(id: string, history: ScheduleHistory, bytes: number): unknown {
  const withLogs = (logs: number, records = Infinity): ScheduleHistory => ({
    ...history,
    series: history.series.map((one) => keepNewest(keepNewestLogs(one, logs), records)),
  });
  const fits = (one: ScheduleHistory): boolean => bytesOf([id, packHistory(one)]) <= bytes;
  const hasLogs = history.series.some(({ records }) => records.some(({ logTail }) => logTail));
  if (!hasLogs) return withFewerRecords(id, history, bytes);
  for (let logs = RECORDS_WITH_LOGS - 1; logs > 0; logs--)
    if (fits(withLogs(logs))) return packHistory(withLogs(logs));
  if (fits(withLogs(1, RECENT_RECORDS))) return withFewerRecords(id, withLogs(1), bytes);
  return fits(withLogs(0)) ? packHistory(withLogs(0)) : withFewerRecords(id, withLogs(0), bytes);
}

/** Drops the oldest records, and then the causes, until the history fits. */
function withFewerRecords(id: string, history: ScheduleHistory, bytes: number): unknown {
  const withNewest = (count: number) =>
    packHistory({ ...history, series: history.series.map((one) => keepNewest(one, count)) });
  let fits = MIN_RECORDS - 1;
  let exceeds = Math.max(MIN_RECORDS + 1, ...history.series.map(({ records }) => records.length));
  while (exceeds - fits > 1) {
    const count = Math.floor((fits + exceeds) / 2);
    if (bytesOf([id, withNewest(count)]) <= bytes) fits = count;
    else exceeds = count;
  }
  if (fits >= MIN_RECORDS) return withNewest(fits);
  const shortened = (record: SlotRecord) => ({ ...record, cause: record.cause?.slice(0, 40).toWellFormed() });
  const series = history.series.map((one) =>
    keepNewest({ ...one, records: one.records.map(shortened) }, MIN_RECORDS),
  );
  const least = packHistory({ ...history, series });
  return bytesOf([id, least]) <= bytes ? least : undefined;
}

/** Divides the page fairly among its namespaces, and then among each namespace's schedules. */
export function fitPage(page: Page): Page {
  const entries = [...page].map((entry) => ({ id: entry[0], packed: entry[1], bytes: bytesOf(entry) }));
  const needOf = ({ bytes }: { bytes: number }): number => Math.min(bytes, SCHEDULE_BYTES);
  const tenants = [...Map.groupBy(entries, ({ id }) => id.split('/')[2]).values()];
  const totals = tenants.map((own) => own.reduce((sum, entry) => sum + needOf(entry), 0));
  const space = fairShare(totals, PAGE_BYTES);
  const fitted = new Map(page);
  for (const own of tenants) {
    const kept = own.slice(0, Math.max(1, space / MIN_BYTES));
    const limit = Math.min(SCHEDULE_BYTES, fairShare(kept.map(needOf), space));
    for (const [index, { id, packed, bytes }] of own.entries()) {
      const result = index >= kept.length ? undefined : bytes <= limit ? packed : shrunk(id, packed, limit);
      if (result === undefined) fitted.delete(id);
      else fitted.set(id, result);
    }
  }
  return fitted;
}

/**
 * Chooses the page of a new schedule, in which it then stays.
 * @param sizes the number of schedules in each page that may be used
 */
export function choosePage(sizes: ReadonlyMap<number, number>): number | undefined {
  const all = [...sizes];
  return (all.find(([, size]) => size < SCHEDULES_PER_PAGE) ?? all.sort((a, b) => a[1] - b[1])[0])?.[0];
}
