/** Records a Backup of a MongoDB replica set, whose documents add up only after its oplog is replayed. */
import assert from 'node:assert/strict';
import { startMongodb } from '#test/system/strategies/mongodb.ts';
import { openCheckout } from './checkout.ts';
import { mongodbSetup } from './record-mongodb.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

/** The first account has paid 50 to the last one, after the dump has read the first. */
export const BALANCES = [50, ...Array(198).fill(100), 150];

export async function recordOplog(root: string): Promise<StoredBackups> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite } = await openCheckout(stack, root);
  const server = await startMongodb(resources, '--replSet=rs0', '--setParameter=enableTestCommands=1');
  await server.initiate([{ _id: 0, host: server.host }]);
  const documents = BALANCES.map((_, _id) => ({ _id, balance: 100 }));
  await server.command({ insert: 'accounts', documents }, 'shop');
  const setup = await mongodbSetup(server.port, await resources.directory());
  const site = await ChartSite.open(setup, await resources.directory());

  const add = (_id: number, balance: number) => ({
    update: 'accounts',
    updates: [{ q: { _id }, u: { $inc: { balance } } }],
  });
  const gate = await server.pauseCursors();
  const backup = site.take();
  await gate.reached();
  await server.transaction([add(0, -50), 'shop'], [add(199, 50), 'shop']);
  await gate.resume();
  assert((await backup).ok);
  assert(site.newest().contents.oplog);
  return storedBackupsOf(site);
}
