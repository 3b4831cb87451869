import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assertNoConflictingOrder } from '#app/schedules/order-conflicts.ts';
import { readyReasonOf } from '#backups/api/ready-reasons.ts';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { runTick } from '#test/system/properties/support/tick.ts';
import { backupJob, restoreJob } from './support/given.ts';
import { BackupCluster, nameOf } from './support/site.ts';

const FIRST_TICK = '31 0 * * *';

/** Has one Plan for each `namespace/name` in `crons`. */
class QueueCluster extends BackupCluster {
  constructor(limit: number, crons: Record<string, string>, annotations: Record<string, string> = {}) {
    super(annotations);
    this.settings = { ...this.settings, maxRunningBackups: limit };
    this.reading = 'needed';
    const [plan, application] = [this.first('Plan'), this.first('Redis')];
    this.store.remove(keyOf(plan));
    this.store.remove(keyOf(application));
    for (const [id, cron] of Object.entries(crons)) {
      const [namespace, name] = id.split('/');
      const spec = { ...plan.spec, applicationRef: { kind: 'Redis', name }, schedule: { cron } };
      this.put({ ...application, metadata: { namespace, name } });
      this.put({ ...plan, metadata: { namespace, name, annotations: plan.metadata.annotations }, spec });
    }
  }

  unfinished(): KubeObject[] {
    return this.all('Job').filter(({ status }) => status === undefined);
  }

  /** The namespace and mode of each unfinished Job. */
  running(): string[] {
    return this.unfinished().map((job) => `${job.metadata.namespace} ${nameOf(job).split('-').at(-1)}`);
  }

  finish(jobs = this.unfinished()): void {
    const status = {
      completionTime: formatInstant(this.now),
      conditions: [{ type: 'Complete', status: 'True' }],
    };
    for (const job of jobs) this.store.edit(keyOf(job), (old) => ({ ...old, status }));
  }

  async tickAfter(minutes: number): Promise<void> {
    this.now = instant(this.now + (minutes - 1) * 60);
    await this.tick();
  }

  /** Finishes all Jobs before each tick, and returns what runs after it. */
  async turns(count: number): Promise<string[]> {
    const turns: string[] = [];
    while (turns.length < count) {
      this.finish();
      await this.tick();
      turns.push(this.running().join());
    }
    return turns;
  }

  async healthIn(namespace: string) {
    return (await this.healthRows()).find(({ key }) => key.namespace === namespace);
  }
}

const together = (...ids: string[]) => Object.fromEntries(ids.map((id) => [id, FIRST_TICK]));

test('with a limit of 1, backups and tests start oldest first', async () => {
  const site = new QueueCluster(1, { 'a/db': '34 0 * * *', ...together('b/db', 'c/db') }, { verify: 'each' });
  const turns = await site.turns(8);
  expect(turns.filter(Boolean)).toEqual([
    'b backup',
    'c backup',
    'b verify',
    'c verify',
    'a backup',
    'a verify',
  ]);
  expect(JSON.stringify(site.all('Backup'))).not.toContain('verify-queue');
});

test('Plans that fire every minute take turns, with one queued BackupJob each', async () => {
  const site = new QueueCluster(1, { 'a/db': '* * * * *', 'b/db': '* * * * *', 'c/db': '* * * * *' });
  expect((await site.turns(9)).map((one) => one[0]).join('')).toBe('abcabcabc');
  expect(site.all('BackupJob').filter((one) => readyReasonOf(one) === 'Queued')).toHaveLength(2);
});

test('a restore starts while the limit is used up, and takes no place', async () => {
  const site = new QueueCluster(1, together('shop/sessions', 'x/db', 'y/db'));
  await site.turns(2);
  site.restore('now');
  await site.tick();
  expect(site.running()).toEqual(['shop restore', 'x backup']);
  site.finish(site.unfinished().slice(1));
  await site.tick();
  expect(site.running()).toEqual(['shop restore', 'y backup']);
});

test('a queued manual backup does not stop a restore of its application, and waits for it', async () => {
  const site = new QueueCluster(1, together('shop/sessions', 'x/db'));
  await site.turns(2);
  site.put(backupJob());
  await site.tick();
  expect(site.all('BackupJob').map(readyReasonOf)).toContain('Queued');
  const wanted = restoreJob({}, { spec: { targetApplicationRef: { kind: 'Redis', name: 'sessions' } } });
  await assertNoConflictingOrder(site.store, wanted);
  site.restore('now');
  expect(await site.turns(3)).toEqual(['shop restore', '', 'shop backup']);
});

