/** Records a tested Backup of MongoDB, the undo Backup of its restore, and the run history with that test. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { execa } from 'execa';
import { isOpenOrder } from '#backups/restore/open-restores.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type Setup, statefulSet } from '#test/system/strategies/contract/site.ts';
import { PREFIX, startMongodb } from '#test/system/strategies/mongodb.ts';
import { openCheckout } from './checkout.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

export interface MongodbRecording {
  /** The first Backup has the document 1, and the undo Backup has 1 and 2. */
  readonly backups: StoredBackups;
  /** The Plan and the Leases of its history. */
  readonly history: KubeObject[];
  /** The JSON of the release. */
  readonly restore: object;
  readonly restoreTests: object[];
}

export async function mongodbSetup(port: string, directory: string): Promise<Setup> {
  // The pod's user may be unable to enter the directory of the originals.
  const copy = join(directory, 'image');
  await execa('cp', ['-alT', PREFIX, copy]).catch(() => execa('cp', ['-aT', PREFIX, copy]));
  return {
    className: 'mongodb',
    application: statefulSet('1Gi', { image: 'mongo:8' }),
    secrets: { db: { host: 'localhost', port } },
    image: { path: `${copy}/bin:/usr/bin:/bin` },
  };
}

/** Runs `restore`, and the ticks and pods that it waits for. Returns its JSON. */
export async function completeRestore(site, run, line: string) {
  const running = run(`restore ${line} -n shop --yes --wait 10m -o json`);
  while (!(await Promise.race([running, setTimeout(100)])))
    if ([...site.all('BackupJob'), ...site.all('RestoreJob')].some(isOpenOrder)) await site.work();
  return JSON.parse(await running);
}

export async function recordMongodb(root: string): Promise<MongodbRecording> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite } = await openCheckout(stack, root);
  const { watchSite } = await import(join(root, 'test/backups/driver/support/watch-site.ts'));
  const server = await startMongodb(resources);
  const setup = await mongodbSetup(server.port, await resources.directory());
  const site = await ChartSite.open(setup, await resources.directory());
  const { run, tick } = watchSite(site);
  await server.insert(1);
  assert((await site.take()).ok);
  assert(!(await site.verify('unsupported')).ok);
  await tick();
  assert((await site.verify()).ok);
  await tick();

  await server.insert(2);
  const restore = await completeRestore(site, run, 'plan/nightly --backup-first');
  assert.deepEqual(await server.ids(), [1]);
  const { restoreTests } = JSON.parse(await run('explain plan/nightly -n shop -o json')).history;
  const history = [site.first('Plan'), ...site.all('Lease')];
  return { backups: storedBackupsOf(site), history, restore, restoreTests };
}
