/**
 * Finds calendars that are valid, but do not run as their authors expect. Only `validate` and `diff` report them. In
 * the day of month, `B#n` is the nth business day, which moves around holidays, and `LW` is the last weekday, which
 * does not.
 */

import { compileSchedule } from '#core/decide/decide.ts';
import type { Finding, Schedule } from '#core/kind/kind.ts';
import { CRON_ANNOTATION, EXCEPT_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { MAX_BUSINESS_DAY, MAX_MOVE_DAYS } from '#core/slot/business-day.ts';
import { hiddenEntries } from '#core/slot/calendar/hidden-entries.ts';
import { lostDates } from '#core/slot/calendar/monthly-runs.ts';
import { parseExclusion } from '#core/slot/calendar/parse-entry.ts';
import { quote } from '#core/slot/problem.ts';
import type { Timing } from '#core/slot/timing.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import { plural } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';

const CRON_PATH = ['metadata', 'annotations', CRON_ANNOTATION];

/** The compiled timing, or undefined if the schedule has no calendar or is invalid. */
function calendarOf(schedule: Schedule): Timing | undefined {
  if (schedule.timing.calendar === undefined) return undefined;
  const compiled = compileSchedule(schedule);
  return compiled.ok ? compiled.timing : undefined;
}

function lostRunsText(form: string, dates: readonly string[]): string {
  return `${form} loses ${plural(dates.length, 'run')} in the next 24 months: ${dates.join(', ')}`;
}

/** Warns of the months in which `B#n` has no run. */
export function lostRunWarnings(schedule: Schedule, now: Instant): readonly Finding[] {
  const timing = calendarOf(schedule);
  const dates = timing === undefined ? [] : lostDates(timing, 'business-day', now);
  if (dates.length === 0) return [];
  return [
    {
      code: 'MonthWithoutRun',
      severity: 'warning',
      path: CRON_PATH,
      what: lostRunsText('`B#n`', dates),
      why: `holidays move a run by at most ${MAX_MOVE_DAYS} days, and within its month; an exclusion with a time of day, or a clock change, drops it`,
      fix: 'shorten the exclusion, or write it as whole days; to skip a month on purpose, leave it out of the month field',
    },
  ];
}

/**
 * The same for `LW`. It is only a note, because files that an earlier release has accepted must still pass `--strict`.
 */
export function lostRunNotes(schedule: Schedule, now: Instant): readonly Finding[] {
  const timing = calendarOf(schedule);
  const dates = timing === undefined ? [] : lostDates(timing, 'last-workday', now);
  if (dates.length === 0) return [];
  return [
    {
      code: 'MonthWithoutRun',
      severity: 'note',
      path: CRON_PATH,
      what: lostRunsText('`LW`', dates),
      why: '`LW` does not move around holidays',
      fix: 'use `B#-1` for the last business day',
    },
  ];
}

/** A plain number right after a business day. Its second group is that number. */
const DAY_AFTER_BUSINESS_DAY = /(B#[+-]?\d+),(\d+)(?=[\s,])/;

/** `B#1,3` reads like the first and the third business day. It is valid, so this is only a note. */
export function mixedDayNotes(schedule: Schedule): readonly Finding[] {
  const lines = calendarOf(schedule)?.calendar?.lines ?? [];
  return lines.flatMap(({ resolved }): Finding | [] => {
    const [list, businessDay, day] = DAY_AFTER_BUSINESS_DAY.exec(resolved) ?? [];
    // A larger number cannot be meant as a business day.
    if (list === undefined || Number(day) > MAX_BUSINESS_DAY) return [];
    return {
      code: 'MixedDayList',
      severity: 'note',
      path: CRON_PATH,
      what: `in \`${list}\`, the ${day} is a calendar day, and not a business day`,
      why: '`B#` applies to one element of a list',
      fix: `for two business days, write \`${businessDay},B#${day}\`; to keep the calendar day, move it to the front of the list`,
    };
  });
}

function isExclusion(text: string): boolean {
  const isProblem = 'what' in parseExclusion(text);
  return !isProblem;
}

/**
 * Warns of entries that a comment hides. It reads the annotations, because a schedule whose entries are all hidden has
 * no compiled calendar.
 */
export function hiddenEntryWarnings({ metadata }: KubeObject): readonly Finding[] {
  const annotations = [
    [CRON_ANNOTATION, looksLikeCron],
    [EXCEPT_ANNOTATION, isExclusion],
  ] as const;
  return annotations.flatMap(([key, isEntry]) =>
    hiddenEntries(metadata.annotations?.[key] ?? '', isEntry).map(
      ({ text, line }): Finding => ({
        code: 'HiddenEntry',
        severity: 'warning',
        path: ['metadata', 'annotations', key],
        what: `line ${line} of ${key}: ${quote(text)} is inside a comment, and has no effect`,
        why: "a comment runs to the end of its line, and YAML's `>` joins lines",
        fix: 'write one entry on each line after `|`; if it belongs to the comment, put it in parentheses',
      }),
    ),
  );
}
