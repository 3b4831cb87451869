/** The time between the last run and the first one after an edit that moves a schedule's time. */

import { lastHandledSlot } from '#core/decide/due-after-move.ts';
import { dueSlotsOf, timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import { EXCEPT_ANNOTATION } from '#core/object/annotations.ts';
import { exclusionAt, firstOpenTime } from '#core/slot/calendar/excluded-time.ts';
import { withDroppedSlots, withoutExcept } from '#core/slot/calendar/holidays.ts';
import { isMovedAway, standsForRemoved } from '#core/slot/moved-slot.ts';
import { countBetween, firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { shell } from '#core/text/shell-quote.ts';
import { monthOfDay } from '#core/time/civil.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DAY, HOUR } from '#core/time/units.ts';
import { offsetAt } from '#core/time/zone.ts';

export const GAP_EFFECTS = ['halved', 'month-without-run'] as const;

export interface RunGap {
  /** The slot of the last run, and the start of the next one. */
  readonly from: Instant;
  readonly to: Instant;
  /** The gap without the edit. */
  readonly beforeSeconds: number;
  /** Set if the edit probably doubles a run, or drops one. */
  readonly mistake?: { readonly effect: (typeof GAP_EFFECTS)[number]; readonly fix: string } | undefined;
}

/** An edit of an active schedule that ticks run. */
interface Edit {
  readonly entry: Entry;
  readonly old: Timing;
  readonly fresh: Timing;
  readonly last: Instant | undefined;
  readonly oldNext: Instant;
  /** The past slot that the edit makes due, if it has not expired. */
  readonly due: Instant | undefined;
  readonly now: Instant;
}

/** Frequencies are compared over four years, in which days and months come out even. */
const COUNTED_DAYS = 1461;
const COUNTED_MONTHS = 48;
/** A job for the 30th is monthly too, although it has no run in February. */
const TOLERANCE = 0.1;
/** The shortest day, that of a clock change. */
const SHORTEST_DAY = 23 * HOUR;

function pendingSlot({ decision }: Entry): Instant | undefined {
  return decision.state === 'expired' ? undefined : dueSlotsOf(decision)?.slot;
}

/** @param entry the head's, which ticks must run */
export function editOf(base: Entry, entry: Entry, now: Instant): Edit | undefined {
  const { kind, schedule, decision } = entry;
  const [old, fresh] = [timingOf(base.decision), timingOf(decision)];
  if (!kind.rules.hasCalendars || schedule.suspended || old === undefined || fresh === undefined)
    return undefined;
  if (old.resolved === fresh.resolved && old.zone.name === fresh.zone.name) return undefined;
  const [owed, slot] = [base, entry].map(pendingSlot);
  const oldNext = base.decision.state === 'waiting' ? base.decision.next : dueSlotsOf(base.decision)?.next;
  if (oldNext === undefined || base.schedule.suspended || (owed !== undefined && owed !== slot))
    return undefined;
  // A slot that is due with and without the edit is the last run.
  const [last, due] = owed === undefined ? [lastHandledSlot(base.schedule), slot] : [owed, undefined];
  return { entry, old: withoutLowerBound(old), fresh: withoutLowerBound(fresh), last, oldNext, due, now };
}

/** Whether the due slot only brings the coming run forward. */
export function isStandIn({ fresh, last, oldNext, due }: Edit): boolean {
  if (due === undefined || !isMovedAway(fresh, oldNext)) return false;
  return standsForRemoved(fresh, { last, past: due, removed: oldNext });
}

function isAbout(count: number, other: number): boolean {
  return Math.abs(count - other) <= TOLERANCE * Math.max(count, other);
}

function localTime({ zone }: Timing, at: Instant): Instant {
  return instant(at + offsetAt(zone, at));
}

function monthOf(timing: Timing, at: Instant | undefined): number | undefined {
  return at && monthOfDay(Math.floor(localTime(timing, at) / DAY));
}

/** The way to make up for the run of a month that loses it. An exclusion drops a run on purpose. */
function lostMonthFix({ entry, old, fresh, last, oldNext, due, now }: Edit): string | undefined {
  const month = monthOf(old, oldNext) ?? 0;
  const slots = withDroppedSlots(fresh);
  const hasRun = monthOf(old, last) === month || monthOf(fresh, due) === month;
  if (hasRun || (monthOf(fresh, firstAfter(slots, now)) ?? month) <= month) return undefined;
  const { name, namespace = 'default' } = entry.schedule.object.metadata;
  const target = `cronjob/${name}`;
  const past = latestAtOrBefore(slots, now);
  if (past === undefined || monthOf(fresh, past) !== month)
    return shell`after the merge, run minutehand run ${target} -n ${namespace}`;
  if (exclusionAt(fresh, past) !== undefined) return undefined;
  const slot = formatInstant(past);
  return shell`after the merge, run minutehand backfill ${target} -n ${namespace} --from ${slot} --to ${slot}`;
}

/** A freeze has a time of day. A plain date would be a holiday, which only moves a business day. */
function exclusionFix(timing: Timing, slot: Instant): string {
  const date = formatInstant(localTime(timing, slot)).slice(0, 10);
  return `to leave out that run, add ${date}T00:00..${date} to the annotation ${EXCEPT_ANNOTATION}`;
}

/** Judges only a handed-over job that runs as often as before, and at most daily. */
function mistakeOf(edit: Edit, { from, to, beforeSeconds }: RunGap): RunGap['mistake'] {
  const { entry, old, fresh, due, now } = edit;
  if (!isHandedOver(entry.kind, entry.schedule.object) || fresh.kind === 'every') return undefined;
  const until = instant(now + COUNTED_DAYS * DAY);
  const countOf = (timing: Timing): number =>
    countBetween(withoutExcept(timing), now, until, 2 * COUNTED_DAYS);
  const count = countOf(old);
  if (count > COUNTED_DAYS + 1 || beforeSeconds < SHORTEST_DAY || !isAbout(count, countOf(fresh)))
    return undefined;
  if (2 * (to - from) <= beforeSeconds) return { effect: 'halved', fix: exclusionFix(fresh, due ?? to) };
  const fix = isAbout(count, COUNTED_MONTHS) ? lostMonthFix(edit) : undefined;
  return fix === undefined ? undefined : { effect: 'month-without-run', fix };
}

/** Returns undefined unless the edit moves the coming run of a schedule that has run before. */
export function runGapOf(edit: Edit): RunGap | undefined {
  const { old, fresh, last, oldNext, due, now } = edit;
  const slot = due ?? firstAfter(fresh, now);
  if (last === undefined || slot === undefined || slot === oldNext) return undefined;
  if (!isMovedAway(fresh, oldNext) && !isMovedAway(old, slot)) return undefined;
  // A late run waits for the end of an exclusion.
  const to = due === undefined ? slot : (firstOpenTime(fresh, now) ?? now);
  const gap = { from: last, to, beforeSeconds: oldNext - last };
  return { ...gap, mistake: mistakeOf(edit, gap) };
}
