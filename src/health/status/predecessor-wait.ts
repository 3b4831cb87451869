/**
 * Diagnoses a follower whose due slot is held. It stays quiet while its predecessor's alert explains the wait, so that
 * one failure gives one alert. If no other alert will come, the follower is overdue after six hours.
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
import { type FollowerFacts, wasReleased } from './follower-slots.ts';
import { type Diagnosis, type HealthContext, MAX_HOLD_SECONDS, type RunFacts } from './health.ts';
import { diagnoseHeld, diagnoseSeries } from './judge.ts';
import type { RunSeries } from './run-series.ts';

/** In these states, the predecessor may be healthy or paused, and no run of it is coming for the slot. */
const SILENT_STATES: readonly NeededState[] = ['suspended', 'excluded', 'skipped', 'unconfirmed'];

/** Whether an alert about the predecessor would reach those who get the follower's. */
function canAlertSameSink({ kind, object }: Member, { series, context }: FollowerFacts): boolean {
  const { namespace = '', name } = object.metadata;
  const isSelected = context.referents.find(kind.resource, namespace, name).state === 'found';
  // A paused schedule does not report even an invalid expression.
  const isPaused = context.entries?.get(keyId(keyOf(object)))?.schedule.suspended === true;
  // Without notifications, only metrics and `status` report health, and they cover both schedules.
  const sharesSink = context.sharesSink?.(series.object, object) !== false;
  return isSelected && !isPaused && !isMuted(object.metadata, context.now) && sharesSink;
}

/**
 * Whether only the run history knows of the needed success. With a time to live of 0, the Job of 03:00 can vanish before
 * Kubernetes updates the status. The predecessor is then healthy, but the history never releases a follower.
 */
function hasSuccessInHistory({ object }: Member, slot: Instant, { context }: FollowerFacts): boolean {
  return context.recordsOfOther(object).some(({ outcome, last }) => outcome === 'succeeded' && last >= slot);
}

/**
 * Whether the wait ends by itself, or another alert covers it.
 *
 * | The predecessor's needed slot              | The follower needs its own alert          |
 * | ------------------------------------------ | ----------------------------------------- |
 * | Has succeeded, so the next slot starts     | No                                        |
 * | Is in a silent state                       | Yes                                       |
 * | Is due, running or failed, or is invalid   | Only if the predecessor's alert is unheard |
 */
function needsNoOwnAlert(
  predecessor: Predecessor,
  { needed }: PredecessorHold,
  facts: FollowerFacts,
): boolean {
  const { member } = predecessor;
  // A missing predecessor already makes the follower `Misconfigured`.
  if (member === undefined || needed?.state === 'succeeded') return true;
  if (needed !== undefined && SILENT_STATES.includes(needed.state)) return false;
  if (needed?.state === 'failed' && hasSuccessInHistory(member, needed.slot, facts)) return false;
  if (canAlertSameSink(member, facts)) return true;
  return needed?.state === 'due' && isExplainedAbove(predecessor, needed.slot, facts);
}

/** `report` waits for `load`, which is muted and waits for `extract`. The alert about `extract` names both. */
function isExplainedAbove(predecessor: Predecessor, slot: Instant, facts: FollowerFacts): boolean {
  const above = predecessor.above();
  if (above === undefined || above.problem !== undefined) return false;
  const hold = above.holdOf(slot);
  return hold !== undefined && needsNoOwnAlert(above, hold, facts);
}

/**
 * `extract` and `load` are both hourly, and `extract` takes 70 minutes. Each success then comes after `load` has moved
 * on to its next slot. `load` never starts and nothing fails, so only `load` can report the problem.
 * @param oldest the follower's oldest slot without a run
 */
function isAlwaysLate(hold: PredecessorHold, oldest: Instant, facts: FollowerFacts): boolean {
  const { predecessor, series, context } = facts;
  const isUnderWay = hold.needed?.state === 'running' || hold.needed?.state === 'due';
  const nextSlot = series.next(oldest);
  const hasLostSlot = nextSlot !== undefined && nextSlot <= context.now;
  const hasSucceededSince = predecessor.releasedAt(oldest) !== undefined;
  return isUnderWay && hasLostSlot && hasSucceededSince;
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
  // Monday's slot was released at 03:10, and is still due on Tuesday. Something else has kept it from starting.
  if (hold.takenOverAt !== undefined && wasReleased(facts, due.slot)) return undefined;

  const isUnreadable = hold.code === 'unreadable';
  const isLong = context.now - oldest > MAX_HOLD_SECONDS;
  const isOverdue =
    isLong &&
    (isUnreadable || !needsNoOwnAlert(predecessor, hold, facts) || isAlwaysLate(hold, oldest, facts));
  // The general rules call the slot overdue, which alerts. `diagnoseHeld` stays quiet.
  if (isOverdue) return diagnoseSeries({ ...series, obstacle: () => hold.what }, context);
  if (isUnreadable) return diagnoseHeld(series, context, hold.what, oldest);
  const message = `the due slot ${decision.state === 'expired' ? 'has expired' : 'is held'}: ${hold.what}`;
  return diagnoseHeld(series, context, message, oldest);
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