test('a BackupJob without its application takes no place', async () => {
  const site = new QueueCluster(1, together('a/db', 'b/db'));
  site.store.remove(keyOf(site.first('Redis')));
  expect(await site.turns(1)).toEqual(['b backup']);
});

test('a namespace whose Jobs are rejected costs the others one tick, and catches up later', async () => {
  const site = new QueueCluster(1, together('a/one', 'a/two', 'a/three', 'b/db', 'c/db'));
  site.intercept = ({ key }) =>
    key.kind === 'Job' && key.namespace === 'a' ? { state: 'refuse', kind: 'forbidden' } : undefined;
  expect(await site.turns(5)).toEqual(['', 'b backup', 'c backup', '', '']);
  site.intercept = undefined;
  expect(await site.turns(4)).toEqual(['a backup', 'a backup', 'a backup', '']);
});

test('a queued BackupJob that accepts no write loses its turn', async () => {
  const site = new QueueCluster(1, together('a/db', 'b/db', 'c/db'));
  await site.tick();
  site.intercept = ({ key }) => (key.namespace === 'b' ? { state: 'refuse', kind: 'transient' } : undefined);
  expect(await site.turns(17)).toContain('c backup');
});

test.each([1, 3])(
  'three shards, %i at a time, together run two backups under a limit of two',
  async (atOnce) => {
    const site = new QueueCluster(2, together(...[...'abcdefghijkl'].map((one) => `${one}/db`)));
    const counts = [];
    for (const minute of [1, 2, 3, 4]) {
      site.finish();
      const now = instant(site.now + minute * 60);
      await mapLimited([0, 1, 2], atOnce, (index) =>
        runTick(site.store, now, site.settings, 'needed', { index, count: 3 }),
      );
      counts.push(site.running().length);
    }
    expect(counts[0]).toBeLessThanOrEqual(2);
    expect(counts.slice(1)).toEqual([2, 2, 2]);
  },
);

test('the sweep of a namespace starts nothing while another namespace has the place', async () => {
  const site = new QueueCluster(1, together('a/db', 'b/db'));
  site.store = largeStore(site.store);
  await site.tick();
  while (!isSweepDue('b', instant(site.now + 60))) site.now = instant(site.now + 60);
  await site.tick();
  expect(site.running()).toEqual(['a backup']);
});

test.each([
  ['for five hours', 300, 0, 'Queued', 'is queued'],
  ['behind a dump of seven hours', 420, 0, 'RunPending', 'does not move'],
  ['without a tick for 11 minutes', 5, 11, 'RunPending', 'no tick has updated it'],
])('a BackupJob that waits %s (%i + %i minutes) is %s', async (_name, minutes, silence, reason, message) => {
  const site = new QueueCluster(1, together('a/db', 'b/db'));
  await site.tick();
  await site.tickAfter(minutes);
  site.now = instant(site.now + silence * 60);
  expect(await site.healthIn('b')).toMatchObject({
    reason,
    message: expect.stringContaining(message),
    cause: expect.stringContaining('BackupJob a/db-'),
  });
});

test.each([
  ['backup', 1, 'b backup'],
  ['verify', 3, 'b verify'],
])('a %s pod that cannot pull its image gives up its place after 15 minutes', async (_mode, turns, next) => {
  const site = new QueueCluster(1, together('a/db', 'b/db'), { verify: 'each' });
  await site.turns(turns);
  const [job] = site.unfinished();
  site.store.edit(keyOf(job), (old) => ({
    ...old,
    status: { active: 1, startTime: formatInstant(site.now) },
  }));
  const labels = { [JOB_NAME_LABEL]: nameOf(job) };
  const waiting = { reason: 'ImagePullBackOff', message: 'Back-off pulling image "mover"' };
  site.put({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace: 'a', name: 'dump', labels, ownerReferences: [controllerReference(job)] },
    status: { phase: 'Pending', containerStatuses: [{ name: 'main', state: { waiting } }] },
  });
  await site.tickAfter(14);
  expect(site.running()).toEqual([]);
  await site.tick();
  expect(site.running()).toEqual([next]);
  expect(site.all('Job').map(nameOf)).toContain(nameOf(job));
});

