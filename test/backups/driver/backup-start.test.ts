import { describe } from 'vitest';
import {
  backupClass,
  backupJob,
  batchJob,
  DRIVER_GROUP,
  GROUP,
  jobCreatedStatus,
  strategy,
} from './support/given.ts';
import { FAILED, OTHER_OWNER, READY, RUNNING, START, TERMINATING, testStates } from './support/states.ts';

const CLASS_MISSING = ['status BackupJob Pending BackupClassNotFound'];

describe('a BackupJob without a Job', () => {
  testStates([
    ['starts if it is new', { objects: [backupJob(), ...READY] }, 'started', START, ['Normal BackupStarted']],
    [
      'starts if it was pending',
      { objects: [backupJob({ phase: 'Pending' }), ...READY] },
      'started',
      START,
      ['Normal BackupStarted'],
    ],
    [
      'is pending if its class is missing',
      { objects: [backupJob(), strategy()] },
      'pending',
      CLASS_MISSING,
      ['Warning BackupClassNotFound'],
    ],
    [
      'stays pending if its class is missing for days',
      { objects: [backupJob(), strategy()], now: '2026-12-24T00:00:00Z' },
      'pending',
      CLASS_MISSING,
      ['Warning BackupClassNotFound'],
    ],
    [
      'fails if its class is missing 30 minutes after its start',
      { objects: [backupJob(RUNNING), strategy()] },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'is unreadable if BackupClasses cannot be listed',
      { objects: [backupJob(), strategy()], unreadable: [`${GROUP}/BackupClass`] },
      'unreadable',
      [],
      [],
    ],
    [
      'fails if no class entry matches the application',
      { objects: [backupJob(), backupClass({ application: { kind: 'Postgres' } })] },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'is pending if the strategies of its class are not a list',
      { objects: [backupJob(), { ...backupClass(), spec: { strategies: 'all' } }, strategy()] },
      'pending',
      ['status BackupJob Pending BackupClassInvalid'],
      ['Warning BackupClassInvalid'],
    ],
    [
      'waits if a class parameter is a number',
      { objects: [backupJob(), backupClass({ parameters: { bucket: 5 } }), strategy()] },
      'waiting',
      ['status BackupJob Running BackupClassInvalid'],
      ['Warning BackupClassInvalid'],
    ],
    [
      'fails if a class parameter is a number for 30 minutes',
      { objects: [backupJob(RUNNING), backupClass({ parameters: { bucket: 5 } }), strategy()] },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'is pending if the strategyRef has no group',
      { objects: [backupJob(), backupClass({ strategyRef: { kind: 'JobBackupStrategy', name: 'dump' } })] },
      'pending',
      ['status BackupJob Pending StrategyRefIncomplete'],
      ['Warning StrategyRefIncomplete'],
    ],
    [
      'fails if the strategy kind is unknown',
      {
        objects: [
          backupJob(),
          backupClass({ strategyRef: { apiGroup: DRIVER_GROUP, kind: 'Other', name: 'x' } }),
        ],
      },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'waits if the strategy is missing',
      { objects: [backupJob(), backupClass()] },
      'waiting',
      ['status BackupJob Running StrategyNotReady'],
      ['Warning StrategyNotReady'],
    ],
    [
      'fails if the strategy is missing for 30 minutes',
      { objects: [backupJob(RUNNING), backupClass()] },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'waits if the strategy has no container',
      { objects: [backupJob(), backupClass(), strategy({ template: { spec: { containers: [] } } })] },
      'waiting',
      ['status BackupJob Running StrategyNotReady'],
      ['Warning StrategyNotReady'],
    ],
    [
      'is unreadable if strategies cannot be listed',
      { objects: [backupJob(RUNNING), backupClass()], unreadable: [`${DRIVER_GROUP}/JobBackupStrategy`] },
      'unreadable',
      [],
      [],
    ],
    [
      'waits if the application is missing',
      { objects: [backupJob(), ...READY], live: { state: 'missing' } },
      'waiting',
      ['status BackupJob Running ApplicationNotReady'],
      ['Warning ApplicationNotReady'],
    ],
    [
      'fails if the application kind is not served for 30 minutes',
      { objects: [backupJob(RUNNING), ...READY], live: { state: 'unserved' } },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'does not time out while the application is unreadable',
      { objects: [backupJob(RUNNING), ...READY], live: { state: 'failed', reason: 'timeout' } },
      'unreadable',
      [],
      [],
    ],
    [
      'fails if a template cannot be rendered',
      { objects: [backupJob(), backupClass({ parameters: {} }), strategy()] },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'fails if the Job name is taken by another owner',
      { objects: [backupJob(), ...READY, batchJob({}, OTHER_OWNER)] },
      'failed',
      FAILED,
      ['Warning BackupFailed'],
    ],
    [
      'waits while another owner’s Job of the same name is being deleted',
      {
        objects: [backupJob(), ...READY, batchJob({}, { metadata: { ...TERMINATING, ownerReferences: [] } })],
      },
      'waiting',
      ['status BackupJob Running NameConflict'],
      ['Warning NameConflict'],
    ],
    [
      'is unreadable if Jobs cannot be listed',
      { objects: [backupJob(), ...READY], unreadable: ['batch/Job'] },
      'unreadable',
      [],
      [],
    ],
    [
      'does not fail on a class mismatch while Jobs cannot be listed',
      {
        objects: [backupJob(jobCreatedStatus()), backupClass({ application: { kind: 'X' } })],
        unreadable: ['batch/Job'],
      },
      'unreadable',
      [],
      [],
    ],
    [
      'starts after a crash that preceded the creation of the Job',
      { objects: [backupJob({ phase: 'Running', startedAt: '2026-11-29T03:00:05Z' }), ...READY] },
      'started',
      START,
      ['Normal BackupStarted'],
    ],
  ]);
});
