import { diagnoseJob, isJobStalled } from '#api/job-trouble.ts';
import { MANAGED_BY } from '#api/managed-by.ts';
import { JOB } from '#api/resources.ts';
import { jobCause } from '#core/decide/pod-cause.ts';
import type { OrderInput, OrderPlan, OrderState } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import { textMember } from '#core/object/canonical.ts';
import { conditionOf, isConditionTrue } from '#core/object/condition.ts';
import type { Json, KubeObject, SourcedObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import { validateJob } from './check.ts';
import { evaluateJob } from './evaluate.ts';
import type { JobEvaluation } from './evaluation.ts';
import { causeFacts, jobFacts, type OutcomeReason, recordedFacts } from './facts.ts';
import { orderSteps } from './order-steps.ts';
import { combinePodEvents } from './status/events.ts';
import type { Verdict } from './verdict.ts';

export function isManagedJob({ kind, spec }: KubeObject): boolean {
  return kind === JOB.kind && textMember(spec, 'managedBy') === MANAGED_BY;
}

/** How a finished Job ended, by its conditions. */
export function finishedJobOutcome(
  status: Json | undefined,
): Pick<OrderPlan, 'outcome' | 'reason' | 'detail'> {
  const outcome = isConditionTrue(status, 'Complete') ? 'succeeded' : 'failed';
  const condition = conditionOf(status, outcome === 'succeeded' ? 'Complete' : 'Failed');
  const reason = textMember(condition, 'reason');
  const detail = textMember(condition, 'message');
  return {
    outcome,
    ...(reason === undefined || reason === '' ? {} : { reason }),
    ...(detail === undefined || detail === '' ? {} : { detail }),
  };
}

interface JobState extends Pick<OrderPlan, 'outcome' | 'reason' | 'detail'> {
  readonly state: OrderState;
}

function finishedState({ status, verdict }: JobEvaluation): JobState {
  const end = finishedJobOutcome(status);
  if (verdict === undefined) return { ...end, state: 'finished' };
  // The Job finishes in this pass.
  return { state: end.outcome ?? 'failed', ...reasonOf(verdict) };
}

function reasonOf({ reason, message }: Verdict): Pick<OrderPlan, 'reason' | 'detail'> {
  return { reason, detail: message };
}

function unfinishedState(job: KubeObject, { state, steps }: JobEvaluation): JobState {
  if (job.metadata.deletionTimestamp !== undefined)
    return { state: steps.length > 0 ? 'releasing' : 'deleting', detail: 'its pods are counted' };
  if (state === 'suspended') return { state: 'suspended', reason: 'JobSuspended' };
  return { state: isStarting(job) ? 'started' : 'running' };
}

function invalidState([first]: readonly Finding[]): JobState {
  return { state: 'invalid', ...(first === undefined ? {} : { reason: first.code, detail: first.what }) };
}

/** Returns the `invalid` state if the API server would reject the Job. */
export function rejectedState(job: KubeObject): (JobState & Pick<OrderPlan, 'findings'>) | undefined {
  const findings = validateJob(job);
  return findings.length === 0 ? undefined : { ...invalidState(findings), findings };
}

function jobStateOf(job: KubeObject, evaluation: JobEvaluation): JobState {
  const { state, verdict } = evaluation;
  switch (state) {
    case 'skipped':
      return { state: 'foreign' };
    case 'invalid':
      return invalidState(evaluation.findings);
    case 'unknownMode':
      return {
        state: 'invalid',
        reason: 'UnknownCompletionMode',
        detail: 'its completion mode is not known',
      };
    case 'finished':
      return finishedState(evaluation);
    case 'ending':
      return { state: 'running', ...(verdict === undefined ? {} : reasonOf(verdict)) };
    case 'suspended':
    case 'active':
      return unfinishedState(job, evaluation);
  }
}

function isStarting({ status }: KubeObject): boolean {
  return textMember(status, 'startTime') === undefined;
}

function decidedBy({ verdict, state, status }: JobEvaluation): OutcomeReason {
  if (verdict !== undefined) return { reason: verdict.reason, message: verdict.message };
  if (state !== 'finished') return { reason: undefined, message: undefined };
  const { reason, detail } = finishedJobOutcome(status);
  return { reason, message: detail };
}

export function planJob(
  source: SourcedObject,
  pods: readonly KubeObject[],
  { now, live }: OrderInput,
): OrderPlan {
  const { object: job } = source;
  const cause =
    isJobStalled(job, now) || isConditionTrue(job.status, 'Failed')
      ? diagnoseJob(job, pods, live)
      : undefined;
  // A restarted container can be ready again when the Job reaches its limit.
  const findCause = () => (cause ?? jobCause(job.metadata.name, pods, []))?.text;
  const evaluation = evaluateJob({ job, pods, now, findCause, settings: { managedBy: MANAGED_BY } });
  return {
    type: JOB,
    source,
    ...jobStateOf(job, evaluation),
    turns: evaluation.waits.map(({ seconds, reason }) => ({ at: instant(now + seconds), reason })),
    steps: orderSteps(job, evaluation),
    events: combinePodEvents(evaluation.events),
    findings: evaluation.findings,
    facts: [...causeFacts(cause), ...jobFacts(job, evaluation, decidedBy(evaluation), now)],
  };
}

/** Takes no action on an incomplete pod list, because missing pods would count as deleted. */
export function planUnreadable(source: SourcedObject, reason: string): OrderPlan {
  return {
    type: JOB,
    source,
    state: 'unreadable',
    detail: `its pods could not be read: ${reason}`,
    steps: [],
    events: [],
    findings: [],
    facts: recordedFacts(source.object),
  };
}
