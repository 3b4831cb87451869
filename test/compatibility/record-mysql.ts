/** Records a Backup of MariaDB or MySQL and a killed restore of it, with a checkout's own driver, chart and test data. */
import assert from 'node:assert/strict';
import { until } from '#test/cluster/support/until.ts';
import type { Role } from '#test/system/strategies/contract/contract.ts';
import type { Shop } from '#test/system/strategies/contract/mysql-engine.ts';
import type { Format, Server } from '#test/system/strategies/contract/mysql-server.ts';
import { LOGGING, loggedChanges, replay } from './binary-log.ts';
import { openCheckout } from './checkout.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

export interface MysqlRecording {
  readonly backups: StoredBackups;
  /** The user who backed up and restored. */
  readonly user: string;
  /** The server's changes until the backup, then until the restore, and then until the kill. */
  readonly logs: readonly [original: string, changed: string, interrupted: string];
}

/** The objects, the rows and the journal of the half-restored database. */
async function halfRestoredState(server: Server): Promise<string> {
  const tables = await server.sql(`SELECT concat('CHECKSUM TABLE ', name, '; SHOW CREATE TABLE ', name, ';')
    FROM (SELECT concat('\`', table_name, '\`') name FROM information_schema.tables
      WHERE table_schema = 'shop' AND table_type <> 'VIEW') t ORDER BY name`);
  return server.sql(`USE shop; ${tables} SHOW FULL TABLES; SHOW TRIGGERS; SHOW EVENTS; SHOW CREATE DATABASE shop;
    SELECT routine_name FROM information_schema.routines WHERE routine_schema = 'shop';
    SELECT table_name, definer, view_definition FROM information_schema.views WHERE table_schema = 'shop' ORDER BY 1;
    SELECT script FROM minutehand_restore`);
}

async function waitForDisconnect(server: Server): Promise<void> {
  const count = "SELECT count(*) FROM information_schema.processlist WHERE host LIKE '127.0.0.1%'";
  await until('the killed sessions end', async () => (await server.sql(count)) === '0' || undefined);
}

export async function recordMysql(root: string, format: Format, role: Role): Promise<MysqlRecording> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite, imagePath, mysqlEngine, startServer } = await openCheckout(stack, root);
  const path = await imagePath(format, await resources.directory());
  const server = await startServer(format, path, resources, LOGGING);
  const engine = mysqlEngine(() => server, resources);

  let shop: Shop;
  const original = await loggedChanges(server, async () => {
    shop = await engine.prepare(role);
  });
  const originalState = await server.state();
  const site = await ChartSite.open(shop.setup, await resources.directory());
  const taken = await site.take();
  assert(taken.ok, `${taken.message}`);
  const backups = storedBackupsOf(site);

  const changed = await loggedChanges(server, shop.change);
  const changedState = await server.state();
  const interrupted = await loggedChanges(server, async () => {
    await engine.interrupt(shop, async (kill) => {
      await site.use(shop.setup);
      return site.restoreNewest({}, kill);
    });
    await waitForDisconnect(server);
  });
  const interruptedState = await halfRestoredState(server);

  // The tests depend on a faithful replay.
  await replay(server, [original]);
  assert.deepEqual(await server.state(), originalState);
  await replay(server, [original, changed]);
  assert.deepEqual(await server.state(), changedState);
  await replay(server, [original, changed, interrupted]);
  assert.equal(await halfRestoredState(server), interruptedState);
  return { backups, user: shop.user, logs: [original, changed, interrupted] };
}
