import type { Session } from '#app/load/session.ts';
import { MinutehandError } from '#app/result.ts';
import { overrideProblem, type Parameters } from '#backups/parameters.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP } from '#backups/resources.ts';
import type { RestorePoint } from '#backups/restore-point.ts';

export interface OverrideOptions {
  /** Overrides parameters that the Backup has recorded, for this request only. */
  parameters: Readonly<Record<string, string>>;
}

/** Rejects invalid overrides early. If the user cannot read the strategy or classes, the check is left to the tick. */
export async function assertOverridable(
  { store }: Session,
  backup: RestorePoint,
  overrides: Parameters,
): Promise<void> {
  if (Object.keys(overrides).length === 0) return;
  if (backup.strategy.group !== JOB_DRIVER_GROUP)
    throw new MinutehandError(
      'Rejected',
      `${backup.key.name} belongs to the driver ${backup.strategy.group}: only the Job driver takes parameters`,
    );
  const strategy = await store.get(JOB_BACKUP_STRATEGY, { ...backup.strategy, namespace: '' });
  const listed = await store.list(BACKUP_CLASS, {});
  if (strategy.state !== 'found' || listed.state !== 'read') return;
  const classes = listed.objects.map(({ object }) => object);
  const problem = overrideProblem(
    { backup: backup.object, strategy: strategy.object, classes, plan: undefined },
    overrides,
  );
  if (problem !== undefined) throw new MinutehandError('Rejected', problem);
}
