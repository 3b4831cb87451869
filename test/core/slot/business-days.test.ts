/** Compares `B#n` and `DATE/n` with a search that walks the days of `Date`, and shares no code with the engine. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileCalendar } from '#core/slot/calendar/compile-calendar.ts';
import { withDroppedSlots, withoutExcept } from '#core/slot/calendar/holidays.ts';
import { lostDates } from '#core/slot/calendar/monthly-runs.ts';
import { DIALECTS } from '#core/slot/dialect.ts';
import { countBetween, enumerateSlots, latestAtOrBefore } from '#core/slot/search.ts';
import { compileTiming, type Timing } from '#core/slot/timing.ts';
import { instant } from '#core/time/instant.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';

/** Dates are YYYY-MM-DD, and local times YYYY-MM-DDTHH:MM, so both compare as text. */
interface Excluded {
  readonly text: string;
  readonly kind: 'holiday' | 'freeze' | 'limit';
  readonly covers: (wall: string) => boolean;
}

const DAY_MS = 86_400_000;
const START = Date.parse('2027-01-01');
const dateAt = (day: number) => new Date(START + day * DAY_MS).toISOString().slice(0, 10);
const weekdayOf = (date: string) => new Date(date.slice(0, 10)).getUTCDay();
const daysBetween = (from: string, to: string) => (Date.parse(to) - Date.parse(from)) / DAY_MS;

/** 2027 and 2028, which is a leap year. */
const DATES = Array.from({ length: 731 }, (_, day) => dateAt(day));
const MONTHS = [...Map.groupBy(DATES, (date) => date.slice(0, 7)).values()];

const someDay = fc.noBias(fc.nat(730));
const someSpan = fc
  .tuple(someDay, fc.noBias(fc.nat(40)))
  .map(([day, days]) => [dateAt(day), dateAt(day + days)]);
const excluded = (kind: Excluded['kind'], text: string, covers: Excluded['covers']) => ({
  kind,
  text,
  covers,
});

const someExclusion: fc.Arbitrary<Excluded> = fc.oneof(
  {
    weight: 4,
    arbitrary: someSpan.map(([from, to]) =>
      excluded('holiday', `${from}..${to}`, (wall) => wall >= from && wall <= `${to}U`),
    ),
  },
  {
    weight: 2,
    arbitrary: someSpan.map(([from, to]) =>
      excluded('freeze', `${from}T00:00..${to}T12:00`, (wall) => wall >= from && wall < `${to}T12:00`),
    ),
  },
  someDay.map(dateAt).map((date) => excluded('holiday', date, (wall) => wall.startsWith(date))),
  someDay.map(dateAt).map((date) => excluded('limit', `${date}..`, (wall) => wall >= date)),
  someDay.map(dateAt).map((date) => excluded('limit', `..${date}`, (wall) => wall <= `${date}U`)),
  {
    weight: 3,
    arbitrary: fc.constantFrom(
      excluded('holiday', '* * * * FRI', (wall) => weekdayOf(wall) === 5),
      excluded('holiday', '* 0-23 1-3 * *', (wall) => wall.slice(8, 10) <= '03'),
      excluded('holiday', '* * * 8 *', (wall) => wall.slice(5, 7) === '08'),
      excluded('freeze', '* 0-22 * * MON', (wall) => weekdayOf(wall) === 1 && wall.slice(11) < '23'),
    ),
  },
);

const someBusinessDay = fc
  .tuple(fc.constantFrom(1, -1), fc.oneof(fc.constantFrom(1, 2, 20), fc.integer({ min: 1, max: 20 })))
  .map(([sign, count]) => ({ text: `B#${sign * count}`, nth: sign * count }));
const someInterval = fc
  .tuple(fc.noBias(fc.integer({ min: -4000, max: 700 })), fc.constantFrom(1, 2, 14, 31, 45, 999))
  .map(([day, step]) => ({ text: `${dateAt(day)}/${step}`, start: dateAt(day), step }));

/** The day of each month without holidays, and with them. */
function businessDays(nth: number, exclusions: readonly Excluded[]) {
  const isHoliday = (date: string) =>
    exclusions.some(({ kind, covers }) => kind === 'holiday' && covers(`${date}T12:00`));
  const pick = (dates: string[]) => dates.at(nth > 0 ? nth - 1 : nth);
  return MONTHS.map((dates) => {
    const workdays = dates.filter((date) => weekdayOf(date) >= 1 && weekdayOf(date) <= 5);
    const usual = pick(workdays);
    const counted = pick(workdays.filter((date) => !isHoliday(date)));
    const moved = counted && Math.abs(daysBetween(usual, counted)) <= 14 ? counted : undefined;
    return { usual, moved };
  });
}

