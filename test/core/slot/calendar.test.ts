/** Compares calendars with a search that tests every minute, and shares no code with the engine. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileCalendar } from '#core/slot/calendar/compile-calendar.ts';
import { excludedSeconds, firstOpenTime } from '#core/slot/calendar/excluded-time.ts';
import { DIALECTS } from '#core/slot/dialect.ts';
import { countBetween, enumerateSlots, latestAtOrBefore } from '#core/slot/search.ts';
import { compileTiming, type Timing } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';

/** The UTC fields of `wall` hold the local time. */
interface Rule {
  readonly text: string;
  readonly matches: (wall: Date) => boolean;
}

interface Minute {
  readonly at: Instant;
  readonly wall: Date;
}

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const MINUTES = 4 * 1440;

/** The four days from each date have a clock change, except in Kathmandu. */
const PERIODS = [
  ['Europe/Berlin', '2027-03-26'],
  ['Europe/Berlin', '2027-10-29'],
  ['America/New_York', '2026-10-30'],
  ['America/Havana', '2024-03-08'],
  ['America/Santiago', '2024-04-05'],
  ['Australia/Lord_Howe', '2023-09-28'],
  ['Australia/Lord_Howe', '2023-03-30'],
  ['Antarctica/Troll', '2021-10-29'],
  ['Pacific/Apia', '2011-12-28'],
  ['Asia/Kathmandu', '2028-02-27'],
] as const;

function minutesOf(timeZone: string, date: string): Minute[] {
  const format = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });
  return Array.from({ length: MINUTES }, (_, index) => {
    const ms = Date.parse(date) + index * MINUTE_MS;
    return { at: instant(ms / 1000), wall: new Date(`${format.format(ms).replace(' ', 'T')}Z`) };
  });
}

const rule = (text: string, matches: Rule['matches']): Rule => ({ text, matches });
const leavesMonth = (wall: Date, days: number) =>
  new Date(+wall + days * DAY_MS).getUTCMonth() !== wall.getUTCMonth();
const isWorkday = (wall: Date) => wall.getUTCDay() % 6 !== 0;

function timeField(read: (wall: Date) => number, values: readonly number[]) {
  const value = fc.constantFrom(...values);
  const single = value.map((one) => rule(`${one}`, (wall) => read(wall) === one));
  const range = fc.tuple(value, value).map((ends) => {
    const [low, high] = [Math.min(...ends), Math.max(...ends)];
    return rule(`${low}-${high}`, (wall) => read(wall) >= low && read(wall) <= high);
  });
  const step = fc
    .constantFrom(1, 2, 7, 20)
    .map((size) => rule(`*/${size}`, (wall) => read(wall) % size === 0));
  return { single, several: fc.oneof(range, step), any: fc.oneof(single, range, step) };
}

const minute = timeField((wall) => wall.getUTCMinutes(), [0, 15, 29, 30, 45, 59]);
const hour = timeField((wall) => wall.getUTCHours(), [0, 1, 2, 2, 3, 12, 23]);
const days = fc.oneof(
  fc.constant(rule('* * *', () => true)),
  fc.constantFrom(
    rule('L * *', (wall) => leavesMonth(wall, 1)),
    rule('LW * *', (wall) => isWorkday(wall) && leavesMonth(wall, wall.getUTCDay() === 5 ? 3 : 1)),
    rule('* * 0L', (wall) => wall.getUTCDay() === 0 && leavesMonth(wall, 7)),
    rule('* * SUN#1', (wall) => wall.getUTCDay() === 0 && wall.getUTCDate() <= 7),
    rule('* * 1-5', isWorkday),
    rule(
      '28-30 3,10 *',
      (wall) => [28, 29, 30].includes(wall.getUTCDate()) && [2, 9].includes(wall.getUTCMonth()),
    ),
  ),
);

function pattern(...fields: fc.Arbitrary<Rule>[]): fc.Arbitrary<Rule> {
  return fc.tuple(...fields).map((parts) => {
    const text = parts.map((part) => part.text).join(' ');
    return rule(text, (wall) => parts.every((part) => part.matches(wall)));
  });
}

