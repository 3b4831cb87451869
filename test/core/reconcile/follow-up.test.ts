import { expect, test } from 'vitest';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { objectsOf } from '#core/model/observed.ts';
import { followUpSettings, withCreated } from '#core/reconcile/follow-up.ts';
import { backupJob, inputOf } from '#test/backups/driver/support/given.ts';

test.each([
  [undefined, undefined],
  [10, 5],
  [4, 0],
])('after 2 deletes of schedules and 3 of orders, a budget of %s leaves %s', (maxDeletes, left) => {
  const changeSet = { counts: { deletes: 2, works: { deletes: 3 } }, works: [] };
  expect(followUpSettings({ maxDeletes }, changeSet).maxDeletes).toBe(left);
});

test('a created BackupJob replaces its earlier copy in the list', () => {
  const created = backupJob({ phase: 'Pending' });
  const { observed } = inputOf({ objects: [backupJob()] });
  expect(objectsOf(withCreated(observed, [created]), BACKUP_JOB)).toEqual([{ object: created }]);
});
