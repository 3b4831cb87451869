/** Tells an ordinary wait for a concurrency group from a slot that starves or has another problem. */

import { dueSlotsOf, timingOf } from '#core/decide/entry-timing.ts';
import { isHeldByExclusion } from '#core/decide/exclusion-hold.ts';
import type { Entry } from '#core/decide/settle.ts';
import { type ConcurrencyGroup, kindAndName } from '#core/group/group.ts';
import { currentHold, groupHoldOf } from '#core/group/hold.ts';
import type { Decision } from '#core/kind/kind.ts';
import { MAX_DURATION_ANNOTATION } from '#core/object/annotations.ts';
import { excludedSeconds } from '#core/slot/calendar/excluded-time.ts';
import { parseDuration } from '#core/time/duration.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import { TICK_SECONDS } from '#core/time/units.ts';
import type { SlotRecord } from '#health/history/records.ts';
import { behindMemberCause, behindStuckMemberCause, reasonOf } from '#health/history/stored-causes.ts';
import { latestWarning } from './causes.ts';
import { busyPeriod, type Turn } from './group-turns.ts';
import { type Diagnosis, type HealthContext, MAX_HOLD_SECONDS, type RunFacts } from './health.ts';
import { diagnoseHeld, diagnoseSeries } from './judge.ts';
import type { RunSeries } from './run-series.ts';

interface MemberFacts {
  readonly entry: Entry;
  readonly group: ConcurrencyGroup;
  readonly series: RunSeries;
  readonly context: HealthContext;
}

interface GroupWait {
  /** Names the holder. */
  readonly what: string;
  readonly since: Instant;
  readonly isTooLong: boolean;
}

/** The time at which the slot expires or is superseded. */
function lastChance({ entry, series }: MemberFacts, slot: Instant): number {
  return Math.min(series.next(slot) ?? Infinity, slot + (entry.schedule.deadlineSeconds ?? Infinity));
}

/** The turns from `since` on that kept the slot from starting. */
function turnsAhead(facts: MemberFacts, slot: Instant, since: Instant): readonly Turn[] {
  const {
    group,
    context: { now, tolerance },
  } = facts;
  const end = Math.min(lastChance(facts, slot), now);
  const period = busyPeriod(group, since, end, tolerance);
  if (period.length > 0) return period;
  // The holder may seem to be later, because of the grace period or the API server's clock.
  return busyPeriod(group, since, end + tolerance, tolerance);
}

/** A failed create shows that the slot has had its turn. The group must not hide that whenever it is busy. */
function hasHadTurn({ series, context }: MemberFacts, since: Instant): boolean {
  if ((series.createError ?? context.startError) !== undefined) return true;
  const latest = context.recordsOf(series.name).at(-1);
  if (latest?.outcome === 'missed' && latest.last >= since && reasonOf(latest) !== 'ticksStopped')
    return true;
  return (
    latestWarning(series.object, context.evidence, since - 1)?.[0]?.detail?.startsWith('FailedCreate') ===
    true
  );
}

function isBehindMember(record: SlotRecord): boolean {
  const reason = reasonOf(record);
  return reason === 'behindMember' || reason === 'behindStuckMember';
}

/** Names the member that kept a slot from starting, if one did. */
function lostTurn(facts: MemberFacts, slot: Instant): string | undefined {
  const { group, series, context } = facts;
  const end = lastChance(facts, slot);
  const record = context
    .recordsOf(series.name)
    .find((one) => one.slot <= slot && slot <= one.last && !one.isManual);
  if (end <= context.now && record?.outcome === 'skipped' && isBehindMember(record)) return record.cause;
  // The member's own later run did not hold this slot.
  const isOwnLater = ({ member, from }: Turn): boolean =>
    member.metadata.uid === series.object.metadata.uid && from >= slot;
  const first = turnsAhead(facts, slot, slot).findLast((turn) => !isOwnLater(turn));
  if (first === undefined || hasHadTurn(facts, slot)) return undefined;
  const member = kindAndName(first.member);
  const isTooLong = Math.min(first.until, context.now) - first.from > allowedSeconds([first]);
  return isTooLong ? behindStuckMemberCause(member, group.name) : behindMemberCause(member, group.name);
}

/** One turn lasted from the slot's first tick to its last. */
function hadNoTurn(facts: MemberFacts, slot: Instant): boolean {
  const lastTick = lastChance(facts, slot) - TICK_SECONDS;
  const turns = turnsAhead(facts, slot, slot);
  return turns.some(({ from, until }) => from < slot + TICK_SECONDS && until > lastTick);
}

