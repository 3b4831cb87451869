import type { ParameterSources } from '#backups/parameters.ts';
import { planNameOf } from '#backups/plan-backups.ts';
import { BACKUP_CLASS, PLAN } from '#backups/resources.ts';
import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';

/**
 * Looks up the Plan and the classes of a Backup. Returns the reason if the classes could not be read.
 * @param classes from a separate read, if the tick has not listed them
 */
export function parameterSources(
  backup: KubeObject,
  strategy: KubeObject,
  referents: Referents,
  classes = referents.inNamespace(BACKUP_CLASS, ''),
): ParameterSources | string {
  if (classes.state !== 'read') return `backupclasses: ${classes.reason}`;
  const found = referents.find(PLAN, backup.metadata.namespace ?? '', planNameOf(backup) ?? '');
  return {
    backup,
    strategy,
    classes: classes.objects,
    plan: found.state === 'found' ? found.object : undefined,
  };
}
