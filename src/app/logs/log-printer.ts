/**
 * Reads the logs of a run's containers to their ends, and passes on their lines. An attempt is one start of a
 * container: each restart begins a new one, with its own log.
 */

import type { Session } from '#app/load/session.ts';
import type { Optional } from '#app/options.ts';
import { type Notice, notice } from '#app/result.ts';
import { MASKED } from '#core/mask/log-lines.ts';
import { shell } from '#core/text/shell-quote.ts';
import type { AttemptLog } from '#kubernetes/pods/pod-logs.ts';
import type { LogResult } from '#store/port.ts';
import { type LogReader, logReader } from './log-reader.ts';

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

/** The progress in the log of one attempt, which can take several requests. */
interface Reading {
  readonly log: AttemptLog;
  readonly reader: LogReader;
  /** Settles when the latest request has ended. */
  done: Promise<void>;
  isRequestOpen: boolean;
  /** No further request can give a line. */
  isFinal: boolean;
  /** The result of the latest request that has ended. */
  result?: LogResult;
}

export function kubectlLogs({ namespace, pod, container, isPrevious }: AttemptLog): string {
  const command = shell`kubectl logs -n ${namespace} ${pod} -c ${container}`;
  return isPrevious ? `${command} --previous` : command;
}

function logText({ pod, container }: AttemptLog): string {
  return `the log of the container ${container} in the pod ${pod}`;
}

function problemText(attempt: AttemptLog, result: LogResult): string | undefined {
  const log = logText(attempt);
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
  /** The latest attempt of each container, by pod and container. */
  const readings = new Map<string, Reading>();
  const cancel = new AbortController();
  const problems: string[] = [];
  let firstMasked: AttemptLog | undefined;
  let lineCount = 0;

  const isCancelled = (): boolean => cancel.signal.aborted || ports.isStopped();

  function startReading(
    log: AttemptLog,
    label: string,
    tail: number | undefined,
    earlier?: Reading,
  ): Reading {
    const { pod, container } = log;
    const emit = async (texts: readonly string[]): Promise<void> => {
      if (ports.isStopped()) cancel.abort();
      if (texts.some((text) => text.includes(MASKED))) firstMasked ??= log;
      lineCount += texts.length;
      if (texts.length > 0) await options.onLines?.(texts.map((text) => ({ pod, container, label, text })));
    };
    const reader = logReader({ store, signal: cancel.signal, tail, earlier: earlier?.reader, emit });
    return { log, reader, done: Promise.resolve(), isRequestOpen: false, isFinal: false };
  }

  function report(log: AttemptLog, result: LogResult, follow: boolean): void {
    const problem = problemText(log, result);
    if (problem === undefined || isCancelled()) return;
    if (follow && result.state === 'failed') {
      say(notice(`${logText(log)} was interrupted, and is read again: ${result.message}`));
      return;
    }
    problems.push(problem);
    say(notice(problem, 'warning'));
  }

  /** The kubelet or a proxy may end a followed log early and without an error, so only a plain read is final. */
  async function read(reading: Reading, log: AttemptLog, follow: boolean): Promise<void> {
    const hadEnded = reading.result?.state === 'read';
    reading.isRequestOpen = true;
    const result = await reading.reader.read(log, follow);
    const mayHaveMore = result.state === 'failed' || (result.state === 'read' && follow);
    reading.result = result;
    reading.isRequestOpen = false;
    reading.isFinal = !options.follow || !mayHaveMore;
    if (reading.isFinal) await reading.reader.close();
    // With ttlSecondsAfterFinished: 0, the pod is removed just after its log has ended. That is no problem.
    const wasRemovedAfterEnd = hadEnded && result.state === 'gone';
    if (!wasRemovedAfterEnd) report(log, result, follow);
  }

  /** Reads the rest for the last time. */
  async function complete(reading: Reading, log: AttemptLog): Promise<void> {
    await reading.done;
    if (!reading.isFinal && !isCancelled()) await read(reading, log, false);
    await reading.reader.close();
  }

  /** Completes the container's earlier attempt before it starts another. */
  async function findOrStartReading(
    log: AttemptLog,
    label: string,
    tail: number | undefined,
  ): Promise<Reading> {
    const id = `${log.pod} ${log.container}`;
    const known = readings.get(id);
    if (known?.log.restarts === log.restarts) return known;
    // The container has restarted while a request is open. That request either ends soon, or was sent after the restart
    // and already streams the new attempt. A later poll starts the new reading.
    if (known?.isRequestOpen && log.isRunning) return known;
    if (known !== undefined) await complete(known, { ...known.log, isPrevious: true });
    const reading = startReading(log, label, tail, known);
    readings.set(id, reading);
    return reading;
  }

  /** Returns at once if it follows a running container, because others may run at the same time. */
  async function print(log: AttemptLog, label: string, tail: number | undefined): Promise<void> {
    const reading = await findOrStartReading(log, label, tail);
    const isStillOnEarlierAttempt = reading.log.restarts !== log.restarts;
    if (isStillOnEarlierAttempt) return;
    // The lines of a container that has ended come before those of the next.
    if (!log.isRunning) await reading.done;
    if (reading.isRequestOpen || reading.isFinal) return;
    const follow = options.follow === true && log.isRunning;
    reading.done = read(reading, log, follow);
    // `finish` awaits this promise again, and throws its error.
    if (follow) reading.done.catch(() => cancel.abort());
    else await reading.done;
  }

  /** Waits this long for the open logs to end, and then closes them. Throws if `onLines` has thrown. */
  async function finish(waitMs: number): Promise<void> {
    const timer = setTimeout(() => cancel.abort(), waitMs);
    const endings = [...readings.values()].map((reading) => complete(reading, reading.log));
    await Promise.all(endings).finally(() => clearTimeout(timer));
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
