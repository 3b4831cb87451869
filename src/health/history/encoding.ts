/** Format version 1 of one schedule's history: nested JSON arrays, with times relative to the record before. */

import { storedLines, withoutStoredTrace } from '#core/mask/log-text.ts';
import type { LogTail } from '#core/model/container-log.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import {
  type DoubtRecord,
  type ScheduleHistory,
  type SeriesHistory,
  SLOT_OUTCOMES,
  type SlotRecord,
  type TestRecord,
} from './records.ts';

/** Added to the outcome's position for a manual run. */
const MANUAL = 100;
export const MAX_NUMBER = 1e11;

function withoutTrailingNulls(values: readonly unknown[]): readonly unknown[] {
  return values
    .slice(0, values.findLastIndex((value) => value !== undefined) + 1)
    .map((value) => value ?? null);
}

function packSeries(series: SeriesHistory, causes: string[]): readonly unknown[] {
  const { name, since, through, next, success, totals, records } = series;
  const indexOf = (cause: string): number =>
    causes.includes(cause) ? causes.indexOf(cause) : causes.push(cause) - 1;
  const packed = records.map((record, index) => {
    const { outcome, slot, last, count, isManual, startedAt, seconds, cause, width, names } = record;
    return withoutTrailingNulls([
      SLOT_OUTCOMES.indexOf(outcome) + (isManual ? MANUAL : 0),
      slot - (records[index - 1]?.slot ?? through),
      startedAt && startedAt - slot,
      seconds,
      cause === undefined ? undefined : indexOf(cause),
      ...(count > 1 ? [count, last - slot] : [undefined, undefined]),
      width,
      names,
    ]);
  });
  const times = [since, next, success].map((at) => at && at - through);
  return withoutTrailingNulls([name, through, packed, ...times, totals?.succeeded, totals?.failed]);
}

/**
 * Each item has the positions of a series and a record, the log's id and its lines. They follow all else, where earlier
 * releases ignore them. In a record, the nulls before them would make it look damaged.
 */
function packLogs(series: readonly SeriesHistory[]): readonly unknown[] | undefined {
  const logs: unknown[] = [];
  for (const [seriesIndex, { records }] of series.entries())
    for (const [index, { logTail }] of records.entries())
      if (logTail) logs.push([seriesIndex, index, logTail.id, ...logTail.lines]);
  return logs.length === 0 ? undefined : logs;
}

function sharedLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return length;
}

/** A Backup's name is stored as the length of the start that it shares with the name before, and the rest. */
export function packTests(tests: readonly TestRecord[]): readonly unknown[] {
  const messages = [...new Set(tests.flatMap(({ message }) => message ?? []))];
  const items = tests.map((test, index) => {
    const { backup, result, completedAt, seconds, restoreSeconds, message, count, first } = test;
    const before = tests[index - 1];
    const shared = sharedLength(backup, before?.backup ?? '');
    return withoutTrailingNulls([
      Number(result === 'Failed'),
      completedAt - (before?.completedAt ?? 0),
      shared,
      backup.slice(shared),
      seconds,
      restoreSeconds,
      message === undefined ? undefined : messages.indexOf(message),
      ...(count > 1 ? [count, first - completedAt] : []),
    ]);
  });
  return [items, messages];
}

export function packHistory(history: ScheduleHistory): readonly unknown[] {
  const { uid, version, unknownSince, series, tests = [], suspension } = history;
  const doubts = history.doubts?.map(({ id, seenAt, isNew }) => [id, seenAt, Number(isNew)]);
  const causes: string[] = [];
  const packed = series.map((one) => packSeries(one, causes));
  const fields = [uid, version, packed, causes, unknownSince, packLogs(series)];
  if (tests.length === 0 && suspension === undefined) return withoutTrailingNulls([...fields, doubts]);
  // The format has no null for the doubts, so a field after the tests says that they are unchecked.
  return withoutTrailingNulls([
    ...fields,
    doubts ?? [],
    packTests(tests),
    doubts ? undefined : 1,
    suspension === 'parked' ? 0 : suspension,
  ]);
}

class Damaged extends Error {}

function checked<T>(value: unknown, isValid: boolean): T {
  if (!isValid) throw new Damaged();
  return value as T;
}

function list(value: unknown): readonly unknown[] {
  return checked(value, Array.isArray(value));
}

function text(value: unknown): string {
  return checked(value, typeof value === 'string');
}

function whole(value: unknown, least = -MAX_NUMBER): number {
  return checked(value, Number.isInteger(value) && Number(value) >= least && Number(value) < MAX_NUMBER);
}

