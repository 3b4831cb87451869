/**
 * Passes the log lines of a run's containers to `onLines`, and reports the logs that cannot be read. run-log.ts polls
 * the run's pods, calls `print` for each started container in every poll, and calls `finish` at the end.
 *
 * An attempt is one start of a container. Each restart begins a new attempt, with its own log. With `--follow`, one
 * attempt takes several requests:
 * 1. While the container runs, a request streams its log in the background.
 * 2. If that stream ends, the next poll sends another request, which continues after the last line.
 * 3. Once the container has ended, a request without `follow` reads the rest. Only this one proves that the log is
 *    complete, because the kubelet or a proxy may end a stream early and without an error.
 */

import type { Session } from '#app/session/load/session.ts';
import type { Optional } from '#app/session/options.ts';
import { type Notice, notice } from '#app/session/result.ts';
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

export interface LogPrinter {
  /**
   * Prints the lines of this attempt that have not been printed yet. It returns at once if it follows a running
   * container, because other containers may run at the same time.
   */
  readonly print: (log: AttemptLog, label: string, tail: number | undefined) => Promise<void>;
  /** Waits up to `waitMs` for the logs to end, and then cancels the requests. Throws if `onLines` has thrown. */
  readonly finish: (waitMs: number) => Promise<void>;
  /** A message for each log that could not be read. */
  readonly problems: readonly string[];
  /** Whether `print` has been called. */
  readonly hasStarted: () => boolean;
  readonly lineCount: () => number;
  /** Whether polling should stop, because the requests were cancelled or the user may not read logs. */
  readonly isAtEnd: () => boolean;
}

/**
 * How far the log of an attempt has been read:
 * - `ready`: no request has been sent yet, or the last one has failed and may be repeated.
 * - `requesting`: a request is open.
 * - `streamEnded`: a stream has ended without an error. Another request must show whether the log has more lines.
 * - `finished`: no further request is sent.
 * - `forbidden`: like `finished`, because the user may not read logs. This also stops the polling.
 */
type Phase = 'ready' | 'requesting' | 'streamEnded' | 'finished' | 'forbidden';

interface Attempt {
  /**
   * The attempt's log as the first poll found it, so its `isRunning` and `isPrevious` may be outdated. It is used only
   * where no poll supplies a current one: after the container has restarted, and in `finish`.
   */
  readonly firstSeen: AttemptLog;
  readonly reader: LogReader;
  phase: Phase;
  /** The latest request of `print`. Awaiting it waits for a stream in the background, and rethrows its error. */
  latestRequest: Promise<void>;
}

/** The state that the functions of one printer share. */
interface PrinterState {
  readonly session: Session;
  readonly options: LogOptions;
  readonly showNotice: (notice: Notice) => void;
  /** Cancels all open requests. */
  readonly cancel: AbortController;
  /** The latest attempt of each container, by pod and container. */
  readonly attempts: Map<string, Attempt>;
  readonly problems: string[];
  lineCount: number;
  /** The first log in which a secret was masked. */
  firstMasked?: AttemptLog;
}

export function kubectlLogs({ namespace, pod, container, isPrevious }: AttemptLog): string {
  const command = shell`kubectl logs -n ${namespace} ${pod} -c ${container}`;
  return isPrevious ? `${command} --previous` : command;
}

function logText({ pod, container }: AttemptLog): string {
  return `the log of the container ${container} in the pod ${pod}`;
}

function problemText(log: AttemptLog, result: LogResult): string | undefined {
  const subject = logText(log);
  switch (result.state) {
    case 'read':
      return undefined;
    case 'gone':
      return `${subject} no longer exists`;
    case 'forbidden':
      return `${subject} cannot be read without the permission to get pods/log: ${result.message}`;
    case 'failed':
      return `${subject} could not be read to its end: ${result.message}`;
  }
}

function isCancelled({ cancel, session }: PrinterState): boolean {
  return cancel.signal.aborted || session.ports.isStopped();
}

function newAttempt(
  state: PrinterState,
  log: AttemptLog,
  label: string,
  tail: number | undefined,
  previous: Attempt | undefined,
): Attempt {
  const { session, options, cancel } = state;
  const { pod, container } = log;
  const emit = async (texts: readonly string[]): Promise<void> => {
    if (session.ports.isStopped()) cancel.abort();
    if (texts.some((text) => text.includes(MASKED))) state.firstMasked ??= log;
    state.lineCount += texts.length;
    if (texts.length > 0) await options.onLines?.(texts.map((text) => ({ pod, container, label, text })));
  };
  const reader = logReader({
    store: session.store,
    signal: cancel.signal,
    tail,
    earlier: previous?.reader,
    emit,
  });
  return { firstSeen: log, reader, phase: 'ready', latestRequest: Promise.resolve() };
}

function reportProblem(state: PrinterState, log: AttemptLog, result: LogResult, isStream: boolean): void {
  const problem = problemText(log, result);
  if (problem === undefined || isCancelled(state)) return;
  if (isStream && result.state === 'failed') {
    state.showNotice(notice(`${logText(log)} was interrupted, and is read again: ${result.message}`));
    return;
  }
  state.problems.push(problem);
  state.showNotice(notice(problem, 'warning'));
}

