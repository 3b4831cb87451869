import { globSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { createMinutehand, directoryStore, files } from '#index.ts';
import { AT, PASSED, Series } from '#test/backups/support/series.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = '2027-03-10T12:00:00Z';
const EMPTY = { size: 10_000 };
const plan = (name, more = {}) => new Series({}, { name, ...more });

async function site(...plans) {
  const cwd = await temporaryFolder();
  const items = plans.flatMap(({ objects }) => objects);
  await writeFile(join(cwd, 'all.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const restore = (line, io = {}) =>
    runMinutehand(`restore ${line} -f all.json --state state --now ${NOW}`.split(' '), { cwd, ...io });
  const restored = () =>
    globSync('state/**/*-restore-*', { cwd })
      .map((file) => basename(file).split('-restore-')[0])
      .sort();
  return { cwd, restore, restored };
}

test('after a rebuild, restore shows its choice, the Backups that it passed over and what it overwrites', async () => {
  const { restore, restored } = await site(plan('db').nights(2).rebuild().nights(4, EMPTY));
  const { code, stdout } = await restore('plan/db --yes');
  expect(stdout).toMatchInlineSnapshot(`
    "Plan shop/db
      Chosen:      backup/db-30065940 (2027-03-02T03:00:00Z, 8 d 9 h ago, 390.6 KiB)
      Overwrites:  the database orders in StatefulSet db
      Passed over: backup/db-30071700 (2027-03-06T03:00:00Z, 4 d 9 h ago, 9.8 KiB) was taken after a rebuild and before any restore
                   backup/db-30070260 (2027-03-05T03:00:00Z, 5 d 9 h ago, 9.8 KiB) was taken after a rebuild and before any restore
                   backup/db-30068820 (2027-03-04T03:00:00Z, 6 d 9 h ago, 9.8 KiB) was taken after a rebuild and before any restore
                   and 1 more for this reason

    RestoreJob shop/db-30065940-restore-1804680000 was created. To follow it: minutehand explain restorejob/db-30065940-restore-1804680000 -f all.json -n shop --state state
    "
  `);
  expect([code, restored()]).toEqual([0, ['db-30065940']]);
});

test.each([
  ['no test', false, {}],
  ['a passed test', false, { 'verify-request': AT, ...PASSED }],
  ['a test in progress', true, { 'verify-request': AT }],
])('for a chosen Backup with %s, restore warns of an unfinished test: %s', async (_, warns, fields) => {
  const { restore } = await site(plan('db').nights(1, fields));
  const { code, stdout } = await restore('plan/db --dry-run=client');
  expect([code, stdout.includes('its restore test has not finished')]).toEqual([0, warns]);
});

test.each([
  ['no terminal', 'plan/db', undefined, 1, 0],
  ['the answer no', 'plan/db', async () => false, 1, 0],
  ['the answer yes', 'plan db', async () => true, 0, 1],
  ['a dry run', 'plan/db --dry-run=client', undefined, 0, 0],
])(
  'with %s, restore %s shows its choice and creates a RestoreJob only if confirmed',
  async (_title, line, confirm, code, count) => {
    const { restore, restored } = await site(plan('db').nights(1));
    expect(await restore(line, { confirm })).toMatchObject({
      code,
      stdout: expect.stringContaining('Overwrites'),
    });
    expect(restored()).toHaveLength(count);
  },
);

test.each([
  ['plan/db --before 2027-03-02T00:00:00Z', ['db-30064500']],
  ['backup/db-30064500', ['db-30064500']],
  ['plan/db --parameter database=*', ['db-30065940']],
  ['plan/db plan/wiki plan/db', ['db-30065940', 'wiki-30064500']],
  ['--all -n shop', ['db-30065940', 'wiki-30064500']],
  ['--all -A', ['books-30064500', 'db-30065940', 'wiki-30064500']],
  ['--all -n shop backup/db-30064500', ['db-30064500', 'wiki-30064500']],
])('restore %s restores %j', async (line, backups) => {
  const { restore, restored } = await site(
    plan('db').nights(2),
    plan('wiki').nights(1),
    plan('books', { namespace: 'library' }).nights(1),
  );
  expect((await restore(`${line} --yes`)).code).toBe(0);
  expect(restored()).toEqual(backups);
});

test.each([
  ['a collapse', () => [plan('db').nights(1).nights(1, EMPTY)]],
  [
    'two Plans of one application',
    () => [plan('db').nights(1), plan('hourly', { application: 'db' }).nights(2)],
  ],
])(
  'with %s, restore --all restores the other application, and lists the candidates until one is named',
  async (_title, plans) => {
    const { restore, restored } = await site(...plans(), plan('wiki').nights(1));
    const { code, stdout } = await restore('--all -A --yes');
    expect(stdout).toMatch(/Choose from: backup\/db-30064500 .*9 d 9 h ago.*\n +backup\/\w+-30065940 /);
    expect([code, restored()]).toEqual([3, ['wiki-30064500']]);
    await restore(`${/the one of .*: minutehand restore (\S+)/.exec(stdout)[1]} --yes`);
    expect(restored()).toEqual(['db-30064500', 'wiki-30064500']);
  },
);

test.each([
  [
    'no Backup',
    plan('db'),
    'it has no Backup; to look for more in the storage, run minutehand import backups -n shop',
  ],
  ['a running restore', plan('db').nights(1).restore(0, 'Running'), 'or use --despite-running'],
  [
    'earlier Backups in its storage',
    plan('db').nights(1, { 'earlier-backups': JSON.stringify({ count: 7, foundAt: NOW }) }),
    'minutehand import backups -n shop',
  ],
])('a Plan with %s is named, and the others are restored', async (_title, db, advice) => {
  const { restore, restored } = await site(db, plan('wiki').nights(1));
  const { code, stderr } = await restore('--all -A --yes');
  expect(stderr).toMatch(new RegExp(`error: Plan shop/db: .*${advice}`));
  expect([code, restored()]).toEqual([3, ['wiki-30064500']]);
});

test.each([
  ['--yes', 64, 'specify plan/NAME, backup/NAME, --lost or --all'],
  ['--lost', 64, 'needs -n NAMESPACE or -A'],
  ['--lost --all -A', 64, 'use either --lost or --all'],
  ['--lost -A plan/db', 64, 'plan/NAME cannot be used with --lost'],
  ['plan/db --backup-first --yes', 64, '--backup-first waits for a backup, so it needs a cluster'],
  ['db', 64, '"db" cannot be restored: use plan/NAME or backup/NAME'],
  ['--all', 64, 'needs -n NAMESPACE or -A'],
  ['--all -A -n shop', 64, 'use either -n NAMESPACE or -A'],
  ['--all -A plan/db', 64, 'plan/NAME cannot be used with --all'],
  ['--all -A --target StatefulSet/copy', 64, 'of a single application'],
  ['plan/db plan/wiki --target StatefulSet/copy', 64, 'of a single application'],
  ['plan/db plan/wiki --name both', 64, 'needs a single Plan or Backup'],
  [`backup/db-30064500 --before ${NOW}`, 64, 'use plan/NAME'],
  ['plan/db --parameter into= -y', 64, 'the parameter into is empty'],
  ['plan/db --parameter database=order -y', 1, 'it has no Backup with the database order'],
  ['plan/db --before 2028-01-01T00:00:00Z', 1, 'warning: --before is in the future'],
  ['plan/db --at noon', 64, 'restore takes a time as --before'],
  ['plan/db plan/wiky --yes', 1, 'did you mean wiki?'],
  ['plan/db -n library --yes', 1, 'no Plan named db was found'],
  ['plan/db --writer 0123abcd --yes', 1, 'it has no Backup of the writer 0123abcd'],
])('restore %s exits with %i and says: %s', async (line, code, message) => {
  const { restore, restored } = await site(plan('db').nights(1), plan('wiki').nights(1));
  expect(await restore(line)).toMatchObject({ code, stderr: expect.stringContaining(message) });
  expect(restored()).toEqual([]);
});

test("the library's restoreMany creates the RestoreJob without asking", async () => {
  const { cwd, restored } = await site(plan('db').nights(2));
  const store = directoryStore(files('all.json'), 'state');
  const options = { namespace: 'shop', now: new Date(NOW), before: new Date('2027-03-02') };
  const { data } = await createMinutehand({ cwd }).restoreMany(store, { all: true }, options);
  expect(data.restores).toMatchObject([{ state: 'created', plan: 'db', target: { name: 'db' } }]);
  expect(restored()).toEqual(['db-30064500']);
});

test('naming the Backup of an emptied database gives a warning, and naming the one before it gives none', async () => {
  const { restore } = await site(plan('db').nights(1).nights(1, EMPTY));
  expect((await restore('backup/db-30065940')).stderr).toContain('db-30065940 is less than a tenth as large');
  expect((await restore('backup/db-30064500')).stderr).not.toContain('as large');
});

const lost = (name = 'db') => plan(name).nights(2).rebuild();

test.each([
  ['is healthy', plan('db').nights(2), 'was imported.*run minutehand restore plan/db -n shop'],
  ['has shrunk', plan('db').nights(1).nights(1, EMPTY), 'none of its Backups was imported'],
  ['is new', plan('db'), 'it has no Backup'],
  ['was restored', lost().restore(1), 'already restored'],
  ['was restored from its own Backup', lost().nights(1).restore(2), 'a Backup of this cluster'],
  ['has accepted its loss', lost().accept(), 'accepted'],
  ['is being restored', lost().restore(1, 'Running'), 'is already restoring it'],
])('restore --lost lists a Plan that %s as skipped, and restores a lost one', async (_title, db, reason) => {
  const { restore, restored } = await site(db, lost('wiki'));
  const { code, stdout, stderr } = await restore('--lost -A --yes');
  expect(stdout).toMatch(new RegExp(`Plan shop/db is skipped: .*${reason}`));
  expect(stderr).toContain('restores unchecked');
  expect([code, restored()]).toEqual([0, ['wiki-30065940']]);
});

test.each([
  ['--lost -A', lost(), 'db-30065940'],
  ['--lost -n shop --despite-running', lost().own().nights(1, EMPTY), 'db-30065940'],
  ['--lost -n shop', lost().restore(1, 'Failed'), 'db-30065940'],
  ['--lost -A backup/db-30064500', lost(), 'db-30064500'],
])('restore %s restores once, and has nothing to do when it is repeated', async (line, db, backup) => {
  const { restore, restored } = await site(db);
  await restore(`${line} --yes`);
  expect(await restore(line)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('nothing to restore'),
  });
  expect(restored()).toEqual([backup]);
});

test.each([
  ['hosted-database', { invoices: 'skipped' }, /invoices\n +Warning: .*has probably survived/],
  ['healthy-applications', { tills: 'planned', visits: 'skipped' }, /visits.*\n +Warning: +it shows no loss/],
])(
  'in the cluster %s, --lost gives %j, and --all warns about the skipped Plan',
  async (name, states, warning) => {
    const flags = `-A -f test/fixtures/restore/${name}.yaml --now 2027-03-10T16:00:00Z --dry-run=client`;
    const state = await temporaryFolder();
    const restore = (line) => runMinutehand([...`restore ${line} ${flags}`.split(' '), '--state', state]);
    const { restores } = JSON.parse((await restore('--lost --backup-first -o json')).stdout);
    expect(Object.fromEntries(restores.map((one) => [one.plan, one.state]))).toEqual(states);
    const { code, stdout } = await restore('--all');
    expect([code, stdout, stdout.match(/Warning/g).length]).toEqual([0, expect.stringMatching(warning), 1]);
  },
);

const rehearsed = () => lost().restore(1);
const tallied = (tally) => ({ contents: { databases: ['orders'], tallies: [`orders=${tally}`] } });
const FINAL = 'db-final';
const identified = (identity) => ({ contents: { databases: ['orders'], identity } });

test.each([
  ['a final Backup after a rehearsal', rehearsed().manual({}, FINAL).importNewest(), FINAL],
  [
    'a final Backup after a rehearsal and two own nights',
    rehearsed().nights(2).manual({}, FINAL).importNewest(),
    FINAL,
  ],
  [
    'a Backup that was taken before the restore, but imported after it',
    lost().manual({}, FINAL).restore(1).importNewest(),
    FINAL,
  ],
  [
    'a failed restore of the final Backup',
    rehearsed().manual({}, FINAL).importNewest().restore(2, 'Failed'),
    FINAL,
  ],
  [
    'a final Backup and a size that may vary for good',
    rehearsed().manual({}, FINAL).importNewest().accept('2099-01-01T00:00:00Z'),
    FINAL,
  ],
  [
    'an undo Backup of the same size and data directory',
    plan('db').nights(2, identified('71')).rebuild().undo(identified('71')),
    'db-30065940',
  ],
  ['a larger undo Backup of an earlier command', lost().undo({ size: 400_001 }), 'db-30065940'],
  [
    'an undo Backup of the same size from another data directory',
    plan('db').nights(2, identified('71')).rebuild().undo(identified('72')),
    'db-30065940',
  ],
  ['a larger Backup of this cluster', lost().nights(1, { size: 400_001 }), 'db-30065940'],
])(
  'with %s, restore --lost stops for that Plan alone, until the Backup is named or the data accepted',
  async (_title, db, backup) => {
    const { restore, restored } = await site(db, lost('wiki'));
    const { code, stdout, stderr } = await restore('--lost -A --yes');
    expect([code, restored()]).toEqual([3, ['wiki-30065940']]);
    expect(stdout).toContain(`To overwrite the current data: minutehand restore backup/${backup} `);
    expect((await restore(`--lost -A backup/${backup} --yes`)).code).toBe(0);
    expect(restored()).toEqual([backup, 'wiki-30065940']);

    const accepted = await site(db.accept(/accept-size: "(.*)"/.exec(stderr)[1]));
    expect([(await accepted.restore('--lost -A --yes')).code, accepted.restored()]).toEqual([0, []]);
  },
);

test.each([
  ['a restore of the final Backup', rehearsed().manual({}, FINAL).importNewest().restore(2), ''],
  ['a restore that chose an older Backup', lost().restore(0), ''],
  ['a week of own Backups after the restore', rehearsed().nights(7), ''],
  ["the old cluster's later undo Backup", rehearsed().undo().importNewest(), ''],
  [
    "another writer's later Backup",
    rehearsed().manual({ writer: '0123abcd' }).importNewest(),
    ' --writer none',
  ],
])('after %s, restore --lost has nothing to do', async (_title, db, flags) => {
  const { restore, restored } = await site(db);
  expect([(await restore(`--lost -A --yes${flags}`)).code, restored()]).toEqual([0, []]);
});

test("a rehearsal's command that names its Backup stops after the import of a final one", async () => {
  const { restore, restored } = await site(rehearsed().manual({}, FINAL).importNewest());
  const { code, stdout } = await restore('--lost -A backup/db-30065940 --yes -o json');
  expect(JSON.parse(stdout).restores).toMatchObject([{ state: 'refused', unconfirmed: { name: FINAL } }]);
  expect([code, restored()]).toEqual([1, []]);
});

test.each([
  ['a collapsed undo Backup', lost().undo(EMPTY)],
  [
    'a collapsed undo Backup of another data directory',
    plan('db')
      .nights(2, identified('71'))
      .rebuild()
      .undo({ ...identified('72'), ...EMPTY }),
  ],
  [
    'a larger Backup of this cluster that has no rows',
    plan('db')
      .nights(2, tallied('300x5'))
      .rebuild()
      .nights(1, { ...tallied(''), size: 500_000 }),
  ],
  ['a larger undo Backup of the old cluster', plan('db').nights(2).undo({ size: 500_000 }).rebuild()],
])('with %s, restore --lost restores the application', async (_title, db) => {
  const { restore, restored } = await site(db);
  expect([(await restore('--lost -A --yes')).code, restored()]).toEqual([0, ['db-30065940']]);
});

test('if no Plan has a Backup, restore --lost fails and advises the import', async () => {
  const { restore } = await site(plan('db'), plan('wiki'));
  const stderr = expect.stringContaining('minutehand import backups -n shop');
  expect(await restore('--lost -A --yes')).toEqual({ code: 1, stdout: '', stderr });
});

test("the library's restoreMany takes { lost: true } and backupFirst", async () => {
  const { cwd } = await site(lost(), plan('wiki').nights(1));
  const store = directoryStore(files('all.json'), 'state');
  const options = { namespace: 'shop', now: new Date(NOW), backupFirst: true, dryRun: 'client' };
  const { data } = await createMinutehand({ cwd }).restoreMany(store, { lost: true }, options);
  expect(data.restores).toMatchObject([
    { showsLoss: true, undo: { state: 'planned', plan: 'db' } },
    { state: 'skipped' },
  ]);
});

test('restore names the only database once, and does not name the only writer', async () => {
  const notes =
    'The Backup has the databases orders. To restore one alone, pass --parameter database=NAME. orders: A restore needs 31 MB.';
  const { restore } = await site(plan('db').nights(1, { notes, writer: '0123abcd' }));
  const { stdout, stderr } = await restore('plan/db --dry-run=client');
  expect((stdout + stderr).match(/orders|0123abcd|needs 31 MB/g)).toEqual(['orders', 'needs 31 MB']);
});

test('a Plan without a Backup gets one error, and no other output', async () => {
  const { restore } = await site(plan('db'));
  const stderr = expect.stringMatching(/^error: Plan shop.db: it has no Backup.*\n/);
  expect(await restore('plan/db --yes')).toEqual({ code: 1, stdout: '', stderr });
});
