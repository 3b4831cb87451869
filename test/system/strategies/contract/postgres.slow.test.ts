import { describe, expect, onTestFinished, test } from 'vitest';
import { IS_LONG, withRepetitions } from '#test/support/test-length.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { startWithRoles, useServer } from '#test/system/strategies/postgres-backup.ts';
import { canMount } from '#test/system/strategies/postgres-images.ts';
import { findPostgres } from '#test/system/strategies/postgres-server.ts';
import { fails, passes } from '#test/system/strategies/stored-dumps.ts';
import { describeContract } from './contract.ts';
import { CLOUDNATIVE_PG, cluster, Database, OWNER, PACKAGED, postgres } from './postgres.ts';
import { ChartSite } from './site.ts';

describeWith(['helm', 'rclone', 'busybox'], 'PostgreSQL', async () => {
  const { directory } = await suiteResources();
  async function backUp(db: Database, parameters = {}) {
    const site = await ChartSite.open({ ...db.setup, parameters }, await directory());
    expect(await site.take()).toMatchObject({ ok: true });
    return site;
  }

  for (const version of withRepetitions([], [14, 15, 16, 18]))
    describe.skipIf(!findPostgres(version))(`${version}`, () => {
      const server = useServer(version, { settings: PACKAGED });
      const engine = postgres(() => server);
      describeContract(`postgres-${version}`, { ...engine, isBrief: true }, directory);
    });

  describe.skipIf(!findPostgres(17) || !canMount)('17', () => {
    const packaged = useServer(17, { settings: PACKAGED, volume: '512m' });
    const operated = useServer(17, { settings: CLOUDNATIVE_PG });
    const engine = postgres((role) => (role === OWNER ? operated : packaged));
    describeContract('postgres-17', engine, directory);
    if (!IS_LONG) return;

    test('an empty database beside another is failing, until the Plan names it', async () => {
      const db = await Database.on(operated, OWNER, '');
      await operated.sql('CREATE DATABASE photos');
      expect((await (await backUp(db)).health()).state).toBe('failing');
      const site = await backUp(db, { databases: 'app' });
      expect(site.newest().contents).toEqual({
        databases: ['app'],
        excluded: ['database photos'],
        compression: 'zstd',
        tallies: [expect.stringMatching(/^app=/)],
        identity: expect.stringMatching(/^\d{19}$/),
      });
      expect((await site.health()).state).toBe('healthy');
    });

    test('a login that may not read the system identifier gets a healthy Backup without an identity', async () => {
      const db = await Database.on(operated, OWNER);
      await operated.sql('REVOKE EXECUTE ON FUNCTION pg_control_system() FROM PUBLIC', 'app');
      const site = await backUp(db);
      expect(site.newest().contents).toEqual({
        databases: ['app'],
        compression: 'zstd',
        tallies: [expect.stringMatching(/^app=/)],
      });
      expect((await site.health()).state).toBe('healthy');
    });

    test('PGDATABASE in the Secret db-backup records the other databases as excluded', async () => {
      const db = await Database.on(operated, OWNER);
      await operated.sql('CREATE DATABASE photos');
      db.set({ secrets: { 'db-backup': { ...db.environment(), PGDATABASE: 'postgresql:///app' } } });
      expect((await backUp(db)).newest().contents).toEqual({
        compression: 'zstd',
        tallies: [expect.stringMatching(/^app=/)],
        identity: expect.stringMatching(/^\d{19}$/),
        databases: ['app'],
        excluded: ['database photos'],
      });
    });

    test('a wrong password fails with the Secret that it is from', async () => {
      const db = await Database.on(operated, OWNER);
      const site = await backUp(db);
      await site.use({
        ...db.setup,
        secrets: { ...db.setup.secrets, 'db-restore': { PGPASSWORD: 'wrong' } },
      });
      expect(await site.restoreNewest()).toMatchObject(fails('Secret <application>-restore.'));
      db.pointAt(operated, 'wrong');
      await site.use(db.setup);
      expect(await site.take()).toMatchObject(fails('The login is from Secret db-app.'));
    });

    test('into without CREATEDB is refused with the grant, and works once the database exists', async () => {
      const site = await backUp(await Database.on(operated, OWNER));
      expect(await site.restoreNewest({ into: 'copy' })).toMatchObject(fails('ALTER ROLE app CREATEDB'));
      await operated.sql('CREATE DATABASE copy OWNER app');
      expect(await site.restoreNewest({ into: 'copy' })).toMatchObject(passes());
      expect(await operated.sql('TABLE total', 'copy')).toBe('2');
    });

    test('an excluded table stops an exact restore, and a merge keeps it with all that it needs', async () => {
      const db = await Database.on(operated, OWNER);
      const write = 'INSERT INTO sales."Audit log"(item) SELECT max(id) FROM item;';
      await db.sql(`CREATE EXTENSION citext; CREATE DOMAIN label AS citext; CREATE TYPE pair AS (a label, b mood[]);
        CREATE FUNCTION good(mood, varchar) RETURNS bool RETURN true;
        CREATE TABLE sales."Audit log"(id bigserial, n int GENERATED ALWAYS AS IDENTITY, pair pair,
          good bool DEFAULT good('ok', ''), item int CONSTRAINT audited REFERENCES item); ${write}`);
      const site = await backUp(db, { excludeTables: 'sales."Audit log"' });
      expect(site.newest().contents.excluded).toEqual(['table sales."Audit log" in app']);
      await db.sql(write);
      const wanted = await db.state();
      await db.sql('DELETE FROM sales.line; INSERT INTO item DEFAULT VALUES');
      expect((await site.restoreNewest()).message).toMatch(/would drop these tables.*restoreMode=merge/);
      expect(await site.restoreNewest({ restoreMode: 'merge' })).toMatchObject(passes());
      expect(await db.state()).toEqual(wanted);

      await db.sql(`INSERT INTO item DEFAULT VALUES; ${write}`);
      expect((await site.restoreNewest({ restoreMode: 'merge' })).output).toContain('NOT VALID: audited.');
      expect(await db.sql('TABLE item; SELECT count(*) FROM sales."Audit log"')).toBe('1\n3');
    });

    test('an excluded partition stops a merge that replaces its parent', async () => {
      const text =
        'CREATE TABLE log(id int) PARTITION BY LIST (id); CREATE TABLE old PARTITION OF log DEFAULT';
      const site = await backUp(await Database.on(operated, OWNER, text), { excludeTables: 'old' });
      expect(await site.restoreNewest({ restoreMode: 'merge' })).toMatchObject(fails('detach them first'));
    });

    const readings = (rows: number) => `CREATE TABLE readings (id bigint PRIMARY KEY, body text);
      INSERT INTO readings SELECT g, repeat(md5(g::text), 28) FROM generate_series(1, ${rows}) g;`;
    const HIDDEN = `CREATE DATABASE photos; REVOKE CONNECT ON DATABASE photos FROM PUBLIC; \\c photos
      ${readings(140_000).replace('TABLE', 'UNLOGGED TABLE')}`;
    const AGED = `SELECT 'SELECT pg_switch_wal()', 'CHECKPOINT' FROM generate_series(1, 30) \\gexec`;
    const QUARTER = [
      ...CLOUDNATIVE_PG,
      'wal_keep_size = 128MB',
      'max_wal_size = 256MB',
      'min_wal_size = 32MB',
    ];
    const NO_ROOM = /volume of 256 MB, so \d+ MB are missing.*--parameter capacity.*was not changed/;

    test.each([
      ['that is 60% full is refused', 65_000, '', undefined, NO_ROOM],
      ['that an inaccessible database fills is refused', 25_000, HIDDEN, undefined, NO_ROOM],
      ['with little data and all the WAL that it keeps succeeds', 100, AGED, undefined, undefined],
      ['with a large WAL volume succeeds', 65_000, '', 256, undefined],
      ['with a small WAL volume is refused', 65_000, '', 128, /WAL volume of 128 MB, so \d+ MB are missing/],
    ])("the owner's restore on a Cluster %s", async (_, rows, history, log, refusal) => {
      const server = await startWithRoles(17, {
        settings: QUARTER,
        volume: '256m',
        logVolume: log && `${log}m`,
      });
      onTestFinished(server.stop);
      const db = await Database.on(server, OWNER, readings(rows));
      await server.sql(history);
      db.set({ application: cluster('256Mi', log && `${log}Mi`) });
      const site = await backUp(db);
      await db.sql('DELETE FROM readings WHERE id = 1');
      const { ok, isRetried, message } = await site.restoreNewest();
      expect({ ok, isRetried }, message).toEqual({ ok: !refusal, isRetried: false });
      expect(message).toMatch(refusal ?? '');
      expect(await db.sql('SELECT min(id) FROM readings')).toBe(ok ? '1' : '2');
    });
  });
});
