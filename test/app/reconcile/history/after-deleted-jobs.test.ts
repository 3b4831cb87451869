/** Followers of predecessors whose Jobs are deleted. A tick runs every minute. */

import { describe, expect, test } from 'vitest';
import { AFTER_RESULT_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf } from '#core/object/key.ts';
import { memberObjects } from '#test/support/group-members.ts';
import {
  type ClusterOptions,
  every,
  type Fate,
  HOUR,
  MINUTE,
  nativeCronJob,
  START,
  simulatedCluster,
  time,
} from './cluster.ts';

const clock = (hours: number, minutes = 0) => START + hours * HOUR + minutes * MINUTE + 5;
const succeedsIn = (minutes: number): Fate => ({ outcome: 'succeeded', seconds: minutes * MINUTE });
const failsIn = (minutes: number): Fate => ({ outcome: 'failed', seconds: minutes * MINUTE });

interface Story extends ClusterOptions {
  readonly schedule?: Parameters<typeof nativeCronJob>[1];
  /** The runs of `backup`, in order. Later ones succeed in two minutes. */
  readonly fates?: readonly Fate[];
  readonly follower?: object;
}

/** Kubernetes runs `backup`, by default hourly from 01:00. `migrate` follows it, by default at 02:00. */
function clusterOf({ schedule = '0 * * * *', fates = [], follower, ...options }: Story) {
  const backup = nativeCronJob('backup', schedule, { concurrencyPolicy: 'Forbid' });
  const jobTemplate = { spec: { ...backup.spec.jobTemplate.spec, ttlSecondsAfterFinished: options.ttl } };
  const sketch = {
    name: 'migrate',
    cron: '0 2 * * *',
    group: '',
    annotations: { after: 'backup' },
    ...follower,
  };
  const [migrate] = memberObjects([sketch], 'shop', '2026-06-08');
  const cluster = simulatedCluster([{ ...backup, spec: { ...backup.spec, jobTemplate } }, migrate], {
    fate: (nth, { metadata }) => (metadata.name === 'backup' && fates[nth]) || succeedsIn(2),
    ...options,
  });
  // A follower with `last` has succeeded on the first day.
  if (follower?.last) cluster.patchStatus(migrate, { lastSuccessfulTime: time(clock(2, 2)) });
  const starts = () =>
    cluster.runs
      .filter(({ object }) => object.metadata.name.startsWith('migrate'))
      .map((run) => run.startedAt);
  const record = () => cluster.find(migrate).metadata.annotations[AFTER_RESULT_ANNOTATION];
  const alerts = () =>
    cluster.pushed.flatMap(({ body }) => JSON.parse(body).events.map((one) => `${one.status} ${one.name}`));
  const minutes = (from: number, count: number) => cluster.ticksAt(every(MINUTE, from, count));
  return { ...cluster, backup, migrate, starts, record, alerts, minutes };
}

