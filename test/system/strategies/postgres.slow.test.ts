import { existsSync } from 'node:fs';
import { readFile, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { documentedCommands } from './contract/contract.ts';
import {
  APP,
  backUp,
  failed,
  LOGIN,
  MERGE,
  startWithRoles,
  succeeded,
  useServer,
} from './postgres-backup.ts';
import {
  ADMINISTERED,
  DUPLICATE,
  GATED,
  MIGRATION,
  OUTDATED_CHECKS,
  RICH,
  SMALL,
  UNLOADABLE,
  UNQUALIFIED_CALLS,
  WRITES,
} from './postgres-cases.ts';
import { DEFAULT_IMAGE } from './postgres-images.ts';
import { findPostgres, startPostgres } from './postgres-server.ts';
import { stateOf } from './postgres-state.ts';

for (const version of [17, 15])
  describe.skipIf(!findPostgres(version))(`restoring on PostgreSQL ${version}`, () => {
    const server = useServer(version);

    test.each([
      ['exact mode as a superuser', ADMINISTERED, MIGRATION, {}, /kept as undo_/],
      ['exact mode with CREATEDB', RICH, MIGRATION, { PGUSER: 'maker' }, /kept as undo_/],
      ['exact mode without CREATEDB', RICH, MIGRATION, APP, /in place.*create database/],
      [
        "exact mode as the owner, with an administrator's objects present",
        ADMINISTERED,
        MIGRATION,
        APP,
        /in place/,
      ],
      [
        'merge mode as a superuser',
        `${ADMINISTERED} ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO ro`,
        WRITES,
        MERGE,
        /^destination: .*\noutcome: restored\n$/,
      ],
      [
        'merge mode as the owner',
        ADMINISTERED,
        WRITES,
        { ...MERGE, ...APP },
        /^destination: .*\noutcome: restored\n$/,
      ],
    ])('reproduces the original state in %s', async (_, text, change, env, message) => {
      const db = await backUp(server, text, env);
      await db.sql(change);
      expect(await db.state()).not.toEqual(db.original);
      expect(await db.restoresExactly()).toMatch(message);
    });

    test.each([true, false])(
      'a new server gets the roles and the database (roles recorded: %s)',
      async (recorded) => {
        const odd = `"Odd, ""role"" ${recorded}"`;
        const db = await backUp(
          server,
          `${RICH} CREATE ROLE ${odd} NOINHERIT CONNECTION LIMIT 3 VALID UNTIL '2030-01-01' IN ROLE ro;
        ALTER ROLE ${odd} SET search_path = a, "B"; GRANT SELECT ON item TO ${odd}`,
        );
        expect(await readFile(db.file('roles'), 'utf8')).not.toMatch(/md5|SCRAM|esame|staging/);
        if (!recorded) await rm(db.file('roles'));
        const fresh = await startPostgres(version, { isNew: true });
        onTestFinished(fresh.stop);
        if (!recorded) await rm(db.file('passwords'));
        const message = succeeded(await db.restore({ PGDATABASE: 'other' }, fresh));
        expect(message).toContain(
          recorded ? 'ALTER ROLE maker CREATEDB;' : "ALTER ROLE app LOGIN PASSWORD '...';",
        );
        if (recorded) await fresh.sql('ALTER ROLE maker CREATEDB');
        const roles = `\\du (app|ro|maker|${odd})\n\\drds ${odd}\nSELECT pg_has_role('maker', 'app', 'USAGE')`;
        if (recorded) expect(await fresh.sql(roles)).toBe(await server.sql(roles));
        await fresh.sql(`ALTER ROLE app ${LOGIN}`);
        const content = db.original.content.replace('citext|app', recorded ? '$&' : 'citext|postgres');
        expect(await stateOf(fresh, 'other', 'app')).toEqual({ ...db.original, content });
      },
    );

    test('disconnects clients that keep reconnecting', async () => {
      const db = await backUp(server, SMALL);
      await db.sql(WRITES);
      onTestFinished(await server.session('BEGIN; LOCK item', db.name, 'app'));
      const wait = 'SELECT pg_sleep(100) FROM pg_sequences WHERE last_value = 2';
      const clients = [1, 2, 3].map(() =>
        until('the restored data', () => db.sql(wait, 'app').catch(() => undefined)),
      );
      await db.restoresExactly();
      await Promise.all(clients);
    });
  });

describe.skipIf(!findPostgres(17))('special cases on PostgreSQL 17', () => {
  const server = useServer(17);

  test.each([
    ['the database named postgres', SMALL, { PGDATABASE: 'postgres' }, ''],
    [
      'a database with a long name and special characters',
      RICH,
      { PGDATABASE: `-É "a" 'b' $c\\ :d;`.padEnd(62, 'x') },
      '',
    ],
    [
      "another role's database",
      `${SMALL} ALTER DATABASE :"DBNAME" OWNER TO postgres;
      GRANT ALL ON DATABASE :"DBNAME" TO app; GRANT ALL ON SCHEMA public TO app`,
      APP,
      '',
    ],
    ['LATIN1', RICH, { PGDATABASE: 'latin' }, "ENCODING 'LATIN1'"],
    ['a database without the schema public', 'DROP SCHEMA public', {}, "LOCALE 'C.utf8'"],
    [
      'a database with a re-created schema public',
      `SET ROLE app; DROP SCHEMA public; CREATE SCHEMA public; ${SMALL}`,
      APP,
      '',
    ],
  ])('restores %s', async (_, text, env, options) => {
    const db = await backUp(server, text, env, options);
    expect(db.warnings).toBe('');
    await db.sql('CREATE SCHEMA later', 'app');
    await db.restoresExactly();
  });

  test.each([
    ['an in-place restore of a dump that cannot be loaded', UNLOADABLE, '', APP, /"item" does not exist/],
    [
      'a dump that fails to load after a role was created',
      `CREATE ROLE temp; GRANT USAGE ON SCHEMA public TO temp; ${UNLOADABLE}`,
      'DROP OWNED BY temp; DROP ROLE temp',
      MERGE,
      /"item" does not exist/,
    ],
    [
      'a merge with a newer dependent view',
      SMALL,
      'CREATE VIEW v AS TABLE item',
      MERGE,
      /view public.v depends.*restoreMode=exact/,
    ],
    [
      "another role's later table",
      SMALL,
      'CREATE TABLE theirs(); GRANT SELECT ON theirs TO app',
      APP,
      /differ.*theirs/,
    ],
    [
      "another role's changed rows",
      `${SMALL} CREATE TABLE theirs(i int); GRANT ALL ON theirs TO app`,
      'INSERT INTO theirs VALUES (1)',
      APP,
      /differ.*theirs/,
    ],
    [
      'a missing role',
      `${SMALL} CREATE ROLE gone; GRANT ALL ON item TO gone`,
      'DROP OWNED BY gone; DROP ROLE gone',
      APP,
      /lacks the roles gone.* run: CREATE ROLE gone;/,
    ],
    ['a merge that would lock the owner out', SMALL, '', { ...MERGE, PGUSER: 'reader' }, /objects of app/],
    [
      "another role's publication",
      `${SMALL} CREATE PUBLICATION theirs FOR TABLE item`,
      '',
      APP,
      /owner of publication/,
    ],
    ['an unknown mode', SMALL, '', { RESTORE_MODE: 'Exact' }, /"Exact" is unknown/],
  ])('a restore fails and changes nothing for %s', async (_, text, change, env, message) => {
    const db = await backUp(server, text, env);
    await db.sql(WRITES + change);
    expect(await db.changesNothing()).toMatch(message);
  });

  test.each([
    ['slot', "SELECT pg_create_logical_replication_slot('feed', 'pgoutput')"],
    ['subscription', "CREATE SUBSCRIPTION feed CONNECTION '' PUBLICATION p WITH (connect = false)"],
  ])('warns about a replication %s, and does not break it', async (_, text) => {
    const db = await backUp(server, SMALL + text);
    expect(db.warnings).toMatch(/^warning: .* feed must be dropped/);
    expect(await db.changesNothing()).toMatch(/would break .* feed/);
  });

  test('reports a revoked membership, and does not grant it', async () => {
    const db = await backUp(server, `${SMALL} CREATE ROLE former IN ROLE app`);
    await db.sql('REVOKE app FROM former');
    expect(await db.restoresExactly()).toMatch(/Existing roles lack .* GRANT app TO former\b/);
    expect(await db.sql("SELECT pg_has_role('former', 'app', 'MEMBER')")).toBe('f');
  });

  /** Runs the commands that a failed restore's message names, and returns their errors. */
  async function rescue(db, message: string): Promise<string> {
    const [, heading, page] = / see "(.*)" in (\S+\.md)/.exec(message);
    const commands = await documentedCommands(page, heading);
    const options = { cwd: db.directory, env: server.env, reject: false };
    return (await execa('sh', ['-c', commands], options)).stderr;
  }

  test('rows that violate checks fail a restore, and the named commands load them and the valid checks', async () => {
    const db = await backUp(server, OUTDATED_CHECKS);
    const errors = await rescue(db, await db.changesNothing());
    expect(errors.match(/ERROR:.*violate/g)).toHaveLength(3);
    const state = `SELECT (SELECT count(*) FROM "Booking"), (SELECT count(*) FROM visit),
      (SELECT string_agg(conname, ',') FROM pg_constraint WHERE contype = 'c' AND conname IN ('fits', 'positive'))`;
    expect(await server.sql(state, `${db.name}_rescued`)).toBe('100|100|positive');
  });

  test.each([
    ['UTF8', ''],
    ['LATIN1', "ENCODING 'LATIN1' LOCALE 'C'"],
    ['SQL_ASCII', "ENCODING 'SQL_ASCII' LOCALE 'C'"],
  ])(
    'calls without a schema fail a restore, and the named commands load every row in %s',
    async (encoding, options) => {
      // The test server's default client encoding is UTF8. Usually it is the database's, and the dump has that.
      const db = await backUp(server, UNQUALIFIED_CALLS, { PGCLIENTENCODING: encoding }, options);
      expect(await rescue(db, await db.changesNothing())).toBe('');
      const state = `SELECT count(*), md5(string_agg(boats::text, ',' ORDER BY id)), current_setting('server_encoding'),
      (SELECT datctype FROM pg_database WHERE datname = current_database()),
      (SELECT count(proconfig) FROM pg_proc WHERE oid >= 16384) FROM boats`;
      const rescued = await server.sql(state, `${db.name}_rescued`);
      expect(rescued).toBe(await db.sql(state));
      expect(rescued).toMatch(new RegExp(`^1000\\|\\w+\\|${encoding}\\|`));
    },
  );

  test.each([
    ['a swap', {}],
    ['a restore in place', APP],
  ])('a duplicate fails %s and the test, and the named commands load every row', async (_, env) => {
    const db = await backUp(server, DUPLICATE, env);
    expect(failed(await db.verify())).toMatch(/member_once.*Repair that object in the source/);
    const message = await db.changesNothing();
    expect(message).toContain('member_once');
    expect(await rescue(db, message)).toContain('errors ignored on restore: 1');
    const counts = 'SELECT (SELECT count(*) FROM item), (SELECT count(*) FROM member)';
    expect(await server.sql(counts, `${db.name}_rescued`)).toBe('1|101');
  });

  test('rejects a truncated dump', async () => {
    const db = await backUp(server, `${SMALL} INSERT INTO item SELECT generate_series(2, 9999)`);
    await truncate(db.file('dump'), (await stat(db.file('dump'))).size - 5000);
    for (const env of [{}, MERGE]) expect(await db.changesNothing(env)).toMatch(/end of file/);
    expect(failed(await db.verify())).toMatch(/end of file/);
  });

  test('a merge keeps newer objects, and the Secret can select exact mode instead', async () => {
    const db = await backUp(server, SMALL, MERGE);
    await rm(db.file('roles'));
    await db.sql('ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO ro; CREATE TABLE later AS SELECT 1');
    const newer = await db.state();
    await db.sql(WRITES);
    succeeded(await db.restore());
    expect(await db.state()).toEqual(newer);
    await db.restoresExactly({ RESTORE_MODE: 'exact', PGDATABASE: `postgresql:///${db.name}` });
  });

  test("the mode of a RestoreJob wins over the Secret's", async () => {
    const db = await backUp(server, SMALL, { RESTORE_MODE: 'merge' });
    await db.sql('CREATE TABLE later()');
    await db.restoresExactly({ REQUESTED_RESTORE_MODE: 'exact' });
  });

  test('a missing database fails a merge by default, and is created if the RestoreJob asks for the merge', async () => {
    const db = await backUp(server, SMALL, MERGE);
    await server.sql(`DROP DATABASE ${db.name}`);
    expect(failed(await db.restore())).toContain('does not exist');
    await db.restoresExactly({ REQUESTED_RESTORE_MODE: 'merge' });
  });

  test("a merge into another owner's database transfers the objects, and reports a role that loses access", async () => {
    const db = await backUp(server, SMALL, MERGE);
    await server.sql('CREATE DATABASE staging OWNER staging');
    expect(succeeded(await db.restore({ PGDATABASE: 'staging', PGUSER: 'staging' }))).toMatch(/now owns/);
    expect(await server.sql('TABLE item', 'staging', 'staging')).toBe('1');
    expect(succeeded(await db.restore({ PGDATABASE: 'staging' }))).toMatch(
      /no longer read.*staging.*restoreMode=merge/,
    );
  });

  test('restores keep the latest undo copy, the first for the same Backup and the first of the last day', async () => {
    const env = { PGDATABASE: 'undone', DEFAULT_RESTORE_MODE: 'exact' };
    const db = await backUp(server, SMALL, env);
    await db.sql(WRITES);
    const other = await server.script('dump', env);
    const copies = async () =>
      (await server.sql("SELECT datname FROM pg_database WHERE datname ~ '^undo_undone' ORDER BY 1")).split(
        '\n',
      );
    const restoreOther = async () => succeeded(await server.script('restore', env, other.directory));
    await db.sql(MIGRATION);
    const replaced = await db.state();
    await db.restoresExactly();
    await restoreOther();
    const message = await db.restoresExactly();
    const [first, latest] = await copies();
    expect(await stateOf(server, first, 'app')).toEqual(replaced);
    expect(message.match(/undo_\w+/g)).toEqual([latest, first]);

    const aged = first.replace(/\d{8}(?=_\d{9}_)/, '20200101');
    await server.sql(`ALTER DATABASE ${first} RENAME TO ${aged}`);
    await db.restoresExactly();
    expect(await copies()).toEqual([aged, latest, expect.any(String)]);
    await restoreOther();
    expect(await copies()).toEqual([latest, expect.any(String)]);
  });

  test("the restore test passes for an owner with an administrator's objects present", async () => {
    const db = await backUp(server, ADMINISTERED, APP);
    const message = succeeded(await db.verify({ CHECK: 'SELECT count(*) = 6 FROM note' }));
    expect(JSON.parse(message)).toEqual({ restoreSeconds: expect.any(Number) });
  });

  test.each([
    [32, true],
    [8, false],
  ])('with %i workers, the test and the restore of 1,000 tables both succeed: %s', async (workers, ok) => {
    const own = await startWithRoles(17, { settings: [`max_worker_processes = ${workers}`] });
    onTestFinished(own.stop);
    await own.sql('CREATE DATABASE metrics OWNER app');
    const tables = `SELECT format('CREATE TABLE metric_%s(id serial PRIMARY KEY, label text)', g)
      FROM generate_series(1, 1000) g \\gexec`;
    await own.sql(tables, 'metrics', 'app');
    const env = { ...APP, PGDATABASE: 'metrics', DEFAULT_RESTORE_MODE: 'exact' };
    const { directory } = await own.script('dump', env);
    for (const step of ['verify', 'restore'] as const) {
      const message = expect.stringContaining(ok ? '' : 'out of shared memory');
      expect(await own.script(step, env, directory), step).toMatchObject({ ok, message });
    }
  });

  test('a swap blocks a second restore, and the next one drops its database if it is killed', async () => {
    const db = await backUp(server, GATED);
    await db.sql(`${WRITES} CREATE ROLE gate`);
    const before = await db.state();
    const first = await db.start();
    await until(
      'the load',
      async () =>
        (await server.sql("SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'")) || undefined,
    );
    expect(failed(await db.restore())).toMatch(/Another restore/);
    first.kill();
    expect(failed(await first.done)).toMatch(/interrupted/);
    expect(await db.state()).toEqual(before);
    await server.sql('DROP ROLE gate');
    await db.restoresExactly();
    expect(await server.sql('\\l minutehand_new*')).toBe('');
  });

  test('SIGTERM after the COMMIT of a merge keeps the roles that the restore has created', async () => {
    // The index makes ANALYZE wait while the role "gate" exists.
    const db = await backUp(
      server,
      `${SMALL} CREATE ROLE member IN ROLE app;
      CREATE FUNCTION slow(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN
        WHILE current_query() ~* '^\\s*analyze' AND EXISTS (SELECT FROM pg_roles WHERE rolname = 'gate')
        LOOP PERFORM pg_sleep(0.05); END LOOP; RETURN $1; END $$;
      CREATE INDEX ON item (slow(id))`,
      MERGE,
    );
    await server.sql('DROP ROLE member; CREATE ROLE gate');
    const restore = await db.start();
    const sleeping = "FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
    await until('ANALYZE', async () => (await server.sql(`SELECT pid ${sleeping}`)) || undefined);
    restore.kill('SIGTERM');
    expect(failed(await restore.done)).toMatch(/interrupted/);
    await server.sql(`DROP ROLE gate; SELECT pg_terminate_backend(pid) ${sleeping}`);
    expect(await server.sql("SELECT count(*) FROM pg_roles WHERE rolname = 'member'")).toBe('1');
    await server.sql('DROP ROLE member');
  });

  test('backups and restores time out while waiting for locks and sessions', async () => {
    const env = { LOCK_TIMEOUT_SECONDS: '1' };
    const db = await backUp(server, SMALL, env);
    const end = await server.session('BEGIN; LOCK item IN ACCESS SHARE MODE', db.name);
    expect(await db.changesNothing(MERGE)).toMatch(/lock timeout/);
    expect(await db.changesNothing({ PGUSER: 'maker' })).toMatch(/being accessed/);
    await end();
    onTestFinished(await server.session('BEGIN; LOCK item', db.name));
    expect(failed(await server.script('dump', { ...env, PGDATABASE: db.name }))).toMatch(/holds the lock/);
  });

  test('a read-only role needs a second role for restores', async () => {
    const alone = await backUp(server, SMALL, { PGUSER: 'reader' });
    expect(alone.warnings).toMatch(/^warning: Role reader cannot restore/);
    expect(failed(await alone.verify())).toMatch(/role reader cannot restore/);
    const paired = await backUp(server, SMALL, { PGUSER: 'reader', RESTORE_USER: 'app' });
    expect(paired.warnings).toBe('');
    succeeded(await paired.verify());
  });

  test.each([
    ['SELECT true WHERE false', /did not return true/],
    ['VALUES (true), (NULL)', /did not return true/],
    ['SELECT true WHERE false; SELECT true', /did not return true/],
    ['SELECT true; TABLE absent', /check failed.*absent/],
  ])('the restore test with the check "%s" fails with %s', async (CHECK, message) => {
    const db = await backUp(server, SMALL);
    expect(failed(await db.verify({ CHECK }))).toMatch(message);
  });

  test.skipIf(DEFAULT_IMAGE === 'alpine')(
    'a restore into a server without the locale names the merge that works',
    async () => {
      const db = await backUp(server, SMALL, { PGDATABASE: 'localized' });
      const dump = `${db.directory}/dump`;
      await writeFile(
        dump,
        (await readFile(dump, 'latin1')).replace("LOCALE = 'C'", "LOCALE = 'X'"),
        'latin1',
      );
      expect(failed(await db.restore())).toMatch(/locale name.*restoreMode=merge/);
      succeeded(await db.restore({ REQUESTED_RESTORE_MODE: 'merge' }));
    },
  );

  // Alpine's C library accepts every locale name, which the host's cannot imitate.
  test.skipIf(!existsSync('/usr/share/i18n/locales/de_DE') || DEFAULT_IMAGE === 'alpine')(
    'the restore test compiles a missing locale',
    async () => {
      const db = await backUp(
        server,
        `CREATE COLLATION german (locale = 'C.utf8');
      UPDATE pg_collation SET collcollate = 'de_DE.utf8', collctype = 'de_DE.utf8' WHERE collname = 'german'`,
      );
      succeeded(await db.verify({ CHECK: "SELECT 'ä' < 'b' COLLATE german" }));
    },
  );

  describe.skipIf(!findPostgres(15))('with PostgreSQL 15', () => {
    const old = useServer(15);

    test('version 17 programs warn and restore, but fail the restore test', async () => {
      const { PATH } = server.env;
      const db = await backUp(old, RICH, { PATH });
      expect(db.warnings).toMatch(/^warning: .*serverVersion to "15"/);
      for (const env of [{}, MERGE]) {
        await db.sql(WRITES);
        await db.restoresExactly(env);
      }
      expect(failed(await db.verify({ PATH }))).toMatch(/pg_dump was 17.*serverVersion to "15"/);
    });

    test('version 15 programs fail the backup of a version 17 server', async () => {
      expect(failed(await server.script('dump', { PATH: old.env.PATH }))).toMatch(
        /server is 17.*serverVersion to "17"/,
      );
    });
  });
});
