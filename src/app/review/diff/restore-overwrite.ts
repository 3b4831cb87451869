/** Describes the data that a RestoreJob overwrites, as far as the compared objects show it. */

import { annotatedParameters, type Parameters } from '#backups/api/parameters.ts';
import { planNameOf, planOfRunName } from '#backups/api/plan-backups.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { BACKUP, PLAN } from '#backups/api/resources.ts';
import { restoreTargetOf } from '#backups/api/restore-job.ts';
import { plannedDestination } from '#backups/restore/restore-destination.ts';
import type { Referents } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { fieldAt, textAt, textMembers } from '#core/object/value-at.ts';
import { listed } from '#core/text/plural.ts';

export interface RestoreOrigin {
  readonly backupName: string;
  readonly backup: KubeObject | undefined;
  /** Backups are rarely in Git. For an unknown one, this is the Plan whose Backups have such names. */
  readonly plan: KubeObject | undefined;
}

export function findRestoreOrigin({ metadata, spec }: KubeObject, referents: Referents): RestoreOrigin {
  const { namespace = '' } = metadata;
  const backupName = textAt(spec, 'backupRef', 'name') ?? '';
  const found = referents.find(BACKUP, namespace, backupName);
  const backup = found.state === 'found' ? found.object : undefined;
  const planName = backup ? planNameOf(backup) : planOfRunName(backupName);
  const plan = referents.find(PLAN, namespace, planName ?? '');
  return { backupName, backup, plan: plan.state === 'found' ? plan.object : undefined };
}

/** Without the Backup, only parameters can name a database or file. */
function statedData({ into, database, path, dataClaim }: Parameters): string {
  const chosen = into || database;
  if (chosen && chosen !== '*') return `the database ${chosen}`;
  const data = path || 'the data';
  return dataClaim ? `${data} on claim ${dataClaim}` : data;
}

function dataText(restore: KubeObject, { backup, plan }: RestoreOrigin, overrides: Parameters): string {
  const source = backup ?? plan;
  const isOtherTarget = !source || !sameValue(restoreTargetOf(restore, source), applicationIn(source));
  const known = backup && plannedDestination(backup, plan, overrides, isOtherTarget).text;
  const ofPlan = backup || isOtherTarget ? {} : annotatedParameters(plan);
  return known ?? statedData({ ...ofPlan, ...overrides });
}

function applicationText(restore: KubeObject, { backup, plan }: RestoreOrigin): string {
  const { kind, name } = restoreTargetOf(restore, backup ?? plan);
  return name ? `${kind} ${restore.metadata.namespace}/${name}` : 'an unknown application';
}

/** These overrides can send the restore to another server than the application's. */
function connectionClauses(overrides: Parameters): readonly string[] {
  const names = ['port', 'service', 'secret'].filter((name) => overrides[name]);
  const settings = names.map((name) => `the ${name} ${overrides[name]}`);
  return settings.length > 0 ? [`it connects through ${listed(settings, settings.length)}`] : [];
}

function unknownBackupClauses(restore: KubeObject, { backup, plan }: RestoreOrigin): readonly string[] {
  if (backup) return [];
  const unknown = 'that Backup is not among the compared objects';
  if (restoreTargetOf(restore, undefined).name) return [unknown];
  if (plan)
    return [
      `${unknown}, so the application is assumed from its name, which matches Plan ${plan.metadata.name}`,
    ];
  return [`${unknown}, so set spec.targetApplicationRef to name the application`];
}

/** Continues a sentence after "overwrites". */
export function describeOverwrite(restore: KubeObject, origin: RestoreOrigin): string {
  const overrides = textMembers(fieldAt(restore.spec, 'options', 'parameters'));
  const data = dataText(restore, origin, overrides);
  return [
    `${data} of ${applicationText(restore, origin)} with Backup ${origin.backupName}`,
    ...connectionClauses(overrides),
    ...unknownBackupClauses(restore, origin),
  ].join('; ');
}
