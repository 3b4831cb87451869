import type { OrderInput, OrderPlan } from '#core/kind/driver.ts';
import { planOf } from '#core/kind/order-parts.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { TRACKING_FINALIZER } from '#schedules/managed-job/resources.ts';
import { ceilingInstant } from './pod.ts';

/** A pod whose controller is not a Job is not an orphan. */
function mayBeLeft(pod: KubeObject): boolean {
  const controller = controllerOf(pod);
  if (controller === undefined) return true;
  return controller.kind === JOB.kind && controller.apiVersion === apiVersionOf(JOB);
}

/** Seconds by which the clocks of two machines may differ. */
const CLOCK_MARGIN = 60;

/** A recent pod may belong to a Job that was created after the Jobs were listed. */
function isOld({ metadata }: KubeObject, now: Instant): boolean {
  const created = ceilingInstant(metadata.creationTimestamp);
  return created !== undefined && created + CLOCK_MARGIN < now;
}

/**
 * Finds our pods that still have the tracking finalizer although their Job is gone.
 * @param jobUids all Jobs in the pods' namespaces, listed before the pods
 */
export function orphanedPods(
  pods: readonly KubeObject[],
  jobUids: ReadonlySet<string>,
  now: Instant,
): readonly KubeObject[] {
  return pods.filter((pod) => {
    const { finalizers, annotations } = pod.metadata;
    const owner = annotations?.[OWNER_UID_ANNOTATION];
    if (owner === undefined || finalizers?.includes(TRACKING_FINALIZER) !== true) return false;
    return (
      isOld(pod, now) && !jobUids.has(owner) && !jobUids.has(controllerOf(pod)?.uid ?? '') && mayBeLeft(pod)
    );
  });
}

function planOrphan(object: KubeObject): OrderPlan {
  const steps = [{ verb: 'release', finalizers: [TRACKING_FINALIZER] }] as const;
  return planOf(POD, { object }, 'releasing', { detail: 'its Job is gone', steps });
}

/** Releases pods whose Job was deleted. Skips namespaces whose Jobs are unreadable. */
export function planOrphans(
  pods: readonly KubeObject[],
  { referents, now }: OrderInput,
): readonly OrderPlan[] {
  const byNamespace = Map.groupBy(pods, ({ metadata: { namespace = '' } }) => namespace);
  return [...byNamespace].flatMap(([namespace, own]) => {
    const jobs = referents.inNamespace(JOB, namespace);
    if (jobs.state === 'unreadable') return [];
    const uids = new Set(jobs.objects.map(({ metadata }) => metadata.uid ?? ''));
    return orphanedPods(own, uids, now).map(planOrphan);
  });
}
