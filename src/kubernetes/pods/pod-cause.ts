import { createdAt } from '#core/decide/stuck-run.ts';
import { errorLines } from '#core/mask/error-lines.ts';
import { plainLine } from '#core/mask/json-line.ts';
import { visibleOutput, withoutArguments, withoutLists } from '#core/mask/log-text.ts';
import type { FailedLog } from '#core/model/container-log.ts';
import { isObject } from '#core/object/canonical.ts';
import { conditionOf } from '#core/object/condition.ts';
import { fnv1a64 } from '#core/object/hash.ts';
import { compareText } from '#core/object/key.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import { shell } from '#core/text/shell-quote.ts';
import { type Instant, latestOf } from '#core/time/instant.ts';
import { type Cause, causeText, type ExitPart, plainCause, RESTARTS, withAdvice, withLead } from './cause.ts';
import { diskAdvice } from './disk-advice.ts';
import { memoryAdvice } from './memory-advice.ts';
import { joinLogs } from './parse-cause.ts';
import { readPodReport } from './pod-report.ts';
import { isStrategyPod } from './strategy-pod.ts';

/** The reason why a run's pod has failed or makes no progress. */
export interface PodCause {
  /**
   * `blocked`: the pod cannot be created or started. `waiting`: it lacks a node or a volume, which often passes.
   * `failed`: a container failed. `hung`, `lingering`: one container has failed or finished, and another keeps the pod alive.
   */
  readonly state: 'blocked' | 'waiting' | 'failed' | 'hung' | 'lingering';
  /** Masked and shortened. */
  readonly cause: Cause;
  /** The command that prints the container's log, if it has run. */
  readonly logs?: string;
  /** The log that may say more than `cause`. */
  readonly failedLog?: FailedLog | undefined;
  /** When the problem began at the earliest: the end of an earlier container, or else the pod's creation. */
  readonly since?: Instant | undefined;
}

const LOG_FALLBACK = 'FallbackToLogsOnError';

const MAX_TEXT = 700;
/** A container that has crashed this often is unlikely to start working. */
const CRASH_LOOP_RESTARTS = 5;
/** The API server cuts `generateName` to this length, and appends five characters. */
const MAX_POD_PREFIX = 58;
/** Container waiting reasons that do not mean that the container cannot start. */
const PASSING: readonly string[] = ['', 'ContainerCreating', 'PodInitializing', 'CrashLoopBackOff'];

/** Makes a message safe to show on one line. It keeps the end, which usually has the error. */
export function excerpt(message: string): string {
  const text = visibleOutput(message).replace(/\s+/g, ' ').trim();
  return text.length > MAX_TEXT ? `…${text.slice(-MAX_TEXT).toWellFormed()}` : text;
}

/** Joins the `reason` and `message` of a condition, a container state or an event. */
export function reasonText(source: Json | undefined, message = 'message'): string {
  return [textMember(source, 'reason'), textMember(source, message)]
    .flatMap((part) => (part ? excerpt(part) : []))
    .join(': ');
}

/** When an event was last seen. */
export function eventTime(event: KubeObject): Instant | undefined {
  const fields = event as JsonObject;
  return latestOf(
    [
      readTime(fields, 'eventTime'),
      readTime(fields, 'deprecatedLastTimestamp'),
      readTime(fields['series'], 'lastObservedTime'),
    ].map(timeOf),
  );
}

/** The Warning events about the objects that `isAbout` accepts, the latest first. */
export function warningsAbout(
  events: readonly KubeObject[],
  isAbout: (name: string, kind: string) => boolean,
): readonly KubeObject[] {
  return events
    .filter(
      ({ type, regarding }) =>
        type === 'Warning' &&
        isAbout(textMember(regarding as Json, 'name') ?? '', textMember(regarding as Json, 'kind') ?? ''),
    )
    .sort((a, b) => (eventTime(b) ?? 0) - (eventTime(a) ?? 0));
}

export function eventText(event: KubeObject): string {
  return reasonText(event as JsonObject, 'note');
}

function containersOf({ status }: KubeObject, ...lists: readonly string[]) {
  return lists
    .flatMap((list) => memberAt(status, list) ?? [])
    .filter(isObject)
    .map(({ name, state, lastState, restartCount }) => {
      const waiting = memberAt(state, 'waiting');
      const ended = memberAt(state, 'terminated');
      const end = ended ?? memberAt(lastState, 'terminated');
      const isRunning = memberAt(state, 'running') !== undefined;
      return { name: String(name), waiting, ended, end, isRunning, restarts: Number(restartCount ?? 0) };
    });
}