describe.each([false, true])('with lists that are too long to read: %s', (isLarge) => {
  test.each([0, 600])(
    'with a TTL of %i s, a run of 01:00 that succeeds at 02:05 does not replace the failed one of 02:00',
    async (ttl) => {
      const cluster = clusterOf({ ttl, isLarge, fates: [succeedsIn(65), failsIn(3)] });
      await cluster.minutes(clock(2), 25);
      expect(cluster.starts()).toEqual([]);
      await cluster.minutes(clock(3), 4);
      expect(cluster.starts()).toEqual([clock(3, 2)]);
    },
  );

  test('a follower at 02:30 has watched since 02:00, so it does not start after the same history', async () => {
    const fates = [succeedsIn(65), failsIn(3)];
    const cluster = clusterOf({ ttl: 0, isLarge, fates, follower: { cron: '30 2 * * *' } });
    await cluster.minutes(clock(2), 35);
    expect(cluster.starts()).toEqual([]);
    expect(cluster.record()).toBe(`backup-shop ${time(START + 2 * HOUR)} ignored ${time(clock(2, 5) + 30)}`);
  });

  test('a predecessor that always has an unfinished Job and keeps no other releases its follower', async () => {
    const fates = Array.from({ length: 60 }, () => succeedsIn(5.5));
    const cluster = clusterOf({ schedule: '*/5 * * * *', ttl: 0, isLarge, fates });
    await cluster.minutes(clock(2), 15);
    // The run of 01:55 ends at 02:00:30, and the needed one at 02:06.
    expect(cluster.starts()).toEqual([clock(2, 6)]);
  });

  test('once the success is recorded, ticks write nothing to the follower until its slot', async () => {
    const cluster = clusterOf({ ttl: 600, isLarge, follower: { cron: '50 2 * * *' } });
    await cluster.minutes(clock(2), 3);
    expect(cluster.record()).toBe(`backup-shop ${time(START + 2 * HOUR)} succeeded ${time(clock(2, 2) - 5)}`);
    const { resourceVersion } = cluster.find(cluster.migrate).metadata;
    await cluster.minutes(clock(2, 3), 47);
    expect(cluster.find(cluster.migrate).metadata.resourceVersion).toBe(resourceVersion);
    await cluster.minutes(clock(2, 50), 1);
    expect(cluster.starts()).toEqual([clock(2, 50)]);
  });

  test('a follower of a predecessor that keeps its Jobs gets no record', async () => {
    const cluster = clusterOf({ isLarge });
    await cluster.minutes(clock(2), 5);
    expect([cluster.starts(), cluster.record()]).toEqual([[clock(2, 2)], undefined]);
  });
});

test('a week of healthy nights with a TTL of a minute starts the follower each night, and sends nothing', async () => {
  const cluster = clusterOf({ ttl: 60, schedule: '0 0 * * *', follower: { last: '02:00' } });
  const nights = every(24 * HOUR, clock(24), 7);
  for (const night of nights)
    await cluster.ticksAt([0, 1, 2, 120, 122].map((minute) => night + minute * MINUTE));
  expect(cluster.starts()).toEqual(nights.map((night) => night + 2 * HOUR));
  expect(cluster.alerts()).toEqual([]);
});

test('if two overlapping runs both end between two ticks, the follower holds, and is overdue after six hours', async () => {
  const cluster = clusterOf({ ttl: 0, fates: [succeedsIn(60.25), succeedsIn(0.25)] });
  await cluster.minutes(clock(2), 3);
  // No later run comes to release it.
  cluster.store.edit(keyOf(cluster.backup), (one) => ({
    ...one,
    metadata: { ...one.metadata, annotations: {} },
    spec: { ...one.spec, schedule: '0 2 * * *' },
  }));
  await cluster.ticksAt([clock(7), clock(8, 1), clock(8, 40)]);
  expect(cluster.starts()).toEqual([]);
  expect(cluster.alerts()).toEqual(['firing migrate']);
  expect(cluster.pushed[0].body).toContain('which has no confirmed success');
});

test('the end of an ignored run is recorded after the follower has expired, so the next short run counts', async () => {
  const follower = { cron: '0 2,4 * * *', spec: { startingDeadlineSeconds: 120 } };
  const fates = [succeedsIn(70), succeedsIn(1), succeedsIn(1), succeedsIn(0.25)];
  const cluster = clusterOf({ ttl: 0, fates, follower });
  await cluster.minutes(clock(2), 15);
  await cluster.minutes(clock(4), 2);
  expect(cluster.starts()).toEqual([clock(4, 1)]);
});

test('a success that only the run history has makes the held follower overdue after six hours', async () => {
  const cluster = clusterOf({ schedule: '0 0 * * *', follower: { last: '02:00' } });
  await cluster.ticksAt([clock(24), clock(24, 3)]);
  cluster.store.remove(keyOf(cluster.runs[0].object));
  cluster.patchStatus(cluster.backup, { lastSuccessfulTime: time(START) });
  await cluster.ticksAt([clock(26), clock(31), clock(32, 1), clock(32, 40)]);
  expect(cluster.starts()).toEqual([]);
  expect(cluster.alerts()).toEqual(['firing migrate']);
});
