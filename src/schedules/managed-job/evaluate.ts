import type { EventDraft, Finding } from '#core/kind/kind.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { MANAGED_BY } from '#kubernetes/api/managed-by.ts';
import { validateJob } from './check.ts';
import { decidePass, type PassDecisions } from './decide-pass.ts';
import type { EvaluationInput, EvaluationState, JobEvaluation, JobStep, Requeue } from './evaluation.ts';
import { type JobSpec, readJobSpec } from './job-spec.ts';
import { hasJobCondition, type JobPass, newJobPass, ownPods } from './pass.ts';
import { type Backoff, backoffText } from './pods/backoff.ts';
import type { Pod } from './pods/pod.ts';
import { BACKOFF_ANNOTATION, BUILT_IN_CONTROLLER } from './resources.ts';
import { endEvents, podEvents, suspensionEvent, UNKNOWN_MODE_EVENT } from './status/events.ts';
import { type JobStatus, readJobStatus, statusJson } from './status/job-status.ts';
import { type NextStatus, nextStatus } from './status/next-status.ts';
import { isFinished, secondsToLive } from './ttl.ts';
import { secondsToDeadline } from './verdict.ts';

/** Slow start: batches double from one pod, so that few creates are attempted if all fail. */
function batches(pods: readonly KubeObject[]): readonly JobStep[] {
  const steps: JobStep[] = [];
  for (let at = 0, size = 1; at < pods.length; at += size, size *= 2)
    steps.push({ verb: 'create', pods: pods.slice(at, at + size) });
  return steps;
}

function release({ object }: Pod): JobStep {
  return { verb: 'release', pod: object };
}

function remove({ object }: Pod): JobStep {
  return { verb: 'delete', pod: object };
}

/** Removes the finalizers first, so that these pods are not counted. */
function removal(pods: readonly Pod[]): readonly JobStep[] {
  return [...pods.filter(({ tracked }) => tracked).map(release), ...pods.map(remove)];
}

function written(status: JobStatus, backoff: Backoff): JobStep {
  return { verb: 'status', status: statusJson(status), backoff: backoffText(backoff) };
}

function change(from: JobStep, to: JobStep): readonly JobStep[] {
  return sameValue(from, to) ? [] : [to];
}

/**
 * Orders the writes so that a crash after any of them is safe. The outcome is recorded before pods are
 * stopped, because stopped pods look like failures and could change it.
 */
function stepsOf(pass: JobPass, decisions: PassDecisions, next: NextStatus): readonly JobStep[] {
  const { managed, stopped } = decisions;
  const { releases } = decisions.count;
  const read = written(pass.status, pass.backoff);
  const last = written(next.after, next.backoffAfter);
  // One status write is enough if no finalizer is removed.
  const first = releases.length === 0 ? last : written(next.before, next.backoffBefore);
  return [
    ...batches(managed.creates),
    ...removal(managed.removals),
    ...change(read, first),
    ...stopped.map(remove),
    ...releases.map(release),
    ...change(first, last),
  ];
}

interface ReadJob {
  readonly spec: JobSpec;
  readonly status: JobStatus;
}

function resting({ job }: EvaluationInput, state: EvaluationState): JobEvaluation {
  return {
    state,
    status: isObject(job.status) ? job.status : {},
    backoff: job.metadata.annotations?.[BACKOFF_ANNOTATION],
    steps: [],
    events: [],
    findings: [],
    waits: [],
  };
}

/** Cleans up a finished Job: removes leftover pod finalizers, and deletes the Job after its TTL. */
function finishedJob(input: EvaluationInput, { spec, status }: ReadJob): JobEvaluation {
  const { job, pods, now } = input;
  const left = ownPods(job, pods).filter(({ tracked }) => tracked);
  const isGoing = job.metadata.deletionTimestamp !== undefined;
  const seconds = isGoing ? undefined : secondsToLive(spec, status, now);
  const isDue = seconds !== undefined && seconds <= 0;
  const steps: readonly JobStep[] = [
    ...left.map(({ object }): JobStep => ({ verb: 'release', pod: object })),
    ...(isDue ? [{ verb: 'deleteJob' } as const] : []),
  ];
  const waits: readonly Requeue[] = seconds === undefined || isDue ? [] : [{ seconds, reason: 'ttl' }];
  return { ...resting(input, 'finished'), steps, waits };
}

