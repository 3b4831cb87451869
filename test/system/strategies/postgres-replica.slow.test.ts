import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { APP, backUp, failed, linesOf, succeeded, useServer } from './postgres-backup.ts';
import { MIGRATION, RICH, SMALL, WRITES } from './postgres-cases.ts';
import { type Env, findPostgres, type Postgres, startPostgres } from './postgres-server.ts';
import { stateOf } from './postgres-state.ts';

describe.skipIf(!findPostgres(17))('with a streaming replica', () => {
  const primary = useServer(17);
  let replica: Postgres;
  beforeAll(async () => {
    const settings = ['max_standby_streaming_delay = -1', 'wal_retrieve_retry_interval = 200ms'];
    replica = await startPostgres(17, { primary: primary.env.PGPORT, settings });
  });
  afterAll(() => replica.stop());

  const holds = (query: string) =>
    until(query, async () => (await replica.sql(`SELECT ${query}`)) === 't' || undefined);
  const replayed = async () =>
    holds(`pg_last_wal_replay_lsn() >= '${await primary.sql('SELECT pg_current_wal_lsn()')}'`);
  const configure = (name: string, value: string) =>
    replica.sql(`ALTER SYSTEM SET ${name} = $$${value}$$; SELECT pg_reload_conf()`);
  async function change(name: string, value: string) {
    const before = await replica.sql(`SHOW ${name}`);
    await configure(name, value);
    onTestFinished(async () => void (await configure(name, before)));
  }
  async function dumpReplica(PGDATABASE: string, more: Env = {}) {
    const env = { ...APP, PGDATABASE, RESTORE_USER: 'postgres', RESTORE_MODE: 'exact', ...more };
    const { directory, ...result } = await replica.script('dump', env);
    const message = succeeded({ directory, ...result });
    return {
      warnings: linesOf('warning', message),
      contents: await readFile(join(directory, 'contents'), 'utf8'),
      notes: linesOf('note', message),
      standby: JSON.parse(await readFile(join(directory, 'roles'), 'utf8')).standby,
      restore: async () => succeeded(await primary.script('restore', { PGDATABASE }, directory)),
    };
  }

  test("a swap restore ends the replica's sessions, and keeps the previous database unchanged", async () => {
    const db = await backUp(primary, RICH);
    await db.sql(MIGRATION);
    const previous = await db.state();
    await replayed();
    onTestFinished(await replica.session('SELECT 1', db.name, 'app'));
    const message = await db.restoresExactly();
    expect(message).not.toMatch(/replica/);
    await replayed();
    await holds("NOT EXISTS (SELECT FROM pg_stat_activity WHERE usename = 'app')");
    expect(await stateOf(primary, message.match(/undo_\w+/)?.[0] ?? '', 'app')).toEqual(previous);
    expect(await primary.sql('\\l minutehand_new*')).toBe('');
  });

  test('a restore as an owner with CREATEDB ends replica sessions only if the capacity is given', async () => {
    const db = await backUp(primary, SMALL, { PGUSER: 'maker' });
    expect(await db.restoresExactly()).toMatch(/replicas still read.*DROP DATABASE undo_.*replica1/);
    await replayed();
    onTestFinished(await replica.session('SELECT 1', db.name, 'ro'));
    expect(await db.restoresExactly({ CAPACITY: '10Gi' })).not.toMatch(/replica/);
    await holds("NOT EXISTS (SELECT FROM pg_stat_activity WHERE usename = 'ro')");
  });

  test('a restore into the replica is rejected', async () => {
    const db = await backUp(primary, SMALL);
    await replayed();
    expect(failed(await db.restore({}, replica))).toMatch(/is a standby.*primary's PGHOST/);
  });

  test.each(['app', 'postgres'])(
    'a backup as %s of an idle, current standby has no warning',
    async (PGUSER) => {
      const db = await backUp(primary, SMALL);
      await replayed();
      await holds("pg_last_xact_replay_timestamp() < now() - interval '5s'");
      const backup = await dumpReplica(db.name, { PGUSER, STANDBY_WAIT_SECONDS: '1' });
      expect(backup.warnings).toBe('');
      expect(backup.contents).toMatch(
        new RegExp(
          `^databases ${db.name}\nlagSeconds 0\nidentity \\d+\n(compression zstd\n)?tallies ${db.name}=.+\n$`,
        ),
      );
      expect(backup.notes).toContain(`standby that was up to date at ${backup.standby.dataTime}`);
      expect(await backup.restore()).toMatch(/^destination: .*\noutcome: restored\n$/);
    },
  );

  test('a backup of a busy, current standby is not stale', async () => {
    const db = await backUp(primary, SMALL);
    await replayed();
    const writes = db.sql(`DO $$ BEGIN FOR i IN 1..200 LOOP
      INSERT INTO item DEFAULT VALUES; COMMIT; PERFORM pg_sleep(0.02); END LOOP; END $$`);
    expect((await dumpReplica(db.name)).contents).not.toContain('stale');
    await writes;
  });

  test.each<[string, (database: string) => Promise<unknown>]>([
    [
      'is not receiving',
      async () => {
        await change('primary_conninfo', `host=127.0.0.1 port=${primary.env.PGPORT} user=gone`);
        await holds('NOT EXISTS (TABLE pg_stat_wal_receiver)');
      },
    ],
    [
      'has paused its replay',
      async () => {
        await replica.sql('SELECT pg_wal_replay_pause()');
        onTestFinished(async () => void (await replica.sql('SELECT pg_wal_replay_resume()')));
      },
    ],
    ['delays its replay', () => change('recovery_min_apply_delay', '1h')],
    [
      'of log left to replay',
      async (database) => {
        onTestFinished(await replica.session('BEGIN; LOCK pg_description IN ACCESS SHARE MODE', 'postgres'));
        await primary.sql('BEGIN; LOCK pg_description; COMMIT');
        await primary.sql('CHECKPOINT', database);
      },
    ],
  ])(
    'a backup and its restore warn with the data\'s age for the standby problem "%s"',
    async (problem, cause) => {
      const db = await backUp(primary, SMALL);
      await replayed();
      await cause(db.name);
      await db.sql(WRITES);
      const backup = await dumpReplica(db.name, { STANDBY_WAIT_SECONDS: '2' });
      const { dataTime } = backup.standby;
      expect(backup.contents).toMatch(
        new RegExp(`lagSeconds [1-9]\\d*\nstale .*${problem}.* after ${dataTime} \\(00:0\\d:\\d\\d ago`),
      );
      expect(backup.notes).toContain(`Its data is from ${dataTime}`);
      expect(await backup.restore()).toContain(`standby that was behind. Its data is from ${dataTime}`);
      expect(await db.sql('SELECT count(*) FROM item')).toBe('1');
    },
  );

  test('a backup of the standby and its restore warn about unlogged tables', async () => {
    const db = await backUp(
      primary,
      `${SMALL} SET ROLE app; CREATE UNLOGGED TABLE cart(id serial PRIMARY KEY);
      INSERT INTO cart SELECT generate_series(1, 50); CREATE UNLOGGED TABLE "Page cache"();
      CREATE UNLOGGED TABLE parent(id int) PARTITION BY LIST (id)`,
    );
    expect(db.warnings).toBe('');
    expect(await db.restoresExactly()).not.toMatch(/unlogged/);
    await replayed();
    const backup = await dumpReplica(db.name);
    const names = /unlogged tables.*: public\."Page cache", public\.cart\./;
    expect(backup.contents).toMatch(names);
    expect(await backup.restore()).toMatch(names);
  });
});
