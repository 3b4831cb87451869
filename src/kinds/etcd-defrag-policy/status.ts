import type { Decision, EventDraft, Finding, Settled, SettledSlot, SettleInput } from '#core/kind/kind.ts';
import { scheduleTimes } from '#core/kind/schedule-times.ts';
import { unknownPhaseFindings } from '#core/kind/unknown-phase.ts';
import type { VerdictCode } from '#core/model/verdict.ts';
import { isObject } from '#core/object/canonical.ts';
import { type ConditionDraft, withCondition } from '#core/object/condition.ts';
import { compareText } from '#core/object/key.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { formatInstant, type Instant, later } from '#core/time/instant.ts';

export const STATUS_FIELDS = ['lastScheduleTime', 'lastSuccessfulTime', 'active', 'conditions'];

interface Outcome {
  readonly condition: Pick<ConditionDraft, 'status' | 'reason' | 'message'>;
  /** The slot to record as handled. */
  readonly settled?: Instant;
  readonly event?: EventDraft;
  readonly started?: string;
  readonly finding?: Finding;
  readonly code?: VerdictCode;
  readonly reason?: string;
}

const SCHEDULED: Outcome = {
  condition: { status: 'True', reason: 'Scheduled', message: 'the schedule is valid and not suspended' },
};

function invalid(message: string): Outcome {
  return { condition: { status: 'False', reason: 'InvalidSchedule', message }, reason: 'InvalidSchedule' };
}

function draft(type: EventDraft['type'], reason: string, slot: Instant, note: string): EventDraft {
  return { type, reason, action: 'Schedule', note, slot, identity: String(slot) };
}

function stampFailed(slot: Instant, message: string, code: VerdictCode): Outcome {
  return {
    condition: { status: 'False', reason: 'StampFailed', message },
    event: draft('Warning', 'StampFailed', slot, `slot ${formatInstant(slot)}: ${message}`),
    code,
    reason: 'StampFailed',
  };
}

function nameTaken(slot: Instant, name: string): Outcome {
  const message = `the name ${name} is taken by an EtcdDefrag that this policy does not control`;
  const finding: Finding = {
    code: 'NameTaken',
    severity: 'error',
    path: ['metadata', 'name'],
    what: message,
    why: 'a policy does not adopt runs that have a different owner',
    fix: `delete or rename ${name}; the slot stays due until then`,
  };
  return { ...stampFailed(slot, message, 'conflict'), finding };
}

function fired(decision: Decision & { readonly state: 'fire' }, outcomes: SettleInput['outcomes']): Outcome {
  const { slot } = decision.owed;
  const name = decision.creates[0]?.key.name ?? '';
  const outcome = outcomes.creates[0] ?? { state: 'skipped' };
  switch (outcome.state) {
    case 'created':
      return {
        ...SCHEDULED,
        settled: slot,
        started: name,
        event: draft('Normal', 'StampedRun', slot, `created ${name} for slot ${formatInstant(slot)}`),
        reason: 'StampedRun',
      };
    case 'found':
      return { ...SCHEDULED, settled: slot, started: name };
    case 'taken':
      return nameTaken(slot, name);
    case 'refused':
      return stampFailed(slot, `creating ${name} was rejected: ${outcome.message}`, 'failed');
    case 'terminating':
    case 'failed':
    case 'skipped':
      return { ...SCHEDULED, code: 'failed' };
  }
}

function outcomeOf({ decision, outcomes }: SettleInput): Outcome {
  switch (decision.state) {
    case 'deleting':
    case 'waiting':
    case 'leaving':
    case 'blocked':
    case 'deferred':
      return SCHEDULED;
    case 'badTiming':
      return invalid(decision.problem.what);
    case 'never':
      return invalid(`the schedule ${decision.timing.expression} does not fire in the next nine years`);
    case 'suspended':
      // Slots that pass while suspended are recorded as handled.
      return {
        condition: { status: 'False', reason: 'Suspended', message: 'spec.suspend is true' },
        reason: 'Suspended',
        ...(decision.owed === undefined ? {} : { settled: decision.owed.slot }),
      };
    case 'resumed':
      return { ...SCHEDULED, settled: decision.owed.slot, reason: 'Suspended' };
    case 'expired': {
      const { slot, lateSeconds } = decision.owed;
      const note = `slot ${formatInstant(slot)} was skipped: ${lateSeconds} s late, beyond startingDeadlineSeconds`;
      return {
        ...SCHEDULED,
        settled: slot,
        event: draft('Warning', 'MissedSchedule', slot, note),
        reason: 'MissedSchedule',
      };
    }
    case 'held': {
      const { slot } = decision.owed;
      const names = decision.by.map((run) => run.object.metadata.name).join(', ');
      const note = `slot ${formatInstant(slot)} was skipped: ${names} is still active`;
      return {
        ...SCHEDULED,
        settled: slot,
        event: draft('Normal', 'ConcurrencyForbidden', slot, note),
        reason: 'ConcurrencyForbidden',
      };
    }
    case 'empty':
    case 'done':
      return { ...SCHEDULED, settled: decision.owed.slot };
    case 'taken':
      return nameTaken(decision.owed.slot, decision.name);
    case 'fire':
      return fired(decision, outcomes);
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

export function computeDefragPolicyStatus(policy: KubeObject, input: SettleInput): Settled {
  const { status } = policy;
  const outcome = outcomeOf(input);
  const success = lastSuccess(input.runs, timeOf(readTime(status, 'lastSuccessfulTime')));
  const active = activeNames(input.runs, outcome.started);
  return {
    status: {
      ...scheduleTimes(status, later(outcome.settled, input.proved), success),
      ...(active.length === 0 ? {} : { active }),
      ...conditionsOf(policy, input, outcome),
    },
    events: outcome.event === undefined ? [] : [outcome.event],
    findings: [
      ...unknownPhaseFindings(input.runs),
      ...(outcome.finding === undefined ? [] : [outcome.finding]),
    ],
    ...(outcome.code === undefined ? {} : { code: outcome.code }),
    ...(outcome.reason === undefined ? {} : { reason: outcome.reason }),
  };
}

/** A terminating policy keeps its conditions. */
function conditionsOf(
  policy: KubeObject,
  { decision, now }: SettleInput,
  { condition }: Outcome,
): JsonObject {
  const { status } = policy;
  const { generation } = policy.metadata;
  if (decision.state === 'deleting') {
    const conditions = isObject(status) ? status.conditions : undefined;
    return conditions === undefined ? {} : { conditions };
  }
  const observed = generation === undefined ? {} : { observedGeneration: generation };
  return { conditions: withCondition(status, { type: 'Active', ...condition, ...observed }, now) };
}

function ownedFields(status: Json | undefined): JsonObject {
  if (!isObject(status)) return {};
  return Object.fromEntries(
    STATUS_FIELDS.flatMap((field) => (status[field] === undefined ? [] : [[field, status[field]]])),
  );
}

/** Returns the owned status fields of a freshly read object with the anchor advanced. It never moves back. */
export function moveAnchor(fresh: KubeObject, { slot }: Pick<SettledSlot, 'slot'>): JsonObject {
  const settled = later(slot, timeOf(readTime(fresh.status, 'lastScheduleTime')));
  return {
    ...ownedFields(fresh.status),
    ...scheduleTimes(fresh.status, settled, timeOf(readTime(fresh.status, 'lastSuccessfulTime'))),
  };
}
