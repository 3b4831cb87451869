import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { FailureKind, Store } from '#store/port.ts';
import type { MemoryStore } from '#test/fakes/memory-store.ts';
import { policy, snapshot } from '#test/schedules/snapshot-schedule/world.ts';
import { propertyOptions, TIMEOUT_MS } from './support/effort.ts';
import { type FaultyStore, faultyStore, type WriteRequest } from './support/faulty-store.ts';
import { cronJob, finishWorkloads, minute, ofKind, phases, plan, tenantStore } from './support/tenants.ts';
import { runTick, SETTINGS } from './support/tick.ts';

function rejecting(
  store: Store,
  matches: (write: WriteRequest) => boolean,
  kind: FailureKind = 'forbidden',
): FaultyStore {
  return faultyStore(store, async (write) => (matches(write) ? { state: 'refuse', kind } : undefined));
}

function done({ writes }: FaultyStore, wanted: WriteRequest['verb']): readonly string[] {
  return writes.flatMap(({ verb, key, result }) =>
    verb === wanted && result === 'done' && key.kind !== 'Event' && !key.name.endsWith('-backup')
      ? [key.namespace]
      : [],
  );
}

describe('budgets', () => {
  const scenarios = fc.record({
    tenants: fc.array(fc.constantFrom('a-bad', 'b-good', 'c-bad', 'd-good'), { minLength: 2, maxLength: 8 }),
    limit: fc.integer({ min: 1, max: 3 }),
    failure: fc.constantFrom<FailureKind>('forbidden', 'invalid', 'terminating', 'transient'),
  });
  const replacing = { schedule: '* * * * *', concurrencyPolicy: 'Replace' };

  test.each([
    { name: 'creates', budget: 'maxCreates', verb: 'create', spec: undefined },
    { name: 'creates in one lane', budget: 'maxCreatesPerLane', verb: 'create', spec: undefined },
    {
      name: 'history deletes',
      budget: 'maxDeletes',
      verb: 'delete',
      spec: { successfulJobsHistoryLimit: 0 },
    },
    { name: 'replacements', budget: 'maxDeletes', verb: 'delete', spec: replacing },
  ] as const)(
    'rejected $name do not use up the budget of other tenants',
    { timeout: TIMEOUT_MS },
    async ({ budget, verb, spec }) => {
      await fc.assert(
        fc.property(scenarios, async ({ tenants, limit, failure }) => {
          const store = tenantStore(
            tenants.map((namespace, index) =>
              spec === undefined ? plan(namespace, `s${index}`) : cronJob(namespace, `s${index}`, spec),
            ),
          );
          if (spec !== undefined) await runTick(store, minute(0));
          if (spec !== replacing) finishWorkloads(store, minute(0));
          const faulty = rejecting(
            store,
            (write) => write.verb === verb && write.key.namespace.endsWith('bad'),
            failure,
          );
          await runTick(faulty, minute(1), { ...SETTINGS, [budget]: limit });
          expect(done(faulty, verb)).toEqual(
            tenants
              .filter((name) => name.endsWith('good'))
              .sort()
              .slice(0, limit),
          );
        }),
        propertyOptions('grown'),
      );
    },
  );

  test('rejected history deletes do not starve retention', async () => {
    const snapshots = [1, 2, 3].map((day) =>
      snapshot(`day-${day}`, `2026-06-0${day}T00:00:00Z`, { phase: 'Succeeded' }),
    );
    const store = tenantStore([
      cronJob('bad', 'job', { successfulJobsHistoryLimit: 0 }),
      policy('pg', { retention: { keepLatest: 1 } }),
      ...snapshots,
    ]);
    await runTick(store, minute(0));
    finishWorkloads(store, minute(0));
    const faulty = rejecting(store, ({ key }) => key.kind === 'Job');
    const { report } = await runTick(faulty, minute(1), {
      ...SETTINGS,
      maxDeletes: 1,
      retention: { 'snapshot-policy': 'manage' },
    });
    expect(report.retention).toMatchObject([
      { applied: [{ state: 'done', change: { key: { name: 'day-1' } } }] },
    ]);
  });

  test('a create whose response was lost counts against --max-creates', async () => {
    const store = tenantStore([plan('a', 'daily'), plan('b', 'daily')]);
    store.loseReply(1);
    await runTick(store, minute(0), { ...SETTINGS, maxCreates: 1 });
    expect(ofKind(store, 'BackupJob')).toHaveLength(1);
  });

  test('replacements count against --max-deletes before history pruning does', async () => {
    const store = tenantStore([
      cronJob('a', 'history', { successfulJobsHistoryLimit: 0 }),
      ...['b', 'c', 'd'].map((namespace) =>
        cronJob(namespace, 'job', { ...replacing, schedule: '1,2 * * * *' }),
      ),
    ]);
    await runTick(store, minute(0));
    finishWorkloads(store, minute(0));
    await runTick(store, minute(1), { ...SETTINGS, maxDeletes: 0 });
    const watched = rejecting(store, () => false);
    const { changeSet } = await runTick(watched, minute(2), { ...SETTINGS, maxDeletes: 2 });
    expect(done(watched, 'delete')).toEqual(['b', 'c']);
    expect(changeSet.counts.verdicts).toMatchObject({ fired: 2, deferred: 1 });
  });
});

describe.each(['Job', 'Backup'])('a BackupJob whose %s is forbidden', (kind) => {
  async function rejectedAt(at: number): Promise<{ store: MemoryStore; faulty: Store }> {
    const store = tenantStore([plan('shop', 'daily')]);
    // The first tick only creates the BackupJob, so that a later one creates its Job.
    await runTick(store, minute(0), { ...SETTINGS, writers: { 'job-driver': 'observe' } });
    if (kind === 'Backup') await runTick(store, minute(1));
    finishWorkloads(store, minute(2));
    const faulty = rejecting(store, ({ key }) => key.kind === kind);
    await runTick(faulty, minute(at));
    return { store, faulty };
  }

  test.each([2, 120])(
    'shows the reason after a rejection in minute %i, and succeeds once the create is allowed',
    async (at) => {
      const { store } = await rejectedAt(at);
      expect(ofKind(store, 'BackupJob')).toMatchObject([
        { status: { phase: 'Running', conditions: [{ reason: `${kind}CreateRejected` }] } },
      ]);
      await runTick(store, minute(at + 1));
      finishWorkloads(store, minute(at + 1));
      await runTick(store, minute(at + 2));
      expect([phases(store, 'BackupJob'), phases(store, 'Backup')]).toEqual([['Succeeded'], ['Ready']]);
    },
  );

  test('is retried without further status writes, and fails after 30 minutes', async () => {
    const { store, faulty } = await rejectedAt(2);
    const writes = store.writes().length;
    await runTick(faulty, minute(32));
    expect(store.writes()).toHaveLength(writes);
    await runTick(faulty, minute(33));
    expect(phases(store, 'BackupJob')).toEqual(['Failed']);
  });

  test('runs exactly one Job, even if finished Jobs are deleted meanwhile', async () => {
    const { store } = await rejectedAt(2);
    for (const job of ofKind(store, 'Job')) store.remove(keyOf(job));
    await runTick(store, minute(3));
    expect(store.writes().filter(({ verb, key }) => verb === 'create' && key.kind === 'Job')).toHaveLength(1);
  });
});
