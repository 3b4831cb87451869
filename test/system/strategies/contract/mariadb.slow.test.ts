import { expect, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { describeWith } from '#test/system/strategies/pods.ts';
import { APP, describeMysql, failure, succeeds } from './mysql-cases.ts';
import { ATTACHMENT } from './mysql-engine.ts';

/** Writes what release 0.3.0 wrote: hexadecimal values, and nothing about the server. */
const RELEASED_DUMP = `MYSQL_PWD=$DB_PASSWORD mariadb-dump -h "$DB_HOST" -P "$DB_PORT" -u "$DB_USER" --single-transaction \
  --routines --events --hex-blob --max-allowed-packet=1G --add-drop-database --databases shop | gzip`;

describeWith(['mariadbd', 'mariadb-dump', 'helm'], 'MariaDB', async () => {
  const given = await describeMysql('mariadb');
  if (!IS_LONG) return;

  test("an attachment of 9 MB is restored by the application's user", async () => {
    const shop = await given(ATTACHMENT, APP);
    await shop.backUp();
    await shop.change();
    await shop.restoresExactly();
  });

  test('a dump of 0.3.0 with an attachment of 9 MB is restored by root, and by another user after the named fix', async () => {
    const shop = await given(`${ATTACHMENT}; DROP TABLE prices`, APP);
    const classes = { mariadb: { parameters: { dump: RELEASED_DUMP } } };
    await shop.use({ values: { classes } });
    await shop.backUp();
    await shop.use({});
    succeeds(await shop.site.verify());
    succeeds(await shop.site.restoreNewest({ user: 'root', passwordKey: 'password' }));
    await shop.change();
    const [, limit] = /SET GLOBAL max_allowed_packet = (\d+)/.exec(await shop.refuses('max_allowed_packet'));
    await shop.set('max_allowed_packet', Number(limit));
    await shop.restoresExactly();
  });

  test.each(['', '--skip-comments'])(
    "a class's own dump that leaves out a table (%s) is restored, and that table stays",
    async (flag) => {
      const shop = await given(
        'DROP DATABASE shop; CREATE DATABASE shop; USE shop; CREATE TABLE t AS SELECT 1; CREATE TABLE log AS SELECT 2',
      );
      const dump = RELEASED_DUMP.replace('--add-drop-database', `--ignore-table=shop.log ${flag}`);
      await shop.use({ values: { classes: { mariadb: { parameters: { dump } } } } });
      await shop.backUp();
      succeeds(await shop.site.verify('SELECT count(*) = 1 FROM shop.t'));
      await shop.sql('DELETE FROM t');
      await shop.restoresExactly();
    },
  );

  test.each([
    ['mysql', {}],
    ['drill', { database: '*' }],
  ])(
    'with the database %s in the restore Secret and the parameters %j, shop is restored',
    async (DB_NAME, parameters) => {
      const shop = await given();
      await shop.backUp();
      await shop.sql('DELETE FROM orders');
      await shop.use({ secrets: { ...shop.setup.secrets, 'db-restore': { DB_NAME } } });
      expect(await shop.site.restoreNewest(parameters)).toMatchObject({
        ok: true,
        destination: `database shop on 127.0.0.1:${shop.server.port}`,
      });
      expect(await shop.sql('SELECT count(*) FROM orders')).toBe('2');
    },
  );

  test('a MyISAM table makes the health unknown only if its database is selected', async () => {
    const shop = await given(
      'CREATE DATABASE old; CREATE TABLE old.cache (id int) ENGINE MEMORY; CREATE TABLE old.log (id int) ENGINE MyISAM',
    );
    await shop.backUp();
    expect((await shop.site.health()).state).toBe('unknown');
    await shop.use({ parameters: { databases: 'shop' } });
    await shop.backUp();
    expect((await shop.site.health()).state).toBe('healthy');
    expect(shop.site.newest().contents.excluded).toEqual(['database old']);
  });

  test.each([
    ['root', undefined, expect.stringMatching(/^\d{10}$/)],
    ["the application's user", APP, undefined],
  ])('a Backup by %s has an identity only if that login can read it', async (_login, role, identity) => {
    const { site } = await given('', role);
    succeeds(await site.take());
    expect(site.newest().contents.identity).toEqual(identity);
  });

  test('a MEMORY table is named in the record, and leaves the Plan healthy', async () => {
    const { site } = await given('CREATE TABLE sessions (id int) ENGINE MEMORY');
    succeeds(await site.take());
    expect(site.newest().contents.unchecked).toEqual([expect.stringContaining('shop.sessions uses MEMORY')]);
    expect((await site.health()).state).toBe('healthy');
  });

  const MOVE =
    'ALTER TABLE people ADD label text; UPDATE people SET label = name; ALTER TABLE people DROP name';

  test.each([
    ['a move to a new column', 'label', MOVE],
    [
      'a move to a new column of the same name',
      'name',
      `${MOVE}; ALTER TABLE people RENAME COLUMN label TO name`,
    ],
    // A needless second dump would have the new value.
    ['an ordinary write', 'name', "UPDATE people SET name = 'later'; ANALYZE TABLE people"],
  ])('after %s during the dump, the Backup has the original value in %s', async (_, column, change) => {
    const { site, sql } = await given(
      "CREATE TABLE gate (id int); CREATE TABLE people (id int, name text) AS SELECT 1 AS id, 'kept' AS name; DO sleep(1)",
    );
    const session = (condition: string) =>
      until(
        condition,
        async () =>
          (await sql(`SELECT id FROM information_schema.processlist WHERE ${condition}`)) || undefined,
        120_000,
      );
    const lock = sql('LOCK TABLE gate WRITE; DO sleep(300)').catch(() => undefined);
    const holder = await session("state = 'User sleep'");
    const backup = site.take();
    await session("state = 'Waiting for table metadata lock'");
    await sql(`${change}; KILL ${holder}`);
    await lock;
    succeeds(await backup);
    expect((await site.health()).state).toBe('healthy');
    succeeds(await site.verify(`SELECT ${column} = 'kept' FROM shop.people`));
  });

  test('a table that is versioned by transaction has its history recorded as missing', async () => {
    const { site } =
      await given(`CREATE TABLE exact (n int, s bigint unsigned AS ROW START, e bigint unsigned AS ROW END,
      PERIOD FOR SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING`);
    succeeds(await site.take());
    expect(site.newest().contents.missing).toEqual([expect.stringContaining('history')]);
  });

  test('a Backup that names the database mysql restores its tables too', async () => {
    const shop = await given('CREATE USER other');
    await shop.use({ parameters: { databases: 'mysql,shop' } });
    await shop.backUp();
    await shop.sql('DROP USER other');
    await shop.restoresExactly();
    expect(await shop.sql('FLUSH PRIVILEGES; SHOW GRANTS FOR other')).toContain('USAGE');
  });

  test.each([
    [{ databases: 'gone,lost' }, 'The server has no database gone'],
    [{ databases: '--version' }, 'The server has no database --version'],
    [{ passwordKey: 'port' }, 'The login is from Secret db'],
  ])('the parameters %j fail the backup with "%s"', async (parameters, message) => {
    const shop = await given();
    await shop.use({ parameters });
    expect(await shop.site.take()).toMatchObject(failure(message));
  });
});