test('an hourly backup that starts after five hours in the queue has not run too long', async () => {
  const site = new QueueCluster(1, { 'a/db': '31 1 * * *', 'b/db': '31 * * * *' });
  await site.turns(2);
  await site.tickAfter(59);
  await site.tickAfter(300);
  expect(await site.turns(1)).toEqual(['b backup']);
  expect(await site.healthIn('b')).toMatchObject({ state: 'unknown', reason: 'AwaitingBackup' });
});

test.each([
  [300, 'NotVerified'],
  [420, 'VerificationOverdue'],
])(
  'a restore test behind a dump of %i minutes is %s, and is not late once it starts',
  async (minutes, reason) => {
    const site = new QueueCluster(1, together('a/db', 'b/db'), { verify: 'each' });
    await site.turns(2);
    await site.tick();
    await site.tickAfter(minutes);
    expect((await site.healthIn('a'))?.reason).toBe(reason);
    site.settings = { ...site.settings, maxRunningBackups: undefined };
    await site.tick();
    expect(site.running()).toEqual(['a verify', 'b backup']);
    expect((await site.healthIn('a'))?.reason).toBe('NotVerified');
  },
);

const FAULTS = [
  { state: 'refuse', kind: 'transient' },
  { state: 'loseReply', kind: 'transient' },
  { state: 'crash' },
  { state: 'crashBefore' },
] as const;

test.each(FAULTS)(
  'in a large cluster, $state at any write of a start leaves one backup running',
  async (fault) => {
    for (const write of [1, 2, 3, 4, 5, 6]) {
      const site = new QueueCluster(1, {
        'a/first': FIRST_TICK,
        'a/two': '32 0 * * *',
        'a/three': '32 0 * * *',
      });
      site.store = largeStore(site.store);
      site.intercept = () => (site.writes === write ? fault : undefined);
      await site.tick();
      site.intercept = undefined;
      await site.tick();
      expect(site.running(), `write ${write}`).toEqual(['a backup']);
    }
  },
);

const histories = fc.record({
  limit: fc.integer({ min: 1, max: 3 }),
  plans: fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c', 'd'), fc.nat(5)), { minLength: 3, maxLength: 7 }),
  hanging: fc.subarray(['a', 'b']),
  hangingMode: fc.constantFrom('backup', 'verify'),
  isLarge: fc.boolean(),
  jobMinutes: fc.integer({ min: 1, max: 3 }),
  faults: fc.array(fc.tuple(fc.nat(70), fc.constantFrom(...FAULTS)), { maxLength: 6 }),
});

test('with faults and hanging namespaces, the limit holds, and each backup and test runs once', async () => {
  const property = fc.property(histories, async (history) => {
    const { limit, plans, hangingMode, isLarge, jobMinutes } = history;
    const crons = plans.map(([namespace, delay], index) => [
      `${namespace}/p${index}`,
      `${31 + delay} 0 * * *`,
    ]);
    const site = new QueueCluster(limit, Object.fromEntries(crons), { verify: 'each' });
    if (isLarge) site.store = largeStore(site.store);
    const faults = new Map(history.faults);
    const starts = new Map<string | undefined, number>();
    const tested = () => site.all('Backup').filter((one) => verificationOf(one).verification).length;
    for (const hanging of [history.hanging, []]) {
      site.intercept = ({ key }) =>
        key.name.endsWith(hangingMode) && hanging.includes(key.namespace)
          ? FAULTS[0]
          : faults.get(site.writes);
      const expected = plans.filter(([namespace]) => !hanging.includes(namespace)).length;
      for (let ticks = 0; ticks < 100 && tested() < expected; ticks++) {
        await site.tick();
        const jobs = site.unfinished();
        expect(jobs.length).toBeLessThanOrEqual(limit);
        for (const { metadata } of jobs) starts.set(metadata.uid, starts.get(metadata.uid) ?? site.now);
        site.finish(
          jobs.filter(({ metadata }) => site.now - starts.get(metadata.uid) >= (jobMinutes - 1) * 60),
        );
      }
      expect(tested()).toBe(expected);
    }
    expect(starts.size).toBe(2 * plans.length);
  });
  await fc.assert(property, { numRuns: 20 * RANDOM_FACTOR });
});
