/** Each engine's real programs count the rows of a dump, and an emptied database gets the same verdict. */

import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { locate } from '#test/cluster/backups/services.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { imagePath as mongodbPath, PREFIX, startMongodb } from '#test/system/strategies/mongodb.ts';
import { describeWith, openResources, suiteResources } from '#test/system/strategies/pods.ts';
import { useServer } from '#test/system/strategies/postgres-backup.ts';
import { findPostgres } from '#test/system/strategies/postgres-server.ts';
import { succeeds } from './contract.ts';
import { imagePath, MISSING_MYSQL, PASSWORD, startServer } from './mysql-server.ts';
import { Database } from './postgres.ts';
import { ChartSite, statefulSet } from './site.ts';
import { prepareClaim, sqliteImage } from './sqlite.ts';

/** The rows that the migrations add, and those of the users. The first table keeps the dump over half of its size. */
const TABLES = {
  seeds: [2500, 0],
  empty: [0, 0],
  users: [0, 1],
  teams: [0, 9],
  checks: [0, 19],
  'odd.name x': [1, 9],
  pings: [0, 999],
};
const FULL = '1x1 9x1 10x2 900x1 1000x1';
const EMPTIED = '1x1 1000x1';
const PROGRAMS = ['helm', 'rclone', 'busybox'];

/** The values look like the syntax around them. */
const VALUES = ["COPY it),(''s", "'');\n(", '\\\\.'];
const rowsOf = (isUsed: boolean) =>
  Object.entries(TABLES).map(([name, [seeded, added]]) => ({ name, length: seeded + (isUsed ? added : 0) }));

function tablesSql(isUsed: boolean, quote = '"'): string {
  const statements = rowsOf(isUsed).flatMap(({ name, length }) => {
    const table = quote + name + quote;
    const rows = Array.from({ length }, (_, id) => `('${VALUES[id % 3]}', ${id})`);
    const create = `DROP TABLE IF EXISTS ${table}; CREATE TABLE ${table} (note text, id int PRIMARY KEY)`;
    return length > 0 ? [create, `INSERT INTO ${table} VALUES ${rows.join()}`] : [create];
  });
  return statements.join(';\n');
}

const open = async (setup) => ChartSite.open(setup, await (await openResources(onTestFinished)).directory());

async function talliesOfNext(site: ChartSite) {
  succeeds(await site.take());
  return site.newest().contents.tallies;
}

async function expectLoss(setup, database: string, fill: (isUsed: boolean) => Promise<unknown>) {
  await fill(true);
  const site = await open(setup);
  expect(await talliesOfNext(site)).toEqual([`${database}=${FULL}`]);
  const full = site.newest();
  await fill(false);
  expect(await talliesOfNext(site)).toEqual([`${database}=${EMPTIED}`]);
  expect(site.newest().sizeBytes).toBeGreaterThan(full.sizeBytes / 2);
  expect(await site.health()).toMatchObject({
    state: 'failing',
    reason: 'DataLoss',
    message: expect.stringContaining(
      `4 of the 6 tables with data in the database ${database} lost most of their rows after Backup ${full.key.name}; run minutehand restore backup/${full.key.name} -n shop,`,
    ),
  });
}

describeWith([...PROGRAMS, ...(findPostgres(17) ? [] : ['PostgreSQL 17'])], 'PostgreSQL', () => {
  const server = useServer(17);
  const given = (sql: string) => Database.on(server, 'the administrator', sql);

  test('an emptied database is a loss', async () => {
    const db = await given('');
    await expectLoss(db.setup, 'app', (isUsed) => db.sql(tablesSql(isUsed)));
  });

  test('partitions count towards their table, and the schemas of tenants count once', async () => {
    const db = await given(`
      CREATE TABLE "a ""b"".c" (n int) PARTITION BY RANGE (n);
      CREATE TABLE early PARTITION OF "a ""b"".c" FOR VALUES FROM (0) TO (20) PARTITION BY RANGE (n);
      CREATE TABLE "e 1" PARTITION OF early FOR VALUES FROM (0) TO (10);
      CREATE TABLE e2 PARTITION OF early FOR VALUES FROM (10) TO (20);
      CREATE TABLE late PARTITION OF "a ""b"".c" DEFAULT;
      INSERT INTO "a ""b"".c" SELECT generate_series(1, 35);
      CREATE TABLE logs AS SELECT 1 AS n; CREATE TABLE logs_1 () INHERITS (logs); INSERT INTO logs_1 VALUES (2);
      CREATE SCHEMA one; CREATE SCHEMA "t.wo";
      CREATE TABLE one.users AS SELECT generate_series(1, 3); CREATE TABLE "t.wo".users AS SELECT generate_series(1, 4);
      CREATE TABLE files AS SELECT repeat('x', 30000000); SELECT lo_from_bytea(0, 'large')`);
    await server.sql('CREATE DATABASE "new one"');
    expect(await talliesOfNext(await open(db.setup))).toEqual(['app=1x1 2x1 7x1 30x1', 'new one=']);
  });

  test('a count that fails halfway leaves a healthy Backup without a tally', async () => {
    const db = await given(tablesSql(true));
    const bin = await (await openResources(onTestFinished)).directory();
    const script = `#!/bin/bash\nPATH=\${PATH#*:}\n[ "$1" = --data-only ] || exec pg_restore "$@"\npg_restore "$@" | head -n 50; exit 1`;
    await writeFile(join(bin, 'pg_restore'), script, { mode: 0o755 });
    const site = await open({ ...db.setup, image: { path: `${bin}:${server.env.PATH}` } });
    expect(await talliesOfNext(site)).toBeUndefined();
    expect((await site.health()).state).toBe('healthy');
  });
});

