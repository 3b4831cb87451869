import { isJobBackup } from '#api/backups/backup-status.ts';
import { planNameOf } from '#api/backups/plan-backups.ts';
import { type PlanSettings, planSettings } from '#api/backups/plan-settings.ts';
import { PLAN } from '#api/backups/resources.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { typeId } from '#core/model/observed.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isManaged } from './finalizers.ts';
import { isLeaving } from './job-state.ts';

/** The Backups of one Plan that this tick may write to. */
export interface BackupGroup {
  readonly backups: readonly KubeObject[];
  readonly plan: KubeObject | undefined;
  readonly isPlanGone: boolean;
  readonly settings: PlanSettings;
}

export function groupBackups(all: readonly KubeObject[], input: DriverInput): readonly BackupGroup[] {
  if (!isManaged(input)) return [];
  const own = all.filter((one) => isJobBackup(one) && !isLeaving(one));
  return [...Map.groupBy(own, (one) => `${one.metadata.namespace ?? ''}/${planNameOf(one) ?? ''}`)]
    .sort(([a], [b]) => compareText(a, b))
    .flatMap(([id, backups]) => {
      const [namespace = '', name = ''] = id.split('/');
      const found = input.referents.find(PLAN, namespace, name);
      // Without the Plan's settings, a test would skip its check and a deletion would ignore a suspension.
      if (name !== '' && found.state === 'unreadable') return [];
      const plan = found.state === 'found' ? found.object : undefined;
      const isPlanGone = name !== '' && found.state === 'missing' && input.observed.has(typeId(PLAN));
      return { backups, plan, isPlanGone, settings: planSettings(plan, input.settings) };
    });
}
