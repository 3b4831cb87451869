import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { APP, backUp, failed, startWithRoles, succeeded, useServer } from './postgres-backup.ts';
import { ADMINISTERED, LOOKALIKES, MIGRATION, RICH, SMALL, WRITES } from './postgres-cases.ts';
import { hasImages } from './postgres-images.ts';
import { findPostgres } from './postgres-server.ts';
import { stateOf } from './postgres-state.ts';

describe.skipIf(!findPostgres(17) || !hasImages)(
  'the PostgreSQL scripts as user 999 on a read-only root',
  () => {
    const server = useServer(17);

    test.each(['alpine', 'cloudnativepg', 'debian'])(
      'the programs of the %s image back up, test, swap, restore in place and merge',
      async (image) => {
        const db = await backUp(server, RICH + LOOKALIKES.replace(SMALL, ''), APP, "LOCALE 'C.utf8'");
        const env = { PGDATABASE: db.name, RESTORE_MODE: 'exact' };
        const dump = await server.script('dump', { ...env, ...APP }, undefined, image);
        expect(succeeded(dump)).not.toContain('warning');
        succeeded(await server.script('verify', {}, dump.directory, image));
        for (const more of [{}, APP, { RESTORE_MODE: 'merge' }]) {
          await db.sql(WRITES);
          succeeded(await server.script('restore', { ...env, ...more }, dump.directory, image));
          expect(await db.state()).toEqual(db.original);
        }
      },
      120_000,
    );

    test('without an entry in /etc/passwd, a restore test uses nss_wrapper or names the cause', async () => {
      const { directory } = await backUp(server, SMALL);
      // Only the dump's user can read it. In a pod, all containers have the same user.
      await rm(`${directory}/passwords`);
      succeeded(await server.script('verify', {}, directory, 'alpine without the mount'));
      const result = await server.script('verify', {}, directory, 'cloudnativepg without the mount');
      expect(failed(result)).toMatch(/User 999 is not in \/etc\/passwd/);
    });
  },
);

describe.skipIf(!findPostgres(17))('preloaded libraries', () => {
  const server = useServer(17, { settings: ["shared_preload_libraries = 'auto_explain, pg_prewarm'"] });
  const preloads = (list: string) => `SELECT current_setting('shared_preload_libraries') = '${list}'`;

  test("a restore test preloads the server's libraries, or those in PRELOAD_LIBRARIES", async () => {
    const db = await backUp(server, SMALL);
    succeeded(await db.verify({ CHECK: preloads('auto_explain,pg_prewarm') }));
    succeeded(await db.verify({ CHECK: preloads('auth_delay'), PRELOAD_LIBRARIES: 'auth_delay' }));
    expect(failed(await db.verify({ PRELOAD_LIBRARIES: 'absent' }))).toMatch(/"absent".*preloadLibraries/);
  });

  test("a role that cannot read shared_preload_libraries records its extensions' libraries instead", async () => {
    const db = await backUp(server, `${SMALL} CREATE EXTENSION pg_prewarm`, APP);
    succeeded(await db.verify({ CHECK: "SELECT current_setting('pg_prewarm.autoprewarm', true) = 'on'" }));
  });

  test('a library that the image lacks is skipped, and named if the restore test fails', async () => {
    const db = await backUp(server, SMALL);
    const record = await readFile(db.file('roles'), 'utf8');
    await writeFile(db.file('roles'), record.replace('auto_explain', 'rdsutils'));
    succeeded(await db.verify({ CHECK: preloads('pg_prewarm') }));
    expect(failed(await db.verify({ CHECK: 'SELECT false' }))).toMatch(/preloads rdsutils, which this image/);
  });

  test.skipIf(!existsSync('/usr/lib/postgresql/15/lib/pg_cron.so'))(
    'a database with pg_cron passes its test',
    async () => {
      const settings = ['shared_preload_libraries = pg_cron', 'cron.database_name = jobs'];
      const scheduler = await startWithRoles(15, { settings });
      onTestFinished(scheduler.stop);
      const text = `${SMALL} CREATE EXTENSION pg_cron; SELECT cron.schedule('0 0 30 2 *', 'SELECT 1')`;
      const db = await backUp(scheduler, text, { PGDATABASE: 'jobs' });
      succeeded(await db.verify({ CHECK: 'SELECT count(*) = 1 FROM cron.job' }));
    },
  );
});

describe.skipIf(!findPostgres(15) || !findPostgres(17))('after an upgrade from PostgreSQL 15 to 17', () => {
  const old = useServer(15);
  const server = useServer(17);
  const text = `${ADMINISTERED} CREATE VIEW public.monitored AS SELECT relname FROM pg_class WHERE false;
    GRANT SELECT ON public.monitored TO app;`;

  test.each([
    ['a superuser', {}],
    ['the owner', APP],
  ])('a backup by %s passes the restore test and restores exactly', async (_, env) => {
    const db = await backUp(old, text, env);
    succeeded(await server.script('verify', {}, db.directory));
    // Both states come from the newer pg_dump, because each version prints a schema in its own way.
    const target = { PGDATABASE: db.name, RESTORE_MODE: 'exact' };
    const upgraded = await backUp(
      server,
      text.replace('EXTENSION pg_stat_statements', "$& VERSION '1.10'"),
      target,
    );
    await upgraded.sql(MIGRATION);
    succeeded(await server.script('restore', { ...target, ...env }, db.directory));
    expect(await stateOf(server, db.name, 'app')).toEqual(upgraded.original);
  });

  test("a backup with an image that is too old names the Plan's annotation", async () => {
    const db = await backUp(server, SMALL);
    const result = await server.script('dump', { PATH: old.env.PATH, PGDATABASE: db.name });
    expect(failed(result)).toContain('annotation minutehand.dev/parameter.serverVersion to "17"');
  });

  test('an image that is too old is rejected with the parameter to pass', async () => {
    const { PATH } = old.env;
    const advice = /BackupClass parameter image to postgres:17, and pass --parameter image=postgres:17\./;
    const newer = await backUp(server, SMALL);
    expect(await newer.changesNothing({ PATH })).toMatch(advice);
    expect(failed(await newer.verify({ PATH }))).toMatch(advice);
    const older = await backUp(old, SMALL, APP);
    expect(failed(await older.restore({ PATH, PGDATABASE: newer.name }, server))).toMatch(advice);
  });
});

/** conda-forge builds PostgreSQL 16 without zstd. */
describe.skipIf(!findPostgres(16))('an image without zstd', () => {
  const server = useServer(16);
  const COMPRESSION_OFFSET = 11;
  const [GZIP, ZSTD] = [1, 3];

  test('a backup uses gzip, and a dump with zstd is rejected by a restore and a test', async () => {
    const db = await backUp(server, SMALL);
    const dump = await readFile(db.file('dump'));
    expect(dump[COMPRESSION_OFFSET]).toBe(GZIP);
    expect(await readFile(db.file('contents'), 'utf8')).not.toContain('compression');
    dump[COMPRESSION_OFFSET] = ZSTD;
    await writeFile(db.file('dump'), dump);
    const refusal = /compressed with zstd, and the pg_restore of this image was built without it/;
    expect(await db.changesNothing()).toMatch(refusal);
    expect(failed(await db.verify())).toMatch(refusal);
  });
});
