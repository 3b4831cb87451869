import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { failed, succeeded, useServer } from './postgres-backup.ts';
import { type Env, findPostgres } from './postgres-server.ts';

const TABLES = `CREATE TABLE items AS SELECT generate_series(1, 5000) AS id;
  CREATE TABLE later AS TABLE items; CREATE TABLE log (id int); CREATE TABLE stop ()`;
const rewrite = (table: string) => `ALTER TABLE ${table} ADD token uuid DEFAULT gen_random_uuid()`;
const LIVE = 'CREATE SCHEMA live; ALTER TABLE later SET SCHEMA live';
const SWAP = `CREATE SCHEMA fresh; CREATE TABLE fresh.later AS TABLE items;
  ALTER SCHEMA live RENAME TO previous; ALTER SCHEMA fresh RENAME TO live`;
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
        /**
         * Runs statements during each of the first dumps: `first` once the backup has compared the locked tables, and
         * before pg_dump reads their rows, and `last` when pg_dump has read them.
         */
        async dumpDuring(dumps: number, first: string, last = '') {
          const bin = `${server.root}/${name}`;
          await mkdir(bin);
          // pg_dump waits for its large table to get through the pipe, whose reader stops after the list of entries.
          const script = `#!/bin/bash
            PATH=${server.env.PATH}
            [ "$1" = -w ] && echo >>dumps && [ $(wc -l <dumps) -le ${dumps} ] || exec pg_dump "$@"
            set -o pipefail
            rm -f tmp.*/schemas-after
            pg_dump "\${@/--file=dump/--no-sync}" | {
              head -c 20000
              until [ -s tmp.*/schemas-after ]; do sleep 0.02; done
              psql -Xqc "${first}"
              cat
            } >dump || exit
            psql -Xqc "${last}"`;
          await writeFile(`${bin}/pg_dump`, script, { mode: 0o755 });
          await sql(`CREATE SCHEMA archive;
            CREATE TABLE archive.filler AS SELECT md5(n::text) FROM generate_series(1, 60000) n`);
          const dump = await server.script('dump', { PGDATABASE: name, PATH: `${bin}:${server.env.PATH}` });
          const read = (file: string) => readFile(`${dump.directory}/${file}`, 'utf8');
          return { ...dump, dumps: (await read('dumps')).length, contents: await read('contents') };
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

    async function expectComplete(dump: Awaited<ReturnType<typeof server.script>>, ...more: string[]) {
      expect(succeeded(dump)).not.toContain('warning');
      expect(await readFile(`${dump.directory}/contents`, 'utf8')).not.toContain('uncertain');
      const rows = await server.run('pg_restore', [
        '-a',
        '-titems',
        '-tlater',
        '-f-',
        ...more,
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

    test.each([
      ['is swapped', 2, SWAP, ''],
      ['is swapped, and the old one dropped', 2, SWAP, 'DROP SCHEMA previous CASCADE'],
      ['is swapped for one with other columns', 2, `${SWAP}; ALTER TABLE live.later RENAME id TO n`, ''],
      ['is swapped and put back', 2, SWAP, 'DROP SCHEMA live CASCADE; ALTER SCHEMA previous RENAME TO live'],
      ['is renamed', 2, 'ALTER SCHEMA live RENAME TO previous', ''],
      ['gets a grant and a neighbour', 1, 'GRANT USAGE ON SCHEMA live TO ro; CREATE SCHEMA other', ''],
      ['is renamed after its rows', 1, '', 'ALTER SCHEMA live RENAME TO previous'],
    ])('a schema that %s during the dump has all rows after %i dumps', async (_, dumps, first, last) => {
      const dump = await (await createDatabase(LIVE)).dumpDuring(1, first, last);
      await expectComplete(dump, ...(first.includes(SWAP) ? ['-Nprevious'] : []));
      expect(dump.dumps).toBe(dumps);
      expect(dump.contents).not.toContain('unchecked');
    });

    test.each([
      ['swapped', 'uncertain', 3, SWAP, 'DROP SCHEMA previous CASCADE'],
      ['given a right that it has', 'unchecked', 2, 'GRANT USAGE ON SCHEMA live TO ro', ''],
    ])('a schema that is %s during every dump is %s after %i dumps', async (_, kind, dumps, first, last) => {
      const db = await createDatabase(`${LIVE}; GRANT USAGE ON SCHEMA live TO ro`);
      const dump = await db.dumpDuring(9, first, last);
      succeeded(dump);
      expect(dump.contents.match(/^un\w+(?= .* the schema live )/gm)).toEqual([kind]);
      expect(dump.dumps).toBe(dumps);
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
