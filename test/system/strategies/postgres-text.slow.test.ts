import { describe, expect, test } from 'vitest';
import { APP, backUp, MERGE, succeeded, useServer } from './postgres-backup.ts';
import { LOOKALIKES, WRITES } from './postgres-cases.ts';
import { findPostgres } from './postgres-server.ts';

describe.skipIf(!findPostgres(17))('a dump with text that looks like commands', () => {
  const server = useServer(17);

  test.each([
    ['a swap', {}],
    ['a restore in place', APP],
    ['a merge', MERGE],
  ])('is restored unchanged by %s', async (_, env) => {
    const db = await backUp(server, LOOKALIKES, env);
    await db.sql(env === MERGE ? WRITES : `${WRITES} COMMENT ON DATABASE :"DBNAME" IS 'later'`);
    expect(await db.restoresExactly()).not.toContain('phantom');
    expect(await db.sql('SELECT client, "USER" FROM served')).toBe('{7,8}|{7,8}');
    expect(await server.sql('\\du phantom')).toBe('');
  });

  test('is restored unchanged by a restore test', async () => {
    const db = await backUp(server, LOOKALIKES, APP);
    const CHECK = `SELECT client = '{7,8}' AND "ERROR" = client AND pasted() = current_setting('app.banner') FROM served`;
    succeeded(await db.verify({ CHECK }));
  });

  test.each([{}, APP])('is restored unchanged without standard_conforming_strings (%o)', async (env) => {
    const text = `${LOOKALIKES} ALTER DATABASE :"DBNAME" SET standard_conforming_strings = off`;
    const db = await backUp(server, text, env);
    await db.sql(`${WRITES} COMMENT ON DATABASE :"DBNAME" IS 'later'`);
    await db.restoresExactly();
  });
});
