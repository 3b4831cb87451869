import { describe, expect, it } from 'vitest';
import { backupClass, backupJob, planOrder } from '#test/backups/driver/support/given.ts';
import { READY, TERMINATING, testStates } from '#test/backups/driver/support/states.ts';

const FOREIGN = { strategyRef: { apiGroup: 'velero.io', kind: 'Velero', name: 'v' } };
const MANAGER = {
  managedFields: [
    {
      manager: 'velero',
      operation: 'Update',
      subresource: 'status',
      fieldsV1: { 'f:status': { 'f:phase': {} } },
    },
  ],
};

describe('a BackupJob gets no writes or events', () => {
  testStates([
    [
      'if its strategy belongs to another driver',
      { objects: [backupJob(), backupClass(FOREIGN)] },
      'foreign',
      [],
      [],
    ],
    [
      'if the class entry of another driver is invalid',
      { objects: [backupJob(), backupClass({ ...FOREIGN, parameters: { port: 5 } })] },
      'foreign',
      [],
      [],
    ],
    [
      'if it belongs to another driver and has a long name',
      { objects: [backupJob({}, { metadata: { name: 'n'.repeat(60) } }), backupClass(FOREIGN)] },
      'foreign',
      [],
      [],
    ],
    ['if it has succeeded', { objects: [backupJob({ phase: 'Succeeded' }), ...READY] }, 'finished', [], []],
    ['if it has failed', { objects: [backupJob({ phase: 'Failed' }), ...READY] }, 'finished', [], []],
    [
      'if its phase is unknown',
      { objects: [backupJob({ phase: 'Cancelled' }), ...READY] },
      'invalid',
      [],
      [],
    ],
    [
      'if it is being deleted',
      { objects: [backupJob({}, { metadata: TERMINATING }), ...READY] },
      'deleting',
      [],
      [],
    ],
    [
      'if its name is too long',
      { objects: [backupJob({}, { metadata: { name: 'n'.repeat(57) } }), ...READY] },
      'invalid',
      [],
      [],
    ],
    ['if its spec is invalid', { objects: [backupJob({}, { spec: {} }), ...READY] }, 'invalid', [], []],
    [
      'if another controller writes its status',
      { objects: [backupJob({ phase: 'Running' }, { metadata: MANAGER }), ...READY] },
      'observed',
      [],
      [],
    ],
    [
      'if another controller writes its status and its class is missing',
      { objects: [backupJob({ phase: 'Running' }, { metadata: MANAGER })] },
      'observed',
      [],
      [],
    ],
    [
      'if the driver is configured to observe',
      { objects: [backupJob(), ...READY], writer: 'observe' },
      'observed',
      [],
      [],
    ],
  ]);
});

describe('a BackupJob name that is too long', () => {
  it.each([
    [57, 'shorten the name by 1'],
    [60, 'shorten the name by 4'],
  ])('with %d characters gets NameTooLong and the number to shorten it by', (length, fix) => {
    const order = backupJob({}, { metadata: { name: 'n'.repeat(length) } });
    expect(planOrder({ objects: [order, ...READY] }).findings).toMatchObject([{ code: 'NameTooLong', fix }]);
  });
});
