/** Follows "A second provider" in the storage guide, on two MinIO servers whose buckets have the same name. */

import { readFileSync } from 'node:fs';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { artifactStore } from '#backups/storage/artifact-uri.ts';
import { PLAN, postgresWorkload } from '#test/cluster/backups/guide.ts';
import { MISSING, PATH, startServices } from '#test/cluster/backups/services.ts';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { startMinio } from '#test/system/strategies/storage-servers.ts';
import { NIGHTLY, startCluster } from './cluster.ts';

const GUIDE = sectionOf(readFileSync('docs/backups/storage.md', 'utf8'), 'A second provider');
const [CREATE_SECRET, VALUES, INSTALL, OFFSITE_PLAN, RUN, RECOVERY] = blocksOf(GUIDE).map(({ text }) => text);
const argumentsOf = (command: string) => command.trim().replace(/^minutehand /, '');
const [IMPORT, RESTORE] = RECOVERY.trim().split('\n').map(argumentsOf);
const DIRECTORY = 'production/shop';

/** Both Plans keep two Backups, and run in the test's nights. */
function planOf(text: string) {
  const plan = parse(text);
  plan.metadata.annotations = { 'minutehand.dev/retention': 'latest=2', 'minutehand.dev/verify': 'each' };
  plan.spec.schedule.cron = NIGHTLY;
  return plan;
}

/** Starts a cluster as in the set-up guide, and adds the second store with the storage guide's commands. */
async function startShop(services, near, far, moreFlags = '') {
  const { PGHOST: host, PGPORT: port, PGPASSWORD: admin } = services.secrets['orders-backup'];
  const secrets = { 'backup-s3': near.secret, login: { host, port, admin } };
  const cluster = await startCluster('backups/production', secrets, [], services.claims);
  const cwd = await temporaryFolder({});

  /** The pods get the Secret as the guide's command has stored it. */
  async function createSecret(name: string) {
    const line = CREATE_SECRET.replace('kubectl -n shop ', '')
      .replace(/\s*\\\n\s*/g, ' ')
      .replace('backup-s3-offsite', name)
      .replace('https://s3.offsite.example.com', far.secret.RCLONE_S3_ENDPOINT)
      .replace('=KEY', `=${far.secret.RCLONE_S3_ACCESS_KEY_ID}`)
      .replace('=SECRET', `=${far.secret.RCLONE_S3_SECRET_ACCESS_KEY}`);
    const { data } = JSON.parse(await cluster.kubectl(`${line.trim()} -o json`));
    secrets[name] = Object.fromEntries(Object.entries(data).map(([key, value]) => [key, atob(value)]));
  }

  async function install(values: string, flags = ''): Promise<string> {
    await writeFile(join(cwd, 'offsite.yaml'), values);
    const words = `${argumentsOf(INSTALL)} --yes --wait 0s ${flags}`.trim().split(' ');
    const env = { PATH, HOME: cwd, KUBECONFIG: cluster.server.kubeconfig };
    return (await execa(process.execPath, [sharedBundle(), ...words], { cwd, env, extendEnv: false })).stdout;
  }

  await createSecret('backup-s3-offsite');
  const preview = await install(VALUES, moreFlags);
  const spec = { ports: [{ port: 5432 }] };
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'db-postgresql' }, spec };
  await cluster.apply([postgresWorkload(), service, planOf(PLAN), planOf(OFFSITE_PLAN)]);

  /** The Backups of a Plan, oldest first. */
  async function backups(plan: string) {
    const all = (await cluster.items('backups')).map(restorePointOf);
    return all.filter((one) => one.plan === plan).sort((a, b) => a.takenAt - b.takenAt);
  }
  return { ...cluster, secrets, preview, createSecret, install, backups };
}

