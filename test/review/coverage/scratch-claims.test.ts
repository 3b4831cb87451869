import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { claim } from './objects.ts';

const VOLSYNC = 'volsync.backube/v1alpha1';

test.each([
  ['volsync-src-data-cache', 'ReplicationSource', VOLSYNC, 0],
  ['volsync-data-src', 'ReplicationSource', VOLSYNC, 0],
  ['volsync-dst-data-cache', 'ReplicationDestination', VOLSYNC, 0],
  ['volsync-data-dest', 'ReplicationDestination', VOLSYNC, 1],
  ['nightly-x7k2p', 'DataUpload', 'velero.io/v2alpha1', 0],
  ['data-work', 'Pod', 'v1', 0],
  ['data-files', 'Pod', 'v1', 1],
  ['upload', 'DataUpload', 'example.com/v1', 1],
])('the claim %s of a %s in %s has %i rows', async (name, kind, apiVersion, rows) => {
  const owned = claim({ name, ownerReferences: [{ apiVersion, kind, name: 'data', uid: 'u' }] });
  const { json } = await runOnObjects(['coverage'], [owned], { now: '2026-11-30T10:00:00Z' });
  expect(json.data).toHaveLength(rows);
});
