import { readFile, rm } from 'node:fs/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { APP, backUp, LOGIN, linesOf, succeeded, useServer } from './postgres-backup.ts';
import { SMALL } from './postgres-cases.ts';
import { findPostgres, startPostgres } from './postgres-server.ts';

const HASH = /md5[0-9a-f]{32}|SCRAM-SHA-256\$|534352414d/;
const MAPPING = `CREATE EXTENSION postgres_fdw; CREATE SERVER erp FOREIGN DATA WRAPPER postgres_fdw;
  GRANT USAGE ON FOREIGN SERVER erp TO app;`;
const SETTINGS = `CREATE ROLE tenant ${LOGIN} CREATEDB; CREATE ROLE anon; CREATE ROLE plain ${LOGIN};
  GRANT SELECT ON item TO tenant, anon, PUBLIC;
  ALTER ROLE tenant SET app.tenant_id = 'secret=''7'' é'; ALTER ROLE tenant SET statement_timeout = '8s';
  ALTER ROLE tenant SET search_path = a, "B"; ALTER ROLE anon SET pgrst.db_schemas = 'secret';
  ALTER ROLE anon SET log_statement = none`;
const SETTINGS_STATE = `SELECT rolname, array(SELECT unnest(rolconfig) ORDER BY 1) FROM pg_roles
  WHERE rolname IN ('tenant', 'anon') ORDER BY 1`;
const OPTIONS = "SERVER erp OPTIONS (user 'reports', password 'example');";