async function define() {
  const resources = await suiteResources();

  async function startWorld() {
    const services = await startServices(resources.start);
    onTestFinished(() => services.stop());
    const [near, far] = [await startMinio(resources), await startMinio(resources)];
    await services.sql('CREATE DATABASE orders');
    await services.sql('CREATE TABLE items (id serial PRIMARY KEY, note text)', 'orders');
    const addRows = () =>
      services.sql(
        'INSERT INTO items (note) SELECT md5(random()::text) FROM generate_series(1, 500)',
        'orders',
      );
    const rows = () => services.sql('SELECT * FROM items ORDER BY id', 'orders');
    await addRows();
    return { services, near, far, addRows, rows };
  }

  /** The server has the dumps of these Backups, and no others. */
  async function expectStored(server, store: string, backups) {
    const dumps = (await server.files(DIRECTORY)).filter((name) => name.endsWith('.pgdump'));
    const uris = dumps.map((name) => `${store}://backups/${DIRECTORY}/${name}`);
    expect(uris.sort()).toEqual(backups.map(({ uri }) => uri).sort());
  }

  test('with equal bucket names, each operation uses the store of its Backup', async () => {
    const { services, near, far, addRows, rows } = await startWorld();
    const shop = await startShop(services, near, far);
    expect(shop.preview).toMatch(/Backups +backups\/production, s3-offsite:backups\/production/);
    // The user has forwarded the first store's port, and has that store's login.
    Object.assign(shop.env, near.secret);
    async function expectBothStores(offsite = 's3-offsite') {
      await expectStored(near, 's3', await shop.backups('db'));
      await expectStored(far, offsite, await shop.backups('db-offsite'));
    }

    // Backups, restore tests, retention and storage checks
    for (const night of [1, 2, 3]) {
      await addRows();
      await shop.night(night);
    }
    await expectBothStores();
    for (const plan of ['db', 'db-offsite']) {
      const backups = await shop.backups(plan);
      expect(backups.map(({ verification }) => verification.result)).toEqual(['Passed', 'Passed']);
      expect(backups.some(({ storageCheck }) => storageCheck?.completedAt && !storageCheck.message)).toBe(
        true,
      );
    }
    expect((await shop.status()).map(({ reason }) => reason)).toEqual(['Succeeded', 'Succeeded']);
    expect(shop.alerts().filter(({ namespace }) => namespace === 'shop')).toEqual([]);
    expect((await shop.complete('coverage -n shop')).stdout).toMatch(/db-postgresql.*db-offsite/);

    // Restores and downloads
    const expected = await rows();
    for (const plan of ['db', 'db-offsite']) {
      await services.sql('DELETE FROM items', 'orders');
      await shop.complete(`restore plan/${plan} -n shop --yes --without-undo --wait 1h`);
      expect(await rows()).toBe(expected);
      const to = await temporaryFolder({});
      await shop.complete(`download plan/${plan} -n shop --to ${to}`);
      expect(await readdir(to)).toEqual([expect.stringMatching(new RegExp(`^${plan}-\\d`))]);
    }

    // The import
    await shop.kubectl('delete restorejobs --all --wait=false');
    await shop.work();
    await shop.kubectl('delete backups --all');
    const ambiguous = await shop.minutehand('import backups --source :s3:backups');
    expect(ambiguous).toMatchObject({ code: 64, stderr: expect.stringContaining('s3 and s3-offsite') });
    await shop.complete('import backups --source :s3:backups -l store!=offsite');
    expect(await shop.backups('db-offsite')).toEqual([]);
    await shop.complete('import backups --own');
    await shop.work();
    await expectBothStores();

    // A deletion by hand
    const [oldest, newest] = await shop.backups('db-offsite');
    await shop.complete(`delete backup/${oldest.key.name} -n shop --yes`);
    await expectStored(far, 's3-offsite', [newest]);

    // A new name for the store
    await shop.createSecret('backup-s3-far');
    await shop.install(VALUES.replace('s3-offsite:', 's3-far:'));
    await shop.complete('import backups');
    await shop.kubectl('delete secret backup-s3-offsite');
    delete shop.secrets['backup-s3-offsite'];
    await shop.work();
    await expectBothStores('s3-far');
    await shop.complete(`verify ${newest.key.name} -n shop`);
    await shop.work();

    // A Plan moves to the second store, and its Backups in the first one expire.
    await shop.kubectl(
      'patch plans.backups.cozystack.io db --type=merge -p {"spec":{"backupClassName":"postgres-offsite"}}',
    );
    for (const night of [12, 13, 14]) await shop.night(night);
    const all = [...(await shop.backups('db')), ...(await shop.backups('db-offsite'))];
    expect(all.map(({ uri }) => artifactStore(uri))).toEqual(Array(4).fill('s3-far'));
    await expectStored(far, 's3-far', all);
    expect(await near.files(DIRECTORY)).toEqual([]);
  }, 1_800_000);

  test.each([
    ['a bucket', '', 'backups/production'],
    ['a claim', '--set backups.bucket=,backups.claim=backups', 'claim backups'],
  ])(
    'if the first store is %s, a new cluster recovers every row from the second store alone',
    async (_, flags, firstStore) => {
      const { services, near, far, rows } = await startWorld();
      const expected = await rows();
      const old = await startShop(services, near, far, flags);
      expect(old.preview).toContain(`${firstStore}, s3-offsite:backups/production`);
      await old.complete('suspend plan/db -n shop');
      await old.complete(argumentsOf(RUN));
      await old.lose();
      await near.stop();
      await services.losePostgres();

      const rebuilt = await startShop(services, near, far, flags);
      rebuilt.wait(2);
      await rebuilt.complete(IMPORT);
      await rebuilt.complete(`${RESTORE} --yes`);
      expect(await rows()).toBe(expected);
      expect((await rebuilt.complete(`${RESTORE} --yes`)).stdout).toContain('nothing to restore');
      await rebuilt.complete(`${IMPORT} --own`);

      // Without the selector, the lost store is an error that does not hide the other one.
      const both = await rebuilt.minutehand('import backups');
      expect(both).toMatchObject({ code: 3, stdout: expect.stringContaining('2 already known') });
    },
    1_800_000,
  );

  test('if both stores have survived, a new cluster restores one of the two Backups', async () => {
    const { services, near, far, rows } = await startWorld();
    const expected = await rows();
    const old = await startShop(services, near, far);
    await old.night(1);
    await old.lose();
    await services.losePostgres();

    const rebuilt = await startShop(services, near, far);
    await rebuilt.complete('suspend --all -n shop');
    rebuilt.wait(2);
    await rebuilt.complete('import backups');
    expect((await rebuilt.complete(`${RESTORE} --yes`)).stdout).toContain(
      'has the newest Backup of the same data',
    );
    expect(await rows()).toBe(expected);
    expect(await rebuilt.items('restorejobs')).toHaveLength(1);

    await rebuilt.kubectl('delete restorejobs --all --wait=false');
    await rebuilt.work();
    expect(await rebuilt.items('restorejobs')).toEqual([]);
    expect((await rebuilt.complete(`${RESTORE} --yes`)).stdout).toContain('nothing to restore');
  }, 1_800_000);
}

describeOnServer('a second provider', () =>
  describeWith(['helm', 'minio', ...MISSING], 'the storage guide', define),
);
