/**
 * Diagnoses a follower whose due slot is held. It stays quiet while its predecessor's alert explains the wait, so that
 * one failure gives one alert. If no other alert will come, the follower is overdue after six hours.
 *
 * In the examples, `extract` runs at 03:00, its follower `load` at 04:00, and `report` follows `load`.
 */

import type { NeededState, Predecessor, PredecessorHold } from '#core/after/predecessor.ts';
import { dueSlotsOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { Member } from '#core/group/members.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { isMuted } from '#core/object/mute.ts';
import type { KubeObject } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import { type FollowerFacts, hadChanceToStart } from './follower-slots.ts';
import { type Diagnosis, type HealthContext, MAX_HOLD_SECONDS, type RunFacts } from './health.ts';
import { diagnoseHeld, diagnoseSeries } from './judge.ts';
import type { RunSeries } from './run-series.ts';

/**
 * In these states, no run is coming for the needed slot, and yet the predecessor sends no alert: it is paused, or it
 * may be healthy.
 */
const STATES_WITHOUT_ALERT: readonly NeededState[] = ['suspended', 'excluded', 'skipped', 'unconfirmed'];

/** Whether an alert about the predecessor would reach a sink, such as a chat, that gets the follower's alerts. */
function canAlertSameSink({ kind, object }: Member, { series, context }: FollowerFacts): boolean {
  const { namespace = '', name } = object.metadata;
  // A predecessor outside this tick's selector is judged elsewhere, if at all.
  const isSelected = context.referents.find(kind.resource, namespace, name).state === 'found';
  // A paused schedule does not report even an invalid expression.
  const isPaused = context.entries?.get(keyId(keyOf(object)))?.schedule.suspended === true;
  // `sharesSink` is not set without notifications. Then only metrics and `status` report health, and they cover both.
  const sharesSink = context.sharesSink?.(series.object, object) ?? true;
  return isSelected && !isPaused && !isMuted(object.metadata, context.now) && sharesSink;
}

/**
 * Whether only the run history knows of the needed success. With a time to live of 0, the Job of 03:00 can vanish before
 * Kubernetes updates the status. The predecessor is then healthy, but the history never releases a follower.
 */
function hasSuccessInHistory({ object }: Member, slot: Instant, { context }: FollowerFacts): boolean {
  return context.recordsOfOther(object).some(({ outcome, last }) => outcome === 'succeeded' && last >= slot);
}

interface Wait {
  readonly predecessor: Predecessor;
  readonly hold: PredecessorHold;
}

/** What a schedule in the middle of a chain waits for. Undefined if its slot is not held, or if its link is broken. */
function waitOf(middle: Predecessor, slot: Instant): Wait | undefined {
  const predecessor = middle.above();
  if (predecessor === undefined || predecessor.problem !== undefined) return undefined;
  const hold = predecessor.holdOf(slot);
  return hold && { predecessor, hold };
}

/**
 * Whether a long wait would go unreported if the follower stayed quiet. The first matching row decides.
 *
 * | The predecessor                                    | Own alert | Because                                   |
 * | -------------------------------------------------- | --------- | ----------------------------------------- |
 * | Cannot be read                                     | Yes       | Nothing can be said about it              |
 * | Is missing                                         | No        | The follower is already `Misconfigured`   |
 * | Has succeeded, for the follower's next slot        | No        | That slot is about to start               |
 * | Is in one of `STATES_WITHOUT_ALERT`                | Yes       | The predecessor reports nothing           |
 * | Has a success that only the history knows          | Yes       | The predecessor looks healthy             |
 * | Alerts in the same place as the follower           | No        | Its alert names the follower              |
 * | Waits for a schedule whose alert covers the chain  | No        | That alert names the follower             |
 * | Any other, such as a muted one that has failed     | Yes       | Nobody hears of the predecessor's trouble |
 *
 * An invalid predecessor, or one in a cycle, has no needed slot. It has an alert of its own, so the last rows decide.
 */
function needsOwnAlert(predecessor: Predecessor, hold: PredecessorHold, facts: FollowerFacts): boolean {
  const { member } = predecessor;
  const { needed } = hold;
  if (hold.code === 'unreadable') return true;
  if (member === undefined) return false;
  if (needed?.state === 'succeeded') return false;
  if (needed !== undefined && STATES_WITHOUT_ALERT.includes(needed.state)) return true;
  if (needed?.state === 'failed' && hasSuccessInHistory(member, needed.slot, facts)) return true;
  if (canAlertSameSink(member, facts)) return false;

  // Suppose that `report` waits for `load`, which is muted and waits for `extract`. An alert about `extract` names both,
  // so ask the same question one link up. `facts` stays that of `report`, whose sinks the alert must reach.
  const waitAbove = needed?.state === 'due' ? waitOf(predecessor, needed.slot) : undefined;
  if (waitAbove === undefined) return true;
  return needsOwnAlert(waitAbove.predecessor, waitAbove.hold, facts);
}

/**
 * `extract` and `load` are both hourly, and `extract` takes 70 minutes. Each success then comes after `load` has moved
 * on to its next slot. `load` never starts and nothing fails, so only `load` can report the problem.
 * @param oldest the follower's oldest slot without a run
 */
function isAlwaysLate(hold: PredecessorHold, oldest: Instant, facts: FollowerFacts): boolean {
  const { predecessor, series, context } = facts;
  // The predecessor is not broken, but working on the needed run.
  const isUnderWay = hold.needed?.state === 'running' || hold.needed?.state === 'due';
  // The follower has lost a slot, although the run that this slot needed did succeed in the end.
  const nextSlot = series.next(oldest);
  const hasLostSlot = nextSlot !== undefined && nextSlot <= context.now;
  const hasSucceededSince = predecessor.releasedAt(oldest) !== undefined;
  return isUnderWay && hasLostSlot && hasSucceededSince;
}

/**
 * If `load` is held from 04:00 behind a paused `extract`, it is quiet until 10:00, and overdue afterwards.
 * @param oldest the follower's oldest slot without a run
 */
function isOverdue(hold: PredecessorHold, oldest: Instant, facts: FollowerFacts): boolean {
  if (facts.context.now - oldest <= MAX_HOLD_SECONDS) return false;
  return needsOwnAlert(facts.predecessor, hold, facts) || isAlwaysLate(hold, oldest, facts);
}

/** Returns undefined unless the predecessor is the reason why a due slot has no run. */
export function diagnosePredecessorWait(
  entry: Entry,
  series: RunSeries,
  context: HealthContext,
): (Diagnosis & RunFacts) | undefined {
  const { predecessor, decision } = entry;
  const due = dueSlotsOf(decision);
  const oldest = series.missed;
  if (predecessor === undefined || due === undefined || oldest === undefined) return undefined;
  const hold = predecessor.holdOf(due.slot, due.next);
  if (hold === undefined) return undefined;
  const facts = { entry, predecessor, series, context };
  // `extract` succeeded on Monday, but `load` did not start, perhaps because its Job was rejected. From Tuesday at 03:00,
  // that slot is held, because the next one has taken over. The wait is not its cause, so the general rules judge it.
  const isTakenOver = hold.takenOverAt !== undefined;
  if (isTakenOver && hadChanceToStart(facts, due.slot)) return undefined;

  // The general rules call a slot without a run overdue, which alerts. The hold becomes the alert's cause.
  if (isOverdue(hold, oldest, facts))
    return diagnoseSeries({ ...series, obstacle: () => hold.what }, context);

  // `diagnoseHeld` shows the wait in `status`, and sends no alert.
  if (hold.code === 'unreadable') return diagnoseHeld(series, context, hold.what, oldest);
  const slotState = decision.state === 'expired' ? 'has expired' : 'is held';
  return diagnoseHeld(series, context, `the due slot ${slotState}: ${hold.what}`, oldest);
}

/** Adds the waiting schedules to the message of an unhealthy schedule, because they send no alert of their own. */
export function withWaiting(message: string, waiting: readonly KubeObject[]): string {
  if (waiting.length === 0) return message;
  const byKind = [...Map.groupBy(waiting, ({ kind }) => kind)].map(([kind, objects]) => {
    const names = listed(objects.map(({ metadata }) => metadata.name));
    return `${kind}${objects.length === 1 ? '' : 's'} ${names}`;
  });
  return `${message}; ${byKind.join(' and ')} ${waiting.length === 1 ? 'waits' : 'wait'} for it`;
}
