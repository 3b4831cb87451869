import { expect, test } from 'vitest';
import { every, HOUR, MINUTE, START, simulatedCluster } from '#test/app/reconcile/history/cluster.ts';
import { controllerOf, cronJobOf } from './periodic-jobs.ts';

/**
 * Runs one job, with a tick after each slot and every 20 minutes.
 * @param runs `x` is a failed run, from the first slot on. Later runs succeed.
 * @returns the minutes of the alerts, from the first failure
 */
async function alertsOf(minutes: number, runs: string, sink = {}, annotations = {}) {
  const period = minutes * MINUTE;
  const job = {
    name: 'feed',
    period,
    offset: 0,
    annotations,
    fails: (slot) => runs[(slot - START) / period - 1] === 'x',
  };
  const notifications = { sinks: [{ name: 'chat', type: 'slack', urlEnv: 'HOOK', ...sink }] };
  const cluster = simulatedCluster([cronJobOf(job)], { config: { notifications } });
  const advance = controllerOf(job, cluster);
  const step = Math.min(period, 20 * MINUTE);
  const alerts = [];
  for (const slot of every(step, START + period, ((runs.length + 1) * period) / step)) {
    advance(slot + 40);
    await cluster.tickAt(slot + 40);
    if (cluster.pushed.splice(0).some(({ body }) => body.includes('1 schedule unhealthy')))
      alerts.push((slot - START - (runs.indexOf('x') + 1) * period) / MINUTE);
  }
  return alerts;
}

test.each([
  ['an hourly job that fails once', [], 60, '.x..'],
  ['an hourly job that fails twice', [60], 60, '.xx.'],
  ['an hourly job that has never succeeded', [0], 60, 'x'],
  ['a job that runs every two hours and fails once', [0], 120, '.x'],
  ['an hourly job that fails every second run', [180], 60, '.x.x.x.x.'],
  ['a five-minute job that fails five times in six', [65], 5, `.${'xxxxx.'.repeat(4)}`],
  ['a five-minute job that fails every second run', [45], 5, `.${'x.'.repeat(10)}`],
  ['a five-minute job that fails every third run', [], 5, `.${'x..'.repeat(8)}`],
  ['a five-minute job with two brief streaks', [], 5, '.xx.xx......'],
])('by default, a chat hears of %s after %j minutes', async (_title, expected, minutes, runs) => {
  expect(await alertsOf(minutes, runs)).toEqual(expected);
});

test.each([
  ['a webhook', { type: 'webhook' }, {}],
  ['a chat with alertAfter: 35m', { alertAfter: '35m' }, {}],
  ['a chat, with alert-after: 35m,', {}, { 'minutehand.dev/alert-after': '35m' }],
])('%s hears of one failure of an hourly job at once', async (_title, sink, annotations) => {
  expect(await alertsOf(60, '.x..', sink, annotations)).toEqual([0]);
});

test.each([
  ['the last slot of a day', '0 0-2 * * *', 0],
  ['a slot whose successor never starts', '0 * * * *', 65],
])('the failure of %s (%s) is reported after %i minutes', async (_title, schedule, minutes) => {
  const failure = START + 2 * HOUR;
  const job = { name: 'feed', period: HOUR, offset: 0, fails: (slot) => slot === failure };
  const cronJob = cronJobOf(job);
  const notifications = { sinks: [{ name: 'chat', type: 'slack', urlEnv: 'HOOK' }] };
  const cluster = simulatedCluster([{ ...cronJob, spec: { ...cronJob.spec, schedule } }], {
    config: { notifications },
  });
  controllerOf(job, cluster)(failure + 40);
  if (minutes > 0) await cluster.ticksAt([failure + 40, failure + HOUR + 40]);
  expect(cluster.pushed).toEqual([]);
  await cluster.tickAt(failure + minutes * MINUTE + 40);
  expect(cluster.pushed).toHaveLength(1);
});

test('the alert of a job that fails intermittently has the log command of its last failed Job', async () => {
  const job = { name: 'feed', period: HOUR, offset: 0, fails: (slot) => (slot - START) % (2 * HOUR) === 0 };
  const cluster = simulatedCluster([cronJobOf(job)]);
  const advance = controllerOf(job, cluster);
  for (const now of every(HOUR, START + HOUR + 40, 5)) {
    advance(now);
    await cluster.tickAt(now);
  }
  const logs = `kubectl logs -n shop job/feed-${(START + 4 * HOUR) / 60} --all-containers`;
  expect((await cluster.status()).schedules).toMatchObject([{ reason: 'FailingIntermittently', logs }]);
});
