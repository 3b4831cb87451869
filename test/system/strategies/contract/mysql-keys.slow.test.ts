/** A table that is larger than the buffer pool gets its secondary keys after its rows. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { locate } from '#test/cluster/backups/services.ts';
import { until } from '#test/cluster/support/until.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { succeeds } from './contract.ts';
import { APP } from './mysql-cases.ts';
import { prepareShop, requireKeys } from './mysql-engine.ts';
import { AWKWARD, CHILD, creationOf, PLAIN, POOL, type Table } from './mysql-key-tables.ts';
import { type Format, imagePath, MISSING_MYSQL, PASSWORD, type Server, startServer } from './mysql-server.ts';
import { ChartSite, statefulSet } from './site.ts';

const REPEATED = 'loaded again';
/** Turns the build of the keys into one that takes many minutes. */
const SLOW_BUILD = '/#keys add/s/INPLACE/COPY, ADD slow int DEFAULT (length(sha2(repeat(v, 30000), 512)))/';

async function prepare(format: Format) {
  const resources = await suiteResources();
  const path = await imagePath(format, await resources.directory());
  const start = (options: string[] = [], using = resources) =>
    startServer(format, path, using, [POOL, ...options]);

  async function startWithTmpdir(size: string, options: string[] = []) {
    const small = await resources.directory();
    const mount = ['-m', 'sh', '-c', `mount -t tmpfs -o size=${size} none "$0" && exec "$@"`, small];
    // The statements that fill the tables would need the directory too.
    const buffers = ['--binlog-cache-size=32M', '--sort-buffer-size=32M', '--tmp-table-size=64M'];
    return start([`--tmpdir=${small}`, ...buffers, ...options], {
      ...resources,
      start: (program, words) => resources.start('unshare', [...mount, program, ...words]),
    });
  }

  /** Backs up the usual database with these tables, and then changes it. */
  async function given(server: Server, tables: readonly Table[], more = '') {
    const shop = await prepareShop(server, APP);
    await shop.sql(creationOf(tables) + more);
    await server.sql('/*!80000 GRANT PROCESS ON *.* TO app */');
    // With a capacity, the check of the room would analyze tables too.
    const setup = { ...shop.setup, application: statefulSet() };
    const site = await ChartSite.open(setup, await resources.directory());
    succeeds(await site.take());
    const sums = tables.map(
      ([name]) => `SELECT count(*), sum(crc32(concat_ws(',', id, code, v, n))) FROM \`${name}\`;`,
    );
    const state = async (of = server) => [
      ...(await of.stateWith('--where=1 LIMIT 20')),
      await of.sql(sums.join(''), 'shop'),
    ];
    const original = await state();
    await shop.sql('UPDATE y_plain SET v = NULL WHERE id > 17000');
    const analyzed = async () =>
      Number((await server.sql("SHOW GLOBAL STATUS LIKE 'Com_analyze'")).split('\t')[1]);
    return {
      ...shop,
      site,
      state,
      /** Returns the log, and the number of tables that got their keys after their rows. */
      async restoresExactly() {
        const before = await analyzed();
        const result = await site.restoreNewest();
        succeeds(result);
        expect(await state()).toEqual(original);
        const checks = await shop.sql(tables.map(([name]) => `CHECK TABLE \`${name}\`;`).join(''));
        expect(checks.match(/\tstatus\tOK$/gm), checks).toHaveLength(tables.length);
        return { output: result.output, late: (await analyzed()) - before };
      },
      /** Passes the statements of the load through a sed program. */
      async editLoad(program: string) {
        const bin = await resources.directory();
        const awk = `#!/bin/bash
          [[ $* == *mysql/rewrite.awk* ]] || exec ${locate('awk')} "$@"
          ${locate('awk')} "$@" | sed "${program}"`;
        await writeFile(join(bin, 'awk'), awk, { mode: 0o755 });
        site.setup = { ...setup, image: { path: `${bin}:${path}` } };
      },
    };
  }
  return { start, startWithTmpdir, given };
}

