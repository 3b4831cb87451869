import type {
  Driver,
  DriverInput,
  LabelledReference,
  Live,
  OrderInput,
  OrderPlan,
  Wants,
} from '#core/kind/driver.ts';
import { objectsOf } from '#core/model/observed.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { isJobStalled, warningEventReads } from '#kubernetes/api/job-trouble.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { checkJob, checkJobChange } from './check.ts';
import {
  isManagedJob,
  misspelledManagerFindings,
  planJob,
  planMisspelledManager,
  planObserved,
  planUnreadable,
} from './order-plan.ts';
import { POD_SIMULATOR } from './pod-simulator.ts';
import { planOrphans } from './pods/orphans.ts';
import { isPodFinished, readPod } from './pods/pod.ts';
import { DRIVER_ID, MANAGED_LABEL, MANAGED_LABEL_VALUE, TRACKING_FINALIZER } from './resources.ts';
import { hasEnded } from './ttl.ts';

/** Selects the pods of all managed Jobs, including orphans. */
const PODS: LabelledReference = {
  type: POD,
  namespace: '',
  labels: { [MANAGED_LABEL]: MANAGED_LABEL_VALUE },
};

function isManaging({ settings }: DriverInput): boolean {
  return settings.writers[DRIVER_ID] !== 'observe';
}

function byJob(pods: readonly KubeObject[]): ReadonlyMap<string | undefined, readonly KubeObject[]> {
  return Map.groupBy(pods, (pod) => controllerOf(pod)?.uid);
}

function wants(input: DriverInput): Wants {
  const suspects = objectsOf(input.observed, JOB).filter(
    ({ object }) => isManagedJob(object) && isJobStalled(object, input.now),
  );
  const followUp = (live: Live): readonly LabelledReference[] => {
    const pods = live.labelled(PODS);
    if (suspects.length === 0 || pods.state !== 'read') return [];
    const own = byJob(pods.objects);
    return suspects.flatMap(({ object }) => warningEventReads(object, own.get(object.metadata.uid) ?? []));
  };
  return { templates: false, objects: [], labelled: isManaging(input) ? [PODS] : [], followUp };
}

function planManagedJobs(input: OrderInput): readonly OrderPlan[] {
  const jobs = objectsOf(input.observed, JOB).filter(({ object }) => isManagedJob(object));
  if (!isManaging(input)) return jobs.map((source) => planObserved(source));
  const pods = input.live.labelled(PODS);
  if (pods.state === 'unreadable') return jobs.map((source) => planUnreadable(source, pods.reason));
  const own = byJob(pods.objects);
  return [
    ...jobs.map((source) => planJob(source, own.get(source.object.metadata.uid) ?? [], input)),
    ...planOrphans(pods.objects, input),
  ];
}

/**
 * The self-check allows deleting an expired Job or its unfinished pods, and removing finalizers from pods
 * that we created.
 */
function mayEnd(object: KubeObject, order: KubeObject, verb: 'delete' | 'release'): boolean {
  const isOrder = object.metadata.uid === order.metadata.uid;
  if (verb === 'release') {
    const isTracked = object.metadata.finalizers?.includes(TRACKING_FINALIZER) === true;
    const isMarked = object.metadata.annotations?.[OWNER_UID_ANNOTATION] !== undefined;
    return object.kind === POD.kind && isTracked && (isOrder ? isMarked : isManagedJob(order));
  }
  if (!isManagedJob(order)) return false;
  if (isOrder)
    return isObject(order.spec) && order.spec.ttlSecondsAfterFinished !== undefined && hasEnded(order);
  return !isPodFinished(readPod(object));
}

/** Reconciles Jobs that name it in `spec.managedBy`. */
export const MANAGED_JOBS: Driver = {
  id: DRIVER_ID,
  // Off by default: no selector matches `spec.managedBy`, so the driver has to list every Job.
  unset: 'off',
  orders: [JOB],
  spent: [],
  types: [],
  beside: [],
  openIn: () => [],
  creates: [POD],
  mayEnd,
  knownFields: {},
  check: (object) => [...checkJob(object), ...misspelledManagerFindings(object)],
  checkChange: checkJobChange,
  follow: () => [],
  wants,
  works: (input) => [
    ...planManagedJobs(input),
    ...objectsOf(input.observed, JOB).flatMap(planMisspelledManager),
  ],
  play: POD_SIMULATOR,
};