function logsCommand({ metadata }: KubeObject, container: string, isPrevious = false): { logs?: string } {
  const command = shell`kubectl logs -n ${metadata.namespace ?? 'default'} ${metadata.name} -c ${container}`;
  const logs = isPrevious ? `${command} --previous` : command;
  // The user pastes this command into a shell, so omit it if a name contains unsafe characters.
  return /^[\w .-]+$/.test(logs) ? { logs } : {};
}

/** The names of the containers whose termination message is the end of their log, unless they write their own. */
function containersWithLogFallback({ spec }: KubeObject): readonly string[] {
  return ['containers', 'initContainers']
    .flatMap((list) => memberAt(spec, list) ?? [])
    .filter((container) => textMember(container, 'terminationMessagePolicy') === LOG_FALLBACK)
    .flatMap((container) => textMember(container, 'name') ?? []);
}

/** The kubelet copies at most 80 lines and 2,048 bytes of a log. */
function mayBeCut(message: string): boolean {
  return message.split('\n').length >= 80 || new TextEncoder().encode(message).length >= 2040;
}

function failedLogOf(
  pod: KubeObject,
  container: string,
  end: Json | undefined,
  isPrevious: boolean,
): FailedLog | undefined {
  const message = textMember(end, 'message') ?? '';
  const isWhole = message !== '' && !mayBeCut(message);
  if (isWhole && containersWithLogFallback(pod).includes(container)) return undefined;
  const { namespace = 'default', name } = pod.metadata;
  const id = fnv1a64([namespace, name, container, textMember(end, 'finishedAt')].join(' '));
  return { id, namespace, pod: name, container, isPrevious, message };
}

/** The log of a failed tick ends with a JSON line whose message includes the cause. */
function tickSummary(log: string): string | undefined {
  return /"msg":"(tick (?:[^"\\]|\\.)*)","type":"tick"/.exec(log)?.[1]?.replace(/\\(["\\])/g, '$1');
}

/** A strategy's message has advice, and the driver reads its words. Any other is treated as a program's output. */
function terminationText(pod: KubeObject, message: string): string {
  const lines = message.split('\n');
  if (isStrategyPod(pod)) return excerpt(lines.map(withoutLists).join('\n'));
  const summary = tickSummary(message);
  if (summary !== undefined) return excerpt(summary);
  if (lines.length === 1) return excerpt(withoutArguments(visibleOutput(plainLine(message))));
  // A line that has lost its start may be the rest of a traced command.
  const whole = mayBeCut(message) ? lines.slice(1) : lines;
  return errorLines(whole.join('\n')).join(' ');
}

/** A container can neither crash nor fail to start before the init containers ahead of it have succeeded. */
function afterInitContainers(pod: KubeObject, other: Instant | undefined): Pick<PodCause, 'since'> {
  const done = containersOf(pod, 'initContainerStatuses').filter(
    ({ ended }) => memberAt(ended, 'exitCode') === 0,
  );
  const since = latestOf([other, ...done.map(({ ended }) => timeOf(readTime(ended, 'finishedAt')))]);
  return since === undefined ? {} : { since };
}

function exitCause(
  pod: KubeObject,
  { name, waiting, ended, end }: ReturnType<typeof containersOf>[number],
): Cause {
  const reason = textMember(end, 'reason') ?? 'Error';
  const message = readPodReport(textMember(end, 'message') ?? '').error;
  const exit: ExitPart = {
    kind: 'exit',
    container: name,
    code: Number(memberAt(end, 'exitCode')),
    reason: reason === 'Error' ? undefined : reason,
    restart: ended ? undefined : RESTARTS[waiting ? 'waiting' : 'done'],
    detail: terminationText(pod, message) || undefined,
  };
  const advice = reason === 'OOMKilled' ? memoryAdvice(pod, name) : undefined;
  return advice === undefined ? [exit] : [exit, ...plainCause(advice)];
}

