import { expect, test } from 'vitest';
import { BACKUP_FINALIZERS, RESTORE_FINALIZERS } from '#backups/api/finalizers.ts';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import { backup, batchJob, inputOf, jobEnd, restoreJob } from '#test/backups/driver/support/given.ts';
import { AT, OTHER_DRIVER, TERMINATING } from '#test/backups/support/series.ts';

const terminating = (finalizers) => ({ metadata: { ...TERMINATING, finalizers } });
const RESTORE = restoreJob({}, terminating(RESTORE_FINALIZERS));
const restoreWorkload = (fields = {}) =>
  batchJob({}, { name: 'back-restore', owner: 'uid-restore', ...fields });

test.each([
  ['a terminating Backup', ['release'], [backup(undefined, terminating(BACKUP_FINALIZERS))]],
  [
    'a Backup that only has finalizers',
    [],
    [backup(undefined, { metadata: { finalizers: BACKUP_FINALIZERS } })],
  ],
  [
    'a Backup without its status',
    ['apply'],
    [backup({}, { metadata: { annotations: { 'minutehand.dev/artifact': '{}' } } })],
  ],
  ['a terminating RestoreJob with its Backup', ['release'], [RESTORE, backup()]],
  ['a terminating RestoreJob with its Job', ['release'], [RESTORE, restoreWorkload()]],
  ["a terminating RestoreJob with another driver's Job", [], [RESTORE, restoreWorkload({ pinned: '' })]],
])('%s gets the steps %j, and none from a driver that only observes', (_title, expected, objects) => {
  const verbs = (writer) =>
    JOB_DRIVER.works(inputOf({ objects, writer })).flatMap(({ steps }) => steps.map(({ verb }) => verb));
  expect([verbs('manage'), verbs('observe')]).toEqual([expected, []]);
});

const MARKED = { metadata: { annotations: { 'minutehand.dev/deleting': AT } } };

test.each([
  ['a finished Job', true, batchJob(jobEnd('Complete'))],
  ['a running Job', false, batchJob()],
  ['a finished RestoreJob', true, restoreJob({ phase: 'Failed' })],
  ['a running RestoreJob', false, restoreJob({ phase: 'Running' })],
  ['a marked Backup', true, backup(undefined, MARKED)],
  ['an unmarked Backup', false, backup()],
  ["another driver's marked Backup", false, backup(undefined, { ...MARKED, spec: OTHER_DRIVER })],
  ["a Backup's running Job", false, batchJob(), backup(undefined, MARKED)],
])('the self-check lets the driver delete %s: %s', (_title, expected, object, order = object) => {
  expect(JOB_DRIVER.mayEnd(object, order, 'delete')).toBe(expected);
});