function dateRange(date: string): fc.Arbitrary<Rule> {
  const halfHours = fc.noBias(fc.integer({ min: 1, max: 192 }));
  // The lengths of an open end, a date and a time.
  const length = fc.constantFrom(0, 10, 16, 16);
  const textOf = (count: number, size: number) =>
    new Date(Date.parse(date) + count * 30 * MINUTE_MS).toISOString().slice(0, size);
  const ranges = fc.tuple(halfHours, halfHours, length, length).map(([start, span, fromLength, toLength]) => {
    const from = textOf(start, fromLength);
    const to = textOf(start + Math.ceil(span / 4), toLength);
    const first = from === '' ? -Infinity : Date.parse(fromLength === 10 ? from : `${from}Z`);
    const end = toLength === 10 ? Date.parse(to) + DAY_MS : Date.parse(`${to}Z`);
    return rule(`${from}..${to}`, (wall) => +wall >= first && (to === '' || +wall < end));
  });
  return ranges.filter(({ text }) => text !== '..');
}

interface Case {
  readonly lines: readonly Rule[];
  readonly exclusions: readonly Rule[];
  readonly dst: 'clean' | 'safe';
}

const matchesAny = (rules: readonly Rule[], wall: Date) => rules.some(({ matches }) => matches(wall));

function searchEveryMinute(minutes: readonly Minute[], { lines, exclusions, dst }: Case): Instant[] {
  const safe = lines.filter(({ text }) => dst === 'safe' && /^[^*]\S* [^*]/.test(text));
  const clean = lines.filter((line) => !safe.includes(line));
  const slots: Instant[] = [];
  let unseen = Number(minutes[0]?.wall);
  for (const { at, wall } of minutes) {
    let isWanted = matchesAny(clean, wall);
    // A safe line runs when the clock first reaches or passes its time.
    for (; unseen <= +wall; unseen += MINUTE_MS) {
      const reached = new Date(unseen);
      isWanted ||= matchesAny(safe, reached) && !matchesAny(exclusions, reached);
    }
    if (isWanted && !matchesAny(exclusions, wall)) slots.push(at);
  }
  return slots;
}

function compile(zone: string, { lines, exclusions, dst }: Case): Timing {
  const spec = compileTiming({ expression: '@daily', dialect: DIALECTS.kubernetes, zone, dst });
  const cron = lines.map(({ text }) => text).join('\n');
  const except = exclusions.map(({ text }) => text).join('; ');
  const compiled = spec.ok ? compileCalendar(spec.timing, { cron, except, seed: '', mayEnd: true }) : spec;
  if (!compiled.ok) throw new Error(compiled.problem.what);
  return compiled.timing;
}

test.each(PERIODS)(
  'random calendars in %s from %s match a minute-by-minute search',
  async (zone, date) => {
    const minutes = minutesOf(zone, date);
    const before = instant(Date.parse(date) / 1000 - 1);
    const end = instant(before + MINUTES * 60);
    const line = fc.oneof(pattern(minute.single, hour.single, days), pattern(minute.any, hour.any, days));
    const cases: fc.Arbitrary<Case> = fc.record({
      lines: fc.array(line, { minLength: 1, maxLength: 4 }),
      exclusions: fc.array(fc.oneof(pattern(minute.several, hour.any, days), dateRange(date)), {
        maxLength: 3,
      }),
      dst: fc.constantFrom('safe', 'safe', 'clean'),
    });
    const property = fc.property(cases, fc.noBias(fc.nat(MINUTES * 60)), (one, offset) => {
      const timing = compile(zone, one);
      const slots = searchEveryMinute(minutes, one);
      expect(enumerateSlots(timing, before, end, Infinity)).toEqual(slots);
      const previous = [...slots, end].map((at) => latestAtOrBefore(timing, instant(at - 1), before));
      expect(previous).toEqual([undefined, ...slots]);

      const cut = instant(before + offset);
      expect(countBetween(timing, before, cut)).toBe(slots.filter((at) => at <= cut).length);
      expect(countBetween(timing, cut, end)).toBe(slots.filter((at) => at > cut).length);

      const open = minutes.filter(({ wall }) => !matchesAny(one.exclusions, wall));
      expect(excludedSeconds(timing, before, end)).toBe(60 * (MINUTES - open.length));
      if (open[0]) expect(firstOpenTime(timing, instant(before + 1))).toBe(open[0].at);
    });
    await fc.assert(property, { numRuns: 40 * RANDOM_FACTOR });
  },
  60_000 * RANDOM_FACTOR,
);
