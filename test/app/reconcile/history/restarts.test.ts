import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { every, HOUR, MINUTE, nativeCronJob, START, simulatedCluster } from './cluster.ts';

const SLOT = START + HOUR;
const KILLED = 'container main exited with 137 (OOMKilled)';

/** An hourly CronJob whose first Job takes 20 minutes. Its ready container is running for the second time. */
async function restarted(restartPolicy: string, outcome: 'succeeded' | 'failed') {
  const template = { spec: { restartPolicy, containers: [{ name: 'main', image: 'x' }] } };
  const cronJob = nativeCronJob('report', '0 * * * *', { jobTemplate: { spec: { template } } });
  const cluster = simulatedCluster([cronJob], { fate: () => ({ outcome, seconds: 20 * MINUTE }) });
  await cluster.ticksAt([START + 10, SLOT + 10]);
  const [{ object }] = cluster.runs;
  cluster.patchStatus(object, { ready: 1 });
  const job = object.metadata.name;
  const lastState = { terminated: { exitCode: 137, reason: 'OOMKilled' } };
  const main = { name: 'main', state: { running: {} }, lastState, restartCount: 1 };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `${job}-abcde`, namespace: 'shop', labels: { 'batch.kubernetes.io/job-name': job } },
    status: { phase: 'Running', containerStatuses: [main] },
  };
  cluster.store.put(pod);
  await cluster.ticksAt(every(MINUTE, SLOT + 11 * MINUTE, 3));

  /** Kubernetes deletes the pod when such a Job fails. */
  async function end(): Promise<void> {
    if (outcome === 'failed') cluster.store.remove(keyOf(pod));
    await cluster.tickAt(SLOT + 21 * MINUTE);
  }
  const row = async () => (await cluster.status()).schedules[0];
  return { ...cluster, row, end };
}

test("a container that has restarted in place shows its last attempt's error, and sends no alert", async () => {
  const cluster = await restarted('OnFailure', 'succeeded');
  expect(await cluster.row()).toMatchObject({
    reason: 'NoOutcome',
    cause: expect.stringContaining(`an earlier attempt failed: ${KILLED}`),
    logs: expect.stringContaining('--previous'),
  });
  await cluster.end();
  const row = await cluster.row();
  expect(row.health).toBe('healthy');
  expect(JSON.stringify(row)).not.toContain('OOMKilled');
  expect(cluster.notifications()).toEqual([]);
});

test('a Job that fails after restarts in place is alerted with the error of its deleted pod', async () => {
  const cluster = await restarted('OnFailure', 'failed');
  await cluster.end();
  expect(cluster.notifications()).toEqual(['firing failing RunFailed']);
  expect(cluster.pushed.at(-1).body).toContain(KILLED);
});

test('the pods of a ready Job with restartPolicy Never are not read', async () => {
  const cluster = await restarted('Never', 'succeeded');
  expect(cluster.reads).not.toContain('list pods');
});