async function define(format: Format) {
  const { start, given } = await prepare(format);
  const server = await start();
  const ofEngine = AWKWARD.filter(([, , , only = format]) => only === format);

  test.each(IS_LONG ? [['awkward', ofEngine]] : [['related', [PLAIN, CHILD]]])(
    '%s tables restore exactly, and their foreign keys work',
    async (_, tables: Table[]) => {
      const trigger = 'CREATE TRIGGER zero BEFORE INSERT ON y_plain FOR EACH ROW SET NEW.n = 0';
      const shop = await given(server, tables, format === 'mariadb' ? trigger : '');
      expect(await shop.restoresExactly()).toEqual({
        output: expect.not.stringContaining(REPEATED),
        late: tables.filter(([, isLate]) => isLate).length,
      });
      await expect(shop.sql("INSERT INTO b_child VALUES (20000, '', '', 1)")).rejects.toThrow('1452');
    },
  );
  if (!IS_LONG) return;

  test.each(['SIGKILL', 'SIGTERM'])('after %s during the build of a key, nothing is lost', async (signal) => {
    const shop = await given(server, [PLAIN]);
    const [old, { setup }, stop] = [await shop.state(), shop.site, new AbortController()];
    const builds = () =>
      server.sql("SELECT id FROM information_schema.processlist WHERE info LIKE 'ALTER % ADD slow %'");
    await shop.editLoad(SLOW_BUILD);
    const result = shop.site.restoreNewest({}, stop.signal);
    await until('the build runs', async () => (await builds()) || undefined, 120_000);
    stop.abort(signal === 'SIGTERM' ? signal : undefined);
    if (signal === 'SIGTERM') {
      expect(await result).toMatchObject({ outcome: 'unchanged' });
      expect(await shop.state()).toEqual(old);
    } else {
      expect(await result).toMatchObject({ outcome: 'partly-changed' });
      expect(await builds()).not.toBe('');
    }
    shop.site.setup = setup;
    expect((await shop.restoresExactly()).late).toBe(1);
    expect(await builds()).toBe('');
  });

  test('if a definition differs after the build, the dump is loaded again', async () => {
    const shop = await given(server, [PLAIN]);
    await shop.editLoad('/#keys add/s/ADD UNIQUE KEY/ADD KEY/');
    expect((await shop.restoresExactly()).output).toMatch(/loaded again.*a definition has changed/);
  });

  test('a load that fails for another reason is not repeated', async () => {
    const shop = await given(server, [PLAIN], 'CREATE TABLE zz (n int); DROP TABLE `without key`');
    const old = await shop.state();
    await requireKeys(shop);
    const { outcome, output } = await shop.site.restoreNewest();
    expect(outcome).toBe('unchanged');
    expect(output).toContain('The dump does not load');
    expect(output).not.toContain(REPEATED);
    expect(await shop.state()).toEqual(old);
  });
}

async function defineFullDisk(format: Format) {
  const { startWithTmpdir, given } = await prepare(format);

  test.each(['5m', '256k'])('with a tmpdir of %s, the dump is loaded again', async (size) => {
    const server = await startWithTmpdir(size);
    const shop = await given(server, [PLAIN, CHILD]);
    expect((await shop.restoresExactly()).output).toMatch(/loaded again.*ERROR/);
  });
}

async function defineReplica(format: Format) {
  const { start, startWithTmpdir, given } = await prepare(format);

  test('without room to sort, it follows the restore of large tables, also if it was disconnected', async () => {
    const primary = await start(['--log-bin=binlog', '--log-bin-trust-function-creators', '--server-id=1']);
    const replica = await startWithTmpdir('256k', ['--server-id=2', '--skip-log-bin']);
    // A replica disables the events that it receives.
    const shop = await given(primary, [PLAIN, CHILD], 'DROP EVENT nightly');
    const source = `MASTER_HOST = '127.0.0.1', MASTER_PORT = ${primary.port}, MASTER_USER = 'root',
      MASTER_PASSWORD = '${PASSWORD}', MASTER_SSL = ${format === 'mysql' ? 1 : 0}`;
    const change = `CHANGE MASTER TO ${source}; START REPLICA`;
    await replica.sql(
      format === 'mysql'
        ? change.replace('MASTER', 'REPLICATION SOURCE').replaceAll('MASTER', 'SOURCE')
        : change,
    );
    let marks = 0;
    async function expectFollowed() {
      await primary.sql(`CREATE USER mark${++marks}`);
      const error = await until(
        'the replica catches up or stops',
        async () => {
          if (await replica.sql(`SELECT 1 FROM mysql.user WHERE user = 'mark${marks}'`)) return 'none';
          return /Last_SQL_Error: (.+)/.exec(
            await replica.sql('SHOW REPLICA STATUS', '-E', '--column-names'),
          )?.[1];
        },
        180_000,
      );
      expect(error).toBe('none');
      expect(await shop.state(replica)).toEqual(await shop.state());
    }
    await expectFollowed();
    expect((await shop.restoresExactly()).late).toBe(0);
    await expectFollowed();

    // MySQL does not remember a replica, so only a user that cannot see any must assume one.
    await primary.sql('/*!80000 REVOKE PROCESS ON *.* FROM app */');
    await replica.sql('STOP REPLICA');
    expect((await shop.restoresExactly()).late).toBe(0);
    await replica.sql('START REPLICA');
    await expectFollowed();
  });
}

const MARIADB = ['mariadbd', 'helm'];
describeWith(MARIADB, 'keys after rows on MariaDB', () => define('mariadb'));
if (IS_LONG) {
  const MYSQL = [...MISSING_MYSQL, 'helm'];
  const root = process.getuid() === 0 ? ['unshare'] : ['the user root'];
  describeWith(MYSQL, 'keys after rows on MySQL', () => define('mysql'));
  describeWith([...MARIADB, ...root], 'a full disk on MariaDB', () => defineFullDisk('mariadb'));
  describeWith([...MYSQL, ...root], 'a full disk on MySQL', () => defineFullDisk('mysql'));
  describeWith([...MARIADB, ...root], 'a replica of MariaDB', () => defineReplica('mariadb'));
  describeWith([...MYSQL, ...root], 'a replica of MySQL', () => defineReplica('mysql'));
}
