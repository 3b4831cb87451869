import { BackupSpec } from '#backups/api/backup.ts';
import {
  absentApplication,
  absentBackupReferents,
  BackupClassSpec,
  BackupJobSpec,
  mistypedParameters,
  unmatchedApplication,
} from '#backups/api/backup-class.ts';
import { JOB_PARAMETER } from '#backups/api/parameters.ts';
import { LocalReference, looseReference, TypedReference } from '#backups/api/reference.ts';
import {
  BACKUP,
  BACKUP_CLASS,
  BACKUP_JOB,
  JOB_BACKUP_STRATEGY,
  JOB_DRIVER_GROUP,
  RESTORE_JOB,
} from '#backups/api/resources.ts';
import { RestoreJobSpec, targetOf } from '#backups/api/restore-job.ts';
import { absentReferent } from '#core/checks/absent-referent.ts';
import type { Driver, FollowInput } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import type { Referents } from '#core/model/referents.ts';
import { keyOf } from '#core/object/key.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { FieldPath, Json, KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { parseSpec } from '#kubernetes/api/zod-findings.ts';
import { jobSettingsOf, PodSettings } from './job/pod-settings.ts';
import { nameFindings } from './order/inactive-orders.ts';
import { BACKUP_ORDER, RESTORE_ORDER } from './order/order.ts';
import { cozystackNotes } from './recovery/cozystack.ts';
import { JobBackupStrategySpec, StrategyArtifact, strategyFindings } from './strategy.ts';
import { trialFindings } from './templates/trial.ts';

const TYPED = Object.keys(TypedReference.shape);
const LOCAL = Object.keys(LocalReference.shape);

/** Field names by `typeId` and parent path. */
export const KNOWN_FIELDS: Driver['knownFields'] = {
  [typeId(BACKUP_CLASS)]: { spec: Object.keys(BackupClassSpec.shape) },
  [typeId(BACKUP_JOB)]: {
    spec: Object.keys(BackupJobSpec.shape),
    'spec.planRef': LOCAL,
    'spec.applicationRef': TYPED,
  },
  [typeId(BACKUP)]: {
    spec: Object.keys(BackupSpec.shape),
    'spec.planRef': LOCAL,
    'spec.applicationRef': TYPED,
    'spec.strategyRef': TYPED,
  },
  [typeId(RESTORE_JOB)]: {
    spec: Object.keys(RestoreJobSpec.shape),
    'spec.backupRef': LOCAL,
    'spec.targetApplicationRef': TYPED,
  },
  [typeId(JOB_BACKUP_STRATEGY)]: {
    spec: Object.keys(JobBackupStrategySpec.shape),
    'spec.defaults': Object.keys(PodSettings.shape),
    'spec.artifact': Object.keys(StrategyArtifact.shape),
  },
};

/** Jobs are not validated here, because most are unrelated to backups. */
export function checkObject(object: KubeObject): readonly Finding[] {
  const { name } = object.metadata;
  switch (typeId(keyOf(object))) {
    case typeId(BACKUP_CLASS):
      return parseSpec(BackupClassSpec, object).findings;
    case typeId(BACKUP):
      return parseSpec(BackupSpec, object).findings;
    case typeId(BACKUP_JOB):
      return [...nameFindings(name, BACKUP_ORDER), ...parseSpec(BackupJobSpec, object).findings];
    case typeId(RESTORE_JOB):
      return [...nameFindings(name, RESTORE_ORDER), ...parseSpec(RestoreJobSpec, object).findings];
    case typeId(JOB_BACKUP_STRATEGY):
      return strategyFindings(object);
    default:
      return [];
  }
}

interface ReferenceInput {
  readonly spec: Json;
  readonly namespace: string;
  readonly referents: Referents;
}

function strategyRefFindings(
  { apiGroup, kind, name }: TypedReference,
  path: FieldPath,
  referents: Referents,
): readonly Finding[] {
  if (apiGroup !== JOB_DRIVER_GROUP) return [];
  if (kind === JOB_BACKUP_STRATEGY.kind) {
    const why = 'backups cannot start until the strategy exists';
    const type = JOB_BACKUP_STRATEGY;
    return absentReferent({ type, namespace: '', name, path: [...path, 'name'], why }, referents);
  }
  const nearest = nearestName(kind, [JOB_BACKUP_STRATEGY.kind]);
  return [
    {
      code: 'ReferentUnusable',
      severity: 'warning',
      path: [...path, 'kind'],
      what: `${kind.slice(0, 60)} is not a strategy kind in ${JOB_DRIVER_GROUP}`,
      why: 'backups that use it fail immediately',
      ...(nearest === undefined ? {} : { fix: `did you mean ${nearest}?` }),
    },
  ];
}

