/** Reads each attempt of each container once, and passes on its lines. */

import type { Session } from '#app/load/session.ts';
import type { Optional } from '#app/options.ts';
import { type Notice, notice } from '#app/result.ts';
import { lineReader, MASKED } from '#core/mask/log-lines.ts';
import { shell } from '#core/text/shell-quote.ts';
import type { AttemptLog } from '#kubernetes/pods/pod-logs.ts';
import type { LogResult } from '#store/port.ts';

export interface LogLine {
  readonly pod: string;
  readonly container: string;
  /** Distinguishes the line from those of the run's other containers and parallel pods. Empty if there are none. */
  readonly label: string;
  /** Masked and without control characters, but untrusted. */
  readonly text: string;
}

export type LogOptions = Optional<{
  /** Only this many lines from the end of each container's log. */
  tail: number;
  /** Continues until the run has ended. */
  follow: boolean;
  /** Only the log of this container. */
  container: string;
  /** Gets the lines as they arrive. The next ones are read once its promise is fulfilled. */
  onLines: (lines: readonly LogLine[]) => unknown;
}>;

/** A pod's status shows the end of a container well within this time. */
const STATUS_LAG_MS = 15_000;

interface Reading {
  done: Promise<void>;
  result?: LogResult;
  endedAt?: number;
  lastPieceAt?: number;
}

export function kubectlLogs({ namespace, pod, container, isPrevious }: AttemptLog): string {
  const command = shell`kubectl logs -n ${namespace} ${pod} -c ${container}`;
  return isPrevious ? `${command} --previous` : command;
}

function problemText({ pod, container }: AttemptLog, result: LogResult): string | undefined {
  const log = `the log of the container ${container} in the pod ${pod}`;
  switch (result.state) {
    case 'read':
      return undefined;
    case 'gone':
      return `${log} no longer exists`;
    case 'forbidden':
      return `${log} cannot be read without the permission to get pods/log: ${result.message}`;
    case 'failed':
      return `${log} could not be read to its end: ${result.message}`;
  }
}

export type LogPrinter = ReturnType<typeof logPrinter>;

/** @param say shows a notice, unless it has been shown */
export function logPrinter({ store, ports }: Session, options: LogOptions, say: (notice: Notice) => void) {
  const readings = new Map<string, Reading>();
  const cancel = new AbortController();
  const problems: string[] = [];
  let firstMasked: AttemptLog | undefined;
  let lineCount = 0;

  async function read(log: AttemptLog, label: string, reading: Reading, tailLines: number | undefined) {
    const { pod, container } = log;
    const reader = lineReader();
    const emit = async (texts: readonly string[]): Promise<void> => {
      if (texts.some((text) => text.includes(MASKED))) firstMasked ??= log;
      lineCount += texts.length;
      if (texts.length > 0) await options.onLines?.(texts.map((text) => ({ pod, container, label, text })));
    };
    const onPiece = (piece: string): Promise<void> => {
      reading.lastPieceAt = ports.clock();
      if (ports.isStopped()) cancel.abort();
      return emit(reader.push(piece));
    };
    const { lastPieceAt } = reading;
    const sinceSeconds = lastPieceAt && Math.floor((ports.clock() - lastPieceAt) / 1000) + 1;
    if (sinceSeconds) say(notice(`reading the log of ${container} again; some lines may repeat`));
    const part = sinceSeconds ? { sinceSeconds } : { tailLines };
    const follow = options.follow === true && log.isRunning;
    const result = await store.streamLog?.(log, { ...part, follow, signal: cancel.signal, onPiece });
    await emit(reader.end());
    Object.assign(reading, { result, endedAt: ports.clock() });
    const problem = result && problemText(log, result);
    if (problem === undefined || cancel.signal.aborted || ports.isStopped()) return;
    problems.push(problem);
    say(notice(problem, 'warning'));
  }

  /** A proxy may close a connection that is quiet for long, with or without an error. */
  function isInterrupted(log: AttemptLog, { result, endedAt = Infinity }: Reading): boolean {
    if (result?.state === 'failed') return true;
    return result?.state === 'read' && log.isRunning && ports.clock() - endedAt > STATUS_LAG_MS;
  }

  /** Returns at once if it follows a running container, because others may run at the same time. */
  async function print(log: AttemptLog, label: string, tailLines: number | undefined): Promise<void> {
    const id = `${log.pod} ${log.container} ${log.restarts}`;
    const known = readings.get(id);
    // The lines of a container that has ended come before those of the next.
    if (known !== undefined && !log.isRunning) await known.done;
    if (known !== undefined && !isInterrupted(log, known)) return;
    const reading: Reading = {
      done: Promise.resolve(),
      ...(known?.lastPieceAt && { lastPieceAt: known.lastPieceAt }),
    };
    readings.set(id, reading);
    reading.done = read(log, label, reading, tailLines);
    if (options.follow && log.isRunning) reading.done.catch(() => cancel.abort());
    else await reading.done;
  }

  /** Waits this long for the open logs to end, and then closes them. Throws if `onLines` has thrown. */
  async function finish(patienceMs: number): Promise<void> {
    const timer = setTimeout(() => cancel.abort(), patienceMs);
    await Promise.all([...readings.values()].map(({ done }) => done)).finally(() => clearTimeout(timer));
    if (firstMasked === undefined) return;
    say(notice(`values that look like secrets are masked; to see them: ${kubectlLogs(firstMasked)}`));
  }

  return {
    print,
    finish,
    problems,
    hasStarted: () => readings.size > 0,
    lineCount: () => lineCount,
    /** No further line can be shown. */
    isAtEnd: () =>
      cancel.signal.aborted || [...readings.values()].some(({ result }) => result?.state === 'forbidden'),
  };
}
