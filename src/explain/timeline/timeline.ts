import type { ChangeSet, ScheduleChanges } from '#core/change/change-set.ts';
import { type EntryList, triggersOf } from '#core/forecast/entries.ts';
import { emptyForecastReason } from '#core/forecast/forecast.ts';
import { triggerDstNotes } from '#core/forecast/triggers.ts';
import type { KindRules } from '#core/kind/kind-rules.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import type { VerdictCode } from '#core/model/verdict.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import type { Zone } from '#core/time/zone.ts';
import type { EventIndex } from '#health/past/events.ts';
import { assessSchedule } from '#health/status/assess.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
import { type CalendarDay, daysOf } from './days.ts';
import { BAND_GAP_SECONDS, marksByDay, type TimelineMark } from './marks.ts';
import { slotsInWindow, type TimelineSlot, type TimelineWindow } from './slots.ts';
import { newStartCounter, type StartHistogram, type StartSource } from './starts.ts';

export interface TimelineRow {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly verdict: VerdictCode;
  readonly health: ScheduleHealth;
  /** The unparsed expression. Undefined if the schedule is unreadable. */
  readonly expression: string | undefined;
  readonly zone: Zone | undefined;
  readonly suspended: boolean;
  readonly suspendedSlots: KindRules['suspendedSlots'];
  /** Another controller manages it. */
  readonly observed: boolean;
  readonly count: number;
  /** The marks and bands of each day. */
  readonly days: readonly (readonly TimelineMark[])[];
  /** Descriptions of clock changes that skip, repeat or move slots. */
  readonly notes: readonly string[];
  /** The reason, if the window has no slots. */
  readonly why?: string;
}

export interface Timeline extends TimelineWindow {
  readonly now: Instant;
  readonly zone: Zone;
  readonly days: readonly CalendarDay[];
  readonly rows: readonly TimelineRow[];
  readonly starts: StartHistogram;
}

export interface TimelineRequest extends TimelineWindow {
  readonly zone: Zone;
}

type TimelineInput = EntryList & {
  readonly events?: EventIndex;
  /** By `keyId`. Default: the health without pods, events or the runs of other operators. */
  readonly health?: ReadonlyMap<string, ScheduleHealth>;
  readonly changeSet: Pick<ChangeSet, 'schedules' | 'now' | 'graceSeconds'>;
};

/** Above this limit, each schedule gets one band per day. */
const MAX_MARKS = 40_000;

function read(schedule: ScheduleChanges, input: TimelineInput, window: TimelineWindow) {
  const { changeSet, entries } = input;
  const { now, graceSeconds } = changeSet;
  const { key, verdict } = schedule;
  const entry = entries.get(keyId(key));
  const timing = triggersOf(entry)[0]?.compiled;
  const health = input.health?.get(keyId(key)) ?? assessSchedule(schedule, input);
  const events = entry && input.events?.(entry.schedule.object);
  const within = (part: TimelineWindow): readonly TimelineSlot[] =>
    entry ? slotsInWindow({ entry, verdict, now, graceSeconds, events, history: health.history }, part) : [];
  return { schedule, entry, timing, health, source: { key, within }, slots: within(window) };
}

type Calendar = Pick<Timeline, 'zone' | 'days' | 'from' | 'end' | 'now'>;

function rowOf(found: ReturnType<typeof read>, calendar: Calendar, near: number): TimelineRow {
  const { schedule, entry, timing, slots, health } = found;
  const { type, key, verdict } = schedule;
  const { from, end } = calendar;
  // Widen the range, because a change just outside the window can repeat an hour inside it.
  const notes = triggerDstNotes(triggersOf(entry), instant(from - DAY), instant(end + DAY)).filter(
    ({ at, instants }) => [at, ...instants].some((time) => time >= from && time < end),
  );
  const bySlot = new Map(notes.flatMap(({ instants, what }) => instants.map((slot) => [slot, what])));
  const row = {
    type,
    key,
    verdict: verdict.code,
    health,
    expression: entry?.decision
      ? entry.schedule.timing.expression
      : entry?.schedule.triggers.map(({ written }) => written).join('; '),
    zone: timing?.zone,
    suspended: entry?.schedule.suspended ?? false,
    suspendedSlots: entry?.decision ? slotRulesOf(entry).suspendedSlots : 'none',
    observed: verdict.code === 'observed',
    count: slots.length,
    days:
      timing === undefined
        ? calendar.days.map(() => [])
        : marksByDay(slots, { timing, ...calendar, notes: bySlot, near }),
    notes: notes.map(({ what }) => what),
  };
  return slots.length > 0 ? row : { ...row, why: emptyForecastReason(schedule, timing) };
}

function markCount(rows: readonly TimelineRow[]): number {
  return rows.reduce((sum, { days }) => sum + days.reduce((all, marks) => all + marks.length, 0), 0);
}

export function timelineOf(input: TimelineInput, { from, end, zone }: TimelineRequest): Timeline {
  const calendar: Calendar = { now: input.changeSet.now, from, end, zone, days: daysOf(zone, from, end) };
  const counter = newStartCounter({ from, end }, zone);
  const sources: StartSource[] = [];
  const build = (distance: number): readonly TimelineRow[] =>
    input.changeSet.schedules.map((schedule) => rowOf(read(schedule, input, calendar), calendar, distance));
  const rows = input.changeSet.schedules.map((schedule) => {
    const found = read(schedule, input, calendar);
    counter.add(found.slots);
    sources.push(found.source);
    return rowOf(found, calendar, BAND_GAP_SECONDS);
  });
  return {
    ...calendar,
    rows: markCount(rows) > MAX_MARKS ? build(DAY) : rows,
    starts: counter.result(sources),
  };
}
