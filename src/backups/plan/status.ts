import { ALL_EXCLUDED, isAllExcluded } from '#core/checks/timing-findings.ts';
import type { Settled, SettledSlot, SettleInput } from '#core/kind/kind.ts';
import {
  handledSlot,
  nameTakenFinding,
  type SlotOutcome,
  type StartReasons,
  settledBy,
  specEvent,
  startOutcome,
} from '#core/kind/slot-outcome.ts';
import { isObject } from '#core/object/canonical.ts';
import { conditionOf, withCondition } from '#core/object/condition.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatTimeField, readTime, timeOf } from '#core/object/time-field.ts';
import { memberAt, storedFields, textMembers } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import type { TimingProblem } from '#core/slot/timing.ts';
import { formatInstant, type Instant, later, latestOf } from '#core/time/instant.ts';
import { isCronType } from './schema.ts';

/** The status fields for results, each with the annotation that holds it if the CRD lacks the field. */
export const RESULT_ANNOTATIONS = {
  lastSuccessfulTime: 'minutehand.dev/last-successful-time',
  lastFailureTime: 'minutehand.dev/last-failure-time',
  consecutiveFailures: 'minutehand.dev/consecutive-failures',
};

export function recordedResults({ status }: KubeObject) {
  const count = isObject(status) ? status.consecutiveFailures : undefined;
  return {
    success: timeOf(readTime(status, 'lastSuccessfulTime')),
    failure: timeOf(readTime(status, 'lastFailureTime')),
    failures: typeof count === 'number' && Number.isInteger(count) && count > 0 ? count : 0,
  };
}

function endsOf(runs: readonly Run[], wanted: Run['phase']): readonly Instant[] {
  return runs.flatMap(({ phase, finishedAt }) =>
    phase === wanted && finishedAt !== undefined ? [finishedAt] : [],
  );
}

/** Adds finished runs to the recorded results. A run counts once, and still counts after it is pruned. */
function resultFields(plan: KubeObject, runs: readonly Run[]): JsonObject {
  const before = recordedResults(plan);
  const success = latestOf([...endsOf(runs, 'succeeded'), before.success]);
  const failed = endsOf(runs, 'failed');
  const failure = latestOf([...failed, before.failure]);
  if (success === undefined && failure === undefined) return {};
  const streak = failed.filter((at) => at > (success ?? 0));
  const added = streak.filter((at) => at > (before.failure ?? 0)).length;
  return {
    ...(success !== undefined && { lastSuccessfulTime: formatInstant(success) }),
    ...(failure !== undefined && { lastFailureTime: formatInstant(failure) }),
    consecutiveFailures: Math.max(streak.length, success === before.success ? before.failures + added : 0),
  };
}

const ANCHOR = 'lastScheduleTime';
export const STATUS_FIELDS = [ANCHOR, ...Object.keys(RESULT_ANNOTATIONS), 'conditions'];

const CONDITION = 'Error';

export const FAILED_CREATE = 'CreateRefused';

const START_REASONS: StartReasons = {
  created: 'BackupJobCreated',
  taken: 'NameConflict',
  refused: FAILED_CREATE,
  takenFinding: (name) =>
    nameTakenFinding(
      `the name ${name} is taken by a BackupJob that this Plan does not control`,
      'a Plan does not adopt BackupJobs that have a different owner',
      `delete ${name}; the slot stays due until then`,
    ),
};

interface PlanOutcome extends SlotOutcome {
  /** This tick could not determine whether a conflict or rejection persists. */
  readonly isUndecided?: boolean;
}

/** The event is emitted once each time the schedule becomes invalid. */
function invalid(plan: KubeObject, message: string): SlotOutcome {
  const reason = 'InvalidSchedule';
  const outcome = { problem: { reason, message }, reason };
  const before = conditionOf(plan.status, CONDITION);
  if (before?.status === 'True' && before.reason === reason && before.message === message) return outcome;
  const event = specEvent(plan, reason, message);
  return { ...outcome, event: { ...event, identity: `${event.identity}: ${message}` } };
}

