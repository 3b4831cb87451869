import type { Settled, SettledSlot, SettleInput } from '#core/kind/kind.ts';
import { scheduleTimes } from '#core/kind/schedule-times.ts';
import {
  handledSlot,
  nameTakenFinding,
  type SlotOutcome,
  type StartReasons,
  settledBy,
  startOutcome,
} from '#core/kind/slot-outcome.ts';
import { unknownPhaseFindings } from '#core/kind/unknown-phase.ts';
import { withCondition } from '#core/object/condition.ts';
import { compareText } from '#core/object/key.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { storedFields } from '#core/object/value-at.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { formatInstant, type Instant, later } from '#core/time/instant.ts';
import { droppedBacklogEvents, isReleasedForm } from './released.ts';
import type { PolicySpec } from './schema.ts';

export const STATUS_FIELDS = ['lastScheduleTime', 'lastSuccessfulTime', 'active', 'conditions'];

export const FAILED_CREATE = 'StampFailed';

const START_REASONS: StartReasons = {
  created: 'StampedRun',
  taken: FAILED_CREATE,
  refused: FAILED_CREATE,
  takenFinding: (name) =>
    nameTakenFinding(
      `the name ${name} is taken by an EtcdDefrag that this policy does not control`,
      'a policy does not adopt runs that have a different owner',
      `delete or rename ${name}; the slot stays due until then`,
    ),
};

function inactive(reason: string, message: string): SlotOutcome {
  return { problem: { reason, message }, reason };
}

function outcomeOf({ decision, outcomes }: SettleInput): SlotOutcome {
  switch (decision.state) {
    case 'deleting':
    case 'waiting':
    case 'leaving':
    case 'blocked':
    case 'deferred':
      return {};
    case 'badTiming':
      return inactive('InvalidSchedule', decision.problem.what);
    case 'never': {
      const message = `the schedule ${decision.timing.expression} does not fire in the next nine years`;
      return inactive('InvalidSchedule', message);
    }
    case 'suspended':
      return { ...inactive('Suspended', 'spec.suspend is true'), settled: decision.owed?.slot };
    case 'resumed':
      return { settled: decision.owed.slot, reason: 'Suspended' };
    case 'expired': {
      const { slot, lateSeconds } = decision.owed;
      const note = `slot ${formatInstant(slot)} was skipped: ${lateSeconds} s late, beyond startingDeadlineSeconds`;
      return handledSlot('Warning', 'MissedSchedule', slot, note);
    }
    case 'held': {
      const { slot } = decision.owed;
      const names = decision.by.map((run) => run.object.metadata.name).join(', ');
      const note = `slot ${formatInstant(slot)} was skipped: ${names} is still active`;
      return handledSlot('Normal', 'ConcurrencyForbidden', slot, note);
    }
    case 'empty':
    case 'done':
      return { settled: decision.owed.slot };
    case 'taken':
    case 'fire':
      return startOutcome(decision, outcomes, START_REASONS);
  }
}

function activeNames(runs: readonly Run[], started: string | undefined): Json[] {
  const active = runs.filter((run) => run.stray !== true && !isFinished(run));
  const names = active.map((run) => run.object.metadata.name);
  const known = started === undefined || runs.some((run) => run.object.metadata.name === started);
  return [...names, ...(known ? [] : [started])].sort(compareText).map((name) => ({ name }));
}

function lastSuccess(runs: readonly Run[], stored: Instant | undefined): Instant | undefined {
  return runs
    .filter(({ phase, stray }) => phase === 'succeeded' && stray !== true)
    .map(({ finishedAt }) => finishedAt)
    .reduce(later, stored);
}

/** A terminating policy keeps its conditions. */
function conditionsOf(
  policy: KubeObject,
  { decision, now }: SettleInput,
  { problem }: SlotOutcome,
): JsonObject {
  if (decision.state === 'deleting') return storedFields(policy.status, ['conditions']);
  const draft = omitUndefined({
    type: 'Active',
    status: problem ? 'False' : 'True',
    ...(problem ?? { reason: 'Scheduled', message: 'the schedule is valid and not suspended' }),
    observedGeneration: policy.metadata.generation,
  });
  return { conditions: withCondition(policy.status, draft, now) };
}

/** In the released form, a slot that expires or passes while suspended does not move the anchor. */
function recordedSlot(
  spec: PolicySpec,
  { decision }: SettleInput,
  { settled }: SlotOutcome,
): Instant | undefined {
  const isPassedOver = decision.state === 'suspended' || decision.state === 'expired';
  return isPassedOver && isReleasedForm(spec) ? undefined : settled;
}

export function computeDefragPolicyStatus(policy: KubeObject, spec: PolicySpec, input: SettleInput): Settled {
  const outcome = outcomeOf(input);
  const recorded = recordedSlot(spec, input, outcome);
  const success = lastSuccess(input.runs, timeOf(readTime(policy.status, 'lastSuccessfulTime')));
  const active = activeNames(input.runs, outcome.started);
  const status = {
    ...scheduleTimes(policy.status, later(recorded, input.proved), success),
    ...(active.length === 0 ? {} : { active }),
    ...conditionsOf(policy, input, outcome),
  };
  const settled = settledBy(outcome, status, unknownPhaseFindings(input.runs));
  if (recorded === undefined || !isReleasedForm(spec)) return settled;
  const dropped = droppedBacklogEvents(spec, input.decision, input.now);
  return { ...settled, events: [...dropped, ...settled.events] };
}

/** Returns the owned status fields of a freshly read object with the anchor advanced. It never moves back. */
export function moveAnchor({ status }: KubeObject, { slot }: Pick<SettledSlot, 'slot'>): JsonObject {
  const settled = later(slot, timeOf(readTime(status, 'lastScheduleTime')));
  const success = timeOf(readTime(status, 'lastSuccessfulTime'));
  return { ...storedFields(status, STATUS_FIELDS), ...scheduleTimes(status, settled, success) };
}
