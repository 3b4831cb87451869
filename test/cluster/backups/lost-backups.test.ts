import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { compareRestorePoints } from '#backups/restore/restore-point.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { findPostgres, startPostgres } from '#test/system/strategies/postgres-server.ts';
import type { Images, Secrets } from './kubelet.ts';
import { MISSING, startServices } from './services.ts';
import { installSite, SERVER_OPTIONS, type Site } from './site.ts';

const VERSION = 15;
const HOUR = 3600;
const WEEK = 7 * 24 * HOUR;

const images: Images = {};
const secrets: Secrets = { 'orders-backup': {} };
let services: Awaited<ReturnType<typeof startServices>>;
let postgres: Awaited<ReturnType<typeof startPostgres>>;
let site: Site;

const oldestFirst = async () => (await site.points()).sort(compareRestorePoints).reverse();
const states = async () =>
  (await oldestFirst()).map(({ phase, observation }) => `${phase} ${observation?.state ?? ''}`.trim());
const fileOf = ({ uri }) => uri.replace('s3://backups', services.bucket);
const jobsOf = async (mode: string) =>
  (await site.list(JOB)).filter(({ metadata }) => metadata.name.endsWith(`-${mode}`));
const STATUS = 'status --fail-on unhealthy,unknown';
const connection = ({ env: { PATH: _, ...env } }: typeof postgres) => ({ ...env, PGDATABASE: 'shop' });

/** Takes and tests the next weekly Backup. */
async function backUp() {
  site.now = (Math.floor(site.now / WEEK) + 1) * WEEK - 1;
  expect([...(await site.nextSlot()), ...(await site.sweep())]).toEqual([]);
  // A backup that finds a loss starts a further check.
  while ((await site.list(JOB)).some(({ status }) => Object.keys(status ?? {}).length === 0))
    expect(await site.work()).toEqual([]);
  return (await oldestFirst()).at(-1);
}

async function nextCheck() {
  const known = await site.list(JOB);
  site.now += 21 * HOUR;
  expect(await site.sweep()).toEqual([]);
  const uids = known.map(({ metadata }) => metadata.uid);
  expect((await jobsOf('check')).filter(({ metadata }) => !uids.includes(metadata.uid))).toHaveLength(1);
}

async function restore(name: string) {
  await postgres.sql('TRUNCATE item', 'shop');
  await site.minutehand(`restore backup/${name} --yes --without-undo`);
  expect(await site.work()).toEqual([]);
  expect(await postgres.sql('SELECT count(*) FROM item', 'shop')).toBe('1');
}

function defineLosses() {
  test('the daily check finds that the newest artifact is gone, and the Plan is failing', async () => {
    const backup = await backUp();
    await nextCheck();
    await site.minutehand(STATUS);
    await rm(fileOf(backup));
    await nextCheck();
    expect(await site.minutehand('get backups')).toContain('Ready,Missing');
    expect(await site.health()).toMatchObject({ health: 'failing', reason: 'BackupLost' });
    expect((await site.run(STATUS)).code).toBe(3);
  });

  test('with latest=1 and the newest artifact gone, the older Backup stays until the next backup', async () => {
    const [older, newer] = [await backUp(), await backUp()];
    await rm(fileOf(newer));
    await site.annotate('retention=latest=1');
    expect(await site.sweep()).toEqual([expect.stringContaining('Nothing was deleted.')]);
    expect(await site.sweep()).toEqual([]);
    expect(await jobsOf('delete')).toEqual([]);
    expect(await states()).toEqual(['Ready', 'Ready Missing']);
    expect(await site.minutehand('get backups')).not.toContain('Deleting');
    expect(await site.health()).toMatchObject({ health: 'failing', reason: 'BackupLost' });
    await restore(older.key.name);
    await site.forgetRestores();

    await backUp();
    expect(await site.sweep()).toEqual([]);
    expect([await states(), existsSync(fileOf(older))]).toEqual([['Ready'], false]);
    await site.minutehand(STATUS);
  });

  test('after a passphrase change, older Backups are Undecryptable until PASSPHRASE_OLD is set', async () => {
    secrets['backup-encryption'] = { PASSPHRASE: 'first' };
    onTestFinished(() => void delete secrets['backup-encryption']);
    const [oldest] = [await backUp(), await backUp()];
    secrets['backup-encryption'] = { PASSPHRASE: 'second' };
    expect((await backUp()).warnings).toContain('PASSPHRASE_OLD');
    expect(await states()).toEqual(['Ready Undecryptable', 'Ready Undecryptable', 'Ready']);
    expect(await site.health()).toMatchObject({ health: 'unknown', reason: 'BackupWarning' });

    secrets['backup-encryption'] = { PASSPHRASE: 'second', PASSPHRASE_OLD: 'first' };
    await nextCheck();
    expect(await states()).toEqual(['Ready Present', 'Ready Present', 'Ready']);
    await restore(oldest.key.name);
    expect((await backUp()).warnings).toBeUndefined();
    await site.minutehand(STATUS);
  });
}

