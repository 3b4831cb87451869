/** Records a Backup of PostgreSQL 17, which is compressed with zstd, and a restore of it with each outcome. */
import assert from 'node:assert/strict';
import type { KubeObject } from '#core/object/object.ts';
import type { RestoreOutcome } from '#kubernetes/pods/pod-report.ts';
import { Database } from '#test/system/strategies/contract/postgres.ts';
import { startWithRoles } from '#test/system/strategies/postgres-backup.ts';
import { openCheckout } from './checkout.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

export interface RestoresRecording {
  /** The Backup has the annotations that the restores left. */
  readonly backups: StoredBackups;
  readonly restoreJobs: Record<RestoreOutcome, KubeObject>;
}

export async function recordRestores(root: string): Promise<RestoresRecording> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite } = await openCheckout(stack, root);
  const server = await startWithRoles(17);
  stack.defer(server.stop);
  const db = await Database.on(server, 'the administrator');
  const site = await ChartSite.open(db.setup, await resources.directory());
  const taken = await site.take();
  assert(taken.ok, `${taken.message}`);

  await site.restoreNewest({ capacity: '1k' });
  // A container without any program cannot report its outcome.
  await site.use({ ...db.setup, image: { path: '/nonexistent' } });
  await site.restoreNewest();
  await site.use(db.setup);
  await site.restoreNewest();
  const [unchanged, silent, restored] = site.all('RestoreJob');
  return { backups: storedBackupsOf(site), restoreJobs: { unchanged, 'partly-changed': silent, restored } };
}
