import { expect, test } from 'vitest';
import { backupRepairs, detachRepairs } from '#app/schedules/reset-anchor/backups.ts';
import { applyRepair } from '#app/schedules/reset-anchor/repair.ts';
import { backup, backupJob } from '#test/backups/driver/support/given.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';

const failing =
  (kind, ...writes) =>
  (store) => {
    for (const write of writes) store.failWrite(write, { kind, message: 'no' });
  };
const copyOf = (owner) =>
  backup(undefined, {
    metadata: { name: 'copy', uid: 'copy', annotations: { 'minutehand.dev/owner-uid': owner } },
  });

test.each([
  ['no obstacle', ['copy'], () => undefined],
  ['the copy of an interrupted command', ['copy'], (store) => store.put(copyOf('uid-order'))],
  ['another Backup under the new name', ['copy', 'nightly-1'], (store) => store.put(copyOf('other'))],
  [
    'a re-created Backup',
    ['nightly-1'],
    (store) => store.put(backup(undefined, { metadata: { uid: 'new' } })),
  ],
  ['a forbidden create', ['nightly-1'], failing('forbidden', 1)],
  ['two conflicts', ['copy'], failing('conflict', 1, 2)],
  ['three conflicts', ['nightly-1'], failing('conflict', 1, 2, 3)],
])(
  'with %s, renaming a Backup from the future leaves the Ready Backups %j',
  async (_title, expected, change) => {
    const store = memoryStore({ objects: [backup()] });
    const [repair] = backupRepairs(
      { store, options: {} },
      { backup: backup(), annotations: [], replacement: { name: 'copy', takenAt: 0 } },
    );
    change(store);
    await applyRepair(store, repair);
    const ready = store.objects().filter(({ status }) => status.phase === 'Ready');
    expect(ready.map(({ metadata }) => metadata.name).sort()).toEqual(expected);
  },
);

test.each([
  ['uid-order', 1],
  ['other', 0],
])('before a future BackupJob is deleted, a Backup with the owner %s gets %i repairs', (uid, count) => {
  const owned = backup(undefined, { metadata: { ownerReferences: [{ uid }] } });
  expect(detachRepairs({}, [owned], [backupJob()])).toHaveLength(count);
});
