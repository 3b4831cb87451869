import { toObjectDocument } from '#core/change/change-document.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatIfSet, formatInstant } from '#core/time/instant.ts';
import { formatLocal, type Zone } from '#core/time/zone.ts';
import type { SlotBand, SlotMark } from './marks.ts';
import type { MinuteStarts, StartPeak } from './starts.ts';
import type { Timeline, TimelineRow } from './timeline.ts';

export type TimelineDocument = ReturnType<typeof toTimelineDocument>;

/** Formats minutes since midnight as `03:05`. */
export function minuteText(minute: number): string {
  return [Math.floor(minute / 60), minute % 60].map((part) => String(part).padStart(2, '0')).join(':');
}

function toSlot(mark: SlotMark, zone: Zone) {
  return omitUndefined({
    slot: formatInstant(mark.slot),
    /** In the schedule's zone. */
    local: formatLocal(zone, mark.slot),
    code: mark.code,
    /** From the run history, which outlasts the runs. */
    outcome: mark.outcome,
    cause: mark.cause,
    phase: mark.phase,
    runs: mark.runs,
    /** The superseding slot. */
    by: formatIfSet(mark.by),
    /** The slot without its jitter. */
    base: formatIfSet(mark.base),
    /** The end of the range that contains the slot. */
    until: formatIfSet(mark.until),
    note: mark.note,
    /** The event that explains a slot without a run. */
    told: mark.told,
  });
}

/** Slots of one day that lie close together. */
function toBand({ slot, last, count, step, counts, provisional }: SlotBand) {
  return omitUndefined({
    from: formatInstant(slot),
    to: formatInstant(last),
    count,
    stepSeconds: step,
    counts,
    /** The exact times are known once the object has a uid. */
    provisional: provisional || undefined,
  });
}

function toSchedule(row: TimelineRow, calendarZone: Zone) {
  const { type, key, verdict, expression, suspended, observed, count, notes, why } = row;
  const zone = row.zone ?? calendarZone;
  const marks = row.days.flat();
  return omitUndefined({
    ...toObjectDocument(apiVersionOf(type), key),
    verdict,
    expression: expression ?? null,
    timeZone: row.zone?.name ?? null,
    suspended,
    observed,
    count,
    slots: marks.flatMap((mark) => (mark.shape === 'mark' ? [toSlot(mark, zone)] : [])),
    bands: marks.flatMap((mark) => (mark.shape === 'band' ? [toBand(mark)] : [])),
    notes,
    why,
  });
}

function toStarts({ most, at, total }: MinuteStarts, minute: number) {
  return omitUndefined({
    /** Minute of the day in the zone of the calendar, `03:00`. */
    minute: minuteText(minute),
    /** The maximum on any one day. */
    most,
    at: formatInstant(at),
    /** The total across all days. */
    total,
  });
}

function toPeak(peak: StartPeak) {
  const schedules = peak.schedules.map(({ kind, namespace, name }) => ({ kind, namespace, name }));
  return omitUndefined({ ...toStarts(peak, peak.minute), schedules });
}

export function toTimelineDocument({ now, from, end, zone, rows, starts }: Timeline) {
  const { total, most, unplaced, peaks, minutes } = starts;
  return omitUndefined({
    formatVersion: 1,
    now: formatInstant(now),
    from: formatInstant(from),
    /** The exclusive end. */
    end: formatInstant(end),
    timeZone: zone.name,
    schedules: rows.map((row) => toSchedule(row, zone)),
    starts: {
      total,
      most,
      /** Slots that are not counted because only their range is known. */
      unplaced,
      peaks: peaks.map(toPeak),
      /** Minutes in which nothing starts are left out. */
      minutes: minutes.flatMap((found, minute) => (found === undefined ? [] : [toStarts(found, minute)])),
    },
  });
}
