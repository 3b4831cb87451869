import { describe, expect, test } from 'vitest';
import { BACKUP, BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import { backupPlan } from '#backups/plan/index.ts';
import type { Driver } from '#core/kind/driver.ts';
import { typeId } from '#core/model/observed.ts';
import type { FieldValue } from '#core/object/field-value.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { completedFilter } from '#core/read-plan/completed-orders.ts';
import type { KindsAndDrivers } from '#core/read-plan/reading.ts';
import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';

const PHASE: FieldValue = { path: ['status', 'phase'], value: 'Succeeded' };
const [FIRST] = KINDS;

function another(parts: Partial<Driver>): Driver {
  return { ...MANAGED_JOBS, id: 'another', orders: [BACKUP_JOB], ...parts };
}

describe('the filter that excludes completed orders from the first list request', () => {
  test.each<[what: string, type: ResourceType, wanted: FieldValue | undefined]>([
    ['excludes succeeded BackupJobs', BACKUP_JOB, PHASE],
    ['does not apply to RestoreJobs, which may still have a finalizer', RESTORE_JOB, undefined],
    ['does not apply to Backups, which may still have a finalizer', BACKUP, undefined],
    ['does not apply to Jobs', JOB, undefined],
    ['does not apply to Plans', backupPlan.resource, undefined],
  ])('%s', (_what, type, wanted) => {
    expect(completedFilter(type, { kinds: KINDS, drivers: DRIVERS })).toEqual(wanted);
  });

  const field: FieldValue = { path: ['status', 'phase'], value: 'Over' };
  test.each<[who: string, readers: Partial<KindsAndDrivers>]>([
    ['another driver needs all of them', { drivers: [JOB_DRIVER, another({})] }],
    [
      'another driver defines completion differently',
      { drivers: [JOB_DRIVER, another({ spent: [{ type: BACKUP_JOB, field }] })] },
    ],
    ['a driver looks them up', { drivers: [JOB_DRIVER, another({ orders: [], types: [BACKUP_JOB] })] }],
    [
      'schedules reference them',
      {
        kinds: KINDS.map((kind) =>
          kind === FIRST ? { ...kind, referents: [{ resource: BACKUP_JOB, namespaceOf: () => '' }] } : kind,
        ) as KindsAndDrivers['kinds'],
      },
    ],
  ])('does not apply to BackupJobs if %s', (_who, readers) => {
    expect(completedFilter(BACKUP_JOB, { kinds: KINDS, drivers: DRIVERS, ...readers })).toBeUndefined();
  });

  test('is declared by each driver only for its own order types', () => {
    for (const { orders, spent } of DRIVERS)
      for (const { type } of spent) expect(orders.map(typeId)).toContain(typeId(type));
  });
});
