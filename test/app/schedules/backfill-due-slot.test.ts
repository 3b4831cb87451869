/** A backfill writes no status, so only its Job tells the next tick that a due slot has run. */

import { expect, test } from 'vitest';
import { isUnrecorded } from '#core/kind/unrecorded.ts';
import { slotCluster } from '#test/system/properties/support/slots/cluster.ts';
import { manifestOf, type Sketch } from '#test/system/properties/support/slots/sketch.ts';

const CLOCK = { start: '2027-03-15T00:00:00Z', stepSeconds: 60, zone: 'Etc/UTC' };
const at = (time: string): string => `2027-03-15T${time}:00Z`;

/** The CronJob runs every 20 minutes. A tick has started the slot of 00:20, whose Job is gone. It is now 01:10. */
async function afterOutage(fields: Partial<Sketch>) {
  const times = { form: 'minutes', period: 20, offset: 0 } as const;
  const sketch: Sketch = { name: 'a', type: 'handedOver', times, historyLimit: 3, group: '', ...fields };
  let now = at('00:00');
  const jobs = [];
  const cluster = slotCluster({
    manifests: [manifestOf(CLOCK, sketch)],
    now: () => Date.parse(now) / 1000,
    isLarge: false,
    onRun: (job) => jobs.push(job),
  });
  async function command(time: string, line: string) {
    now = at(time);
    const { code, stderr } = await cluster.command([...line.split(' '), '-n', 'shop']);
    expect(code, stderr).toBe(0);
  }
  await command('00:20', 'reconcile');
  cluster.remove(jobs.pop());
  return {
    ...cluster,
    jobs,
    tick: (time: string) => command(time, 'reconcile'),
    backfill: (slot: string) => command('01:10', `backfill cronjob/a --from ${at(slot)} --to ${at(slot)}`),
    cleanupOf: (job) => ({ ttl: cluster.ttlOf(job), isControlled: cluster.isControlled(job) }),
  };
}

test.each([
  ['01:00', { ttlSeconds: 120 }],
  ['01:00', { ttlSeconds: 0, historyLimit: 0 }],
  ['01:00', { historyLimit: 1 }],
  ['00:40', { ttlSeconds: 120 }],
])(
  'a backfill of the unrecorded slot %s with %j cannot be pruned until a tick has run',
  async (slot, fields) => {
    const cluster = await afterOutage(fields);
    await cluster.backfill(slot);
    const [job] = cluster.jobs;
    expect(cluster.cleanupOf(job)).toEqual({ ttl: undefined, isControlled: false });

    await cluster.tick('01:11');
    expect(cluster.cleanupOf(job)).toEqual({ ttl: fields.ttlSeconds, isControlled: true });
  },
);

test('no tick repeats a backfilled due slot after its Job has expired', async () => {
  const cluster = await afterOutage({ ttlSeconds: 120 });
  await cluster.backfill('01:00');
  const [job] = cluster.jobs;
  cluster.finish(job, true);
  for (const time of ['01:15', '01:16']) {
    if (cluster.exists(job) && cluster.ttlOf(job) !== undefined) cluster.remove(job);
    await cluster.tick(time);
  }
  expect(cluster.jobs).toEqual([job]);
  expect(cluster.exists(job)).toBe(false);
});

test.each([
  ['00:00', { ttlSeconds: 120 }, true],
  ['00:20', { ttlSeconds: 120 }, true],
  ['00:00', { historyLimit: 0 }, true],
  ['00:00', {}, false],
])(
  'a backfill of the recorded slot %s with %j is kept until a tick reads it: %s',
  async (slot, fields, isKept) => {
    const cluster = await afterOutage(fields);
    await cluster.tick('01:05');
    cluster.finish(cluster.jobs[0], true);
    await cluster.tick('01:06');
    await cluster.backfill(slot);
    const job = cluster.jobs.at(-1);
    expect(isUnrecorded(job)).toBe(isKept);
    await cluster.tick('01:20');
    expect(cluster.cleanupOf(job)).toEqual({ ttl: fields.ttlSeconds, isControlled: true });
  },
);
