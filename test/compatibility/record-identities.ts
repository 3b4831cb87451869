/** Records a Backup of each server that identifies its data directory. */
import assert from 'node:assert/strict';
import { openCheckout } from './checkout.ts';
import { IDENTIFIED_SERVERS } from './identities.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

export interface IdentityRecording {
  readonly engine: string;
  /** As the server itself reported it. */
  readonly identity: string;
  readonly backups: StoredBackups;
}

export async function recordIdentities(root: string): Promise<IdentityRecording[]> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite } = await openCheckout(stack, root);
  const recordings: IdentityRecording[] = [];
  for (const [engine, start] of Object.entries(IDENTIFIED_SERVERS)) {
    const { setup, identity } = await start(resources, stack);
    const site = await ChartSite.open(setup, await resources.directory());
    const taken = await site.take();
    assert(taken.ok, `${taken.message}`);
    assert.equal(site.newest().contents.identity, identity);
    recordings.push({ engine, identity, backups: { ...storedBackupsOf(site), files: {} } });
  }
  return recordings;
}
