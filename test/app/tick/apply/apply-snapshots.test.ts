import { describe, expect, test } from 'vitest';
import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { KINDS } from '#kinds.ts';
import { SCHEDULE, SNAPSHOT } from '#schedules/snapshot-schedule/resources.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { mover, policy, schedule, snapshot } from '#test/schedules/snapshot-schedule/world.ts';
import { observedOf } from '#test/system/properties/support/decided.ts';
import { planTick, SETTINGS } from '#test/system/properties/support/tick.ts';
import { applyTick, found, linesOf, NOW, reasonsOf, statusOf, storeOf, withStatus } from './apply-world.ts';

const PRUNED_BY = 'kopiur.home-operations.com/pruned-by';
const MANAGED = { retention: { 'snapshot-policy': 'manage' } } as const;
const NEW = 'nightly-20260610030000';

function running(name: string, slot: string): KubeObject {
  return snapshot(name, slot, { phase: 'Running' });
}

const BEFORE = running('nightly-20260609030000', '2026-06-09T03:00:00Z');
const REPLACING = [schedule('nightly', {}, { concurrencyPolicy: 'Replace' }), policy('pg')];

function succeeded(name: string, endTime: string, more: JsonObject = {}): KubeObject {
  const slot = `${endTime.slice(0, 11)}03:00:00Z`;
  return snapshot(name, slot, { phase: 'Succeeded', origin: 'scheduled', timing: { endTime }, ...more });
}

const TERMINATING = { metadata: { deletionTimestamp: '2026-06-10T03:00:00Z' } };
const patched = (object, patch) => (store) => store.edit(keyOf(object), (one) => mergePatched(one, patch));

async function tickWithChangeAfterRead(objects, change) {
  const store = storeOf(objects);
  const reconciliation = await planTick(store, NOW, { ...SETTINGS, ...MANAGED, events: 'off' });
  change(store);
  await applyChangeSet(store, reconciliation);
  return store;
}

test.each([
  ['succeeds', ['create'], patched(BEFORE, { status: { phase: 'Succeeded' } })],
  ['is re-created', ['create'], patched(BEFORE, { metadata: { uid: 'new' } })],
  ['starts terminating', ['create'], patched(BEFORE, TERMINATING)],
  ['is deleted', ['create'], (store) => store.remove(keyOf(BEFORE))],
  ['enters an unknown phase', [], patched(BEFORE, { status: { phase: 'Thawing' } })],
  [
    'becomes unreadable',
    [],
    (store) => Object.assign(store, { get: async () => ({ state: 'failed', message: '500' }) }),
  ],
])(
  'if the Snapshot to replace %s after the read, its Job stays and the writes to runs are %j',
  async (_title, expected, change) => {
    const store = await tickWithChangeAfterRead([...REPLACING, BEFORE, mover(BEFORE.metadata.name)], change);
    const writes = store.writes().filter(({ verb }) => verb !== 'apply');
    expect(writes.map(({ verb }) => verb)).toEqual(expected);
  },
);

test.each([
  ['Succeeded', { metadata: { labels: { team: 'a' } } }, 'deleted'],
  ['Succeeded', { spec: { pin: true } }, 'kept'],
  ['Failed', { metadata: { labels: { team: 'a' } } }, 'deleted'],
  ['Failed', { status: { snapshot: { kopiaSnapshotID: 'k1' } } }, 'kept'],
  ['Failed', { status: { phase: 'Running' } }, 'kept'],
])('a surplus %s Snapshot that gets %j after the read is %s', async (phase, patch, expected) => {
  const old = succeeded('old', '2026-06-08T03:10:00Z', { phase });
  const owners = [
    schedule('nightly', { failedJobsHistoryLimit: 0 }),
    policy('pg', { retention: { keepLatest: 1 } }),
  ];
  const store = await tickWithChangeAfterRead(
    [...owners, old, succeeded('new', '2026-06-09T03:10:00Z')],
    patched(old, patch),
  );
  expect(found(store, 'old') ? 'kept' : 'deleted').toBe(expected);
});

