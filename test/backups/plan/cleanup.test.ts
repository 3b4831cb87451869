import { expect, test } from 'vitest';
import { historyPoolsOf, prunableRunFilter } from '#backups/plan/cleanup.ts';
import { backup, backupJob, GROUP, inputOf } from '#test/backups/driver/support/given.ts';

test.each([
  [{}, {}],
  [{ successfulHistoryLimit: 3 }, { succeeded: 3, inert: 3 }],
  [{ failedHistoryLimit: 0 }, { failed: 0, inert: 0 }],
  [
    { successfulHistoryLimit: 3, failedHistoryLimit: 1 },
    { succeeded: 3, failed: 1, inert: 1 },
  ],
])('the settings %j give the history limits %j', (settings, expected) => {
  const limits = historyPoolsOf(settings).map(({ phases, limit }) => [phases.join(), limit]);
  expect(Object.fromEntries(limits)).toStrictEqual(expected);
});

const OWNED = backup(undefined, { metadata: { ownerReferences: [{ uid: 'uid-order' }] } });

test.each([
  ['succeeded', 'an independent Backup', true, { objects: [backup()] }],
  ['succeeded', 'a Backup that it owns', false, { objects: [OWNED] }],
  ['succeeded', 'no listed Backup', false, {}],
  ['succeeded', "the Job driver's record", true, { annotations: { 'minutehand.dev/record': '{}' } }],
  ['failed', 'no listed Backup', true, {}],
  ['failed', 'unreadable Backups', false, { unreadable: [`${GROUP}/Backup`] }],
])('a %s BackupJob with %s can be pruned: %s', (phase, _title, expected, { annotations, ...given }) => {
  const isPrunable = prunableRunFilter(inputOf({ objects: [], ...given }).referents, 'shop');
  expect(isPrunable({ phase, object: backupJob({}, { metadata: { annotations } }) })).toBe(expected);
});