function datesOf({ nth, start, step }, exclusions: readonly Excluded[], keepsLost = false): string[] {
  if (nth === undefined)
    return DATES.filter((date) => date >= start && daysBetween(start, date) % step === 0);
  return businessDays(nth, exclusions).flatMap(({ usual, moved }) => moved ?? (keepsLost ? usual : []));
}

/** Maps each local time of the two years to its instants, of which a clock change leaves none or two. */
function instantsByWall(timeZone: string, offsets: readonly number[], times: readonly string[]) {
  const format = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });
  const walls = DATES.flatMap((date) => times.map((time) => `${date}T${time}`));
  const instantsOf = (wall: string) =>
    offsets
      .map((hours) => Date.parse(`${wall}Z`) - hours * 3_600_000)
      .filter((ms) => format.format(ms).replace(' ', 'T') === wall)
      .map((ms) => ms / 1000);
  return new Map(walls.map((wall) => [wall, instantsOf(wall)]));
}

function compile(zone: string, cron: string, exclusions: readonly Excluded[]): Timing {
  const spec = compileTiming({ expression: '@daily', dialect: DIALECTS.kubernetes, zone });
  const except = exclusions.map(({ text }) => text).join('\n');
  const compiled = spec.ok ? compileCalendar(spec.timing, { cron, except, seed: '', mayEnd: true }) : spec;
  if (!compiled.ok) throw new Error(compiled.problem.what);
  return compiled.timing;
}

const TIMES = ['00:30', '02:30', '23:30'];

// Cairo skips 00:30 on the last Friday of April, and repeats 23:30 on the last Thursday of October.
test.each([
  ['Europe/Berlin', [2, 1]],
  ['Africa/Cairo', [3, 2]],
  ['Pacific/Auckland', [13, 12]],
  ['America/Los_Angeles', [-7, -8]],
])(
  'random business days and intervals in %s match a day-by-day search',
  async (zone, offsets) => {
    const instants = instantsByWall(zone, offsets, TIMES);
    const before = instant(instants.get('2027-01-01T00:30')[0] - 60);
    const end = instant(instants.get('2028-12-31T23:30')[0]);
    const property = fc.property(
      fc.array(fc.oneof(someBusinessDay, someBusinessDay, someInterval), { minLength: 1, maxLength: 3 }),
      fc.constantFrom(...TIMES),
      fc.array(someExclusion, { maxLength: 5 }),
      (days, time, exclusions) => {
        const cron = `30 ${time.slice(0, 2)} ${days.map(({ text }) => text)} * *`;
        const timing = compile(zone, cron, exclusions);
        const isOpen = (date: string, among = exclusions) =>
          !among.some(({ covers }) => covers(`${date}T${time}`));
        const slotsOn = (dates: string[]) =>
          [...new Set(dates)].sort().flatMap((date) => instants.get(`${date}T${time}`));
        const listed = (one: Timing) => enumerateSlots(one, before, end, Infinity);

        const slots = slotsOn(days.flatMap((day) => datesOf(day, exclusions)).filter((date) => isOpen(date)));
        expect(listed(timing)).toEqual(slots);
        const previous = [...slots, end + 1].map((at) => latestAtOrBefore(timing, instant(at - 1), before));
        expect(previous).toEqual([undefined, ...slots]);
        expect(countBetween(timing, before, end)).toBe(slots.length);

        expect(listed(withoutExcept(timing))).toEqual(slotsOn(days.flatMap((day) => datesOf(day, []))));
        expect(listed(withDroppedSlots(timing))).toEqual(
          slotsOn(days.flatMap((day) => datesOf(day, exclusions, true))),
        );

        const limits = exclusions.filter(({ kind }) => kind === 'limit');
        const lost = days
          .flatMap(({ nth }) => (nth === undefined ? [] : businessDays(nth, exclusions)))
          .filter(({ moved }) => moved === undefined || !isOpen(moved) || slotsOn([moved]).length === 0)
          .map(({ usual, moved }) => moved ?? usual)
          .filter((date) => isOpen(date, limits));
        expect(lostDates(timing, 'business-day', before)).toEqual([...new Set(lost)].sort());
      },
    );
    await fc.assert(property, { numRuns: 50 * RANDOM_FACTOR });
  },
  60_000 * RANDOM_FACTOR,
);