describeWith([...PROGRAMS, 'sqlite3'], 'SQLite', async () => {
  const { directory } = await suiteResources();

  test('an emptied database is a loss, and a full-text index is not counted', async () => {
    const { setup, sql, file, databases } = await prepareClaim(
      await directory(),
      'wal',
      await sqliteImage(await directory()),
    );
    await expectLoss(setup, databases[0], async (isUsed) => {
      await rm(file);
      await sql(
        tablesSql(isUsed),
        "CREATE VIRTUAL TABLE search USING fts5(a); INSERT INTO search VALUES ('a')",
      );
    });
  });
});

for (const format of IS_LONG ? (['mariadb', 'mysql'] as const) : (['mariadb'] as const))
  describeWith([...PROGRAMS, ...(format === 'mysql' ? MISSING_MYSQL : ['mariadbd'])], format, () => {
    test('an emptied database is a loss, and the INSERT of a procedure is no row', async () => {
      const resources = await openResources(onTestFinished);
      const path = await imagePath(format, await resources.directory());
      const { port, sql } = await startServer(format, path, resources);
      await sql(`CREATE DATABASE \`a\`\`b\`; USE \`a\`\`b\`;\nDELIMITER ;;
        CREATE PROCEDURE more() BEGIN\nINSERT INTO users VALUES (1, 1);\nINSERT INTO users VALUES (2, 2);\nEND;;`);
      const secrets = { db: { host: '127.0.0.1', port, MYSQL_ROOT_PASSWORD: PASSWORD } };
      const setup = { className: format, image: { path }, application: statefulSet('8Gi'), secrets };
      await expectLoss(setup, 'a`b', (isUsed) => sql(tablesSql(isUsed, '`'), 'a`b'));
    });
  });

describeWith([...PROGRAMS, ...(existsSync(PREFIX) ? [] : ['MongoDB'])], 'MongoDB', () => {
  test('an emptied database is a loss, and a view is not counted', async () => {
    const resources = await openResources(onTestFinished);
    const path = await mongodbPath(await resources.directory());
    const { port, command } = await startMongodb(resources);
    const setup = {
      className: 'mongodb',
      application: statefulSet('1Gi', { image: 'mongo:8' }),
      secrets: { db: { host: 'localhost', port } },
      image: { path },
    };
    await expectLoss(setup, 'shop', async (isUsed) => {
      await command({ dropDatabase: 1 }, 'shop');
      await command({ create: 'recent', viewOn: 'pings', pipeline: [] }, 'shop');
      for (const { name, length } of rowsOf(isUsed)) {
        const documents = Array.from({ length }, (_, _id) => ({ _id }));
        await command(length > 0 ? { insert: name, documents } : { create: name }, 'shop');
      }
    });
  });
});

describeWith(['awk'], 'the record', () => {
  test('tallies take only the room that the other contents leave', async () => {
    const contents = async (...lines: string[][]) => {
      const input = lines.flat().join('\n');
      return (await execa(locate('awk'), ['-f', 'charts/minutehand/scripts/shared/contents.awk'], { input }))
        .stdout;
    };
    for (const length of [60, 400]) {
      const names = Array.from({ length }, (_, index) => `tenant_${index}`);
      const others = [...names.map((name) => `databases ${name}`), 'missing One.', 'identity 7'];
      const text = await contents(
        names.map((name) => `tallies ${name}=${FULL}`),
        others,
      );
      const { tallies = [], ...rest } = JSON.parse(text);
      expect(rest).toEqual(JSON.parse(await contents(others)));
      expect(tallies.length > 30).toBe(length === 60);
      expect(text.length).toBeLessThan(3000);
    }
  });
});
