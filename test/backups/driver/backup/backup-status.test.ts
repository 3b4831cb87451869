import { describe, expect, it } from 'vitest';
import {
  backupClass,
  backupJob,
  batchJob,
  DRIVER_GROUP,
  jobCreatedStatus,
  jobEnd,
  LONG_AGO,
  lastStatus,
  planOrder,
  strategy,
} from '#test/backups/driver/support/given.ts';
import { OTHER_OWNER, READY, RUNNING } from '#test/backups/driver/support/states.ts';

describe('the status of a BackupJob', () => {
  it('has the start time and the Job name after the start', () => {
    expect(lastStatus(planOrder({ objects: [backupJob(), ...READY] }))).toEqual({
      phase: 'Running',
      startedAt: '2026-11-29T03:00:30Z',
      conditions: [
        {
          type: 'Ready',
          status: 'False',
          reason: 'JobCreated',
          message: 'Job nightly-1-backup was created',
          lastTransitionTime: '2026-11-29T03:00:30Z',
        },
      ],
    });
  });

  it('is not written again while the same wait continues', () => {
    const status = lastStatus(planOrder({ objects: [backupJob(), backupClass()] }));
    const again = planOrder({ objects: [backupJob(status), backupClass()], now: '2026-11-29T03:10:00Z' });
    expect([again.state, again.steps, again.events]).toEqual(['waiting', [], []]);
  });

  it('has the reason, message and failure time of a failed Job', () => {
    const failed = jobEnd('Failed', { reason: 'BackoffLimitExceeded', message: 'too many retries' });
    const work = planOrder({ objects: [backupJob(jobCreatedStatus()), batchJob(failed)] });
    expect(lastStatus(work)).toEqual({
      phase: 'Failed',
      startedAt: '2026-11-29T03:00:05Z',
      completedAt: '2026-11-29T03:00:20Z',
      message: 'BackoffLimitExceeded: too many retries',
      conditions: [
        {
          type: 'Ready',
          status: 'False',
          reason: 'BackupFailed',
          message: 'BackoffLimitExceeded: too many retries',
          lastTransitionTime: '2026-11-29T03:00:05Z',
        },
      ],
    });
    expect(work.events[0]?.note).toBe('BackoffLimitExceeded: too many retries');
  });

  it('has no startedAt if it failed before starting', () => {
    const work = planOrder({ objects: [backupJob(), backupClass({ application: { kind: 'Postgres' } })] });
    const message = 'BackupClass silver has no strategy for Redis of apps.cozystack.io';
    expect(lastStatus(work)).toMatchObject({ phase: 'Failed', completedAt: '2026-11-29T03:00:30Z', message });
    expect(lastStatus(work)).not.toHaveProperty('startedAt');
  });

  it('has a backupRef and the completion time of the Job after a success', () => {
    const work = planOrder({ objects: [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete'))] });
    expect(lastStatus(work)).toMatchObject({
      phase: 'Succeeded',
      backupRef: { name: 'nightly-1' },
      completedAt: '2026-11-29T03:00:20Z',
      conditions: [{ reason: 'BackupCompleted', status: 'True', lastTransitionTime: '2026-11-29T03:00:30Z' }],
    });
  });

  it('keeps the conditions of other controllers', () => {
    const other = { type: 'Seen', status: 'True', reason: 'Seen', message: '', lastTransitionTime: LONG_AGO };
    const work = planOrder({ objects: [backupJob({ conditions: [other] })] });
    expect(lastStatus(work).conditions).toMatchObject([other, { type: 'Ready' }]);
  });

  it.each([
    [
      'names the field of a failing template',
      { objects: [backupJob(), backupClass({ parameters: {} }), strategy()] },
      'JobBackupStrategy dump: spec.template.spec.containers[0].args[1]: undefined variable: Parameters.bucket, line:1, col:13',
    ],
    [
      'lists the supported kinds for an unknown strategy kind',
      {
        objects: [
          backupJob(),
          backupClass({ strategyRef: { apiGroup: DRIVER_GROUP, kind: 'Other', name: 'x' } }),
        ],
      },
      `strategy Other x of ${DRIVER_GROUP} is not supported; supported kinds: JobBackupStrategy`,
    ],
    [
      'names what was missing after a timeout',
      { objects: [backupJob(RUNNING), backupClass()] },
      'StrategyNotReady: JobBackupStrategy dump does not exist, for more than 30 minutes',
    ],
    [
      'says that a deleted Job is not recreated',
      { objects: [backupJob(jobCreatedStatus()), ...READY] },
      'Job nightly-1-backup was deleted before its result was recorded and will not be recreated',
    ],
    [
      'reports a taken Job name as NameConflict',
      { objects: [backupJob(), ...READY, batchJob({}, OTHER_OWNER)] },
      'NameConflict: Job nightly-1-backup already exists and has a different owner',
    ],
  ])('has a message that %s', (_name, given, message) => {
    expect(lastStatus(planOrder(given)).message).toBe(message);
  });

  it('is still waiting after exactly 30 minutes', () => {
    const objects = [backupJob({ ...RUNNING, startedAt: '2026-11-29T02:30:30Z' }), backupClass()];
    expect(planOrder({ objects }).state).toBe('waiting');
  });
});

describe('the warning about a BackupJob with startedAt in the future', () => {
  const future = backupJob({ phase: 'Running', startedAt: '2026-11-29T04:00:00Z' });

  it('is reported while the BackupJob waits for its strategy', () => {
    const work = planOrder({ objects: [future, backupClass()] });
    expect(work.state).toBe('waiting');
    expect(work.findings).toEqual([
      {
        code: 'AnchorInFuture',
        severity: 'warning',
        path: ['status', 'startedAt'],
        what: 'status.startedAt is 2026-11-29T04:00:00Z, later than now (2026-11-29T03:00:30Z)',
        why: 'the 30-minute timeout starts at that time',
        fix: 'check the clock, and recreate the object if the time is wrong',
      },
    ]);
  });

  it.each([
    [
      'started exactly now',
      [backupJob({ phase: 'Running', startedAt: '2026-11-29T03:00:30Z' }), backupClass()],
    ],
    ['starts in this tick', [backupJob(), backupClass()]],
    ['is not waiting for anything', [future, ...READY]],
  ])('is not reported for a BackupJob that %s', (_name, objects) => {
    expect(planOrder({ objects }).findings).toEqual([]);
  });
});
