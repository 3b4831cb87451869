import { existsSync, globSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { useServer } from '#test/system/strategies/postgres-backup.ts';
import { findPostgres } from '#test/system/strategies/postgres-server.ts';
import { stateOf } from '#test/system/strategies/postgres-state.ts';
import { succeeds } from './contract.ts';
import { Database, OWNER } from './postgres.ts';
import { ChartSite } from './site.ts';

/** Like the objects that Zalando's image adds to each database, with an extension that stock images lack. */
const OPERATOR = `
  CREATE EXTENSION pg_stat_statements;
  CREATE EXTENSION set_user;
  GRANT EXECUTE ON FUNCTION set_user(text) TO ro;
  CREATE SCHEMA metric_helpers;
  GRANT USAGE ON SCHEMA metric_helpers TO ro;
  CREATE VIEW metric_helpers.statements AS SELECT query FROM pg_stat_statements(true);
  CREATE VIEW metric_helpers.switched AS SELECT set_user('ro');
  COMMENT ON VIEW metric_helpers.switched IS 'needs the extension';
  GRANT SELECT ON ALL TABLES IN SCHEMA metric_helpers TO ro;`;
const SET_USER = `CREATE FUNCTION set_user(text) RETURNS text LANGUAGE sql AS 'SELECT $1';
  REVOKE ALL ON FUNCTION set_user(text) FROM PUBLIC; CREATE DOMAIN user_name AS text;`;

/** Like those that it adds to the database postgres. */
const SCHEDULER = `
  CREATE EXTENSION pg_cron;
  ALTER POLICY cron_job_policy ON cron.job USING (username = current_user OR pg_has_role('ro', 'MEMBER'));
  GRANT UPDATE (database, nodename) ON cron.job TO ro;
  GRANT USAGE ON SCHEMA cron TO ro;
  CREATE FUNCTION cron.schedule_in_database(text, text, text) RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN 1; END';
  GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA cron TO ro;
  SELECT cron.schedule('0 0 30 2 *', 'SELECT 1');
  CREATE EXTENSION file_fdw;
  CREATE SERVER pglog FOREIGN DATA WRAPPER file_fdw;
  CREATE TABLE postgres_log(message text, CHECK (false) NO INHERIT);
  CREATE FOREIGN TABLE postgres_log_0 () INHERITS (postgres_log) SERVER pglog OPTIONS (filename '/dev/null');`;

describeWith(['helm', 'rclone', 'busybox'], 'PostgreSQL extensions', () => {
  describe.skipIf(!findPostgres(17) || process.getuid?.() !== 0)('on 17', async () => {
    const { directory } = await suiteResources();
    const [server, stock] = [useServer(17, { hasOwnPrograms: true }), useServer(17)];

    /** The server has its own copy of the programs, so only it gets the extension. */
    async function withOperator(more = '') {
      const [folder] = globSync(join(server.root, '*/share/{,postgresql/}extension'));
      await writeFile(
        join(folder, 'set_user.control'),
        "default_version = '1'\ncomment = 'switches roles'\n",
      );
      await writeFile(join(folder, 'set_user--1.sql'), SET_USER);
      const db = await Database.on(server, 'the administrator');
      await server.sql(OPERATOR + more, 'app');
      db.set({ image: { path: stock.env.PATH } });
      const site = await ChartSite.open(db.setup, await directory());
      succeeds(await site.take());
      return { db, site };
    }

    test("an extension that the image lacks gives the test a warning, and the server's restore is exact", async () => {
      const { db, site } = await withOperator();
      expect(
        await site.verify("SELECT has_table_privilege('ro', 'metric_helpers.statements', 'SELECT')"),
      ).toEqual({
        ok: true,
        message: expect.stringContaining('skipped the extensions set_user'),
      });
      expect((await site.health()).state).toBe('healthy');
      const original = await db.state();
      await db.change();
      succeeds(await site.restoreNewest());
      expect(await db.state()).toEqual(original);
    });

    test('an extension that the image lacks fails the test if a column needs it', async () => {
      const { site } = await withOperator('CREATE TABLE people(name user_name)');
      expect(await site.verify()).toEqual({
        ok: false,
        message: expect.stringMatching(/set_user.*not available/),
      });
    });

    test("beside an administrator's extension, an owner with CREATEDB is told beforehand that there is no undo", async () => {
      const db = await Database.on(stock, OWNER);
      await stock.sql('ALTER ROLE app CREATEDB; CREATE EXTENSION cube', 'app');
      onTestFinished(async () => void (await stock.sql('ALTER ROLE app NOCREATEDB')));
      const site = await ChartSite.open(db.setup, await directory());
      succeeds(await site.take());
      expect(site.newest().notes).toContain('without a copy for undo');
      expect(await site.restoreNewest()).toMatchObject({
        ok: true,
        message: expect.stringMatching(/without a copy for undo: the role does not own .*EXTENSION.* cube/),
      });
    });

    test("an owner's restore onto a new server is exact after the CREATE EXTENSION that it names", async () => {
      const db = await Database.on(stock, OWNER);
      await stock.sql('CREATE EXTENSION cube; CREATE EXTENSION earthdistance', 'app');
      await db.sql('CREATE TABLE places AS SELECT ll_to_earth(1, 2)');
      const site = await ChartSite.open(db.setup, await directory());
      succeeds(await site.take());
      expect(site.newest().notes).toContain('as role app is in place, without a copy for undo');
      const original = await db.state();
      await stock.sql('DROP DATABASE app; CREATE DATABASE app OWNER app');
      const { message } = await site.restoreNewest();
      await stock.sql(/CREATE EXTENSION .* CASCADE/.exec(message)?.[0] ?? expect.fail(message), 'app');
      succeeds(await site.restoreNewest());
      expect(await db.state()).toEqual(original);
    });
  });

  describe.skipIf(!existsSync('/usr/lib/postgresql/15/lib/pg_cron.so') || !findPostgres(17))(
    'on 15',
    async () => {
      const { directory } = await suiteResources();
      const server = useServer(15, { settings: ['shared_preload_libraries = pg_cron'] });
      const stock = useServer(17);

      test('a customized pg_cron in the database postgres passes a test without it, and is restored exactly', async () => {
        const db = await Database.on(server, 'the administrator');
        await server.sql(SCHEDULER);
        const site = await ChartSite.open(db.setup, await directory());
        succeeds(await site.take());
        const state = () => stateOf(server, 'postgres', 'postgres');
        const original = await state();
        await server.sql('DELETE FROM cron.job');
        succeeds(await site.restoreNewest());
        expect(await state()).toEqual(original);
        expect(await server.sql('SELECT count(*) FROM cron.job')).toBe('1');
        await site.use({ ...db.setup, image: { path: stock.env.PATH } });
        expect(await site.verify()).toEqual({ ok: true, message: expect.stringContaining('pg_cron') });
      });
    },
  );
});