function optional(value: unknown, least?: number): number | undefined {
  return value === null || value === undefined ? undefined : whole(value, least);
}

function timeAfter(base: number, offset: unknown): Instant | undefined {
  const seconds = optional(offset);
  return seconds === undefined ? undefined : instant(whole(base + seconds, 0));
}

function unpackSeries(packed: unknown, causes: readonly string[]): SeriesHistory {
  const [name, time, items, since, next, success, succeeded, failed] = list(packed);
  const through = instant(whole(time, 0));
  let slot = through;
  const records = list(items).map((item): SlotRecord => {
    const [code, delta, start, seconds, cause, count, span, width, names] = list(item);
    const outcome = SLOT_OUTCOMES[whole(code) % MANUAL];
    slot = instant(whole(slot + whole(delta), 0));
    return {
      outcome: checked(outcome, outcome !== undefined),
      slot,
      last: timeAfter(slot, span) ?? slot,
      count: optional(count, 1) ?? 1,
      isManual: whole(code) >= MANUAL || undefined,
      startedAt: timeAfter(slot, start),
      seconds: optional(seconds, 0),
      cause: causes[optional(cause) ?? causes.length],
      width: optional(width, 1),
      names: names === undefined ? undefined : list(names).map(text),
    };
  });
  return {
    name: text(name),
    records,
    since: timeAfter(through, since) ?? through,
    through,
    next: timeAfter(through, next),
    success: timeAfter(through, success),
    totals: succeeded === undefined ? undefined : { succeeded: whole(succeeded), failed: whole(failed) },
  };
}

function withLogs(series: readonly SeriesHistory[], packed: unknown): readonly SeriesHistory[] {
  if (packed === undefined || packed === null) return series;
  const tails = new Map<SlotRecord | undefined, LogTail>();
  for (const item of list(packed)) {
    const [seriesIndex, index, id, ...lines] = list(item);
    tails.set(series[whole(seriesIndex)]?.records[whole(index)], {
      id: text(id),
      lines: storedLines(lines.map(text)),
    });
  }
  const withLog = (one: SlotRecord): SlotRecord =>
    tails.has(one) ? { ...one, logTail: tails.get(one) } : one;
  return series.map((one) => ({ ...one, records: one.records.map(withLog) }));
}

function unpackDoubt(packed: unknown): DoubtRecord {
  const [id, seenAt, isNew] = list(packed);
  return { id: whole(id, 0), seenAt: instant(whole(seenAt, 0)), isNew: isNew === 1 };
}

function unpackTests(packed: unknown): readonly TestRecord[] {
  const [items, texts] = list(packed);
  const messages = list(texts).map(text);
  let completedAt = instant(0);
  let backup = '';
  return list(items).map((item): TestRecord => {
    const [hasFailed, delta, shared, rest, seconds, restoreSeconds, message, count, span] = list(item);
    completedAt = instant(whole(completedAt + whole(delta), 0));
    backup = backup.slice(0, whole(shared, 0)) + text(rest);
    return {
      backup,
      result: whole(hasFailed) === 0 ? 'Passed' : 'Failed',
      completedAt,
      seconds: whole(seconds, 0),
      restoreSeconds: optional(restoreSeconds, 0),
      message: messages[optional(message) ?? messages.length],
      count: optional(count, 1) ?? 1,
      first: timeAfter(completedAt, span) ?? completedAt,
    };
  });
}

/** Returns undefined if the value is damaged. zod would take several times as long for a large cluster. */
export function unpackHistory(packed: unknown): ScheduleHistory | undefined {
  try {
    const [uid, version, series, causes, unknownSince, logs, doubts, tests, isUnchecked, suspension] =
      list(packed);
    const testRecords = tests === undefined ? [] : unpackTests(tests);
    const texts = list(causes).map(text).map(withoutStoredTrace);
    return {
      uid: text(uid),
      version: text(version),
      unknownSince: timeAfter(0, unknownSince),
      ...(testRecords.length > 0 && { tests: testRecords }),
      ...(suspension !== undefined && { suspension: timeAfter(0, suspension) || 'parked' }),
      ...(doubts !== undefined && !isUnchecked && { doubts: list(doubts).map(unpackDoubt) }),
      series: withLogs(
        list(series).map((one) => unpackSeries(one, texts)),
        logs,
      ),
    };
  } catch (error) {
    if (error instanceof Damaged) return undefined;
    throw error;
  }
}