function jobSettingsFindings(
  { strategyRef, parameters = {} }: BackupClassSpec['strategies'][number],
  path: FieldPath,
): readonly Finding[] {
  const what = strategyRef.apiGroup === JOB_DRIVER_GROUP && jobSettingsOf(parameters);
  return typeof what === 'string' ? [{ code: 'InvalidField', severity: 'error', path, what }] : [];
}

function classFindings({ spec, referents }: ReferenceInput): readonly Finding[] {
  const parsed = BackupClassSpec.safeParse(spec);
  if (!parsed.success) return [];
  return parsed.data.strategies.flatMap((entry, index) => [
    ...strategyRefFindings(entry.strategyRef, ['spec', 'strategies', index, 'strategyRef'], referents),
    ...jobSettingsFindings(entry, ['spec', 'strategies', index, 'parameters', JOB_PARAMETER]),
    ...mistypedParameters(entry, referents).map(
      ([key, what]): Finding => ({
        code: 'UnknownField',
        severity: 'warning',
        path: ['spec', 'strategies', index, 'parameters', key],
        what,
      }),
    ),
  ]);
}

function backupJobFindings({ spec, namespace, referents }: ReferenceInput): readonly Finding[] {
  const parsed = BackupJobSpec.safeParse(spec);
  if (!parsed.success) return [];
  const unmatched = unmatchedApplication(parsed.data, referents);
  return [...absentBackupReferents(parsed.data, namespace, referents), ...(unmatched ? [unmatched] : [])];
}

/** If the Backup is missing, a target without an apiGroup uses the default group. */
function targetFindings(
  target: TypedReference,
  backupName: string,
  { namespace, referents }: ReferenceInput,
): readonly Finding[] {
  const found = referents.find(BACKUP, namespace, backupName);
  const spec = found.state === 'found' ? found.object.spec : undefined;
  const application = targetOf(looseReference(memberAt(spec, 'applicationRef')), target);
  return absentApplication(application, { namespace, path: ['spec', 'targetApplicationRef'], referents });
}

function restoreJobFindings(read: ReferenceInput): readonly Finding[] {
  const { spec, namespace, referents } = read;
  const parsed = RestoreJobSpec.safeParse(spec);
  if (!parsed.success) return [];
  const { backupRef, targetApplicationRef: target } = parsed.data;
  const why = 'the restore fails after waiting 30 minutes for it';
  const path = ['spec', 'backupRef', 'name'];
  const backup = { type: BACKUP, namespace, name: backupRef.name, path, why };
  return [
    ...absentReferent(backup, referents),
    ...(target === undefined ? [] : targetFindings(target, backupRef.name, read)),
  ];
}

function backupFindings({ spec, referents }: ReferenceInput): readonly Finding[] {
  const parsed = BackupSpec.safeParse(spec);
  return parsed.success
    ? strategyRefFindings(parsed.data.strategyRef, ['spec', 'strategyRef'], referents)
    : [];
}

const FOLLOW: ReadonlyMap<string, (read: ReferenceInput) => readonly Finding[]> = new Map([
  [typeId(BACKUP_CLASS), classFindings],
  [typeId(BACKUP_JOB), backupJobFindings],
  [typeId(RESTORE_JOB), restoreJobFindings],
  [typeId(BACKUP), backupFindings],
]);

/** Checks an object's references and test-renders its templates. */
export function checkReferences(object: KubeObject, input: FollowInput): readonly Finding[] {
  const key = keyOf(object);
  const id = typeId(key);
  if (id === typeId(JOB_BACKUP_STRATEGY))
    return [...trialFindings(object, input), ...cozystackNotes(input.referents, ['metadata', 'name'])];
  const spec = withoutNulls(object.spec ?? {});
  return FOLLOW.get(id)?.({ spec, namespace: key.namespace, referents: input.referents }) ?? [];
}
