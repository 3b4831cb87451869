import type { Finding } from '#core/kind/kind.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { readTime, readTimeValue, timeOf } from '#core/object/time-field.ts';
import { asObject, itemsAt, textMember, valueAt } from '#core/object/value-at.ts';
import type { PartPlay, SimulatedPodExit, SimulatedPodState } from '#core/run/pod-simulator.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { readJobSpec } from './job-spec.ts';
import { isManagedJob } from './order-plan.ts';
import { finishTime, isPodFinished, readPod, statusList, terminatedState } from './pods/pod.ts';

/* Simulates the pod status fields that a kubelet writes and the Job controller reads. */

const NODE = 'simulated';
const TERMINATED = 143;
const GRACE_SECONDS = 30;
const FIRST_RESTART_SECONDS = 10;
const LONGEST_RESTART_SECONDS = 300;

function restartsOf(pod: KubeObject): number {
  const [first] = statusList(readPod(pod), 'containerStatuses');
  return typeof first?.restartCount === 'number' ? first.restartCount : 0;
}

function containerStatuses(pod: KubeObject, state: JsonObject, restarts: JsonObject): readonly JsonObject[] {
  const ready = state.running !== undefined;
  const names = itemsAt(pod.spec, 'containers').flatMap((container) => textMember(container, 'name') ?? []);
  return names.map((name) => ({ name, ready, state, ...restarts }));
}

/** The state of a container that waits to restart. Its restart count increases only when it starts again. */
const BACKING_OFF: JsonObject = { waiting: { reason: 'CrashLoopBackOff' } };

/** The delay doubles with each restart. */
function restartDelay(restarts: number): number {
  return Math.min(FIRST_RESTART_SECONDS * 2 ** restarts, LONGEST_RESTART_SECONDS);
}

/** Returns when the containers started, or when they will restart. */
function turnOf(
  status: JsonObject | undefined,
  restarts: number,
): Pick<SimulatedPodState, 'runsSince' | 'restartsAt'> {
  const since = timeOf(readTime(valueAt(status, ['state', 'running']), 'startedAt'));
  if (since !== undefined) return { runsSince: since };
  if (valueAt(status, ['state', 'waiting']) === undefined) return {};
  const failedAt = timeOf(readTime(valueAt(status, ['lastState', 'terminated']), 'finishedAt'));
  return failedAt === undefined ? {} : { restartsAt: instant(failedAt + restartDelay(restarts)) };
}

function readyCondition(ready: boolean, at: Instant): JsonObject {
  return { type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: formatInstant(at) };
}

function read(pod: KubeObject): SimulatedPodState {
  const known = readPod(pod);
  const { index, phase } = known;
  const createdAt = timeOf(readTimeValue(pod.metadata.creationTimestamp));
  const [first] = statusList(known, 'containerStatuses');
  const exitCode = first === undefined ? undefined : terminatedState(first)?.exitCode;
  const isTaken = phase === 'Failed' && conditionOf(pod.status, 'DisruptionTarget')?.status === 'True';
  const restarts = restartsOf(pod);
  return {
    ...(index === undefined ? {} : { place: index }),
    phase: phase === 'Succeeded' ? 'succeeded' : phase === 'Failed' ? 'failed' : 'running',
    restarts,
    ...turnOf(first, restarts),
    ...(isTaken ? { disrupted: true } : {}),
    ...(createdAt === undefined ? {} : { createdAt }),
    ...(isPodFinished(known) ? { endedAt: finishTime(known) } : {}),
    ...(typeof exitCode === 'number' ? { exitCode } : {}),
  };
}

function begun(pod: KubeObject, at: Instant): KubeObject {
  const running = { running: { startedAt: formatInstant(at) } };
  return {
    ...pod,
    spec: { ...asObject(pod.spec), nodeName: NODE },
    status: {
      phase: 'Running',
      startTime: formatInstant(at),
      conditions: [readyCondition(true, at)],
      containerStatuses: containerStatuses(pod, running, { restartCount: 0 }),
    },
  };
}

function ended(pod: KubeObject, at: Instant, { exitCode, disrupted }: SimulatedPodExit): KubeObject {
  const terminated = { exitCode, finishedAt: formatInstant(at) };
  const taken = disrupted === true ? [{ type: 'DisruptionTarget', status: 'True' }] : [];
  return {
    ...pod,
    status: {
      ...asObject(pod.status),
      phase: exitCode === 0 && disrupted !== true ? 'Succeeded' : 'Failed',
      conditions: [readyCondition(false, at), ...taken],
      containerStatuses: containerStatuses(pod, { terminated }, { restartCount: restartsOf(pod) }),
    },
  };
}

/** With restartPolicy OnFailure, the container restarts and the pod keeps running. */
function failed(
  pod: KubeObject,
  at: Instant,
  { exitCode, disrupted }: SimulatedPodExit,
): KubeObject | undefined {
  if (asObject(pod.spec).restartPolicy !== 'OnFailure' || exitCode === 0 || disrupted === true)
    return undefined;
  const lastState = { terminated: { exitCode, finishedAt: formatInstant(at) } };
  const containers = containerStatuses(pod, BACKING_OFF, { restartCount: restartsOf(pod), lastState });
  const conditions = [readyCondition(false, at)];
  return { ...pod, status: { ...asObject(pod.status), conditions, containerStatuses: containers } };
}

function restarted(pod: KubeObject, at: Instant): KubeObject {
  const running = { running: { startedAt: formatInstant(at) } };
  const containers = containerStatuses(pod, running, { restartCount: restartsOf(pod) + 1 });
  const conditions = [readyCondition(true, at)];
  return { ...pod, status: { ...asObject(pod.status), conditions, containerStatuses: containers } };
}

function stopping(pod: KubeObject, at: Instant): KubeObject {
  const deletionTimestamp = formatInstant(instant(at + GRACE_SECONDS));
  const metadata = { ...pod.metadata, deletionTimestamp, deletionGracePeriodSeconds: GRACE_SECONDS };
  return { ...pod, metadata };
}

function places(job: KubeObject): number {
  const problems: Finding[] = [];
  const { indexed, completions = 0 } = readJobSpec(job, problems);
  return problems.length > 0 ? Number.POSITIVE_INFINITY : indexed ? completions : 0;
}

/** The pod life cycle for `simulate`. */
export const POD_SIMULATOR: PartPlay = {
  isPlayed: isManagedJob,
  places,
  read,
  begun,
  ended,
  failed,
  restarted,
  stopping,
  stopped: (pod, at) => ended(pod, at, { exitCode: TERMINATED }),
  isSpent: (pod) => {
    const { phase, tracked } = readPod(pod);
    return phase === 'Succeeded' && !tracked;
  },
};
