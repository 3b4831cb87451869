import { copyFile, readdir, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { BACKUP, RESTORE_JOB } from '#backups/api/resources.ts';
import { compareRestorePoints } from '#backups/restore/restore-point.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { startApiServer } from '#test/cluster/support/api-server.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { findPostgres, PASSWORD, startPostgres } from '#test/system/strategies/postgres-server.ts';
import { stateOf } from '#test/system/strategies/postgres-state.ts';
import { MISSING, PATH, startServices } from './services.ts';
import { FURTHER_SCHEMAS, installSite, SERVER_OPTIONS, type Site } from './site.ts';

const VERSION = 15;
const SHOP = `SET ROLE app;
  CREATE TABLE item (id serial PRIMARY KEY, name text) PARTITION BY RANGE (id);
  CREATE TABLE item_all PARTITION OF item DEFAULT;
  INSERT INTO item (name) SELECT md5(n::text) FROM generate_series(1, 500) n;`;
const SCHEMAS = [...FURTHER_SCHEMAS, ['a partitioned table', SHOP]];

let services: Awaited<ReturnType<typeof startServices>>;
let postgres: Awaited<ReturnType<typeof startPostgres>>;
let site: Site;

const state = () => stateOf(postgres, 'shop', 'app');
const newest = async () => (await site.points()).sort(compareRestorePoints)[0];
const fileOf = ({ uri }) => uri.replace('s3://backups', services.bucket);
const health = () => site.health();
const annotate = (setting: string) => site.annotate(setting);

/** Replaces the database server with one that has only the application's login. */
async function newServer() {
  await postgres?.stop();
  postgres = await startPostgres(VERSION);
  await postgres.sql(`CREATE ROLE app LOGIN PASSWORD '${PASSWORD}'; CREATE DATABASE shop OWNER app`);
  Object.assign(services.secrets['orders-backup'], { PGPORT: postgres.env.PGPORT, PGDATABASE: 'shop' });
}

async function install(server, now?: number) {
  site = await installSite(server, services, now);
  await site.kubectl('delete plan sessions');
  await annotate('retention=keep-all');
  // The schemas differ in size.
  await annotate('accept-size=2100-01-01T00:00:00Z');
}

/** The pods get no Secret of a database. */
const runTests = () => site.work({ 'backup-s3': services.secrets['backup-s3'] });

async function restore(name: string) {
  await site.minutehand(`restore backup/${name} --yes --without-undo`);
  expect(await site.work()).toEqual([]);
}

function defineRestoreTests() {
  test.each(SCHEMAS)(
    'the schema "%s" is verified, and restored exactly in place and on a new server',
    async (_name, sql) => {
      await newServer();
      await postgres.sql(sql, 'shop');
      await postgres.sql('GRANT SELECT ON ALL TABLES IN SCHEMA public TO app', 'shop');
      const before = await state();
      expect([...(await site.nextSlot()), ...(await runTests())]).toEqual([]);
      const { name } = (await newest()).key;
      expect(await health()).toMatchObject({
        health: 'healthy',
        verification: { backup: name, result: 'Passed', restoreSeconds: expect.any(Number) },
      });
      const damage = `SELECT format('TRUNCATE %s CASCADE', oid::regclass) FROM pg_class WHERE relkind = 'r' AND oid >= 16384 \\gexec
      CREATE TABLE public.added (id int); CREATE VIEW public.added_view AS TABLE public.added;`;
      for (const lose of [() => postgres.sql(damage, 'shop'), newServer]) {
        await lose();
        expect(await state()).not.toEqual(before);
        await restore(name);
        expect(await state()).toEqual(before);
      }
    },
  );

  test('get, status and explain show the test result, and no test Job uses a database Secret', async () => {
    for (const line of [
      'get backups',
      'status',
      'explain plan/orders',
      `explain backup/${(await newest()).key.name}`,
    ])
      expect(await site.minutehand(line), line).toMatch(/passed .* ago, restored in \d+ s/);
    const jobs = (await site.list(JOB)).filter(({ metadata }) => metadata.name.endsWith('-verify'));
    expect(jobs).toHaveLength(SCHEMAS.length);
    expect(JSON.stringify(jobs)).not.toMatch(/orders-(backup|restore)/);
  });

  const breakDump = `CREATE FUNCTION ok(int) RETURNS bool AS 'SELECT true' LANGUAGE sql;
    CREATE TABLE odd (n int CHECK (ok(n))); INSERT INTO odd VALUES (1);
    CREATE OR REPLACE FUNCTION ok(int) RETURNS bool AS 'SELECT false' LANGUAGE sql`;
  test.each([
    {
      name: 'a truncated artifact',
      after: (file) => truncate(file, 100),
      cause: /download.*truncated/,
      reason: 'BackupLost',
    },
    {
      name: 'a missing artifact',
      after: (file) => rm(file),
      cause: /download.*does not exist/,
      reason: 'BackupLost',
    },
    {
      name: 'a dump that cannot be loaded',
      sql: breakDump,
      cause: /violates check constraint/,
      reason: 'VerificationFailed',
    },
  ])(
    '$name fails the restore test, and status reports the cause',
    async ({ sql = '', after, cause, reason }) => {
      await postgres.sql(sql, 'shop');
      expect(await site.nextSlot()).toEqual([]);
      await postgres.sql('DROP TABLE IF EXISTS odd', 'shop');
      await after?.(fileOf(await newest()));
      await runTests();
      expect(await health()).toMatchObject({
        reason,
        message: expect.stringMatching(cause),
      });
      expect((await site.run('status --fail-on unhealthy')).code).toBe(3);
    },
  );

  test("verify --wait exits with the result of the Plan's check", async () => {
    expect([...(await site.nextSlot()), ...(await runTests())]).toEqual([]);
    for (const [rows, code] of [
      [501, 3],
      [500, 0],
    ]) {
      await annotate(`verify-check=SELECT count(*) = ${rows} FROM item WHERE name <> $$x$$`);
      const waiting = site.run(`verify backup/${(await newest()).key.name} --wait 4m`);
      await until('the test is requested', async () => (await newest()).verifyingSince);
      await runTests();
      expect(await waiting).toMatchObject({
        code,
        stdout: expect.stringMatching(code ? /failed: .*check/ : /passed/),
      });
    }
  });
}

function defineMistakes() {
  test('the backup of an emptied small database gets a warning and expires no older Backup', async () => {
    const { name } = (await newest()).key;
    await postgres.sql('TRUNCATE item', 'shop');
    await annotate('accept-size-');
    expect([...(await site.nextSlot()), ...(await site.sweep()), ...(await site.sweep())]).toEqual([]);
    expect(await health()).toMatchObject({
      reason: 'BackupWarning',
      warnings: [expect.stringContaining(name)],
    });
    await annotate('accept-size=2100-01-01T00:00:00Z');
    await site.kubectl('delete backups --all');
    expect((await site.run('import backups')).stdout).toContain('#  minutehand restore plan/orders');
    await site.kubectl('delete jobs --all');
  });

  test('a misspelled check annotation or class parameter is reported', async () => {
    await annotate('verify_check=SELECT false');
    expect(await site.run(`verify ${(await newest()).key.name}`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('verify_check'),
    });
    await annotate('verify_check-');
    const path = '/spec/strategies/0/parameters/';
    const rename = (from, to) =>
      site.kubectl(
        `patch backupclass postgres-s3 --type=json -p ${JSON.stringify([{ op: 'move', from: path + from, path: path + to }])}`,
      );
    await rename('restoreMode', 'restoremode');
    expect(await health()).toMatchObject({
      reason: 'Misconfigured',
      message: expect.stringContaining('did you mean restoreMode?'),
    });
    await rename('restoremode', 'restoreMode');
  });

  test('a backup warns if the role in the restore Secret cannot restore', async () => {
    await postgres.sql('CREATE ROLE reader LOGIN');
    await annotate('verify-');
    expect(await site.nextSlot({ ...services.secrets, 'orders-restore': { PGUSER: 'reader' } })).toEqual([]);
    expect(await health()).toMatchObject({
      health: 'unknown',
      warnings: [expect.stringContaining('Role reader cannot restore')],
    });
  });
}

function defineRecovery() {
  let lost: Awaited<ReturnType<typeof newest>>;
  let before: unknown;
  const importStates = async (flags: string) => {
    const { stdout, stderr } = await site.run(`import backups -o json ${flags}`);
    expect(stderr).toBe('');
    return JSON.parse(stdout)
      .artifacts.map((one) => one.state)
      .sort()
      .join(' ');
  };

  test('the import reports Backups whose artifact is damaged or missing', async () => {
    expect(await importStates(`--source ${services.bucket}`)).toMatch(/^damaged (exists )+no-artifact$/);
  });

  test('in a new cluster, the import names a missing or wrong Secret', async () => {
    [lost, before] = [await newest(), await state()];
    await newServer();
    await install(await startApiServer(SERVER_OPTIONS), site.now);
    await site.kubectl('delete secret backup-s3');
    const secret = (more = {}) =>
      site.kubectl('apply -f -', {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'backup-s3' },
        stringData: { ...services.secrets['backup-s3'], ...more },
      });
    expect(await site.run('import backups')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('Secret shop/backup-s3 does not exist'),
    });
    await secret({ RCLONE_S3_SECRET_ACCESS_KEY: 'wrong' });
    expect(await site.run('import backups')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('SignatureDoesNotMatch'),
    });
    // If this setting reached rclone, it would hide every file.
    await secret({ RCLONE_EXCLUDE: '*' });
  });

  test('an import dry run reports every file and stores nothing', async () => {
    const withoutRecord = join(services.bucket, 'shop/orders-29000000.pgdump');
    await copyFile(fileOf(lost), withoutRecord);
    await copyFile(`${fileOf(lost)}.sha256`, `${withoutRecord}.sha256`);
    await writeFile(join(services.bucket, 'shop/orders-29000240.pgdump'), 'half');
    for (const mode of ['client', 'server'])
      expect(await importStates(`--dry-run=${mode}`)).toBe(
        `damaged ${'imported '.repeat(SCHEMAS.length + 3)}no-artifact no-record`,
      );
    expect(await site.list(BACKUP)).toEqual([]);
  });

  test('import and restore recover the data, while a RestoreJob from Git stays Pending', async () => {
    await annotate('suspend=true');
    await site.kubectl('apply -f -', {
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'RestoreJob',
      metadata: { name: 'from-git' },
      spec: { backupRef: { name: 'orders-29000000' } },
    });
    expect((await site.run('import backups')).stdout).toContain('restore --lost -n shop');
    await restore(lost.key.name);
    expect(await state()).toEqual(before);
    expect(await site.phases(RESTORE_JOB)).toEqual(['Pending', 'Succeeded']);
    await site.kubectl('delete restorejob from-git');
    const [{ metadata }] = await site.list(RESTORE_JOB);
    expect(await site.minutehand(`explain restorejob/${metadata.name}`)).toContain('undo_shop');
  });

  test('an imported artifact without a record file can be restored', async () => {
    await postgres.sql('DROP TABLE item', 'shop');
    await restore('orders-29000000');
    expect(await state()).toEqual(before);
  });

  test('retention deletes imported Backups only after --own', async () => {
    const stored = () => readdir(join(services.bucket, 'shop'));
    const files = await stored();
    for (const setting of ['suspend-', 'retention=latest=1']) await annotate(setting);
    expect([...(await site.nextSlot()), ...(await site.sweep()), ...(await site.sweep())]).toEqual([]);
    expect(await stored()).toEqual(expect.arrayContaining(files));
    await site.forgetRestores();
    await annotate(`accept-size=${formatInstant(instant(site.now))}`);
    expect(await importStates('--own')).toContain('owned');
    expect(await site.sweep()).toEqual([]);
    expect(await importStates('--dry-run=client')).toBe('damaged exists no-artifact no-record');
  });
}

const missing = [...MISSING, ...(findPostgres(VERSION) ? [] : [`PostgreSQL ${VERSION}`])];
if (missing.length > 0) test.skip(`restore tests and recovery from the bucket: needs ${missing.join(', ')}`);
else
  describeOnServer(
    'restore tests and recovery from the bucket',
    () => {
      beforeAll(async () => {
        vi.stubEnv('PATH', PATH);
        const server = await sharedServer();
        services = await startServices(server.start);
        await install(server);
      });
      afterAll(async () => {
        vi.unstubAllEnvs();
        await Promise.all([services?.stop(), postgres?.stop()]);
        if (site.server !== (await sharedServer())) await site.server.stop();
      });
      defineRestoreTests();
      defineRecovery();
      defineMistakes();
    },
    SERVER_OPTIONS,
  );
