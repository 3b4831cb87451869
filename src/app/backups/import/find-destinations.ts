/** Collects the storage directories that `import` searches for Backups. */

import { isSelected } from '#app/session/load/select.ts';
import type { Session } from '#app/session/load/session.ts';
import { notice } from '#app/session/result.ts';
import { BACKUP, BACKUP_CLASS, JOB_BACKUP_STRATEGY, PLAN } from '#backups/api/resources.ts';
import { writerIdOf } from '#backups/storage/writers.ts';
import type { RenderTemplate } from '#core/kind/driver.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { backupDestinationOfPlan, type Destination } from './destinations.ts';
import { listAll } from './list-all.ts';

export interface Definitions {
  readonly plans: readonly KubeObject[];
  /** Includes those of the Plans that the selector excludes, so that their artifacts are recognised. */
  readonly destinations: readonly Destination[];
  /** This cluster's ID. */
  readonly writer: string | undefined;
}

export async function loadTemplates({ ports }: Session): Promise<RenderTemplate | undefined> {
  const driver = ports.drivers.find(({ orders }) => orders.includes(BACKUP));
  return (await driver?.loadTemplates?.())?.render;
}

function inNamespace(plan: KubeObject, namespace: string): KubeObject {
  return { ...plan, metadata: { ...plan.metadata, namespace } };
}

/**
 * With `fromNamespace`, the directories of that namespace follow the Plans' own. Its Plans, if they exist, lead to
 * them too, because a namespace for staging often has none.
 */
export async function findDestinations(
  session: Session,
  fromNamespace: string | undefined,
): Promise<Definitions> {
  const { options, selection } = session;
  const all = await listAll(session, PLAN);
  const plans = all.filter((one) => isSelected(one, { namespaces: selection.namespaces }));
  const classes = await listAll(session, BACKUP_CLASS);
  const strategies = await listAll(session, JOB_BACKUP_STRATEGY);
  const referents = referentsOf(observedOf([...classes, ...strategies].map((object) => ({ object }))));
  const templates = await loadTemplates(session);
  const isWanted = (plan: KubeObject): boolean =>
    options.selector === undefined || isSelected(plan, selection);
  const own = plans.flatMap((plan) => {
    const found = templates && backupDestinationOfPlan(plan, referents, templates);
    if (typeof found !== 'string')
      return found ? { ...found, fromNamespace, isSelected: isWanted(plan) } : [];
    const { namespace, name } = plan.metadata;
    if (isWanted(plan)) session.notices.push(notice(`Plan ${namespace}/${name}: ${found}`, 'error'));
    return [];
  });
  const writer = writerIdOf(strategies);
  const [namespace] = selection.namespaces ?? [];
  if (fromNamespace === undefined || namespace === undefined) return { plans, destinations: own, writer };
  const theirs = all
    .filter(({ metadata }) => metadata.namespace === fromNamespace)
    .map((one) => inNamespace(one, namespace));
  const foreign = [...plans, ...theirs].flatMap((plan) => {
    const found =
      templates && backupDestinationOfPlan(inNamespace(plan, fromNamespace), referents, templates);
    return typeof found === 'object'
      ? { ...found, namespace, fromNamespace, isForeign: true, isSelected: isWanted(plan) }
      : [];
  });
  // A strategy can store all namespaces in one directory, where the files remain the other namespace's.
  const separate = own.filter((one) => !foreign.some(({ directory }) => directory === one.directory));
  return { plans, destinations: [...separate, ...foreign], writer };
}