function defineSources() {
  test('after a standby has lost its primary, its backup warns and the Plan is not healthy', async () => {
    const standby = await startPostgres(VERSION, { primary: postgres.env.PGPORT });
    onTestFinished(() => standby.stop());
    const receivers = (count: string) =>
      until(
        `${count} receivers stream`,
        async () =>
          (await standby.sql("SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'")) ===
            count || undefined,
      );
    secrets['orders-backup'] = { ...connection(standby), STANDBY_WAIT_SECONDS: '2' };
    await receivers('1');
    await backUp();
    await site.minutehand(STATUS);

    await standby.sql("ALTER SYSTEM SET primary_conninfo = ''; SELECT pg_reload_conf()");
    await receivers('0');
    await postgres.sql('INSERT INTO item SELECT generate_series(2, 1000)', 'shop');
    await backUp();
    expect(await site.health()).toMatchObject({
      health: 'failing',
      reason: 'BackupStale',
      warnings: [expect.stringMatching(/is not receiving.* after \d{4}-/)],
    });
    expect((await site.run(STATUS)).code).toBe(3);
  });

  test("a Backup that records no image is tested and restored with the class's image", async () => {
    const image = `postgres:${VERSION}`;
    await site.kubectl(`set image statefulset/orders *=${image}`);
    const { key, object } = await backUp();
    expect(JSON.stringify(object.spec)).not.toContain('parameter/image"');
    await site.setParameter('image', image);
    const known = await site.list(JOB);
    await site.minutehand(`verify backup/${key.name}`);
    expect(await site.work()).toEqual([]);
    await restore(key.name);
    expect(await site.imagesSince(known)).toEqual([image, image]);
    await site.minutehand(STATUS);
  });
}

const missing = [...MISSING, ...(findPostgres(VERSION) ? [] : [`PostgreSQL ${VERSION}`])];
if (missing.length > 0) test.skip(`Backups that may not restore: needs ${missing.join(', ')}`);
else
  describeOnServer(
    'Backups that may not restore',
    () => {
      beforeAll(async () => {
        const server = await sharedServer();
        [services, postgres] = await Promise.all([startServices(server.start), startPostgres(VERSION)]);
        await postgres.sql('CREATE DATABASE shop');
        secrets['backup-s3'] = services.secrets['backup-s3'];
        for (const image of ['docker.io/library/postgres:17', `postgres:${VERSION}`])
          images[image] = postgres.env.PATH;
        site = await installSite(server, { secrets, images });
        await site.kubectl('delete plan sessions');
        // A week since the epoch starts on Thursday.
        const weekly = JSON.stringify({ spec: { schedule: { cron: '0 0 * * 4' } } });
        await mustKubectl(server, ['-n', 'shop', 'patch', 'plan', 'orders', '--type=merge', '-p', weekly]);
      });
      beforeEach(async () => {
        await site.kubectl('delete backups,jobs --all');
        await rm(`${services.bucket}/shop`, { recursive: true, force: true });
        await site.annotate('retention=keep-all');
        await postgres.sql('DROP TABLE IF EXISTS item; CREATE TABLE item AS SELECT 1 AS id', 'shop');
        secrets['orders-backup'] = connection(postgres);
        secrets['orders-restore'] = connection(postgres);
      });
      afterAll(() => Promise.all([services?.stop(), postgres?.stop()]));
      defineLosses();
      defineSources();
    },
    SERVER_OPTIONS,
  );
