/** Plays a year of real ticks, with the Job driver, the run history and a chat sink, on a store in memory. */

import { expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { IS_LONG, TIMEOUT_FACTOR } from '#test/support/test-length.ts';
import { chatCluster, localTime, ZONE } from './chat-cluster.ts';
import { DAY, MINUTE } from './cluster.ts';

/** The shorter run has Easter and a clock change. */
const [FIRST_DAY, DAYS] = IS_LONG ? ['2027-01-01', 365] : ['2027-03-15', 28];
const HOLIDAYS = [
  '2027-01-01',
  '2027-03-26',
  '2027-03-29',
  '2027-05-01',
  '2027-12-24',
  '2027-12-25',
  '2027-12-26',
];
const WINDOW = '* 5-12 * * SUN';
const except = [...HOLIDAYS, WINDOW].join('\n');
const spec = { timeZone: ZONE };

/** The import ends after 05:00, so on Sundays the others wait for it, and then for eight hours of the window. */
const MEMBERS = [
  { name: 'import', cron: '0 4 * * *', spec, annotations: { except } },
  { name: 'sync', cron: '10-50/20 4 * * *', spec, annotations: { except } },
  { name: 'invoice', cron: '0 0 31 2 *', spec, annotations: { cron: '30 4 LW * *', except: WINDOW } },
  {
    name: 'dump',
    cron: `CRON_TZ=${ZONE} 30 4 * * *`,
    plan: true,
    annotations: { except: WINDOW, retention: 'latest=2', verify: 'each', 'successful-history-limit': '2' },
  },
];

/** Each slot, the end of the window, and the evening. */
function timesOf(midnight: number): number[] {
  return [0, 10, 30, 50, 535, 540, 1080].map((minutes) => localTime(midnight, 4) + minutes * MINUTE);
}

test(
  `${DAYS} days with holidays, a weekly window and a group send nothing, and a hung member is reported that day`,
  async () => {
    const start = Date.parse(FIRST_DAY) / 1000;
    const { messages, turns, durations, command, play } = chatCluster(MEMBERS, FIRST_DAY, 'never');
    durations.import = 70 * MINUTE;
    const days = Array.from({ length: DAYS }, (_, index) => start + index * DAY);
    for (const day of days) {
      await play(timesOf(day));
      expect(messages).toEqual([]);
    }
    const overlapping = turns.filter(({ from }, index) => from < (turns[index - 1]?.until ?? 0));
    expect(overlapping).toEqual([]);
    const openDays = days.filter(
      (day) => !HOLIDAYS.includes(formatInstant(instant(day)).slice(0, 10)),
    ).length;
    const counts = MEMBERS.map((member) => turns.filter(({ name }) => name === member.name).length);
    expect(counts).toEqual([openDays, openDays, IS_LONG ? 12 : 1, DAYS]);
    const { schedules } = JSON.parse((await command('status', '-o', 'json')).stdout);
    expect(schedules.map(({ reason }) => reason)).toEqual(Array(4).fill('Succeeded'));

    durations.import = Infinity;
    await play(timesOf(start + DAYS * DAY));
    expect(messages).toHaveLength(1);
    expect(messages[0]).toMatch(/Job import-\d+ has been unfinished/);
    expect(messages[0]).toMatch(/the concurrency group db is busy with Job import-\d+ of CronJob import/);
  },
  1_200_000 * TIMEOUT_FACTOR,
);
