import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { failed, succeeded, useServer } from './postgres-backup.ts';
import { type Env, findPostgres } from './postgres-server.ts';

const TABLES = `CREATE TABLE items AS SELECT generate_series(1, 5000) AS id;
  CREATE TABLE later AS TABLE items; CREATE TABLE log (id int); CREATE TABLE stop ()`;
const rewrite = (table: string) => `ALTER TABLE ${table} ADD token uuid DEFAULT gen_random_uuid()`;
const AWAIT_DUMP =
  'WHILE NOT EXISTS (SELECT FROM pg_locks WHERE NOT granted) AND NOT EXISTS (TABLE stop) LOOP PERFORM pg_sleep(0.02); END LOOP';

for (const version of [17, 14, 18])
  describe.skipIf(!findPostgres(version))(`backing up a busy PostgreSQL ${version}`, () => {
    const server = useServer(version);
    let count = 0;

    async function createDatabase(more = '') {
      const name = `busy${++count}`;
      await server.sql(`CREATE DATABASE ${name}`);
      const sql = (text: string) => server.sql(text, name);
      await sql(`${TABLES}; ${more}`);
      return {
        sql,
        dump: (env: Env = {}) => server.script('dump', { PGDATABASE: name, ...env }),
        /** Runs the statements once, right before the first call of a program for which the condition holds. */
        async dumpWith(...hooks: [program: string, condition: string, text: string][]) {
          const bin = `${server.root}/${name}`;
          await mkdir(bin);
          for (const [program, condition, text] of hooks) {
            const hook = `if ${condition} && mkdir ${program}.done 2>/dev/null; then psql -Xqc "${text}"; fi`;
            const script = `#!/bin/sh\nPATH=${server.env.PATH}\n${hook}\nexec ${program} "$@"`;
            await writeFile(`${bin}/${program}`, script, { mode: 0o755 });
          }
          return server.script('dump', { PGDATABASE: name, PATH: `${bin}:${server.env.PATH}` });
        },
        /** Runs the statements, and leaves their transaction open. */
        async hold(text: string) {
          onTestFinished(await server.session(`BEGIN; ${text}`, name));
        },
        /** Runs the first statements at once. Runs the others and commits when the dump waits for a lock. */
        async migrate(first: string, then = '') {
          const text = `BEGIN; ${first}; SELECT 1;\nDO $$ BEGIN ${AWAIT_DUMP}; END $$; ${then}; COMMIT`;
          onTestFinished(await server.session(text, name));
        },
        /** Repeats a transaction until the test ends. */
        repeat(text: string) {
          const loop = sql(
            `DO $$ BEGIN WHILE NOT EXISTS (TABLE stop) LOOP ${text}; COMMIT; END LOOP; END $$`,
          );
          onTestFinished(async () => {
            await sql('INSERT INTO stop DEFAULT VALUES');
            await loop;
          });
        },
      };
    }

    async function expectComplete(dump: Awaited<ReturnType<typeof server.script>>) {
      expect(succeeded(dump)).not.toContain('warning');
      expect(await readFile(`${dump.directory}/contents`, 'utf8')).not.toContain('uncertain');
      const rows = await server.run('pg_restore', [
        '-a',
        '-titems',
        '-tlater',
        '-f-',
        `${dump.directory}/dump`,
      ]);
      expect(rows.match(/^\d+/gm)?.length).toBe(10_000);
    }

    test.each([
      ['a rewrite', rewrite('items'), ''],
      ['a reload', 'TRUNCATE items; INSERT INTO items TABLE later', ''],
      [
        'a swap with a copy',
        'CREATE TABLE copy AS TABLE items; DROP TABLE items; ALTER TABLE copy RENAME TO items',
        '',
      ],
      ['a migration that rewrites a table only after the snapshot', 'LOCK items', rewrite('later')],
    ])('a backup that starts during %s, beside a writer, has all rows', async (_, first, then) => {
      const db = await createDatabase();
      await db.migrate(first, then);
      db.repeat('INSERT INTO log VALUES (1); PERFORM pg_sleep(0.02)');
      await expectComplete(await db.dump());
    });

    test.each([1, 2])(
      'a role with a limit of %i connections gets the rows of a rewritten table',
      async (limit) => {
        const db = await createDatabase(`ALTER ROLE reader CONNECTION LIMIT ${limit}`);
        await db.migrate(rewrite('items'));
        await expectComplete(await db.dump({ PGUSER: 'reader', RESTORE_USER: 'postgres' }));
      },
    );

    test('a table that is created right before the snapshot, and rewritten after it, has its rows', async () => {
      const db = await createDatabase('DROP TABLE later');
      const dump = await db.dumpWith(
        ['mkfifo', 'true', 'CREATE TABLE later AS TABLE items'],
        ['pg_dump', '[ "$1" = -w ]', rewrite('later')],
      );
      await expectComplete(dump);
    });

    test("an extension's table that is reloaded after the other tables are locked has its rows", async () => {
      const db = await createDatabase(`CREATE EXTENSION citext; ALTER EXTENSION citext ADD TABLE later;
        UPDATE pg_extension SET extconfig = ARRAY['later'::regclass], extcondition = '{""}' WHERE extname = 'citext';
        CREATE TABLE filler AS SELECT md5(n::text) FROM generate_series(1, 20000) n`);
      await db.migrate('LOCK later', 'SELECT pg_sleep(2); TRUNCATE later; INSERT INTO later TABLE items');
      await expectComplete(await db.dump());
    });

    test('a lock that outlasts the wait fails the backup, unless its table is excluded', async () => {
      const db = await createDatabase();
      await db.hold(rewrite('log'));
      expect(failed(await db.dump({ LOCK_TIMEOUT_SECONDS: '1' }))).toContain('raise LOCK_TIMEOUT_SECONDS');
      await expectComplete(await db.dump({ LOCK_TIMEOUT_SECONDS: '2', EXCLUDE_TABLES: 'log' }));
    });

    test.each([
      ['exclusive locks', 'LOCK log', {}],
      ['truncations of a table whose rows are excluded', 'TRUNCATE log', { EXCLUDE_ROWS: 'log' }],
    ])('continuous short %s need only one dump', async (_, text, env) => {
      const db = await createDatabase();
      db.repeat(`${text}; PERFORM pg_sleep(0.05)`);
      const dump = await db.dump(env);
      await expectComplete(dump);
      expect(dump.stderr).not.toContain('starts again');
    });

    test('a table that is reloaded at every start of the dump is recorded as uncertain', async () => {
      const db = await createDatabase();
      db.repeat(`TRUNCATE log; INSERT INTO log VALUES (1); ${AWAIT_DUMP}`);
      await until(
        'the first reload',
        async () => (await db.sql("SELECT 1 FROM pg_locks WHERE relation = 'log'::regclass")) || undefined,
      );
      const dump = await db.dump();
      succeeded(dump);
      expect(await readFile(`${dump.directory}/contents`, 'utf8')).toContain(
        'uncertain The rows of public.log ',
      );
    });
  });