describe('replacing a running Snapshot', () => {
  test('deletes its Job, then the Snapshot, then creates the new Snapshot', async () => {
    const store = storeOf([...REPLACING, BEFORE, mover('nightly-20260609030000')]);
    const { report } = await applyTick(store);
    expect(linesOf(report)).toEqual([
      'delete nightly-20260609030000 done',
      'delete nightly-20260609030000 done',
      `create ${NEW} done`,
      'apply nightly done',
    ]);
    expect(store.objects().filter(({ kind }) => kind === 'Job')).toEqual([]);
    expect(reasonsOf(store)).toEqual(['ReplacedActiveRun']);
  });

  test('keeps a Job of the same name that has a different controller', async () => {
    const store = storeOf([...REPLACING, BEFORE, mover('nightly-20260609030000', 'uid-other')]);
    await applyTick(store);
    expect(store.objects().filter(({ kind }) => kind === 'Job')).toHaveLength(1);
    expect(found(store, NEW)).toBeDefined();
  });

  test('keeps a Snapshot that finishes just before the delete, and removes its pruned-by annotation next tick', async () => {
    const store = storeOf([...REPLACING, BEFORE]);
    const finish = withStatus({ phase: 'Succeeded', timing: { endTime: '2026-06-10T03:00:11Z' } });
    store.beforeWrite(2, () => store.edit(keyOf(BEFORE), finish));
    await applyTick(store);
    const kept = found(store, 'nightly-20260609030000');
    expect(kept?.metadata.annotations?.[PRUNED_BY]).toBe('replaced-run');
    expect(found(store, NEW)).toBeDefined();
    expect(reasonsOf(store)).toEqual([]);
    const { report } = await applyTick(store);
    expect(linesOf(report)).toContain('annotate nightly-20260609030000 done');
    expect(found(store, 'nightly-20260609030000')?.metadata.annotations?.[PRUNED_BY]).toBeUndefined();
    expect(statusOf(store, 'nightly').lastSuccessfulSchedule).toMatchObject({ at: '2026-06-09T03:00:00Z' });
  });

  test('keeps the Snapshot if its Job completes before the delete', async () => {
    const job = mover('nightly-20260609030000');
    const store = storeOf([...REPLACING, BEFORE, job]);
    store.beforeWrite(1, () =>
      store.edit(keyOf(job), withStatus({ conditions: [{ type: 'Complete', status: 'True' }] })),
    );
    await applyTick(store);
    expect(found(store, NEW)).toBeDefined();
    expect(store.objects().filter(({ kind }) => kind === 'Snapshot')).toHaveLength(2);
  });

  test('neither deletes nor creates a Snapshot if the pruned-by annotation cannot be written', async () => {
    const store = storeOf([...REPLACING, BEFORE]);
    store.failWrite(1, { kind: 'forbidden', message: 'no' });
    const { report } = await applyTick(store);
    expect(found(store, 'nightly-20260609030000')).toBeDefined();
    expect(found(store, NEW)).toBeUndefined();
    expect(report.partial).toBe(true);
  });
});

