/** Chooses the Backup that `download` fetches. */

import { findReadyBackup } from '#app/backups/find-backup.ts';
import { findPlan } from '#app/backups/find-plan.ts';
import { type Selected, selectForPlan } from '#app/backups/restore/select.ts';
import { inNamespacesOf, listTypes } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { checkContextNamespace } from '#app/tick/select/context-namespace.ts';
import { BACKUP, RESTORE_JOB } from '#backups/api/resources.ts';
import type { ChoiceFilter } from '#backups/restore/restore-choice.ts';
import { referentsOf } from '#core/model/referents.ts';
import { keyOf } from '#core/object/key.ts';

/** Selects the same Backup as `restore`, even if the Plan was deleted. */
export async function chooseOfPlan(session: Session, name: string, filter: ChoiceFilter): Promise<Selected> {
  const { plan } = await findPlan(session, name);
  const observed = await listTypes(session, [BACKUP, RESTORE_JOB], () => inNamespacesOf([keyOf(plan)]));
  return selectForPlan(plan, session, referentsOf(observed), filter);
}

export async function chooseNamed(session: Session, name: string): Promise<Selected> {
  const backup = await findReadyBackup(session, name);
  checkContextNamespace(session, [backup.key]);
  return { namespace: backup.key.namespace, plan: backup.plan, backup, candidates: [], passedOver: [] };
}
