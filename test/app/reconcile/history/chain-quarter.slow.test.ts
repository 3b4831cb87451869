import { expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { TIMEOUT_FACTOR } from '#test/support/test-length.ts';
import { chatCluster, localTime, ZONE } from './chat-cluster.ts';
import { DAY, MINUTE } from './cluster.ts';

/** The quarter has Easter and a clock change. */
const [FIRST_DAY, DAYS] = ['2027-01-01', 90];
const START = Date.parse(FIRST_DAY) / 1000;
const except = '2027-01-01; 2027-03-26..2027-03-29; 2027-03-31';

function job(name: string, cron: string, annotations = {}) {
  return {
    name,
    group: '',
    cron: '0 0 31 2 *',
    spec: { timeZone: ZONE },
    annotations: { cron, ...annotations },
  };
}

/** `extract` takes 70 minutes, so that every follower waits. */
const SCHEDULES = [
  job('extract', '0 4 * * *'),
  job('load', '0 4 * * *', { after: 'extract' }),
  job('report', '0 5 * * 1-5', { after: 'load', except }),
  job('close', '0 4 B#-1 * *', { after: 'load', except }),
  job('invoice', '0 5 B#-1 * *', { after: 'close', except }),
  job('migrate', '0 4 B#4 * *', { after: 'plan/dump', except }),
  {
    name: 'dump',
    group: '',
    plan: true,
    cron: `CRON_TZ=${ZONE} 0 4 * * *`,
    annotations: { retention: 'latest=2', 'successful-history-limit': '2' },
  },
];

function newCluster() {
  const cluster = chatCluster(SCHEDULES, FIRST_DAY, '24h');
  cluster.durations.extract = 70 * MINUTE;
  /** Ticks at both slots, and when a wait has lasted for more than six hours. */
  const playDay = (day: number) => cluster.play([4, 5, 12].map((hour) => localTime(START + day * DAY, hour)));
  const turnsOf = (name: string) => cluster.turns.filter((turn) => turn.name === name);
  const datesOf = (name: string) =>
    turnsOf(name).map(({ from }) => formatInstant(instant(from)).slice(5, 10));
  return { ...cluster, playDay, turnsOf, datesOf };
}

test(
  'a quarter of healthy chains and business days sends nothing, and every follower starts after its predecessor',
  async () => {
    const { messages, playDay, turnsOf, datesOf, command } = newCluster();
    for (let day = 0; day < DAYS; day++) await playDay(day);
    expect(messages).toEqual([]);
    expect(['extract', 'load', 'dump', 'report'].map((name) => turnsOf(name).length)).toEqual([
      90, 90, 90, 60,
    ]);
    expect(datesOf('invoice')).toEqual(['01-29', '02-26', '03-30']);
    expect(datesOf('migrate')).toEqual(['01-07', '02-04', '03-04']);
    for (const { name, annotations } of SCHEDULES.filter((one) => one.annotations.after))
      for (const { from } of turnsOf(name)) {
        const predecessor = turnsOf(annotations.after.replace('plan/', '')).findLast(
          (turn) => turn.from <= from,
        );
        expect(from - predecessor.until, name).toBeGreaterThanOrEqual(0);
        expect(from - predecessor.until, name).toBeLessThanOrEqual(MINUTE);
      }
    const { schedules } = JSON.parse((await command('status', '-o', 'json')).stdout);
    expect(schedules.map(({ reason }) => reason)).toEqual(SCHEDULES.map(() => 'Succeeded'));
  },
  600_000 * TIMEOUT_FACTOR,
);

test(
  'three failed nights send one alert, two reminders and one recovery, all about the predecessor',
  async () => {
    const { messages, playDay, failing, datesOf } = newCluster();
    for (let day = 0; day < 4; day++) await playDay(day);
    failing.add('extract');
    for (let day = 4; day < 7; day++) await playDay(day);
    failing.clear();
    for (let day = 7; day < 9; day++) await playDay(day);

    expect(messages).toEqual([
      expect.stringMatching(/^2027-01-05.*extract` is failing.*CronJobs load and report wait for it/),
      expect.stringMatching(/^2027-01-06.*extract` has been failing/),
      expect.stringMatching(/^2027-01-07.*extract` has been failing/),
      expect.stringMatching(/^2027-01-08.*extract` recovered/),
    ]);
    expect(messages.join()).not.toMatch(/shop\/(?!extract)/);
    expect(datesOf('load')).toEqual(['01-01', '01-02', '01-03', '01-04', '01-08', '01-09']);
    expect(datesOf('report')).toEqual(['01-04', '01-08']);
  },
  120_000 * TIMEOUT_FACTOR,
);
