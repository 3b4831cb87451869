/**
 * Shows the log of one run, for `logs` and `run --follow`: that of each container of each pod, in the order in which
 * they started. This file polls the pods and chooses the logs, and log-printer.ts reads them. An attempt is one start
 * of a container.
 */

import { announceNotices, POLL_MS, progressReporter } from '#app/health/status/wait.ts';
import type { Session } from '#app/session/load/session.ts';
import { type Notice, notice } from '#app/session/result.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { listed, plural } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';
import { isLivePod } from '#kubernetes/pods/pod-cause.ts';
import { type AttemptLog, attemptLogs, containerNames, retriedPods } from '#kubernetes/pods/pod-logs.ts';
import { kubectlLogs, type LogOptions, type LogPrinter, logPrinter } from './log-printer.ts';
import { type RunState, readRunState, whyNoLog } from './read-run.ts';

/** Each running container needs a connection, and the client has a limited number of them. */
const MAX_PODS = 20;
/** The time for a log to end once its run is over. A lost node never ends it. */
const CLOSING_MS = 10_000;

export interface RunLog {
  /** As last read. */
  readonly run: KubeObject;
  /** Why no line was shown. */
  readonly reason: string | undefined;
}

interface Viewer {
  readonly options: LogOptions;
  readonly printer: LogPrinter;
  /** Shows a notice, unless the same message has been shown. */
  readonly showOnce: (notice: Notice) => void;
  /** The names of the pods that are left out. */
  readonly hidden: Set<string>;
}

/** Returns a function that shows each notice once, although every poll repeats it. */
function noticeWriter(session: Session): Viewer['showOnce'] {
  const shown = new Set<string>();
  return (one) => {
    if (!shown.has(one.message)) session.notices.push(one);
    shown.add(one.message);
    announceNotices(session);
  };
}

function logsOf(pod: KubeObject, { container }: LogOptions): readonly AttemptLog[] {
  return attemptLogs(pod).filter((log) => container === undefined || log.container === container);
}

/** Leaves out these pods, and says how to see them. `noun` describes them in that notice. */
function hide({ hidden, showOnce }: Viewer, pods: readonly KubeObject[], noun: string): void {
  const last = pods.at(-1)?.metadata;
  if (last === undefined) return;
  for (const { metadata } of pods) hidden.add(metadata.name);
  const command = shell`kubectl logs -n ${last.namespace ?? ''} ${last.name} --all-containers`;
  showOnce(notice(`leaving out ${plural(pods.length, noun)}; to see the last one: ${command}`));
}

/** Leaves out the failed pods that have been retried, and the oldest of very many. */
function hideEarlierPods(viewer: Viewer, { pods }: RunState): void {
  hide(viewer, retriedPods(pods), 'earlier failed pod');
  const rest = pods.filter((pod) => !viewer.hidden.has(pod.metadata.name) && attemptLogs(pod).length > 0);
  hide(viewer, rest.slice(0, -MAX_PODS), 'earlier pod');
}

/**
 * The prefix of a line: the pod if the Job has several, and the container if several are shown, as in
 * `report-x7k2p/main`.
 */
function labelOf(log: AttemptLog, pod: KubeObject, { job }: RunState, { container }: LogOptions): string {
  const isParallel = ['parallelism', 'completions'].some((field) => Number(memberAt(job?.spec, field)) > 1);
  const showsSeveralContainers = container === undefined && containerNames(pod.spec).length > 1;
  const parts: string[] = [];
  if (isParallel) parts.push(log.pod);
  if (showsSeveralContainers) parts.push(log.container);
  return parts.join('/');
}

function hasRunningContainer(pod: KubeObject): boolean {
  return attemptLogs(pod).some(({ isRunning }) => isRunning);
}

/**
 * Whether no container runs and one has yet to start, as during an image pull. The command then reports what it waits
 * for.
 */
function awaitsContainer({ pods }: RunState): boolean {
  const latest = pods.at(-1);
  if (latest === undefined) return true;
  const startedCount = attemptLogs(latest).length;
  const containerCount = containerNames(latest.spec).length;
  // A pod that is no longer live starts nothing more. If it never started a container, the wait is for its replacement.
  const expectsContainer = isLivePod(latest) ? startedCount < containerCount : startedCount === 0;
  return expectsContainer && !pods.some(hasRunningContainer);
}

