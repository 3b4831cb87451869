import { applicationOf, looseReference } from '#backups/reference.ts';
import { BACKUP, PLAN, RESTORE_JOB } from '#backups/resources.ts';
import { targetOf } from '#backups/restore-job.ts';
import type { Referents } from '#core/model/referents.ts';
import { isObject, sameValue, textMember } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';

function specField(object: KubeObject | undefined, field: string): Json | undefined {
  return isObject(object?.spec) ? object.spec[field] : undefined;
}

function planName(object: KubeObject | undefined): string | undefined {
  return textMember(specField(object, 'planRef'), 'name');
}

/**
 * A BackupJob or Backup belongs to the Plan that it names. A RestoreJob belongs to the Plan of its Backup and to the
 * Plans of its target application.
 */
export function plansOf(order: KubeObject, referents: Referents): readonly KubeObject[] | undefined {
  const { namespace = '' } = order.metadata;
  const plans = referents.inNamespace(PLAN, namespace);
  if (plans.state === 'unreadable') return undefined;
  if (order.kind !== RESTORE_JOB.kind) {
    const name = planName(order);
    return name === undefined ? undefined : plans.objects.filter(({ metadata }) => metadata.name === name);
  }
  const found = referents.find(BACKUP, namespace, textMember(specField(order, 'backupRef'), 'name') ?? '');
  const backup = found.state === 'found' ? found.object : undefined;
  const target = specField(order, 'targetApplicationRef');
  const application = targetOf(
    looseReference(specField(backup, 'applicationRef')),
    isObject(target) ? looseReference(target) : undefined,
  );
  return plans.objects.filter(
    (plan) =>
      plan.metadata.name === planName(backup) ||
      sameValue(applicationOf(looseReference(specField(plan, 'applicationRef'))), application),
  );
}
