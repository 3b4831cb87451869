import type { Decision } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import { type ConditionDraft, conditionOf, withCondition } from '#core/object/condition.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import type { Run } from '#core/run/phase.ts';
import type { RunPlan } from '#core/run/plan.ts';
import type { Instant } from '#core/time/instant.ts';
import { blockersOf } from './blockers.ts';
import type { EffectiveTiming } from './defaults.ts';

type Draft = Omit<ConditionDraft, 'observedGeneration'>;

const NAMED = 3;

function names(runs: readonly Run[]): string {
  const shown = runs
    .slice(0, NAMED)
    .map(({ object, phaseText }) => `${object.metadata.name} (${phaseText || 'no phase'})`);
  const more = runs.length - shown.length;
  return `${shown.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** Preserves the record of a suspension, so that fixing the spec does not start slots from that period. */
function invalid(message: string, paused: boolean): readonly Draft[] {
  const draft = { status: 'False', reason: 'InvalidSchedule', message } as const;
  return [
    { ...draft, type: 'Ready' },
    { ...draft, type: 'Reconciling', reason: paused ? 'Suspended' : draft.reason },
    { ...draft, type: 'Stalled', status: 'True' },
  ];
}

/** Whether the stored status records a suspension. */
export function wasSuspended({ status }: KubeObject): boolean {
  return ['Ready', 'Reconciling'].some((type) => conditionOf(status, type)?.reason === 'Suspended');
}

/** Builds Ready and the other kstatus conditions. */
function readiness(input: ConditionInput): readonly Draft[] {
  const { decision, suspended, paused } = input;
  const drafts = (
    ready: Omit<Draft, 'type'>,
    reconciling: 'True' | 'False',
    stalled: 'True' | 'False',
  ): readonly Draft[] => [
    { type: 'Ready', ...ready },
    { ...ready, type: 'Reconciling', status: reconciling },
    { ...ready, type: 'Stalled', status: stalled },
  ];
  const message =
    blockersOf(decision)
      .map(({ what }) => what)
      .join('; ') || input.stillMissing;
  if (message !== undefined) {
    return drafts({ status: 'False', reason: 'MissingDependency', message }, 'True', 'False');
  }
  switch (decision.state) {
    case 'badTiming':
      return invalid(decision.problem.what, paused);
    case 'never':
      return invalid(`the schedule ${JSON.stringify(decision.timing.expression)} never fires`, paused);
    case 'blocked':
    case 'deleting':
    case 'suspended':
    case 'resumed':
    case 'waiting':
    case 'expired':
    case 'held':
    case 'empty':
    case 'done':
    case 'leaving':
    case 'taken':
    case 'deferred':
    case 'fire':
      return drafts(
        suspended
          ? { status: 'True', reason: 'Suspended', message: 'spec.schedule.suspend is true' }
          : { status: 'True', reason: 'Scheduled', message: 'the next slot is computed' },
        'False',
        'False',
      );
  }
}

/** The condition is unchanged while the referents are unreadable. */
function ambiguity({ degraded, zoneIsOwn, zoneCandidates }: EffectiveTiming): readonly Draft[] {
  if (degraded !== undefined && !zoneIsOwn) return [];
  if (zoneCandidates === undefined) {
    const message = 'the time zone is not ambiguous';
    return [{ type: 'TimezoneDefaultAmbiguous', status: 'False', reason: 'TimezoneResolved', message }];
  }
  const message = `the repositories of the matched policies have different time zones (${zoneCandidates.join(', ')}), so UTC is used; set spec.schedule.timezone`;
  return [
    { type: 'TimezoneDefaultAmbiguous', status: 'True', reason: 'RepositoryDefaultsDisagree', message },
  ];
}

/** Always writes each condition as True or False, so that it clears when the hold ends. */
function holds(decision: Decision, targetsKnown: boolean): readonly Draft[] {
  const held = decision.state === 'held' ? decision : undefined;
  const by = names(held?.by ?? []);
  const unreadable = names(held?.by.filter(({ phase }) => phase === 'unknown') ?? []);
  return [
    held?.reason === 'UnknownPhase'
      ? {
          type: 'ScheduleRunnable',
          status: 'False',
          reason: 'BlockedOnUnreadableRun',
          message: `cannot determine whether ${unreadable} is still running; finish upgrading the operator, or delete the Snapshot if it has finished`,
        }
      : {
          type: 'ScheduleRunnable',
          status: 'True',
          reason: 'Runnable',
          message: 'no run at an unknown phase is in the way',
        },
    held?.reason === 'Parked'
      ? {
          type: 'ReplacementHeld',
          status: 'True',
          reason: 'WaitingForRepositorySlot',
          message: `${by} is waiting for repository capacity, so replacing it would not help`,
        }
      : {
          type: 'ReplacementHeld',
          status: 'False',
          reason: 'ReplacementNotHeld',
          message: 'no replacement waits',
        },
    ...otherRun(held, targetsKnown),
  ];
}

/** The condition is unchanged while the target policies are unknown. */
function otherRun(
  held: (Decision & { readonly state: 'held' }) | undefined,
  targetsKnown: boolean,
): readonly Draft[] {
  if (held?.reason !== 'OtherRun' && !targetsKnown) return [];
  return [
    held?.reason === 'OtherRun'
      ? {
          type: 'HeldByOtherRun',
          status: 'True',
          reason: 'OtherRunActive',
          message: `${names(held.by)} backs up the same policy and was not started by this schedule`,
        }
      : {
          type: 'HeldByOtherRun',
          status: 'False',
          reason: 'NoOtherRunActive',
          message: 'no run that this schedule did not start is in the way',
        },
  ];
}

/** Returns the plan of the slot handled in this tick, if any. */
function firedPlan(decision: Decision): RunPlan | undefined {
  switch (decision.state) {
    case 'fire':
      // A partly started slot is evaluated once it is complete.
      return decision.unmet.length === 0 ? decision.plan : undefined;
    case 'done':
    case 'empty':
      return decision.plan;
    case 'deleting':
    case 'badTiming':
    case 'never':
    case 'suspended':
    case 'resumed':
    case 'waiting':
    case 'expired':
    case 'held':
    case 'blocked':
    case 'leaving':
    case 'taken':
    case 'deferred':
      return undefined;
  }
}

/** The condition changes only when a slot fires. */
function fanout(plan: RunPlan | undefined): readonly Draft[] {
  if (plan === undefined) return [];
  const capped = plan.omitted.filter(({ reason }) => reason === 'FanoutTooLarge');
  if (capped.length === 0) {
    const message = 'every policy is within the cap';
    return [{ type: 'FanoutCapped', status: 'False', reason: 'FanoutWithinCap', message }];
  }
  const message = capped.map(({ what }) => what).join('; ');
  return [{ type: 'FanoutCapped', status: 'True', reason: 'FanoutTooLarge', message }];
}

export interface ConditionInput {
  readonly decision: Decision;
  readonly suspended: boolean;
  /** The schedule is suspended, or has been invalid since it was suspended. */
  readonly paused: boolean;
  readonly effective: EffectiveTiming;
  /** A referent that blocked an earlier slot and is still missing. */
  readonly stillMissing: string | undefined;
  readonly targetsKnown: boolean;
  readonly now: Instant;
}

/** Returns all conditions, preserving those of other types. */
export function conditionsOf(schedule: KubeObject, input: ConditionInput): readonly Json[] {
  const drafts = [
    ...readiness(input),
    ...ambiguity(input.effective),
    ...holds(input.decision, input.targetsKnown),
    ...fanout(firedPlan(input.decision)),
  ];
  return withDrafts(schedule, drafts, input.now);
}

/** Reapplies the conditions that are computed only when a slot fires, after a status write conflict. */
export function firedConditions(fresh: KubeObject, plan: RunPlan, now: Instant): readonly Json[] {
  return withDrafts(fresh, fanout(plan), now);
}

function withDrafts(schedule: KubeObject, drafts: readonly Draft[], now: Instant): readonly Json[] {
  const { generation } = schedule.metadata;
  const observed = generation === undefined ? {} : { observedGeneration: generation };
  const before = isObject(schedule.status) ? schedule.status.conditions : undefined;
  return drafts.reduce<readonly Json[]>(
    (conditions, draft) => withCondition({ conditions }, { ...draft, ...observed }, now),
    Array.isArray(before) ? before : [],
  );
}

/** Whether the condition already had this value before the tick. */
export function hadCondition(
  { status }: KubeObject,
  type: string,
  value: 'True' | 'False',
  reason: string,
): boolean {
  const before = conditionOf(status, type);
  return before?.status === value && before.reason === reason;
}
