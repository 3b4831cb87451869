import { orderPhase } from '#backups/api/order-phase.ts';
import { planSettings } from '#backups/api/plan-settings.ts';
import { BACKUP, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { isManaged } from '#backups/driver/finalizers.ts';
import { isTerminating } from '#backups/driver/job/job-state.ts';
import { nameFindings } from '#backups/driver/order/inactive-orders.ts';
import type { Order } from '#backups/driver/order/order.ts';
import { foreignFailure } from '#backups/driver/recovery/cozystack.ts';
import { claimSteps, recordOf, recordSteps, sourceBackup } from '#backups/driver/recovery/record.ts';
import { isOpenOrder } from '#backups/restore/open-restores.ts';
import { mayHaveLeftDamage } from '#backups/restore/past-restores.ts';
import type { DriverInput, OrderPlan, OrderStep } from '#core/kind/driver.ts';
import { orderDelete } from '#core/kind/order-parts.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';

function ageKey({ status, metadata }: KubeObject): string {
  return `${textMember(status, 'completedAt') ?? metadata.creationTimestamp} ${metadata.name}`;
}

/** Returns this driver's finished RestoreJobs that exceed the history limit of their Backup's Plan. */
export function surplusRestores(
  namespace: string,
  { referents, settings }: DriverInput,
): readonly KubeObject[] {
  const listed = referents.inNamespace(RESTORE_JOB, namespace);
  if (listed.state !== 'read' || referents.inNamespace(BACKUP, namespace).state !== 'read') return [];
  const finished = listed.objects.filter((one) => !isOpenOrder(one) && !isTerminating(one) && recordOf(one));
  return [...Map.groupBy(finished, (one) => recordOf(one)?.plan)].flatMap(([name, restores]) => {
    const plan = name === undefined ? undefined : referents.find(PLAN, namespace, name);
    if (plan !== undefined && plan.state !== 'found') return [];
    const limit = planSettings(plan?.object, settings).restoreHistoryLimit;
    if (limit === undefined) return [];
    restores.sort((a, b) => compareText(ageKey(b), ageKey(a)));
    // Retention needs a failure until a later restore has succeeded.
    const isRepaired = (index: number): boolean =>
      restores.slice(0, index).some((one) => orderPhase(one) === 'succeeded');
    return restores.filter((one, index) => index >= limit && (!mayHaveLeftDamage(one) || isRepaired(index)));
  });
}

/** Prunes a finished RestoreJob, or adds the record that an earlier release did not write. */
export function planFinishedRestore(
  order: Order,
  work: OrderPlan,
  isSurplus: boolean,
  input: DriverInput,
): OrderPlan {
  const { object, name, kindInfo, status } = order;
  const backup = sourceBackup(order, input);
  const failure = backup && foreignFailure(order);
  if (failure !== undefined) return { ...work, findings: [failure] };
  if (!isManaged(input) || nameFindings(name, kindInfo).length > 0) return work;
  if (isSurplus) {
    const change = orderDelete(RESTORE_JOB, object, 'HistoryLimit');
    const steps: OrderStep[] = [...claimSteps(order, backup), { verb: 'delete', change }];
    return { ...work, state: 'deleting', detail: 'it exceeds the restore history limit', steps };
  }
  return backup === undefined || recordOf(object)
    ? work
    : { ...work, steps: recordSteps(order, status, input) };
}
