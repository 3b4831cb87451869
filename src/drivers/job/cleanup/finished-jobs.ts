import { jobPhase } from '#api/job-phase.ts';
import { JOB } from '#api/resources.ts';
import { openOrdersIn } from '#backups/open-restores.ts';
import { planOfRunName } from '#backups/plan-backups.ts';
import type { DriverInput, LabelledReference, OrderInput, OrderPlan } from '#core/kind/driver.ts';
import { orderDelete, planOf } from '#core/kind/order-parts.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { memberAt } from '#core/object/value-at.ts';
import { isTerminating, jobEnd } from '#drivers/job/job-state.ts';
import { BACKUP_ORDER, RESTORE_ORDER } from '#drivers/job/order.ts';
import { MODE_LABEL, PINNED_STRATEGY_ANNOTATION } from '#drivers/job/resources.ts';

/** How long the logs of a finished Job stay readable, at least. */
const KEEP_SECONDS = { Complete: 3600, Failed: 3 * 86_400 };
/** A backlog must not use up a tick. */
const MAX_PER_NAMESPACE = 100;
const ORDER_KINDS = [BACKUP_ORDER, RESTORE_ORDER];

/** Requests the Jobs of a namespace's backups and restores, if there were too many to list them with the orders. */
export function finishedJobReads(
  namespace: string,
  { referents }: DriverInput,
): readonly LabelledReference[] {
  if (referents.inNamespace(JOB, namespace).state === 'read') return [];
  return ORDER_KINDS.map(({ mode }) => ({
    type: JOB,
    namespace,
    labels: { [MODE_LABEL]: mode },
    compact: (job) => ({ ...job, spec: { ttlSecondsAfterFinished: timeToLive(job) } }),
  }));
}

function timeToLive({ spec }: KubeObject): number | null {
  const seconds = memberAt(spec, 'ttlSecondsAfterFinished');
  return typeof seconds === 'number' ? seconds : null;
}

/** Whether this driver created the Job for a backup or restore, and it has ended. */
export function isFinishedOrderJob(job: KubeObject): boolean {
  return (
    job.metadata.annotations?.[PINNED_STRATEGY_ANNOTATION] !== undefined &&
    ORDER_KINDS.some(({ type }) => type.kind === controllerOf(job)?.kind) &&
    ['succeeded', 'failed'].includes(jobPhase(job))
  );
}

/**
 * Deletes a namespace's old Jobs whose order has recorded the result. A time to live would also delete a result that no
 * tick has seen. A strategy that sets one keeps that rule.
 */
export function planFinishedJobs(namespace: string, input: OrderInput): readonly OrderPlan[] {
  const { referents, live, now } = input;
  const unrecorded = new Set<string | undefined>();
  for (const { type } of ORDER_KINDS) {
    const open = openOrdersIn(referents, type, namespace);
    if (open.state !== 'read') return [];
    for (const { metadata } of open.objects) unrecorded.add(metadata.uid);
  }
  const isOld = (job: KubeObject): boolean => {
    const end = jobPhase(job) === 'failed' ? 'Failed' : 'Complete';
    return now - (jobEnd(job, end) ?? now) >= KEEP_SECONDS[end];
  };
  return [referents.inNamespace(JOB, namespace), ...finishedJobReads(namespace, input).map(live.labelled)]
    .flatMap(objectsIfRead)
    .filter((job) => isFinishedOrderJob(job) && !unrecorded.has(controllerOf(job)?.uid))
    .filter((job) => isOld(job) && timeToLive(job) === null && !isTerminating(job))
    .filter((job) => input.isSelected?.(orderOfJob(job, input)) !== false)
    .sort((a, b) => compareText(a.metadata.name, b.metadata.name))
    .slice(0, MAX_PER_NAMESPACE)
    .map(deletionOf);
}

/** A tick may not have read a BackupJob that has succeeded. Its name then gives its Plan. */
function orderOfJob(job: KubeObject, { referents }: DriverInput): KubeObject {
  const { apiVersion = '', kind = '', name = '' } = controllerOf(job) ?? {};
  const { namespace = '' } = job.metadata;
  const { type } = kind === RESTORE_ORDER.type.kind ? RESTORE_ORDER : BACKUP_ORDER;
  const found = referents.find(type, namespace, name);
  if (found.state === 'found') return found.object;
  const planRef = { name: planOfRunName(name) };
  return { apiVersion, kind, metadata: { name, namespace }, spec: { planRef } };
}

function deletionOf(object: KubeObject): OrderPlan {
  const change = orderDelete(JOB, object, 'HistoryLimit');
  return planOf(JOB, { object }, 'deleting', {
    reason: change.reason,
    detail: 'its result is recorded',
    // The admission policy of an earlier release denies this.
    steps: [{ verb: 'delete', change, optional: true }],
  });
}
