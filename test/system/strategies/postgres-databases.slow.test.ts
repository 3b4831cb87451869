import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { listItems } from '#backups/api/parameter-lists.ts';
import { DATABASE_PATTERNS, PATTERN_DATABASES } from '#test/support/database-patterns.ts';
import { describeWith, suiteResources } from './pods.ts';
import { useServer } from './postgres-backup.ts';
import { PASSWORD } from './postgres-server.ts';
import { fails, passes, podsOf } from './stored-dumps.ts';

const NAMES = ['billing', 'shop', 'wiki "é"'];

describeWith(['initdb'], 'PostgreSQL through an existing Secret', async () => {
  const { directory } = await suiteResources();
  const server = useServer(15);
  const address = () => ({ host: server.env.PGHOST, port: server.env.PGPORT });
  const bitnami = () => ({
    db: { ...address(), 'postgres-password': PASSWORD, password: 'of another role' },
  });
  const site = async (parameters = {}, secrets = bitnami()) => {
    const stored = await directory();
    const image = { path: server.env.PATH };
    const pods = podsOf({
      strategy: 'postgres-s3',
      parameters: { restoreMode: 'exact', ...parameters },
      secrets,
      directory: stored,
      image,
    });
    return { ...pods, stored };
  };
  const contents = () => Promise.all(NAMES.map((name) => server.sql('SELECT text FROM notes', name)));
  const damage = () =>
    Promise.all(NAMES.map((name) => server.sql("UPDATE notes SET text = 'damaged'", name)));

  beforeEach(async () => {
    await server.sql(
      "SELECT format('DROP DATABASE %I', datname) FROM pg_database WHERE datname !~ '^(postgres|template)' \\gexec",
    );
    for (const name of NAMES) {
      await server.sql(`CREATE DATABASE "${name.replaceAll('"', '""')}" OWNER app`);
      await server.sql('CREATE TABLE notes AS SELECT current_database()::text AS text', name, 'app');
    }
  });

  test('without parameters, all three databases are backed up, tested and restored', async () => {
    const pods = await site();
    expect(await pods.backUp()).toMatchObject(
      passes('note: The Backup has the databases billing, shop, wiki "é".'),
    );
    expect(await pods.verify('SELECT count(*) = 1 FROM notes')).toMatchObject(passes('restoreSeconds'));
    await damage();
    await server.sql('DROP DATABASE billing');
    expect(await pods.restore()).toMatchObject(
      passes('warning: billing: Database billing did not exist and was created.'),
    );
    expect(await contents()).toEqual(NAMES);
    expect(await pods.backUp(), 'the copies for undo are not backed up').toMatchObject(
      passes('billing, shop, wiki "é". To'),
    );
  });

  test('logins without a grant of their own come back with all databases, and are named with one', async () => {
    await server.sql('CREATE ROLE guest LOGIN; CREATE ROLE exporter LOGIN IN ROLE pg_monitor');
    await server.sql('GRANT SELECT ON notes TO PUBLIC', NAMES[2]);
    const pods = await site();
    await pods.backUp();
    await server.sql('DROP ROLE guest, exporter; ALTER ROLE maker NOCREATEDB');
    onTestFinished(
      async () => void (await server.sql('DROP ROLE IF EXISTS guest, exporter; ALTER ROLE maker CREATEDB')),
    );
    expect(await pods.restore({ database: NAMES[2] })).toMatchObject(
      passes('through PUBLIC: exporter, guest.'),
    );
    const { message } = await pods.restore();
    expect(message).toContain('has created the roles exporter, guest.');
    expect(message).toContain('GRANT pg_monitor TO exporter;');
    expect(message).not.toContain('PUBLIC');
    expect(message.match(/ALTER ROLE maker CREATEDB/g)).toHaveLength(1);
  });

  test('one database is restored alone, also under another name', async () => {
    const pods = await site();
    await pods.backUp();
    await damage();
    expect(await pods.restore({ database: 'shopp' })).toMatchObject(
      fails('has no database shopp. It has billing, shop, wiki "é". The database was not changed.'),
    );
    expect(await pods.restore({ into: 'copy' })).toMatchObject(fails('needs one database'));
    expect(await pods.restore({ database: 'billing', into: 'copy' })).toMatchObject(passes());
    expect(await pods.restore({ database: 'shop' })).toMatchObject(passes());
    expect([...(await contents()), await server.sql('TABLE notes', 'copy')]).toEqual([
      'damaged',
      'shop',
      'damaged',
      'billing',
    ]);
  });

  test('a database that cannot be restored fails the restore, before any is changed', async () => {
    const pods = await site();
    await pods.backUp();
    await damage();
    await server.sql("SELECT pg_create_logical_replication_slot('feed', 'pgoutput')", 'shop');
    const result = await pods.restore();
    await server.sql("SELECT pg_drop_replication_slot('feed')", 'shop');
    expect(result).toMatchObject(
      fails(
        'Database shop: A restore would break the replication slots feed. Stop their consumers and drop them first. The databases were not changed.\n',
      ),
    );
    expect(await contents()).toEqual(['damaged', 'damaged', 'damaged']);
    expect(await server.sql('\\l (minutehand_new|undo)*')).toBe('');
  });

  test('a check can give each database its own query', async () => {
    const pods = await site({ databases: 'billing, shop' });
    await pods.backUp();
    expect(await pods.verify("shop: SELECT text = 'shop'\n  FROM notes")).toMatchObject(passes());
    expect(await pods.verify('billing: SELECT true\nshop: SELECT false')).toMatchObject(
      fails('Database shop: The check returned false'),
    );
    expect(await pods.verify('wiki: SELECT true')).toMatchObject(fails('The check names the database wiki'));
  });

  test.each([
    ['shop: SELECT false\nshop: SELECT true', '', fails('returned false')],
    ['shop: SELECT false\nshop: SELECT true', 'shop', fails('returned false')],
    ['SELECT false\nshop: SELECT true', 'shop', fails('returned false')],
    ['-- rows\nshop: SELECT true; SELECT true;\n\nshop:\n  SELECT true\n', 'shop', passes()],
  ])('every query of the check %j counts if the Secret names "%s"', async (check, dbname, expected) => {
    const pods = await site(dbname ? {} : { databases: 'shop' }, { db: { ...bitnami().db, dbname } });
    await pods.backUp();
    expect(await pods.verify(check)).toMatchObject(expected);
  });

  test('a restore Secret that names the maintenance database restores all databases, including that one', async () => {
    await server.sql('CREATE TABLE notes AS SELECT 1');
    onTestFinished(async () => void (await server.sql('DROP TABLE notes')));
    const pods = await site({}, { ...bitnami(), 'db-restore': { PGDATABASE: 'postgres' } });
    await pods.backUp();
    await damage();
    await server.sql('TRUNCATE notes');
    expect(await pods.restore()).toMatchObject(passes('destination: databases billing, postgres, shop'));
    expect([...(await contents()), await server.sql('TABLE notes')]).toEqual([...NAMES, '1']);
  });

  test('a database whose dump fails leaves no artifact, unless it is excluded', async () => {
    await server.sql('CREATE TABLE private ()', 'shop');
    await server.sql('REVOKE CONNECT ON DATABASE billing FROM PUBLIC, app');
    const pods = await site({ user: 'app', passwordKey: 'postgres-password' });
    expect(await pods.backUp()).toMatchObject(fails('Database shop: permission denied for table private'));
    expect(await readdir(pods.stored)).toEqual([]);
    expect(await pods.backUp({ excludeDatabases: 'shop' })).toMatchObject(passes('has the databases wiki'));
  });

  test('a pattern leaves out its matches without a warning, unless databases names them', async () => {
    const pods = await site({ excludeDatabases: 'w*, s*p, pr_*', databases: '*, shop' });
    const result = await pods.backUp();
    expect(result).toMatchObject(passes('has the databases billing, shop. To'));
    expect(result.message).not.toContain('warning');
    expect(await pods.backUp({ excludeDatabases: '*', databases: '' })).toMatchObject(
      fails('excludeDatabases'),
    );
  });

  test.each([
    [{ excludeDatabases: 'billing\nshop\n' }, /^note: The Backup has the databases wiki "é"\. /],
    [{ databases: 'billing, shop\n' }, /^note: The Backup has the databases billing, shop\. /],
    [{ excludeDatabases: 'Shop' }, /^warning: The entry Shop in excludeDatabases .* the Backup has shop\./m],
    [
      { excludeDatabases: 'dropped' },
      /^note: These entries in excludeDatabases match no database: dropped\./m,
    ],
    [
      { excludeRows: 'audit tokens' },
      /^warning: The entry audit tokens in excludeRows .* has public\.audit\./m,
    ],
    [
      { excludeTables: 'Session' },
      /^warning: The entry Session in excludeTables .* has public\."Session"\./m,
    ],
    [{ excludeTables: '"Session"\n audit', excludeRows: 'public.tokens,' }, /^(?!.*(warning|match no))/s],
  ])('the lists %j give the message %s', async (parameters, expected) => {
    await server.sql('CREATE TABLE "Session" (); CREATE TABLE audit (); CREATE TABLE tokens ()', 'shop');
    expect(await (await site(parameters)).backUp()).toMatchObject({
      ok: true,
      message: expect.stringMatching(expected),
    });
  });

  test("an exclusion that matches nothing is reported for a Secret's only database too", async () => {
    const pods = await site({ excludeRows: 'note' }, { db: { ...bitnami().db, dbname: 'shop' } });
    expect(await pods.backUp()).toMatchObject(
      passes('warning: The entry note in excludeRows matches no table'),
    );
  });

  test('find_databases excludes the same databases as isExcludedDatabase', async () => {
    for (const name of PATTERN_DATABASES) await server.sql(`CREATE DATABASE "${name}"`);
    const script = `sql() { psql -XAtq -v ON_ERROR_STOP=1 -d "$@"; }
      tmp=$1 EXCLUDE_DATABASES=$2
      . "$0" && find_databases postgres && cat "$tmp/found"`;
    const file = resolve('charts/minutehand/scripts/postgres/selection.sh');
    for (const [list, expected] of DATABASE_PATTERNS) {
      const { stdout } = await execa(
        'bash',
        ['-c', script, file, await directory(), listItems(list).join()],
        {
          env: server.env,
        },
      );
      const found = stdout.split('\0');
      expect(
        PATTERN_DATABASES.filter((name) => found.includes(`excluded ${name}`)),
        list,
      ).toEqual(expected);
    }
  });

  test('500 excluded databases do not shorten the record of 150 others', async () => {
    const names = (prefix: string, length: number) => Array.from({ length }, (_, index) => prefix + index);
    const input = [...names('excluded database pr_', 500), ...names('databases tenant_', 150)].join('\n');
    const { stdout } = await execa('awk', ['-f', 'charts/minutehand/scripts/shared/contents.awk'], { input });
    expect(JSON.parse(stdout)).toMatchObject({ databases: names('tenant_', 150), truncated: ['excluded'] });
  });

  test("the owner's Secret of CloudNativePG gives a plain dump of its database", async () => {
    const pods = await site(
      { secret: 'db-app' },
      { 'db-app': { ...address(), username: 'app', password: PASSWORD, dbname: 'shop' } },
    );
    expect(await pods.backUp()).toMatchObject(passes());
    expect(await server.run('pg_restore', ['-l', join(pods.stored, 'dump')])).toContain('dbname: shop');
    await damage();
    expect(await pods.restore({ database: 'billing' })).toMatchObject(fails('It has shop.'));
    expect(await pods.restore()).toMatchObject(passes());
    expect(await contents()).toEqual(['damaged', 'shop', 'damaged']);
    await damage();
    const superuser = { db: { ...address(), username: 'postgres', password: PASSWORD, dbname: '*' } };
    const later = podsOf({
      strategy: 'postgres-s3',
      parameters: {},
      secrets: superuser,
      directory: pods.stored,
    });
    expect(await later.restore(), 'a Secret that names no database').toMatchObject(passes());
    expect(await contents()).toEqual(['damaged', 'shop', 'damaged']);
  });

  test('the Secret db-backup wins over a Secret named after the application, but not over one that the Plan names', async () => {
    const { PATH: _, ...own } = server.env;
    const secrets = { ...bitnami(), 'db-backup': { ...own, PGDATABASE: 'shop' } };
    expect((await (await site({}, secrets)).backUp()).message).not.toContain('has the databases');
    expect(await (await site({ secret: 'db' }, secrets)).backUp()).toMatchObject(
      passes('has the databases billing'),
    );
  });

  test.each([
    [{ secret: 'gone' }, 'Secret gone does not exist in this namespace'],
    [{ passwordKey: 'pass' }, 'passwordKey to one of: host password port postgres-password'],
    [{ passwordKey: '../other/x' }, 'must be a key of a Secret'],
    [{ service: 'db.bank' }, 'must be the name of a Service in this namespace'],
    [{ service: 'db,other' }, 'must be the name of a Service in this namespace'],
    [{ port: '5432 host=other' }, 'must be a number'],
    [{ databases: 'sho,shopp' }, 'The server has no database sho, shopp.'],
    [{ databases: 'host=other' }, 'The server has no database host=other.'],
    [{ databases: '$(PGPASSWORD)' }, 'The server has no database $(PGPASSWORD).'],
  ])('the parameters %j fail the backup with "%s"', async (parameters, message) => {
    expect(await (await site(parameters)).backUp()).toMatchObject(fails(message));
  });

  test('a backup exits with 66 only if the server is empty, or lacks all databases that the Plan names', async () => {
    const sites = [
      await site({ excludeDatabases: [...NAMES, 'postgres'].join() }),
      await site({ databases: 'gone' }),
      await site({ databases: 'gone,shop' }),
      await site({}, { db: { ...bitnami().db, dbname: 'gone' } }),
    ];
    const codes = () => Promise.all(sites.map(async (pods) => (await pods.backUp()).exitCode));
    expect(await codes()).toEqual([1, 66, 0, 1]);
    for (const name of NAMES) await server.sql(`DROP DATABASE "${name.replaceAll('"', '""')}"`);
    expect(await codes()).toEqual([66, 66, 66, 66]);
  });

  test('a database name that is a connection string is rejected as the target', async () => {
    const pods = await site({ databases: 'shop' });
    await pods.backUp();
    expect(await pods.restore({ into: 'port=1' })).toMatchObject(fails('cannot be selected by name'));
  });

  test.for([
    [-1, 4],
    [5, 1],
  ])(
    'a large dump is restored exactly by a role with the connection limit %i, in %i sessions',
    async ([limit, jobs]) => {
      const tables = ['a', 'b', 'c', 'd'];
      await server.sql(`ALTER ROLE app CREATEDB CONNECTION LIMIT ${limit}`);
      onTestFinished(async () => void (await server.sql('ALTER ROLE app NOCREATEDB CONNECTION LIMIT -1')));
      // The generated column is computed again by the session that loads the row.
      await server.sql(
        'CREATE FUNCTION session() RETURNS int IMMUTABLE LANGUAGE sql RETURN pg_backend_pid()',
        'shop',
        'app',
      );
      for (const table of tables)
        await server.sql(
          `CREATE TABLE ${table} (id int PRIMARY KEY, text text, pid int GENERATED ALWAYS AS (session()) STORED);
        INSERT INTO ${table} SELECT n, sha512('${table}'::bytea || n::text::bytea) FROM generate_series(1, 60000) n`,
          'shop',
          'app',
        );
      const summary = (what: string) =>
        server.sql(
          `SELECT ${what} FROM (${tables.map((one) => `TABLE ${one}`).join(' UNION ALL ')}) rows`,
          'shop',
        );
      const original = await summary('sum(hashtext(text) # id)');
      const pods = await site({ databases: 'shop', user: 'app', passwordKey: 'postgres-password' });
      await pods.backUp();
      await server.sql('TRUNCATE a', 'shop');
      expect(await pods.restore()).toMatchObject(passes('The previous database is kept'));
      expect(await summary('sum(hashtext(text) # id), count(DISTINCT pid)')).toBe(`${original}|${jobs}`);
    },
  );

  describe('tables that are left out', () => {
    const parameters = { databases: 'shop', excludeTables: 'cache*', excludeRows: 'public.log, "Odd one"' };
    beforeEach(() =>
      server
        .sql(
          'CREATE TABLE cache_a AS SELECT 1; CREATE TABLE log AS SELECT 1 AS id; CREATE TABLE "Odd one" ()',
          'shop',
          'app',
        )
        .then(() => {}),
    );

    test('a restore that would remove their rows needs discardExcluded, and then names them', async () => {
      const pods = await site(parameters);
      expect(await pods.backUp()).toMatchObject(
        passes('leaves out the tables public.cache_a and the rows of public."Odd one", public.log.'),
      );
      expect(await pods.verify('SELECT count(*) = 0 FROM log')).toMatchObject(passes());
      expect(await pods.restore()).toMatchObject(
        fails(
          'leaves out public.cache_a, so a restore would drop these tables, and remove the rows of public.log',
        ),
      );
      expect(await pods.restore({ restoreMode: 'merge' })).toMatchObject(fails('leaves out public.log, so'));
      expect(await server.sql('TABLE log UNION ALL TABLE cache_a', 'shop')).toBe('1\n1');
      const { message } = await pods.restore({ discardExcluded: 'true' });
      expect(message).toMatch(
        /not restored: public.cache_a\.\n.*now empty.*: public."Odd one", public.log\./,
      );
      expect(await server.sql("SELECT count(*), to_regclass('cache_a') FROM log", 'shop')).toBe('0|');
      expect(await pods.restore(), 'nothing is left to lose').toMatchObject(passes('now empty'));
    });

    test('a view of a table that is left out gives a warning', async () => {
      await server.sql('CREATE VIEW hits AS TABLE cache_a', 'shop', 'app');
      expect(await (await site(parameters)).backUp()).toMatchObject(
        passes('public.hits needs public.cache_a'),
      );
    });

    test('a foreign key to rows that are left out gives a warning, and fails the restore test', async () => {
      await server.sql(
        'ALTER TABLE log ADD UNIQUE (id); CREATE TABLE uses (id int REFERENCES log (id)); INSERT INTO uses VALUES (1)',
        'shop',
        'app',
      );
      const pods = await site(parameters);
      expect(await pods.backUp()).toMatchObject(
        passes('warning: shop: A restore will fail, because public.uses needs public.log'),
      );
      expect(await pods.verify()).toMatchObject(fails('violates foreign key'));
    });
  });
});
