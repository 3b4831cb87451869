import { stateCountsText, verdictCounts } from '#cli/output/tick/summary-text.ts';
import type { Severity } from '#core/model/diagnostic.ts';
import type { Lag } from '#core/model/lag.ts';
import {
  countRequests,
  countResponses,
  REQUEST_VERBS,
  RESPONSE_CLASSES,
  type Requests,
} from '#core/model/requests.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { toLagDocument } from '#health/telemetry/lag-document.ts';
import { isTickCompleted, type TickOutcome, type TickRecord } from '#health/telemetry/tick-record.ts';
import { changeTable, finalVerdicts, orderTable, type Table } from '#health/telemetry/tick-totals.ts';
import type { LogLevel, LogLine } from './log-line.ts';

type Counts = Readonly<Record<string, number>>;

export interface TickLineOptions {
  readonly version: string;
  readonly dryRun: boolean;
  /** Number of reported findings by severity. */
  readonly told: Readonly<Record<Severity, number>>;
  /** The message of the last error or closing warning. */
  readonly cause?: string | undefined;
}

function tally(words: Iterable<string>): Counts {
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  return Object.fromEntries([...counts].sort());
}

function sumOf(counts: Counts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

function columnSums(table: Table<string, string>): Counts {
  const sums: Record<string, number> = {};
  for (const row of table.values())
    for (const [column, count] of row) sums[column] = (sums[column] ?? 0) + count;
  return sums;
}

function rowSums(table: Table<string, string>): Counts {
  return Object.fromEntries([...table].map(([row, counts]) => [row, sumOf(Object.fromEntries(counts))]));
}

type OutcomePart = Pick<LogLine<'tick'>, 'schedules' | 'orders' | 'changes'>;

function outcomePart(outcome: TickOutcome, verdicts: readonly Verdict[]): OutcomePart {
  const changes = changeTable(outcome);
  const outcomes = columnSums(changes);
  const states = columnSums(orderTable(outcome));
  const orders = sumOf(states);
  return {
    schedules: { total: verdicts.length, verdicts: tally(verdicts.map(({ code }) => code)) },
    ...(orders === 0 ? {} : { orders: { total: orders, states } }),
    changes: { total: sumOf(outcomes), outcomes, verbs: rowSums(changes) },
  };
}

function nonZero(entries: readonly (readonly [string, number])[]): Counts {
  return Object.fromEntries(entries.filter(([, count]) => count > 0));
}

function requestPart(requests: Requests): Required<Pick<LogLine<'tick'>, 'requests'>> {
  const verbs = nonZero(REQUEST_VERBS.map((verb) => [verb, countRequests(requests, verb)]));
  const answers = nonZero(RESPONSE_CLASSES.map((answer) => [answer, countResponses(requests, answer)]));
  const throttled = countResponses(requests, '429');
  return { requests: { total: sumOf(verbs), verbs, answers, retries: requests.retries, throttled } };
}

function lagPart(now: Instant | undefined, lag: Lag): Required<Pick<LogLine<'tick'>, 'lag'>> {
  const { lastCompleted } = lag;
  const known = lastCompleted === undefined || now === undefined ? {} : { seconds: now - lastCompleted };
  return { lag: { ...toLagDocument(lag), ...known } };
}

function levelOf(exitCode: number): LogLevel {
  if (exitCode === 0) return 'info';
  return exitCode === 3 ? 'warn' : 'error';
}

/** The whole line must fit into the 2,048 bytes that a pod's status keeps of its log. */
const MAX_CAUSE = 400;
const ENDS: Readonly<Record<number, string>> = { 0: 'done', 3: 'partly done' };

function sentence(
  { exitCode, durations, isSkipped, isExtra }: TickRecord,
  { orders, changes }: OutcomePart,
  verdicts: readonly Verdict[],
): string {
  const tick = isExtra ? 'extra tick' : 'tick';
  if (isSkipped) return `${tick} skipped, because another tick is running`;
  const end = `${tick} ${ENDS[exitCode] ?? 'failed'} in ${durations.total} ms`;
  if (changes === undefined) return end;
  const sums = verdicts.length === 0 ? '' : `: ${verdictCounts(verdicts)}`;
  const written = Object.entries(changes.outcomes).map(([word, count]) => `${grouped(count)} ${word}`);
  const orderSummary = orders === undefined ? undefined : stateCountsText(orders.states);
  const writes = written.length === 0 ? 'no changes' : `changes: ${written.join(', ')}`;
  const parts = [end, `${plural(verdicts.length, 'schedule')}${sums}`, orderSummary, writes];
  return parts.filter((part) => part !== undefined).join('; ');
}

export function tickLine(
  record: TickRecord,
  { version, dryRun, told, cause }: TickLineOptions,
): LogLine<'tick'> {
  const { exitCode, now, outcome, durations, requests, lag, shard } = record;
  const { health = [], healthComplete, notifications } = record;
  const verdicts = outcome === undefined ? [] : finalVerdicts(outcome).map(({ verdict }) => verdict);
  const part = outcome === undefined ? {} : outcomePart(outcome, verdicts);
  return {
    level: levelOf(exitCode),
    msg:
      sentence(record, part, verdicts) +
      (exitCode !== 0 && cause ? `; ${cause.slice(0, MAX_CAUSE).toWellFormed()}` : ''),
    type: 'tick',
    version,
    ...(now === undefined ? {} : { now: formatInstant(now) }),
    exitCode,
    completed: isTickCompleted(record),
    ...(dryRun ? { dryRun } : {}),
    ...(shard === undefined ? {} : { shard }),
    ...(lag === undefined ? {} : lagPart(now, lag)),
    durationMs: durations,
    ...part,
    ...(requests === undefined ? {} : requestPart(requests)),
    ...(healthComplete !== undefined && {
      health: { complete: healthComplete, states: tally(health.map(({ state }) => state)) },
    }),
    ...(notifications && { notifications }),
    diagnostics: told,
  };
}