for (const version of [17, 14, 18])
  describe.skipIf(!findPostgres(version))(`the accounts of PostgreSQL ${version}`, () => {
    const server = useServer(version);

    async function newServer() {
      const fresh = await startPostgres(version, { isNew: true, settings: ["log_statement = 'all'"] });
      onTestFinished(fresh.stop);
      return fresh;
    }

    test('a new server gets the logins but no privilege over itself, and no output has a hash', async () => {
      const db = await backUp(
        server,
        `${SMALL} CREATE ROLE "wéb \\ 'x'" ${LOGIN} IN ROLE app;
        SET password_encryption = md5; CREATE ROLE boss ${LOGIN} SUPERUSER; CREATE ROLE deputy ${LOGIN} IN ROLE boss;
        SET ROLE boss; CREATE FOREIGN DATA WRAPPER wrapper; CREATE EXTENSION pg_buffercache VERSION '1.2';
        CREATE FUNCTION noted() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END';
        CREATE EVENT TRIGGER noted ON sql_drop EXECUTE FUNCTION noted()`,
      );
      succeeded(await db.verify());
      const fresh = await newServer();
      await fresh.sql("CREATE ROLE ro LOGIN PASSWORD 'own' CONNECTION LIMIT 7");
      const existing = "SELECT * FROM pg_authid WHERE rolname IN ('ro', 'postgres') ORDER BY 1";
      const [before, start] = [
        await fresh.sql(existing),
        (await readFile(`${fresh.root}/log`, 'utf8')).length,
      ];
      const result = await db.restore({}, fresh);
      expect(linesOf('warning', succeeded(result))).toMatch(
        /ALTER ROLE boss SUPERUSER; ALTER ROLE maker CREATEDB; GRANT pg_read_all_data TO reader.*OWNER TO boss;/,
      );
      expect(result.message).not.toContain('PASSWORD');
      for (const user of ['app', `wéb \\ 'x'`])
        expect(await fresh.sql('TABLE item', db.name, user)).toBe('1');
      expect(await fresh.sql('SHOW is_superuser', db.name, 'boss')).toBe('off');
      await expect(fresh.sql('TABLE item', db.name, 'reader')).rejects.toThrow('permission denied');
      expect(await fresh.sql("SELECT extversion FROM pg_extension WHERE extname ~ 'buffer'", db.name)).toBe(
        '1.2',
      );
      expect(await fresh.sql(existing)).toBe(before);
      const log = (await readFile(`${fresh.root}/log`, 'utf8')).slice(start);
      const stored = [await readFile(db.file('roles'), 'utf8'), await readFile(db.file('contents'), 'utf8')];
      expect(HASH.exec([result.stdout, result.stderr, result.message, log, ...stored].join())).toBeNull();

      await fresh.sql(result.stdout.match(/^(ALTER|GRANT) .*;$/gm).join('\n'), db.name);
      expect(await fresh.sql('SELECT evtowner::regrole FROM pg_event_trigger', db.name, 'reader')).toBe(
        'boss',
      );
      await db.sql('DROP OWNED BY boss; DROP ROLE deputy, boss');
    });

    async function backUpSettings(more = '', env = {}) {
      const db = await backUp(server, `${SMALL} ${SETTINGS}; ${more}`, env);
      onTestFinished(
        async () => void (await db.sql('DROP OWNED BY tenant, anon; DROP ROLE tenant, anon, plain')),
      );
      return { db, fresh: await newServer() };
    }

    test('custom settings come back with the hashes, no output has them, and a login of PUBLIC is named', async () => {
      const { db, fresh } = await backUpSettings();
      const result = await db.restore({}, fresh);
      expect(succeeded(result)).not.toContain('lack settings');
      expect(result.message).toMatch(/had access through PUBLIC: plain, /);
      expect(await fresh.sql(SETTINGS_STATE)).toBe(await server.sql(SETTINGS_STATE));
      const files = await Promise.all(
        [`${fresh.root}/log`, db.file('roles')].map((one) => readFile(one, 'utf8')),
      );
      expect([result.stdout, result.stderr, result.message, ...files].join()).not.toMatch(
        /secret['=]|736563726574/,
      );
    });

    test('without the hashes, the result names the custom settings', async () => {
      const { db, fresh } = await backUpSettings();
      await rm(db.file('passwords'));
      expect(succeeded(await db.restore({}, fresh))).toContain(
        `need: ALTER ROLE anon SET "pgrst.db_schemas" TO '...'; ALTER ROLE tenant SET "app.tenant_id" TO '...';\n`,
      );
      expect(await fresh.sql('SELECT rolconfig FROM pg_roles WHERE rolname = $$anon$$')).toBe(
        '{log_statement=none}',
      );
    });

    test('a setting that the login may not make is printed, and does not fail the restore', async () => {
      const { db, fresh } = await backUpSettings('', { RESTORE_USER: 'app' });
      await fresh.sql(`CREATE ROLE app ${LOGIN} CREATEROLE; CREATE DATABASE ${db.name} OWNER app`);
      expect(succeeded(await db.restore({ ...APP, RESTORE_MODE: 'merge' }, fresh))).toMatch(
        /New roles lack settings.*"pgrst.db_schemas".* SET log_statement TO 'none';/,
      );
    });

    test('an existing role stays as it is, and the result has all that it lacks and nothing else', async () => {
      const grant = version >= 15 ? ['GRANT SET ON PARAMETER log_statement TO tenant;'] : [];
      const { db, fresh } = await backUpSettings(`GRANT anon TO tenant; ${grant}`);
      await fresh.sql(`CREATE ROLE anon; ALTER ROLE anon SET pgrst.db_schemas = 'own';
        ALTER ROLE anon SET log_statement = none; CREATE ROLE tenant; ALTER ROLE tenant SET search_path = a,"B"`);
      const before = await fresh.sql(SETTINGS_STATE);
      const result = await db.restore({}, fresh);
      const [, printed] =
        /^warning: Existing roles .*?: (.*)/m.exec(succeeded(result)) ?? expect.fail(result.message);
      expect(printed.split(/(?<=;) /)).toEqual([
        'ALTER ROLE tenant CREATEDB;',
        "ALTER ROLE tenant LOGIN PASSWORD '...';",
        expect.stringMatching(/^GRANT anon TO tenant\b/),
        ...grant,
        `ALTER ROLE tenant SET "app.tenant_id" TO '...';`,
        "ALTER ROLE tenant SET statement_timeout TO '8s';",
      ]);
      expect(await fresh.sql(SETTINGS_STATE)).toBe(before);
      await fresh.sql(printed);
      expect(succeeded(await db.restore({}, fresh))).not.toContain('tenant');
    });

    test('a role that was dropped on the same server comes back without a login', async () => {
      const db = await backUp(server, `${SMALL} CREATE ROLE former ${LOGIN}; GRANT SELECT ON item TO former`);
      await db.sql('DROP OWNED BY former; DROP ROLE former');
      expect(await db.restoresExactly()).toContain("ALTER ROLE former LOGIN PASSWORD '...';");
      expect(await db.sql("SELECT rolcanlogin, rolpassword FROM pg_authid WHERE rolname = 'former'")).toBe(
        'f|',
      );
    });

    test('an owner gets the statements for a role that it may not create, and CREATEROLE creates it', async () => {
      const db = await backUp(server, `${SMALL} CREATE ROLE helper ${LOGIN} IN ROLE app`, {
        RESTORE_USER: 'app',
      });
      const fresh = await newServer();
      await fresh.sql(`CREATE ROLE app ${LOGIN}; CREATE DATABASE ${db.name} OWNER app`);
      const merge = { ...APP, RESTORE_MODE: 'merge' };
      const printed = await db.restore(merge, fresh);
      expect(succeeded(printed)).toContain("CREATE ROLE helper LOGIN PASSWORD '...';");
      expect(printed.stdout).toContain('GRANT app TO helper');
      await fresh.sql('ALTER ROLE app CREATEROLE');
      succeeded(await db.restore(merge, fresh));
      expect(await fresh.sql('SELECT current_user', db.name, 'helper')).toBe('helper');
    });

    test('a login that cannot read the hashes takes a Backup without them, and without a warning', async () => {
      const db = await backUp(server, SMALL, APP);
      expect([db.warnings, await readFile(db.file('passwords'), 'utf8')]).toEqual(['', '']);
    });

    test.each([
      ['PUBLIC', 'app', 'postgres', true],
      ['app', 'reader', 'postgres', true],
      ['app', 'app', 'postgres', false],
      ['PUBLIC', 'postgres', 'postgres', false],
      ['PUBLIC', 'app', 'app', false],
    ])(
      'a mapping for %s, backed up by %s and restored by %s, is named: %s',
      async (role, from, to, isLost) => {
        const db = await backUp(server, `${SMALL} ${MAPPING} CREATE USER MAPPING FOR ${role} ${OPTIONS}`, {
          PGUSER: from,
        });
        const message = succeeded(await db.restore({ PGUSER: to }));
        expect(message.includes(`ALTER USER MAPPING: FOR ${role} SERVER erp.`)).toBe(isLost);
        expect(await db.sql('SELECT umoptions IS NULL FROM pg_user_mappings')).toBe(isLost ? 't' : 'f');
      },
    );
  });
