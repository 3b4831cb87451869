import type { JsonObject } from '#core/object/object.ts';
import {
  backup,
  backupJob,
  creates,
  deletes,
  plan,
  type RuleCase,
  restoreJob,
  updates,
  writesStatus,
} from './rule-case.ts';

const CORE = 'crd/backups.cozystack.io';
const REDIS = { kind: 'Redis', name: 'sessions' };
const OTHER = { kind: 'Redis', name: 'carts' };
const LEAVE = 'keep the recorded value';
const ANOTHER = 'revert the change or create a new object';
const DRIVER = 'minutehand-job-driver';

function backupField(field: string, before: JsonObject, after: JsonObject, accepted = before): RuleCase {
  return {
    name: `changing the ${field} of a Backup`,
    field: `spec.${field}`,
    file: `${CORE}_backups.yaml`,
    says: `${field} is immutable; ${LEAVE}`,
    accepted: updates(backup(before), backup({ ...accepted, driverMetadata: { more: 'x' } })),
    refused: updates(backup(before), backup(after)),
  };
}

const DEFINITION_CASES: readonly RuleCase[] = [
  {
    name: 'changing the class of a BackupJob',
    field: 'spec',
    file: `${CORE}_backupjobs.yaml`,
    says: `the spec is immutable; ${ANOTHER}`,
    accepted: updates(backupJob({}), backupJob({ metadata: { labels: { a: 'b' } } })),
    refused: updates(backupJob({}), backupJob({ spec: { backupClassName: 'gold' } })),
  },
  backupField('applicationRef', { applicationRef: REDIS }, { applicationRef: OTHER }),
  backupField('planRef', {}, { planRef: { name: 'nightly' } }),
  backupField(
    'strategyRef',
    {},
    { strategyRef: { apiGroup: 'elsewhere.example.net', kind: 'Tar', name: 'rdb' } },
  ),
  backupField('takenAt', {}, { takenAt: '2026-01-02T03:00:00Z' }),
  {
    name: 'changing an existing driverMetadata value',
    field: 'spec.driverMetadata',
    file: `${CORE}_backups.yaml`,
    says: `existing driverMetadata keys are immutable; ${LEAVE}`,
    accepted: updates(backup({ driverMetadata: { a: '1' } }), backup({ driverMetadata: { a: '1', b: '2' } })),
    refused: updates(backup({ driverMetadata: { a: '1' } }), backup({ driverMetadata: { a: '2' } })),
  },
  {
    name: 'changing the backupRef of a RestoreJob',
    field: 'spec.backupRef',
    file: `${CORE}_restorejobs.yaml`,
    says: `backupRef is immutable; ${ANOTHER}`,
    accepted: updates(restoreJob({}), restoreJob({ metadata: { labels: { a: 'b' } } })),
    refused: updates(restoreJob({}), restoreJob({ spec: { backupRef: { name: 'other' } } })),
  },
  {
    name: 'adding a target to an existing RestoreJob',
    field: 'spec.targetApplicationRef',
    file: `${CORE}_restorejobs.yaml`,
    says: `targetApplicationRef is immutable; ${ANOTHER}`,
    accepted: updates(
      restoreJob({ spec: { targetApplicationRef: REDIS } }),
      restoreJob({ spec: { targetApplicationRef: REDIS }, metadata: { labels: { a: 'b' } } }),
    ),
    refused: updates(restoreJob({}), restoreJob({ spec: { targetApplicationRef: REDIS } })),
  },
];

const NAMES = 'admission/backup-names.yaml';
const KEPT = { metadata: { finalizers: ['backups.cozystack.io/cleanup'] } };

const COZYSTACK = 'admission/cozystack-restores.yaml';
const NO_BACKUP = 'failed to get Backup: Backup.backups.cozystack.io "nightly" not found';

function failsRestore(message: string, reason?: string) {
  const condition = {
    type: 'Ready',
    status: 'False',
    message: '',
    lastTransitionTime: '2026-01-01T00:00:00Z',
  };
  const status = reason && { status: { phase: 'Running', conditions: [{ ...condition, reason }] } };
  return writesStatus({ ...restoreJob({}), ...status }, { phase: 'Failed', message }, DRIVER);
}

