/** Reads the logs of failed containers, within limits on the number of requests and on their time. */

import type { Session } from '#app/session/load/session.ts';
import { addsToMessage, errorLines } from '#core/mask/error-lines.ts';
import type { FailedLog, LogTail } from '#core/model/container-log.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Evidence } from '#health/status/health.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { LogResult } from '#store/port.ts';

const MAX_LOGS = 50;
const LOGS_AT_ONCE = 8;
/** The time for all logs together. */
const LOGS_MS = 3000;

export interface LogOptions {
  /** Shortens the time for the logs. */
  readonly leftMs?: () => number;
  /** The configuration asks for logs, so a missing permission is worth a note. */
  readonly isConfigured?: boolean;
}

export interface LogsRead {
  /** By id. A log that a later attempt may still get is missing. */
  readonly tails: ReadonlyMap<string, LogTail>;
  /** At most one note. */
  readonly diagnostics: readonly Diagnostic[];
}

function note(reason: string, fix: string): Diagnostic {
  const what = `some causes lack the end of the container's log: ${reason}`;
  return { code: 'EvidenceUnreadable', severity: 'note', what, fix };
}

function noteAbout(log: FailedLog, result: LogResult, isConfigured: boolean): Diagnostic | undefined {
  if (result.state === 'failed')
    return note(result.message, `check the node of the pod ${log.namespace}/${log.pod}`);
  if (result.state !== 'forbidden' || !isConfigured) return undefined;
  return note(result.message, "grant get on pods/log, as the chart's value health.podLogs does");
}

function tailOf({ id, message }: FailedLog, text: string): LogTail {
  const lines = errorLines(text);
  return { id, lines: addsToMessage(lines, message) ? lines : [] };
}

/** @param wanted the most important first */
export async function readLogs(
  { store, ports }: Pick<Session, 'store' | 'ports'>,
  wanted: readonly FailedLog[],
  { leftMs = () => LOGS_MS, isConfigured = false }: LogOptions = {},
): Promise<LogsRead> {
  const tails = new Map<string, LogTail>();
  const forbidden = new Set<string>();
  const deadline = ports.clock() + Math.min(LOGS_MS, leftMs());
  let requests = 0;
  let problem: Diagnostic | undefined;

  async function read(log: FailedLog): Promise<void> {
    if (store.readLog === undefined || forbidden.has(log.namespace)) return;
    const timeoutMs = Math.floor(deadline - ports.clock());
    if (requests >= MAX_LOGS || timeoutMs <= 0) {
      const reason = `one command or tick reads at most ${MAX_LOGS} logs, for ${LOGS_MS / 1000} s`;
      problem ??= note(reason, 'run minutehand status KIND/NAME for one schedule');
      return;
    }
    requests += 1;
    const result = await store.readLog(log, timeoutMs);
    if (result.state === 'forbidden') forbidden.add(log.namespace);
    if (result.state === 'read') tails.set(log.id, tailOf(log, result.text));
    if (result.state === 'gone') tails.set(log.id, tailOf(log, ''));
    problem ??= noteAbout(log, result, isConfigured);
  }

  const distinct = new Map(wanted.map((log) => [log.id, log]));
  await mapLimited([...distinct.values()], LOGS_AT_ONCE, read);
  return { tails, diagnostics: problem ? [problem] : [] };
}

/**
 * Assesses each item, reads the logs that it asks for, and assesses it again with them.
 * @param options undefined if no log may be read
 */
export async function withLogs<Item, Result>(
  session: Pick<Session, 'store' | 'ports'>,
  items: readonly Item[],
  options: LogOptions | undefined,
  assess: (item: Item, logTail: Evidence['logTail']) => Result,
): Promise<{ readonly results: ReadonlyMap<Item, Result> } & Pick<LogsRead, 'diagnostics'>> {
  const results = new Map<Item, Result>();
  const asked: { item: Item; log: FailedLog; rank: number }[] = [];
  for (const item of items) {
    let rank = 0;
    const ask = (log: FailedLog): undefined => {
      asked.push({ item, log, rank: rank++ });
    };
    results.set(item, assess(item, options && ask));
  }
  if (asked.length === 0) return { results, diagnostics: [] };
  // A schedule asks for the log of its current problem first, and then for those of its history.
  const wanted = asked.toSorted((a, b) => a.rank - b.rank).map(({ log }) => log);
  const { tails, diagnostics } = await readLogs(session, wanted, options);
  for (const item of new Set(asked.map((one) => one.item)))
    results.set(
      item,
      assess(item, ({ id }) => tails.get(id)),
    );
  return { results, diagnostics };
}
