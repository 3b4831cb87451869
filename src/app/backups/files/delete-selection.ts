/** Finds the Backups that the arguments of `delete` name. */

import { inNamespacesOf, listTypes } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { invalidOptions, MinutehandError, notice, rejected } from '#app/session/result.ts';
import { kindAndName, matchesType } from '#app/tick/select/object-ref.ts';
import { BACKUP, BACKUP_JOB, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { compareRestorePoints, type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { referentsOf } from '#core/model/referents.ts';
import { listed } from '#core/text/plural.ts';
import type { BackupInventory } from './delete-rules.ts';

/** References of the form `backup/NAME`, or all Backups of a Plan that no longer exists. */
export type DeleteSubjects = readonly string[] | { readonly plan: string };

export type DeleteSelection = { readonly names: readonly string[] } | { readonly plan: string };

export function parseSelection(subjects: DeleteSubjects): DeleteSelection {
  if ('plan' in subjects) return subjects;
  const usage = 'use backup/NAME, or backups with `plan`';
  if (subjects.length === 0) throw invalidOptions(`no Backup is named: ${usage}`);
  const names = subjects.map((text) => {
    const [kind, name] = kindAndName(text);
    if (!matchesType(kind, BACKUP)) throw invalidOptions(`"${text}" names no Backup: ${usage}`);
    return name;
  });
  return { names };
}

/** @param elsewhere the Backups of other namespaces that may share files */
export async function readInventory(
  session: Session,
  namespace: string,
  elsewhere: readonly RestorePoint[] = [],
): Promise<BackupInventory> {
  const own = inNamespacesOf([{ namespace }]);
  const observed = await listTypes(session, [BACKUP, PLAN, BACKUP_JOB, RESTORE_JOB], () => own);
  const referents = referentsOf(observed);
  for (const type of [BACKUP, PLAN]) {
    const read = referents.inNamespace(type, namespace);
    if (read.state !== 'read')
      throw new MinutehandError('Unavailable', `${type.plural} could not be read: ${read.reason}`);
  }
  const backups = referents.known(BACKUP, namespace).map(restorePointOf);
  return { backups: [...backups, ...elsewhere], referents };
}

export function assertPlanIsGone(
  selection: DeleteSelection,
  namespace: string,
  { referents }: BackupInventory,
): void {
  if ('plan' in selection && referents.find(PLAN, namespace, selection.plan).state !== 'missing')
    throw rejected(
      `Plan ${namespace}/${selection.plan} exists: delete it first, or name single Backups as backup/NAME`,
    );
}

/** Returns the oldest first, so that an interruption leaves the newest. */
export function selectForDeletion(
  { notices }: Session,
  selection: DeleteSelection,
  namespace: string,
  { backups }: BackupInventory,
): readonly RestorePoint[] {
  const isWanted = ({ key, plan }: RestorePoint): boolean =>
    'plan' in selection ? plan === selection.plan : selection.names.includes(key.name);
  const found = backups.filter((one) => one.key.namespace === namespace && isWanted(one));
  const absent =
    'plan' in selection ? [] : selection.names.filter((name) => !found.some(({ key }) => key.name === name));
  const what = 'plan' in selection ? `of Plan ${selection.plan}` : `named ${listed(absent)}`;
  const message = `the namespace ${namespace} has no Backup ${what}`;
  if (found.length === 0)
    throw new MinutehandError('NotFound', `${message}; list them with minutehand get backups`);
  // An interrupted command has already deleted some of its Backups.
  if (absent.length > 0) notices.push(notice(message, 'warning'));
  return found.sort(compareRestorePoints).reverse();
}
