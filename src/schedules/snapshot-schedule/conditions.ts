import type { Decision, SettleInput } from '#core/kind/kind.ts';
import { type ConditionDraft, conditionOf, withCondition } from '#core/object/condition.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { itemsAt } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import type { BlockedTarget, RunPlan } from '#core/run/plan.ts';
import { plural } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ResolvedSchedule } from './pin.ts';
import type { EffectiveTiming } from './timing.ts';

/** Returns the reasons why some or all targets of a due slot cannot start. */
export function blockersOf(decision: Decision): readonly BlockedTarget[] {
  if (decision.state === 'blocked' || decision.state === 'taken' || decision.state === 'leaving')
    return decision.plan.blocked;
  if (decision.state !== 'fire') return [];
  return decision.unmet.flatMap((unmet) => (unmet.state === 'blocked' ? [unmet.blocker] : []));
}

type Draft = Omit<ConditionDraft, 'observedGeneration'>;

type Held = Extract<Decision, { readonly state: 'held' }>;

export const FAILED_CREATE = 'KubeApiError';

const NAMED = 3;

/** The condition that reports each hold. An ordinary hold appears only in the verdict. */
export const HOLDS = {
  UnknownPhase: { type: 'ScheduleRunnable', status: 'False', reason: 'BlockedOnUnreadableRun' },
  OtherRun: { type: 'HeldByOtherRun', status: 'True', reason: 'OtherRunActive' },
  Parked: { type: 'ReplacementHeld', status: 'True', reason: 'WaitingForRepositorySlot' },
} as const;

function draft(type: string, status: Draft['status'], reason: string, message: string): Draft {
  return { type, status, reason, message };
}

export function runText({ object, phaseText }: Run): string {
  return `${object.metadata.name} (${phaseText || 'no phase'})`;
}

