/** Adds the verdicts to the Backups that a command shows. */

import { backupsIn, planNameOf } from '#backups/api/plan-backups.ts';
import { PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { type RestorePoint, toRestorePointDocument } from '#backups/restore/restore-point.ts';
import { type BackupVerdict, judgeApplications, type VerdictInput } from '#backups/retention/verdict.ts';
import { KEEP_REASONS } from '#backups/retention/verdict-codes.ts';
import type { OrderPlan } from '#core/kind/driver.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { ShownVerdict } from '#explain/explanation/plan-explanation.ts';

/** The verdict is unset if the Backup is not Ready, belongs to another driver, or a related object is unreadable. */
export type ShownBackup = RestorePoint & Partial<Pick<BackupVerdict, keyof ShownVerdict>>;

/** Judges all Backups of this one's Plan. */
function verdictsOfPlan(
  { key: { namespace }, object }: RestorePoint,
  input: VerdictInput,
): readonly BackupVerdict[] {
  const { referents, now } = input;
  const name = planNameOf(object);
  const found = referents.find(PLAN, namespace, name ?? '');
  if (found.state === 'unreadable' || referents.inNamespace(RESTORE_JOB, namespace).state !== 'read')
    return [];
  const plan = found.state === 'found' ? found.object : undefined;
  const settings = settingsFor(input.settings, plan ?? object);
  const objects = backupsIn(referents, namespace)?.byPlan.get(name) ?? [];
  return judgeApplications(objects, plan, { referents, settings, now }).flatMap(({ verdicts }) => verdicts);
}

export function withVerdicts(backups: readonly RestorePoint[], input: VerdictInput): readonly ShownBackup[] {
  const onePerPlan = distinctBy(backups, ({ key, object }) => `${key.namespace}/${planNameOf(object) ?? ''}`);
  const judged = new Map<RestorePoint['object'], Pick<BackupVerdict, keyof ShownVerdict>>();
  for (const one of onePerPlan)
    for (const { backup, verdict, objection, keptFor } of verdictsOfPlan(one, input))
      judged.set(backup.object, { verdict, objection, keptFor });
  return backups.map((one) => ({ ...one, ...judged.get(one.object) }));
}

export function toBackupDocument(backup: ShownBackup): object {
  const { verdict, objection, keptFor } = backup;
  return { ...toRestorePointDocument(backup), ...omitUndefined({ verdict, objection, keptFor }) };
}

export function verdictFacts({ verdict, objection, keptFor = [] }: ShownBackup): OrderPlan['facts'] {
  if (verdict === undefined) return [];
  const reasons = keptFor.map((reason) => `${reason}: ${KEEP_REASONS[reason]}`);
  return [
    { label: 'verdict', text: objection ? `${verdict}: it ${objection}` : verdict },
    { label: 'kept for', text: reasons.join('; ') || 'nothing: it has expired' },
  ];
}
