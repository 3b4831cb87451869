/** Keeps a follower quiet while its predecessor explains the wait, so that one failure gives one alert. */

import type { NeededState, Predecessor, PredecessorHold } from '#core/after/predecessor.ts';
import { dueSlotsOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { Member } from '#core/group/members.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { MUTE_ANNOTATION, mutedUntil } from '#core/object/mute.ts';
import type { KubeObject } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import { type Instant, instant, latestOf } from '#core/time/instant.ts';
import { type Diagnosis, type HealthContext, MAX_HOLD_SECONDS, type RunFacts } from './health.ts';
import { diagnoseHeld, diagnoseSeries } from './judge.ts';
import type { RunSeries } from './run-series.ts';

/** Run histories store these words, and are searched for them. */
export const HAD_NO_SUCCESS = 'had not succeeded';
const TICK_SECONDS = 60;

/** In these states, the predecessor's health is good or `suspended`, and no run of it is coming for the slot. */
const UNREPORTED: readonly (NeededState | undefined)[] = ['suspended', 'excluded', 'skipped'];

interface FollowerFacts {
  readonly entry: Entry;
  readonly predecessor: Predecessor;
  readonly series: RunSeries;
  readonly context: HealthContext;
}

/** Whether a tick could have started the slot before it expired or a later slot took over. */
function wasReleased({ entry, predecessor, series, context }: FollowerFacts, slot: Instant): boolean {
  const released = predecessor.releasedAt(slot);
  if (released === undefined) return false;
  if (released <= slot) return true;
  const next = series.next(slot);
  const hold = predecessor.holdOf(slot, next);
  const takeover = (hold?.isOutdated ? hold.needed?.slot : next) ?? Infinity;
  const end = Math.min(takeover, slot + (entry.schedule.deadlineSeconds ?? Infinity));
  return released + TICK_SECONDS <= end && (end <= context.now || hold === undefined);
}

/** Names the predecessor, if it kept a slot from starting. */
function lostToPredecessor(facts: FollowerFacts, slot: Instant): string | undefined {
  const { predecessor, series, context } = facts;
  const record = context.recordsOf(series.name).find((one) => one.slot <= slot && slot <= one.last);
  const isLost = record?.cause?.includes(HAD_NO_SUCCESS) || !wasReleased(facts, slot);
  return isLost ? `${predecessor.label} ${HAD_NO_SUCCESS}` : undefined;
}

/** The time from which a run is missing, once the predecessor has released the due slot. The wait itself is no delay. */
function missedSinceRelease(
  { predecessor, series, context }: FollowerFacts,
  slot: Instant,
): Instant | undefined {
  const { missed, createError } = series;
  if (missed === undefined || (createError ?? context.startError) !== undefined) return missed;
  const hasWaited = (predecessor.releasedAt(missed) ?? Infinity) > missed;
  if (!hasWaited) return missed;
  const needed = predecessor.needed(slot);
  const earliest = needed && series.next(instant(needed - 1));
  return latestOf([missed, earliest, predecessor.releasedAt(slot)]);
}

/** Adds to the series of a follower what its predecessor explains. */
export function withPredecessorWaits(entry: Entry, series: RunSeries, context: HealthContext): RunSeries {
  const { predecessor, decision } = entry;
  if (predecessor === undefined) return series;
  const facts = { entry, predecessor, series, context };
  const lostTurn = (slot: Instant): string | undefined =>
    lostToPredecessor(facts, slot) ?? series.lostTurn?.(slot);
  const owed = dueSlotsOf(decision);
  if (owed === undefined || predecessor.holdOf(owed.slot, owed.next) !== undefined)
    return { ...series, lostTurn };
  const whyExpired = (): string | undefined =>
    decision.state === 'expired' ? lostTurn(owed.slot) : undefined;
  const obstacle = (): string | undefined => series.obstacle?.() ?? whyExpired();
  return { ...series, lostTurn, obstacle, missed: missedSinceRelease(facts, owed.slot) };
}

/** Whether the alerts of a schedule reach those who get the follower's. */
function isHeard({ kind, object }: Member, { series, context }: FollowerFacts): boolean {
  const { namespace = '', name, annotations } = object.metadata;
  const isSelected = context.referents.find(kind.resource, namespace, name).state === 'found';
  const isMuted = context.now < (mutedUntil(annotations?.[MUTE_ANNOTATION]) ?? 0);
  // A paused schedule does not report even an invalid expression.
  const isPaused = context.entries?.get(keyId(keyOf(object)))?.schedule.suspended;
  return isSelected && !isMuted && !isPaused && context.sharesSink?.(series.object, object) !== false;
}

/** Whether the wait ends by itself, or another schedule's alert reports it. A silent predecessor may itself be waiting. */
function isReported(predecessor: Predecessor, hold: PredecessorHold, facts: FollowerFacts): boolean {
  const { member } = predecessor;
  const { needed } = hold;
  if (member === undefined || needed?.state === 'succeeded') return true;
  if (UNREPORTED.includes(needed?.state)) return false;
  if (isHeard(member, facts)) return true;
  const above = needed?.state === 'due' ? predecessor.above() : undefined;
  const ownHold = needed && above?.problem === undefined ? above?.holdOf(needed.slot) : undefined;
  return above !== undefined && ownHold !== undefined && isReported(above, ownHold, facts);
}

/** The predecessor does succeed, but only after a later slot of the follower has come to need its next run. */
function isAlwaysLate(
  { predecessor, series, context }: FollowerFacts,
  { needed }: PredecessorHold,
  since: Instant,
): boolean {
  const isUnderWay = needed?.state === 'running' || needed?.state === 'due';
  const hasLostSlot = (series.next(since) ?? Infinity) <= context.now;
  return isUnderWay && hasLostSlot && predecessor.releasedAt(since) !== undefined;
}

/** Returns undefined unless the predecessor is the reason why a due slot has no run. */
export function diagnosePredecessorWait(
  entry: Entry,
  series: RunSeries,
  context: HealthContext,
): (Diagnosis & RunFacts) | undefined {
  const { predecessor, decision } = entry;
  const { missed: since } = series;
  const owed = dueSlotsOf(decision);
  if (!(predecessor && owed && since)) return undefined;
  const hold = predecessor.holdOf(owed.slot, owed.next);
  if (hold === undefined) return undefined;
  const facts = { entry, predecessor, series, context };
  const isLong = context.now - since > MAX_HOLD_SECONDS;
  const overdue = (): Diagnosis & RunFacts =>
    diagnoseSeries({ ...series, obstacle: () => hold.what }, context);
  if (hold.code === 'unreadable') return isLong ? overdue() : diagnoseHeld(series, context, hold.what, since);
  // Something else has kept the slot from starting while it could.
  if (hold.isOutdated && wasReleased(facts, owed.slot)) return undefined;
  if (isLong && (!isReported(predecessor, hold, facts) || isAlwaysLate(facts, hold, since))) return overdue();
  const message = `the due slot ${decision.state === 'expired' ? 'has expired' : 'is held'}: ${hold.what}`;
  return diagnoseHeld(series, context, message, since);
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
