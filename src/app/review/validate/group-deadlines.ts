/**
 * Finds members of a concurrency group whose starting deadline can pass while they wait for their turn. For example,
 * `report` is due at 03:10 with a deadline of five minutes, and `backup` may hold the group from 03:00 to 04:00.
 */

import { compileSchedule } from '#core/decide/decide.ts';
import { kindAndName } from '#core/group/group.ts';
import type { Finding, Schedule } from '#core/kind/kind.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { writerOf } from '#core/kind/writer.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { GROUP_ANNOTATION, MAX_DURATION_ANNOTATION } from '#core/object/annotations.ts';
import { annotatedGroupName, groupIdOf } from '#core/object/group.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';
import { enumerateSlots, firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { formatDuration, parseDuration } from '#core/time/duration.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { HOUR, LEAP_YEAR, TICK_SECONDS } from '#core/time/units.ts';
import { type CheckContext, kindOf } from './check-object.ts';

type Context = Pick<CheckContext, 'kinds' | 'settings' | 'referents' | 'now'>;

const ASSUMED_RUN_SECONDS = HOUR;
/** The next slots of a member that are checked. They are enough for a daily member to meet a monthly one. */
const CHECKED_SLOTS = 32;

interface Member {
  readonly source: SourcedObject;
  readonly schedule: Schedule;
  readonly timing: Timing;
  /** Undefined if the member has no deadline, or if another controller starts it without waiting. */
  readonly deadlineSeconds: number | undefined;
}

/** Returns nothing for a schedule that is invalid or suspended, because it takes no turn. */
function openMember(source: SourcedObject, context: Context): readonly Member[] {
  const kind = kindOf(source, context.kinds);
  const opened = kind && openSchedule(kind, source, context);
  if (kind === undefined || opened?.state !== 'open' || opened.schedule.suspended) return [];
  const { schedule } = opened;
  const compiled = compileSchedule(schedule);
  if (!compiled.ok) return [];
  // Only a schedule that Minutehand starts waits for its group.
  const waits = writerOf(kind, source.object, context.settings).state === 'ours';
  const { graceSeconds } = settingsFor(context.settings, source.object);
  const deadline = waits ? schedule.deadlineSeconds : undefined;
  // A slot may always start within the grace period, even if its deadline is shorter.
  const deadlineSeconds = deadline === undefined ? undefined : Math.max(deadline, graceSeconds);
  // Without its lower bound, the timing also gives past slots, whose runs may still hold the group.
  return [{ source, schedule, timing: withoutLowerBound(compiled.timing), deadlineSeconds }];
}

/** Infinity after the last slot. */
function secondsToNextSlot(timing: Timing, slot: Instant): number {
  const next = firstAfter(timing, slot);
  return next === undefined ? Infinity : next - slot;
}

/**
 * How long a run holds the group. Without a declared duration, it is the shortest of an hour, the Job's time limit, and
 * the time to the member's next slot.
 */
function runSeconds({ source: { object }, timing }: Member, slot: Instant): number {
  const declared = parseDuration(object.metadata.annotations?.[MAX_DURATION_ANNOTATION] ?? '');
  // Only a CronJob has this field.
  const limit = valueAt(object.spec ?? {}, ['jobTemplate', 'spec', 'activeDeadlineSeconds']);
  const limitSeconds = typeof limit === 'number' ? limit : Infinity;
  const assumed = Math.min(ASSUMED_RUN_SECONDS, limitSeconds, secondsToNextSlot(timing, slot));
  // A group starts one run in each tick, however short the runs are.
  return Math.ceil((declared ?? assumed) / TICK_SECONDS) * TICK_SECONDS;
}

/**
 * Simulates the latest run of each other member at or before `slot`, one after another. Returns the member that runs
 * last, if the group is still busy when the slot's deadline passes.
 */
function holderPastDeadline(
  slot: Instant,
  deadlineSeconds: number,
  others: readonly Member[],
): Member | undefined {
  const turns = others.flatMap((member) => {
    const dueAt = latestAtOrBefore(member.timing, slot);
    return dueAt === undefined ? [] : [{ member, dueAt }];
  });
  turns.sort((a, b) => a.dueAt - b.dueAt);
  let groupFreeAt = 0;
  for (const { member, dueAt } of turns) {
    const startsAt = Math.max(groupFreeAt, dueAt);
    groupFreeAt = startsAt + runSeconds(member, dueAt);
  }
  return groupFreeAt > slot + deadlineSeconds ? turns.at(-1)?.member : undefined;
}

/** Returns a member that can hold the group past the deadline of one of this member's next slots. */
function findHolder(member: Member, group: readonly Member[], now: Instant): Member | undefined {
  const { timing, deadlineSeconds } = member;
  if (deadlineSeconds === undefined) return undefined;
  const others = group.filter((other) => other !== member);
  for (const slot of enumerateSlots(timing, now, instant(now + LEAP_YEAR), CHECKED_SLOTS)) {
    // The next slot would replace this one anyway.
    if (secondsToNextSlot(timing, slot) <= deadlineSeconds) continue;
    const holder = holderPastDeadline(slot, deadlineSeconds, others);
    if (holder !== undefined) return holder;
  }
  return undefined;
}

function deadlineFinding({ source: { object }, schedule }: Member, holder: Member): Finding {
  // The message quotes the deadline as it is written, without the grace period.
  const deadline = formatDuration(schedule.deadlineSeconds ?? 0);
  const behind = kindAndName(holder.source.object);
  return {
    code: 'DeadlineTooShort',
    severity: 'warning',
    path: ['metadata', 'annotations', GROUP_ANNOTATION],
    what: `the starting deadline of ${deadline} can pass while a slot waits in the concurrency group ${annotatedGroupName(object)}`,
    why: `the slot is then dropped; ${behind} can run first, and a run is assumed to take its ${MAX_DURATION_ANNOTATION}, or else up to an hour`,
    fix: `remove or raise the deadline, or move the times apart; if the other runs are shorter, give them ${MAX_DURATION_ANNOTATION}`,
  };
}

/** One warning for each member whose deadline can pass while another member holds the group. */
export function groupDeadlineWarnings(
  objects: readonly SourcedObject[],
  context: Context,
): readonly Diagnostic[] {
  const grouped = objects.filter(({ object }) => groupIdOf(object) !== undefined);
  const members = grouped.flatMap((source) => openMember(source, context));
  const groups = Map.groupBy(members, ({ source }) => groupIdOf(source.object));
  return [...groups.values()].flatMap((group) =>
    group.flatMap((member) => {
      const holder = findHolder(member, group, context.now);
      return holder === undefined ? [] : diagnosticOf(member.source, deadlineFinding(member, holder));
    }),
  );
}
