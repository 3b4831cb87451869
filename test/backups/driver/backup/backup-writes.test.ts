import { describe, expect, it } from 'vitest';
import {
  backup,
  backupClass,
  backupJob,
  batchJob,
  DRIVER_GROUP,
  extraReadsOf,
  jobCreatedStatus,
  jobEnd,
  planOrder,
  strategy,
} from '#test/backups/driver/support/given.ts';
import { OTHER_OWNER, READY, TERMINATING } from '#test/backups/driver/support/states.ts';

describe('a BackupJob whose create is rejected or finds an existing object', () => {
  const start = planOrder({ objects: [backupJob(), ...READY] }).steps[1];
  const done = planOrder({ objects: [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete'))] }).steps[0];

  it('fails and keeps startedAt if its Job is rejected as invalid', () => {
    expect(start?.verb === 'create' && start.refused('no image', 'invalid')).toMatchObject({
      state: 'failed',
      detail: 'creating Job nightly-1-backup was rejected: no image',
      status: { phase: 'Failed', startedAt: '2026-11-29T03:00:30Z' },
      event: { type: 'Warning', reason: 'BackupFailed' },
    });
  });

  it('fails if its Backup is rejected as invalid', () => {
    expect(done?.verb === 'create' && done.refused('no', 'invalid')).toMatchObject({
      status: { phase: 'Failed', message: 'creating Backup nightly-1 was rejected: no' },
    });
  });

  it.each([
    ['accepts its own existing Job', batchJob(), true],
    [
      'does not accept its own Job while that is being deleted',
      batchJob({}, { metadata: { ...TERMINATING } }),
      false,
    ],
    ['does not accept the Job of another owner', batchJob({}, OTHER_OWNER), false],
  ])('%s', (_name, existing, isWanted) => {
    expect(start?.verb === 'create' && start.isWanted(existing)).toBe(isWanted);
  });

  it('fails on the Job of another owner, but waits if that Job is being deleted', () => {
    if (start?.verb !== 'create') throw new Error('no Job is made');
    const leaving = batchJob({}, { ...OTHER_OWNER, metadata: { ...TERMINATING } });
    expect(start.taken(batchJob({}, OTHER_OWNER))?.status).toMatchObject({ phase: 'Failed' });
    expect(start.taken(leaving)).toBe(undefined);
  });

  it.each([
    ['accepts its own existing Backup', backup(), true],
    [
      'does not accept its own Backup while that is being deleted',
      backup({}, { metadata: { ...TERMINATING } }),
      false,
    ],
    ['does not accept the Backup of another owner', backup({}, { metadata: { annotations: {} } }), false],
  ])('%s', (_name, existing, isWanted) => {
    expect(done?.verb === 'create' && done.isWanted(existing)).toBe(isWanted);
  });
});

describe('the extra reads for a BackupJob', () => {
  const redis = { group: 'apps.cozystack.io', kind: 'Redis', namespace: 'shop', name: 'sessions' };
  const withArtifact = {
    pinned: JSON.stringify({
      parameters: {},
      strategyRef: { apiGroup: DRIVER_GROUP, kind: 'JobBackupStrategy', name: 'dump' },
      artifact: { uri: 's3://b/x' },
    }),
  };
  it.each([
    ['the application before the start', [backupJob(), ...READY], [redis], 0],
    ['nothing while the class is missing', [backupJob(), strategy()], [], 0],
    ['nothing while the strategy is missing', [backupJob(), backupClass()], [], 0],
    ['nothing while the Job runs', [backupJob(jobCreatedStatus()), batchJob({}, withArtifact)], [], 0],
    [
      'the pods of a completed Job',
      [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete'), withArtifact)],
      [],
      1,
    ],
    ['no pods without an artifact', [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete'))], [], 0],
    [
      'no pods once the Backup exists',
      [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete'), withArtifact), backup()],
      [],
      0,
    ],
    ['nothing once it has finished', [backupJob({ phase: 'Failed' }), ...READY], [], 0],
  ])('include %s', (_name, objects, applications, pods) => {
    const wanted = extraReadsOf({ objects });
    expect([wanted.objects, wanted.labelled.length]).toEqual([applications, pods]);
  });
});