async function printPod(
  viewer: Viewer,
  state: RunState,
  pod: KubeObject,
  tail: number | undefined,
): Promise<void> {
  const { options, printer, showOnce } = viewer;
  for (const log of logsOf(pod, options)) {
    if (printer.isAtEnd()) return;
    const label = labelOf(log, pod, state, options);
    // Among several pods, a heading names the pod, unless the label of each line does.
    const needsHeading = state.pods.length > 1 && !label.startsWith(log.pod);
    if (needsHeading) showOnce(notice(`the log of the pod ${log.pod}:`));
    if (log.restarts > 0) showOnce(notice(restartText(log)));
    await printer.print(log, label, tail);
  }
}

/** Each poll passes all logs to the printer again. The printer remembers its place in each, and prints only new lines. */
async function printNewLogs(viewer: Viewer, state: RunState, tail?: number): Promise<void> {
  const shown = state.pods.filter(({ metadata }) => !viewer.hidden.has(metadata.name));
  // Running pods beyond the limit get their turn when others have ended.
  const postponed = state.isOver ? [] : shown.filter(hasRunningContainer).slice(MAX_PODS);
  for (const pod of shown) if (!postponed.includes(pod)) await printPod(viewer, state, pod, tail);
}

function restartText(log: AttemptLog): string {
  const text = `the container ${log.container} in the pod ${log.pod} was restarted ${plural(log.restarts, 'time')}`;
  if (!log.isRunning) return text;
  return `${text}; to see its previous attempt: ${kubectlLogs({ ...log, isPrevious: true })}`;
}

/** Explains why no line was printed. Undefined if one was, or if `--tail 0` asked for none. */
async function whyNoLine(session: Session, { printer, options }: Viewer, state: RunState) {
  const hasFoundLog = printer.hasStarted();
  const wantsNoOldLines = options.tail === 0 && hasFoundLog;
  if (printer.lineCount() > 0 || wantsNoOldLines) return undefined;
  if (hasFoundLog) return printer.problems[0] ?? 'its containers have printed nothing';
  const names = containerNames(state.pods.at(-1)?.spec);
  const { container } = options;
  if (container !== undefined && names.length > 0 && !names.includes(container))
    return `it has no container ${container}; choose one of ${listed(names, names.length)}`;
  // Nothing was passed to the printer, so any container that has started is one that `--container` leaves out.
  const hasOtherContainerStarted = state.pods.some((pod) => attemptLogs(pod).length > 0);
  return hasOtherContainerStarted ? `its container ${container} has not started` : whyNoLog(session, state);
}

/** Prints the log. With `follow`, it polls for new containers until the run is over or `seconds` have passed. */
export async function showRunLog(
  session: Session,
  kind: ScheduleKind,
  run: KubeObject,
  options: LogOptions & { readonly onPoll?: (run: KubeObject) => Promise<void> },
  seconds = Infinity,
): Promise<RunLog> {
  const showOnce = noticeWriter(session);
  const printer = logPrinter(session, options, showOnce);
  const viewer = { options, printer, showOnce, hidden: new Set<string>() };
  const reportProgress = progressReporter(session);
  const deadlineMs = performance.now() + seconds * 1000;
  const needsAnotherPoll = ({ isOver }: RunState): boolean =>
    options.follow === true &&
    !isOver &&
    !printer.isAtEnd() &&
    performance.now() < deadlineMs &&
    !session.ports.isStopped();

  let state = await readRunState(session, kind, run);
  hideEarlierPods(viewer, state);
  await printNewLogs(viewer, state, options.tail);
  // If the first list of pods fails, a permission is probably missing, so polling is useless. A later failure is retried.
  const canFollow = state.whyPodsUnread === undefined;
  while (canFollow && needsAnotherPoll(state)) {
    if (awaitsContainer(state)) await reportProgress(state.run);
    await options.onPoll?.(state.run);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    state = await readRunState(session, kind, state.run);
    // `--tail` applies only to the first poll. A container that starts later is printed from its first line.
    await printNewLogs(viewer, state);
  }
  await printer.finish(state.isOver ? CLOSING_MS : 0);

  const reason = session.ports.isStopped() ? undefined : await whyNoLine(session, viewer, state);
  // If the printer had problems, it has already shown them as warnings.
  if (reason !== undefined && printer.problems.length === 0)
    showOnce(notice(`${keyText(keyOf(run))} has no log: ${reason}`));
  return { run: state.run, reason };
}
