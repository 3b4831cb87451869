import type { OrderStep, PartStep } from '#core/kind/driver.ts';
import { orderApply, orderCreate, orderDelete } from '#core/kind/order-parts.ts';
import { type OrderDeleteReason, preconditionOf } from '#core/model/change.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { asObject } from '#core/object/value-at.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import type { JobEvaluation, JobStep } from './evaluation.ts';
import { isPodFinished, readPod } from './pods/pod.ts';
import { BACKOFF_ANNOTATION, TRACKING_FINALIZER } from './resources.ts';
import { failedCreateEvent } from './status/events.ts';
import { withoutUncreatedPods } from './status/job-status.ts';

type StatusStep = Extract<JobStep, { readonly verb: 'status' }>;

function addStep({ metadata: { uid } }: KubeObject, pod: KubeObject, batch: number): PartStep {
  return {
    verb: 'add',
    batch,
    change: orderCreate(POD, pod, 'WorkStarted'),
    isWanted: (existing) =>
      isControlledBy(existing, uid) && existing.metadata.deletionTimestamp === undefined,
    failed: failedCreateEvent,
  };
}

/** A pod that finished after it was read must be counted, not discarded. */
function isUnfinished(pod: KubeObject): boolean {
  return !isPodFinished(readPod(pod));
}

function freeStep(pod: KubeObject, isDropped: boolean): PartStep {
  return {
    verb: 'free',
    batch: 0,
    change: {
      verb: 'release',
      type: POD,
      key: keyOf(pod),
      reason: isDropped ? 'WorkDropped' : 'WorkCounted',
      precondition: preconditionOf(pod),
      finalizers: [TRACKING_FINALIZER],
    },
    isStill: isDropped ? isUnfinished : () => true,
  };
}

function removeStep(pod: KubeObject, reason: OrderDeleteReason): PartStep {
  return {
    verb: 'remove',
    batch: 0,
    change: orderDelete(POD, pod, reason),
    isStill: (fresh) => isUnfinished(fresh) && fresh.metadata.deletionTimestamp === undefined,
  };
}

function statusStep(job: KubeObject, { status, backoff }: StatusStep, before: JsonObject): OrderStep {
  return {
    verb: 'apply',
    change: {
      ...orderApply(JOB, job, status, before),
      annotations: { [BACKOFF_ANNOTATION]: backoff ?? null },
    },
    without: (missing) => withoutUncreatedPods(status, missing),
  };
}

function deleteReason({ state, verdict }: JobEvaluation): OrderDeleteReason {
  if (verdict !== undefined) return 'WorkEnded';
  return state === 'suspended' ? 'WorkSuspended' : 'WorkSurplus';
}

/** Finds the pods that lose their finalizer before deletion and so are not counted. */
function droppedPods(steps: readonly JobStep[]): ReadonlySet<KubeObject> {
  const released = new Set<KubeObject>();
  const dropped = new Set<KubeObject>();
  for (const step of steps) {
    if (step.verb === 'release') released.add(step.pod);
    if (step.verb === 'delete' && released.has(step.pod)) dropped.add(step.pod);
  }
  return dropped;
}

function isStatus(step: JobStep): step is StatusStep {
  return step.verb === 'status';
}

/** Always writes the status after creates, because a failed create changes the active count. */
function withStatus({ steps, status, backoff }: JobEvaluation): readonly JobStep[] {
  const isOpen = steps.some(({ verb }) => verb === 'create') && !steps.some(isStatus);
  return isOpen ? [...steps, { verb: 'status', status, backoff }] : steps;
}

export function orderSteps(job: KubeObject, evaluation: JobEvaluation): readonly OrderStep[] {
  const steps = withStatus(evaluation);
  const dropped = droppedPods(steps);
  const reason = deleteReason(evaluation);
  function written(step: JobStep, index: number): readonly OrderStep[] {
    switch (step.verb) {
      case 'create':
        return step.pods.map((pod) => addStep(job, pod, index));
      case 'release':
        return [freeStep(step.pod, dropped.has(step.pod))];
      case 'delete':
        return [removeStep(step.pod, reason)];
      case 'status':
        return [
          statusStep(job, step, steps.slice(0, index).findLast(isStatus)?.status ?? asObject(job.status)),
        ];
      case 'deleteJob':
        return [{ verb: 'delete', change: { ...orderDelete(JOB, job, 'TimeToLive'), foreground: true } }];
    }
  }
  return steps.flatMap(written);
}