function needsRequest({ phase }: Attempt): boolean {
  return phase === 'ready' || phase === 'streamEnded';
}

function phaseAfter(result: LogResult, isStream: boolean, options: LogOptions): Phase {
  switch (result.state) {
    case 'read':
      return isStream ? 'streamEnded' : 'finished';
    case 'failed':
      // Without --follow, each log gets only one request.
      return options.follow ? 'ready' : 'finished';
    case 'gone':
      return 'finished';
    case 'forbidden':
      return 'forbidden';
  }
}

/** Sends one request for the attempt's log. Only this function changes the attempt's phase. */
async function sendRequest(
  state: PrinterState,
  attempt: Attempt,
  log: AttemptLog,
  isStream: boolean,
): Promise<void> {
  const hadStreamEnded = attempt.phase === 'streamEnded';
  attempt.phase = 'requesting';
  const result = await attempt.reader.read(log, isStream);
  attempt.phase = phaseAfter(result, isStream, state.options);
  if (!needsRequest(attempt)) await attempt.reader.close();

  // With ttlSecondsAfterFinished: 0, the pod is removed just after its log has ended. No line is lost then.
  const wasRemovedAfterEnd = hadStreamEnded && result.state === 'gone';
  if (!wasRemovedAfterEnd) reportProblem(state, log, result, isStream);
}

/** Waits for the open request, and then sends a last one if the log may have more lines. */
async function readRest(state: PrinterState, attempt: Attempt, log: AttemptLog): Promise<void> {
  await attempt.latestRequest;
  if (needsRequest(attempt) && !isCancelled(state)) await sendRequest(state, attempt, log, false);
  await attempt.reader.close();
}

/**
 * Returns the attempt that `log` belongs to. After a restart, it first reads the rest of the previous attempt. It returns
 * undefined if the new attempt must wait for a later poll.
 */
async function findOrStartAttempt(
  state: PrinterState,
  log: AttemptLog,
  label: string,
  tail: number | undefined,
): Promise<Attempt | undefined> {
  const id = `${log.pod} ${log.container}`;
  const known = state.attempts.get(id);
  if (known?.firstSeen.restarts === log.restarts) return known;
  // The container has restarted while a request is open. That request either ends soon, or was sent after the restart
  // and already streams the new attempt. Waiting for it could therefore block the other containers.
  if (known?.phase === 'requesting' && log.isRunning) return undefined;
  // `log` is that of the new attempt. Kubernetes now serves the old one as the container's previous log.
  if (known !== undefined) await readRest(state, known, { ...known.firstSeen, isPrevious: true });
  const attempt = newAttempt(state, log, label, tail, known);
  state.attempts.set(id, attempt);
  return attempt;
}

async function print(
  state: PrinterState,
  log: AttemptLog,
  label: string,
  tail: number | undefined,
): Promise<void> {
  const attempt = await findOrStartAttempt(state, log, label, tail);
  if (attempt === undefined) return;
  // If the container has ended, its stream must end first, so that its lines come before those of the next container.
  if (!log.isRunning) await attempt.latestRequest;
  if (!needsRequest(attempt)) return;
  const isStream = state.options.follow === true && log.isRunning;
  attempt.latestRequest = sendRequest(state, attempt, log, isStream);
  // A stream runs in the background. If it throws, all requests stop, and `finish` throws the error.
  if (isStream) attempt.latestRequest.catch(() => state.cancel.abort());
  else await attempt.latestRequest;
}

async function finish(state: PrinterState, waitMs: number): Promise<void> {
  const timer = setTimeout(() => state.cancel.abort(), waitMs);
  const endings = [...state.attempts.values()].map((attempt) => readRest(state, attempt, attempt.firstSeen));
  await Promise.all(endings).finally(() => clearTimeout(timer));
  if (state.firstMasked === undefined) return;
  const command = kubectlLogs(state.firstMasked);
  state.showNotice(notice(`values that look like secrets are masked; to see them: ${command}`));
}

function isAtEnd({ cancel, attempts }: PrinterState): boolean {
  const isForbidden = [...attempts.values()].some(({ phase }) => phase === 'forbidden');
  return cancel.signal.aborted || isForbidden;
}

/** @param showNotice must drop repeated notices, because each poll can produce the same one */
export function logPrinter(
  session: Session,
  options: LogOptions,
  showNotice: (notice: Notice) => void,
): LogPrinter {
  const state: PrinterState = {
    session,
    options,
    showNotice,
    cancel: new AbortController(),
    attempts: new Map(),
    problems: [],
    lineCount: 0,
  };
  return {
    print: (log, label, tail) => print(state, log, label, tail),
    finish: (waitMs) => finish(state, waitMs),
    problems: state.problems,
    hasStarted: () => state.attempts.size > 0,
    lineCount: () => state.lineCount,
    isAtEnd: () => isAtEnd(state),
  };
}
