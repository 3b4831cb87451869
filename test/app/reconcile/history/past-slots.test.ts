import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { DAY, every, HOUR, nativeCronJob, START, simulatedCluster, time } from './cluster.ts';

type Cluster = ReturnType<typeof simulatedCluster>;

const nightly = nativeCronJob('report', '0 0 * * *');
const WINDOW = ['--start', time(START), '--window', '6d'];
const failing = (...nths: number[]) => ({
  ttl: 600,
  fate: (nth: number) => ({ outcome: nths.includes(nth) ? 'failed' : 'succeeded', seconds: 30 }) as const,
});
const json = async (cluster: Cluster, ...argv: string[]) =>
  JSON.parse((await cluster.command(...argv, '-o', 'json')).stdout);
const row = async (cluster: Cluster) => (await json(cluster, 'timeline', ...WINDOW)).schedules[0];
const outcomes = (slots: JsonObject[]) =>
  slots.flatMap(({ slot, outcome }) => (outcome ? `${String(slot).slice(8, 16)} ${outcome}` : []));
const editSpec = ({ store }: Cluster, spec: JsonObject) =>
  store.edit(keyOf(nightly), (one) => ({ ...one, spec: { ...(one.spec as JsonObject), ...spec } }));

test('four nights with one Job left have the same outcomes in status, timeline and explain', async () => {
  const cluster = simulatedCluster([nightly], failing(0, 2, 3));
  await cluster.ticksAt(every(DAY, START + 70, 5));
  const want = ['09T00:00 failed', '10T00:00 succeeded', '11T00:00 failed', '12T00:00 failed'];
  expect(outcomes((await cluster.status()).schedules[0].history.slots)).toEqual(want);
  expect(outcomes((await row(cluster)).slots)).toEqual(want);
  expect(outcomes((await json(cluster, 'explain', 'cj/report')).previous).reverse()).toEqual(want);
  for (const argv of [
    ['timeline', ...WINDOW],
    ['explain', 'cj/report'],
  ])
    expect((await cluster.command(...argv)).stdout).not.toContain('no run found');
});

test('hourly runs that share a record each get its outcome in timeline', async () => {
  const cluster = simulatedCluster([nativeCronJob('report', '0 * * * *')], failing(0, 1, 2, 3));
  await cluster.ticksAt(every(HOUR, START + 70, 28));
  expect((await cluster.status()).schedules[0].history.slots[0].count).toBe(4);
  expect((await row(cluster)).bands.slice(0, 2)).toMatchObject([
    { counts: [{ outcome: 'failed', count: 4 }] },
    { counts: [{ outcome: 'succeeded', count: 19 }] },
  ]);
});

test('after an edit of the expression, timeline shows the slots that ran, and not the new ones', async () => {
  const cluster = simulatedCluster([nightly], failing(0));
  await cluster.ticksAt(every(DAY, START + 70, 3));
  editSpec(cluster, { schedule: '0 9 * * *' });
  const past = (await row(cluster)).slots.filter(({ code }: JsonObject) => code !== 'observed');
  expect(past).toMatchObject([
    { slot: time(START + DAY), outcome: 'failed' },
    { slot: time(START + 2 * DAY), outcome: 'succeeded' },
  ]);
});

test('a slot that passed during a suspension is skipped in timeline after the resume', async () => {
  const cluster = simulatedCluster([nightly]);
  editSpec(cluster, { suspend: true });
  await cluster.ticksAt(every(DAY, START + 700, 3));
  editSpec(cluster, { suspend: false });
  await cluster.tickAt(START + 3 * DAY + 70);
  expect((await row(cluster)).slots[0]).toMatchObject({
    outcome: 'skipped',
    cause: 'the schedule was suspended',
  });
});

test('Velero Backups that were created seconds after their slots give those slots an outcome', async () => {
  const velero = (kind: string, name: string, at: number, more: object): KubeObject => ({
    apiVersion: 'velero.io/v1',
    kind,
    metadata: {
      name,
      namespace: 'velero',
      uid: name,
      creationTimestamp: time(at),
      labels: { 'velero.io/schedule-name': 'all' },
    },
    ...more,
  });
  const cluster = simulatedCluster([
    velero('Schedule', 'all', START, {
      spec: { schedule: '0 0 * * *', template: {} },
      status: { lastBackup: time(START + 2 * DAY + 40) },
    }),
    velero('Backup', 'all-1', START + DAY + 40, { status: { phase: 'Failed' } }),
    velero('Backup', 'all-2', START + 2 * DAY + 40, { status: { phase: 'Completed' } }),
  ]);
  cluster.advanceTo(START + 2 * DAY + HOUR);
  expect((await row(cluster)).slots.slice(0, 3)).toMatchObject([
    { slot: time(START + DAY), outcome: 'failed' },
    { slot: time(START + 2 * DAY), outcome: 'succeeded' },
    { code: 'observed' },
  ]);
});
