import { expect, test } from 'vitest';
import { chatCluster } from './chat-cluster.ts';
import { DAY, HOUR, MINUTE } from './cluster.ts';

const FIRST_DAY = '2027-03-01';
const ERROR = 'the disk is full';
const MEMBERS = [
  { name: 'import', cron: '0 1 * * *', group: 'warehouse' },
  { name: 'dump', cron: '0 5 * * *', plan: true },
];

/** By the day of the month: the schedule, the minutes that its run takes, and whether it then fails. */
const INCIDENTS: Readonly<Record<number, readonly [string, number, boolean]>> = {
  4: ['import', 10, true],
  10: ['import', 150, true],
  16: ['dump', 240, true],
  22: ['import', 150, false],
  28: ['dump', 10, true],
};

test('in a month, the chat has the cause of each failure once, by the time that its run has ended', async () => {
  const cluster = chatCluster(MEMBERS, FIRST_DAY, 'never', ERROR);
  for (let day = 1; day <= 31; day += 1) {
    const [name, minutes, fails] = INCIDENTS[day] ?? ['import', 10, false];
    const midnight = Date.parse(FIRST_DAY) / 1000 + (day - 1) * DAY;
    const slot = midnight + (name === 'import' ? 1 : 5) * HOUR;
    const [before, end] = [cluster.messages.length, slot + minutes * MINUTE + MINUTE];
    cluster.durations[name] = minutes * MINUTE;
    if (fails) cluster.failing.add(name);
    await cluster.play([midnight + HOUR, midnight + 5 * HOUR, slot + 2 * HOUR, end]);
    cluster.durations[name] = 10 * MINUTE;
    cluster.failing.clear();

    const alerts = cluster.messages.slice(before).filter((text) => / is (stuck|failing)/.test(text));
    const withCause = alerts.filter((text) => text.includes(ERROR));
    const expected = { alerts: Number(fails) + Number(minutes > 120), withCause: Number(fails) };
    expect({ alerts: alerts.length, withCause: withCause.length }, alerts.join('\n')).toEqual(expected);
    for (const text of withCause) expect(Date.parse(text.slice(0, 20)) / 1000).toBeLessThanOrEqual(end);
  }
  expect(cluster.messages.join()).not.toContain('JobCreated');
});
