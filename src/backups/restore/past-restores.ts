import { RESTORED_AT_ANNOTATION, restoreAnnotation } from '#backups/api/annotations.ts';
import { annotatedParameters, type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import { planOfRunName } from '#backups/api/plan-backups.ts';
import { type Application, applicationIn } from '#backups/api/reference.ts';
import { BACKUP, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { restoreTargetOf } from '#backups/api/restore-job.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { Referents } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { textMembers, valueAt } from '#core/object/value-at.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';
import { backupNameOf } from './open-restores.ts';
import { isSameFile } from './restore-destination.ts';
import { restoreOutcomeOf } from './restore-outcome.ts';
import { type RestorePoint, restorePointOf } from './restore-point.ts';
import { holdsOtherData, newestImport } from './twin-plans.ts';

export function mayHaveLeftDamage(restore: KubeObject): boolean {
  return restoreOutcomeOf(restore) === 'partly-changed';
}

function startOf({ status }: KubeObject): Instant | undefined {
  return timeOf(readTime(status, 'startedAt'));
}

function overridesOf({ spec = {} }: KubeObject): Parameters {
  return textMembers(valueAt(spec, ['options', 'parameters']));
}

/** Whether the restore writes a copy beside the application's database or file. */
function makesCopy(
  restore: KubeObject,
  { object, plan = '', key }: RestorePoint,
  referents: Referents,
): boolean {
  const overrides = overridesOf(restore);
  if (overrides['into']) return true;
  const found = referents.find(PLAN, key.namespace, plan);
  const live = {
    ...recordedParameters(object),
    ...annotatedParameters(found.state === 'found' ? found.object : undefined),
  };
  return !isSameFile(live, { ...live, ...overrides });
}

/** The new name under which a restore loads its database. */
export function copyNameOf(restore: KubeObject): string | undefined {
  return overridesOf(restore)['into'] || undefined;
}

/** The only database that a restore loads. Undefined if it loads all. */
export function selectedDatabase(restore: KubeObject): string | undefined {
  const { database } = overridesOf(restore);
  return database && database !== '*' ? database : undefined;
}

/**
 * Whether a restore is aimed at this Backup's data. Its own Backup may be gone, but the name still gives the Plan.
 * @param application the one that holds the data now
 */
export function isAimedAt(
  restore: KubeObject,
  backup: RestorePoint,
  referents: Referents,
  application: Application = applicationIn(backup.object),
): boolean {
  if (makesCopy(restore, backup, referents)) return false;
  const { plan, key, object } = backup;
  const source = referents.find(BACKUP, key.namespace, backupNameOf(restore));
  if (source.state === 'found') return sameValue(restoreTargetOf(restore, source.object), application);
  const { kind, name } = restoreTargetOf(restore, undefined);
  if (name === '')
    return planOfRunName(backupNameOf(restore)) === plan && sameValue(application, applicationIn(object));
  return kind === application.kind && name === application.name;
}

/** A finished restore that has changed an application's data, or may have. */
export interface PastRestore {
  readonly backup: string;
  readonly startedAt: number;
  readonly hasFailed: boolean;
  /** Set if it has loaded only this database. */
  readonly database?: string | undefined;
  /** It has loaded the Backup of another Plan, which has other databases of the application. */
  readonly isOfOtherData?: boolean;
}

/** Whether any RestoreJob has claimed the Backup, whatever its target and result. */
export function wasUsedByRestore({ metadata: { annotations = {} } }: KubeObject): boolean {
  return Object.keys(annotations).some((key) => key.startsWith(restoreAnnotation('')));
}

/** A Backup records its first restore, and this many of the latest. */
const LATEST_RECORDED = 8;

/** An item of the annotation `restored-at`: a time, and after a slash the database if the restore has selected one. */
export interface RecordedRestore {
  readonly startedAt: Instant;
  readonly database?: string | undefined;
}

export function recordedRestores(
  { metadata }: KubeObject,
  key = RESTORED_AT_ANNOTATION,
): readonly RecordedRestore[] {
  return (metadata.annotations?.[key]?.split(',') ?? []).flatMap((item) => {
    const [time = '', database] = item.split('/');
    const startedAt = parseInstant(time);
    if (startedAt === undefined) return [];
    return { startedAt, database: database?.replace(/%2C|%2F|%25/g, decodeURIComponent) };
  });
}

function itemText({ startedAt, database }: RecordedRestore): string {
  const time = formatInstant(startedAt);
  return database ? `${time}/${database.replace(/[,/%]/g, encodeURIComponent)}` : time;
}

/** The value of the Backup's `restored-at` annotation after one more successful restore. */
export function withRestore(
  backup: KubeObject,
  restore: RecordedRestore,
  key = RESTORED_AT_ANNOTATION,
): string {
  const items = [...new Set([...recordedRestores(backup, key), restore].map(itemText))].sort();
  return items.filter((_, index) => index === 0 || index >= items.length - LATEST_RECORDED).join(',');
}

function loadsOtherData(restore: KubeObject, backup: RestorePoint, referents: Referents): boolean {
  const source = referents.find(BACKUP, backup.key.namespace, backupNameOf(restore));
  return source.state === 'found' && holdsOtherData(restorePointOf(source.object), backup, referents);
}

/**
 * The finished RestoreJobs that are aimed at the Backup's data in this application, newest first.
 * @param wanted the Backup that shows which databases a restore has to bring back
 */
export function restoreJobsInto(
  application: Application,
  backup: RestorePoint,
  referents: Referents,
  wanted: RestorePoint = backup,
): readonly PastRestore[] {
  return objectsIfRead(referents.inNamespace(RESTORE_JOB, backup.key.namespace))
    .filter((one) => mayHaveLeftDamage(one) || restoreOutcomeOf(one) === 'restored')
    .filter((one) => isAimedAt(one, backup, referents, application))
    .map((one) => ({
      backup: backupNameOf(one),
      startedAt: startOf(one) ?? 0,
      hasFailed: mayHaveLeftDamage(one),
      database: selectedDatabase(one),
      isOfOtherData: loadsOtherData(one, wanted, referents),
    }))
    .sort((a, b) => b.startedAt - a.startedAt);
}

/**
 * The restores into an application, newest first. A successful one is also known after its RestoreJob is deleted.
 * @param backups of one application
 */
export function pastRestores(backups: readonly ReadyBackup[], referents: Referents): readonly PastRestore[] {
  const [first] = backups;
  if (first === undefined) return [];
  const fromJobs = restoreJobsInto(applicationIn(first.object), first, referents, newestImport(backups));
  const fromBackups = backups.flatMap(({ object, key }) =>
    recordedRestores(object).map((one) => ({ ...one, backup: key.name, hasFailed: false })),
  );
  return [...fromJobs, ...fromBackups].sort((a, b) => b.startedAt - a.startedAt);
}

/** Whether the Backup was taken after a restore had failed halfway, and before another succeeded. */
export function mayBeHalfRestored({ takenAt }: ReadyBackup, restores: readonly PastRestore[]): boolean {
  const previous = restores.find(({ startedAt }) => startedAt <= takenAt);
  return previous?.hasFailed === true;
}

/**
 * The first restore after which the application had all of these databases again.
 * @param restores newest first
 */
export function firstCompleteRestore(
  restores: readonly PastRestore[],
  databases: readonly string[] | undefined,
): PastRestore | undefined {
  const missing = new Set(databases);
  return restores.toReversed().find(({ hasFailed, database }) => {
    if (hasFailed) return false;
    if (database === undefined) return true;
    missing.delete(database);
    return missing.size === 0;
  });
}
