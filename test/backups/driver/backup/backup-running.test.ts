import { describe } from 'vitest';
import {
  backup,
  backupClass,
  backupJob,
  batchJob,
  GROUP,
  jobCreatedStatus,
  jobEnd,
} from '#test/backups/driver/support/given.ts';
import { FAILED, READY, TERMINATING, testStates } from '#test/backups/driver/support/states.ts';

const FOREIGN = { strategyRef: { apiGroup: 'velero.io', kind: 'Velero', name: 'v' } };
const DONE = ['create Backup nightly-1', 'status Backup Ready', 'status BackupJob Succeeded BackupCompleted'];

describe('a BackupJob after its Job was created', () => {
  testStates([
    [
      'records the Job after a crash that followed its creation',
      { objects: [backupJob(), batchJob()] },
      'running',
      ['status BackupJob Running JobCreated'],
      ['Normal BackupStarted'],
    ],
    [
      'gets no writes while the Job runs',
      { objects: [backupJob(jobCreatedStatus()), batchJob()] },
      'running',
      [],
      [],
    ],
    [
      'reports JobSuspended while the Job is suspended',
      {
        objects: [
          backupJob(jobCreatedStatus()),
          batchJob({ conditions: [{ type: 'Suspended', status: 'True' }] }),
        ],
      },
      'running',
      ['status BackupJob Running JobSuspended'],
      [],
    ],
    [
      'keeps running while the Job has only FailureTarget',
      {
        objects: [
          backupJob(jobCreatedStatus()),
          batchJob({ conditions: [{ type: 'FailureTarget', status: 'True' }] }),
        ],
      },
      'running',
      [],
      [],
    ],
    [
      'keeps running if the Job status is malformed',
      {
        objects: [
          backupJob(jobCreatedStatus()),
          batchJob({ conditions: [{ type: 'Complete', status: true }] }),
        ],
      },
      'running',
      [],
      [],
    ],
    [
      'fails if the Job was deleted',
      { objects: [backupJob(jobCreatedStatus()), ...READY] },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'creates a Backup and succeeds when the Job completes',
      { objects: [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete'))] },
      'succeeded',
      DONE,
      ['Normal BackupCompleted'],
    ],
    [
      'succeeds after a crash that left a Ready Backup',
      { objects: [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete')), backup()] },
      'succeeded',
      ['status BackupJob Succeeded BackupCompleted'],
      ['Normal BackupCompleted'],
    ],
    [
      'succeeds after a crash that left a Backup without a status',
      { objects: [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete')), backup({})] },
      'succeeded',
      DONE,
      ['Normal BackupCompleted'],
    ],
    [
      'fails if the Backup name is taken by another owner',
      {
        objects: [
          backupJob(jobCreatedStatus()),
          batchJob(jobEnd('Complete')),
          backup({}, { metadata: { annotations: { 'minutehand.dev/owner-uid': 'uid-of-another' } } }),
        ],
      },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'waits while an older Backup of the same name is being deleted',
      {
        objects: [
          backupJob(jobCreatedStatus()),
          batchJob(jobEnd('Complete')),
          backup({}, { metadata: { ...TERMINATING, annotations: {} } }),
        ],
      },
      'waiting',
      [],
      [],
    ],
    [
      'is unreadable if Backups cannot be listed',
      {
        objects: [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete'))],
        unreadable: [`${GROUP}/Backup`],
      },
      'unreadable',
      [],
      [],
    ],
    [
      'fails if the Job failed',
      { objects: [backupJob(jobCreatedStatus()), batchJob(jobEnd('Failed'))] },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'keeps running if its class switches to another driver',
      { objects: [backupJob(jobCreatedStatus()), batchJob(), backupClass(FOREIGN)] },
      'running',
      [],
      [],
    ],
    [
      'fails if the pinned-strategy annotation of the Job is corrupt',
      { objects: [backupJob(jobCreatedStatus()), ...READY, batchJob({}, { pinned: '{' })] },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
  ]);
});