/** Waits at least one second. */
function requeueAfter(seconds: number | undefined, reason: Requeue['reason']): readonly Requeue[] {
  return seconds === undefined ? [] : [{ seconds: Math.max(1, seconds), reason }];
}

function waitsOf(pass: JobPass, { managed, verdict }: PassDecisions, after: JobStatus): readonly Requeue[] {
  return verdict === undefined
    ? [...requeueAfter(secondsToDeadline(pass), 'deadline'), ...requeueAfter(managed.delaySeconds, 'backoff')]
    : requeueAfter(secondsToLive(pass.spec, after, pass.now), 'ttl');
}

function eventsOf(pass: JobPass, decisions: PassDecisions, after: JobStatus): readonly EventDraft[] {
  const { managed, stopped, verdict } = decisions;
  const pods = podEvents(managed.creates, [...managed.removals, ...stopped]);
  if (verdict !== undefined)
    return isFinished(after) ? [...pods, ...endEvents(verdict, pass.spec, after)] : pods;
  const isFlipped = hasJobCondition(after, 'Suspended') !== hasJobCondition(pass.status, 'Suspended');
  return isFlipped ? [...pods, suspensionEvent(pass.spec.suspended, pass.now)] : pods;
}

function stateOf({ spec }: JobPass, { verdict }: PassDecisions, after: JobStatus): EvaluationState {
  if (isFinished(after)) return 'finished';
  if (verdict !== undefined) return 'ending';
  return spec.suspended ? 'suspended' : 'active';
}

function unfinishedJob(input: EvaluationInput, { spec, status }: ReadJob): JobEvaluation {
  const { job, pods, now } = input;
  const pass = newJobPass({ job, now, spec, status }, pods);
  const decisions = decidePass(pass, input.findCause);
  const next = nextStatus(pass, decisions);
  return {
    state: stateOf(pass, decisions, next.after),
    status: statusJson(next.after),
    backoff: backoffText(next.backoffAfter),
    verdict: decisions.verdict,
    steps: stepsOf(pass, decisions, next),
    events: eventsOf(pass, decisions, next.after),
    findings: [],
    waits: waitsOf(pass, decisions, next.after).toSorted((a, b) => a.seconds - b.seconds),
  };
}

/** Prefers the API server's validation errors, which are more specific than parse errors. */
function unreadableFields(job: KubeObject, problems: readonly Finding[]): readonly Finding[] {
  const rejections = validateJob(job);
  return [...rejections, ...problems.filter(({ path }) => rejections.length === 0 || path[0] !== 'spec')];
}

/**
 * Computes the ordered writes of one pass over a Job. If the process crashes after any write, the next pass
 * reaches the same counts.
 */
export function evaluateJob(input: EvaluationInput): JobEvaluation {
  const { job, managedBy = MANAGED_BY } = input;
  const problems: Finding[] = [];
  const read = { spec: readJobSpec(job, problems), status: readJobStatus(job, problems) };
  if ((textMember(job.spec, 'managedBy') ?? BUILT_IN_CONTROLLER) !== managedBy)
    return resting(input, 'skipped');
  if (problems.length > 0) return { ...resting(input, 'invalid'), findings: unreadableFields(job, problems) };
  if (isFinished(read.status)) return finishedJob(input, read);
  const rejections = validateJob(job);
  const { completionMode } = read.spec;
  if (completionMode !== 'Indexed' && completionMode !== 'NonIndexed')
    return { ...resting(input, 'unknownMode'), events: [UNKNOWN_MODE_EVENT], findings: rejections };
  // An invalid Job that is being deleted still needs its pods' finalizers removed.
  const isGoing = job.metadata.deletionTimestamp !== undefined;
  if (rejections.length > 0 && !isGoing) return { ...resting(input, 'invalid'), findings: rejections };
  return unfinishedJob(input, read);
}
