/** Holds new Jobs while the pod of a deleted RestoreJob puts the old data back. Only that pod is left to show it. */

import { BACKUP, RESTORE_JOB } from '#backups/api/resources.ts';
import { planPending } from '#backups/driver/order/order-plan.ts';
import type { StartableOrder } from '#backups/driver/order/start.ts';
import { RESTORE_IN_PROGRESS, RESTORE_JOB_LABEL, TARGET_ANNOTATION } from '#backups/driver/resources.ts';
import { wasUsedByRestore } from '#backups/restore/past-restores.ts';
import type { DriverInput, LabelledReference, OrderInput, OrderPlan } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { parseInstant } from '#core/time/instant.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { MODE_LABEL } from '#kubernetes/pods/strategy-pod.ts';

const hasRestores = new WeakMap<readonly KubeObject[], boolean>();

/** Every restore marks its Backup before it starts, so a namespace without a mark needs no request. */
export function restorePodReads(
  { order: { namespace } }: StartableOrder,
  { referents }: DriverInput,
): readonly LabelledReference[] {
  const backups = referents.inNamespace(BACKUP, namespace);
  const mayHavePods =
    backups.state !== 'read' ||
    hasRestores.getOrInsertComputed(backups.objects, () => backups.objects.some(wasUsedByRestore));
  return mayHavePods ? [{ type: POD, namespace, labels: { [MODE_LABEL]: 'restore' } }] : [];
}

function outlivesItsRestore({ metadata, status }: KubeObject, { referents, now }: DriverInput): boolean {
  if (textMember(status, 'phase') !== 'Running') return false;
  // This is the end of the grace period. The pod of a lost node stays for longer, but does nothing.
  const killedAt = parseInstant(metadata.deletionTimestamp ?? '');
  if (killedAt !== undefined) return now <= killedAt;
  const name = metadata.labels?.[RESTORE_JOB_LABEL] ?? '';
  return referents.find(RESTORE_JOB, metadata.namespace ?? '', name).state === 'missing';
}

/** A pod that names no target holds all of its namespace. Pods that cannot be read hold nothing. */
export function heldByCancelledRestore(start: StartableOrder, input: OrderInput): OrderPlan | undefined {
  const { order, application, facts } = start;
  const target = `${application.kind}/${application.name}`;
  const [name] = restorePodReads(start, input)
    .flatMap((one) => objectsIfRead(input.live.labelled(one)))
    .filter(({ metadata }) => (metadata.annotations?.[TARGET_ANNOTATION] ?? target) === target)
    .filter((pod) => outlivesItsRestore(pod, input))
    .map(({ metadata }) => metadata.name)
    .sort();
  if (name === undefined) return undefined;
  const message = `pod ${name} of a cancelled restore is still running, and may be putting the old data back`;
  return planPending(order, { reason: RESTORE_IN_PROGRESS, message, facts });
}
