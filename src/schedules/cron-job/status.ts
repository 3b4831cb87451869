import type { Finding, Settled, SettledSlot, SettleInput } from '#core/kind/kind.ts';
import { scheduleTimes } from '#core/kind/schedule-times.ts';
import { nameTakenFinding } from '#core/kind/slot-outcome.ts';
import { unknownPhaseFindings } from '#core/kind/unknown-phase.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { storedFields } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import { type Instant, later } from '#core/time/instant.ts';
import { computeActiveJobs, startedJob } from './active.ts';
import type { SearchWindow } from './estimate.ts';
import { cronJobEvents } from './events.ts';

export const STATUS_FIELDS = ['active', 'lastScheduleTime', 'lastSuccessfulTime'];

/** The slot whose Job was created in this tick or already existed. */
function settledSlot(input: SettleInput): Instant | undefined {
  const { decision, proved } = input;
  if (decision.state === 'done') return later(decision.owed.slot, proved);
  return decision.state === 'fire' && startedJob(input) !== undefined ? decision.owed.slot : proved;
}

function lastSuccess(runs: readonly Run[], stored: Instant | undefined): Instant | undefined {
  return runs
    .filter(({ phase }) => phase === 'succeeded')
    .map(({ object }) => timeOf(readTime(object.status, 'completionTime')))
    .reduce(later, stored);
}

/** The reasons are those of the built-in controller's events. */
function verdictPart({ decision, outcomes }: SettleInput): Pick<Settled, 'reason' | 'code'> {
  if (decision.state === 'badTiming')
    return {
      reason: decision.problem.code === 'UnknownTimeZone' ? 'UnknownTimeZone' : 'UnparseableSchedule',
    };
  if (decision.state === 'never') return { reason: 'InvalidSchedule' };
  if (decision.state === 'expired') return { reason: 'MissSchedule' };
  if (decision.state === 'held') return { reason: 'JobAlreadyActive' };
  if (decision.state !== 'fire') return {};
  switch (outcomes.creates[0]?.state) {
    case 'created':
      return { reason: 'SuccessfulCreate' };
    case 'found':
      return {};
    case 'taken':
      return { code: 'conflict' };
    case 'skipped':
      return { code: 'failed', reason: 'FailedDelete' };
    case 'refused':
    case 'failed':
      return { code: 'failed', reason: 'FailedCreate' };
    case 'terminating':
    case undefined:
      return { code: 'failed' };
  }
}

function takenName({ decision, outcomes }: SettleInput): string | undefined {
  if (decision.state === 'taken') return decision.name;
  return decision.state === 'fire' && outcomes.creates[0]?.state === 'taken'
    ? decision.creates[0]?.key.name
    : undefined;
}

function findings(input: SettleInput): readonly Finding[] {
  const name = takenName(input);
  const unknown = unknownPhaseFindings(input.runs);
  if (name === undefined) return unknown;
  const what = `the name ${name} is taken by a Job that this CronJob does not control`;
  const why = 'a CronJob does not adopt or delete Jobs that have a different owner';
  const fix = `delete or rename the Job ${name}; the slot stays due until then`;
  return [...unknown, nameTakenFinding(what, why, fix)];
}

export function computeCronJobStatus(cronJob: KubeObject, input: SettleInput, window: SearchWindow): Settled {
  const { status } = cronJob;
  const active = computeActiveJobs(cronJob, input);
  const success = lastSuccess(input.runs, timeOf(readTime(status, 'lastSuccessfulTime')));
  return {
    status: {
      ...(active.length === 0 ? {} : { active }),
      ...scheduleTimes(status, settledSlot(input), success),
    },
    events: input.emitsEvents === false ? [] : cronJobEvents(cronJob, input, window),
    findings: findings(input),
    ...verdictPart(input),
  };
}

/** Returns the owned status fields of a freshly read object with the anchor advanced. It never moves back. */
export function moveAnchor({ status }: KubeObject, { slot }: Pick<SettledSlot, 'slot'>): JsonObject {
  const settled = later(slot, timeOf(readTime(status, 'lastScheduleTime')));
  const success = timeOf(readTime(status, 'lastSuccessfulTime'));
  return { ...storedFields(status, ['active']), ...scheduleTimes(status, settled, success) };
}
