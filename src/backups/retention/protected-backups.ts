import { CHOSEN_BACKUP_ANNOTATION, intendedName, PINNED_ANNOTATION } from '#backups/api/annotations.ts';
import { isJobBackup, isMarkedDeleting } from '#backups/api/backup-status.ts';
import { planNameOf, type ReadyBackup } from '#backups/api/plan-backups.ts';
import { BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { backupNameOf, openOrdersIn } from '#backups/restore/open-restores.ts';
import { compareRestorePoints, type RestorePoint } from '#backups/restore/restore-point.ts';
import { isUndoBackup } from '#backups/restore/undo-backup.ts';
import { isLost } from '#backups/storage/artifact-state.ts';
import { storageKey } from '#backups/storage/check-schedule.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { plural } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';

/** Matching a misspelling is slow, and most Backups have the same keys. */
const pinKeys = new Map<string, boolean>();

function isPin(key: string): boolean {
  if (key === PINNED_ANNOTATION) return true;
  const name = intendedName(key) ?? '';
  return /^(pin|keep)/.test(name) || nearestName(name, ['pinned']) !== undefined;
}

/**
 * Whether the Backup is pinned. To be safe, labels and misspelled keys count, and so does every value except
 * `false`.
 */
export function isPinnedBackup({ metadata: { annotations, labels } }: KubeObject): boolean {
  return [annotations, labels].some((marks) =>
    Object.entries(marks ?? {}).some(
      ([key, value]) => value !== 'false' && pinKeys.getOrInsertComputed(key, () => isPin(key)),
    ),
  );
}

/** The names of the Backups that unfinished orders use. Undefined if those could not be read. */
export function backupsInUse(referents: Referents, namespace: string): ReadonlySet<string> | undefined {
  const restores = openOrdersIn(referents, RESTORE_JOB, namespace);
  const backups = openOrdersIn(referents, BACKUP_JOB, namespace);
  if (restores.state !== 'read' || backups.state !== 'read') return undefined;
  return new Set([
    ...restores.objects.map(backupNameOf),
    ...backups.objects.map(({ metadata }) => metadata.name),
    ...[...backups.objects, ...restores.objects].flatMap(
      ({ metadata }) => metadata.annotations?.[CHOSEN_BACKUP_ANNOTATION]?.split(',') ?? [],
    ),
  ]);
}

export function isUnderRetention({ object, imported }: RestorePoint): boolean {
  return !imported && !isPinnedBackup(object);
}

export function isUsableBackup(backup: RestorePoint): boolean {
  return !isLost(backup) && backup.verification?.result !== 'Failed';
}

/**
 * The Backups that must be intact before this one is deleted: the newest usable one, the newest that passed a test,
 * and the next later one. One pod must be able to read them all. Empty if nothing replaces the Backup.
 * @param kept of the same application, newest first
 */
export function replacementsOf(backup: RestorePoint, kept: readonly ReadyBackup[]): readonly ReadyBackup[] {
  const comparable = kept.filter((one) => isUndoBackup(backup) || !isUndoBackup(one));
  const intact = comparable.filter((one) => !isLost(one) && !one.imported);
  const later = intact.filter((one) => compareRestorePoints(one, backup) < 0);
  const usable = (isUsableBackup(backup) ? later : intact).filter(isUsableBackup);
  const [newest] = usable.length > 0 || isUsableBackup(backup) ? usable : later;
  if (newest === undefined) return [];
  const others = [
    usable.find(({ verification }) => verification?.result === 'Passed'),
    later.findLast(isUsableBackup),
  ];
  const near = others
    .filter((one) => one !== undefined)
    .filter((one) => storageKey(one) === storageKey(newest));
  return [...new Set([newest, ...near])];
}

/** Returns at most one warning for all Backups of a Plan that does not exist. */
export function orphanWarning(backups: readonly KubeObject[]): readonly (readonly [KubeObject, Finding])[] {
  const orphans = backups.filter((one) => isJobBackup(one) && !isPinnedBackup(one) && !isMarkedDeleting(one));
  return orphans.slice(-1).map((backup) => [
    backup,
    {
      code: 'PlanGone',
      severity: 'warning',
      path: ['spec', 'planRef', 'name'],
      what: `Plan ${planNameOf(backup)} does not exist, so no retention applies to its ${plural(orphans.length, 'Backup')}`,
      fix: orphanAdvice(backup),
    },
  ]);
}

function orphanAdvice(backup: KubeObject): string {
  const { namespace } = backup.metadata;
  const own = shell`minutehand import backups -n ${namespace} --own`;
  const remove = shell`minutehand delete backups --plan ${planNameOf(backup)} -n ${namespace}`;
  return `if the Plan was renamed, run ${own}; otherwise re-create it, annotate the Backups with ${PINNED_ANNOTATION}=true, or run ${remove}`;
}
