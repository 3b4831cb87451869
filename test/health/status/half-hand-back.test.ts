import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { DAY, HOUR, START, simulatedCluster } from '#test/app/reconcile/history/cluster.ts';
import { memberObjects } from '#test/support/group-members.ts';

const notifications = { sinks: [{ name: 'chat', type: 'slack', urlEnv: 'HOOK' }] };
const INVOICES = { name: 'invoices', cron: '0 2 * * *' };

// The week counts from the last run, at 02:00 on day 0, and the ticks are at midnight.
test.each([
  ['loses its handover and stays suspended', INVOICES, {}, [8]],
  ['does so under cronJob: manage', INVOICES, { cronJob: 'manage' }, [8]],
  ['was always suspended', { ...INVOICES, native: true, spec: { suspend: true } }, {}, []],
])('a CronJob that %s gets a note in the chat on the expected days', async (_case, sketch, config, days) => {
  const [cronJob] = memberObjects([sketch], 'shop', '2026-06-08');
  const cluster = simulatedCluster([cronJob], { config: { ...config, notifications } });
  await cluster.ticksAt([START + 2 * HOUR, START + 3 * HOUR]);
  cluster.store.edit(keyOf(cronJob), (one) => ({ ...one, metadata: { ...one.metadata, annotations: {} } }));
  const heard: number[] = [];
  for (let day = 1; day <= 17; day += 1) {
    await cluster.tickAt(START + day * DAY);
    if (cluster.pushed.length > heard.length) heard.push(day);
  }
  expect(heard).toEqual(days);
  for (const { body } of cluster.pushed) expect(body).toContain('minutehand resume cronjob/invoices -n shop');
  expect((await cluster.status()).schedules).toMatchObject([{ health: 'suspended', reason: 'Suspended' }]);
});