describe('Snapshot retention', () => {
  const kept = succeeded('nightly-20260609030000', '2026-06-09T03:10:00Z');
  const old = succeeded('nightly-20260608030000', '2026-06-08T03:10:00Z');
  const objects = [schedule('nightly'), policy('pg', { retention: { keepLatest: 1 } }), kept, old];

  test('deletes Snapshots over the keepLatest limit and records the last success in the status', async () => {
    const store = storeOf(objects);
    const { report } = await applyTick(store, { settings: MANAGED });
    expect(found(store, 'nightly-20260608030000')).toBeUndefined();
    expect(found(store, 'nightly-20260609030000')).toBeDefined();
    expect(report.retention.map(({ owner, applied }) => [owner.key.name, applied.length])).toEqual([
      ['pg', 1],
    ]);
    expect(statusOf(store, 'nightly').lastSuccessfulSchedule).toMatchObject({ at: '2026-06-09T03:00:00Z' });
  });

  test("skips the delete if the schedule's status write fails", async () => {
    const store = storeOf(objects);
    store.failWrite(2, { kind: 'transient', message: 'timeout' });
    const { report } = await applyTick(store, { settings: MANAGED });
    expect(found(store, 'nightly-20260608030000')).toBeDefined();
    expect(report.retention.flatMap(({ applied }) => applied.map(({ state }) => state))).toEqual(['skipped']);
    expect(report.partial).toBe(true);
  });

  const incomplete = (type) => (store) => {
    const listed = store
      .objects()
      .filter(({ kind }) => kind === type.kind)
      .map((object) => ({ object }));
    store.setListing(type, {
      state: 'read',
      objects: listed,
      incomplete: new Map([['billing', 'a file is invalid']]),
    });
  };

  test.each([
    ['pin: false', 1, patched(old, { spec: { pin: false } })],
    ['a pin in the spec', 0, patched(old, { spec: { pin: true } })],
    ['a pin in the status', 0, patched(old, { status: { pinned: true } })],
    ['a manual Snapshot', 1, patched(old, { status: { origin: 'manual' } })],
    ['a discovered Snapshot', 0, patched(old, { status: { origin: 'discovered' } })],
    [
      'another repository in the status',
      0,
      patched(old, { status: { resolved: { repository: { name: 'offsite' } } } }),
    ],
    ['another repository as a string', 0, patched(old, { status: { resolved: { repository: 'offsite' } } })],
    ['another claim as a string', 0, patched(old, { spec: { source: { target: { pvc: 'logs' } } } })],
    ['a terminating newer Snapshot', 0, patched(kept, TERMINATING)],
    ['a terminating policy', 0, patched(policy('pg'), TERMINATING)],
    ['a deleted schedule', 1, (store) => store.remove(keyOf(schedule('nightly')))],
    ['an invalid schedule', 0, patched(schedule('nightly'), { spec: { failedJobsHistoryLimit: 'few' } })],
    ['an invalid status', 0, patched(schedule('nightly'), { status: 'fine' })],
    [
      'an invalid expression',
      0,
      patched(schedule('nightly'), { spec: { schedule: { cron: '61 3 * * *' } } }),
    ],
    [
      'an expression without slots',
      0,
      patched(schedule('nightly'), { spec: { schedule: { cron: '0 3 31 2 *' } } }),
    ],
    [
      'unreadable schedules',
      0,
      (store) => store.setListing(SCHEDULE, { state: 'unreadable', reason: '403' }),
    ],
    ['an incomplete list of schedules', 0, incomplete(SCHEDULE)],
    [
      'an incomplete list of Snapshots and no schedule',
      0,
      (store) => {
        store.remove(keyOf(schedule('nightly')));
        incomplete(SNAPSHOT)(store);
      },
    ],
  ])('with %s, plans %i deletes', async (_title, count, change) => {
    const store = storeOf(objects);
    change(store);
    const { changeSet } = await planTick(store, NOW, { ...SETTINGS, ...MANAGED });
    expect(changeSet.counts.deletes).toBe(count);
  });

  test.each([
    ['everything', 1, () => true],
    ['only the schedule', 0, ({ kind }) => kind === 'SnapshotSchedule'],
  ])('in a tick that selects %s, plans %i deletes', (_title, count, isSelected) => {
    const input = {
      observed: observedOf(objects),
      kinds: KINDS,
      settings: { ...SETTINGS, ...MANAGED },
      now: NOW,
    };
    expect(reconcile({ ...input, isSelected }).changeSet.counts.deletes).toBe(count);
  });

  test('is off by default', async () => {
    const store = storeOf(objects);
    const { reconciliation } = await applyTick(store);
    expect(reconciliation.changeSet.retention).toEqual([]);
    expect(found(store, 'nightly-20260608030000')).toBeDefined();
  });

  test('is deferred when history deletes use up maxDeletes', async () => {
    const failed = ['07', '06'].map((day) =>
      snapshot(`nightly-202606${day}030000`, `2026-06-${day}T03:00:00Z`, { phase: 'Failed' }),
    );
    const [first, ...rest] = objects;
    const limited = {
      ...first,
      spec: { ...(isObject(first?.spec) ? first.spec : {}), failedJobsHistoryLimit: 0 },
    };
    const store = storeOf([limited as KubeObject, ...rest, ...failed]);
    const { reconciliation } = await applyTick(store, { settings: { ...MANAGED, maxDeletes: 2 } });
    expect(reconciliation.changeSet.retention).toEqual([]);
    expect(reconciliation.changeSet.counts.deletes).toBe(2);
    expect(reconciliation.changeSet.diagnostics.map(({ code }) => code)).toContain('BudgetExhausted');
  });
});

test.each([
  [
    'two Snapshots with Jobs',
    ['Job', 'Snapshot', 'Job', 'Snapshot'],
    [mover(BEFORE.metadata.name), running('older', '2026-06-08T03:00:00Z'), mover('older')],
  ],
  [
    'a Snapshot whose Job is terminating',
    ['Snapshot'],
    [mergePatched(mover(BEFORE.metadata.name), TERMINATING)],
  ],
])('replacing %s deletes %j', async (_title, expected, others) => {
  const store = storeOf([...REPLACING, BEFORE, ...others]);
  await applyTick(store);
  expect(
    store
      .writes()
      .filter(({ verb }) => verb === 'delete')
      .map(({ key }) => key.kind),
  ).toEqual(expected);
});
