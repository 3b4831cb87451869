import { globSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Series } from '#test/backups/support/series.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const DRIVER = 'jobdriver.backups.cozystack.io';
const CLUSTER = { apiGroup: 'postgresql.cnpg.io', kind: 'Cluster' };
const NEW_NAME = { apiGroup: 'apps', kind: 'StatefulSet', name: 'db-pg' };
const INTO_NEW = { targetApplicationRef: NEW_NAME };
const template = {
  spec: { containers: [{ name: 'main', image: 'dump:1', args: ['{{ .Parameters.secret }}'] }] },
};
const entry = (application, name = 'postgres-s3') => ({
  application,
  strategyRef: { apiGroup: DRIVER, kind: 'JobBackupStrategy', name },
});
const backupClass = (name, ...strategies) => ({
  apiVersion: 'backups.cozystack.io/v1alpha1',
  kind: 'BackupClass',
  metadata: { name },
  spec: { strategies },
});
const INSTALLED = [
  {
    apiVersion: `${DRIVER}/v1alpha1`,
    kind: 'JobBackupStrategy',
    metadata: { name: 'postgres-s3' },
    spec: { template, planParameters: ['secret', 'databases'], overridableParameters: ['restoreMode'] },
  },
  backupClass(
    'postgres',
    entry({ apiGroup: 'apps', kind: 'StatefulSet' }),
    entry(CLUSTER),
    entry({ kind: 'Service' }),
    entry({ apiGroup: 'apps', kind: 'Deployment' }, 'files'),
    entry({ apiGroup: 'one.example.org', kind: 'Database' }),
    entry({ apiGroup: 'two.example.org', kind: 'Database' }),
  ),
  backupClass('other', entry({ apiGroup: 'apps', kind: 'DaemonSet' })),
];

const lost = (name = 'db') => new Series({}, { name }).nights(2).rebuild();
const renamed = () => lost().retarget(NEW_NAME);

