import { withObservations } from '#backups/data-loss/observed-losses.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import type { Referents } from '#core/model/referents.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { backupStatus, isJobBackup } from './backup-status.ts';
import { applicationIn } from './reference.ts';
import { BACKUP } from './resources.ts';

export type ReadyBackup = RestorePoint & { readonly takenAt: Instant };

interface NamespaceBackups {
  readonly byPlan: ReadonlyMap<string | undefined, readonly KubeObject[]>;
  /** The number of Backups that refer to each artifact. */
  readonly uriUses: ReadonlyMap<string | undefined, number>;
  /** The uids of the Backups' owners. */
  readonly owners: ReadonlySet<string>;
}

/** Keyed by one tick's list, so that the Plans of a namespace share one pass over it. */
const indexes = new WeakMap<readonly KubeObject[], NamespaceBackups>();

export function planNameOf({ spec }: KubeObject): string | undefined {
  return textMember(isObject(spec) ? spec.planRef : undefined, 'name');
}

/** Indexes the Backups of a namespace. Returns undefined unless all of them were read. */
export function backupsIn(referents: Referents, namespace = ''): NamespaceBackups | undefined {
  const listed = referents.inNamespace(BACKUP, namespace);
  return listed.state === 'read' ? indexOf(listed.objects) : undefined;
}

/** The Backups of a Plan that were read. With too many to list, these are the active ones and a few others. */
export function knownBackupsOf(referents: Referents, namespace: string, plan: string): readonly KubeObject[] {
  return indexOf(referents.known(BACKUP, namespace)).byPlan.get(plan) ?? [];
}

function indexOf(backups: readonly KubeObject[]): NamespaceBackups {
  return indexes.getOrInsertComputed(backups, () => {
    const uriUses = new Map<string | undefined, number>();
    for (const object of backups) {
      const uri = textMember(backupStatus(object).artifact, 'uri');
      uriUses.set(uri, (uriUses.get(uri) ?? 0) + 1);
    }
    const owners = new Set(
      backups.flatMap(({ metadata }) => metadata.ownerReferences?.map(({ uid }) => uid) ?? []),
    );
    return { byPlan: Map.groupBy(backups, planNameOf), uriUses, owners };
  });
}

/** The Job driver's restorable Backups, newest first. A Backup dated in the future must not displace real ones. */
export function readyBackups(
  backups: readonly KubeObject[],
  referents: Referents,
  now: Instant,
): readonly ReadyBackup[] {
  const ready = backups
    .filter((one) => isJobBackup(one) && one.metadata.deletionTimestamp === undefined)
    .map(restorePointOf)
    .filter(
      (one): one is ReadyBackup => one.phase === 'Ready' && one.takenAt !== undefined && one.takenAt <= now,
    )
    .sort((a, b) => b.takenAt - a.takenAt || compareText(b.key.name, a.key.name));
  return withObservations(ready, referents);
}

export function isOfSameApplication(a: KubeObject, b: KubeObject): boolean {
  return sameValue(applicationIn(a), applicationIn(b));
}

/** The `readyBackups` of the Plan's current application. Undefined if they were not all read. */
export function backupsOfPlan(
  plan: KubeObject,
  referents: Referents,
  now: Instant,
): readonly ReadyBackup[] | undefined {
  const index = backupsIn(referents, plan.metadata.namespace);
  const own = index?.byPlan.get(plan.metadata.name)?.filter((one) => isOfSameApplication(one, plan));
  return index && readyBackups(own ?? [], referents, now);
}

/** The Plan that the name of a BackupJob or Backup suggests, for when the object is not at hand. */
export function planOfRunName(name: string): string {
  return name.replace(/-\d+(-manual|-undo)?$/, '');
}