function names(runs: readonly Run[]): string {
  const more = runs.length - NAMED;
  return `${runs.slice(0, NAMED).map(runText).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** Whether the stored status records a suspension. */
export function wasSuspended({ status }: KubeObject): boolean {
  return ['Ready', 'Reconciling'].some((type) => conditionOf(status, type)?.reason === 'Suspended');
}

/** Builds Ready and the other kstatus conditions. Exactly one of them is true. */
function kstatus(current: 'Ready' | 'Reconciling' | 'Stalled', reason: string, message: string): Draft[] {
  return ['Ready', 'Reconciling', 'Stalled'].map((type) =>
    draft(type, type === current ? 'True' : 'False', reason, message),
  );
}

/** A suspended schedule stays ready, because no run could clear its failures. */
function whenScheduled(
  { suspended, failureThreshold = Infinity }: ResolvedSchedule,
  failures: number,
): Draft[] {
  if (suspended) return kstatus('Ready', 'Suspended', 'spec.schedule.suspend is true');
  if (failures < failureThreshold) return kstatus('Ready', 'Scheduled', 'the next slot is computed');
  const message = `${plural(failures, 'slot has', 'slots have')} failed since the last success, and spec.readiness.mode is RunOutcome`;
  return kstatus('Stalled', 'LastRunFailed', message);
}

function readiness(
  { decision, outcomes }: SettleInput,
  reading: ResolvedSchedule,
  failures: number,
): readonly Draft[] {
  const { schedule, suspended, missing } = reading;
  const blockers = blockersOf(decision).map(({ what }) => what);
  // A referent that blocked an earlier slot is reported for as long as it is missing.
  const wasBlocked = !suspended && hadCondition(schedule, 'Ready', 'False', 'MissingDependency');
  const lacking = blockers.join('; ') || (wasBlocked ? missing : undefined);
  if (lacking !== undefined) return kstatus('Reconciling', 'MissingDependency', lacking);
  for (const create of outcomes.creates)
    if (create.state === 'refused' || create.state === 'failed')
      return kstatus('Reconciling', FAILED_CREATE, `creating a Snapshot failed: ${create.message}`);
  if (decision.state !== 'badTiming' && decision.state !== 'never') return whenScheduled(reading, failures);
  const message =
    decision.state === 'never'
      ? `the schedule ${JSON.stringify(decision.timing.expression)} never fires`
      : decision.problem.what;
  const drafts = kstatus('Stalled', 'InvalidSchedule', message);
  // Preserve the record of a suspension, so that fixing the spec does not start slots from that period.
  const isPaused = suspended || wasSuspended(schedule);
  return drafts.map((one) =>
    isPaused && one.type === 'Reconciling' ? { ...one, reason: 'Suspended' } : one,
  );
}

/** The condition is unchanged while the referents are unreadable. */
function ambiguity({ degraded, zoneIsOwn, zoneCandidates }: EffectiveTiming): readonly Draft[] {
  if (degraded !== undefined && !zoneIsOwn) return [];
  if (zoneCandidates === undefined)
    return [draft('TimezoneDefaultAmbiguous', 'False', 'TimezoneResolved', 'the time zone is not ambiguous')];
  const message = `the repositories of the matched policies have different time zones (${zoneCandidates.join(', ')}), so UTC is used; set spec.schedule.timezone`;
  return [draft('TimezoneDefaultAmbiguous', 'True', 'RepositoryDefaultsDisagree', message)];
}

function runnable(held: Held | undefined): Draft {
  if (held?.reason !== 'UnknownPhase')
    return draft('ScheduleRunnable', 'True', 'Runnable', 'no run at an unknown phase is in the way');
  const unreadable = names(held.by.filter(({ phase }) => phase === 'unknown'));
  const message = `cannot determine whether ${unreadable} is still running; finish upgrading the operator, or delete the Snapshot if it has finished`;
  return { ...HOLDS.UnknownPhase, message };
}

function replacement(held: Held | undefined): Draft {
  if (held?.reason !== 'Parked')
    return draft('ReplacementHeld', 'False', 'ReplacementNotHeld', 'no replacement waits');
  const message = `${names(held.by)} is waiting for repository capacity, so replacing it would not help`;
  return { ...HOLDS.Parked, message };
}

/** The condition is unchanged while the target policies are unknown. */
function otherRun(held: Held | undefined, targetsKnown: boolean): readonly Draft[] {
  if (held?.reason === 'OtherRun') {
    const message = `${names(held.by)} backs up the same policy and was not started by this schedule`;
    return [{ ...HOLDS.OtherRun, message }];
  }
  const message = 'no run that this schedule did not start is in the way';
  return targetsKnown ? [draft('HeldByOtherRun', 'False', 'NoOtherRunActive', message)] : [];
}

/** Returns the plan of the slot handled in this tick, if any. */
function firedPlan(decision: Decision): RunPlan | undefined {
  // A partly started slot is evaluated once it is complete.
  if (decision.state === 'fire') return decision.unmet.length === 0 ? decision.plan : undefined;
  return decision.state === 'done' || decision.state === 'empty' ? decision.plan : undefined;
}

/** The condition changes only when a slot fires. */
function fanout(plan: RunPlan | undefined): readonly Draft[] {
  if (plan === undefined) return [];
  const capped = plan.omitted.filter(({ reason }) => reason === 'FanoutTooLarge');
  return capped.length === 0
    ? [draft('FanoutCapped', 'False', 'FanoutWithinCap', 'every policy is within the cap')]
    : [draft('FanoutCapped', 'True', 'FanoutTooLarge', capped.map(({ what }) => what).join('; '))];
}

/** Returns all conditions, preserving those of other types. */
export function conditionsOf(
  input: SettleInput,
  reading: ResolvedSchedule,
  failures: number,
): readonly Json[] {
  const { decision, now } = input;
  const held = decision.state === 'held' ? decision : undefined;
  const drafts = [
    ...readiness(input, reading, failures),
    ...ambiguity(reading.effective),
    // These are written as True or False, so that they clear when the hold ends.
    runnable(held),
    replacement(held),
    ...otherRun(held, reading.targetsKnown),
    ...fanout(firedPlan(decision)),
  ];
  return withDrafts(reading.schedule, drafts, now);
}

/** Reapplies the conditions that are computed only when a slot fires, after a status write conflict. */
export function firedConditions(fresh: KubeObject, plan: RunPlan, now: Instant): readonly Json[] {
  return withDrafts(fresh, fanout(plan), now);
}

function withDrafts(
  { metadata, status }: KubeObject,
  drafts: readonly Draft[],
  now: Instant,
): readonly Json[] {
  const observed = omitUndefined({ observedGeneration: metadata.generation });
  return drafts.reduce<readonly Json[]>(
    (conditions, one) => withCondition({ conditions }, { ...one, ...observed }, now),
    itemsAt(status, 'conditions'),
  );
}

/** Whether the condition already had this value before the tick. */
export function hadCondition({ status }: KubeObject, type: string, value: string, reason: string): boolean {
  const before = conditionOf(status, type);
  return before?.status === value && before.reason === reason;
}
