import type { OrderInput, OrderPlan, OrderState } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import { planOf } from '#core/kind/order-parts.ts';
import { isObject } from '#core/object/canonical.ts';
import { conditionOf, isConditionTrue } from '#core/object/condition.ts';
import type { Json, KubeObject, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { textMember } from '#core/object/value-at.ts';
import { instant } from '#core/time/instant.ts';
import { diagnoseJob, isJobStalled } from '#kubernetes/api/job-trouble.ts';
import { MANAGED_BY, managerWarnings } from '#kubernetes/api/managed-by.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { jobCause } from '#kubernetes/pods/pod-cause.ts';
import { validateJob } from './check.ts';
import { evaluateJob } from './evaluate.ts';
import type { JobEvaluation } from './evaluation.ts';
import { causeFacts, jobFacts, recordedFacts } from './facts.ts';
import { orderSteps } from './order-steps.ts';
import { combinePodEvents } from './status/events.ts';
import { hasEnded } from './ttl.ts';
import type { JobOutcome } from './verdict.ts';

export function isManagedJob({ kind, spec }: KubeObject): boolean {
  return kind === JOB.kind && textMember(spec, 'managedBy') === MANAGED_BY;
}

/** How a finished Job ended, by its conditions. */
function finishedJobOutcome(status: Json | undefined): Pick<OrderPlan, 'outcome' | 'reason' | 'detail'> {
  const outcome = isConditionTrue(status, 'Complete') ? 'succeeded' : 'failed';
  const condition = conditionOf(status, outcome === 'succeeded' ? 'Complete' : 'Failed');
  const reason = textMember(condition, 'reason') || undefined;
  const detail = textMember(condition, 'message') || undefined;
  return omitUndefined({ outcome, reason, detail });
}

interface JobState extends Pick<OrderPlan, 'outcome' | 'reason' | 'detail'> {
  readonly state: OrderState;
}

function reasonOf({ reason, message }: JobOutcome): Pick<OrderPlan, 'reason' | 'detail'> {
  return { reason, detail: message };
}

function unfinishedState(job: KubeObject, { state, steps }: JobEvaluation): JobState {
  if (job.metadata.deletionTimestamp !== undefined)
    return { state: steps.length > 0 ? 'releasing' : 'deleting', detail: 'its pods are counted' };
  if (state === 'suspended') return { state: 'suspended', reason: 'JobSuspended' };
  return { state: textMember(job.status, 'startTime') === undefined ? 'started' : 'running' };
}

function invalidState([first]: readonly Finding[]): JobState {
  return { state: 'invalid', ...(first === undefined ? {} : { reason: first.code, detail: first.what }) };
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
    case 'finished': {
      const end = finishedJobOutcome(evaluation.status);
      // With a verdict, the Job finishes in this pass.
      return verdict
        ? { state: end.outcome ?? 'failed', ...reasonOf(verdict) }
        : { ...end, state: 'finished' };
    }
    case 'ending':
      return { state: 'running', ...(verdict === undefined ? {} : reasonOf(verdict)) };
    case 'suspended':
    case 'active':
      return unfinishedState(job, evaluation);
  }
}

function decidedBy({ verdict, state, status }: JobEvaluation): Pick<OrderPlan, 'reason' | 'detail'> {
  if (verdict !== undefined) return reasonOf(verdict);
  return state === 'finished' ? finishedJobOutcome(status) : {};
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
  const findCause = () => causeText((cause ?? jobCause(job.metadata.name, pods, []))?.cause);
  const evaluation = evaluateJob({ job, pods, now, findCause });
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
  const detail = `its pods could not be read: ${reason}`;
  return planOf(JOB, source, 'unreadable', { detail, facts: recordedFacts(source.object) });
}

/** Reports a Job in observe mode, from its status alone. */
export function planObserved(source: SourcedObject): OrderPlan {
  const { object } = source;
  const facts = recordedFacts(object);
  if (hasEnded(object))
    return planOf(JOB, source, 'finished', { facts, ...finishedJobOutcome(object.status) });
  const findings = validateJob(object);
  if (findings.length > 0)
    return planOf(JOB, source, 'invalid', { facts, findings, ...invalidState(findings) });
  const detail = 'set managedJobs: manage in the configuration to run it';
  return planOf(JOB, source, 'observed', { facts, detail });
}

export function misspelledManagerFindings({ kind, spec }: KubeObject): readonly Finding[] {
  return kind === JOB.kind && isObject(spec) ? managerWarnings(spec, ['spec']) : [];
}

/** Warns about a Job whose `managedBy` looks like a misspelling of ours. */
export function planMisspelledManager(source: SourcedObject): readonly OrderPlan[] {
  const findings = hasEnded(source.object) ? [] : misspelledManagerFindings(source.object);
  if (findings.length === 0) return [];
  return [planOf(JOB, source, 'foreign', { findings })];
}
