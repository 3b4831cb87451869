/** The life of a PagerDuty incident, beside the runs of its job. */
import { expect, test } from 'vitest';
import {
  DAY,
  every,
  HOUR,
  nativeCronJob,
  START,
  simulatedCluster,
  time,
} from '#test/app/reconcile/history/cluster.ts';

const PAGER = { name: 'pager', type: 'pagerduty', urlEnv: 'HOOK' };

/** @param runs `x` for each run that fails */
function paged(schedule: string, runs: string, sinks = [PAGER], jobs = ['payout'], seconds = 30) {
  const notifications = { cluster: 'prod', sinks };
  const cluster = simulatedCluster(
    jobs.map((name) => nativeCronJob(name, schedule)),
    {
      config: { notifications },
      sinkUrl: 'http://hook.example/?routing_key=key',
      fate: (nth) => ({ outcome: runs[nth] === 'x' ? 'failed' : 'succeeded', seconds }),
    },
  );
  async function eventsAt(at: number) {
    await cluster.tickAt(at);
    return cluster.pushed.splice(0).map(({ body }) => JSON.parse(body));
  }
  return { notifications, eventsAt, command: cluster.command };
}

test.each([
  ['a nightly job that keeps failing', '0 0 * * *', DAY, '.xxx.', '-TTTR'],
  ['a nightly job that fails on two of four nights', '0 0 * * *', DAY, '.x.x..', '-TRTR-'],
  ['an hourly job that keeps failing', '0 * * * *', HOUR, '.xxxx.', '--TTTR'],
  ['an hourly job that mostly fails', '0 * * * *', HOUR, '.xx.xx.x.', '--TR-T---'],
])('%s triggers (T) and resolves (R) its incident', async (_, schedule, period, runs, expected) => {
  const { eventsAt } = paged(schedule, runs);
  let actions = '';
  for (const slot of every(period, START + period, runs.length)) {
    const events = [...(await eventsAt(slot + 60)), ...(await eventsAt(slot + 120))];
    actions += events.map(({ event_action }) => event_action[0].toUpperCase()).join('') || '-';
  }
  expect(actions).toBe(expected);
});

test('after the cluster is renamed, an incident keeps its key, and the next one has the new name', async () => {
  const { notifications, eventsAt } = paged('0 0 * * *', 'xx.x');
  const keys = [];
  for (const slot of every(DAY, START + DAY, 4)) {
    keys.push(...(await eventsAt(slot + 60)).map(({ dedup_key }) => dedup_key.split('/')[1]));
    notifications.cluster = 'prod-eu';
  }
  expect(keys).toEqual(['prod', 'prod', 'prod', 'prod-eu']);
});

test.each([
  ['x.', []],
  ['xx', ['trigger']],
])('after a mute that ends at a slot, the runs %s page only for a new failure', async (runs, expected) => {
  const { eventsAt, command } = paged('0 0 * * *', runs, [PAGER], ['payout'], 600);
  await eventsAt(START + DAY + HOUR);
  await command('mute', 'cronjob/payout', '-n', 'shop', '--until', time(START + 2 * DAY));
  expect(await eventsAt(START + DAY + 2 * HOUR)).toMatchObject([{ event_action: 'resolve' }]);
  await eventsAt(START + DAY + 5 * HOUR);
  expect(await eventsAt(START + 2 * DAY + 60)).toEqual([]);
  expect((await eventsAt(START + 2 * DAY + HOUR)).map(({ event_action }) => event_action)).toEqual(expected);
});

test('beside 19 idle sinks, one tracks 100 failures', async () => {
  const idle = Array.from({ length: 19 }, (_, index) => ({
    ...PAGER,
    name: `team-${index}`,
    namespaces: ['other'],
  }));
  const jobs = Array.from({ length: 100 }, (_, index) => `export-${index}`);
  const { eventsAt } = paged(
    '0 0 * * *',
    'x',
    [...idle, { name: 'all', type: 'webhook', urlEnv: 'HOOK' }],
    jobs,
  );
  expect(await eventsAt(START + DAY + 60)).toMatchObject([{ untracked: 0, events: { length: 100 } }]);
});
