import { expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { calendarSchedule } from '#test/support/calendars.ts';
import { decided } from '#test/system/properties/support/decided.ts';

const MIDNIGHT = Date.parse('2027-03-10T00:00:00Z') / 1000;
const HOURS = Array.from({ length: 24 }, (_, hour) => hour);
const timeOf = (hours: number) => instant(MIDNIGHT + hours * 3600);

/** The job ran at its old time until the edit. Times are hours after midnight. */
function move(from: number, to: number, now: number) {
  const last = from < now ? from : from - 24;
  const keys = { 'next-slot': formatInstant(timeOf(last + 24)) };
  const { metadata, ...rest } = calendarSchedule({ schedule: `0 ${to} * * *`, keys });
  const object = {
    ...rest,
    metadata: { ...metadata, uid: 'a', creationTimestamp: '2027-01-01T00:00:00Z' },
    status: { lastScheduleTime: formatInstant(timeOf(last)) },
  };
  const [{ verdict }] = decided([object], timeOf(now), { graceSeconds: 90 }).changeSet.schedules;
  const isStarted = verdict.code === 'fired';
  const [slot, next] = [verdict.slot, verdict.next].map((at) => (at - MIDNIGHT) / 3600);
  return { from, to, now, isStarted, gaps: isStarted ? [slot - last, next - slot] : [next - last] };
}

test('no move between whole hours starts a past slot within 12 hours of a run, or leaves over 36 hours without one', () => {
  const pairs = HOURS.flatMap((from) => HOURS.filter((to) => to !== from).map((to) => [from, to]));
  const moves = pairs.flatMap(([from, to]) => HOURS.map((hour) => move(from, to, hour + 0.5)));
  expect(moves).toHaveLength(13_248);
  expect(moves.filter(({ isStarted, gaps }) => isStarted && !(gaps[0] > 12))).toEqual([]);
  expect(moves.filter(({ gaps }) => !gaps.every((gap) => gap > 0 && gap <= 36))).toEqual([]);
}, 60_000);