function containerCause(pod: KubeObject): PodCause | undefined {
  const containers = containersOf(pod, 'containerStatuses', 'initContainerStatuses');
  const blocked = containers.find(({ waiting }) => !PASSING.includes(textMember(waiting, 'reason') ?? ''));
  if (blocked !== undefined)
    return {
      state: 'blocked',
      cause: plainCause(`container ${blocked.name} cannot start: ${reasonText(blocked.waiting)}`),
      ...afterInitContainers(pod, timeOf(readTime(blocked.end, 'finishedAt'))),
    };
  const failed = containers.find(({ end }) => isObject(end) && end['exitCode'] !== 0);
  if (failed === undefined) return undefined;
  const { name, waiting, ended, end, restarts } = failed;
  const cause = exitCause(pod, failed);
  const other = containersOf(pod, 'containerStatuses').find(({ isRunning }) => isRunning);
  const failedLog = failedLogOf(pod, name, end, ended === undefined);
  if (ended && other && restarts === 0) {
    const since = timeOf(readTime(ended, 'finishedAt')) ?? createdAt(pod);
    const hung = withLead(`container ${other.name} is still running, but `, cause);
    return { state: 'hung', cause: hung, since, failedLog, ...logsCommand(pod, name) };
  }
  const state = waiting && restarts >= CRASH_LOOP_RESTARTS ? 'blocked' : 'failed';
  const start = state === 'blocked' && afterInitContainers(pod, timeOf(readTime(pod.status, 'startTime')));
  return { state, cause, ...start, failedLog, ...logsCommand(pod, name, ended === undefined) };
}

/** Diagnoses a pod that the kubelet, a drain or the scheduler has stopped. */
function stopCause({ status, metadata }: KubeObject, phase: string): PodCause | undefined {
  const disruption = conditionOf(status, 'DisruptionTarget');
  const hasEnded = phase === 'Failed' || metadata.deletionTimestamp !== undefined;
  const isDisrupted = hasEnded && disruption?.['status'] === 'True';
  const hasMessage = Boolean(textMember(status, 'message'));
  if (!hasMessage && !isDisrupted && textMember(status, 'reason') !== 'Evicted') return undefined;
  const own = reasonText(status);
  const parts = hasMessage || !isDisrupted ? [own] : [own, reasonText(disruption)];
  return { state: 'failed', cause: [{ kind: 'stop', detail: parts.filter(Boolean).join(': ') }] };
}

/** Whether the pod is pending, and no init container is running. */
export function isStarting(pod: KubeObject): boolean {
  return (
    (textMember(pod.status, 'phase') ?? 'Pending') === 'Pending' &&
    !containersOf(pod, 'initContainerStatuses').some(({ isRunning }) => isRunning)
  );
}

/** The kubelet's short `Error: ErrImagePull` follows its event with the details. */
function firstDetailed(events: readonly KubeObject[]): KubeObject | undefined {
  return events.find(({ note }) => !/^Error: \w+$/.test(String(note))) ?? events[0];
}

/** Says why a pod has reached its own deadline without starting. The kubelet may have replaced the waiting state by then. */
function obstacleBeforeDeadline(pod: KubeObject, events: readonly KubeObject[]): Cause | undefined {
  if (textMember(pod.status, 'reason') !== 'DeadlineExceeded') return undefined;
  const ofContainer = containerCause(pod);
  if (ofContainer?.state === 'blocked') return ofContainer.cause;
  const containers = containersOf(pod, 'containerStatuses', 'initContainerStatuses');
  if (containers.some(({ isRunning, end }) => isRunning || textMember(end, 'startedAt'))) return undefined;
  const warnings = warningsAbout(events, (name, kind) => kind === 'Pod' && name === pod.metadata.name);
  // This deadline starts once the pod has a node.
  const onNode = warnings.filter(
    ({ reason }) => reason !== 'DeadlineExceeded' && reason !== 'FailedScheduling',
  );
  const event = firstDetailed(onNode);
  return event && plainCause(`it had not started: ${eventText(event)}`);
}

function observedCause(pod: KubeObject, events: readonly KubeObject[]): PodCause | undefined {
  const phase = textMember(pod.status, 'phase') ?? 'Pending';
  if (phase === 'Succeeded') return undefined;
  // An eviction also kills the containers.
  const stopped = stopCause(pod, phase);
  const obstacle = obstacleBeforeDeadline(pod, events);
  if (stopped && obstacle) return { ...stopped, cause: [...stopped.cause, ...obstacle] };
  const cause = stopped ?? containerCause(pod);
  if (cause !== undefined) return cause;
  const scheduled = conditionOf(pod.status, 'PodScheduled');
  if (scheduled?.['status'] === 'False' && scheduled['reason'] !== 'SchedulingGated')
    return { state: 'waiting', cause: plainCause(`the pod cannot be scheduled: ${reasonText(scheduled)}`) };
  const main = containersOf(pod, 'containerStatuses');
  const [done, running] = [main.find(({ ended }) => ended), main.find(({ isRunning }) => isRunning)];
  if (done && running) {
    const text = `container ${done.name} has finished, but container ${running.name} is still running`;
    const since = timeOf(readTime(done.ended, 'finishedAt')) ?? createdAt(pod);
    return { state: 'lingering', cause: plainCause(text), since, ...logsCommand(pod, running.name) };
  }
  if (!isStarting(pod)) return undefined;
  const warning = warningsAbout(events, (name, kind) => kind === 'Pod' && name === pod.metadata.name).find(
    ({ reason }) => reason !== 'FailedScheduling' || scheduled?.['status'] !== 'True',
  );
  return warning && { state: 'waiting', cause: plainCause(`the pod cannot start: ${eventText(warning)}`) };
}

