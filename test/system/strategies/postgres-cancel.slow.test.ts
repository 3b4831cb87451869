import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { documentedCommands, type Role, succeeds } from './contract/contract.ts';
import { Database, OWNER } from './contract/postgres.ts';
import { ChartSite } from './contract/site.ts';
import { describeWith, suiteResources } from './pods.ts';
import { useServer } from './postgres-backup.ts';
import { GATED, SMALL } from './postgres-cases.ts';
import { findPostgres } from './postgres-server.ts';

/** Their builds wait while the role "gate" exists. */
const GATED_INDEXES = `
  CREATE FUNCTION gated(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN
    IF to_regrole('gate') IS NOT NULL THEN PERFORM pg_sleep(600); END IF;
    RETURN n; END $$;
  CREATE INDEX ON item (gated(id));
  CREATE INDEX ON item (gated(-id));`;

/** The first index sorts 40 MB. The second fails in a session that shares its memory with another. */
const SORTED = `
  CREATE TABLE big AS SELECT repeat('x', 999) AS text FROM generate_series(1, 40000);
  CREATE INDEX ON big (text);
  CREATE FUNCTION alone(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$
    DECLARE memory text = current_setting('maintenance_work_mem');
    BEGIN ASSERT memory = '64MB', 'built with ' || memory; RETURN n; END $$;
  CREATE INDEX ON item (alone(id));`;

describeWith(['helm', 'rclone', 'busybox'], 'a restore of two PostgreSQL databases', async () => {
  const { directory } = await suiteResources();

  describe.skipIf(!findPostgres(17))('17', () => {
    const server = useServer(17);
    const inBoth = (text: string) => Promise.all(['app', 'wiki'].map((name) => server.sql(text, name)));
    const rows = () => inBoth('SELECT count(*) FROM item');
    const waiting = (event: string) =>
      server.sql(`SELECT pid FROM pg_stat_activity WHERE wait_event = '${event}'`);

    /** Each database has one row in the Backup, and two now. */
    async function backedUp(role: Role = 'the administrator', more = '') {
      const db = await Database.on(server, role, SMALL);
      await server.sql('CREATE DATABASE wiki OWNER app');
      await server.sql(GATED, 'wiki', 'app');
      await inBoth(more);
      const site = await ChartSite.open({ ...db.setup, parameters: { databases: '*' } }, await directory());
      succeeds(await site.take());
      await inBoth('INSERT INTO item DEFAULT VALUES');
      return site;
    }

    async function cancelAtEvent(site: ChartSite, event: string, meanwhile = async () => {}) {
      const cancel = new AbortController();
      const result = site.restoreNewest({}, cancel.signal);
      await until(event, async () => (await waiting(event)) || undefined);
      await meanwhile().finally(() => cancel.abort('SIGTERM'));
      // A restore that ignores the signal can also end unchanged, after a timeout.
      expect((await result).message).toContain('The restore was interrupted.');
      return result;
    }

    async function runDocumented(heading: string, variables = {}) {
      const commands = await documentedCommands('docs/backups/restore.md', heading);
      await execa('bash', ['-ec', commands], { env: { ...server.env, ...variables }, stdin: 'ignore' });
    }

    test.each<[Role, string, string, string[]]>([
      ['the administrator', 'unchanged', 'The databases were not changed.', ['2', '2']],
      [OWNER, 'partly-changed', 'without a copy for undo: app. Unchanged: wiki.', ['1', '2']],
    ])(
      'as %s, a cancellation while the second one loads gives the outcome %s',
      async (role, outcome, text, expected) => {
        const site = await backedUp(role);
        await server.sql('CREATE ROLE gate');
        expect(await cancelAtEvent(site, 'PgSleep')).toMatchObject({
          outcome,
          message: expect.stringContaining(text),
        });
        expect(await rows()).toEqual(expected);
        expect([await waiting('PgSleep'), await server.sql('\\l minutehand_new*')]).toEqual(['', '']);
      },
    );

    test('a cancellation while two indexes are built leaves both unchanged, and the next restore builds them', async () => {
      const site = await backedUp(undefined, GATED_INDEXES);
      await server.sql('CREATE ROLE gate');
      const building =
        "SELECT count(*) FROM pg_stat_activity WHERE query ~ '^CREATE INDEX' AND state = 'active'";
      const both = () => until('two builds', async () => (await server.sql(building)) === '2' || undefined);
      expect(await cancelAtEvent(site, 'PgSleep', both)).toMatchObject({ outcome: 'unchanged' });
      expect(await rows()).toEqual(['2', '2']);
      expect([await server.sql(building), await server.sql('\\l minutehand_new*')]).toEqual(['0', '']);
      await server.sql('DROP ROLE gate');
      succeeds(await site.restoreNewest());
      expect(await inBoth("SELECT count(*) FROM pg_indexes WHERE indexdef ~ 'gated'")).toEqual(['2', '2']);
    });

    test('a cancellation while the swap of the second one waits for a lock leaves both unchanged', async () => {
      const site = await backedUp();
      const end = await server.session("BEGIN; COMMENT ON DATABASE wiki IS 'locked'", 'postgres');
      expect(await cancelAtEvent(site, 'object').finally(end)).toMatchObject({ outcome: 'unchanged' });
      expect(await rows()).toEqual(['2', '2']);
    });

    test('a capacity with room for only one sort builds the indexes one by one', async () => {
      const site = await backedUp(undefined, SORTED);
      const only = { database: 'app' };
      const { message } = await site.restoreNewest({ ...only, capacity: '1Mi' });
      const capacity = `${Number(/can hold (\d+)Mi/.exec(message)[1]) + 16}Mi`;
      succeeds(await site.restoreNewest({ ...only, capacity }));
      expect((await site.restoreNewest(only)).message).toContain('built with 32MB');
    });

    test('a capacity that has room for only one of them is rejected before any change', async () => {
      const site = await backedUp(
        undefined,
        "CREATE TABLE big AS SELECT repeat('x', 999) FROM generate_series(1, 20000)",
      );
      const { message } = await site.restoreNewest({ capacity: '1Mi' });
      const capacity = `${Number(/can hold (\d+)Mi/.exec(message)[1]) + 16}Mi`;
      expect((await site.restoreNewest({ capacity })).message).toMatch(/Database wiki: The restore needs/);
      expect(await rows()).toEqual(['2', '2']);
    });

    test("the manual's undo fails while a restore runs, and brings the rows back afterwards", async () => {
      const site = await backedUp();
      const [COPY] = /undo_app\w+/.exec((await site.restoreNewest()).message);
      const undo = () => runDocumented('Undo a PostgreSQL restore', { DATABASE: 'app', COPY });
      await server.sql('CREATE ROLE gate');
      await cancelAtEvent(site, 'PgSleep', () =>
        expect(undo()).rejects.toThrow('ERROR:  A restore is running'),
      );
      await undo();
      expect(await rows()).toEqual(['2', '1']);
    });

    test("the manual's commands restore one table from a copy", async () => {
      succeeds(await (await backedUp()).restoreNewest({ database: 'app', into: 'copy' }));
      expect(await rows()).toEqual(['2', '2']);
      await runDocumented('One table', {
        DATABASE: 'app',
        COPY: 'copy',
        TABLE: 'public.item',
        TMPDIR: await directory(),
      });
      expect(await rows()).toEqual(['1', '2']);
    });
  });
});
