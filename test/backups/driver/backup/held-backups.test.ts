import { expect, test } from 'vitest';
import { evaluateBackupJob } from '#backups/driver/backup/backup-order.ts';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import { controllerReference } from '#core/object/owner.ts';
import {
  backup,
  backupJob,
  batchJob,
  GROUP,
  inputOf,
  jobEnd,
  restoreJob,
} from '#test/backups/driver/support/given.ts';
import { READY } from '#test/backups/driver/support/states.ts';
import { Series } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { at } from '#test/support/given-tick.ts';

const scheduledBy = (uid) => ({
  metadata: {
    annotations: { 'minutehand.dev/slot': '2026-11-29T03:00:00Z', 'minutehand.dev/owner-uid': uid },
  },
});
const waiting = (reason) => ({ phase: 'Pending', conditions: [{ type: 'Ready', reason }] });
const PLAN = mergePatched(new Series({}, { name: 'nightly' }).plan, { metadata: { uid: 'plan' } });
const RESTORE = restoreJob({ phase: 'Running' });

test.each([
  ['is scheduled', 'startable', backupJob({}, scheduledBy('plan')), []],
  ['is scheduled during a restore', 'pending', backupJob({}, scheduledBy('plan')), [RESTORE]],
  [
    'is scheduled while RestoreJobs are unreadable',
    'unreadable',
    backupJob({}, scheduledBy('plan')),
    [],
    [`${GROUP}/RestoreJob`],
  ],
  ['is requested during a restore', 'startable', backupJob(), [RESTORE]],
  ['is queued during a restore', 'pending', backupJob(waiting('Queued')), [RESTORE]],
  ['already waits for a restore', 'pending', backupJob(waiting('RestoreInProgress')), [RESTORE]],
  ['is from an earlier Plan', 'failed', backupJob({}, scheduledBy('old')), []],
  ['is from an earlier Plan and has its Backup', 'finished', backupJob({}, scheduledBy('old')), [backup()]],
  [
    'is from an earlier Plan and has a failed Backup',
    'failed',
    backupJob({}, scheduledBy('old')),
    [backup({ phase: 'Failed' })],
  ],
  [
    'is from an earlier Plan while Backups are unreadable',
    'unreadable',
    backupJob({}, scheduledBy('old')),
    [],
    [`${GROUP}/Backup`],
  ],
  [
    'Velero has restored',
    'failed',
    backupJob({}, { metadata: { labels: { 'velero.io/restore-name': 'all' } } }),
    [],
  ],
])('a BackupJob that %s is %s', (_title, state, object, others, unreadable = []) => {
  const input = inputOf({ objects: [...READY, PLAN, object, ...others], unreadable });
  expect(evaluateBackupJob({ object }, input).state).toBe(state);
});

test.each([
  ['03:00:10', 'is running', 'Superseded', {}],
  ['03:00:10', 'has failed', 'BackupStarted', jobEnd('Failed')],
  ['02:59:59', 'is running', 'BackupStarted', {}],
  ['03:00:31', 'is running', 'BackupStarted', {}],
])(
  'at 03:00:30, if an earlier dump has the start time %s and %s, the slot of 03:00 gets %s',
  (time, _title, reason, status) => {
    const ofSlot = (slot, uid) => ({
      metadata: {
        name: `nightly-${at(`2026-11-29T${slot}:00Z`) / 60}`,
        uid,
        ownerReferences: [controllerReference(PLAN)],
      },
    });
    const earlier = backupJob(
      { phase: 'Running', startedAt: `2026-11-29T${time}Z` },
      ofSlot('02:00', 'uid-order'),
    );
    const due = backupJob({}, ofSlot('03:00', 'due'));
    const job = batchJob(status, { name: `${earlier.metadata.name}-backup` });
    const plans = JOB_DRIVER.works(inputOf({ objects: [...READY, PLAN, earlier, job, due] }));
    expect(plans.find(({ source }) => source.object === due).reason).toBe(reason);
  },
);
