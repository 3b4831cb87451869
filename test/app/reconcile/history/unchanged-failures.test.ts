import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { DAY, HOUR, nativeCronJob, START, simulatedCluster } from './cluster.ts';

const SLOT = START + DAY;
const state = { terminated: { exitCode: 1, reason: 'Error', message: 'no such table' } };

/** A nightly job whose run has failed, after the tick that has alerted. */
async function failed(config = {}) {
  const sinks = [{ name: 'ops', type: 'webhook', urlEnv: 'HOOK' }];
  const cluster = simulatedCluster([nativeCronJob('report', '0 0 * * *')], {
    fate: () => ({ outcome: 'failed', seconds: 30 }),
    readLog: async () => ({ state: 'read', text: 'the end' }),
    config: { notifications: { sinks, remindAfter: '2h' }, ...config },
  });
  await cluster.tickAt(SLOT - 50);
  cluster.advanceTo(SLOT + 40);
  const { name, namespace } = cluster.runs[0].object.metadata;
  const metadata = { name: `${name}-abcde`, namespace, labels: { 'batch.kubernetes.io/job-name': name } };
  const status = { phase: 'Failed', containerStatuses: [{ name: 'main', state }] };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: {}, status };
  cluster.store.put(pod);
  await cluster.tickAt(SLOT + 70);
  const events = () => cluster.pushed.flatMap(({ body }) => JSON.parse(body).events);
  async function podListsAt(at: number) {
    cluster.reads.length = 0;
    await cluster.tickAt(at);
    return cluster.reads.filter((read) => read === 'list pods').length;
  }
  return { ...cluster, pod, events, podListsAt };
}

test.each([{}, { telemetry: { podLogs: true } }])(
  'with %j, a tick reads the pods of a recorded failure only to send a message',
  async (config) => {
    const cluster = await failed(config);
    expect(await cluster.podListsAt(SLOT + 130)).toBe(0);
    expect(await cluster.podListsAt(SLOT + 2 * HOUR + 130)).toBe(1);
    const [alert, reminder, ...others] = cluster.events();
    expect(alert).toMatchObject({
      cause: expect.stringContaining('no such table'),
      logs: expect.stringContaining('abcde'),
    });
    expect([reminder.cause, reminder.logs, others]).toEqual([alert.cause, alert.logs, []]);
  },
);

test('a reminder does not offer the log of a pod that has gone meanwhile', async () => {
  const cluster = await failed();
  cluster.store.remove(keyOf(cluster.pod));
  await cluster.ticksAt([SLOT + 130, SLOT + 2 * HOUR + 130]);
  const [, reminder] = cluster.events();
  expect([reminder.cause, reminder.logs ?? undefined]).toEqual([
    expect.stringContaining('no such table'),
    undefined,
  ]);
});