/** OpenEBS's LVM and ZFS drivers refuse to mount a volume beside the application. */
function sharedMountAdvice(pod: KubeObject, cause: Cause): string | undefined {
  if (!isStrategyPod(pod) || !causeText(cause).includes('verifyMount: device already mounted'))
    return undefined;
  return 'OpenEBS mounts a volume in a second pod only if its LVMVolume or ZFSVolume has spec.shared: "yes"';
}

/** Diagnoses a pod. Returns undefined if it has succeeded, is running normally or is starting without an error. */
export function podCause(pod: KubeObject, events: readonly KubeObject[] = []): PodCause | undefined {
  const found = observedCause(pod, events);
  const advice = found && (diskAdvice(pod, found.cause) ?? sharedMountAdvice(pod, found.cause));
  return advice ? { ...found, cause: withAdvice(found.cause, excerpt(advice)) } : found;
}

/** Whether a container has ended for good, and another keeps the pod alive. */
export function outlastsContainer(pod: KubeObject): boolean {
  const main = containersOf(pod, 'containerStatuses');
  const hasEnded = main.some(
    ({ ended, restarts }) => ended && (restarts === 0 || memberAt(ended, 'exitCode') === 0),
  );
  return hasEnded && main.some(({ isRunning }) => isRunning);
}

/** Whether a container of the pod has ended at least once. */
export function hasRun(pod: KubeObject): boolean {
  return containersOf(pod, 'containerStatuses').some(({ end }) => end !== undefined);
}

/** The command that prints the log of the pod's first running container. */
export function runningLogs(pod: KubeObject): string | undefined {
  const containers = containersOf(pod, 'containerStatuses');
  const inits = containersOf(pod, 'initContainerStatuses');
  // Sidecars among the init containers start first, and keep running.
  const running = [...containers, ...inits.toReversed()].find(({ isRunning }) => isRunning);
  return running && logsCommand(pod, running.name).logs;
}

/** Whether the pod can still run. */
export function isLivePod({ status, metadata }: KubeObject): boolean {
  return !['Succeeded', 'Failed'].includes(textMember(status, 'phase') ?? '') && !metadata.deletionTimestamp;
}

/**
 * Diagnoses a Job from its pods, preferring live and newer ones. Without a live pod it also uses Warning events,
 * which outlast deleted pods.
 */
export function jobCause(
  job: string,
  pods: readonly KubeObject[],
  events: readonly KubeObject[],
): PodCause | undefined {
  const live = pods.filter(isLivePod);
  const age = ({ metadata }: KubeObject): string => `${metadata.creationTimestamp} ${metadata.name}`;
  const [cause] = (live.length > 0 ? live : pods)
    .toSorted((a, b) => compareText(age(b), age(a)))
    .flatMap((pod) => {
      const found = podCause(pod, events);
      return found ? { since: createdAt(pod), ...found } : [];
    });
  if (cause !== undefined || live.length > 0) return cause;
  const warnings = warningsAbout(events, (name, kind) =>
    kind === 'Pod'
      ? name.slice(0, -5) === `${job}-`.slice(0, MAX_POD_PREFIX)
      : kind === 'Job' && name === job,
  );
  const rejected = warnings.find(({ reason }) => reason === 'FailedCreate');
  if (rejected !== undefined && pods.length === 0)
    return { state: 'blocked', cause: plainCause(eventText(rejected)) };
  const ofPods = warnings.filter(({ regarding }) => textMember(regarding as Json, 'kind') === 'Pod');
  const event = firstDetailed(ofPods);
  return event && { state: 'failed', cause: [{ kind: 'lastEvent', detail: eventText(event) }] };
}

/** Formats a cause and its log command for a status message. */
export function podCauseText({ cause, logs }: PodCause): string {
  return joinLogs({ text: causeText(cause), logs });
}