/** Adds to the series of a member what its group explains. */
export function withLostTurns(entry: Entry, series: RunSeries, context: HealthContext): RunSeries {
  const { group } = entry;
  // Only the entries of observed schedules have this field, and those never wait.
  if (group === undefined || entry.isLeftToOthers !== undefined) return series;
  const facts = { entry, group, series, context };
  return {
    ...series,
    lostTurn: (slot) => lostTurn(facts, slot),
    hadNoTurn: (slot) => hadNoTurn(facts, slot),
  };
}

/**
 * A slot may have been due long before the group became busy, as after a pause. But runs that skip the queue can
 * follow each other for ever, and their earlier ones are deleted.
 */
function startOfWait(turns: readonly Turn[], since: Instant): Instant {
  const [last, ...earlier] = turns;
  if (last === undefined) return since;
  if (last.skipsQueue && earlier.some(({ member }) => member === last.member)) return since;
  return instant(Math.max(since, Math.min(...turns.map(({ from }) => from))));
}

/** With a deadline, a member starves even in a group that is often free. Slots that a pause has skipped do not count. */
function startOfLosses({ series, context }: MemberFacts, since: Instant): Instant {
  const records = context.recordsOf(series.name);
  const excused = records.findLast((record) => reasonOf(record) === 'suspended');
  return later(since, excused && series.next(excused.last));
}

function allowedSeconds(turns: readonly Turn[]): number {
  const declared = turns.map(
    ({ member }) => parseDuration(member.metadata.annotations?.[MAX_DURATION_ANNOTATION] ?? '') ?? 0,
  );
  return Math.max(MAX_HOLD_SECONDS, ...declared);
}

/** The holder may have ended since the last tick, or a slot may have become due since the one that it cost. */
function describeHolder(facts: MemberFacts, slot: Instant, since: Instant): string | undefined {
  const { entry, group, series, context } = facts;
  const hold = entry.decision.state === 'expired' ? undefined : currentHold(group);
  if (hold !== undefined) return hold.code === 'held' ? hold.what : undefined;
  const isFresh = since < slot && context.now - slot <= context.tolerance;
  const previous = isFresh ? series.previous(instant(slot - 1)) : undefined;
  return lostTurn(facts, slot) ?? (previous && lostTurn(facts, previous));
}

function hasOtherObstacle(decision: Decision): boolean {
  if (decision.state !== 'blocked') return decision.state === 'taken';
  return groupHoldOf(decision) === undefined && !isHeldByExclusion(decision);
}

function findGroupWait(entry: Entry, series: RunSeries, context: HealthContext): GroupWait | undefined {
  const { group, decision } = entry;
  const { missed: since } = series;
  const timing = timingOf(decision);
  const owed = dueSlotsOf(decision);
  if (!(group && series.lostTurn && since && timing && owed)) return undefined;
  if (hasOtherObstacle(decision)) return undefined;
  const facts = { entry, group, series, context };
  const what = describeHolder(facts, owed.slot, since);
  if (what === undefined || hasHadTurn(facts, since)) return undefined;
  const turns = turnsAhead(facts, owed.slot, since);
  const hasDeadline = entry.schedule.deadlineSeconds !== undefined;
  const start = hasDeadline ? startOfLosses(facts, since) : startOfWait(turns, since);
  // An exclusion only interrupts the wait if the group has been busy all along.
  if (isHeldByExclusion(decision) && start - since > context.tolerance) return undefined;
  // After a deadline, the schedule cannot run before its next slot.
  const end = decision.state === 'expired' ? owed.next : context.now;
  const waited = end === undefined ? Infinity : end - start - excludedSeconds(timing, start, end);
  return { what, since, isTooLong: waited > allowedSeconds(turns) };
}

/** Returns undefined unless the group is the reason why a due slot has no run. */
export function diagnoseGroupWait(
  entry: Entry,
  series: RunSeries,
  context: HealthContext,
): (Diagnosis & RunFacts) | undefined {
  const wait = findGroupWait(entry, series, context);
  if (wait === undefined) return undefined;
  const { what, since, isTooLong } = wait;
  if (isTooLong) return diagnoseSeries({ ...series, obstacle: () => what }, context);
  const message = `the due slot ${entry.decision.state === 'expired' ? 'has expired' : 'is held'}: ${what}`;
  return diagnoseHeld(series, context, message, since);
}
