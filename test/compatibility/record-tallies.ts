/** Records the Backups of a SQLite database whose queues have drained once, with their tallies and floors. */
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { prepareClaim, sqliteImage } from '#test/system/strategies/contract/sqlite.ts';
import { openCheckout } from './checkout.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

const TABLES = ['users', 'teams', 'pages', 'links', 'queue_1', 'queue_2', 'queue_3', 'queue_4'];

/** A claim whose database `fill` replaces. It has no free pages unless `purged` rows were deleted from it. */
export async function prepareQueues(directory: () => Promise<string>) {
  const { setup, sql, file } = await prepareClaim(
    await directory(),
    'delete',
    await sqliteImage(await directory()),
  );
  async function fill({ lasting = 50, queued = 50, purged = 0 }) {
    const rows = (count: number) => `SELECT printf('row %d', value) FROM generate_series(1, ${count})`;
    await rm(file);
    await sql(
      ...TABLES.map((name) => `CREATE TABLE ${name} AS ${rows(name.startsWith('queue') ? queued : lasting)}`),
      `CREATE TABLE log AS ${rows(purged)}; DELETE FROM log`,
    );
  }
  return { setup, fill };
}

/** Only the newest Backup is left, as after retention, so only its floors show that the queues drain. */
export async function recordTallies(root: string): Promise<StoredBackups> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite } = await openCheckout(stack, root);
  const { setup, fill } = await prepareQueues(resources.directory);
  const site = await ChartSite.open(setup, await resources.directory());
  for (const queued of [0, 50]) {
    await fill({ queued, purged: 100_000 });
    assert((await site.take()).ok);
  }
  const { object, contents } = site.newest();
  assert.match(contents.tallies[0], /=50x8$/);
  assert.match(object.metadata.annotations['minutehand.dev/floors'], /=50x4"/);
  return { ...storedBackupsOf(site), setup: { ...setup, claims: {}, image: undefined }, objects: [object] };
}
