import type { Schedule } from '#core/kind/kind.ts';
import { splitEntries } from '#core/slot/calendar/entries.ts';
import { exclusionAt, firstOpenTime } from '#core/slot/calendar/excluded-time.ts';
import { usesHash } from '#core/slot/calendar/hashed-fields.ts';
import type { Timing } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';

export interface CalendarExplanation {
  /** `resolved` is set for a line with `H`. */
  readonly lines: readonly { readonly written: string; readonly resolved: string | undefined }[];
  readonly seed: string;
  /** The spec's expression, if the annotation replaces it. */
  readonly replaced: string | undefined;
  readonly exclusions: readonly string[];
  /** The exclusion that covers the present, and when the excluded time ends. */
  readonly current: { readonly text: string; readonly until: Instant | undefined } | undefined;
}

/** Returns undefined unless the schedule has a valid calendar. */
export function explainCalendar(
  schedule: Schedule,
  timing: Timing | undefined,
  now: Instant,
): CalendarExplanation | undefined {
  if (schedule.timing.calendar === undefined || timing?.calendar === undefined) return undefined;
  const { cron, specExpression, seed } = schedule.timing.calendar;
  const { lines, exclusions } = timing.calendar;
  const current = exclusionAt(timing, now);
  return {
    lines: splitEntries(cron ?? specExpression).map(({ text }, index) => ({
      written: text,
      resolved: usesHash(text) ? lines[index]?.resolved : undefined,
    })),
    seed,
    replaced: cron === undefined ? undefined : specExpression,
    exclusions: exclusions.map(({ text }) => text),
    current: current && { text: current.text, until: firstOpenTime(timing, now) },
  };
}
