/** The size of a SQLite file says little about its data. */

import { rm } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { succeeds } from './contract.ts';
import { ChartSite } from './site.ts';
import { EXTENSIONS, prepareClaim, sqliteImage } from './sqlite.ts';

const SCHEMA = `CREATE TABLE settings (name TEXT PRIMARY KEY, value TEXT); INSERT INTO settings VALUES ('a', 'b');
  CREATE TABLE threads (id INTEGER PRIMARY KEY, uri TEXT UNIQUE); CREATE TABLE comments (id INTEGER PRIMARY KEY, body TEXT);`;
const comments = (count: number) =>
  `INSERT INTO comments (body) SELECT hex(randomblob(200)) FROM generate_series(1, ${count});`;

describeWith(['helm', 'rclone', 'busybox', 'sqlite3'], 'SQLite', async () => {
  const { directory } = await suiteResources();

  async function healthAfter(first: string, change: string | undefined) {
    const { setup, sql, file } = await prepareClaim(
      await directory(),
      'delete',
      await sqliteImage(await directory()),
    );
    await rm(file);
    await sql(SCHEMA + first);
    const site = await ChartSite.open(setup, await directory());
    succeeds(await site.take());
    if (change === undefined) await rm(file);
    await sql(change ?? SCHEMA);
    succeeds(await site.take());
    return (await site.health()).state;
  }

  test('a VACUUM loses nothing', async () => {
    const purged = `${comments(5000)} DELETE FROM comments WHERE id > 100;`;
    expect(await healthAfter(purged, `${comments(20)} VACUUM;`)).toBe('healthy');
  });

  test('a DELETE of nearly all data is a loss', async () => {
    expect(await healthAfter(comments(1000), 'DELETE FROM comments WHERE id > 1')).toBe('failing');
  });

  test('a small database that has lost its volume is a loss', async () => {
    expect(await healthAfter(comments(30), undefined)).toBe('failing');
  });

  test('the tables of a search index count as none, also without its module', async () => {
    const { setup, sql } = await prepareClaim(await directory(), 'wal', await sqliteImage(await directory()));
    const site = await ChartSite.open(setup, await directory());
    succeeds(await site.take());
    const { tallies, liveBytes } = site.newest().contents;
    expect(liveBytes).toBe(8e6 + '12firstü'.length);
    const [create, ...hideModule] = EXTENSIONS['virtual table'];
    await sql(create, 'INSERT INTO own SELECT text FROM notes', ...hideModule);
    succeeds(await site.take());
    expect(site.newest().contents).toMatchObject({ tallies, liveBytes });
  });
});
