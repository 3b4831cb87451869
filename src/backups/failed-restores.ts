import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { textMember, valueAt } from '#core/object/value-at.ts';
import { backupNameOf } from './open-restores.ts';
import { orderPhase } from './order-phase.ts';
import type { ReadyBackup } from './plan-backups.ts';
import { planOfRunName } from './plan-backups.ts';
import { BACKUP, RESTORE_JOB } from './resources.ts';

/** The harmless failures of the shipped strategies. After several databases, they list the restored ones. */
const UNCHANGED =
  /container download (exited|cannot start)|(was|were) not changed\.(?!.* Restored: (?!none\.))/;

export function mayHaveLeftDamage(restore: KubeObject): boolean {
  const attempts = (textMember(restore.status, 'message') ?? '').split(
    / Then |; the restore was interrupted/,
  );
  return (
    orderPhase(restore) === 'failed' &&
    startOf(restore) !== undefined &&
    !attempts.every((one) => UNCHANGED.test(one))
  );
}

function startOf({ status }: KubeObject): number | undefined {
  return timeOf(readTime(status, 'startedAt'));
}

/** The Backup of a finished restore may be gone. Its name still gives its Plan. */
function wroteTo(
  restore: KubeObject,
  { application, plan, key }: ReadyBackup,
  referents: Referents,
): boolean {
  const { spec = {} } = restore;
  if (valueAt(spec, ['options', 'parameters', 'into'])) return false;
  const source = referents.find(BACKUP, key.namespace, backupNameOf(restore));
  const original =
    source.state === 'found' ? valueAt(source.object.spec ?? {}, ['applicationRef']) : undefined;
  const target = textMember(valueAt(spec, ['targetApplicationRef']) ?? original, 'name');
  return target ? target === application.name : planOfRunName(backupNameOf(restore)) === plan;
}

/**
 * Leaves out the Backups that were taken after a restore had failed halfway, and before another succeeded.
 * @param backups of one application
 */
export function withoutDamaged(
  backups: readonly ReadyBackup[],
  referents: Referents,
): readonly ReadyBackup[] {
  const [first] = backups;
  const listed = first && referents.inNamespace(RESTORE_JOB, first.key.namespace);
  if (!first || listed?.state !== 'read') return backups;
  const latestFirst = listed.objects
    .filter(
      (one) => (mayHaveLeftDamage(one) || orderPhase(one) === 'succeeded') && wroteTo(one, first, referents),
    )
    .map((one) => ({ at: startOf(one) ?? 0, hasFailed: orderPhase(one) === 'failed' }))
    .sort((a, b) => b.at - a.at);
  return backups.filter(({ takenAt }) => !latestFirst.find(({ at }) => at <= takenAt)?.hasFailed);
}
