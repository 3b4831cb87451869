import { absentReferent } from '#core/checks/absent-referent.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referents } from '#core/model/referents.ts';
import type { FieldPath } from '#core/object/object.ts';
import { applicationOf, type TypedReference } from './reference.ts';
import { BACKUP_CLASS } from './resources.ts';

export function absentApplication(
  reference: TypedReference,
  { namespace, path, referents }: { namespace: string; path: FieldPath; referents: Referents },
): readonly Finding[] {
  const { apiGroup: group, kind, name } = applicationOf(reference);
  const why = 'backups and restores cannot start until the application exists';
  return absentReferent({ type: { group, kind }, namespace, name, path: [...path, 'name'], why }, referents);
}

/** Reports the class and the application of a Plan or BackupJob, if the manifests lack them. */
export function absentBackupReferents(
  { applicationRef, backupClassName: name }: { applicationRef: TypedReference; backupClassName: string },
  namespace: string,
  referents: Referents,
): readonly Finding[] {
  const why = 'a backup cannot start without its BackupClass';
  const path = ['spec', 'backupClassName'];
  return [
    ...absentReferent({ type: BACKUP_CLASS, namespace: '', name, path, why }, referents),
    ...absentApplication(applicationRef, { namespace, path: ['spec', 'applicationRef'], referents }),
  ];
}
