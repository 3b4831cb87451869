import { chmod, mkdir, mkdtemp, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { HAS_MOUNTS } from '#test/cluster/backups/container.ts';
import { PATH } from '#test/cluster/backups/services.ts';
import { SCRIPTS } from '#tools/gen/scripts.ts';
import { succeeds } from './contract/contract.ts';
import { prepareShop } from './contract/mysql-engine.ts';
import { startServer } from './contract/mysql-server.ts';
import { Database } from './contract/postgres.ts';
import { ChartSite, type Setup } from './contract/site.ts';
import { prepareClaim, sqliteImage } from './contract/sqlite.ts';
import { describeWith, suiteResources } from './pods.ts';
import { useServer } from './postgres-backup.ts';
import { findPostgres } from './postgres-server.ts';

/** A table whose dump has about 17 bytes for each row. */
const noise = (rows: number) =>
  `CREATE TABLE noise AS SELECT string_agg(md5(random()::text), '') FROM generate_series(1, ${rows}) n GROUP BY n / 100`;

describeWith(['helm', 'rclone', 'busybox', 'sqlite3', 'mariadbd'], 'the disk of a pod', async () => {
  const resources = await suiteResources();
  const { directory } = resources;
  const busybox = await sqliteImage(await directory());

  /** Gives the next pod a file system of 1.2 times the newest artifact. */
  async function limitDisk(site: ChartSite): Promise<void> {
    const work = await directory();
    const size = Math.floor(1.2 * site.newest().sizeBytes);
    await execa('sh', ['-c', `mount -t tmpfs -o size=${size},mode=777 work "$0"`, work]);
    onTestFinished(async () => void (await execa('umount', ['--lazy', work])));
    site.setup = { ...site.setup, image: { ...site.setup.image, work } };
  }

  async function backsUpWithinLimit(setup: Setup): Promise<ChartSite> {
    const site = await ChartSite.open(setup, await directory());
    succeeds(await site.take());
    await limitDisk(site);
    succeeds(await site.take());
    return site;
  }

  describe.skipIf(!HAS_MOUNTS || !findPostgres(17))('PostgreSQL', () => {
    const server = useServer(17);
    const prepare = (rows: number) => Database.on(server, 'the administrator', noise(rows));

    test('one large database is backed up and restored on 1.2 times the artifact', async () => {
      const db = await prepare(300_000);
      const digest = () => db.sql("SELECT md5(string_agg(string_agg, '' ORDER BY string_agg)) FROM noise");
      const original = await digest();
      const site = await backsUpWithinLimit(db.setup);
      expect(site.newest().contents.compression).toBe('zstd');
      await db.sql('TRUNCATE noise');
      await limitDisk(site);
      succeeds(await site.restoreNewest());
      expect(await digest()).toBe(original);
    });

    test('two databases are backed up and encrypted with BusyBox on 1.2 times the artifact, and restored', async () => {
      const db = await prepare(150_000);
      await server.sql('CREATE DATABASE wiki');
      await server.sql(noise(150_000), 'wiki');
      const image = { path: `${server.env.PATH.split(':')[0]}:${busybox}:/bin` };
      const secrets = { ...db.setup.secrets, 'backup-encryption': { PASSPHRASE: 'secret' } };
      const site = await backsUpWithinLimit({ ...db.setup, image, secrets });
      await server.sql('DROP DATABASE wiki');
      site.setup = { ...site.setup, image };
      succeeds(await site.restoreNewest());
      expect(await server.sql('SELECT sum(length(string_agg)) FROM noise', 'wiki')).toBe(`${150_000 * 32}`);
    });
  });

  test.skipIf(!HAS_MOUNTS)('MariaDB is backed up on 1.2 times the artifact', async () => {
    const shop = await prepareShop(await startServer('mariadb', PATH, resources), 'the administrator');
    await shop.sql(
      'CREATE TABLE noise AS SELECT group_concat(md5(rand())) AS text FROM seq_1_to_200000 GROUP BY seq DIV 100',
    );
    await backsUpWithinLimit(shop.setup);
  });

  test.skipIf(!HAS_MOUNTS)('SQLite is backed up on 1.2 times the artifact', async () => {
    const { setup } = await prepareClaim(await directory(), 'wal', busybox);
    await backsUpWithinLimit(setup);
  });

  const PROGRAMS = { GNU: PATH, BusyBox: `${busybox}:/bin` };
  const run = (command: string, cwd: string, path: string) =>
    execa('/bin/bash', ['-euo', 'pipefail', '-c', command, join(SCRIPTS, 'postgres/tar.sh')], {
      cwd,
      env: { PATH: path, tmp: cwd },
    });
  const PACK = '. "$0"; move_into_tar packed 1-db';

  test.each(Object.entries(PROGRAMS))(
    'files that end at or beside the edge of a block are packed with %s, and both tars unpack them',
    async (_, path) => {
      const cwd = await directory();
      const sizes = [0, 1, 512, 65_535, 65_536, 65_537, 16 * 65_536, 34 * 65_536 + 1];
      const fill = sizes.map((size) => `head -c ${size} /dev/urandom >1-db/${size}`);
      await run(`mkdir 1-db; ${fill.join(';')}; cp -r 1-db original; ${PACK}; [ ! -e 1-db ]`, cwd, path);
      for (const reader of Object.values(PROGRAMS))
        await run('tar -xf packed; diff -r original 1-db; rm -r 1-db', cwd, reader);
    },
  );

  test.each(Object.entries(PROGRAMS))(
    'a dump of over 8 GiB is packed with %s, and both tars find the file after it',
    async (_, path) => {
      // /tmp may be in memory.
      const cwd = await mkdtemp('/var/tmp/minutehand-pack-');
      onTestFinished(() => rm(cwd, { recursive: true }));
      await chmod(cwd, 0o777);
      await mkdir(join(cwd, '1-db'));
      await writeFile(join(cwd, '1-db/dump'), '');
      await truncate(join(cwd, '1-db/dump'), 2 ** 33 + 1);
      await writeFile(join(cwd, '1-db/roles'), 'last');
      await run(PACK, cwd, path);
      for (const reader of Object.values(PROGRAMS))
        expect((await run('tar -xOf packed 1-db/roles', cwd, reader)).stdout).toBe('last');
    },
    600_000,
  );
});
