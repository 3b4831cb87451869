import { existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { TOOLS } from '#test/system/strategies/postgres-server.ts';
import { type Role, succeeds } from './contract.ts';
import { APP } from './mysql-cases.ts';
import { prepareShop } from './mysql-engine.ts';
import { type Format, imagePath, MISSING_MYSQL, startServer } from './mysql-server.ts';
import { besideWriter, expectOneMoment, KEYED, VISITS, VISITS_STATE } from './mysql-values.ts';
import { ChartSite } from './site.ts';

const MYSQL_9 = join(TOOLS, 'mysql-9');
const fixture = (name: string) => readFileSync(`test/fixtures/mysql/${name}.sql`, 'utf8');

async function define(format: Format, prefix?: string) {
  const resources = await suiteResources();
  const path = await imagePath(format, await resources.directory(), prefix);
  const server = await startServer(format, path, resources, [], 'Europe/Berlin');

  async function given(more: string, role: Role = 'the administrator') {
    const shop = await prepareShop(server, role);
    await shop.sql(more, 'root');
    return { ...shop, site: await ChartSite.open(shop.setup, await resources.directory()) };
  }

  test.each(['floats', 'zones'])(
    'the tables of %s.sql pass their test, and are exact after a restore and after a load with the stock client',
    async (name) => {
      const { site, sql } = await given(fixture(name));
      const state = async () => [await sql(fixture(`${name}-state`)), await server.state()];
      const original = await state();
      succeeds(await site.take());
      expect(site.newest().contents.uncertain).toBeUndefined();
      succeeds(await site.verify());
      expect((await site.restoreNewest()).message).toMatch(/is complete$/);
      expect(await state()).toEqual(original);
      const load = `gzip -d <"$0" | ${format} -h127.0.0.1 -P${server.port} -uroot -p'open $esame' -c --binary-mode`;
      await server.run(['bash', '-eo', 'pipefail', '-c', load, site.artifactPath()]);
      expect(await state()).toEqual(original);
    },
  );

  test('beside a long transaction and without LOCK TABLES, the values of one moment are exact', async () => {
    const { site, sql } = await given(`${VISITS}; REVOKE LOCK TABLES ON shop.* FROM app`, APP);
    const original = await sql(VISITS_STATE);
    const writer = sql('BEGIN; UPDATE visits SET lat = 1 WHERE id = 1; DO sleep(900); ROLLBACK').catch(
      () => '',
    );
    const find = "SELECT id FROM information_schema.processlist WHERE info = 'DO sleep(900)'";
    const id = await until('the transaction starts', async () => (await server.sql(find)) || undefined);
    succeeds(await besideWriter(sql, () => site.take()).finally(() => server.sql(`KILL ${id}`)));
    await writer;
    expect(site.newest().contents.uncertain).toBeUndefined();
    succeeds(await site.restoreNewest());
    expect(await sql(VISITS_STATE)).toBe(original);
    await expectOneMoment(sql);
  });

  test('rows with any kind of key that come and go while the dump starts are exact, and an update is named', async () => {
    const { site, setup, sql } = await given(`${KEYED.creation} ${KEYED.insert(0)} ${KEYED.insert(100)}`);
    const bin = await resources.directory();
    const files = {
      before: `${KEYED.change('DELETE FROM TABLE WHERE n % 7 = 0')} ${KEYED.insert(200)}
        UPDATE numbered SET f = 7654321 WHERE n = 1`,
      after: `${KEYED.state} ${KEYED.change('DELETE FROM TABLE WHERE n % 5 = 0 AND n < 200')} ${KEYED.insert(300)}
        UPDATE numbered SET f = 7654321 WHERE n = 2`,
      // The first heading tells the backup that the dump has its snapshot.
      [format === 'mysql' ? 'mysqldump' : 'mariadb-dump']: `#!/bin/bash
        PATH=${path}
        run() { ${format} -h127.0.0.1 -P${server.port} -uroot -N --default-character-set=utf8mb4 shop <${bin}/$1; }
        run before
        \${0##*/} "$@" >${bin}/dump && run after >>${bin}/state && cat ${bin}/dump`,
    };
    for (const [name, text] of Object.entries(files)) await writeFile(join(bin, name), text, { mode: 0o755 });
    await sql('/*M! DROP TABLE prices */');
    await site.use({ ...setup, image: { path: `${bin}:${path}` } });
    succeeds(await site.take());
    const named = expect.stringContaining('FLOAT values of shop.numbered (2 rows) may');
    const { uncertain, unchecked } = site.newest().contents;
    expect({ uncertain, unchecked }).toEqual({ unchecked: [named] });
    expect((await site.health()).state).toBe('healthy');
    expect(await site.restoreNewest()).toMatchObject({ ok: true, message: named });
    expect(`${await sql(KEYED.state)}\n`).toBe(readFileSync(join(bin, 'state'), 'utf8'));
  });

  test('a table with dates from two zones is named, and keeps all rows although its unique key cannot', async () => {
    const { site, sql } = await given(`${VISITS}; SET time_zone = '+00:00'; DELETE FROM visits WHERE id = 1;
      INSERT INTO visits (id, at) VALUES (3, '2026-02-28 23:45')`);
    succeeds(await site.take());
    expect(site.newest().contents.uncertain).toEqual([expect.stringContaining('shop.visits')]);
    expect(await site.restoreNewest()).toMatchObject({
      ok: true,
      message: expect.stringMatching(/shop\.visits are now ordinary keys.*shop\.visits may have changed/s),
    });
    expect(await sql('SELECT id FROM visits ORDER BY id')).toBe('2\n3');
  });

  test('a restore into a server in another zone names the table that needs daylight saving time', async () => {
    const { site, setup } = await given(`${VISITS};
      INSERT INTO visits (id, at) VALUES (3, '2026-07-01 00:30'), (4, '2026-12-01 23:30')`);
    succeeds(await site.take());
    const other = await startServer(format, path, resources, [], 'UTC');
    await site.use({ ...setup, secrets: { db: { ...setup.secrets.db, port: other.port } } });
    expect(await site.restoreNewest()).toMatchObject({
      ok: true,
      message: expect.stringMatching(/shop\.visits may have changed, because this server lacks/),
    });
    expect(await other.sql('SELECT day FROM shop.visits WHERE id = 2')).toBe('2026-03-01');
  });
}

const PROGRAMS = ['helm', 'rclone'];
describeWith([...PROGRAMS, 'mariadbd'], 'MariaDB outside UTC', () => define('mariadb'));
describeWith([...PROGRAMS, ...MISSING_MYSQL], 'MySQL outside UTC', () => define('mysql'));
describeWith([...PROGRAMS, ...(existsSync(MYSQL_9) ? [] : ['MySQL 9'])], 'MySQL 9 outside UTC', () =>
  define('mysql', MYSQL_9),
);
