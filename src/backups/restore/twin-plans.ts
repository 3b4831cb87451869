/**
 * Tells whether two Plans of one application back up the same data. *Twins* do, for example to a local store and to a
 * second provider, so one restore serves them all. Other Plans back up other databases of the server, and each needs
 * its own restore. A `RestorePoint` is a Backup, and `referents` looks up the objects that were read.
 */

import { annotatedParameters } from '#backups/api/parameters.ts';
import { backupsOfPlan, isOfSameApplication, type ReadyBackup } from '#backups/api/plan-backups.ts';
import { PLAN } from '#backups/api/resources.ts';
import { lacksDatabase } from '#backups/storage/contents.ts';
import { isRecovered } from '#backups/storage/origin.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { Referents } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import type { RestorePoint } from './restore-point.ts';
import { isOfSameEngine } from './same-engine.ts';
import { withoutUndo } from './undo-backup.ts';

export function planOf({ key, plan = '' }: RestorePoint, referents: Referents): KubeObject | undefined {
  const found = referents.find(PLAN, key.namespace, plan);
  return found.state === 'found' ? found.object : undefined;
}

/** Compares the parameters that two Plans set in their annotations, such as the databases to dump. */
function hasSameParameters(a: KubeObject, b: KubeObject): boolean {
  return sameValue(annotatedParameters(a), annotatedParameters(b));
}

/**
 * Whether two Backups share no database, or are of different engines. That can happen even if their Plans have equal
 * parameters, because the Plans' classes can select different data.
 */
export function hasUnrelatedContents(a: RestorePoint, b: RestorePoint): boolean {
  const databases = a.contents?.databases ?? [];
  const sharesNone = databases.length > 0 && databases.every((name) => lacksDatabase(name, b.contents));
  return sharesNone || !isOfSameEngine(a, b);
}

function hasAllDatabasesOf(source: RestorePoint, backup: RestorePoint): boolean {
  const databases = backup.contents?.databases ?? [];
  return databases.length > 0 && databases.every((name) => source.contents?.databases?.includes(name));
}

/** Whether `source` is of another Plan, and its restore does not bring back the data of `backup`. */
export function holdsOtherData(source: RestorePoint, backup: RestorePoint, referents: Referents): boolean {
  if (source.plan === backup.plan) return false;
  if (hasUnrelatedContents(source, backup)) return true;
  const sourcePlan = planOf(source, referents);
  const backupPlan = planOf(backup, referents);
  // Without both Plans, nothing shows that the data differs.
  if (sourcePlan === undefined || backupPlan === undefined) return false;
  const coversBackup = hasSameParameters(sourcePlan, backupPlan) || hasAllDatabasesOf(source, backup);
  return !coversBackup;
}

/**
 * The newest of these Backups that was imported from storage after a rebuild of the cluster. Undo Backups, which save
 * the state before a restore, do not count.
 */
export function newestImport(backups: readonly ReadyBackup[]): ReadyBackup | undefined {
  return withoutUndo(backups).find(isRecovered);
}

/** The other Plans with the same application and parameters. */
export function twinsOf(plan: KubeObject, referents: Referents): readonly KubeObject[] {
  const { name, namespace = '' } = plan.metadata;
  return objectsIfRead(referents.inNamespace(PLAN, namespace)).filter(
    (one) => one.metadata.name !== name && isOfSameApplication(one, plan) && hasSameParameters(one, plan),
  );
}

/** The Backups of each twin of this Backup's Plan, newest first. Empty unless all Backups of the namespace were read. */
export function backupsOfTwins(
  backup: RestorePoint,
  referents: Referents,
  now: Instant,
): readonly (readonly ReadyBackup[])[] {
  const own = planOf(backup, referents);
  if (own === undefined) return [];
  const twins = twinsOf(own, referents).filter((twin) => isOfSameApplication(twin, backup.object));
  return twins.map((twin) => {
    const backups = backupsOfPlan(twin, referents, now) ?? [];
    return backups.filter((one) => !hasUnrelatedContents(one, backup));
  });
}