function outcomeOf(plan: KubeObject, { decision, outcomes }: SettleInput): PlanOutcome {
  switch (decision.state) {
    case 'deleting':
    case 'waiting':
    case 'resumed':
      return {};
    case 'badTiming':
      return invalid(plan, problemText(plan, decision.problem));
    case 'never':
      if (isAllExcluded(decision.timing)) return invalid(plan, ALL_EXCLUDED.what);
      return invalid(plan, problemText(plan, { what: 'it does not fire in the next nine years' }));
    case 'held':
    case 'leaving':
    case 'blocked':
    case 'deferred':
      return { isUndecided: true };
    case 'expired': {
      const { slot, lateSeconds } = decision.owed;
      const note = `slot ${formatInstant(slot)} was missed: ${lateSeconds} s late, past the configured deadline`;
      return handledSlot('Warning', 'MissedSchedule', slot, note);
    }
    case 'suspended':
    case 'empty':
    case 'done':
      return { settled: decision.owed?.slot };
    case 'taken':
    case 'fire': {
      const outcome = startOutcome(decision, outcomes, START_REASONS);
      return { ...outcome, isUndecided: outcome.settled === undefined };
    }
  }
}

/** An unknown schedule type is not reported as an error in the expression. */
function problemText({ spec }: KubeObject, problem: TimingProblem | { readonly what: string }): string {
  // A problem in an annotation names its own place.
  if ('path' in problem) return problem.what;
  const { type, cron = '' } = textMembers(memberAt(spec, 'schedule'));
  const shown = JSON.stringify(cron.slice(0, 200));
  if (!('why' in problem) || isCronType({ type })) return `the schedule ${shown} is invalid: ${problem.what}`;
  const unread = cron === '' ? '' : `; the expression ${shown} was not checked`;
  return `the schedule is invalid: ${problem.what}, and ${problem.why}${unread}`;
}

/** A Plan that never had an error has no Error condition. */
function conditionsOf(plan: KubeObject, { decision, now }: SettleInput, outcome: PlanOutcome): JsonObject {
  const { problem, isUndecided } = outcome;
  const before = conditionOf(plan.status, CONDITION);
  const isUnsettled = isUndecided && before?.reason !== 'InvalidSchedule';
  if (!problem && (before === undefined || decision.state === 'deleting' || isUnsettled))
    return storedFields(plan.status, ['conditions']);
  const draft = omitUndefined({
    type: CONDITION,
    status: problem ? 'True' : 'False',
    ...(problem ?? { reason: 'ScheduleValid', message: 'the schedule is valid' }),
    observedGeneration: plan.metadata.generation,
  });
  return { conditions: withCondition(plan.status, draft, now) };
}

function anchorField(status: KubeObject['status'], settled: Instant | undefined): JsonObject {
  const before = readTime(status, ANCHOR);
  const text = formatTimeField(settled ?? timeOf(before), before);
  return text === undefined ? {} : { [ANCHOR]: text };
}

export function computePlanStatus(plan: KubeObject, input: SettleInput): Settled {
  const outcome = outcomeOf(plan, input);
  return settledBy(outcome, {
    ...anchorField(plan.status, later(outcome.settled, input.proved)),
    ...resultFields(plan, input.runs),
    ...conditionsOf(plan, input, outcome),
  });
}

/** Returns the owned status fields of a freshly read object with the anchor advanced. It never moves back. */
export function moveAnchor(plan: KubeObject, { slot }: Pick<SettledSlot, 'slot'>): JsonObject {
  return {
    ...anchorField(plan.status, later(slot, timeOf(readTime(plan.status, ANCHOR)))),
    ...resultFields(plan, []),
    ...storedFields(plan.status, ['conditions']),
  };
}
