import { splitWords } from '#core/slot/blanks.ts';
import { CALENDAR_DIALECT, type DstRule } from '#core/slot/dialect.ts';
import { hasCountedDay } from '#core/slot/extended-days.ts';
import { DAY_MINUTES, timesBefore } from '#core/slot/local-time.ts';
import { compileTiming, type Timing } from '#core/slot/timing.ts';
import { parseInstant } from '#core/time/instant.ts';
import type { EntryProblem } from './entries.ts';
import { resolveHashes, usesHash } from './hashed-fields.ts';
import type { Exclusion } from './minute-set.ts';

const PROBLEMS = {
  interval: {
    what: '@every is not supported',
    why: 'a calendar reads the wall clock, and an interval counts from the last run',
    fix: 'use a step such as `*/30 * * * *`, or several lines',
  },
  zone: {
    what: 'an entry cannot have its own time zone',
    why: 'the whole calendar uses the time zone of the spec',
    fix: "remove the prefix, and set a CronJob's spec.timeZone or the prefix of a Plan's spec.schedule.cron",
  },
  joined: {
    what: 'the line has more than one entry',
    why: "only line ends and semicolons separate entries, and YAML's `>` joins lines",
    fix: 'write one entry on each line after `|`, or put `;` between them',
  },
  noDate: {
    what: 'no date matches',
    why: 'the entry would have no effect',
    fix: 'use a date that exists, or `L` for the last day of the month',
  },
  bothDays: {
    what: 'day of month and day of week are both set',
    why: 'cron matches a day if either field does, which is rarely intended',
    fix: 'use two lines for either day, or a weekday such as `2#1` for the first Tuesday',
  },
  singleMinute: {
    what: 'it excludes only single minutes',
    why: 'an exclusion covers the minutes that it matches, and no time after them',
    fix: 'use `*` or a range of minutes: `* * 25 12 *` is a whole day, and `* 2-3 * * SUN` is 02:00 to 03:59',
  },
  hash: {
    what: 'an exclusion cannot use `H`',
    why: '`H` chooses a different time for each schedule',
    fix: 'use `*`, a number or a range',
  },
  countedDay: {
    what: 'an exclusion cannot use `B#n` or `DATE/n`',
    why: 'these forms count the days of a run, and only the annotation cron has them',
    fix: 'list the dates, or use a form such as `* * L * *`',
  },
  notRange: {
    what: 'it is not a valid date or range of dates',
    why: 'a date is YYYY-MM-DD, and each end of a range may add THH:MM, without seconds or a time zone',
    fix: 'use a form such as `2027-12-24`, `2027-12-20T18:00..2028-01-02`, `2029-01-01..`, or `* * 25 12 *` for every year',
  },
  emptyRange: {
    what: 'it covers no time',
    why: 'a range must end after it begins, and does not include its end time',
    fix: 'write the earlier end first, as in `2027-12-24T18:00..2027-12-24T20:00`',
  },
} as const satisfies Record<string, EntryProblem>;

export const INTERVAL_PROBLEM: EntryProblem = PROBLEMS.interval;

function compileUncached(expression: string, zone: string, dst: DstRule): Timing | EntryProblem {
  if (expression.startsWith('@every')) return PROBLEMS.interval;
  if (expression.includes('TZ=')) return PROBLEMS.zone;
  const compiled = compileTiming({ expression, dialect: CALENDAR_DIALECT, zone, dst });
  if (!compiled.ok) return splitWords(expression).length >= 10 ? PROBLEMS.joined : compiled.problem;
  if (compiled.timing.never) return PROBLEMS.noDate;
  return compiled.timing.fields.either ? PROBLEMS.bothDays : compiled.timing;
}

const MAX_CACHED_PATTERNS = 1024;

/** Most lines repeat across schedules, even after `H` is resolved. */
const patterns = new Map<string, Timing | EntryProblem>();

function compilePattern(expression: string, zone: string, dst: DstRule): Timing | EntryProblem {
  if (patterns.size > MAX_CACHED_PATTERNS) patterns.clear();
  return patterns.getOrInsertComputed(`${dst} ${zone} ${expression}`, () =>
    compileUncached(expression, zone, dst),
  );
}

const HASHED_HOUR = /^\S+\s+H/;

/** Compiles an entry of the `cron` annotation, with the zone and the DST rule of the spec. */
export function parseLine(text: string, seed: string, spec: Timing): Timing | EntryProblem {
  const expression = resolveHashes(text, seed);
  if (typeof expression !== 'string') return expression;
  // The user did not choose a hashed hour, so a clock change must not skip or repeat it.
  const dst = HASHED_HOUR.test(text) ? 'safe' : spec.dst;
  return compilePattern(expression, spec.zone.name, dst);
}

const RANGE_END = /^(\d{4}-\d\d-\d\d)(?:T(\d\d:\d\d))?$/;

/** Returns a local minute. An end date is included, and an end time is not. */
function parseRangeEnd(text: string, side: 'from' | 'end'): number | undefined {
  if (text === '') return side === 'end' ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY;
  const [, date, time] = RANGE_END.exec(text) ?? [];
  const seconds = date === undefined ? undefined : parseInstant(`${date}T${time ?? '00:00'}:00Z`);
  if (seconds === undefined) return undefined;
  return seconds / 60 + (side === 'end' && time === undefined ? DAY_MINUTES : 0);
}

function parseRange(text: string): Exclusion | EntryProblem {
  if (/\d[\s,]+\d{4}-/.test(text)) return PROBLEMS.joined;
  const [first = '', last = first, ...more] = text.split('..');
  const from = parseRangeEnd(first.trim(), 'from');
  const end = parseRangeEnd(last.trim(), 'end');
  if (from === undefined || end === undefined || more.length > 0 || text === '..') return PROBLEMS.notRange;
  if (from >= end) return PROBLEMS.emptyRange;
  const closedKind = text.includes('T') ? 'freeze' : 'holiday';
  return { text, kind: Number.isFinite(end - from) ? closedKind : 'limit', from, end, pattern: undefined };
}

/** Parses an entry of the `except` annotation. */
export function parseExclusion(text: string): Exclusion | EntryProblem {
  if (hasCountedDay(text)) return PROBLEMS.countedDay;
  if (/^\d{4}-|\.\.|^[^@\s]+$/.test(text)) return parseRange(text);
  if (usesHash(text)) return PROBLEMS.hash;
  const compiled = compilePattern(text, 'UTC', 'clean');
  if ('what' in compiled) return compiled;
  if (/^\d+\s/.test(compiled.resolved)) return PROBLEMS.singleMinute;
  const pattern = compiled.fields;
  const kind = timesBefore(pattern, DAY_MINUTES) === DAY_MINUTES ? 'holiday' : 'freeze';
  return { text, kind, from: Number.NEGATIVE_INFINITY, end: Number.POSITIVE_INFINITY, pattern };
}
