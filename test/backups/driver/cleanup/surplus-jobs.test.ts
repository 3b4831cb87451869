import { expect, test } from 'vitest';
import { finishedJobReads, planFinishedJobs } from '#backups/driver/cleanup/finished-jobs.ts';
import { surplusJobs } from '#backups/driver/cleanup/surplus-jobs.ts';
import { formatInstant } from '#core/time/instant.ts';
import {
  backup,
  backupJob,
  batchJob,
  DRIVER_GROUP,
  GROUP,
  inputOf,
  jobEnd,
  restoreJob,
} from '#test/backups/driver/support/given.ts';
import { TERMINATING } from '#test/backups/support/series.ts';
import { at } from '#test/support/given-tick.ts';

const NOW = inputOf({ objects: [] }).now;
const [HOUR, DAY] = [3600, 86_400];
const MODE = `${DRIVER_GROUP}/mode`;
const OWNER_KINDS = { backup: 'BackupJob', restore: 'RestoreJob', verify: 'Backup', delete: 'Backup' };

/** A Job that ended this many seconds ago. That number is also its name. */
function job(
  age,
  { mode = 'backup', end = 'Complete', owner = 'db-30000000', uid = 'uid-backup', ttl, metadata } = {},
) {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: String(age),
      namespace: 'shop',
      labels: { [MODE]: mode },
      annotations: { 'minutehand.dev/pinned-strategy': '{}', 'minutehand.dev/owner-uid': uid },
      ownerReferences: [{ kind: OWNER_KINDS[mode], name: owner, uid, controller: true }],
      ...metadata,
    },
    spec: { ttlSecondsAfterFinished: ttl },
    status: { conditions: [{ type: end, status: 'True', lastTransitionTime: formatInstant(NOW - age) }] },
  };
}

const FAILED = { end: 'Failed' };
const TEST = { mode: 'verify', ttl: DAY };
const TESTED = backup(undefined, { metadata: { name: 'db-30000000' } });

test.each([
  ['a success of just under an hour', [], [job(HOUR - 1)]],
  ['a success of an hour', [HOUR], [job(HOUR)]],
  ['a failure of just under three days', [], [job(3 * DAY - 1, FAILED)]],
  ['a failure of three days', [3 * DAY], [job(3 * DAY, FAILED)]],
  ['two successes of one Plan', [2], [job(2), job(1, { owner: 'db-30000001' })]],
  ['successes of two Plans', [], [job(2), job(1, { owner: 'wiki-30000001' })]],
  ['two BackupJobs with free names', [], [job(2, { owner: 'db-1' }), job(1, { owner: 'db-2' })]],
  ['two restores', [], [job(2, { mode: 'restore' }), job(1, { mode: 'restore', owner: 'db-30000001' })]],
  ['two failures and then a success', [3], [job(3, FAILED), job(2, FAILED), job(1)]],
  ['two backups with a time to live', [], [job(DAY, { ttl: 1e7 }), job(1, { ttl: 1e7 })]],
  ['a backup and its test', [], [job(2), job(1, TEST), TESTED]],
  ['two tests', [2], [job(2, TEST), job(1, TEST), TESTED]],
  ['two tests of a missing Backup', [], [job(2, TEST), job(1, TEST)]],
  [
    'a test of an earlier Backup of the same name',
    [],
    [job(2, { ...TEST, uid: 'old' }), job(1, TEST), TESTED],
  ],
  ['an unfinished Job beside a finished one', [], [job(2, { end: 'Suspended' }), job(1)]],
  ['an old delete Job', [], [job(DAY, { mode: 'delete' }), TESTED, backupJob()]],
  ['a newer terminating Job', [], [job(2), job(1, { metadata: TERMINATING })]],
  ['two successes of one second', [1], [job(1), job(1, { metadata: { name: '2' } })]],
  [
    'an old Job of a BackupJob in an unknown phase',
    [],
    [job(DAY, { uid: 'uid-order' }), backupJob({ phase: 'Paused' })],
  ],
  [
    'an old Job of a terminating BackupJob',
    [],
    [job(DAY, { uid: 'uid-order' }), backupJob({}, { metadata: TERMINATING })],
  ],
  ['an old terminating Job', [], [job(DAY, { metadata: TERMINATING })]],
  ["another controller's old Job", [], [job(DAY, { metadata: { annotations: {} } })]],
  ['an old Job of an unfinished BackupJob', [], [job(DAY, { uid: 'uid-order' }), backupJob()]],
  [
    'an old Job of an unfinished RestoreJob',
    [],
    [job(DAY, { mode: 'restore', uid: 'uid-restore' }), restoreJob()],
  ],
  ['an old Job and unreadable BackupJobs', [], [job(DAY)], [`${GROUP}/BackupJob`]],
  ['more surplus Jobs than the limit of 2', [2, 3], [job(4), job(3), job(2), job(1)]],
])('with %s, the cleanup deletes the Jobs of the ages %j', (_title, ages, objects, unreadable = []) => {
  const labelled = ({ labels }) => ({
    state: 'read',
    objects: objects.filter(({ metadata }) => metadata.labels?.[MODE] === labels[MODE]),
  });
  const input = { ...inputOf({ objects, unreadable }), live: { labelled } };
  const plans = planFinishedJobs(new Map([['shop', 2]]), input);
  expect(plans.map(({ source }) => Number(source.object.metadata.name))).toEqual(ages);
});

test.each([
  [{ ephemeral: {} }, 1],
  [{ emptyDir: {} }, 0],
])('a Job that has just ended with the work volume %j gets %i deletes', (volume, count) => {
  const spec = { template: { spec: { volumes: [{ name: 'work', ...volume }] } } };
  expect(surplusJobs([{ ...batchJob(jobEnd('Complete')), spec }], at('2026-11-29T03:00:30Z'))).toHaveLength(
    count,
  );
});

test("a list of backups' Jobs keeps only the time to live of each spec", () => {
  const [{ compact }] = finishedJobReads('shop', inputOf({ objects: [] }));
  const whole = job(1, { ttl: 60 });
  expect(compact({ ...whole, spec: { ...whole.spec, template: {} } })).toEqual(whole);
});
