import { expect, test, vi } from 'vitest';
import { backUpTarget, findTargetPlan } from '#app/backups/restore/backup-first.ts';
import { decideLost } from '#app/backups/restore/lost.ts';
import { annotatedParameters } from '#backups/api/parameters.ts';
import { BACKUP, BACKUP_JOB, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { keyOf } from '#core/object/key.ts';
import { backupJob, DRIVER_GROUP, strategy } from '#test/backups/driver/support/given.ts';
import { AT, Series, TERMINATING } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { runOnStore } from '#test/support/run-on-store.ts';

const NOW = '2027-03-10T12:00:00Z';
const lost = (options = {}) => new Series({}, options).manual({}, 'old').rebuild();
const {
  plan,
  backups: [backup],
} = lost();
const SURROUNDINGS = [
  { ...strategy(), metadata: { name: 'postgres-s3' } },
  { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db', namespace: 'shop' } },
];

const patched = (object, patch) => (store) => store.put(mergePatched(object, patch));
const unreadable = (type) => (store) => store.setListing(type, { state: 'unreadable', reason: '403' });

/** `meanwhile` runs while the command waits for its confirmation. */
async function run(line, { before = undefined, meanwhile = undefined, answer = true }) {
  const store = memoryStore({ objects: [plan, backup, ...SURROUNDINGS] });
  before?.(store);
  async function confirm(_question, isOfferOfBackup) {
    if (isOfferOfBackup) return false;
    meanwhile?.(store);
    return answer;
  }
  const { code, stderr } = await runOnStore(line, store, NOW, {
    confirm,
    isStopped: () => store.isStopped === true,
  });
  return { hasFailed: code !== 0, stderr, created: store.writes().length };
}

test.each([
  ['restore plan/db -n shop', true, 1],
  ['restore --lost -A', true, 1],
  ['restore --lost -A', false, 0],
  ['restore backup/old', true, 1],
  ['restore backup/old', false, 0],
])('%s with the answer %s creates %i RestoreJobs', async (line, answer, created) => {
  expect(await run(line, { answer })).toMatchObject({ hasFailed: created === 0, created });
});

test.each([
  ['plan/db -n shop', 'plans could not be read', unreadable(PLAN)],
  ['plan/db -n shop', 'backups could not be read', unreadable(BACKUP)],
  ['plan/db -n shop', 'backupjobs could not be read', unreadable(BACKUP_JOB)],
  ['plan/db -n shop --despite-running', 'restorejobs could not be read', unreadable(RESTORE_JOB)],
  ['--lost -A backup/old --despite-running', 'restorejobs could not be read', unreadable(RESTORE_JOB)],
  [
    '--all -A',
    'some Plans could not be read',
    (store) =>
      store.setListing(PLAN, {
        state: 'read',
        objects: [{ object: plan }],
        incomplete: new Map([['test', '403']]),
      }),
  ],
  ['--all -A', 'no Plan was found', (store) => store.remove(keyOf(plan))],
  ['--lost -A backup/old', 'has no Plan', patched(plan, { spec: { applicationRef: { name: 'new' } } })],
  [
    'backup/old -n shop',
    'does not record its application',
    patched(backup, { spec: { applicationRef: null } }),
  ],
  [
    'backup/old -n shop',
    'The Plan now names',
    patched(plan, { metadata: { annotations: { 'minutehand.dev/parameter.databases': 'crm' } } }),
  ],
  [
    'backup/old -n shop --parameter database=orders',
    'only the Job driver',
    patched(backup, { spec: { strategyRef: { apiGroup: 'velero.io' } } }),
  ],
  ['plan/db', 'staging', patched(plan, { metadata: { namespace: 'staging' } })],
  ['backup/old', 'staging', patched(backup, { metadata: { namespace: 'staging' } })],
  ['backup/old -n shop', 'the phase Pending', patched(backup, { status: { phase: 'Pending' } })],
  ['backup/old -n shop', 'the phase Archived', patched(backup, { status: { phase: 'Archived' } })],
  ['backup/old -n shop', 'only a Backup that is Ready', patched(backup, { status: { phase: 'Failed' } })],
])('restore %s creates nothing if its error has "%s"', async (line, message, before) => {
  expect(await run(`restore ${line}`, { before })).toEqual({
    hasFailed: true,
    stderr: expect.stringContaining(message),
    created: 0,
  });
});

test.each([
  ['the Backup is deleted', 'has just been deleted', (store) => store.remove(keyOf(backup))],
  [
    'retention marks the Backup',
    'has just been deleted',
    patched(backup, { metadata: { annotations: { 'minutehand.dev/deleting': NOW } } }),
  ],
  [
    'a backup starts',
    'is not finished',
    (store) => store.put(backupJob({ phase: 'Running' }, { spec: plan.spec })),
  ],
  [
    'another restore starts',
    'is not finished',
    (store) => store.put(lost().restore(0, 'Running').restores[0]),
  ],
  ['the command is interrupted', 'was interrupted', (store) => Object.assign(store, { isStopped: true })],
])('if %s during the question, restore creates nothing and says: %s', async (_title, message, meanwhile) => {
  expect(await run('restore plan/db -n shop', { meanwhile })).toEqual({
    hasFailed: true,
    stderr: expect.stringContaining(message),
    created: 0,
  });
});

test('a RestoreJob that is held as a repeat does not block a restore', async () => {
  const [repeat] = lost().restore(0, 'Pending').restores;
  const before = patched(repeat, {
    status: { conditions: [{ type: 'Ready', reason: 'RestoreAlreadyRequested' }] },
  });
  expect(await run('restore plan/db -n shop', { before })).toMatchObject({ created: 1 });
});

test.each([
  ['after a rebuild', lost()],
  ['after a restore had failed halfway', lost().restore(0, 'Failed')],
])('naming a Backup that was taken %s gives a warning', async (when, series) => {
  const before = (store) => series.manual({}, 'new').objects.forEach(store.put);
  expect((await run('restore backup/new -n shop', { before })).stderr).toContain(`new was taken ${when}`);
});

const withFinal = (series) => series.manual({}, 'final').importNewest();
const LARGER = { size: 500_000 };

test.each([
  [
    'an unknown past in the storage',
    'goes on',
    new Series().nights(1, { 'earlier-backups': JSON.stringify({ count: 7, foundAt: AT }) }),
  ],
  [
    'a restore of one database of two',
    'goes on',
    new Series()
      .nights(1, { contents: { databases: ['a', 'b'] } })
      .rebuild()
      .restore(0, 'Succeeded', { options: { parameters: { database: 'a' } } }),
  ],
  ['a failed restore of an own Backup', 'goes on', lost().nights(1).restore(1, 'Failed')],
  ['a collapse after the recovery', 'skips', lost().restore(0).nights(1).nights(1, { size: 10_000 })],
  ['a larger undo Backup', 'asks', lost().undo(LARGER)],
  ['a larger undo Backup and a later night', 'goes on', lost().undo(LARGER).nights(1)],
  ['a larger ordinary Backup', 'goes on', lost().nights(1, LARGER)],
  [
    'a larger undo Backup of the old cluster, which this one owns',
    'goes on',
    lost().undo(LARGER).rebuild().own(),
  ],
  ['a final Backup whose restore has failed', 'asks', withFinal(lost().restore(0)).restore(1, 'Failed')],
  ['a final Backup that was restored', 'skips', withFinal(lost().restore(0)).restore(1)],
  [
    'a final Backup from before the restore that was imported after it',
    'asks',
    lost().manual({}, 'final').restore(0).importNewest(),
  ],
  [
    'a final Backup whose own time is accepted',
    'skips',
    lost().restore(0).manual({}, 'final').accept().importNewest(),
  ],
  [
    'a collapse in the old cluster that was restored as it was',
    'skips',
    lost().nights(1, { size: 10_000 }).rebuild().restore(1),
  ],
  ['a final Backup after a restore', 'asks', withFinal(lost().restore(0))],
  ['a final Backup that is being restored', 'skips', withFinal(lost().restore(0)).restore(1, 'Running')],
  ['a final Backup that is accepted now', 'skips', withFinal(lost().restore(0)).accept()],
  [
    'a later import of an older Backup',
    'skips',
    withFinal(lost().restore(0)).patchNewest('spec', { takenAt: '2027-02-01T00:00:00Z' }),
  ],
])('with %s, restore --lost %s', (_title, expected, series) => {
  const { skip, doubt, earlierDoubt } = decideLost(
    series.plan,
    { backup: restorePointOf(series.backups[0]) },
    series.input,
    {},
  );
  expect({ skips: skip !== undefined, asks: (doubt ?? earlierDoubt) !== undefined }).toEqual({
    skips: expected === 'skips',
    asks: expected === 'asks',
  });
});

test.each([
  ['exists', 'db', {}],
  ['is terminating', 'daily', { metadata: TERMINATING }],
  ['has an application of another kind', 'daily', { spec: { applicationRef: { kind: 'Deployment' } } }],
  ['has an application of another group', 'daily', { spec: { applicationRef: { apiGroup: 'example.org' } } }],
  ['is in another namespace', 'daily', { metadata: { namespace: 'books' } }],
  ['has another application', 'daily', { spec: { applicationRef: { name: 'new' } } }],
])("if the Backup's Plan %s, the Plan %s takes the undo Backup", async (_title, expected, patch) => {
  const store = memoryStore({
    objects: [mergePatched(plan, patch), lost({ name: 'daily', application: 'db' }).plan],
  });
  const found = await findTargetPlan(
    { store },
    { backup: restorePointOf(backup), target: plan.spec.applicationRef },
  );
  expect(found.metadata.name).toBe(expected);
});

test("restore --lost judges a Plan by its own Backups, and not by a namesake's in another namespace", async () => {
  const before = (store) => new Series({}, { namespace: 'books' }).nights(1).objects.forEach(store.put);
  expect(await run('restore --lost -A', { before })).toMatchObject({ hasFailed: false, created: 1 });
});

test.each([
  ['the old Backup despite a larger undo Backup', 0, lost().undo(LARGER)],
  [
    'one of two Backups that were imported after a restore',
    1,
    withFinal(lost().restore(0)).manual().importNewest(),
  ],
])('restore --lost goes on with %s only if the user names it', (_title, index, series) => {
  const decision = (isNamed) =>
    decideLost(series.plan, { backup: restorePointOf(series.backups[index]), isNamed }, series.input, {});
  const { doubt, earlierDoubt } = decision(false);
  expect([decision(true), doubt ?? earlierDoubt]).toEqual([{}, expect.anything()]);
});

test.each([
  ['its BackupJob is forbidden', 'was not created', undefined],
  ['its Backup is missing', 'no Ready Backup', { phase: 'Succeeded' }],
])('an undo Backup stops the restore if %s, and says: %s', async (_title, message, status) => {
  function before(store) {
    const { create } = store;
    store.create = async (type, object) => {
      if (status === undefined) return { ok: false, failure: { kind: 'forbidden', message: 'no' } };
      const result = await create(type, object);
      store.edit(keyOf(object), (one) => ({ ...one, status }));
      return result;
    };
  }
  expect(await run('restore plan/db -n shop --backup-first', { before })).toEqual({
    hasFailed: true,
    stderr: expect.stringContaining(message),
    created: status ? 1 : 0,
  });
});

test.each([
  ['--all -A', 'namespace', 2, { namespace: 'books' }],
  ['--all -A backup/old', 'namespace', 2, { namespace: 'books' }],
  ['--all -A', 'kind', 2, { kind: 'Deployment' }],
  ['--all -A', 'group', 2, { apiGroup: 'example.org' }],
  ['--all -A', 'name', 2, { name: 'wiki' }],
  ['--all -A', 'nothing', 0, {}],
])(
  'restore %s with two applications that differ in %s creates %i RestoreJobs',
  async (line, _title, created, { namespace = 'shop', ...fields }) => {
    const second = new Series({}, { name: 'second', application: 'db', namespace })
      .retarget(fields)
      .nights(1);
    const before = (store) => second.objects.forEach(store.put);
    expect(await run(`restore ${line}`, { before })).toMatchObject({ hasFailed: created === 0, created });
  },
);

test.each([
  ["the Backup's Plan", {}, {}, {}],
  ['another Plan of the application', {}, { port: '6432' }, { name: 'daily', application: 'db' }],
  [
    'another Plan of the application',
    { port: '1', database: 'crm' },
    { port: '1' },
    { name: 'daily', application: 'db' },
  ],
  ['the Plan of another application', {}, {}, { name: 'wiki' }],
])(
  'an undo Backup by %s with the overrides %j gets the parameters %j',
  async (_title, parameters, expected, options) => {
    const driverMetadata = {
      [`${DRIVER_GROUP}/parameter/port`]: '6432',
      [`${DRIVER_GROUP}/parameter/bucket`]: 'old',
    };
    const source = restorePointOf(mergePatched(backup, { spec: { driverMetadata } }));
    const { plan: owner, now } = lost(options);
    const create = vi.fn();
    const request = { backup: source, target: owner.spec.applicationRef };
    await backUpTarget({ store: { create }, now }, request, owner, { parameters, dryRun: 'server' });
    expect(annotatedParameters(create.mock.calls[0][1])).toEqual(expected);
  },
);