const ADMISSION_CASES: readonly RuleCase[] = [
  {
    name: 'Cozystack failing a RestoreJob of the Job driver',
    file: COZYSTACK,
    says: "the Backup belongs to Minutehand's Job driver; leave this RestoreJob to it",
    accepted: failsRestore("StrategyRef.APIGroup doesn't match: elsewhere.example.net"),
    refused: failsRestore("StrategyRef.APIGroup doesn't match: jobdriver.backups.cozystack.io"),
  },
  {
    name: 'Cozystack failing a started restore whose Backup is gone',
    file: COZYSTACK,
    says: "Minutehand's Job driver has started this restore; leave its result to that driver",
    accepted: failsRestore(NO_BACKUP),
    refused: failsRestore(NO_BACKUP, 'JobCreated'),
  },
  {
    name: 'a Plan name longer than 47 characters',
    file: NAMES,
    says: 'the name has more than 47 characters, so the names of its Jobs would be too long; shorten the name',
    offline: 'shorten the name',
    accepted: creates(plan({ name: 'p'.repeat(47) })),
    refused: creates(plan({ name: 'p'.repeat(48) })),
  },
  {
    name: 'a BackupJob name longer than 56 characters',
    file: NAMES,
    says: 'the name has more than 56 characters, so the name of its Job would be too long; shorten the name',
    accepted: creates(backupJob({ metadata: { name: 'b'.repeat(56) } })),
    refused: creates(backupJob({ metadata: { name: 'b'.repeat(57) } })),
  },
  {
    name: 'a BackupJob name longer than 56 characters, unless a Plan owns it',
    file: NAMES,
    says: 'the name has more than 56 characters, so the name of its Job would be too long; shorten the name',
    accepted: creates(
      backupJob({
        metadata: {
          name: 'c'.repeat(58),
          ownerReferences: [
            { apiVersion: 'backups.cozystack.io/v1alpha1', kind: 'Plan', name: 'c'.repeat(49), uid: 'plan' },
          ],
        },
      }),
    ),
    refused: creates(backupJob({ metadata: { name: 'c'.repeat(58) } })),
  },
  {
    name: 'a RestoreJob name longer than 55 characters',
    file: NAMES,
    says: 'the name has more than 55 characters, so the name of its Job would be too long; shorten the name',
    accepted: creates(restoreJob({ metadata: { name: 'r'.repeat(55) } })),
    refused: creates(restoreJob({ metadata: { name: 'r'.repeat(56) } })),
  },
  {
    name: 'changing the options of a RestoreJob',
    file: 'admission/backup-specs.yaml',
    says: `the spec cannot be changed; ${ANOTHER}`,
    accepted: updates(
      restoreJob({ spec: { options: { at: '1' } } }),
      restoreJob({ spec: { options: { at: '1' } }, metadata: { labels: { a: 'b' } } }),
    ),
    refused: updates(
      restoreJob({ spec: { options: { at: '1' } } }),
      restoreJob({ spec: { options: { at: '2' } } }),
    ),
  },
  {
    name: 'a driver deleting a BackupJob',
    file: 'admission/backup-drivers.yaml',
    says: 'a driver may not delete BackupJobs or RestoreJobs; use another account',
    accepted: deletes(backup({}), DRIVER),
    refused: deletes(backupJob({}), DRIVER),
  },
  {
    name: 'a driver adding a label to a RestoreJob',
    file: 'admission/backup-drivers.yaml',
    says: 'a driver may change only the finalizers and the status; use another account for the rest',
    accepted: updates(restoreJob(KEPT), restoreJob({}), DRIVER),
    refused: updates(restoreJob({}), restoreJob({ metadata: { labels: { a: 'b' } } }), DRIVER),
  },
  {
    name: 'a driver confirming a restore by annotation',
    file: 'admission/backup-drivers.yaml',
    says: 'a driver may change only the annotation minutehand.dev/record; use another account for the rest',
    accepted: updates(
      restoreJob({}),
      restoreJob({ metadata: { annotations: { 'minutehand.dev/record': '{}' } } }),
      DRIVER,
    ),
    refused: updates(
      restoreJob({}),
      restoreJob({ metadata: { annotations: { 'minutehand.dev/confirm-restore': 'uid' } } }),
      DRIVER,
    ),
  },
];

export const BACKUP_CASES: readonly RuleCase[] = [...DEFINITION_CASES, ...ADMISSION_CASES];