async function site(...plans) {
  const cwd = await temporaryFolder();
  const items = [...INSTALLED, ...plans.flatMap(({ objects }) => objects)];
  await writeFile(join(cwd, 'all.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const run = (line) =>
    runMinutehand(`${line} -f all.json --state state --now 2027-03-10T12:00:00Z`.split(' '), { cwd });
  const rows = async (line) => JSON.parse((await run(`restore ${line} -o json`)).stdout).restores;
  return { cwd, run, rows };
}

test.each([
  ['another name', renamed(), 'StatefulSet.apps/db-pg'],
  ['a Backup of the empty database', renamed().nights(1), 'StatefulSet.apps/db-pg'],
  ['a failed restore', renamed().restore(1, 'Failed', INTO_NEW), 'StatefulSet.apps/db-pg'],
  ['a restore into the old name', renamed().restore(1), 'StatefulSet.apps/db-pg'],
  [
    'a restore of a copy',
    renamed().restore(1, 'Succeeded', { ...INTO_NEW, options: { parameters: { into: 'copy' } } }),
    'StatefulSet.apps/db-pg',
  ],
  ['a later import', renamed().restore(0, 'Succeeded', INTO_NEW).importNewest(), 'StatefulSet.apps/db-pg'],
  ['an accepted time in the future', renamed().accept('2099-01-01T00:00:00Z'), 'StatefulSet.apps/db-pg'],
])(
  'with %s, restore --lost stops for that Plan alone, and its command restores it',
  async (_, db, target) => {
    const { run, rows } = await site(db, lost('wiki'));
    const { code, stdout } = await run('restore --lost -A --yes');
    expect([code, stdout]).toEqual([3, expect.stringContaining('RestoreJob shop/wiki-')]);
    const [, command] = /current data: minutehand (.*?) -f /.exec(stdout);
    expect(command).toBe(`restore backup/db-30065940 --target ${target}`);
    expect((await run(`${command} --yes`)).code).toBe(0);
    expect((await rows('--lost -A'))[0].message).toContain('is already restoring it');
  },
);

test.each([
  [CLUSTER, '', '--parameter restoreMode=merge --target Cluster.postgresql.cnpg.io/db'],
  [{ apiGroup: '', kind: 'Service' }, '', '--parameter restoreMode=merge --target Service/db'],
  [
    CLUSTER,
    ' --parameter restoreMode=exact',
    '--parameter restoreMode=exact --target Cluster.postgresql.cnpg.io/db',
  ],
])('after a move to %j, restore --lost%s prints a restore with %s', async (kind, flags, expected) => {
  const { run, rows } = await site(lost().retarget(kind));
  const { stdout } = await run(`restore --lost -A --yes${flags}`);
  const [, command] = /current data: minutehand (.*?) -f /.exec(stdout);
  expect(command).toBe(`restore backup/db-30065940 ${expected}`);
  expect((await run(`${command} --yes`)).code).toBe(0);
  expect((await rows('--lost -A'))[0].message).toContain('is already restoring it');
});

test('after a rename to an empty volume, status prints a restore into the new application, and plan/NAME restores nothing', async () => {
  const common = `-f test/fixtures/restore/renamed-and-empty.yaml --state ${await temporaryFolder()} --now 2027-03-10T04:00:00Z -o json`;
  const run = (line) => runMinutehand(`${line} ${common}`.split(' '));
  const [, command] = /run minutehand (restore [^;"]*)/.exec((await run('status -A')).stdout);
  const rowsOf = async (line) => JSON.parse((await run(`${line} --dry-run=client`)).stdout).restores;
  expect(await rowsOf(command)).toMatchObject([
    { state: 'planned', backup: { name: 'cargo-30076020' }, target: { name: 'cargo-pg' } },
  ]);
  expect(await rowsOf('restore plan/cargo -n port')).toMatchObject([{ state: 'refused' }]);
});

test.each([
  ['a restore into the new name', renamed().restore(1, 'Succeeded', INTO_NEW)],
  ['a restore of an older Backup into it', renamed().restore(0, 'Succeeded', INTO_NEW).nights(7)],
  ['an accepted loss', renamed().accept()],
  ['a rename without a rebuild', new Series().nights(2).retarget(NEW_NAME).nights(1)],
])('after %s, restore --lost skips the Plan', async (_, db) => {
  const { run } = await site(db);
  const stdout = expect.stringContaining('nothing to restore');
  expect(await run('restore --lost -A --yes')).toMatchObject({ code: 0, stdout });
});

test('a rename before the last Backup does not stop restore --lost', async () => {
  const { rows } = await site(new Series().nights(1).retarget(NEW_NAME).nights(1).rebuild());
  expect(await rows('--lost -A --dry-run=client')).toMatchObject([{ state: 'planned', target: NEW_NAME }]);
});

test('a filter that matches no imported Backup does not hide a rename', async () => {
  const { rows } = await site(renamed());
  expect(await rows('--lost -A --writer 0123abcd')).toMatchObject([{ state: 'refused', needsTarget: true }]);
});

test.each([
  ['StatefulSet/db-pg', { parameters: { secret: 'login' } }],
  ['StatefulSet/db-pg --parameter secret=admin', { parameters: { secret: 'admin' } }],
  ['StatefulSet/staging', undefined],
])("--target %s gives the RestoreJob these of a renamed Plan's options: %j", async (flags, options) => {
  const db = renamed().annotate({ 'parameter.secret': 'login', 'parameter.databases': 'orders' });
  const { run, cwd } = await site(db);
  await run(`restore backup/db-30065940 --yes --target ${flags}`);
  const [file] = globSync(`${cwd}/state/**/*-restore-*`);
  expect(JSON.parse(readFileSync(file, 'utf8')).spec.options).toEqual(options);
});

test.each([
  ['cluster/pg', { state: 'planned', target: { ...CLUSTER, name: 'pg' } }],
  ['Service/pg', { state: 'planned', target: { apiGroup: '', kind: 'Service', name: 'pg' } }],
  ['Database.two.example.org/pg', { state: 'planned', target: { apiGroup: 'two.example.org' } }],
  ['Database/pg', { state: 'refused', message: expect.stringContaining('KIND.GROUP/NAME') }],
  ['Deployment/pg', { state: 'refused', message: expect.stringContaining('the same strategy') }],
  ['DaemonSet/pg', { state: 'refused', message: expect.stringContaining('the same strategy') }],
])("for a StatefulSet's Backup, --target %s gives %j", async (target, row) => {
  const { rows } = await site(new Series().nights(1));
  expect(await rows(`plan/db --target ${target} --dry-run=client`)).toMatchObject([row]);
});

test("after the restore of one Plan, restore --lost skips its twin, and takes another database's Plan", async () => {
  const planOf = (name, database) =>
    new Series({ 'parameter.databases': database }, { name, application: 'db' })
      .nights(2, { contents: { databases: [database] } })
      .rebuild();
  const local = planOf('local', 'orders');
  local.backups[1].metadata.annotations['minutehand.dev/restored-at'] = local.wait(1).time;
  const others = [planOf('offsite', 'orders'), planOf('wiki', 'wiki')];
  const states = async () =>
    (await (await site(local, ...others)).rows('--lost -A --dry-run=client')).map(({ state }) => state);
  expect(await states(), 'without the RestoreJob').toEqual(['skipped', 'skipped', 'planned']);
  local.restore(1);
  expect(await states(), 'with it').toEqual(['skipped', 'skipped', 'planned']);
});
